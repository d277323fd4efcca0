// The page of accounts over a real database, as a person sees and uses it; every figure against the rows.
#include "sql_console.h"
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/ui_watchdog.h"
#include "ui/pages/accounts/account_detail.h"
#include "ui/pages/accounts/accounts_page.h"
#include "ui/pages/accounts/as_of.h"
#include "ui/pages/accounts/balance_block.h"
#include "ui/pages/accounts/balance_chart.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/records/overview/books_line.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/shell/appearance.h"
#include "ui/shell/find_box.h"
#include "ui/shell/main_window.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/inputs/field.h"
#include "ui/toolkit/widgets/panels/entries_block.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/tables/table_notice.h"
#include "ui/toolkit/widgets/theme/money_colors.h"

#include <QAbstractItemModelTester>
#include <QAbstractItemView>
#include <QCompleter>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QRegularExpression>
#include <QSettings>
#include <QTest>

#include <functional>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::ledger;
using namespace Qt::Literals::StringLiterals;

namespace {

const std::string kEngine = "'00000000-0000-7000-8000-0000000000ff'";
// 2^53 + 1: the first whole number that a double cannot hold.
constexpr std::int64_t kBeyondDouble = 9'007'199'254'740'993;

} // namespace

class AccountsTest : public ConsoleTest {
    Q_OBJECT

    void signIn(const QString& login = u"operations1"_s)
    {
        m_window = m_console->signInAt(u"accounts"_s, login);
        QTRY_VERIFY_WITH_TIMEOUT(
            page()->model()->rowCount() > 0 || page()->model()->status().kind != RecordStatus::Kind::Loading, kWait);
    }
    AccountsPage* page() const { return static_cast<AccountsPage*>(m_window->page(u"accounts"_s)); }
    AccountDetail* detail() const { return page()->detail(); }
    void open(std::int64_t id)
    {
        page()->open(QString::number(id));
        settled(id);
    }
    void settled(std::int64_t id)
    {
        QTRY_VERIFY_WITH_TIMEOUT(detail()->record() && detail()->record()->id == id, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(detail()->entries()->status().kind == RecordStatus::Kind::Ready, kWait);
    }
    QString cell(int row, const QString& column) const
    {
        return page()->model()->index(row, page()->model()->columnOf(column)).data().toString();
    }
    QString entry(int row, const QString& column) const
    {
        const KeysetModel* model = detail()->entries();
        return model->index(row, model->columnOf(column)).data().toString();
    }
    QString hold(int row, const QString& column) const
    {
        const RecordModel* model = detail()->reservations()->model();
        return model->index(row, model->columnOf(column)).data().toString();
    }
    QString rowOf(std::int64_t id, const QString& column) const
    {
        return cell(page()->model()->rowOf(QString::number(id)), column);
    }
    std::int64_t account(const std::string& currency, const std::string& owner, const std::string& kind = "customer")
    {
        return std::stoll(m_console->sql("set search_path = pg_catalog; select tekil.open_account('" + currency + "', '"
                                         + owner + "', '" + kind + "')"));
    }
    void fund(std::int64_t id, std::int64_t minor)
    {
        QCOMPARE(m_console->sql("set search_path = pg_catalog; select tekil.fund_account(gen_random_uuid(), "
                                + std::to_string(id) + ", " + std::to_string(minor) + ", 'test')"),
                 std::string("done"));
    }
    // Many entries at once, some a second, the last one now; the account and funding are kept right.
    void fundOften(std::int64_t id, int times, int aSecond = 3)
    {
        const std::string account = std::to_string(id), count = std::to_string(times), speed = std::to_string(aSecond);
        m_console->sql(
            "set search_path = pg_catalog;"
            "insert into tekil.ledger_transaction (transaction_id, kind, posted_by, posted_at)"
            " select md5('f' || i)::uuid, 'funding', 'test', now() - i / "
            + speed + " * interval '1 second' from generate_series(1, " + count
            + ") i;"
              "insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)"
              " select md5('f' || i)::uuid, l.line, l.account, l.sign * i, 'TRY', now() - i / "
            + speed + " * interval '1 second' from generate_series(1, " + count
            + ") i cross join (values (1, tekil.system_account('funding', 'TRY', null), -1), (2, " + account
            + ", 1)) as l (line, account, sign);"
              "update tekil.account set available_minor = available_minor + (select sum(i) from "
              "generate_series(1, "
            + count + ") i) where account_id in (" + account + ", tekil.system_account('funding', 'TRY', null))");
    }
    // The balance after each entry, newest first, as a bookkeeper adds it up from the first one on.
    QStringList balancesOf(std::int64_t id, const std::string& until = "'infinity'") const
    {
        return QString::fromStdString(
                   m_console->sql(
                       "select string_agg(b.balance::text, ' ' order by b.posted_at desc, b.transaction_id desc, "
                       "b.line desc)"
                       " from (select e.*, sum(e.amount_minor * case a.normal_side when 'credit' then 1 else -1 end) "
                       "over"
                       " (order by e.posted_at, e.transaction_id, e.line) as balance"
                       "   from tekil.ledger_entry e join tekil.account a using (account_id) where e.account_id = "
                       + std::to_string(id) + " and e.posted_at < " + until + ") b"))
            .split(u' ', Qt::SkipEmptyParts);
    }
    QStringList shownBalances() const
    {
        const KeysetModel* model = detail()->entries();
        QStringList all;
        for (int row = 0; row < model->rowCount(); ++row)
            all << QString::number(model->raw(row, model->columnOf(u"balance"_s)).value<Amount>().minor);
        return all;
    }
    // "Index Scan ledger_entry ledger_entry_account" for each node of the statement's plan.
    QStringList scansOf(const Query& query) const
    {
        QString text = query.text;
        for (const auto& [name, value] : query.values)
            text.replace(QRegularExpression(u"(?<!:)"_s + name + u"\\b"_s), value.metaType().id() == QMetaType::QString
                                                                                ? u"'%1'"_s.arg(value.toString())
                                                                                : value.toString());
        const std::string json = m_console->sql("explain (format json) " + text.toStdString());
        QStringList scans;
        const std::function<void(const QJsonObject&)> walk = [&](const QJsonObject& node) {
            scans << node.value(u"Node Type"_s).toString() + u' ' + node.value(u"Relation Name"_s).toString() + u' '
                         + node.value(u"Index Name"_s).toString();
            for (const auto& child : node.value(u"Plans"_s).toArray())
                walk(child.toObject());
        };
        walk(QJsonDocument::fromJson(QByteArray::fromStdString(json))
                 .array()
                 .at(0)
                 .toObject()
                 .value(u"Plan"_s)
                 .toObject());
        return scans;
    }
    void checkBooks()
    {
        m_console->sql("set search_path = pg_catalog; update tekil.books_turn set next_at = 'epoch';"
                       "select * from tekil.check_books("
                       + kEngine + ", '10 seconds')");
    }
    void seedDesk()
    {
        for (int i = 0; i < 12; ++i)
            m_console->seed().payment(i % 5 == 3 ? "Failed" : "Completed", std::to_string(45'980 + i),
                                      12'345 + i * 7'110);
        m_console->seed().payment("Unknown", "45999", 100'000);
        m_console->seed().payment("Processing", "46025", 125'000);
        fund(account("EUR", "C-20418"), 34'000);
        fund(account("KWD", "C-21340"), 412'250);
        fund(account("JPY", "C-21877"), 184'000);
        account("TRY", "hotel-izmir", "merchant");
        const std::int64_t longNamed = account("TRY",
                                               "Anadolu Uluslararası Turizm Seyahat ve Konaklama Hizmetleri A.Ş.");
        fund(longNamed, 5);
        const std::int64_t closed = account("TRY", "C-21188");
        m_console->sql("update tekil.account set status = 'closed' where account_id = " + std::to_string(closed));
    }

private Q_SLOTS:
    void theChartShowsPastReservationsAndEntriesNameTheirInvoice()
    {
        m_console->seed().payment("Completed", "paid", 1'000);
        m_console->seed().payment("Failed", "released", 200);
        m_console->seed().payment("Unknown", "open", 30);
        m_console->sql(
            "set session_replication_role = replica;"
            "update tekil.ledger_entry set posted_at = now() - interval '10 h' where abs(amount_minor) > 1000;"
            "update tekil.stored_reservation set created_at = now() - interval '8 h', ended_at = now() - interval '6 "
            "h' where amount_minor = 200;"
            "update tekil.stored_reservation set created_at = now() - interval '4 h' where amount_minor = 30");
        signIn();
        open(101);
        const auto levels = [this] {
            settle();
            const QVector<charts::Line>& lines = detail()->chart()->plot().lines;
            QStringList all;
            for (qsizetype i = 0; i < lines.at(0).points.size(); ++i)
                all << u"%1/%2"_s.arg(lines.at(0).points.at(i).value - detail()->record()->availableMinor)
                           .arg(lines.at(1).points.at(i).value);
            return all.join(u' ');
        };
        QCOMPARE(levels(), u"-899998970/0 1030/0 830/200 1030/0 1000/30 0/30"_s);
        QCOMPARE(detail()->asOfSentence(), u"in 9,000,000.00 · out 10.00 in this period"_s);
        QCOMPARE(detail()->chart()->drawnFills().size(), 2);
        QCOMPARE(charts::seriesPen(detail()->chart()->plot().lines.at(0).style, tokensFor(detail())).color(),
                 availableColor());
        QCOMPARE(charts::seriesPen(detail()->chart()->plot().lines.at(1).style, tokensFor(detail())).color(),
                 reservedColor());
        QTest::keyClick(detail()->chart(), Qt::Key_Right);
        QVERIFY2(detail()->chart()->accessibleDescription().endsWith(u"Available 8,999,989.70, Reserved 0.30"_s),
                 qPrintable(detail()->chart()->accessibleDescription()));
        const std::int64_t now = m_window->session()->serverNowUs() / 1'000'000;
        Q_EMIT detail()->chart()->rangeSelected({now - 7 * 3'600, now - 5 * 3'600});
        QCOMPARE(levels(), u"830/200 1030/0"_s);
        QCOMPARE(detail()->asOfSentence(), u"in 0.00 · out 0.00 in this period"_s);
        QCOMPARE(detail()->entries()->raw(0, detail()->entries()->columnOf(u"reference"_s)), QVariant(u"paid"_s));
    }

    void aBusyAccountSaysWhereItsChartBegins()
    {
        const std::int64_t id = account("TRY", "C-1");
        fundOften(id, 20'010, 1);
        signIn();
        open(id);
        settle();
        QVERIFY2(detail()->asOfSentence().startsWith(u"in 2,000,100.00 · out 0.00 since "_s),
                 qPrintable(detail()->asOfSentence()));
        const std::int64_t now = m_window->session()->serverNowUs() / 1'000'000;
        Q_EMIT detail()->chart()->rangeSelected({now - 3 * 86'400, now - 2 * 86'400});
        settle();
        QVERIFY2(detail()->asOfSentence().startsWith(u"too many later entries"_s),
                 qPrintable(detail()->asOfSentence()));
    }

    void anAccountTakesTheWholePageAndEscapeReturns()
    {
        seedDesk();
        signIn();
        m_window->resize(1366, 768);
        QVERIFY(!detail()->isVisible());
        page()->table()->select(u"101"_s);
        QTest::keyClick(page()->table()->mainView(), Qt::Key_Return);
        settled(101);
        settle();
        QVERIFY(!page()->table()->isVisible() && detail()->reservations()->isVisible());
        for (const QString& column : {u"entry"_s, u"other"_s, u"reference"_s, u"balance"_s})
            QVERIFY2(detail()->ledger()->isColumnShown(column), qPrintable(column));
        shootScreens(*m_window, u"account"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        QVERIFY(page()->table()->isVisible() && !detail()->isVisible());
        m_window->goBack();
        QCOMPARE(page()->place().record, u"101"_s);
    }

    void everyAccountIsListedWithItsMoneyInItsOwnDecimals()
    {
        seedDesk();
        checkBooks();
        signIn();
        QCOMPARE(QString::number(page()->model()->rowCount()),
                 QString::fromStdString(m_console->sql("select count(*) from tekil.account")));
        QCOMPARE(cell(0, u"account"_s), u"101"_s);
        QCOMPARE(cell(0, u"owner"_s), u"C-20418"_s);
        QCOMPARE(cell(0, u"reserved"_s), u"2,250.00"_s);
        const auto idOf = [this](const std::string& currency) {
            return std::stoll(
                m_console->sql("select account_id from tekil.account where kind = 'customer' and currency = '"
                               + currency + "' order by account_id limit 1"));
        };
        QCOMPARE(rowOf(idOf("JPY"), u"available"_s), u"184,000"_s);
        QCOMPARE(rowOf(idOf("KWD"), u"available"_s), u"412.250"_s);
        QCOMPARE(rowOf(idOf("EUR"), u"reserved"_s), u"–"_s);
        QTRY_VERIFY_WITH_TIMEOUT(page()->books()->headline() == u"Ledger balanced"_s, kWait);
        QVERIFY2(page()->statusParts().front().endsWith(u"accounts"_s), qPrintable(page()->statusParts().join(u'|')));
        QCOMPARE(m_console->seed().problems(), std::string());
        open(101);
        QTRY_VERIFY_WITH_TIMEOUT(detail()->entries()->rowCount() > 8, kWait);
        detail()->ledger()->select(detail()->entries()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(detail()->legs()->isVisible(), kWait);
        shootScreens(*m_window, u"accounts-full"_s);
        m_window->resize(1280, 720);
        shootScreens(*m_window, u"accounts-full-1280x720"_s);
    }

    void wordsNarrowTheListByNumberOwnerKindAndCurrency()
    {
        seedDesk();
        signIn();
        const auto count = [this](const QString& filter, int wanted) {
            typeInto(page()->filterField(), filter);
            QTRY_VERIFY2_WITH_TIMEOUT(
                page()->model()->status().kind == RecordStatus::Kind::Ready && page()->model()->rowCount() == wanted,
                qPrintable(filter + u" gives "_s + QString::number(page()->model()->rowCount())), kWait);
        };
        const auto rows = [this](const std::string& where) {
            return std::stoi(m_console->sql("select count(*) from tekil.account where " + where));
        };
        count(u"101"_s, 1);
        count(u"101..103"_s, rows("account_id between 101 and 103"));
        count(u"c-20418"_s, 2);
        count(u"c-20418 eur"_s, 1);
        count(u"system"_s, rows("kind = 'system'"));
        count(u"merchant"_s, rows("kind = 'merchant'"));
        count(u"kwd"_s, rows("currency = 'KWD'"));
        count(u"closed"_s, 1);
        QVERIFY(cell(0, u"owner"_s).startsWith(u"closed · "_s));
        count(u"anadolu turizm"_s, 1); // both words, in this order, somewhere in the name
        count(u"owner:system"_s, 0);
        QTRY_COMPARE_WITH_TIMEOUT(page()->table()->findChild<TableNotice*>()->what(),
                                  u"No account matches owner:system."_s, kWait);
        shootScreens(*m_window, u"accounts-none-match"_s);
        typeInto(page()->filterField(), u"color:red"_s);
        QVERIFY2(page()->filterField()->error().startsWith(u"“color” is not a field"_s),
                 qPrintable(page()->filterField()->error()));
        typeInto(page()->filterField(), u"kind:bank"_s);
        QCOMPARE(page()->filterField()->error(),
                 u"“bank” is not a value of this field. Use one of: customer, merchant, system. (character 6)"_s);
        typeInto(page()->filterField(), u"try eur"_s);
        QCOMPARE(page()->filterField()->error(), u"“eur” repeats an earlier filter term. (character 5)"_s);
        // What can be written is offered: first the field, then its values.
        page()->filterField()->clear();
        QAbstractItemView* offers = page()->filterField()->completer()->popup();
        for (const auto& [typed, becomes] : {std::pair(u"ki"_s, u"kind:"_s), std::pair(u"sy"_s, u"kind:system"_s)}) {
            QTest::keyClicks(page()->filterField(), typed);
            QTRY_VERIFY_WITH_TIMEOUT(offers->isVisible(), kWait);
            QTest::keyClick(offers, Qt::Key_Down);
            QTest::keyClick(offers, Qt::Key_Return);
            QCOMPARE(page()->filterField()->text(), becomes);
        }
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), rows("kind = 'system'"), kWait);
        setLanguage(Language::Turkish);
        count(u"sistem"_s, rows("kind = 'system'"));
        count(u"system"_s, rows("kind = 'system'"));
    }

    void availableIsPostedLessReservedToBeReadAsASum()
    {
        m_console->seed().payment("Completed", "45801", 34'900);
        m_console->seed().payment("Failed", "45777", 560'000);
        m_console->seed().payment("Unknown", "45982", 100'000);
        m_console->seed().payment("Processing", "46025", 125'000);
        signIn();
        open(101);
        const std::int64_t posted = 900'000'000 - 34'900;
        QCOMPARE(detail()->record()->postedMinor, QString::number(posted));
        QCOMPARE(detail()->balance()->sentence(),
                 u"Available 8,997,401.00 TRY, Reserved 2,250.00 TRY, Posted 8,999,651.00 TRY"_s);
        QVERIFY2(detail()->headline().contains(u"customer C-20418 · TRY"_s), qPrintable(detail()->headline()));
        QVERIFY(detail()->headline().contains(u"no overdraft"_s));
        QCOMPARE(detail()->reservations()->model()->rowCount(), 2); // the oldest first
        QCOMPARE(hold(0, u"invoice"_s), u"45982"_s);
        QVERIFY2(hold(0, u"reason"_s).contains(QRegularExpression(u"^Unknown for \\d+ s: No response \\(bank\\)$"_s)),
                 qPrintable(hold(0, u"reason"_s)));
        QCOMPARE(hold(1, u"reason"_s), u"Processing at bank"_s);
        QCOMPARE(hold(1, u"amount"_s), u"1,250.00"_s);
        StagedSeed(m_console->database()).hold("46030");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(detail()->reservations()->model()->rowCount(), 3, kWait);
        QVERIFY2(hold(2, u"reason"_s).startsWith(u"Authorized until 2"_s), qPrintable(hold(2, u"reason"_s)));
        QCOMPARE(hold(2, u"merchant"_s), u"shop"_s);
        QCOMPARE(detail()->check()->sentence(), u"The entries add up to the stored balance"_s);
        QVERIFY(detail()->check()->note().startsWith(u"2 entries checked "_s));
    }

    void eachEntryTellsTheBalanceAfterItThroughAllPagesAndBothWays()
    {
        const std::int64_t id = account("TRY", "C-1");
        fundOften(id, 700); // three share each instant: the order goes on by transaction and line
        signIn();
        open(id);
        for (const int wanted : {400, 600, 700}) {
            QTRY_VERIFY_WITH_TIMEOUT(detail()->entries()->canFetchMore({}), kWait);
            detail()->entries()->fetchMore({});
            QTRY_COMPARE_WITH_TIMEOUT(detail()->entries()->rowCount(), wanted, kWait);
        }
        QCOMPARE(shownBalances(), balancesOf(id));
        QCOMPARE(shownBalances().front(), detail()->record()->postedMinor);
        detail()->entries()->setQuery({detail()->entries()->query().filter, u"time"_s, Qt::AscendingOrder});
        QTRY_COMPARE_WITH_TIMEOUT(detail()->entries()->rowCount(), 200, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(shownBalances().front(), balancesOf(id).back(), kWait);
        detail()->entries()->fetchMore({});
        QTRY_COMPARE_WITH_TIMEOUT(detail()->entries()->rowCount(), 400, kWait);
        QStringList oldestFirst = balancesOf(id);
        std::reverse(oldestFirst.begin(), oldestFirst.end());
        QCOMPARE(shownBalances(), oldestFirst.mid(0, 400));
        // The other side is debited normally: its balance grows as this one's does.
        const std::int64_t funding = std::stoll(
            m_console->sql("select account_id from tekil.account where purpose = 'funding'"));
        open(funding);
        QCOMPARE(shownBalances(), balancesOf(funding).mid(0, shownBalances().size()));
        QCOMPARE(entry(0, u"other"_s), QString::number(id) + u" C-1"_s);
        QVERIFY(entry(0, u"debit"_s) != u"–"_s);
        QCOMPARE(entry(0, u"credit"_s), u"–"_s);
    }

    // An entry may be committed after a later one was read: what stands under it must then be counted anew.
    void anEntryThatIsCommittedLateMovesWhatStandsAboveItAndNothingBelow()
    {
        const std::int64_t id = account("TRY", "C-1");
        fundOften(id, 300);
        signIn();
        open(id);
        detail()->entries()->fetchMore({});
        QTRY_COMPARE_WITH_TIMEOUT(detail()->entries()->rowCount(), 300, kWait);
        m_console->sql(
            "set search_path = pg_catalog;"
            "insert into tekil.ledger_transaction (transaction_id, kind, posted_by, posted_at)"
            " values (md5('late')::uuid, 'funding', 'test', now() - interval '50 seconds');"
            "insert into tekil.ledger_entry select md5('late')::uuid, l.line, l.account, l.moved, 'TRY', now() - "
            "interval '50 seconds' from (values (1, tekil.system_account('funding', 'TRY', null), -7), (2, "
            + std::to_string(id)
            + ", 7)) as l (line, account, moved);"
              "update tekil.account set available_minor = available_minor + 7 where account_id in ("
            + std::to_string(id) + ", tekil.system_account('funding', 'TRY', null))");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(detail()->entries()->rowCount(), 301, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(shownBalances(), balancesOf(id), kWait);
    }

    void theLedgerIsShownAsOfAMomentAndSaysWhatStoodThen()
    {
        const std::int64_t id = account("TRY", "C-1");
        fundOften(id, 30);
        const std::string yesterday = "date_trunc('day', now(), 'UTC') - interval '1 day' + interval '10 hours'";
        m_console->sql("set search_path = pg_catalog; alter table tekil.ledger_entry disable trigger append_only;"
                       "update tekil.ledger_entry set posted_at = "
                       + yesterday
                       + " where transaction_id in (select md5('f' || i)::uuid from generate_series(21, 30) i)");
        setFormatter(Formatter(Language::English, QTimeZone::utc()));
        signIn();
        open(id);
        typeInto(detail()->asOfField(), u"yesterday"_s);
        const std::string midnight = "date_trunc('day', now(), 'UTC')";
        QTRY_COMPARE_WITH_TIMEOUT(shownBalances(), balancesOf(id, midnight), kWait);
        QCOMPARE(shownBalances().size(), 10);
        QVERIFY2(detail()->asOfSentence().endsWith(u"balance 2.55 TRY"_s), qPrintable(detail()->asOfSentence()));
        shootScreens(*m_window, u"accounts-as-of"_s);
        setFormatter(Formatter(Language::English, QTimeZone::utc()));
        typeInto(detail()->asOfField(), u"yesterday 10:00"_s); // before that minute there was nothing
        QTRY_COMPARE_WITH_TIMEOUT(detail()->entries()->rowCount(), 0, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(
            detail()->ledger()->findChild<TableNotice*>()->what().startsWith(u"No entries before "_s), kWait);
        QVERIFY(detail()->asOfSentence().endsWith(u"balance 0.00 TRY"_s));
        typeInto(detail()->asOfField(), u"4th of March"_s);
        QCOMPARE(detail()->asOfField()->error(), u"Enter a date, with an optional time: 2026-03-04 14:00."_s);
        typeInto(detail()->asOfField(), u"2999-01-01"_s);
        QCOMPARE(detail()->asOfField()->error(), u"This date is in the future."_s);
        QTest::keyClick(detail()->asOfField(), Qt::Key_Escape);
        QTRY_COMPARE_WITH_TIMEOUT(detail()->entries()->rowCount(), 30, kWait);
        QVERIFY(detail()->asOfField()->error().isEmpty());
        QTRY_COMPARE_WITH_TIMEOUT(detail()->asOfSentence(), u"in 4.65 · out 0.00 in this period"_s, kWait);
    }

    void momentsAreReadInBothWaysOfWritingThem()
    {
        const std::int64_t now = 1'772'719'200'000'000; // 2026-03-05 14:00 UTC
        const auto at = [&](const QString& text) {
            const auto moment = asOf(text, now, QTimeZone::utc());
            return std::holds_alternative<std::int64_t>(moment) ? std::get<std::int64_t>(moment) / 1'000'000 : -1;
        };
        QCOMPARE(at({}), 0);
        QCOMPARE(at(u"2026-03-04"_s), 1'772'668'800); // to its end
        QCOMPARE(at(u"04.03.2026"_s), 1'772'668'800);
        QCOMPARE(at(u"today"_s), 1'772'755'200);
        QCOMPARE(at(u"dün 9:30"_s), 1'772'616'600);
        QCOMPARE(at(u"2026-03-04 14:00:01"_s), 1'772'632'801);
        for (const QString& wrong :
             {u"2026-03-06"_s, u"today 14:01"_s, u"04/03/2026"_s, u"2026-02-30"_s, u"today now then"_s})
            QCOMPARE(at(wrong), -1);
    }

    void amountsBeyondADoubleAreExactToTheUnit()
    {
        const std::int64_t id = account("TRY", "C-1"), other = account("TRY", "C-2");
        fund(id, kBeyondDouble);
        fund(id, 1);
        fund(id, kBeyondDouble);
        fund(other, kBeyondDouble * 500);
        signIn();
        open(id);
        QCOMPARE(rowOf(id, u"available"_s), u"180,143,985,094,819.87"_s);
        QCOMPARE(shownBalances(), (QStringList{u"18014398509481987"_s, u"9007199254740994"_s, u"9007199254740993"_s}));
        QCOMPARE(entry(1, u"credit"_s), u"0.01"_s);
        QCOMPARE(entry(0, u"balance"_s), u"180,143,985,094,819.87"_s);
        QVERIFY(detail()->balance()->sentence().contains(u"Posted 180,143,985,094,819.87 TRY"_s));
        QCOMPARE(detail()->check()->sentence(), u"The entries add up to the stored balance"_s);
        open(other);
        QCOMPARE(shownBalances(), QStringList{u"4503599627370496500"_s});
        // No digit is cut for want of room.
        shootScreens(*m_window, u"accounts-large"_s);
        // A sum that no 64 bits hold is told all the same, and this one is no longer what the entries say.
        m_console->sql(
            "update tekil.account set available_minor = 9223372036854775807, reserved_minor = 10 where account_id = "
            + std::to_string(other));
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(detail()->record()->postedMinor, u"9223372036854775817"_s, kWait);
        QVERIFY(
            detail()->check()->sentence().startsWith(u"The stored balance 92233720368547758.17 TRY does not match"_s));
    }

    void bothLegsStandUnderTheChosenEntryAndLeadToPaymentAndAccount()
    {
        const QString payment = QString::fromStdString(m_console->seed().payment("Completed", "45982", 34'900));
        signIn();
        open(101);
        QCOMPARE(detail()->entries()->rowCount(), 2);
        QCOMPARE(entry(0, u"entry"_s), u"charge"_s);
        QVERIFY2(entry(0, u"other"_s).endsWith(u"shop collection"_s), qPrintable(entry(0, u"other"_s)));
        QCOMPARE(entry(0, u"debit"_s), u"349.00"_s);
        detail()->ledger()->select(detail()->entries()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(detail()->legs()->isVisible(), kWait);
        QVERIFY(detail()->legs()->accessibleDescription().contains(u"101 C-20418 debit 349.00 TRY"_s));
        QVERIFY(detail()->legs()->accessibleDescription().contains(u"shop collection credit 349.00 TRY"_s));
        QVERIFY(detail()->paymentButton()->isVisible());
        // The other side, and from there back.
        QTest::mouseClick(detail()->otherButton(), Qt::LeftButton);
        const std::int64_t collection = std::stoll(
            m_console->sql("select account_id from tekil.account where purpose = 'collection'"));
        settled(collection);
        QVERIFY(!detail()->legs()->isVisible());
        QTRY_COMPARE_WITH_TIMEOUT(page()->table()->currentId(), QString::number(collection), kWait);
        QCOMPARE(entry(0, u"credit"_s), u"349.00"_s);
        // Enter on the entry opens its payment.
        detail()->ledger()->select(detail()->entries()->recordId(0));
        detail()->ledger()->mainView()->setFocus();
        QTest::keyClick(detail()->ledger()->mainView(), Qt::Key_Return);
        QCOMPARE(m_window->page()->id(), u"record"_s);
        const auto* inspector = recordIn(m_window);
        QTRY_VERIFY_WITH_TIMEOUT(inspector->record(), kWait);
        QCOMPARE(inspector->recordId(), payment);
        // Money that was funded belongs to no payment.
        m_window->showPage(u"accounts"_s);
        open(101);
        QTRY_COMPARE_WITH_TIMEOUT(detail()->entries()->rowCount(), 2, kWait);
        detail()->ledger()->select(detail()->entries()->recordId(1));
        QTRY_VERIFY_WITH_TIMEOUT(detail()->legs()->isVisible(), kWait);
        QVERIFY(!detail()->paymentButton()->isVisible());
        QCOMPARE(entry(1, u"entry"_s), u"funding"_s);
    }

    void theWholeBalanceIsToldWhereverThePostingModeKeepsIt()
    {
        const std::int64_t sharded = account("TRY", "shop", "merchant"),
                           appended = account("TRY", "market", "merchant");
        const auto become = [this](std::int64_t id, const std::string& mode) {
            QCOMPARE(m_console->sql("set search_path = pg_catalog; select tekil.set_posting_mode(gen_random_uuid(), "
                                    + std::to_string(id) + ", " + mode + ", 'test')"),
                     std::string("done"));
        };
        fund(sharded, 1'000);
        become(sharded, "'sharded', 4::smallint");
        fund(sharded, kBeyondDouble);
        become(appended, "'append_only', null");
        fund(appended, 70'000);
        signIn();
        open(sharded);
        QCOMPARE(rowOf(sharded, u"available"_s), u"90,071,992,547,419.93"_s);
        QCOMPARE(detail()->marks(), QString()); // few payments meet here, whatever its mode is for
        QVERIFY2(detail()->headline().endsWith(u"4 shards, no overdraft"_s), qPrintable(detail()->headline()));
        QCOMPARE(shownBalances(), balancesOf(sharded));
        QCOMPARE(detail()->check()->sentence(), u"The entries add up to the stored balance"_s);
        open(appended);
        QVERIFY2(detail()->headline().contains(u"append-only, 700.00 TRY not yet consolidated"_s),
                 qPrintable(detail()->headline()));
        QVERIFY(detail()->balance()->sentence().contains(u"Available 700.00 TRY"_s));
        QCOMPARE(shownBalances(), QStringList{u"70000"_s});
        const std::int64_t busy = account("TRY", "C-3");
        fundOften(busy, 900, 20);
        open(busy);
        QCOMPARE(detail()->marks(), u"hot, 15.0 /s postings"_s);
        shootScreens(*m_window, u"accounts-hot"_s);
    }

    void whatIsHeldForARefundStandsBesideWhatIsHeldForPayments()
    {
        const QString payment = QString::fromStdString(m_console->seed().payment("Completed", "45982", 34'900));
        QCOMPARE(m_console->sql("set search_path = pg_catalog; select tekil.start_refund(gen_random_uuid(), '"
                                + payment.toStdString() + "', 4900, 'damaged', 'finance1', null)"),
                 std::string("started"));
        signIn();
        open(std::stoll(m_console->sql("select account_id from tekil.account where purpose = 'collection'")));
        QCOMPARE(detail()->reservations()->model()->rowCount(), 1);
        QCOMPARE(hold(0, u"amount"_s), u"49.00"_s);
        QCOMPARE(hold(0, u"reason"_s), u"Refund · Processing at bank"_s);
        detail()->reservations()->select(detail()->reservations()->model()->recordId(0));
        QTest::keyClick(detail()->reservations()->mainView(), Qt::Key_Return);
        const auto* inspector = recordIn(m_window);
        QTRY_VERIFY_WITH_TIMEOUT(inspector && inspector->record(), kWait);
        QCOMPARE(inspector->recordId(), QString::fromStdString(m_console->sql("select refund_id from tekil.refund")));
    }

    // Each offered sort goes by its index, and no page reads the whole ledger.
    void pagesAreReadByTheirIndexes()
    {
        const std::int64_t id = account("TRY", "C-1");
        fundOften(id, 20'000);
        m_console->sql(
            "set search_path = pg_catalog; insert into tekil.account (kind, owner_name, currency, normal_side)"
            " select 'customer', 'C-' || i, 'TRY', 'credit' from generate_series(1, 5000) i");
        m_console->sql("analyze");
        for (const QString& order : {u"newest"_s, u"oldest"_s})
            for (const QString& after : {QString(), u"older"_s, u"newer_or_same"_s}) {
                ListQuery entries(sql::console::ledger::entries);
                entries.value(u":account_id"_s, qlonglong(id)).value(u":limit"_s, 201).order(order);
                entries.where(u"until"_s, {{u":until_us"_s, qlonglong(4'000'000'000'000'000)}});
                if (!after.isEmpty())
                    entries.after(after, {{u":cursor_us"_s, qlonglong(1'700'000'000'000'000)},
                                          {u":cursor_id"_s, u"00000000-0000-0000-0000-000000000000"_s},
                                          {u":cursor_line"_s, 1}});
                const QStringList scans = scansOf(entries.build());
                QVERIFY2(scans.contains(u"Index Scan ledger_entry ledger_entry_account"_s),
                         qPrintable(scans.join(u'|')));
                for (const QString& whole : {u"Seq Scan ledger_entry "_s, u"Seq Scan ledger_transaction "_s})
                    QVERIFY2(!scans.contains(whole), qPrintable(order + after + u": "_s + scans.join(u'|')));
                ListQuery accounts(sql::console::ledger::accounts);
                accounts.value(u":limit"_s, 201).order(order);
                if (!after.isEmpty())
                    accounts.after(after, {{u":cursor_id"_s, 3000}});
                const QStringList list = scansOf(accounts.build());
                QVERIFY2(list.contains(u"Index Scan account account_pkey"_s), qPrintable(list.join(u'|')));
                QVERIFY2(!list.contains(u"Sort  "_s) && !list.contains(u"Seq Scan account "_s),
                         qPrintable(list.join(u'|')));
            }
    }

    void supportSeesNoCustomersNameAndCannotFindByIt()
    {
        const QString payment = QString::fromStdString(m_console->seed().payment("Completed", "1"));
        signIn(u"support1"_s);
        open(101);
        QCOMPARE(cell(0, u"owner"_s), u"•••18"_s);
        QVERIFY(!detail()->headline().contains(u"C-20418"_s));
        detail()->ledger()->select(detail()->entries()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(detail()->legs()->isVisible(), kWait);
        QVERIFY(detail()->legs()->accessibleDescription().contains(u"101 •••18"_s));
        page()->focusFilter();
        typeInto(page()->filterField(), u"C-20418"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 0, kWait);
        m_window->page(u"payments"_s)->open(payment);
        auto* inspector = static_cast<payments::PaymentInspector*>(m_window->page(u"payments"_s)->inspector());
        QTRY_VERIFY_WITH_TIMEOUT(inspector->record(), kWait);
        QCOMPARE(inspector->record()->entries.front().owner, u"•••18"_s);
        QCOMPARE(inspector->record()->reservation->owner, u"•••18"_s);
    }

    void anAccountThatDoesNotAgreeWithItsEntriesIsAnAlarm()
    {
        seedDesk();
        checkBooks();
        signIn();
        open(101);
        QVERIFY(detail()->check()->sentence().startsWith(u"The entries add up to the stored balance"_s));
        m_console->sql("update tekil.account set available_minor = available_minor + 7 where account_id = 101");
        checkBooks();
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(detail()->check()->sentence().contains(u"does not match the sum of entries"_s), kWait);
        shootScreens(*m_window, u"accounts-alarm"_s);
        page()->open({});
        QTRY_VERIFY_WITH_TIMEOUT((page()->refreshNow(), page()->books()->headline() == u"Ledger out of balance"_s),
                                 kWait);
        open(101);
        m_console->sql("update tekil.account set available_minor = available_minor - 7 where account_id = 101");
        checkBooks();
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(
            detail()->check()->sentence().startsWith(u"The entries add up to the stored balance"_s), kWait);
    }

    // An entry may be committed later than the checkpoint thought: until all are added up anew nothing is called wrong.
    void aDifferenceFromACheckpointAloneIsNotCalledWrong()
    {
        m_console->seed().payment("Completed", "1");
        checkBooks();
        m_console->sql(
            "insert into tekil.account_checkpoint (account_id, posted_minor, entries, until, whole_at) select 101, "
            "available_minor + reserved_minor - 5, 2, now(), now() from tekil.account where account_id = 101"
            " on conflict (account_id) do update set posted_minor = excluded.posted_minor, until = excluded.until");
        signIn();
        open(101);
        QCOMPARE(detail()->check()->sentence(), u"Recalculating the balance"_s);
    }

    void whatIsPostedWhileSomebodyLooksAppearsWithItsBalance()
    {
        m_console->seed().payment("Completed", "1", 100);
        signIn();
        open(101);
        QCOMPARE(shownBalances().size(), 2);
        const std::string second = m_console->seed().payment("Processing", "2", 200);
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(detail()->record()->reservedMinor, 200, kWait);
        m_console->seed().finish(second, "captured");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(shownBalances(), balancesOf(101), kWait);
        QCOMPARE(shownBalances().size(), 3);
        QTRY_COMPARE_WITH_TIMEOUT(detail()->record()->reservedMinor, 0, kWait);
        page()->open({});
        QTRY_COMPARE_WITH_TIMEOUT(rowOf(101, u"available"_s), u"8,999,997.00"_s, kWait);
    }

    void ctrlKFindsAnAccountByItsNumber()
    {
        m_console->seed().payment("Completed", "101");
        signIn();
        m_window->showPage(u"payments"_s);
        Field* field = m_window->topBar()->findBox()->field();
        QTest::keyClick(m_window, Qt::Key_K, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(field->hasFocus(), kWait);
        QTest::keyClicks(field, u"101"_s); // an invoice of this number, the account, and their customer
        QTRY_COMPARE_WITH_TIMEOUT(m_window->topBar()->findBox()->results()->count(), 3, kWait);
        QTest::keyClick(field, Qt::Key_Down);
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE(m_window->page(), page());
        settled(101);
        QTest::keyClick(m_window, Qt::Key_K, Qt::ControlModifier);
        QTest::keyClicks(field, u"999999"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->topBar()->findBox()->results()->notice(), u"No results for “999999”."_s,
                                  kWait);
    }

    void anAccountThatIsNotThereIsTold()
    {
        signIn();
        page()->open(u"4711"_s);
        const auto says = [this](const QString& sentence) {
            const auto labels = detail()->findChildren<QLabel*>();
            return std::any_of(labels.begin(), labels.end(),
                               [&](const QLabel* label) { return label->isVisible() && label->text() == sentence; });
        };
        QTRY_VERIFY_WITH_TIMEOUT(says(u"Account 4711 not found."_s), kWait);
        QVERIFY(!detail()->record());
    }

    void aClosedAccountWithoutAnyEntrySaysSo()
    {
        seedDesk();
        const std::int64_t closed = std::stoll(
            m_console->sql("select account_id from tekil.account where status = 'closed'"));
        signIn();
        open(closed);
        QVERIFY(!detail()->record()->isOpen);
        QCOMPARE(detail()->marks(), u"closed"_s);
        QTRY_COMPARE_WITH_TIMEOUT(detail()->ledger()->findChild<TableNotice*>()->what(),
                                  u"This account has no entries."_s, kWait);
        QVERIFY(!detail()->reservations()->isVisible());
        shootScreens(*m_window, u"accounts-closed"_s);
        const std::int64_t longNamed = std::stoll(
            m_console->sql("select account_id from tekil.account where owner_name like 'Anadolu%'"));
        open(longNamed);
        shootScreens(*m_window, u"accounts-long-name"_s);
    }

    void aRoleThatMayNotReadIsToldAndAnErrorNeverLooksLikeAnEmptyTable()
    {
        m_console->seed().payment("Completed", "1");
        m_console->sql("revoke select on console.account from tekil_support, tekil_auditor, tekil_admin");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->table()->findChild<TableNotice*>()->what(),
                                  u"Your role cannot view this data."_s, kWait);
        shootScreens(*m_window, u"accounts-error"_s);
        m_console->sql("grant select on console.account to tekil_support");
        page()->model()->reload();
        QTRY_COMPARE_WITH_TIMEOUT(cell(0, u"account"_s), u"101"_s, kWait);
        // Once read, what is shown stays and the band says that it is older.
        open(101);
        m_console->sql("revoke select on console.account from tekil_support");
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(detail()->entries()->status().kind == RecordStatus::Kind::Failed, kWait);
        QCOMPARE(detail()->entries()->rowCount(), 2);
    }

    void lostConnectionKeepsTheAccountHatchedAndComesBack()
    {
        seedDesk();
        signIn();
        open(101);
        QTRY_VERIFY_WITH_TIMEOUT(detail()->entries()->rowCount() > 8, kWait);
        const int rows = detail()->entries()->rowCount();
        const TestDatabase other(TestDatabase::Content::Empty); // the page's own lets nobody in for a while
        other.sql("alter database " + m_console->database().name() + " allow_connections false");
        other.sql(
            "select pg_terminate_backend(pid) from pg_stat_activity where application_name like 'tekil console%'");
        QTRY_VERIFY_WITH_TIMEOUT(m_window->connectionBand()->isVisible(), kWait);
        QVERIFY(!isCurrent(page()));
        QCOMPARE(detail()->entries()->rowCount(), rows);
        QVERIFY(detail()->balance()->isVisible());
        settle();
        shootScreens(*m_window, u"accounts-lost"_s);
        other.sql("alter database " + m_console->database().name() + " allow_connections true");
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->connectionBand()->isVisible(), 60'000);
        m_console->seed().payment("Completed", "99", 100);
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(detail()->entries()->rowCount(), rows + 1, kWait);
    }

    void nothingOfOneAccountStaysUnderAnothersName()
    {
        const std::int64_t id = account("TRY", "C-1");
        fundOften(id, 5);
        m_console->seed().payment("Completed", "1");
        signIn();
        open(101);
        detail()->open(id);
        QCOMPARE(detail()->entries()->rowCount(), 0);
        QVERIFY(!detail()->record());
        QVERIFY(!detail()->balance()->isVisible());
        settled(id);
        QCOMPARE(shownBalances(), balancesOf(id));
    }

    void modelsKeepTheRulesOfModels()
    {
        seedDesk();
        signIn();
        open(101);
        const QAbstractItemModelTester accounts(page()->model(),
                                                QAbstractItemModelTester::FailureReportingMode::QtTest);
        const QAbstractItemModelTester entries(detail()->entries(),
                                               QAbstractItemModelTester::FailureReportingMode::QtTest);
        const QAbstractItemModelTester holds(detail()->reservations()->model(),
                                             QAbstractItemModelTester::FailureReportingMode::QtTest);
        m_console->seed().payment("Processing", "777", 500);
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(detail()->record()->held.size(), 3, kWait);
        page()->focusFilter();
        typeInto(page()->filterField(), u"eur"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->status().kind, RecordStatus::Kind::Ready, kWait);
        typeInto(page()->filterField(), {});
        const std::int64_t other = std::stoll(
            m_console->sql("select account_id from tekil.account where currency = 'EUR' limit 1"));
        open(other);
    }

    void everythingThatCanBeReachedHasANameAndTheWindowIsNeverStalled()
    {
        seedDesk();
        signIn();
        open(101);
        for (QWidget* widget : page()->findChildren<QWidget*>())
            if (widget->focusPolicy() != Qt::NoFocus && widget->isVisible())
                QVERIFY2(!widget->accessibleName().isEmpty() || !widget->property("text").toString().isEmpty(),
                         widget->metaObject()->className());
        GuiWatchdog watchdog;
        page()->focusContent();
        for (int i = 0; i < 12; ++i) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_J);
            QTest::qWait(60);
            const GuiWatchdog::Pause pause(watchdog);
            m_console->sql("select pg_notify('tekil_changed', '')");
        }
        QVERIFY2(!watchdog.stalled(), watchdog.report());
    }

    void theLanguageChangesWhatStands()
    {
        m_console->seed().payment("Unknown", "1");
        signIn();
        open(101);
        setLanguage(Language::Turkish);
        settled(101);
        QTRY_COMPARE_WITH_TIMEOUT(page()->table()->currentId(), u"101"_s, kWait);
        QCOMPARE(page()->word(), u"Hesaplar"_s);
        // Each translator that changes says so in an event of its own.
        QTRY_VERIFY_WITH_TIMEOUT(detail()->balance()->sentence().endsWith(u"Bakiye 9.000.000,00 TRY"_s), kWait);
        QTRY_VERIFY_WITH_TIMEOUT(hold(0, u"reason"_s).contains(u"Belirsiz"_s), kWait);
    }
};

TEKIL_TEST(AccountsTest)

#include "accounts_test.moc"
