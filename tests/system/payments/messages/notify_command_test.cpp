// tekild admin notify, as an administrator uses it.
#include "tests/support/connect_proxy.h"
#include "tests/support/engine_lab.h"
#include "tests/support/test_main.h"

#include <fstream>

using namespace tekil::test;

class NotifyCommandTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aChannelIsAddedTestedAndRemoved()
    {
        const EngineLab lab;
        std::atomic<int> status = 404;
        const RawServer chat([&status](RawClient& peer) {
            const bool isRight = peer.message().starts_with("POST /hook/hunter2?x=1 ");
            peer.send("HTTP/1.1 " + std::to_string(isRight ? status.load() : 400) + " X\r\nContent-Length: 0\r\n\r\n");
        });
        const std::string port = std::to_string(chat.port()), url = "http://127.0.0.1:" + port + "/hook/hunter2?x=1";
        const std::string mail = "add --name m --kind email --allow-private --url smtp://127.0.0.1:" + port;
        const auto check = [&lab](const std::string& line, bool succeeds, const std::string& expected) {
            Texts arguments{"admin", "notify"};
            for (const QByteArray& word : QByteArray::fromStdString(line).split(' '))
                arguments.push_back(word.toStdString());
            std::string output;
            const auto ran = lab.tekild(arguments, &output);
            output += ran.output;
            QVERIFY2((ran.exitCode == 0) == succeeds && output.find(expected) != std::string::npos
                         && output.find("hunter2") == std::string::npos,
                     (line + ": " + output).c_str());
        };
        check("add --name c --kind chat --url " + url, false, "--allow-private");
        check("add --name c --kind chat --url https://2130706433:" + port, false, "private address");
        check("add --name c --kind chat --allow-private --url http://chat.example/hunter2", false, "--url: plain text");
        check("add --name c --kind chat --url https://u:hunter2@chat.example/", false, "without credentials");
        check("add --name c --kind chat --url smtp://chat.example", false, "needs an https://");
        check("add --name c --kind chat --url https://chat.example --to a@b", false, "--to: a chat channel");
        for (const std::string kind : {"teams", "discord"}) {
            check("add --name k --allow-private --url " + url + " --to a@b --kind " + kind, false,
                  "--to: a chat channel");
            check("add --name k --allow-private --url " + url + " --kind " + kind, true, "added");
            check("list", true, kind);
            check("remove --name k", true, "removed");
        }
        check("add --name C! --kind chat --url https://chat.example", false, "a-z");
        check(mail + " --from a@b", false, "--to");
        check(mail + " --from a@b\nBcc:c@d --to a@b", false, "--from: enter one");
        check(mail + " --from a@b --to a@b,nobody", false, "--to: list");
        check(mail + " --from a@b --to a@b --secret-file hunter2", false, "--secret-file: the file");
        check("add --name c --kind chat --allow-private --url " + url, true, "added");
        check("add --name c --kind chat --allow-private --url " + url, false, "already in use");
        check("test --name c", false, "HTTP 404");
        status = 200;
        check("test --name c", true, "accepted");
        check("list", true, "http://127.0.0.1:" + port);
        lab.owner("insert into tekil.alarm_event (kind, subject) values ('restore', 'copy')");
        QTRY_COMPARE(lab.owner("select count(sent_at) from tekil.notification where title like '%restored%'"), "1");
        check("remove --name c", true, "removed");
        check("test --name c", false, "there is no channel c");
        check("remove --name c", false, "there is no channel c");
    }

    void testsAlarmsAndWebhooksUseTheProxy()
    {
        const ConnectProxy proxy;
        EngineLab lab({.config = "proxy = '" + proxy.url("engine:hunter2") + "'\n"});
        const std::string origin = "http://127.0.0.1:" + std::to_string(freePort()), login = lab.directory() / "login";
        std::ofstream(login) << "admin\nhunter3\n";
        lab.admin({"notify", "add", "--name", "c", "--kind", "teams", "--allow-private", "--url", origin}, "name");
        Texts test{"admin", "notify", "test", "--name", "c", "--proxy", proxy.url(), "--proxy-login-file", login};
        QCOMPARE(lab.tekild(test).exitCode, 0);
        QVERIFY(proxy.transcript().contains(QByteArray("admin:hunter3").toBase64()));
        test.insert(test.end(), {"--no-proxy", "a.example,127.0.0.1"});
        QCOMPARE(lab.tekild(test).exitCode, 1);

        QCOMPARE(
            lab.tekild({"admin", "merchant", "webhook", "--name", "shop", "--allow-private", "--url", origin}).exitCode,
            0);
        QCOMPARE(lab.post(R"({"invoiceId":1,"amount":"1.00","currency":"TRY"})", freshKey()).status, 201);
        lab.owner("insert into tekil.alarm_event (kind, subject) values ('restore', 'copy')");
        QTRY_VERIFY(proxy.transcript().contains("payment.completed"));
        QTRY_VERIFY(proxy.transcript().contains("restored or promoted"));
        QVERIFY(lab.engine().log().find("hunter2") == std::string::npos);
    }
};

TEKIL_TEST(NotifyCommandTest)
#include "notify_command_test.moc"
