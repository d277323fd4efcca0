// Payouts and what came to bank accounts: one is found in the other by a name, by a merchant number, or as a sum that
// can be no other; what may be is only proposed, and what is missing is a case.
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <fstream>
#include <iterator>

using namespace tekil;
using namespace tekil::test;

class PayoutsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_books = std::make_unique<SettlementBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void aPayoutIsFoundByItsNameInEitherOrder();
    void aStatementIsMatchedAtOnceOnEveryDayThatFits_data();
    void aStatementIsMatchedAtOnceOnEveryDayThatFits();
    void whatCameLessOrMoreIsACase();
    void severalPayoutsInOneDepositAndOneInSeveral();
    void whatStatementsDoNotTellHasNotArrivedUntilItDoes();
    void statementsOfAnotherTimeProveNothing();
    void aMerchantNumberItsDayAndItsMoneyAreEnough();
    void aDepositIsTheOnlySumThatFits();
    void anEqualAmountAndDayAreOnlyProposed();
    void whereTwoSumsFitBothAreProposed();
    void moneyAloneIsOnlyProposed();
    void oneDepositIsNeverTwoPayouts();
    void aHeldStatementProvesNothing();
    void twoEnginesAtOnceFindEachOnce();
    void rulesThatJoinAllPayoutsEnableHashJoins();
    void aNotificationIsNoDeposit();
    void onlyTheProvidersOwnAccountTellsThatItHasNotArrived();
    void aMissingStatementProvesNothing();
    void quietDaysAreNotMissingOnes();
    void theRestOfAShortPayoutJoinsIt();
    void aFileThatIsIssuedAgainMakesItsPayoutLarger();
    void otherMoneyByASharedNameIsOnlyProposed();
    void aWholeDayOfManyPayoutsIsOneDeposit();
    void rowsThatAreExportedAgainMakeNoSecondPayout();
    void anEntryThatTwoStatementsTellIsOneDeposit();
    void whatOneBankNumbersAlikeIsAllThere();
    void aHeldStatementStandsInNoOtherOnesWay();
    void whatTheBankTakesBackHasNotArrived();
    void whatIsTakenBackIsTakenBackOnceWhoeverTellsIt();
    void whatCameAgainAfterItWasTakenBackIsThere();

private:
    // Each payout: "3000 arrived R11", by its money.
    std::string payouts() const
    {
        return m_books->sql("select coalesce(string_agg(concat_ws(' ', amount_minor, state, rule), ', ' order by "
                            "amount_minor, rule), '') from "
                            "console.payout");
    }
    std::string proposals() const
    {
        return m_books->sql("select coalesce(string_agg(rule || ' ' || amount_minor || ' of ' || "
                            "jsonb_array_length(payouts), ', ' order by "
                            "proposal_id), '') from console.settlement_proposal where state = 'proposed'");
    }

    std::unique_ptr<SettlementBooks> m_books;
};

void PayoutsTest::aPayoutIsFoundByItsNameInEitherOrder()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(payouts(), std::string("3000 late"));
    // The bank breaks its lines anywhere.
    m_books->import(
        statementOf({{"09.03.2026", "ADYEN N.V. tx0001 17", 2'999}, {"09.03.2026", "ADYEN/TX000117/BATCH", 3'000}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    QCOMPARE(payouts(), std::string("3000 arrived R11"));

    m_books->import(statementOf({{"10.03.2026", "ADYEN N.V. TX000118", 4'000}}));
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(payoutFile({{"TX000118", 4'000}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    QCOMPARE(m_books->cases(), std::string());
}

// The payout's day is 6 March.
void PayoutsTest::aStatementIsMatchedAtOnceOnEveryDayThatFits_data()
{
    QTest::addColumn<QString>("day");
    QTest::addColumn<bool>("fits");
    QTest::newRow("four days before") << "02.03.2026" << false;
    QTest::newRow("three days before") << "03.03.2026" << true;
    QTest::newRow("the same day") << "06.03.2026" << true;
    QTest::newRow("90 days after") << "04.06.2026" << true;
    QTest::newRow("91 days after") << "05.06.2026" << false;
}

void PayoutsTest::aStatementIsMatchedAtOnceOnEveryDayThatFits()
{
    QFETCH(QString, day);
    QFETCH(bool, fits);
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(statementOf({{day.toStdString(), "TX000117", 3'000}}));
    QCOMPARE(m_books->apply(), std::string(fits ? "1 payout_arrived" : ""));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string());
}

void PayoutsTest::whatCameLessOrMoreIsACase()
{
    m_books->import(payoutFile({{"TX000117", 3'000}, {"TX000118", 4'000}}));
    m_books->import(statementOf({{"09.03.2026", "TX000117", 2'950}, {"09.03.2026", "TX000118", 4'001}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_over, 1 payout_short"));
    QCOMPARE(
        m_books->sql(
            "select string_agg(kind || ' ' || severity || ' ' || at_risk_minor || ' ' || currency || ' ' || provider, "
            "', ' order by kind) from console.reconciliation_case where due_on is not null and age_days = 0"),
        std::string("payout_over warning 1 TRY bank, payout_short critical 50 TRY bank"));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string());
}

void PayoutsTest::severalPayoutsInOneDepositAndOneInSeveral()
{
    m_books->import(payoutFile({{"TX000117", 3'000}, {"TX000118", 4'000}, {"TX000119", 9'000}}));
    m_books->import(statementOf({{"09.03.2026", "TX000117 TX000118", 6'900},
                                 {"09.03.2026", "TX000119 1/2", 5'000},
                                 {"10.03.2026", "TX000119 2/2", 4'000}}));
    QCOMPARE(m_books->apply(), std::string("2 payout_arrived, 1 payout_short"));
    QCOMPARE(m_books->sql("select at_risk_minor from tekil.reconciliation_case"), std::string("100"));
}

void PayoutsTest::whatStatementsDoNotTellHasNotArrivedUntilItDoes()
{
    m_books->import(payoutFile({{"TX000117", 3'000}})); // on Friday, 6 March
    m_books->import(statementOf({{"06.03.2026", "something", 100}, {"11.03.2026", "else", 200}}));
    QCOMPARE(m_books->apply(), std::string()); // Wednesday is the third business day
    m_books->import(statementOf({{"12.03.2026", "still else", 300}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_not_arrived"));
    QCOMPARE(m_books->sql("select severity || ' ' || at_risk_minor from tekil.reconciliation_case"),
             std::string("critical 3000"));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(statementOf({{"20.03.2026", "LATE TX000117", 3'000}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    QCOMPARE(m_books->cases(), std::string()); // it has explained itself
}

void PayoutsTest::statementsOfAnotherTimeProveNothing()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    m_books->import(statementOf({{"20.03.2026", "the first that anybody imported", 100}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(payouts(), std::string("3000 late"));
}

void PayoutsTest::aMerchantNumberItsDayAndItsMoneyAreEnough()
{
    m_books->import(posExtract(*m_books, {{"0001234567", "454360", 9'800}, {"7654321", "454360", 9'800}}));
    m_books->import(statementOf(
        {{"09.03.2026", "UYE ISYERI 7654321 POS", 9'800}, {"06.03.2026", "UYE ISYERI 1234567 POS", 9'800}}));
    QCOMPARE(m_books->apply(), std::string("2 payout_arrived"));
    QCOMPARE(payouts(), std::string("9800 arrived R11, 9800 arrived R11"));
    QCOMPARE(
        m_books->sql(
            "select string_agg(p.merchant_no || ' ' || d.came_on, ', ' order by d.came_on) from console.payout p join "
            "console.deposit d on d.arrival_id = p.arrival_id"),
        std::string("0001234567 2026-03-06, 7654321 2026-03-09"));
}

void PayoutsTest::anEqualAmountAndDayAreOnlyProposed()
{
    m_books->import(posExtract(*m_books, {{"1234567", "454360", 9'800}}));
    m_books->import(statementOf({{"06.03.2026", "Rent for March", 9'800}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(proposals(), std::string("R13 9800 of 1"));
}

void PayoutsTest::aDepositIsTheOnlySumThatFits()
{
    m_books->import(posExtract(
        *m_books, {{"1234567", "454360", 9'800}, {"1234567", "545616", 18'500}, {"1234567", "979202", 3'900}}));
    m_books->import(statementOf(
        {{"06.03.2026", "POS 1234567", 13'700}, {"09.03.2026", "POS 1234567", 18'500}})); // Visa and Troy together
    QCOMPARE(m_books->apply(), std::string("3 payout_arrived"));
    QCOMPARE(payouts(), std::string("3900 arrived R12, 9800 arrived R12, 18500 arrived R11"));
}

void PayoutsTest::whereTwoSumsFitBothAreProposed()
{
    m_books->import(
        posExtract(*m_books, {{"1234567", "454360", 5'000}, {"1234567", "545616", 5'000}, {"1234567", "979202", 700}}));
    m_books->import(statementOf({{"06.03.2026", "POS", 5'000}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(proposals(), std::string("R12 5000 of 1, R12 5000 of 1"));
    m_books->letTimePass();
    m_books->apply();
    QCOMPARE(m_books->count("settlement_proposal"), std::string("2"));
}

void PayoutsTest::moneyAloneIsOnlyProposed()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    m_books->import(statementOf({{"09.03.2026", "no name", 3'000}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(proposals(), std::string("R13 3000 of 1"));
    QCOMPARE(payouts(), std::string("3000 late"));
    // Its own deposit comes after all.
    m_books->import(statementOf({{"10.03.2026", "TX000117", 3'000}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    QCOMPARE(proposals(), std::string());
    QCOMPARE(m_books->sql("select state from console.settlement_proposal"), std::string("overtaken"));
}

void PayoutsTest::oneDepositIsNeverTwoPayouts()
{
    m_books->import(posExtract(*m_books, {{"1234567", "454360", 9'800}}));
    m_books->import(posExtract(*m_books, {{"1234567", "454360", 9'800}}));
    m_books->import(statementOf({{"06.03.2026", "POS 1234567", 9'800}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(proposals(), std::string("R12 9800 of 1, R12 9800 of 1"));
    m_books->import(statementOf({{"06.03.2026", "POS 1234567 again", 9'800}}));
    QCOMPARE(m_books->apply(), std::string("2 payout_arrived"));
    // Nobody but the rules' own function writes what has arrived, and not even that a second time.
    QVERIFY(!m_books->engine.exec(
        "insert into tekil.deposit_arrival select line_id, gen_random_uuid() from tekil.deposit"));
    const auto second = m_books->owner.exec(
        "insert into tekil.deposit_arrival select line_id, gen_random_uuid() from tekil.deposit");
    QVERIFY(!second);
    QCOMPARE(second.error().code, ErrorCode::ConstraintViolated);
}

void PayoutsTest::aHeldStatementProvesNothing()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    const std::string statement = statementOf({{"09.03.2026", "TX000117", 3'000}});
    m_books->import(statement, {.channel = reconciliation::Channel::Hand});
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(statement, {.channel = reconciliation::Channel::Folder});
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
}

void PayoutsTest::twoEnginesAtOnceFindEachOnce()
{
    std::vector<Paid> paid;
    std::vector<Came> came;
    for (int i = 100; i < 400; ++i) {
        paid.push_back({"TX000" + std::to_string(i), 1'000 + i});
        came.push_back({"09.03.2026", "TX000" + std::to_string(i), 1'000 + i});
    }
    m_books->import(payoutFile(paid));
    m_books->import(statementOf(came));
    m_books->applyInTwoEngines();
    QCOMPARE(m_books->sql("select count(*) || ' ' || count(distinct arrival_id) from tekil.payout_arrival"),
             std::string("300 300"));
}

// An engine's connection allows only nested loops, whose time is quadratic in the number of payouts.
void PayoutsTest::rulesThatJoinAllPayoutsEnableHashJoins()
{
    QCOMPARE(m_books->sql("select string_agg(proname, ' ' order by proname) from pg_proc "
                          "where pronamespace = 'tekil'::regnamespace and proname like 'fit\\_%' "
                          "and 'enable_hashjoin=on' = any (proconfig)"),
             std::string("fit_by_day fit_by_name fit_by_net fit_by_sum"));
}

// The account's statement tells the same money again.
void PayoutsTest::aNotificationIsNoDeposit()
{
    const auto fileOf = [](const std::string& name) {
        std::ifstream file(sourceDirectory() + "/tests/data/settlement/" + name);
        return std::string(std::istreambuf_iterator<char>(file), {});
    };
    m_books->import(fileOf("camt054.xml"));
    QCOMPARE(m_books->count("deposit"), std::string("0"));
    m_books->import(fileOf("camt053-08.xml"));
    QCOMPARE(
        m_books->sql("select string_agg(account || ' ' || amount_minor, '') from tekil.deposit where amount_minor > 0"),
        std::string("TR330006100519786457841326 42956"));
}

void PayoutsTest::onlyTheProvidersOwnAccountTellsThatItHasNotArrived()
{
    m_books->import(payoutFile({{"TX000116", 2'000}, {"TX000117", 3'000}}));
    m_books->import(swiftStatement("SALES", "260306", 0, "TX000116", 2'000));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    // Wages and rents have an account of their own.
    m_books->import(swiftStatement("RENTS", "260305", 0, "from a tenant", 100));
    m_books->import(swiftStatement("RENTS", "260323", 100, "from a tenant", 100));
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(swiftStatement("SALES", "260312", 2'000, "something", 100));
    QCOMPARE(m_books->apply(), std::string("1 payout_not_arrived"));
}

void PayoutsTest::aMissingStatementProvesNothing()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    m_books->import(statementOf({{"02.03.2026", "a", 100}, {"06.03.2026", "b", 100}}));
    m_books->import(statementOf({{"27.03.2026", "c", 100}, {"31.03.2026", "d", 100}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(payouts(), std::string("3000 late"));
    m_books->import(statementOf({{"09.03.2026", "e", 100}, {"26.03.2026", "f", 100}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_not_arrived"));
}

void PayoutsTest::quietDaysAreNotMissingOnes()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    m_books->import(swiftStatement("SALES", "260305", 0, "something", 100));
    m_books->import(swiftStatement("SALES", "260320", 900, "after what is not here", 100));
    QCOMPARE(m_books->apply(), std::string());
    // Between these two nothing was booked: the balance says so.
    m_books->import(swiftStatement("SALES", "260319", 100, "something", 800));
    QCOMPARE(m_books->apply(), std::string("1 payout_not_arrived"));
}

void PayoutsTest::theRestOfAShortPayoutJoinsIt()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    m_books->import(statementOf({{"09.03.2026", "TX000117", 2'000}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_short"));
    // More than is missing is something else, whatever it names.
    m_books->import(statementOf({{"19.03.2026", "TX000117", 1'001}}));
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(statementOf({{"20.03.2026", "TX000117", 900}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_short"));
    QCOMPARE(m_books->sql("select string_agg(state || ' ' || at_risk_minor, ', ') from tekil.reconciliation_case"),
             std::string("open 100"));
    m_books->import(statementOf({{"23.03.2026", "TX000117 rest", 100}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    QCOMPARE(payouts(), std::string("3000 arrived R11"));
    QCOMPARE(m_books->cases(), std::string());
}

void PayoutsTest::aFileThatIsIssuedAgainMakesItsPayoutLarger()
{
    for (const char* invoice : {"K-1", "K-2", "K-3"})
        m_books->pay(invoice, 5'000);
    m_books->import(breakdownOf("po_1234567", {{"K-1", 5'000}}));
    m_books->import(breakdownOf("po_1234567", {{"K-1", 5'000}, {"K-2", 5'000}}));
    QCOMPARE(payouts(), std::string("10000 late"));
    m_books->import(statementOf({{"09.03.2026", "CKO 1234567", 10'000}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    // It has arrived: what is new belongs to it, and is missing of it.
    m_books->import(breakdownOf("po_1234567", {{"K-1", 5'000}, {"K-2", 5'000}, {"K-3", 5'000}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_short"));
    QCOMPARE(payouts(), std::string("15000 short R11"));
    m_books->import(statementOf({{"10.03.2026", "CKO 1234567", 5'000}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    QCOMPARE(m_books->cases(), std::string());
}

void PayoutsTest::otherMoneyByASharedNameIsOnlyProposed()
{
    m_books->import(payoutFile({{"PO12345-1", 3'000}, {"PO12345-2", 4'000}}));
    m_books->import(statementOf({{"09.03.2026", "PO12345-2", 3'990}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(proposals(), std::string("R11 3990 of 1, R11 3990 of 1"));
    m_books->import(statementOf({{"10.03.2026", "PO12345-2", 4'000}}));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    QCOMPARE(payouts(), std::string("3000 late, 4000 arrived R11"));
}

// Three files of a day, each with four card schemes, and the bank pays them in one sum.
void PayoutsTest::aWholeDayOfManyPayoutsIsOneDeposit()
{
    std::int64_t next = 100, total = 0;
    for (int file = 0; file < 3; ++file) {
        std::vector<Sold> sold;
        for (const char* bin : {"454360", "545616", "979202", "375622"}) {
            sold.push_back({"1234567", bin, next});
            total += next;
            next += next + 1;
        }
        m_books->import(posExtract(*m_books, sold));
    }
    m_books->import(statementOf({{"06.03.2026", "POS 1234567", total}}));
    QCOMPARE(m_books->apply(), std::string("12 payout_arrived"));
    QCOMPARE(m_books->sql("select count(distinct arrival_id) from tekil.payout_arrival"), std::string("1"));
}

void PayoutsTest::rowsThatAreExportedAgainMakeNoSecondPayout()
{
    m_books->pay("a", 3'000);
    m_books->pay("b", 4'000);
    const auto extract = [](const char* code, const char* paidOn) {
        const std::string rest = std::string(";") + code + "\n";
        return std::string("İşlem Tarihi;Valör Tarihi;İşlem Tipi;Tutar;Net Tutar;Sipariş Numarası;Terminal No\n")
               + "05.03.2026 10:00;06.03.2026;Satış;30,00;30,00;a" + rest + "05.03.2026 11:00;" + paidOn
               + ";Satış;40,00;40,00;b" + rest;
    };
    m_books->import(extract("", ""));
    QCOMPARE(payouts(), std::string("3000 late"));
    // More is known now: of both the terminal, of one the day on which it is paid out.
    m_books->import(extract("T1", "06.03.2026"));
    QCOMPARE(m_books->sql("select count(*) from tekil.settlement_line"), std::string("4"));
    QCOMPARE(payouts(), std::string("3000 late, 4000 late"));
    m_books->apply();
}

void PayoutsTest::anEntryThatTwoStatementsTellIsOneDeposit()
{
    m_books->import(payoutFile({{"TX000117", 6'000}}));
    const std::string csv
        = "İşlem Tarihi;Dekont No;Açıklama;Borç;Alacak\n09.03.2026;2026030901;ADYEN TX000117;;30,00\n";
    // What people bring waits, and stands in the way of no trusted file.
    QVERIFY(m_books->import(csv, {.hold = true}).held);
    m_books->import(swiftStatement("TR33 0006-1", "260309", 0, "ADYEN TX000117", 3'000, "2026030901"));
    QCOMPARE(m_books->sql("select account || ' ' || amount_minor from tekil.deposit where is_counted"),
             std::string("TR3300061 3000"));
    m_books->import(csv + "09.03.2026;2026030902;ADYEN TX000118;;30,00\n");
    QCOMPARE(m_books->count("open_deposit"), std::string("2"));
    QCOMPARE(m_books->apply(), std::string("1 payout_short"));
    QCOMPARE(m_books->sql("select arrived_minor from tekil.payout_standing"), std::string("3000"));
}

// Some banks write the day, or a batch, where others have a reference.
void PayoutsTest::whatOneBankNumbersAlikeIsAllThere()
{
    m_books->import(payoutFile({{"TX000117", 3'000}, {"TX000118", 3'000}}));
    m_books->import(swiftStatement("TR33", "260309", 0, "ADYEN TX000117", 3'000, "20260309"));
    m_books->import(swiftStatement("TR33", "260309", 3'000, "ADYEN TX000118", 3'000, "20260309"));
    QCOMPARE(m_books->apply(), std::string("2 payout_arrived"));
    // Another format tells both once more.
    m_books->import("İşlem Tarihi;Dekont No;Açıklama;Borç;Alacak\n09.03.2026;20260309;ADYEN TX000118;;30,00\n"
                    "09.03.2026;20260309;ADYEN TX000117;;30,00\n");
    QCOMPARE(m_books->count("open_deposit"), std::string("0"));
}

void PayoutsTest::aHeldStatementStandsInNoOtherOnesWay()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    const std::string csv
        = "İşlem Tarihi;Dekont No;Açıklama;Borç;Alacak\n09.03.2026;2026030901;ADYEN TX000117;;30,00\n";
    const std::string swift = swiftStatement("TR33", "260309", 0, "ADYEN TX000117", 3'000, "2026030901");
    QVERIFY(m_books->import(swift, {.channel = reconciliation::Channel::Hand}).held);
    QVERIFY(m_books->import(csv, {.channel = reconciliation::Channel::Hand}).held);
    QVERIFY(m_books->import(csv, {.channel = reconciliation::Channel::Folder}).released);
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    QVERIFY(m_books->import(swift, {.channel = reconciliation::Channel::Folder}).released);
    QCOMPARE(m_books->count("open_deposit"), std::string("0"));
}

void PayoutsTest::whatTheBankTakesBackHasNotArrived()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    m_books->import(swiftStatement("TR33", "260309", 0, "ADYEN TX000117", 3'000, "2026030901"));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    const std::string back = swiftStatement("TR33", "260310", 3'000, "ADYEN TX000117", -3'000, "2026030901");
    m_books->import(back, {.hold = true});
    m_books->apply();
    QCOMPARE(payouts(), std::string("3000 arrived R11"));
    QVERIFY(m_books->import(back, {.channel = reconciliation::Channel::Folder}).released);
    m_books->apply();
    QCOMPARE(payouts(), std::string("3000 late"));
    QCOMPARE(m_books->count("open_deposit"), std::string("0"));
    QCOMPARE(m_books->sql("select arrived_minor || ' ' || reason from tekil.arrival_reversal"),
             std::string("3000 the bank took the deposit back"));
    QCOMPARE(m_books->cases(), std::string());
    // It is paid once more; what the bank takes back of something else is for people.
    m_books->import(swiftStatement("TR33", "260311", 0, "ADYEN TX000117", 3'000, "2026031101"));
    QCOMPARE(m_books->apply(), std::string("1 payout_arrived"));
    m_books->import(swiftStatement("TR33", "260312", 3'000, "RETURNED", -3'000, "2026031201"));
    QCOMPARE(m_books->apply(), std::string("1 unexpected_refund"));
    QCOMPARE(payouts(), std::string("3000 arrived R11"));
}

// One export tells all three, before anybody has looked at the first.
void PayoutsTest::whatCameAgainAfterItWasTakenBackIsThere()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    m_books->import("İşlem Tarihi;Dekont No;Açıklama;Borç;Alacak\n09.03.2026;2026030901;ADYEN TX000117;;30,00\n"
                    "10.03.2026;2026030901;ADYEN TX000117;30,00;\n11.03.2026;2026030901;ADYEN TX000117;;30,00\n");
    m_books->apply();
    m_books->letTimePass();
    m_books->apply();
    QCOMPARE(m_books->cases(), std::string());
    QCOMPARE(payouts(), std::string("3000 arrived R11"));
    QCOMPARE(m_books->count("open_deposit"), std::string("0"));
}

void PayoutsTest::whatIsTakenBackIsTakenBackOnceWhoeverTellsIt()
{
    m_books->import(payoutFile({{"TX000117", 3'000}}));
    m_books->import(swiftStatement("TR33", "260309", 0, "ADYEN TX000117", 3'000, "2026030901"));
    m_books->apply();
    m_books->import(swiftStatement("TR33", "260310", 3'000, "ADYEN TX000117", -3'000, "2026030901"));
    m_books->apply();
    m_books->import(swiftStatement("TR33", "260311", 0, "ADYEN TX000117", 3'000, "2026030901"));
    m_books->apply();
    QCOMPARE(payouts(), std::string("3000 arrived R11"));
    m_books->import("İşlem Tarihi;Dekont No;Açıklama;Borç;Alacak\n10.03.2026;2026030901;ADYEN TX000117;30,00;\n");
    m_books->apply();
    QCOMPARE(payouts(), std::string("3000 arrived R11"));
    QCOMPARE(m_books->cases(), std::string());
}

TEKIL_TEST(PayoutsTest)
#include "payouts_test.moc"
