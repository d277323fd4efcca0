// Settlement files that people bring: their bytes arrive whole or are refused, an engine does one job once, and what
// follows waits for somebody who had no part in bringing them.
#include "core/base/json.h"
#include "core/reconciliation/import/profile_store.h"
#include "core/reconciliation/import/upload_jobs.h"
#include "tests/db/admin/people/action_desk.h"
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"

#include <QTest>

#include <functional>
#include <thread>

using namespace tekil;
using namespace tekil::test;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t kPiece = 524'288;

std::string fresh()
{
    return quoted(Uuid::next().text());
}

class UploadDesk : public ActionDesk {
public:
    using ActionDesk::ActionDesk;

    Said begin(const std::string& who, const std::string& content, const std::string& name = "day.csv")
    {
        return call(who, "upload_begin(" + fresh() + "," + quoted(name) + "," + std::to_string(content.size()) + ","
                             + quoted(hex(sha256(content))) + ")");
    }
    Said piece(const std::string& who, const std::string& upload, int number, const std::string& bytes)
    {
        static constexpr char kDigits[] = "0123456789abcdef";
        std::string text;
        for (const char c : bytes) {
            text += kDigits[static_cast<unsigned char>(c) >> 4];
            text += kDigits[static_cast<unsigned char>(c) & 15];
        }
        return call(who, "upload_chunk(" + quoted(upload) + "," + std::to_string(number) + ",'\\x" + text + "')");
    }
    Said end(const std::string& who, const std::string& upload)
    {
        return call(who, "upload_end(" + fresh() + "," + quoted(upload) + ")");
    }
    static std::string idOf(const Said& begun) { return begun.facts["uploadId"_L1].toString().toStdString(); }
    // A file that has arrived whole; its upload's id.
    std::string bring(const std::string& who, const std::string& content, const std::string& name = "day.csv")
    {
        const std::string upload = idOf(begin(who, content, name));
        for (std::size_t at = 0; at < content.size(); at += kPiece)
            piece(who, upload, static_cast<int>(at / kPiece), content.substr(at, kPiece));
        if (const Said ended = end(who, upload); ended.code != "done")
            qFatal("the upload did not end: %s", ended.code.c_str());
        return upload;
    }
    Said startJob(const std::string& who, const std::string& kind, const std::string& upload,
                  const std::string& profile = "null")
    {
        return call(who, "start_job(" + fresh() + "," + quoted(kind) + "," + quoted(upload) + ",null," + profile + ")");
    }
    std::string job(const std::string& who, const std::string& kind, const std::string& upload,
                    const std::string& profile = "null")
    {
        const Said started = startJob(who, kind, upload, profile);
        if (started.code != "done")
            qFatal("no job: %s", started.code.c_str());
        return started.facts["jobId"_L1].toString().toStdString();
    }
    Said startJobWith(const std::string& who, const std::string& kind, const std::string& upload,
                      const std::string& options, const std::string& profile = "null")
    {
        return call(who, "start_job(" + fresh() + "," + quoted(kind) + "," + quoted(upload) + ",null," + profile + ","
                             + quoted(options) + ")");
    }
    std::string doJobWith(const std::string& kind, const std::string& upload, const std::string& options)
    {
        const Said started = startJobWith("ops1", kind, upload, options);
        auto worker = jobs();
        if (!must(worker.doNext()))
            qFatal("no job: %s", started.code.c_str());
        return started.facts["jobId"_L1].toString().toStdString();
    }
    reconciliation::UploadJobs jobs(std::chrono::milliseconds beat = 50ms) const
    {
        return reconciliation::UploadJobs(
            {.dsn = database.dsn("tekil_engine"), .instance = Uuid::next(), .beat = beat});
    }
    // Begun and done, by an engine.
    std::string doJob(const std::string& who, const std::string& kind, const std::string& upload,
                      const std::string& profile = "null")
    {
        const std::string id = job(who, kind, upload, profile);
        auto worker = jobs();
        if (!must(worker.doNext()))
            qFatal("no job waits");
        return id;
    }
    std::string of(const std::string& job, const std::string& what) const
    {
        return sql("select " + what + " from tekil.settlement_job where job_id = " + quoted(job));
    }
    // Runs a job that cannot get on until `meanwhile` has been done.
    void doJobWhile(const std::function<void()>& meanwhile, std::chrono::milliseconds beat = 50ms)
    {
        db::Connection other = connectTo(database, "postgres");
        {
            auto turn = must(db::Transaction::begin(other));
            must(
                turn.exec("insert into tekil.settlement_turn select provider_id, now() from tekil.provider on conflict "
                          "(provider_id) do update set taken_at = now()"));
            auto worker = jobs(beat);
            std::thread running([&] { must(worker.doNext()); });
            const char* const kWaits = "select count(*) from pg_stat_activity where application_name = 'tekil "
                                       "settlement' and wait_event_type = 'Lock' and datname = current_database()";
            while (sql(kWaits) == "0")
                QTest::qWait(5);
            meanwhile();
            turn.rollback();
            running.join();
        }
    }
};

void judge(reconciliation::UploadJobs& engine)
{
    if (const auto judged = engine.judge(); !judged)
        qFatal("%s", judged.error().detail.c_str());
}

Ask toApply(const std::string& fileId)
{
    return {.kind = "apply_settlement",
            .object = fileId,
            .evidence = "{}",
            .reasonCode = "proved",
            .reason = "compared with the bank's letter"};
}

// How a source writes that no shipped profile knows.
const std::string kOwnProfile = R"(title = "Our terminal"
kind = "settlement"
dates = ["yyyy-MM-ddTHH:mm:ssZ"]

[columns]
required = ["type", "gross", "currency"]
type = "Islem"
gross = "Brut"
currency = "Para"
operation = "Kimlik"
event_at = "Zaman"

[kinds]
sale = "satis"
)";
} // namespace

class UploadsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void piecesComeInAnyOrderAndAgain();
    void whatIsNoUploadIsRefused();
    void aPersonHasFiveOpenAndOneGibibyte();
    void whatWasImportedIsToldAndNotTakenAgain();
    void aPreviewShowsRecordsBesideTheirBytesAndStoresNothing();
    void whoBroughtAFileDoesNotDecideIt();
    void twoWhoBringTheSameFileAtOnceImportItOnce();
    void anEngineThatLostItsJobStoresNothing();
    void aCancelledJobEndsAtOnceAndStoresNothing();
    void aStoppedEngineLeavesItsJobToAnother();
    void aJobThatIsNeverEndedFails();
    void whatIsNotTheFilesFaultIsTriedAgain();
    void whatIsWrongWithAFileIsTold();
    void anUploadThatNobodyGoesOnWithIsLetGo();
    void aProfileIsAnEntryThatTheReaderJudges();
    void aNewProfileChangesNothingForFilesThatWereRead();
    void oldVersionsGoUnlessTheyReadAFile();
    void filesArePutTogetherOneAtATime();
    void aSurveyIsHiddenFromSupportAndExpires();
    void aDraftIsPreviewedAndNeverImported();
    void optionsThatDoNotSuitAJobAreRefused();
    void jobsReadTheNamedSheet();
};

void UploadsTest::piecesComeInAnyOrderAndAgain()
{
    UploadDesk desk("up1");
    std::string content(2 * kPiece + 7, 'a');
    content[kPiece] = '\0';
    content[5] = static_cast<char>(0xFF);
    const Said begun = desk.begin("ops1", content);
    QCOMPARE(begun.facts["pieces"_L1].toInt(), 3);
    const std::string upload = UploadDesk::idOf(begun);
    QCOMPARE(desk.piece("ops1", upload, 2, content.substr(2 * kPiece)).code, std::string("done"));
    QCOMPARE(desk.piece("ops1", upload, 0, std::string(kPiece, 'x')).code, std::string("done"));
    const Said missing = desk.end("ops1", upload);
    QCOMPARE(missing.code, std::string("pieces_missing"));
    QCOMPARE(missing.facts["have"_L1].toArray(), QJsonArray({0, 2}));
    // After a lost connection, or a restart, it goes on where it is.
    QCOMPARE(UploadDesk::idOf(desk.begin("ops1", content)), upload);
    desk.piece("ops1", upload, 1, content.substr(kPiece, kPiece));
    QCOMPARE(desk.end("ops1", upload).code, std::string("content_differs"));
    for (int times = 0; times < 2; ++times)
        QCOMPARE(desk.piece("ops1", upload, 0, content.substr(0, kPiece)).code, std::string("done"));
    QCOMPARE(desk.end("ops1", upload).code, std::string("done"));
    QCOMPARE(desk.end("ops1", upload).code, std::string("done"));
    QCOMPARE(desk.sql("select encode(sha256(string_agg(content, '' order by number)), 'hex') from "
                      "tekil.settlement_piece"),
             hex(sha256(content)));
    // Another person needs not send it.
    const Said again = desk.begin("fin1", content, "other.csv");
    QCOMPARE(UploadDesk::idOf(again), upload);
    QCOMPARE(again.facts["whole"_L1].toBool(), true);
}

void UploadsTest::whatIsNoUploadIsRefused()
{
    UploadDesk desk("up2");
    const std::string content(kPiece + 1, 'a');
    const std::string hash = quoted(std::string(64, 'a'));
    const auto code = [&](const std::string& who, const std::string& function) {
        return desk.call(who, function).code;
    };
    for (const char* wrong : {"'a/b',1", "'',1", "'a',0", "'a',null"})
        QCOMPARE(code("ops1", "upload_begin(" + fresh() + "," + wrong + "," + hash + ")"),
                 std::string("upload_invalid"));
    QCOMPARE(code("ops1", "upload_begin(" + fresh() + ",'a',1,'AB')"), std::string("upload_invalid"));
    QCOMPARE(code("ops1", "upload_begin(" + fresh() + ",'a',134217729," + hash + ")"), std::string("file_too_large"));
    QCOMPARE(code("sup1", "upload_begin(" + fresh() + ",'a',1," + hash + ")"), std::string("42501"));
    const std::string upload = UploadDesk::idOf(desk.begin("ops1", content));
    QCOMPARE(desk.piece("ops2", upload, 0, content.substr(0, kPiece)).code, std::string("not_yours"));
    QCOMPARE(desk.piece("ops1", upload, 0, content).code, std::string("upload_invalid"));
    QCOMPARE(desk.piece("ops1", upload, 0, "short").code, std::string("upload_invalid"));
    QCOMPARE(desk.piece("ops1", upload, 1, "ab").code, std::string("upload_invalid"));
    QCOMPARE(desk.piece("ops1", upload, 2, "a").code, std::string("upload_invalid"));
    QCOMPARE(desk.piece("ops1", upload, -1, "a").code, std::string("upload_invalid"));
    QCOMPARE(desk.piece("ops1", Uuid::next().text(), 0, "a").code, std::string("no_such_object"));
    QCOMPARE(desk.startJob("ops1", "preview", upload).code, std::string("object_state"));
    QCOMPARE(desk.sql("select count(*) from tekil.settlement_piece"), std::string("0"));
    desk.bring("ops1", content);
    QCOMPARE(desk.piece("ops1", upload, 1, "a").code, std::string("object_state"));
    QCOMPARE(desk.startJob("ops1", "apply", upload).code, std::string("no_such_kind"));
    QCOMPARE(desk.startJob("ops1", "preview", upload, "'/etc/shadow.toml'").code, std::string("name_invalid"));
    QCOMPARE(desk.startJob("ops1", "preview", Uuid::next().text()).code, std::string("no_such_object"));
}

void UploadsTest::aPersonHasFiveOpenAndOneGibibyte()
{
    UploadDesk desk("up3");
    const std::string first = UploadDesk::idOf(desk.begin("ops1", "0"));
    for (int i = 1; i < 5; ++i)
        QCOMPARE(desk.begin("ops1", std::to_string(i)).code, std::string("done"));
    QCOMPARE(desk.begin("ops1", "6").code, std::string("too_much_open"));
    QCOMPARE(desk.begin("ops2", "6").code, std::string("done"));
    QCOMPARE(desk.call("ops2", "upload_drop(" + fresh() + "," + quoted(first) + ")").code, std::string("not_yours"));
    QCOMPARE(desk.call("ops1", "upload_drop(" + fresh() + "," + quoted(first) + ")").code, std::string("done"));
    QCOMPARE(desk.begin("ops1", "6").code, std::string("done"));
    desk.sql("update tekil.settlement_upload set state = 'whole', size_bytes = 134217728 where state = 'open'");
    const auto large = [&](char digit) {
        return desk.call("ops1", "upload_begin(" + fresh() + ",'a',134217728," + quoted(std::string(64, digit)) + ")");
    };
    for (const char digit : {'1', '2', '3'}) // with the five that were brought whole it is a gibibyte
        QCOMPARE(large(digit).code, std::string("done"));
    QCOMPARE(large('4').code, std::string("too_much_open"));
}

void UploadsTest::whatWasImportedIsToldAndNotTakenAgain()
{
    UploadDesk desk("up4");
    const std::string content = bankFile({SettlementBooks::lineOf(desk.unknown("u", 5'000), "B-7")});
    const std::string job = desk.doJob("fin1", "import", desk.bring("ops1", content));
    QCOMPARE(desk.of(job, "state"), std::string("done"));
    // Held, it may still be read in another way.
    QCOMPARE(desk.begin("ops2", content, "copy.csv").facts["whole"_L1].toBool(), true);
    desk.sql("update tekil.settlement_file set consequences = 'released'");
    const Said known = desk.begin("ops2", content, "copy.csv");
    QCOMPARE(known.outcome + " " + known.code, std::string("refused file_known"));
    QCOMPARE(known.facts["name"_L1].toString(), QStringLiteral("day.csv"));
    QCOMPARE(known.facts["importedBy"_L1].toString().toStdString(), desk.loginOf("fin1"));
    QCOMPARE(std::to_string(known.facts["fileId"_L1].toInteger()), desk.of(job, "file_id"));
    QVERIFY(known.facts["importedUs"_L1].toInteger() > 0);
}

void UploadsTest::aPreviewShowsRecordsBesideTheirBytesAndStoresNothing()
{
    UploadDesk desk("up5");
    const Wanted unknown = desk.unknown("u", 5'000);
    std::vector<BankLine> lines(250, {"X", "", 300});
    lines.front() = SettlementBooks::lineOf(unknown, "B-7");
    const std::string upload = desk.bring("ops1", bankFile(lines));
    const std::string job = desk.doJob("ops1", "preview", upload);
    db::Connection& ops = desk.as("ops1");
    const db::Rows rows = must(ops.exec("select result, state, phase, done_bytes from console.job", db::Mode::Reads));
    QCOMPARE(rows.text(0, 1), std::string_view("done"));
    const QJsonObject result = jsonOf(rows.text(0, 0));
    const QJsonArray first = result["firstLines"_L1].toArray();
    QCOMPARE(first.size(), 200);
    QCOMPARE(first.at(0).toObject()["physicalLine"_L1].toInt(), 2);
    QCOMPARE(first.at(0).toObject()["gross"_L1].toObject()["amount"_L1].toString(), QStringLiteral("50.00"));
    QVERIFY(first.at(0).toObject()["raw"_L1].toString().startsWith("charge,B-7,"_L1));
    QCOMPARE(result["charset"_L1].toString(), QStringLiteral("utf-8"));
    QCOMPARE(result["separator"_L1].toString(), QStringLiteral(","));
    QCOMPARE(result["profile"_L1].toString(), QStringLiteral("tekil-bank"));
    QCOMPARE(result["wouldApply"_L1].toObject()["charged"_L1].toInt(), 1);
    QCOMPARE(result["import"_L1].toObject()["matches"_L1].toObject()["R3"_L1].toInt(), 1);
    QCOMPARE(desk.sql("select count(*) from tekil.settlement_file"), std::string("0"));
    QCOMPARE(desk.sql("select count(*) from tekil.settlement_line"), std::string("0"));
    // Support sees that it was, and no record of it.
    const db::Rows masked = must(desk.as("sup1").exec(
        "select result ? 'firstLines', result ? 'rejects', file_name, result ->> 'read' from console.job",
        db::Mode::Reads));
    QVERIFY(!masked.boolean(0, 0) && !masked.boolean(0, 1) && masked.isNull(0, 2));
    QCOMPARE(std::string(masked.text(0, 3)), std::to_string(result["read"_L1].toInt()));
    QCOMPARE(desk.of(job, "file_id"), std::string());
}

void UploadsTest::whoBroughtAFileDoesNotDecideIt()
{
    UploadDesk desk("up6");
    const Wanted unknown = desk.unknown("u", 5'000);
    const std::string upload = desk.bring("fin1", bankFile({SettlementBooks::lineOf(unknown, "B-7")}));
    const std::string file = desk.of(desk.doJob("fin2", "import", upload), "file_id");
    QCOMPARE(desk.sql("select consequences from tekil.settlement_file"), std::string("held"));
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(desk.statusOf(unknown.id), std::string("Unknown"));
    const Said asked = desk.request("ops1", toApply(file));
    const auto mayDecide = [&](const char* who) {
        return must(desk.as(who).exec("select may_decide from console.action_request", db::Mode::Reads)).boolean(0, 0);
    };
    for (const char* brought : {"fin1", "fin2"}) {
        QCOMPARE(desk.decide(brought, asked).code, std::string("brought_it"));
        QVERIFY(!mayDecide(brought));
    }
    QVERIFY(mayDecide("fin3"));
    QCOMPARE(desk.decide("fin3", asked).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executed"));
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(desk.statusOf(unknown.id), std::string("Completed"));
    QCOMPARE(desk.complaints(), std::string());
}

void UploadsTest::twoWhoBringTheSameFileAtOnceImportItOnce()
{
    UploadDesk desk("up7");
    const std::string content = bankFile({SettlementBooks::lineOf(desk.unknown("u", 5'000), "B-7")});
    std::vector<std::string> uploads, jobs;
    for (const char* who : {"ops1", "ops2"})
        uploads.push_back(UploadDesk::idOf(desk.begin(who, content)));
    QVERIFY(uploads[0] != uploads[1]);
    for (std::size_t i = 0; i < 2; ++i) {
        const std::string who = i == 0 ? "ops1" : "ops2";
        desk.piece(who, uploads[i], 0, content);
        QCOMPARE(desk.end(who, uploads[i]).code, std::string("done"));
        jobs.push_back(desk.job(who, "import", uploads[i]));
    }
    auto one = desk.jobs(), other = desk.jobs();
    std::thread first([&] { must(one.doNext()); }), second([&] { must(other.doNext()); });
    first.join();
    second.join();
    QCOMPARE(desk.sql("select string_agg(state, ' ') from tekil.settlement_job"), std::string("done done"));
    QCOMPARE(desk.sql("select string_agg(result -> 'import' ->> 'state', ' ' order by result -> 'import' ->> 'state') "
                      "from tekil.settlement_job"),
             std::string("imported known_content"));
    QCOMPARE(desk.sql("select count(*) || ' ' || sum(inserted_count) from tekil.settlement_file"), std::string("1 1"));
}

void UploadsTest::anEngineThatLostItsJobStoresNothing()
{
    UploadDesk desk("up8");
    const std::string upload = desk.bring("ops1", bankFile({SettlementBooks::lineOf(desk.unknown("u", 5'000), "B-7")}));
    const std::string job = desk.job("ops1", "import", upload);
    // As after a pause that was longer than its lease. Its heart is silent, so that only the import's own end can tell.
    desk.doJobWhile(
        [&] {
            desk.sql("update tekil.settlement_job set lease_epoch = lease_epoch + 1, lease_holder = gen_random_uuid(), "
                     "locked_until = clock_timestamp()");
        },
        1h);
    QCOMPARE(desk.of(job, "state"), std::string("running"));
    QCOMPARE(desk.sql("select count(*) from tekil.settlement_file"), std::string("0"));
    auto engine = desk.jobs();
    QVERIFY(must(engine.doNext()));
    QVERIFY(!must(engine.doNext()));
    QCOMPARE(desk.of(job, "state || ' ' || (result -> 'import' ->> 'state')"), std::string("done imported"));
}

void UploadsTest::aCancelledJobEndsAtOnceAndStoresNothing()
{
    UploadDesk desk("up9");
    const std::string upload = desk.bring("ops1", bankFile({SettlementBooks::lineOf(desk.unknown("u", 5'000), "B-7")}));
    const std::string job = desk.job("ops1", "import", upload), queued = desk.job("ops1", "import", upload);
    const auto cancel = [&](const char* who, const std::string& id) {
        return desk.call(who, "cancel_job(" + fresh() + "," + quoted(id) + ")");
    };
    desk.doJobWhile([&] {
        QCOMPARE(cancel("ops2", job).code, std::string("not_yours"));
        QCOMPARE(cancel("ops1", job).facts["state"_L1].toString(), QStringLiteral("running"));
        QCOMPARE(cancel("ops1", queued).facts["state"_L1].toString(), QStringLiteral("cancelled"));
        QTRY_COMPARE_WITH_TIMEOUT(desk.of(job, "state"), std::string("cancelled"), 30'000);
    });
    QCOMPARE(desk.sql("select count(*) from tekil.settlement_file"), std::string("0"));
    QCOMPARE(cancel("ops1", job).code, std::string("object_state"));
}

void UploadsTest::aStoppedEngineLeavesItsJobToAnother()
{
    UploadDesk desk("up10");
    const std::string upload = desk.bring("ops1", bankFile({SettlementBooks::lineOf(desk.unknown("u", 5'000), "B-7")}));
    const std::string job = desk.job("ops1", "import", upload);
    db::Connection other = connectTo(desk.database, "postgres");
    auto turn = must(db::Transaction::begin(other));
    must(turn.exec("insert into tekil.settlement_turn select provider_id, now() from tekil.provider"));
    auto stopped = desk.jobs();
    std::thread running([&] { must(stopped.doNext()); });
    while (desk.of(job, "phase") != "reading")
        QTest::qWait(5);
    stopped.stop();
    running.join();
    QCOMPARE(desk.of(job, "state || ' ' || tries"), std::string("queued 0"));
    QVERIFY(!must(stopped.doNext()));
    turn.rollback();
    auto engine = desk.jobs();
    QVERIFY(must(engine.doNext()));
    QCOMPARE(desk.of(job, "state"), std::string("done"));
}

void UploadsTest::aJobThatIsNeverEndedFails()
{
    UploadDesk desk("up11");
    const std::string job = desk.job("ops1", "preview", desk.bring("ops1", bankFile({})));
    desk.sql("update tekil.settlement_job set state = 'running', tries = 5, locked_until = clock_timestamp()");
    auto engine = desk.jobs();
    QVERIFY(!must(engine.doNext()));
    QCOMPARE(desk.of(job, "state"), std::string("failed"));
    QVERIFY(!desk.of(job, "problem").empty());
}

// Nothing is wrong with the file, and the reason is told at last.
void UploadsTest::whatIsNotTheFilesFaultIsTriedAgain()
{
    UploadDesk desk("up16");
    const std::string job = desk.job("ops1", "preview", desk.bring("ops1", bankFile({})));
    auto engine = desk.jobs();
    const QByteArray before = qgetenv("TMPDIR");
    qputenv("TMPDIR", "/nonexistent");
    for (int times = 1; times < 5; ++times) {
        QVERIFY(must(engine.doNext()));
        QVERIFY(!must(engine.doNext())); // after a pause
        QCOMPARE(desk.of(job, "state || ' ' || tries"), "queued " + std::to_string(times));
        desk.sql("update tekil.settlement_job set locked_until = clock_timestamp()");
    }
    QVERIFY(must(engine.doNext()));
    before.isEmpty() ? qunsetenv("TMPDIR") : qputenv("TMPDIR", before);
    QCOMPARE(desk.of(job, "state"), std::string("failed"));
    QVERIFY(desk.of(job, "problem").starts_with("cannot write /nonexistent/"));
}

void UploadsTest::whatIsWrongWithAFileIsTold()
{
    UploadDesk desk("up12");
    const std::string strange = desk.doJob("ops1", "preview", desk.bring("ops1", "who,knows\n1,2\n"));
    QCOMPARE(desk.of(strange, "state"), std::string("refused"));
    QVERIFY(desk.of(strange, "problem").find("no profile recognizes this file") != std::string::npos);
    std::string wrong = bankFile({{"X-1", "", 300}});
    wrong.replace(wrong.rfind("3.00"), 4, "4.00");
    const std::string upload = desk.bring("ops1", wrong);
    const std::string preview = desk.doJob("ops1", "preview", upload), import = desk.doJob("ops1", "import", upload);
    QCOMPARE(desk.of(preview, "state || ' ' || (result -> 'import' ->> 'state')"), std::string("done quarantined"));
    QCOMPARE(desk.of(import, "state || ' ' || (result -> 'import' ->> 'state')"), std::string("refused quarantined"));
    QVERIFY(desk.of(import, "problem").find("declared 4.00, calculated 3.00") != std::string::npos);
    QCOMPARE(desk.of(strange, "reason #>> '{args,1,code}'"), std::string("profile_not_detected"));
    QCOMPARE(desk.of(import, "reason #>> '{args,1,code}'"), std::string("total_mismatch"));
    QCOMPARE(desk.sql("select reason from tekil.settlement_file"), desk.of(import, "reason"));
    QCOMPARE(desk.sql("select state from tekil.settlement_file"), std::string("quarantined"));
    const std::string again = desk.doJob("ops2", "import", upload);
    QCOMPARE(desk.of(again, "state || ' ' || (result -> 'import' ->> 'state')"), std::string("refused quarantined"));
    QCOMPARE(desk.of(again, "reason"), desk.of(import, "reason"));
}

void UploadsTest::anUploadThatNobodyGoesOnWithIsLetGo()
{
    UploadDesk desk("up13");
    const std::string imported = desk.bring("ops1", bankFile({{"X-1", "", 300}}));
    desk.doJob("ops1", "import", imported);
    const std::string seen = desk.bring("ops1", bankFile({}));
    const std::string preview = desk.doJob("ops1", "preview", seen);
    const std::string open = UploadDesk::idOf(desk.begin("ops1", "ab"));
    desk.piece("ops1", open, 0, "ab");
    auto engine = desk.jobs();
    const auto after = [&](const char* time) {
        desk.sql("update tekil.settlement_upload set touched_at = clock_timestamp() - interval '" + std::string(time)
                 + "' where state <> 'gone'");
        if (const auto gone = engine.letGo(); !gone)
            qFatal("%s", gone.error().detail.c_str());
        return desk.sql("select string_agg(state, ' ' order by begun_at) from tekil.settlement_upload");
    };
    QCOMPARE(after("23 hours"), std::string("whole whole open"));
    QCOMPARE(after("25 hours"), std::string("whole whole gone"));
    QCOMPARE(after("8 days"), std::string("whole gone gone"));
    QCOMPARE(desk.sql("select string_agg(distinct upload_id::text, '') from tekil.settlement_piece"), imported);
    QCOMPARE(desk.of(preview, "result"), std::string());
    QCOMPARE(desk.startJob("ops1", "preview", seen).code, std::string("object_state"));
    desk.sql("update tekil.storage set uploads = null");
    QCOMPARE(after("20 years"), std::string("whole gone gone"));
    desk.sql("update tekil.storage set uploads = '30 days'");
    QCOMPARE(after("29 days"), std::string("whole gone gone"));
    QCOMPARE(after("31 days"), std::string("gone gone gone"));
    QCOMPARE(desk.sql("select result ->> 'lines' from tekil.settlement_job where file_id is not null"),
             std::string("1"));
}

void UploadsTest::aProfileIsAnEntryThatTheReaderJudges()
{
    UploadDesk desk("up14");
    auto engine = desk.jobs();
    judge(engine);
    const auto save = [&](const char* who, const std::string& name, const std::string& text, const char* version) {
        return desk.call(who,
                         "save_profile(" + fresh() + "," + quoted(name) + "," + quoted(text) + "," + version + ")");
    };
    const auto standing = [&](const std::string& name) {
        return desk.sql("select concat_ws(' ', origin, version, state, title, problem) from console.settlement_profile "
                        "where name = "
                        + quoted(name));
    };
    QCOMPARE(standing("tekil-bank").substr(0, 16), std::string("shipped 0 usable"));
    QCOMPARE(save("ops1", "tekil-bank", kOwnProfile, "null").code, std::string("name_taken"));
    QCOMPARE(save("ops1", "Our Bank", kOwnProfile, "null").code, std::string("name_invalid"));
    QCOMPARE(save("ops1", "ours", "", "null").code, std::string("text_missing"));
    QCOMPARE(save("ops1", "ours", "title = \"x\"\ncolour = 3\n", "null").code, std::string("done"));
    QCOMPARE(standing("ours"), std::string("entry 1 unchecked"));
    judge(engine);
    QVERIFY2(standing("ours").starts_with("entry 1 refused ours: line 2: "), standing("ours").c_str());
    QCOMPARE(save("adm1", "ours", kOwnProfile, "null").code, std::string("stale"));
    QCOMPARE(save("adm1", "ours", kOwnProfile, "1").code, std::string("done"));
    QCOMPARE(save("ops1", "ours", kOwnProfile, "1").code, std::string("stale"));
    QCOMPARE(save("ops1", "ours", kOwnProfile, "2").code, std::string("no_change"));
    judge(engine);
    QCOMPARE(standing("ours"), std::string("entry 2 usable Our terminal"));
}

// A file that no shipped profile reads is read by an entry. Even where its provider's folder is trusted, what follows
// waits until people have released a file that this version has read.
void UploadsTest::aNewProfileChangesNothingForFilesThatWereRead()
{
    UploadDesk desk("up15");
    const auto ownFile = [&](const Wanted& wanted) {
        return "Islem,Brut,Para,Kimlik,Zaman\nsatis,50.00,TRY," + wanted.id.text() + ",2026-03-05T14:07:09Z\n";
    };
    const auto fromFolder = [&](const std::string& content) {
        return importInto(desk, content, {.channel = reconciliation::Channel::Folder});
    };
    const Wanted first = desk.unknown("a", 5'000), second = desk.unknown("b", 5'000), third = desk.unknown("c", 5'000);
    QVERIFY(!fromFolder(ownFile(first)).ok());
    desk.call("ops1", "save_profile(" + fresh() + ",'ours'," + quoted(kOwnProfile) + ",null)");
    // One with tekil-bank's own columns must not take its files.
    for (const auto& [name, text] : reconciliation::shippedTexts())
        if (name == "tekil-bank")
            desk.call("ops1", "save_profile(" + fresh() + ",'a-copy'," + quoted(std::string(text)) + ",null)");
    const auto bank = must(fromFolder(bankFile({SettlementBooks::lineOf(second, "B-7")})));
    QCOMPARE(bank.file.profile + " " + std::to_string(bank.file.profileVersion), std::string("tekil-bank 0"));
    QVERIFY(!bank.held);
    const auto own = must(fromFolder(ownFile(first)));
    QCOMPARE(own.file.profile + " " + std::to_string(own.file.profileVersion), std::string("ours 1"));
    QVERIFY(own.held);
    desk.approved(toApply(std::to_string(own.fileId)));
    QCOMPARE(desk.execute(), std::string("executed"));
    QVERIFY(!must(fromFolder(ownFile(third))).held);
    desk.call("ops1", "save_profile(" + fresh() + ",'ours'," + quoted(kOwnProfile + "\n# changed\n") + ",1)");
    QVERIFY(must(fromFolder(ownFile(desk.unknown("d", 5'000)))).held);
}

void UploadsTest::oldVersionsGoUnlessTheyReadAFile()
{
    UploadDesk desk("up17");
    auto engine = desk.jobs();
    const auto save = [&](int version) {
        const std::string text = kOwnProfile + "# " + std::to_string(version) + "\n";
        return desk.call("ops1",
                         "save_profile(" + fresh() + ",'ours'," + quoted(text) + "," + std::to_string(version) + ")");
    };
    QCOMPARE(save(0).code, std::string("done"));
    judge(engine);
    auto importer = must(reconciliation::connectForImport(desk.database.dsn("tekil_engine")));
    const std::string file = "Islem,Brut,Para,Kimlik,Zaman\nsatis,50.00,TRY,x,2026-03-05T14:07:09Z\n";
    QCOMPARE(must(SettlementBooks::importWith(importer, file)).file.profileVersion, 1);
    for (int version = 1; version < 60; ++version)
        QCOMPARE(save(version).code, std::string("done"));
    const auto kept = [&] {
        return desk.sql("select count(*) || ' ' || min(version) || ' ' || max(version) from tekil.settlement_profile "
                        "where name = 'ours'");
    };
    QCOMPARE(kept(), std::string("51 1 60"));
    // Nobody has judged the later ones yet, so the first still reads.
    const auto written = must(reconciliation::writtenProfiles(importer));
    QCOMPARE(written.size(), std::size_t(1));
    QCOMPARE(written.front().version, 1);
}

// Each takes three times its size of the server's memory.
void UploadsTest::filesArePutTogetherOneAtATime()
{
    UploadDesk desk("up18");
    const std::string upload = UploadDesk::idOf(desk.begin("ops1", "ab"));
    desk.piece("ops1", upload, 0, "ab");
    db::Connection other = connectTo(desk.database, "postgres");
    auto another = must(db::Transaction::begin(other));
    must(another.exec("select pg_advisory_xact_lock(hashtext('tekil.upload_end'))"));
    db::Connection& ops = desk.as("ops1");
    std::string code;
    std::thread ending(
        [&] { code = ActionDesk::call(ops, "upload_end(" + fresh() + "," + quoted(upload) + ")").code; });
    while (desk.sql("select count(*) from pg_locks where locktype = 'advisory' and not granted") == "0")
        QTest::qWait(5);
    another.rollback();
    ending.join();
    QCOMPARE(code, std::string("done"));
}

void UploadsTest::aSurveyIsHiddenFromSupportAndExpires()
{
    UploadDesk desk("up20");
    const std::string upload = desk.bring("ops1", "Title\nWho;Amount\nAyse;1,50\n");
    const std::string preview = desk.doJob("ops1", "preview", desk.bring("ops1", bankFile({{"X-1", "", 300}})));
    const std::string survey = desk.doJobWith("survey", upload, "{}");
    const std::string draft = desk.doJobWith("preview", upload, JsonWriter().member("draft", kOwnProfile).take());
    const auto seenBy = [&](const char* who) {
        const db::Rows rows = must(desk.as(who).exec(
            "select coalesce(result #>> '{grid,2,0}', result::text, 'nothing') from console.job where kind = 'survey'",
            db::Mode::Reads));
        return std::string(rows.text(0, 0));
    };
    QCOMPARE(seenBy("ops1") + seenBy("aud1") + seenBy("sup1"), std::string("AyseAysenothing"));
    auto engine = desk.jobs();
    QVERIFY(engine.letGo().ok());
    QCOMPARE(desk.of(survey, "result ->> 'headerRow'"), std::string("2"));
    desk.sql("update tekil.settlement_job set ended_at = ended_at - interval '61 minutes'");
    QVERIFY(engine.letGo().ok());
    QCOMPARE(seenBy("ops1"), std::string("nothing"));
    QCOMPARE(desk.of(draft, "length(draft)"), std::string("0"));
    QCOMPARE(desk.of(preview, "result ->> 'lines'"), std::string("1"));
    QCOMPARE(desk.of(desk.doJobWith("survey", upload, R"({"headerRow":3})"), "result ->> 'headerRow'"),
             std::string("3"));
}

void UploadsTest::aDraftIsPreviewedAndNeverImported()
{
    UploadDesk desk("up21");
    const std::string head = "Islem,Brut,Para,Zaman\nsatis,12.50,TRY,2026-03-05T10:00:00Z\n";
    const std::string upload = desk.bring("ops1", head), options = JsonWriter().member("draft", kOwnProfile).take();
    QCOMPARE(desk.of(desk.doJobWith("preview", upload, options),
                     "concat(result #>> '{sums,TRY,gross}', result ->> 'problem')"),
             std::string("12.50"));
    const std::string odd = desk.bring("ops1", head + "takas,1.00,TRY,2026-03-05T10:00:00Z\n");
    QVERIFY(desk.of(desk.doJobWith("preview", odd, options), "result ->> 'problem'").find("takas")
            != std::string::npos);
    QCOMPARE(desk.of(desk.doJobWith("preview", upload, R"({"draft":"no profile"})"), "state"), std::string("refused"));
    QCOMPARE(desk.startJobWith("ops1", "import", upload, options).code, std::string("upload_invalid"));
    QCOMPARE(desk.sql("select count(*) from tekil.settlement_profile where version > 0"), std::string("0"));
    QCOMPARE(desk.sql("select count(*) from tekil.settlement_file"), std::string("0"));
}

void UploadsTest::optionsThatDoNotSuitAJobAreRefused()
{
    UploadDesk desk("up22");
    const std::string upload = desk.bring("ops1", "a,b\n1,2\n");
    for (const char* options :
         {"[]", "null", R"({"other":1})", R"({"headerRow":0})", R"({"headerRow":62})", R"({"headerRow":"2"})",
          R"({"headerRow":1.5})", R"({"sheet":""})", R"({"sheet":1})", R"({"draft":"x"})"})
        QVERIFY2(desk.startJobWith("ops1", "survey", upload, options).code == "upload_invalid", options);
    QCOMPARE(desk.startJobWith("ops1", "preview", upload, R"({"headerRow":1})").code, std::string("upload_invalid"));
    QCOMPARE(desk.startJobWith("ops1", "preview", upload, R"({"draft":"x"})", "'tr-pos'").code,
             std::string("upload_invalid"));
    QCOMPARE(desk.startJobWith("ops1", "preview", upload, R"({"draft":""})").code, std::string("text_missing"));
    QCOMPARE(desk.startJobWith("ops1", "preview", upload, JsonWriter().member("draft", std::string(65'537, 'x')).take())
                 .code,
             std::string("text_invalid"));
    QCOMPARE(desk.startJobWith("sup1", "survey", upload, "{}").code, std::string("42501"));
    QCOMPARE(desk.sql("select count(*) from tekil.settlement_job"), std::string("0"));
}

void UploadsTest::jobsReadTheNamedSheet()
{
    UploadDesk desk("up23");
    const auto sheetOf = [](const std::string& name, const std::string& amount) {
        return TestSheet{name, textRow({"Islem", "Brut", "Para", "Zaman"})
                                   + textRow({"satis", amount, "TRY", "2026-03-05T10:00:00Z"})};
    };
    const std::string upload = desk.bring(
        "ops1", storedZip(workbookParts({sheetOf("Mart", "3.00"), sheetOf("Nisan", "4.00")})));
    QCOMPARE(desk.call("ops1", "save_profile(" + fresh() + ",'ours'," + quoted(kOwnProfile) + ",null)").code,
             std::string("done"));
    // The refusal lists the sheets, so that one can be chosen.
    QCOMPARE(desk.of(desk.doJobWith("preview", upload, "{}"), "state || (result ->> 'sheets')"),
             std::string(R"(refused["Mart", "Nisan"])"));
    QCOMPARE(desk.of(desk.doJobWith("survey", upload, R"({"sheet":"Nisan"})"), "result #>> '{grid,1,1}'"),
             std::string("4.00"));
    QCOMPARE(
        desk.of(desk.doJobWith("import", upload, R"({"sheet":"Nisan"})"), "state || (result #>> '{sums,TRY,gross}')"),
        std::string("done4.00"));
}

TEKIL_TEST(UploadsTest)
#include "uploads_test.moc"
