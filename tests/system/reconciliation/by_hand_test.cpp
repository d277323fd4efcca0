// A settlement file that two desks bring at once, on two engines, one of which is killed while it imports: it is
// imported once, and the payment that it proves ends when a person who had no part in that has approved it.
#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/db/connection.h"
#include "tests/support/engine_lab.h"
#include "tests/support/test_main.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <fstream>
#include <map>
#include <regex>

using namespace tekil;
using namespace tekil::test;
using namespace std::chrono_literals;
using namespace Qt::Literals::StringLiterals;

namespace {

// How a source writes that no shipped profile knows.
const std::string kOwnProfile = R"(title = "Ours"
separator = ";"
currency = "TRY"
dates = ["yyyy-MM-dd"]

[number]
decimal = ","

[columns]
required = ["type", "gross"]
type = "Islem"
gross = "Brut"

[kinds]
sale = "satis"
)";

class Desks {
public:
    Desks()
        : lab({.environment = {},
               .capability = "none",
               .providerArguments = {"--timeout", "20s", "--inquiry-grace", "100ms"},
               .config = "lease = \"3s\"\n"})
    {
        for (const auto& [login, role] :
             {std::pair("ops1", "operations"), std::pair("ops2", "operations"), std::pair("fin1", "finance")})
            m_passwords[login] = lab.admin({"operator", "add", "--login", login, "--role", role}, "password");
    }

    Result<db::Connection> signIn(const std::string& login) const
    {
        std::string dsn = std::regex_replace(lab.engine().dsn(), std::regex("passfile=('[^']*'|\\S+)"), "");
        dsn = std::regex_replace(dsn, std::regex("user=\\S+"), "user=" + login);
        return db::Connection::open(dsn + " password=" + m_passwords.at(login));
    }
    // The facts of what a console function answered, with its code.
    QJsonObject call(const std::string& login, const std::string& function) const
    {
        auto connection = signIn(login);
        const auto rows = connection ? connection->exec("select console." + function)
                                     : Result<db::Rows>(connection.error());
        if (!rows)
            qFatal("%s: %s", function.c_str(), rows.error().detail.c_str());
        const std::string_view text = rows->text(0, 0);
        return QJsonDocument::fromJson(QByteArray(text.data(), static_cast<qsizetype>(text.size()))).object();
    }
    static std::string fact(const QJsonObject& answer, QLatin1StringView name)
    {
        return answer["facts"_L1].toObject()[name].toString().toStdString();
    }
    // Sent, and being imported.
    void import(const std::string& login, const std::string& content) const
    {
        const QByteArray bytes(content.data(), static_cast<qsizetype>(content.size()));
        const std::string upload = fact(call(login, "upload_begin(gen_random_uuid(),'" + login + ".csv',"
                                                        + std::to_string(content.size()) + ",'" + hex(sha256(content))
                                                        + "')"),
                                        "uploadId"_L1);
        call(login, "upload_chunk('" + upload + "',0,'\\x" + bytes.toHex().toStdString() + "')");
        call(login, "upload_end(gen_random_uuid(),'" + upload + "')");
        const QJsonObject started = call(login, "start_job(gen_random_uuid(),'import','" + upload + "',null,null)");
        if (!started["facts"_L1].toObject()["engineRuns"_L1].toBool())
            qFatal("not started: %s", QJsonDocument(started).toJson().constData());
    }
    std::string release(const std::string& asks, const std::string& decides, const std::string& file) const
    {
        const QJsonObject seen = call(asks, "preview_action('apply_settlement','" + file + "',null,'{}')");
        const QJsonObject asked = call(asks, "request_action(gen_random_uuid(),'apply_settlement','" + file + "',"
                                                 + std::to_string(seen["objectVersion"_L1].toInteger()) + ",'"
                                                 + seen["effectHash"_L1].toString().toStdString()
                                                 + "',null,'proved','seen','{}')");
        const QJsonObject request = asked["request"_L1].toObject();
        return call(decides, "decide_action(gen_random_uuid(),'" + request["requestId"_L1].toString().toStdString()
                                 + "'," + std::to_string(request["requestVersion"_L1].toInt()) + ",'"
                                 + request["effectHash"_L1].toString().toStdString() + "','approve','seen')")["code"_L1]
            .toString()
            .toStdString();
    }

    mutable EngineLab lab;

private:
    std::map<std::string, std::string> m_passwords;
};

} // namespace

class ByHandTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFileOfTwoDesksIsImportedOnceThoughAnEngineIsKilled();
    void aProfileThatAPersonWroteIsFoundByTheCommand();
};

void ByHandTest::aFileOfTwoDesksIsImportedOnceThoughAnEngineIsKilled()
{
    Desks desks;
    EngineLab& lab = desks.lab;
    const auto other = lab.startAnother();
    QVERIFY(other != nullptr);
    lab.script(R"({"idempotent":false,"inquiry":false,"rules":[{"when":{"amount":"11.00"},"do":"drop"}]})");
    const std::int64_t began = wallClockUs();
    const std::string paid = lab.post(payment("11.00"), freshKey(), {"Prefer: wait=2"}).member("operationId");
    const std::string status = "select status from tekil.payment where operation_id = '" + paid + "'";
    QVERIFY(lab.becomes(status, "Unknown"));
    const std::string file = lab.send("GET", "/settlement?from=" + rfc3339(began) + "&to=" + rfc3339(wallClockUs()), {},
                                      {}, lab.bankPort())
                                 .body;

    // Both engines are in the middle of it: they wait for the provider's turn.
    auto holder = db::Connection::open(lab.engine().dsn());
    QVERIFY(holder.ok());
    auto turn = db::Transaction::begin(*holder);
    QVERIFY(turn.ok()
            && turn->exec("insert into tekil.settlement_turn select provider_id, now() from tekil.provider").ok());
    desks.import("ops1", file);
    desks.import("ops2", file);
    const std::string running
        = "select count(distinct lease_holder) from tekil.settlement_job where state = 'running' and phase = 'reading'";
    QVERIFY(lab.becomes(running, "2"));
    other->process().kill();
    turn->rollback();

    QVERIFY(lab.becomes("select string_agg(state || ' ' || (result -> 'import' ->> 'state'), ', ' order by result -> "
                        "'import' ->> 'state') from tekil.settlement_job",
                        "done imported, done known_content"));
    QCOMPARE(lab.sql("select count(*) || ' ' || sum(inserted_count) || ' ' || min(consequences) from "
                     "tekil.settlement_file"),
             std::string("1 1 held"));
    QTest::qWait(1'500); // an engine would have applied it by now
    QCOMPARE(lab.sql(status), std::string("Unknown"));
    QCOMPARE(desks.release("ops1", "fin1", lab.sql("select file_id from tekil.settlement_file")), std::string("done"));
    QVERIFY(lab.becomes(status, "Completed"));
    QCOMPARE(lab.judge(), std::string());
}

void ByHandTest::aProfileThatAPersonWroteIsFoundByTheCommand()
{
    const Desks desks;
    const std::string file = (desks.lab.directory() / "own.csv").string();
    std::ofstream(file) << "Islem;Brut\nsatis;3,00\n";
    const Texts command{"settlement", "import", file, "--profile", "ours", "--provider", "bank", "--preview", "--json"};
    QCOMPARE(desks.lab.tekild(command).exitCode, 2);
    desks.call("ops1", "save_profile(gen_random_uuid(),'ours','" + kOwnProfile + "',null)");
    QVERIFY(desks.lab.becomes("select state from tekil.settlement_profile where name = 'ours'", "usable"));
    const Ended ended = desks.lab.tekild(command);
    QCOMPARE(ended.exitCode, 0);
    const QJsonObject told = QJsonDocument::fromJson(QByteArray::fromStdString(ended.output)).object();
    QCOMPARE(told["profile"_L1].toString(), QStringLiteral("ours"));
    QCOMPARE(told["sums"_L1].toObject()["TRY"_L1].toObject()["gross"_L1].toString(), QStringLiteral("3.00"));
}

TEKIL_TEST(ByHandTest)
#include "by_hand_test.moc"
