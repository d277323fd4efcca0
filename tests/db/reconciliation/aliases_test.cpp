// Reports may name a charge by any of the provider's ids, whether Tekil learns them before or after the import.
#include "tests/db/reconciliation/booking_fixture.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class AliasesTest : public QObject, BookingFixture {
    Q_OBJECT

    void learn(Uuid payment, const std::string& reference, const std::string& alias)
    {
        db::Params params;
        params.add(std::vector{payment}).add(std::vector{reference}).add(std::vector{alias}).add(std::vector{true});
        must(m_desk->engine.run(sql::providers::keepAliases, params));
        must(m_desk->engine.run(sql::settlement::matchLateAliases));
        apply();
    }
    void reportStripe(const std::string& category, const std::string& amount, const std::string& charge)
    {
        must(importInto(*m_desk,
                        "balance_transaction_id,created_utc,available_on_utc,currency,gross,fee,net,"
                        "reporting_category,charge_id\ntxn_"
                            + category + charge + ",2026-03-05 14:07:09,2026-03-07 00:00:00,try," + amount + ",0.00,"
                            + amount + "," + category + "," + charge + "\n",
                        {.provider = m_desk->sql("select name from tekil.provider")}));
        apply();
    }
    std::string matched() const
    {
        return m_desk->sql("select string_agg(p.invoice_id, ' ') from tekil.settlement_match m join tekil.payment p "
                           "on p.operation_id = m.payment_id");
    }

private Q_SLOTS:
    void init() { reset(); }
    void cleanup()
    {
        const std::string complaints = m_desk->complaints();
        m_desk.reset();
        QCOMPARE(complaints, ""s);
    }

    void aChargeAndItsChargebackFindTheirPayment_data()
    {
        QTest::addColumn<bool>("isKnownFirst");
        QTest::newRow("before the import") << true;
        QTest::newRow("after the import") << false;
    }
    void aChargeAndItsChargebackFindTheirPayment()
    {
        QFETCH(bool, isKnownFirst);
        if (isKnownFirst)
            learn(m_desk->paid.id, "CAP-1", "ch_1");
        reportStripe("charge", "351.00", "ch_1");
        reportStripe("dispute", "-351.00", "ch_1");
        QCOMPARE(matched(), isKnownFirst ? "1"s : ""s);
        learn(m_desk->paid.id, "CAP-1", "ch_1");
        QCOMPARE(matched() + " " + openCases(), "1 chargeback 35100"s);
        QCOMPARE(m_desk->sql("select charged_back_minor from tekil.payment"), "35100"s);
        QCOMPARE(m_desk->sql("select count(*) from tekil.settlement_line where other_refs ->> 'alias' = 'ch_1'"), "2"s);
    }

    void aLineCompletesAnUnknownPaymentUnderItsPreparedId_data()
    {
        QTest::addColumn<QString>("known");
        QTest::addColumn<QString>("prepared");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<bool>("readsOthers");
        QTest::newRow("prepared") << "pi_2" << "pi_2" << "pi_2" << false;
        QTest::newRow("never prepared") << "" << "" << "ch_2" << false;
        QTest::newRow("replaced by a response") << "ch_2" << "pi_2" << "pi_2" << true;
    }
    void aLineCompletesAnUnknownPaymentUnderItsPreparedId()
    {
        const NewDatabases forTheirStatistics;
        reset();
        QFETCH(const QString, known);
        QFETCH(const QString, prepared);
        QFETCH(const QString, expected);
        QFETCH(const bool, readsOthers);
        const Wanted lost = m_desk->unknown("2", 500);
        m_desk->sql("update tekil.payment set provider_reference = nullif('" + known.toStdString()
                    + "', '') where invoice_id = '2'");
        m_desk->sql("insert into tekil.prepared_charge (provider_id, reference, operation_id) "
                    "select provider_id, 'pi_other' || n, operation_id from tekil.payment, generate_series(1, 1000) n "
                    "where invoice_id = '1' union all select provider_id, r, operation_id from tekil.payment, "
                    "nullif('"
                    + prepared.toStdString() + "', '') r where invoice_id = '2' and r is not null");
        settle({SettlementBooks::lineOf(lost, "ch_2")});
        QCOMPARE(m_desk->sql("select status || ' ' || provider_reference from tekil.payment where invoice_id = '2'"),
                 "Completed " + expected.toStdString());
        must(m_desk->engine.exec("select pg_stat_force_next_flush()"));
        QCOMPARE(m_desk->sql("select seq_tup_read + idx_tup_fetch >= 1000 from pg_stat_user_tables "
                             "where relname = 'prepared_charge'"),
                 readsOthers ? "t"s : "f"s);
    }

    void aLineThatOperatorsHavePostedIsLeftAlone()
    {
        reportStripe("charge", "351.00", "ch_1");
        QCOMPARE(book(), "clearing -35100, suspense 35100"s);
        learn(m_desk->paid.id, "CAP-1", "ch_1");
        QCOMPARE(matched() + openCases(), ""s);
    }

    void aNumberThatIsAlsoAReferenceIsNoAlias()
    {
        const Wanted second = m_desk->sent("2", 35'100);
        m_desk->finish({.id = second.id, .proof = "captured", .reference = "77"});
        learn(m_desk->paid.id, "CAP-1", "77");
        learn(second.id, "77", "78");
        settle({{.reference = "77", .operation = "order", .amountMinor = 35'100}});
        QCOMPARE(matched(), "2"s);
    }

    void aLateCaptureUnderTwoIdsIsOneCharge_data()
    {
        QTest::addColumn<int>("step");
        QTest::newRow("the alias comes first") << 0;
        QTest::newRow("between the line and the inquiry") << 1;
        QTest::newRow("last") << 2;
    }
    void aLateCaptureUnderTwoIdsIsOneCharge()
    {
        QFETCH(int, step);
        const Wanted failed = m_desk->sent("2", 500);
        m_desk->finish({.id = failed.id, .proof = "declined"});
        const auto learnAt = [&](int now) {
            if (now == step)
                learn(failed.id, "pi_2", "ch_2");
        };
        learnAt(0);
        settle({SettlementBooks::lineOf(failed, "ch_2")});
        learnAt(1);
        m_desk->finish({.id = failed.id, .proof = "captured", .reference = "pi_2", .asked = true});
        learnAt(2);
        QCOMPARE(m_desk->sql("select string_agg(x.reference || ' ' || x.amount_minor, ', ') from tekil.payment p, "
                             "tekil.extra_charges(p) x"),
                 "pi_2 500"s);
        QCOMPARE(openCases(), "late_capture 500"s);
        QCOMPARE(book(), "clearing -500, suspense 500"s);
    }
};

TEKIL_TEST(AliasesTest)

#include "aliases_test.moc"
