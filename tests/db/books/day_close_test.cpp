// The day close: its calendar, checklist, lock, figures and exports.
#include "tests/db/books/shop_books.h"
#include "tests/support/copied_payments.h"
#include "tests/support/database_reuse.h"
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <map>
#include <utility>

using namespace tekil;
using namespace tekil::test;

namespace {

// The fixture's funding of 10,000.00 and payment of 100.00 happen on 1 March 2024.
class ClosingBooks : public ShopBooks {
public:
    ClosingBooks() { moveTo("2024-03-01 12:00+03"); }

    // "kind amount note" of each item.
    std::string checklist(const std::string& day)
    {
        return textOf("select string_agg(concat_ws(' ', kind, amount_minor, note), ', ' order by kind, item) from "
                      "console.day_items("
                      + test::quoted(day) + ")");
    }
    Said carry(const std::string& day, const std::string& items = "null", const std::string& note = "known",
               const std::string& who = "fin2")
    {
        return call(who, "carry_day_items(gen_random_uuid(), " + test::quoted(day) + ", " + items + ", "
                             + test::quoted(note) + ")");
    }
    static Ask closing(const std::string& day)
    {
        return {.kind = "close_day", .object = day, .evidence = "{}", .reasonCode = "reviewed"};
    }
    std::string close(const std::string& day)
    {
        carry(day);
        approved(closing(day));
        return executeClose();
    }
    std::string csv(const std::string& day, const std::string& report, const std::string& withTotals = "true")
    {
        return textOf("select string_agg(line || e'\\n', '') from console.day_export(" + test::quoted(day) + ", "
                      + test::quoted(report) + ", " + withTotals + ") line");
    }
    // "code opening debit credit closing" of each account class.
    std::string balances(const std::string& day)
    {
        return textOf("select string_agg(concat_ws(' ', account_code, opening_minor, debit_minor, credit_minor, "
                      "closing_minor), ', ' order by account_code) from console.day_balance where day = "
                      + test::quoted(day));
    }
    std::string trialBalance(const std::string& first, const std::string& last)
    {
        return textOf("select string_agg(concat_ws(' ', account_code, opening_minor, debit_minor, credit_minor, "
                      "closing_minor), ', ' order by account_code) from console.trial_balance("
                      + test::quoted(first) + ", " + test::quoted(last) + ")");
    }
    std::string hoursOfDays() const
    {
        return sql("select string_agg((extract(epoch from ends_at - starts_at) / 3600)::int::text, ' ' order by day) "
                   "from tekil.closed_day");
    }
    std::string setZone(const std::string& zone) const
    {
        return sql("select tekil.set_ledger_zone(" + test::quoted(zone) + ", 'test')");
    }
    // A transfer written by hand. It leaves the accounts' balances alone.
    std::string rawPosting(const std::string& transactionTime, const std::string& entryTime) const
    {
        return "with t as (insert into tekil.ledger_transaction (transaction_id, kind, posted_by, posted_at) values "
               "(gen_random_uuid(), 'transfer', 'test', "
               + transactionTime
               + ") returning transaction_id) insert into tekil.ledger_entry select transaction_id, line, "
               + std::to_string(account) + ", amount, 'TRY', " + entryTime
               + " from t, (values (1, 7), (2, -7)) e (line, amount)";
    }
    // Payments of 0.01 from 06:00 UTC on, a second apart.
    void payMany(const std::string& day, int count)
    {
        const Wanted original = pay("of " + day, 1);
        moveTo(day + " 06:00Z");
        copyPayment(database, original.id.text(), count - 1, day + " 06:00Z");
    }
    // Stores the providers' activity up to the present, as an engine does.
    void noteActivity()
    {
        sql("update tekil.provider_activity_span set noted = '[2024-02-01Z, 2024-02-02Z)'");
        for (int step = 0; step < 8; ++step)
            must(engine.run(sql::days::noteActivity));
    }
    // "day entries" of each total of the paying account.
    std::string totals() const
    {
        return sql(
            "select string_agg(to_char(until at time zone 'Europe/Istanbul', 'MM-DD ') || entries, ', ' order by "
            "until) from tekil.account_total where account_id = "
            + std::to_string(account));
    }
    std::int64_t rowsRead(const std::string& statement) const
    {
        db::Connection root = connectTo(database, "postgres");
        must(root.exec("begin"));
        const std::int64_t before = must(root.exec(kRowsRead)).int64(0, 0);
        must(root.exec(statement));
        return must(root.exec(kRowsRead)).int64(0, 0) - before;
    }
    // The checks that fail from a day on, after a change that is then rolled back.
    std::string failingFrom(const std::string& day, const std::string& change) const
    {
        db::Connection root = connectTo(database, "postgres");
        return std::string(
            must(root.exec("begin; set local session_replication_role = replica;" + change
                           + "; select coalesce(string_agg(distinct check_name, ', '), '') from tekil.verify_from("
                           + day + ") where subject is not null"))
                .text(0, 0));
    }

private:
    std::string textOf(const std::string& query)
    {
        return std::string(must(as("fin1").exec(query)).optionalText(0, 0).value_or(""));
    }
};

} // namespace

class DayCloseTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachDayCarriesTheDebtOfItsEnd()
    {
        ClosingBooks books;
        QCOMPARE(books.close("2024-03-01"), "executed"s);
        const Wanted toppedUp = books.topUp("t1", 5'000);
        books.spend(5'000);
        books.event(toppedUp, "disputed", "dp_1", "20.00");
        books.moveTo("2024-03-02 15:00+03");
        books.event(toppedUp, "disputed", "dp_2", "10.00");
        books.moveTo("2024-03-03 15:00+03");
        books.event(toppedUp, "dispute_won", "dp_1", "20.00"); // today
        const auto debts = [&books] {
            return books.sql("select string_agg(amount_minor::text, ' ' order by n) from generate_series(0, 1) n, "
                             "console.day_items(date '2024-03-02' + n) where kind = 'debt'");
        };
        QCOMPARE(books.sql("select owed_minor from tekil.debt"), "1000"s);
        QCOMPARE(debts(), "2000 3000"s);
        QCOMPARE(books.close("2024-03-03"), "executed"s);
        QCOMPARE(debts(), "2000 3000"s);
    }

    void theChecklistAndTheInboxListTheSameWork()
    {
        ClosingBooks books;
        books.unknown("u1", 700);
        books.strayEvent("captured", "B-9", "5.00");
        books.sql("update tekil.reconciliation_case set state = 'resolved', resolved_at = now(), is_refund_due = true");
        books.moveTo("2024-03-01 15:00+03");
        QCOMPARE(books.sql("select count(*) from console.inbox"), "2"s);
        QCOMPARE(books.sql(
                     "select string_agg(item || amount_minor, ' ' order by item) from console.day_items('2024-03-01')"),
                 books.sql("select string_agg(item_id || amount_minor, ' ' order by item_id) from console.inbox"));
    }

    void aQuarantinedFileWaitsUntilItsDayIsClosed()
    {
        ClosingBooks books;
        std::string file = bankFile({SettlementBooks::lineOf(books.topUp("t1", 500), "B-1")});
        const std::size_t line = file.find("charge,");
        must(importInto(books, file.erase(line, file.find('\n', line) + 1 - line)));
        const std::string day = books.sql("select current_date - 3");
        books.moveTo(day + " 12:00+03");
        QCOMPARE(books.sql("select string_agg(kind || ' ' || cause, ',') from console.inbox"), "file quarantined"s);
        QCOMPARE(books.close(day), "executed"s);
        QCOMPARE(books.sql("select count(*) from console.inbox"), "0"s);
    }

    void aDayHasTheSameFiguresBeforeAndAfterItsClose()
    {
        ClosingBooks books;
        const Wanted toppedUp = books.topUp("t1", 5'000);
        books.event(toppedUp, "disputed", "dp_1", "20.00");
        books.sql("set session_replication_role = replica; update tekil.dispute set opened_at = '2024-03-02 11:00Z'");
        books.moveTo("2024-03-02 15:00+03");
        books.topUp("t2", 700);
        books.moveTo("2024-03-03 15:00+03");
        books.event(toppedUp, "dispute_won", "dp_1", "20.00"); // today
        for (const auto& [day, clearing] :
             {std::pair("2024-03-02", "clearing 3000"), {"2024-03-03", "clearing 3700"}}) {
            const std::string open = books.trialBalance(day, day);
            QVERIFY2(books.checklist(day).starts_with(clearing), books.checklist(day).c_str());
            QCOMPARE(books.close(day), "executed"s);
            QCOMPARE(open, books.balances(day));
            QCOMPARE(books.trialBalance(day, day), open);
            QVERIFY(books.checklist(day).starts_with(clearing));
        }
        QVERIFY(books.trialBalance("2024-03-02", "2024-03-04").find(" 0 5700 2000 -3700") != std::string::npos);
    }

    // Every period of a week: before, across and after the first closed day, and in the open days.
    void aTrialBalanceAgreesWithTheEntriesWhateverIsClosed()
    {
        ClosingBooks books;
        for (int day = 2; day <= 6; ++day) {
            books.pay("p" + std::to_string(day), 1 << day);
            books.moveTo("2024-03-0" + std::to_string(day) + " 23:30+03");
        }
        const std::string differing = R"(
            with period as (
                select date '2024-02-29' + a as first_day, date '2024-02-29' + b as last_day
                  from generate_series(0, 7) a, generate_series(a, 7) b),
            entry as (
                select k.code, (e.posted_at at time zone 'Europe/Istanbul')::date as day, e.amount_minor
                  from tekil.ledger_entry e join tekil.account a using (account_id)
                  join tekil.account_class k using (kind, purpose))
            select string_agg(p.first_day || ' to ' || p.last_day, ', ') from period p
             where array(select (b.account_code, b.debit_minor, b.credit_minor, b.closing_minor)
                           from console.trial_balance(p.first_day, p.last_day) b order by 1)
                <> array(select (e.code, -sum(least(e.amount_minor, 0) * (e.day >= p.first_day)::int),
                                 sum(greatest(e.amount_minor, 0) * (e.day >= p.first_day)::int), sum(e.amount_minor))
                           from entry e where e.day <= p.last_day group by e.code order by 1))";
        QCOMPARE(books.sql(differing), ""s);
        for (const char* day : {"2024-03-03", "2024-03-05"}) {
            QCOMPARE(books.close(day), "executed"s);
            QCOMPARE(books.sql(differing), ""s);
        }
    }

    void aLatePayoutIsOnTheChecklist()
    {
        ClosingBooks books;
        must(importInto(books, bankFile({})));
        books.sql("insert into tekil.payout (payout_id, provider_id, file_id, names, amount_minor, currency, pays_on, "
                  "next_at) "
                  "select gen_random_uuid(), provider_id, file_id, '{po_1}', 1773380, 'TRY', '2024-03-04', now() from "
                  "tekil.settlement_file");
        QCOMPARE(books.checklist("2024-03-06").find("late_payout"), std::string::npos);
        QVERIFY2(books.checklist("2024-03-07").find("late_payout 1773380") != std::string::npos,
                 books.checklist("2024-03-07").c_str());
        const std::string alarms = "select string_agg(items || ' ' || began_at::date, ',') from "
                                   "tekil.alarm_conditions(now()) where kind = 'payout_late'";
        QCOMPARE(books.sql(alarms), "1 2024-03-08"s);
    }

    void everyItemIsResolvedOrCarriedBeforeTheClose()
    {
        ClosingBooks books;
        const Wanted unknown = books.unknown("u1", 700);
        const Uuid refund = Uuid::next();
        books.start(refund, 300);
        books.sql("update tekil.refund set status = 'Unknown', unknown_reason = 'no_answer'");
        const Wanted toppedUp = books.topUp("t1", 5'000);
        books.topUp("t2", 2'000);
        books.spend(7'000);
        books.event(toppedUp, "disputed", "dp_1", "50.00");
        books.strayEvent("captured", "pi_stray", "9.00");
        books.act("book_difference", books.caseOf("unexpected_charge"));
        books.sql("set session_replication_role = replica; update tekil.dispute set opened_at = '2024-03-01 14:00Z'");
        books.moveTo("2024-03-01 15:00+03");
        QCOMPARE(books.checklist("2024-02-29"), ""s);
        QCOMPARE(books.checklist("2024-03-01"),
                 "clearing 2900, debt 5000, missing_file, suspense 900, unknown_payment 700, unknown_refund 300"s);

        const Said refused = books.request("ops1", books.closing("2024-03-01"));
        QCOMPARE(refused.code, "items_open"s);
        QCOMPARE(refused.facts["count"_L1].toInt(), 6);
        QCOMPARE(books.carry("2024-03-01", "null", " ").code, "text_missing"s);
        QCOMPARE(books.carry("2024-03-01", "null", "x", "aud1").code, "42501"s);
        QCOMPARE(books.carry("2024-03-01", "'{payment/none}'").code, "no_change"s);
        QCOMPARE(books.carry("2024-03-01", "'{refund/" + refund.text() + "}'", "asked").facts["count"_L1].toInt(), 1);
        QCOMPARE(books.carry("2024-03-01").facts["count"_L1].toInt(), 5);

        const Said asked = books.request("fin2", books.closing("2024-03-01"));
        QCOMPARE(books.decide("fin2", asked).code, "self_approval"s);
        // Neither later traffic, nor work on a later day, nor resolving an item makes the request stale.
        books.topUp("today", 4'000);
        books.unknown("u2", 100);
        books.carry("2024-03-02", "'{refund/" + refund.text() + "}'", "still asked");
        QCOMPARE(books.act("resolve_not_charged", unknown.id.text()), "executed"s);
        QCOMPARE(books.decide("fin1", asked).state, "approved"s);
        QCOMPARE(books.executeClose(), "executed"s);
        QCOMPARE(books.checklist("2024-03-01"), "clearing 2900 known, debt 5000 known, missing_file known, suspense "
                                                "900 known, unknown_refund 300 asked"s);
        QCOMPARE(books.checklist("2024-03-02"),
                 "clearing 2900, debt 5000, suspense 900, unknown_refund 300 still asked"s);
        QCOMPARE(must(books.as("sup1").exec("select count(note) || ' ' || min(carried_by) from "
                                            "console.day_items('2024-03-01')"))
                     .text(0, 0),
                 "0 " + books.loginOf("fin2"));
        QCOMPARE(books.carry("2024-03-01").code, "day_closed"s);
    }

    void anItemThatAppearsAfterTheRequestStopsTheClose()
    {
        ClosingBooks books;
        books.carry("2024-03-01");
        const Said request = books.approved(books.closing("2024-03-01"));
        books.unknown("late", 700);
        books.moveTo("2024-03-01 23:59:59+03");
        QCOMPARE(books.executeClose(), "stale"s);
        QCOMPARE(books.stateOf(request), "stale items_open"s);
        QCOMPARE(books.close("2024-03-01"), "executed"s);
    }

    void aFileIsMissingUntilAFileOrAFetchCoversTheActivity()
    {
        ClosingBooks books;
        books.report(ShopBooks::row(1, "charge", books.paid, 10'000));
        QCOMPARE(books.checklist("2024-03-01"), ""s);
        books.pay("not listed", 500);
        books.moveTo("2024-03-01 12:00+03");
        books.sql("update tekil.settlement_file set covers_from = '2024-02-29Z', covers_to = '2024-03-01 09:00Z'");
        QCOMPARE(books.checklist("2024-03-01"), "missing_file"s);
        books.sql("update tekil.settlement_file set covers_to = '2024-03-01 09:01Z'");
        QCOMPARE(books.checklist("2024-03-01"), ""s);
        books.moveTo("2024-03-01 18:00+03");
        books.sql("update tekil.settlement_file set consequences = 'held'");
        QCOMPARE(books.checklist("2024-03-01"), "held_file, missing_file"s);
        books.sql("update tekil.settlement_file set state = 'quarantined', why = 'cut off'");
        QCOMPARE(books.checklist("2024-03-01"), "missing_file, quarantined_file"s);
        books.sql("update tekil.settlement_file set state = 'withdrawn'");

        // The stored activity gives the same result as the payments.
        books.noteActivity();
        QCOMPARE(books.sql("select count(*) from tekil.provider_activity, tekil.provider_activity_span where noted @> "
                           "(now() - interval '1 hour')"),
                 "1"s);
        QCOMPARE(books.checklist("2024-03-01"), "missing_file"s);

        books.sql("insert into tekil.settlement_fetch (provider_id, starts_on, next_at, fetched_through) select "
                  "provider_id, '2024-02-01', now(), '2024-03-01' from tekil.provider");
        QCOMPARE(books.checklist("2024-03-01"), "missing_file"s);
        books.sql("update tekil.settlement_fetch set fetched_through = '2024-03-02'");
        QCOMPARE(books.checklist("2024-03-01"), ""s);
    }

    void anAccountsMovementNeedsAFileOnItsOwnDay_data()
    {
        QTest::addColumn<QString>("kind");
        for (const char* kind : {"payment", "refund", "capture"})
            QTest::newRow(kind) << kind;
    }

    void anAccountsMovementNeedsAFileOnItsOwnDay()
    {
        QFETCH(QString, kind);
        ClosingBooks books;
        books.report(ShopBooks::row(1, "charge", books.paid, 10'000));
        if (kind == u"payment")
            books.pay("second day", 500);
        else if (kind == u"refund")
            books.refundWhole(Uuid::next(), 500);
        else {
            const StagedSeed seed(books.database);
            const std::string authorized = seed.hold("first day");
            books.moveTo("2024-03-01 12:00+03");
            seed.startStep(authorized, "capture");
            seed.endStep(authorized, "captured");
            books.sql("begin; set local session_replication_role = replica; update tekil.payment_step set created_at = "
                      "'2024-03-02 15:00+03' where kind = 'capture'; commit");
        }
        books.moveTo("2024-03-02 15:00+03");
        QCOMPARE(books.checklist("2024-03-02"), "missing_file"s);
        books.noteActivity();
        QCOMPARE(books.checklist("2024-03-02"), "missing_file"s);
    }

    void aSmallProvidersFileIsCheckedWithoutReadingTheWholeDay()
    {
        ClosingBooks books;
        books.report(ShopBooks::row(1, "charge", books.paid, 10'000));
        books.payMany("2024-03-01", 1'000);
        const std::string small = books.sql("select provider_id from tekil.provider");
        books.sql("begin; set local session_replication_role = replica; update tekil.payment set provider_id = "
                  "provider_id + 1 where amount_minor = 1; commit");
        const std::string day = small + ", '[2024-03-01 00:00+03, 2024-03-02 00:00+03)'";
        const auto isMissingWithin = [&](const std::string& most) {
            return books.sql("select tekil.has_unreported_account_payment(" + day + ", '{}', " + most + ")");
        };
        QCOMPARE(isMissingWithin("1001"), "f"s);
        QCOMPARE(isMissingWithin("1000"), "t"s);

        books.sql("update tekil.provider_activity_span set noted = '[2024-02-01Z, 2024-04-01Z)'; insert into "
                  "tekil.provider_activity select * from tekil.read_provider_activity('2024-02-01Z', '2024-04-01Z') "
                  "where provider_id = "
                  + small);
        QCOMPARE(isMissingWithin("1"), "f"s);
        QVERIFY(books.rowsRead("select tekil.has_unreported(" + day + ")") < 200);
    }

    void theFirstCloseTakesEarlierHistoryAsOpeningBalancesAndABacklogClosesAtOnce()
    {
        ClosingBooks books;
        books.pay("first instant", 500);
        books.moveTo("2024-03-05 00:00+03");
        books.pay("last instant", 40);
        books.moveTo("2024-03-05 23:59:59.999999+03");
        books.pay("next day", 3);
        books.moveTo("2024-03-06 00:00+03");
        QCOMPARE(books.close("2024-03-05"), "executed"s);
        QCOMPARE(books.balances("2024-03-05"),
                 "1100 -1000000 0 0 -1000000, 2000 990000 540 0 989460, 2200 10000 0 540 10540"s);
        QCOMPARE(books.close("2024-03-08"), "executed"s);
        QCOMPARE(books.hoursOfDays(), "24 24 24 24"s);
        QCOMPARE(books.checklist("2024-03-06") + "|" + books.checklist("2024-03-07"), "missing_file known|"s);
        QCOMPARE(books.balances("2024-03-08"),
                 "1100 -1000000 0 0 -1000000, 2000 989457 0 0 989457, 2200 10543 0 0 10543"s);
        QCOMPARE(books.sql("select count(*) from tekil.audit_log l join tekil.closed_day d on d.digest = l.facts ->> "
                           "'digest' where l.act = 'day.close'"),
                 "4"s);

        const std::string today = books.sql("select day from console.ledger_days() where status = 'running'");
        for (const auto& [day, code] :
             {std::pair("2024-03-08"s, "day_closed"s), std::pair("2024-03-01"s, "day_closed"s),
              std::pair(today, "day_not_ended"s), std::pair("2024-02-30"s, "no_such_object"s),
              std::pair("yesterday"s, "no_such_object"s)})
            QCOMPARE(books.request("ops1", books.closing(day)).code, code);
        QCOMPARE(books.failedChecks(), ""s);
    }

    void daysHaveNoGapAcrossClockAndZoneChanges()
    {
        ClosingBooks books;
        for (const char* zone : {"Mars/Olympus", "+03", "CET", ""})
            QCOMPARE(books.setZone(zone), "f"s);
        QCOMPARE(books.close("2024-03-29"), "executed"s);
        const Said pending = books.request("ops1", books.closing("2024-03-30"));
        QCOMPARE(books.setZone("Europe/Berlin"), "t"s);
        QCOMPARE(books.decide("fin1", pending).code, "stale"s);
        QCOMPARE(books.close("2024-03-31"), "executed"s);
        books.setZone("Pacific/Pago_Pago");
        QCOMPARE(books.close("2024-04-01"), "executed"s);
        books.setZone("Pacific/Kiritimati");
        QCOMPARE(books.close("2024-04-03"), "executed"s);
        QCOMPARE(books.hoursOfDays(), "24 26 23 37 0 23"s);
        QCOMPARE(books.sql("select time_zone from tekil.closed_day order by day limit 1"), "Europe/Istanbul"s);
        QCOMPARE(books.failedChecks(), ""s);
        // Havana has midnight twice on this day, and none on the other.
        QCOMPARE(books.sql("select tekil.day_start('2024-11-03', 'America/Havana') = '2024-11-03 04:00Z' and "
                           "tekil.day_start('2024-03-10', 'America/Havana') = '2024-03-10 05:00Z'"),
                 "t"s);
    }

    void evenTheOwnerCannotChangeAClosedDay()
    {
        ClosingBooks books;
        QCOMPARE(books.close("2024-03-01"), "executed"s);
        const std::string closed = "'2024-03-01 23:59:59.999999+03'", open = "'2024-03-02 00:00+03'";
        for (const std::string& statement :
             {books.rawPosting(closed, closed), books.rawPosting(open, closed), books.rawPosting(closed, open),
              books.rawPosting("'2020-01-01'", "'2020-01-01'"),
              "insert into tekil.ledger_transaction values (gen_random_uuid(), 'transfer', null, null, 'x', " + closed
                  + ")"}) {
            const auto refused = books.owner.exec(statement);
            QVERIFY2(!refused && refused.error().detail.find("closed day") != std::string::npos, statement.c_str());
        }
        for (const char* statement :
             {"delete from tekil.closed_day", "update tekil.day_balance set account_name = 'x'",
              "delete from tekil.day_posting", "delete from tekil.closed_day_item", "delete from tekil.ledger_calendar",
              "update tekil.ledger_calendar set locked_until = '-infinity'"})
            QVERIFY2(!books.owner.exec(statement), statement);
        QVERIFY(books.owner.exec(books.rawPosting(open, open)));
    }

    void theCloseWaitsForAnOpenPostingAndPaymentsWaitForNothing()
    {
        ClosingBooks books;
        books.carry("2024-03-01");
        const Said request = books.approved(books.closing("2024-03-01"));
        db::Connection slow = connectTo(books.database, "tekil_owner"), reader = connectTo(books.database);
        must(reader.exec("begin; select count(*) from tekil.ledger_entry, tekil.ledger_calendar"));
        must(slow.exec("begin;" + books.rawPosting("'2024-03-01 23:59+03'", "'2024-03-01 23:59+03'")));
        QCOMPARE(books.executeClose(), "later"s);
        QCOMPARE(books.stateOf(request), "approved postings_open"s);
        must(slow.exec(books.rawPosting("'2024-03-01 23:59+03'", "'2024-03-01 23:59+03'") + "; commit"));

        // The engine pays while each step of the close is uncommitted.
        db::Connection closer = connectTo(books.database, "postgres");
        std::string state = "later";
        for (int step = 0; step < 5 && state == "later"; ++step) {
            state = must(closer.exec("begin; select tekil.execute_action(request_id, lease_epoch, gen_random_uuid()) "
                                     "from tekil.action_request"))
                        .text(0, 0);
            books.pay("during " + std::to_string(step), 10);
            must(closer.exec("commit"));
        }
        QCOMPARE(books.stateOf(request), "executed"s);
        QCOMPARE(books.sql("select sum(amount_minor) from tekil.day_posting where kind = 'transfer'"), "28"s);
        QCOMPARE(books.failedChecks(), ""s);
    }

    void aClockThatIsSetBackPostsIntoTheOpenDay()
    {
        ClosingBooks books;
        books.sql("update tekil.ledger_calendar set posts_from = now() + '1 day', locked_until = now() + '1 day'");
        const std::string before = books.sql("select count(*) from tekil.ledger_entry");
        books.pay("2", 500);
        books.refundWhole(Uuid::next(), 100);
        const Wanted toppedUp = books.topUp("t1", 5'000);
        QCOMPARE(books.spend(100), "done"s);
        books.report(ShopBooks::row(1, "charge", toppedUp, 5'000, 150));
        QCOMPARE(books.sql("select string_agg(distinct kind, ' ') from tekil.ledger_transaction, tekil.ledger_calendar "
                           "where posted_at = locked_until"),
                 "charge fee reversal transfer"s);
        QCOMPARE(books.sql("select count(*) from tekil.ledger_entry where posted_at < now()"), before);
        QCOMPARE(books.failedChecks(), ""s);
    }

    void slicesAddUpToTheWholeDay()
    {
        ClosingBooks books;
        for (int hour = 10; hour < 16; ++hour) {
            books.pay("h" + std::to_string(hour), hour);
            books.moveTo("2024-03-02 " + std::to_string(hour) + ":00+03");
        }
        books.carry("2024-03-02");
        const Said request = books.approved(books.closing("2024-03-02"));
        int calls = 1;
        while (calls < 500
               && books.sql("select tekil.sum_days(" + quoted(request.requestId) + ", '2024-03-02', 3, '0')") == "f")
            ++calls;
        QVERIFY2(calls > 6 && calls < 500, std::to_string(calls).c_str());
        QCOMPARE(books.executeClose(), "executed"s);
        QCOMPARE(books.balances("2024-03-02"),
                 "1100 -1000000 0 0 -1000000, 2000 990000 75 0 989925, 2200 10000 0 75 10075"s);
        QCOMPARE(books.failedChecks(), ""s);
    }

    void theCloseReadsEachEntryAFewTimes()
    {
        const NewDatabases forTheirStatistics;
        ClosingBooks books;
        books.payMany("2024-03-02", 2'000);
        books.carry("2024-03-02");
        const std::string request = quoted(books.approved(books.closing("2024-03-02")).requestId);
        // A slice reads whole block ranges of the time index, so count the lookups and the probes instead.
        db::Connection root = connectTo(books.database, "postgres");
        must(root.exec("begin; select tekil.sum_days(" + request + ", '2024-03-02', 1000, '1 hour')"));
        const db::Rows scans = must(root.exec(
            "select sum(seq_scan + idx_scan) filter (where relname = 'account'), sum(seq_scan + idx_scan) filter "
            "(where relname = 'ledger_entry') from pg_stat_xact_user_tables"));
        QVERIFY2(scans.int64(0, 0) < 50, std::string(scans.text(0, 0)).c_str());
        QVERIFY2(scans.int64(0, 1) < 80, std::string(scans.text(0, 1)).c_str());
    }

    void theChecksumOfADayKeepsItsDefinition()
    {
        ClosingBooks books;
        books.payMany("2024-03-01", 30);
        QCOMPARE(books.close("2024-03-01"), "executed"s);
        QCOMPARE(
            books.sql("select sum(checksum) from tekil.day_posting"),
            books.sql("select sum(('x' || encode(sha256(uuid_send(transaction_id) || int2send(line) || "
                      "int8send(account_id) || int8send(amount_minor) || timestamptz_send(e.posted_at) || "
                      "coalesce(uuid_send(operation_id), '')), 'hex'))::bit(64)::bigint) from tekil.ledger_entry e "
                      "join tekil.ledger_transaction using (transaction_id)"));
    }

    void anAccountGetsATotalOnceItHasTwentyNewEntries()
    {
        ClosingBooks books;
        books.payMany("2024-03-02", 30);
        books.payMany("2024-03-03", 12);
        books.payMany("2024-03-04", 12);
        QCOMPARE(books.close("2024-03-02"), "executed"s);
        QCOMPARE(books.totals(), "03-03 32"s);
        QCOMPARE(books.close("2024-03-05"), "executed"s);
        QCOMPARE(books.totals(), "03-03 32, 03-05 56"s);
        QCOMPARE(books.sql("select count(distinct account_id) from tekil.account_total"),
                 "2"s); // not the funding account
        QVERIFY(!books.owner.exec("delete from tekil.account_total"));
        QCOMPARE(books.failingFrom("null", "update tekil.account_total set debit_minor = debit_minor + 1"),
                 "closed days"s);

        // As days that an earlier release closed.
        books.sql("begin; set local session_replication_role = replica; delete from tekil.account_total; commit");
        QCOMPARE(books.failingFrom("'2024-03-04'", ""), ""s);
        QCOMPARE(books.close("2024-03-06"), "executed"s);
        QCOMPARE(books.totals(), "03-03 32, 03-05 56"s);
    }

    void aLongHistoryGetsItsTotalsInResumableSteps()
    {
        ClosingBooks books;
        books.payMany("2024-03-01", 100);
        books.carry("2024-03-01");
        const std::string request = quoted(books.approved(books.closing("2024-03-01")).requestId);
        std::int64_t stored = 0;
        for (int calls = 0; books.sql("select tekil.sum_days(" + request + ", '2024-03-01', 25, '0')") == "f";
             ++calls) {
            const std::int64_t now = std::stoll(books.sql("select count(*) from tekil.account_total"));
            QVERIFY(now - std::exchange(stored, now) <= 1 && calls < 500);
        }
        QCOMPARE(books.totals(), "03-01 25, 03-01 50, 03-01 75, 03-01 100"s);
        QCOMPARE(books.sql("select entries from console.day_close_progress"), "204"s);
        QCOMPARE(books.executeClose(), "executed"s);
        QCOMPARE(books.failedChecks(), ""s);
    }

    void verifyFromADayCostsTheSameAfterAnyHistory()
    {
        const NewDatabases forTheirStatistics;
        std::map<std::string, std::int64_t> small;
        for (const int size : {300, 3'000}) {
            ClosingBooks books;
            const Wanted original = books.pay("listed", 1);
            books.load(bankFile({SettlementBooks::lineOf(original, "B-1")}));
            books.moveTo("2024-03-01 06:00Z");
            copyPayment(books.database, original.id.text(), size, "2024-03-01 06:00Z");
            QCOMPARE(books.close("2024-03-01"), "executed"s);
            QCOMPARE(books.close("2024-03-02"), "executed"s);
            QCOMPARE(books.failingFrom("'2024-03-02'", ""), ""s);
            const db::Rows checks = must(books.owner.exec(
                "select replace(check_name, ' ', '_') from tekil.verify_from('2024-03-02') where scope is not null"));
            QVERIFY(checks.count() >= 18);
            for (int row = 0; row < checks.count(); ++row) {
                const std::string name(checks.text(row, 0));
                const std::int64_t read = books.rowsRead("select tekil.verify_" + name + "('2024-03-02 00:00+03')");
                const std::int64_t before = small.try_emplace(name, read).first->second;
                QVERIFY2(read <= before + 500, (name + " reads " + std::to_string(read) + " rows").c_str());
            }
        }
    }

    void verifyFromADayCoversOlderPaymentsThatAreOpenOrActive()
    {
        ClosingBooks books;
        books.payMany("2024-03-01", 30);
        const Wanted open = books.unknown("open", 700), quiet = books.pay("quiet", 5);
        books.moveTo("2024-03-01 15:00+03");
        QCOMPARE(books.close("2024-03-01"), "executed"s);
        QCOMPARE(books.close("2024-03-02"), "executed"s);
        books.refundWhole(Uuid::next(), 100);
        const auto withoutHistory = [](const Wanted& payment) {
            return "update tekil.payment set is_compact = false where operation_id = " + quoted(payment.id.text())
                   + "; delete from tekil.payment_state_change where operation_id = " + quoted(payment.id.text());
        };
        const std::string day = "'2024-03-02'";
        QCOMPARE(books.failingFrom(day, ""), ""s);
        QVERIFY(books.failingFrom(day, withoutHistory(open)).ends_with("transitions"));
        QVERIFY(books.failingFrom(day, withoutHistory(books.paid)).ends_with("transitions")); // refunded since
        QCOMPARE(books.failingFrom(day, withoutHistory(quiet)), ""s);
        QVERIFY(books.failingFrom("'2024-03-01'", withoutHistory(quiet)).ends_with("transitions"));
        QCOMPARE(books.failingFrom(day, "update tekil.refund set amount_minor = 99"), "refunds"s);
        QCOMPARE(books.failingFrom(day, "update tekil.account set available_minor = available_minor + 1"), "balances"s);
        QCOMPARE(
            books.failingFrom(day, "update tekil.payment_flow set payments = payments + 1 where to_status = 'Unknown'"),
            "counters"s);
    }

    void verifyFindsAChangedDay()
    {
        ClosingBooks books;
        books.pay("2", 500);
        books.moveTo("2024-03-02 12:00+03");
        QCOMPARE(books.close("2024-03-02"), "executed"s);
        QCOMPARE(books.close("2024-03-03"), "executed"s);
        db::Connection root = connectTo(books.database, "postgres");
        for (const auto& [change, problem] :
             {std::pair("update tekil.ledger_entry set posted_at = posted_at + '1 s'",
                        "differ from those at its close"),
              std::pair("delete from tekil.ledger_entry where posted_at < '2024-03-02'", "differs from its entries"),
              std::pair("update tekil.day_balance set account_name = 'x'", "differ from its digest"),
              std::pair("update tekil.closed_day set starts_at = starts_at + '1 s'", "does not start where"),
              std::pair("update tekil.ledger_calendar set locked_until = '2024-03-03'", "is not locked")}) {
            const db::Rows found = must(root.exec("begin; set local session_replication_role = replica;"s + change
                                                  + "; select from tekil.verify() where check_name = 'closed days' and "
                                                    "problem like '%"
                                                  + problem + "%'"));
            QVERIFY2(found.count() > 0, change);
            must(root.exec("rollback"));
        }
    }

    void exportsHaveControlTotalsAndNeverChange()
    {
        ClosingBooks books;
        QVERIFY(!books.as("fin1").exec("select console.day_export('2024-03-01', 'journal', true)"));
        QCOMPARE(books.close("2024-03-01"), "executed"s);
        const std::string day = ",2024-03-01,Europe/Istanbul,", line = "line" + day;
        QCOMPARE(books.csv("2024-03-01", "trial-balance"),
                 "record,date,time_zone,account_code,account_name,currency,opening_debit,opening_credit,debit,credit,"
                 "closing_debit,closing_credit,rows\n"
                     + line + "1100,Funding,TRY,0.00,0.00,10000.00,0.00,10000.00,0.00,\n" + line
                     + "2000,Customer accounts,TRY,0.00,0.00,100.00,10000.00,0.00,9900.00,\n" + line
                     + "2200,Merchant collections,TRY,0.00,0.00,0.00,100.00,0.00,100.00,\ntotal" + day
                     + ",,TRY,0.00,0.00,10100.00,10100.00,10000.00,10000.00,3\nend" + day + ",,,,,,,,,3\n");
        const std::string journal
            = "record,date,time_zone,transaction_id,account_code,account_name,description,currency,debit,credit,"
              "entries,rows\n"
              + line + "20240301-charge-TRY,2000,Customer accounts,Tekil charge postings,TRY,100.00,,1,\n" + line
              + "20240301-charge-TRY,2200,Merchant collections,Tekil charge postings,TRY,,100.00,1,\n" + line
              + "20240301-funding-TRY,1100,Funding,Tekil funding postings,TRY,10000.00,,1,\n" + line
              + "20240301-funding-TRY,2000,Customer accounts,Tekil funding postings,TRY,,10000.00,1,\n";
        QCOMPARE(books.csv("2024-03-01", "journal", "false"), journal);
        QCOMPARE(books.csv("2024-03-01", "journal"),
                 journal + "total" + day + ",,,,TRY,10100.00,10100.00,4,4\nend" + day + ",,,,,,,,4\n");
        const std::string detailed = books.csv("2024-03-01", "detailed-journal"), id = books.paid.id.text();
        QVERIFY2(detailed.find(line + id + ",1,2024-03-01T09:00:00.000000Z,2000," + std::to_string(books.account)
                               + ",Tekil charge of payment " + id + ",TRY,100.00,,,2024-03-01," + books.paid.invoice
                               + ",,shop,bank,\n")
                     != std::string::npos,
                 detailed.c_str());
        QVERIFY2(
            detailed.ends_with("total" + day + ",,,,,,TRY,10100.00,10100.00,4,,,,,,\nend" + day + ",,,,,,,,,4,,,,,,\n"),
            detailed.c_str());

        // A correction falls in the open day.
        books.refundWhole(Uuid::next(), 10'000);
        books.sql("update tekil.account set owner_name = '=renamed'");
        books.setZone("UTC");
        must(books.as("fin1").exec("set timezone = 'Asia/Tokyo'; set datestyle = German"));
        QCOMPARE(books.csv("2024-03-01", "detailed-journal"), detailed);
        QCOMPARE(books.csv("2024-03-01", "journal", "false"), journal);
        QCOMPARE(books.failedChecks(), ""s);
    }
};

TEKIL_TEST(DayCloseTest)
#include "day_close_test.moc"
