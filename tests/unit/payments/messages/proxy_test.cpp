// Webhooks and notifications through a proxy: the address policy, the login and the causes of failures.
#include "core/base/digest.h"
#include "core/payments/outbox/webhook_client.h"
#include "tests/support/connect_proxy.h"
#include "tests/support/test_main.h"

#include <QScopeGuard>
#include <QTest>

using namespace tekil;
using namespace tekil::messages;
using namespace tekil::test;

class ProxyTest : public QObject {
    Q_OBJECT

    const RawServer m_endpoint{[](RawClient&) {}};
    const QByteArray m_port = QByteArray::number(m_endpoint.port());

    static AddressKind allPublic(const std::string&) { return AddressKind::Public; }
    QByteArray send(const std::string& proxy, bool allowPrivate,
                    WebhookClient::Classify classify = classifyAddress) const
    {
        WebhookClient client(std::chrono::seconds(30), Proxy::fromUrl(proxy).value(), classify);
        client.post({.url = "http://localhost:" + m_port.toStdString() + "/hook", .allowPrivate = allowPrivate});
        return QByteArray::fromStdString(client.run(std::chrono::seconds(60)).at(0).error.value_or("sent"));
    }

private Q_SLOTS:
    void cleanup() { QCOMPARE(m_endpoint.connections(), 0); }

    void aPrivateAddressNeverReachesTheProxy()
    {
        const ConnectProxy proxy;
        QVERIFY(send(proxy.url(), false).contains("private address"));
        QCOMPARE(proxy.transcript(), "");
    }

    void theProxyGetsTheCheckedAddressAndNotTheName()
    {
        const ConnectProxy proxy;
        const auto onlyIpv4 = [](const std::string& address) {
            return address == "127.0.0.1" ? AddressKind::Public : AddressKind::Private;
        };
        QCOMPARE(send(proxy.url(), false, onlyIpv4), "sent");
        QVERIFY(proxy.transcript().startsWith("CONNECT 127.0.0.1:" + m_port + " "));
        QVERIFY(proxy.transcript().contains("POST /hook HTTP/1.1\r\nHost: localhost:"));
    }

    void theNextAddressIsTriedIfTheProxyCannotConnect()
    {
        ConnectProxy proxy;
        proxy.status = 503;
        QCOMPARE(send(proxy.url(), false, allPublic), "the proxy refused the connection: HTTP 503");
        QVERIFY(proxy.transcript().indexOf("CONNECT [::1]:" + m_port) > 0);
    }

    void onlyTheProxyGetsTheLogin()
    {
        qputenv("no_proxy", "*");
        const auto unset = qScopeGuard([] { qunsetenv("no_proxy"); });
        const ConnectProxy proxy;
        QCOMPARE(send(proxy.url("u:p%40%2541"), true), "sent");
        const QByteArray lines = proxy.transcript(), login = QByteArray::fromStdString(base64("u:p@%41"));
        QVERIFY(lines.startsWith("CONNECT localhost:" + m_port + " "));
        QVERIFY(lines.contains(login) && lines.lastIndexOf(login) < lines.indexOf("POST"));
    }

    void theProxysStatusIsNotTheEndpoints()
    {
        ConnectProxy proxy;
        proxy.responds = false;
        QVERIFY(send(proxy.url(), false, allPublic).endsWith("(through the proxy)"));
        QCOMPARE(proxy.transcript().count("POST"), 1);
        proxy.status = 407;
        QCOMPARE(send(proxy.url("u:hunter2"), true), "the proxy needs a valid login: HTTP 407");
    }

    void exceptionsAndLoopbackAreDirect()
    {
        const Proxy proxy{.url = "http://proxy.example:3128", .exceptions = {"corp.example", ".lan"}};
        for (const char* url : {"smtp://Mail.CORP.example:25", "https://corp.example/", "http://a.lan", "http://[::1]"})
            QVERIFY2(!proxy.isUsedFor(url), url);
        for (const char* url : {"https://othercorp.example/", "https://shop.example/corp.example"})
            QVERIFY2(proxy.isUsedFor(url), url);
    }

    void aMalformedUrlIsNotRepeated()
    {
        for (const char* url : {"u:hunter2@p:1", "https://u:hunter2@p:1", "http://u:hunter2@p",
                                "http://u:1/hunter2@p:1", "http://u:a@hunter2@p:1", "http://u:1?hunter2@p:1"}) {
            const auto proxy = Proxy::fromUrl(url);
            QVERIFY2(!proxy && proxy.error().detail.find("hunter2") == std::string::npos, url);
        }
    }
};

TEKIL_TEST(ProxyTest)
#include "proxy_test.moc"
