// The cache URL. Nothing here connects.
#include "core/payments/cache/redis_address.h"
#include "tests/support/test_main.h"

using namespace tekil;
using namespace tekil::cache;

namespace {

std::string parsed(const std::string& url)
{
    const auto address = RedisAddress::fromUrl(url);
    if (!address)
        return address.error().detail;
    return address->host + " " + std::to_string(address->port) + " " + address->user + " " + address->password + " "
           + std::to_string(address->database);
}

} // namespace

class RedisAddressTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyPartIsRead()
    {
        QCOMPARE(parsed("redis://cache.example"), "cache.example 6379   0");
        QCOMPARE(parsed("redis://127.0.0.1:7000/"), "127.0.0.1 7000   0");
        QCOMPARE(parsed("redis://:secret@[::1]:7000/3"), "::1 7000  secret 3");
        QCOMPARE(parsed("redis://tekil:p%40ss%2Fw+rd@cache.example:7000/15"), "cache.example 7000 tekil p@ss/w+rd 15");
    }

    void aBadUrlIsRefusedWithoutItsPassword()
    {
        for (const char* url :
             {"", "hunter2", "redis://", "redis:///0", "http://u:hunter2@host", "rediss://u:hunter2@host",
              "redis://hunter2@host", "redis://u:hunter2@", "redis://u:hunter2", "redis://u:hunter2@host:0",
              "redis://u:hunter2@host:65536", "redis://u:hunter2@host:port", "redis://u:hunter2@host/-1",
              "redis://u:hunter2@host/1/2", "redis://u:hunter2@host?db=1", "redis://u:1/hunter2@host",
              "redis://u:hunter2%00@host", "redis://u:hunter2@ho st"}) {
            const auto address = RedisAddress::fromUrl(url);
            QVERIFY2(!address.ok(), url);
            QCOMPARE(address.error().code, ErrorCode::InvalidArgument);
            QCOMPARE(address.error().detail.find("hunter2"), std::string::npos);
        }
    }

    void tlsIsRefusedByName() { QVERIFY(parsed("rediss://host").find("does not support TLS") != std::string::npos); }
};

TEKIL_TEST(RedisAddressTest)
#include "redis_address_test.moc"
