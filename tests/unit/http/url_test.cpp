// The parts that the shared URL parser returns in each mode.
#include "core/http/url/url.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;

namespace {

std::string partsOf(const std::string& text, url::Mode mode)
{
    const auto parts = url::parse(text, mode);
    return parts ? parts->host + "|" + parts->zone + "|" + parts->port + "|" + parts->path + "|" + parts->query
                 : "refused";
}

} // namespace

class UrlTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRequestKeepsItsPathAsWritten()
    {
        QCOMPARE(partsOf("https://bank/a%2Fb/../c//?x=%41", url::Mode::Request),
                 std::string("bank|||/a%2Fb/../c//|x=%41"));
    }

    void settingsAreDecoded()
    {
        QCOMPARE(partsOf("amqp://broker:1/a%2Fb?x=%41", url::Mode::Settings), std::string("broker||1|/a/b|x=A"));
        for (const char* text : {"amqp:///vhost", "amqp://broker/#x", "amqp://broker/%0A"})
            QCOMPARE(partsOf(text, url::Mode::Settings), std::string("refused"));
    }

    void theHostIsReadyForAnAddressCheck()
    {
        QCOMPARE(partsOf("http://0x7f.1", url::Mode::Request), std::string("127.0.0.1|||/|"));
        QCOMPARE(partsOf("http://[fe80::1%25lo]:81", url::Mode::Request), std::string("fe80::1|lo|81|/|"));
    }

    void textAfterANulIsNotIgnored()
    {
        QCOMPARE(partsOf(std::string("http://bank") + '\0' + ".example", url::Mode::Request), std::string("refused"));
    }
};

TEKIL_TEST(UrlTest)
#include "url_test.moc"
