// One message to a real chat webhook or mail server: TLS, the login, the address policy and the causes of failures.
#include "core/admin/notifications/channel.h"
#include "core/base/digest.h"
#include "tests/db/admin/people/notification_servers.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class NotificationDeliveryTest : public QObject {
    Q_OBJECT
    using Tls = MailServer::Tls;

    std::string files(const char* name) const { return m_folder.path().toStdString() + '/' + name; }
    static notifications::Channel mailAt(const std::string& origin)
    {
        return {.name = "mail",
                .kind = "email",
                .origin = origin,
                .allowPrivate = true,
                .sender = "tekil@example.org",
                .recipients = "a@example.org,b@example.org",
                .secret = "user\npass:word"};
    }
    static std::string send(const notifications::Channel& channel)
    {
        return notifications::deliver(channel, {"7", "Title\r\nBcc: x@example.org", "one\n.\nlast"}, {})
            .error.value_or("sent");
    }
    static bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

    QTemporaryDir m_folder;

private Q_SLOTS:
    void initTestCase()
    {
        for (const char* name : {"trusted", "other"})
            writeCertificate(files(name) + ".crt", files(name) + ".key", "localhost");
        qputenv("SSL_CERT_FILE", (files("trusted") + ".crt").c_str());
    }
    void cleanupTestCase() { qunsetenv("SSL_CERT_FILE"); }

    void theLoginAndTheMessageFollowTheHandshake()
    {
        for (const auto& [tls, scheme] : {std::pair(Tls::StartTls, "smtp"s), {Tls::Implicit, "smtps"s}}) {
            MailServer server(tls, files("trusted"));
            QCOMPARE(send(mailAt(scheme + "://localhost:" + server.port())), "sent"s);
            const std::string& lines = server.transcript();
            QVERIFY2(lines.find("(TLS)") < lines.find("AUTH PLAIN\n" + base64("\0user\0pass:word"s)), lines.c_str());
            for (const std::string& part :
                 {base64("\0user\0pass:word"s), "EHLO example.org\n"s,
                  "RCPT TO:<a@example.org>\nRCPT TO:<b@example.org>\n"s, "To: a@example.org,\n b@example.org\n"s,
                  "Subject: [Tekil] Title??Bcc: x@example.org\n"s, "Message-ID: <tekil.7@example.org>\n"s,
                  "\n\none\n..\nlast\n.\n"s})
                QVERIFY2(has(lines, part), lines.c_str());
        }
    }

    void anUntrustedOrMisnamedCertificateGetsNothing()
    {
        for (const auto& [name, host] : {std::pair("other", "localhost"), {"trusted", "127.0.0.1"}}) {
            MailServer server(Tls::StartTls, files(name));
            const std::string error = send(mailAt("smtp://"s + host + ":" + server.port()));
            QVERIFY2(has(error, "certificate"), error.c_str());
            QVERIFY(!has(server.transcript(), "AUTH") && !has(server.transcript(), "MAIL"));
        }
    }

    void plainTextIsOnlyForLoopback()
    {
        MailServer local(Tls::None);
        QCOMPARE(send(mailAt("smtp://127.0.0.1:" + local.port())), "sent"s);

        // The request for a private host is built, and then sent to this test's own server.
        MailServer stripped(Tls::None);
        auto request = notifications::requestFor(mailAt("smtp://mail.example:25"), {"1", "a", "b"}, {});
        request->url = "smtp://127.0.0.1:" + stripped.port();
        messages::WebhookClient client(notifications::kTimeout);
        client.post(*request);
        QVERIFY(has(client.run(notifications::kTimeout).at(0).error.value_or(""), "STARTTLS"));
        QVERIFY(!has(stripped.transcript(), "AUTH") && !has(stripped.transcript(), "MAIL"));
        QVERIFY(!notifications::requestFor({.origin = "http://chat.example", .allowPrivate = true}, {}, {}));
    }

    void aNameThatResolvesToAPrivateAddressIsRefused()
    {
        MailServer server(Tls::StartTls, files("trusted"));
        notifications::Channel mail = mailAt("smtp://localhost:" + server.port());
        mail.allowPrivate = false;
        QVERIFY(has(send(mail), "private address"));
        QVERIFY(has(send({.origin = "https://localhost:" + server.port()}), "private address"));
        QCOMPARE(server.transcript(), ""s);
    }

    void aRefusalNamesItsCause()
    {
        const auto refusing = [](const char* command, const char* reply) {
            const MailServer server(Tls::None, {}, command, reply);
            return send(mailAt("smtp://127.0.0.1:" + server.port()));
        };
        QCOMPARE(refusing("AUTH", "535 not pass:word"), "the mail server rejected the login: SMTP 535: not ***"s);
        QCOMPARE(refusing("MAIL", "553 not yours"), "the mail server refused the message: SMTP 553: not yours"s);
        QCOMPARE(
            refusing("RCPT", "550 no"),
            "the mail server refused the message: SMTP 550; a@example.org was refused (550 no); b@example.org was refused (550 no)"s);
        QCOMPARE(refusing("RCPT TO:<a", "550-closed\r\n550 for good"),
                 "delivered to only some recipients; a@example.org was refused (550-closed)"s);
    }

    void aChatsRefusalIsQuotedWithoutTheSecret()
    {
        const RawServer chat([](RawClient& peer) {
            peer.message();
            peer.send("HTTP/1.1 404 X\r\n\r\nCannot POST\r\n \\/hook\\/hunter2 \x1b\xff" + std::string(9'000, 'x'));
        });
        const std::string error = send({.origin = "http://127.0.0.1:" + std::to_string(chat.port()),
                                        .allowPrivate = true,
                                        .secret = "/hook/hunter2"});
        QVERIFY2(error.starts_with("HTTP 404: Cannot POST \\/hook\\/*** ??x") && error.size() < 300, error.c_str());
    }

    void teamsGetsAnAdaptiveCard()
    {
        const auto request = notifications::requestFor({.kind = "teams", .origin = "https://teams.example"},
                                                       {"1", "Title", "one\n\"two\""}, {});
        const JsonValue body = parseJson(request->body).value();
        QCOMPARE(body.at("type").text, "message"s);
        const JsonValue& card = body.at("attachments").items.at(0);
        QCOMPARE(card.at("contentType").text, "application/vnd.microsoft.card.adaptive"s);
        QCOMPARE(card.at("content").at("type").text, "AdaptiveCard"s);
        std::string lines;
        for (const JsonValue& block : card.at("content").at("body").items)
            lines += block.at("text").text + '|';
        QCOMPARE(lines, "[Tekil] Title|one|\"two\"|"s);
    }

    void discordGetsAWholeSummaryWithinItsLimitsAndNoMentions()
    {
        const notifications::Channel discord{
            .kind = "discord", .origin = "https://d.example", .secret = "/h?thread_id=1"};
        std::string summary = "@everyone", wide = "x";
        for (int line = 0; line < 25; ++line)
            summary += '\n' + std::string(210, 'a');
        const auto request = notifications::requestFor(discord, {"1", "Title", summary}, {});
        QCOMPARE(request->url, "https://d.example/h?thread_id=1&wait=true"s);
        QVERIFY(has(request->body, R"("allowed_mentions":{"parse":[]})"));
        const JsonValue body = parseJson(request->body).value();
        const std::string rest = body.at("embeds").items.at(0).at("description").text;
        QVERIFY(body.at("content").text.size() <= 2'000 && rest.size() <= 4'096);
        QCOMPARE(body.at("content").text + '\n' + rest, "[Tekil] Title\n" + summary);

        while (wide.size() < 9'000)
            wide += "ş";
        QVERIFY(parseJson(notifications::requestFor(discord, {"1", wide, ""}, {})->body).ok());
    }

    void theSecretCannotChangeTheHost()
    {
        const auto request = notifications::requestFor({.origin = "https://chat.example", .secret = ".other.example/x"},
                                                       {}, {});
        QCOMPARE(request->url, "https://chat.example/.other.example/x"s);
    }
};

TEKIL_TEST(NotificationDeliveryTest)
#include "notification_delivery_test.moc"
