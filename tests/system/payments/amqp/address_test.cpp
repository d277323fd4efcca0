// The broker URL. Nothing here connects.
#include "core/payments/outbox/amqp_address.h"
#include "tests/support/test_main.h"

using namespace tekil;
using namespace tekil::messages;

namespace {

std::string parsed(const std::string& url)
{
    const auto address = AmqpAddress::fromUrl(url);
    if (!address)
        return address.error().detail;
    return (address->usesTls ? "tls " : "") + address->host + " " + std::to_string(address->port) + " " + address->user
           + " " + address->password + " " + address->virtualHost + " " + address->caFile;
}

} // namespace

class AmqpAddressTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyPartIsRead()
    {
        QCOMPARE(parsed("amqp://u:p@mq.example"), "mq.example 5672 u p / ");
        QCOMPARE(parsed("amqp://u:p@[::1]:7000/%2F"), "::1 7000 u p / ");
        QCOMPARE(parsed("amqps://u:p%40%C5%9F@mq.example/"), "tls mq.example 5671 u p@ş / ");
        QCOMPARE(parsed("amqps://u:p@mq.example:7000/live?cacertfile=/dev/null"),
                 "tls mq.example 7000 u p live /dev/null");
    }

    void aBadUrlIsRefusedWithoutItsPassword()
    {
        for (const char* url :
             {"hunter2", "amqp://", "amqp://host", "amqp://hunter2@host", "amqp://u:hunter2", "amqp://u:hunter2@",
              "amqp://u:hunter2@host:0", "amqp://u:hunter2@host:65536", "amqp://u:1/hunter2@host",
              "amqp://u:hunter2%00@host", "amqp://u:hunter2@host?cacertfile=/dev/null",
              "amqps://u:hunter2@host?verify=verify_none", "amqps://u:hunter2@host?cacertfile=/no/such/file",
              "amqps://u:hunter2@host?cacertfile="}) {
            const auto address = AmqpAddress::fromUrl(url);
            QVERIFY2(!address.ok(), url);
            QCOMPARE(address.error().code, ErrorCode::InvalidArgument);
            QCOMPARE(address.error().detail.find("hunter2"), std::string::npos);
        }
    }
};

TEKIL_TEST(AmqpAddressTest)
#include "address_test.moc"
