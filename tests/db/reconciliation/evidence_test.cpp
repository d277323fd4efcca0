// What a provider has reported, or a file lists, outweighs a later "not found" and an operator's "not charged".
#include "tests/db/admin/people/action_desk.h"
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class EvidenceTest : public QObject {
    Q_OBJECT

    static void makeNotFoundFinal(const Books& books)
    {
        books.sql("update tekil.provider set not_found_final = true, can_inquiry = true, can_idempotent = true;"
                  "update tekil.provider_attempt set send_before = now() - interval '1 h';"
                  "update tekil.provider_attempt set send_before = now() - interval '1 h'");
    }

    static void inquire(Books& books, Uuid id, const std::string& proof, const std::string& code)
    {
        const auto epoch = std::stoll(
            books.sql("select lease_epoch from tekil.idempotency_record where operation_id = '" + id.text() + "'"));
        books.finish({.id = id, .epoch = epoch, .proof = proof, .attempt = {}, .code = code, .asked = true});
    }

    static void upload(const Books& books, const BankLine& line)
    {
        must(importInto(books, bankFile({line}), {.hold = true}));
    }

private Q_SLOTS:
    void aReportedChargeStaysUnknown_data()
    {
        QTest::addColumn<QByteArray>("code");
        QTest::addColumn<QByteArray>("caseKind");
        QTest::newRow("pending") << "pending"_ba << "report_contradicted"_ba;
        QTest::newRow("another amount") << "amount_mismatch"_ba << "amount_mismatch"_ba;
        QTest::newRow("not posted") << "posting_failed"_ba << "cannot_post"_ba;
    }

    void aReportedChargeStaysUnknown()
    {
        QFETCH(QByteArray, code);
        QFETCH(QByteArray, caseKind);
        SettlementBooks books;
        const Wanted reported = books.unknown("a", 500), silent = books.unknown("b", 500);
        inquire(books, reported.id, "unknown", code.toStdString());
        inquire(books, reported.id, "unknown", "inquiry_failed");
        makeNotFoundFinal(books);
        for (const Uuid id : {reported.id, silent.id})
            inquire(books, id, "not_found", "not_found");
        QCOMPARE(books.statusOf(silent.id), "Failed"s);
        QCOMPARE(books.statusOf(reported.id), "Unknown"s);
        QCOMPARE(books.cases(), caseKind.toStdString());
        QCOMPARE(books.complaints(), ""s);

        books.sql("update tekil.idempotency_record set locked_until = now() where status = 'Unknown'");
        const std::vector<std::int64_t> none;
        const db::Rows taken = must(books.engine.run(
            sql::leases::takeOver,
            db::Params().add(books.instance).add("30 s").add(9).add(std::vector<Uuid>()).add(none).add(none)));
        QVERIFY2(taken.boolean(0, 16), "it may not be sent again");
        inquire(books, reported.id, "captured", "");
        QVERIFY(books.cases() != "report_contradicted");

        books.sql("insert into tekil.provider_report values ('" + silent.id.text()
                  + "', 'pending', null, now() - interval '1 h')");
        QVERIFY(books.complaints().find("failed as not found") != std::string::npos);
    }

    void aPendingRefundStaysUnknown()
    {
        SettlementBooks books;
        const Uuid id = Uuid::next();
        books.refundWhole(id, 500, {.proof = "unknown", .code = "pending"});
        makeNotFoundFinal(books);
        books.makeDue(id);
        QCOMPARE(books.end(id, books.take(id), {.proof = "not_found", .code = "not_found", .asked = true}, {}),
                 "done Unknown"s);
        QCOMPARE(books.cases(), "report_contradicted"s);
        QCOMPARE(books.complaints(), ""s);
        QCOMPARE(books.end(id, 0), "done Completed"s);
        QCOMPARE(books.cases(), ""s);
    }

    void anUnappliedFileBlocksNotCharged_data()
    {
        QTest::addColumn<QByteArray>("stage");
        for (const char* stage : {"waiting", "deciding", "approved"})
            QTest::newRow(stage) << QByteArray(stage);
    }

    void anUnappliedFileBlocksNotCharged()
    {
        QFETCH(QByteArray, stage);
        ActionDesk desk;
        const Wanted payment = desk.unknown("u", 500);
        const Ask ask{.kind = "resolve_not_charged", .object = payment.id.text()};
        const Said request = stage == "approved" ? desk.approved(ask) : desk.request("ops1", ask);
        upload(desk, SettlementBooks::lineOf(payment, "CAP-U"));
        if (stage == "deciding")
            desk.decide("fin1", request);
        else if (stage == "approved")
            desk.execute();
        else
            desk.follow();
        QCOMPARE(desk.stateOf(request), "stale contrary_evidence"s);
        QCOMPARE(desk.sql("select facts #>> '{providerEvidence,0,providerReference}' from console.action_request"),
                 "CAP-U"s);
        QCOMPARE(desk.request("ops1", {.kind = ask.kind, .object = ask.object}).code, "contrary_evidence"s);
        makeNotFoundFinal(desk);
        inquire(desk, payment.id, "not_found", "not_found");
        QCOMPARE(desk.statusOf(payment.id), "Unknown"s);
    }

    void anUnappliedFileBlocksNotRefunded()
    {
        ActionDesk desk;
        const Uuid id = Uuid::next();
        desk.refundWhole(id, 500, {.proof = "unknown", .reference = {}, .code = "no_answer"});
        upload(desk, {.reference = "R-1", .operation = id.text(), .amountMinor = -500});
        QCOMPARE(
            desk.request("ops1", {.kind = "resolve_not_refunded", .object = id.text(), .reasonCode = "other"}).code,
            "contrary_evidence"s);
    }

    void operatorsMayOverruleAPendingReportThatTheyHaveSeen()
    {
        ActionDesk desk;
        const Uuid id = desk.unknown("u", 500).id;
        const Said unaware = desk.request("ops1", {.kind = "resolve_not_charged", .object = id.text()});
        inquire(desk, id, "unknown", "pending");
        inquire(desk, id, "not_found", "not_found");
        QCOMPARE(desk.decide("fin1", unaware).code, "stale"s);
        desk.approved({.kind = "resolve_not_charged", .object = id.text()});
        QCOMPARE(desk.execute(), "executed"s);
        QCOMPARE(desk.sql("select state from tekil.reconciliation_case"), "resolved"s);
        QCOMPARE(desk.complaints(), ""s);
    }
};

TEKIL_TEST(EvidenceTest)

#include "evidence_test.moc"
