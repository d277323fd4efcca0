// The record pages of merchants and providers, and the ways to them.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/overview/link_button.h"
#include "ui/pages/setup/setup_page.h"
#include "ui/shell/find_box.h"

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class RecordPagesTest : public ConsoleTest {
    Q_OBJECT

    setup::SetupPage* m_record = nullptr;

    setup::SetupPage* page() const { return qobject_cast<setup::SetupPage*>(m_window->page()); }
    setup::SetupPage* panel() const { return m_record; }
    void expectOnRecord(const QString& name, const QStringList& texts)
    {
        QTRY_VERIFY2_WITH_TIMEOUT(page() && page()->detail()->recordId() == name, qPrintable(name), kWait);
        m_record = page();
        settle();
        for (const QString& text : texts)
            QVERIFY2(textsUnder(panel()->detail()).contains(text),
                     qPrintable(text + u'\n' + textsUnder(panel()->detail())));
    }
    // Follows the link "LABEL: N", and expects N rows behind it.
    void expectCountOpensItsRows(const QString& label, int count) const
    {
        m_window->showPage(panel()->id());
        settle();
        const auto links = panel()->detail()->findChildren<IconButton*>();
        const auto link = std::ranges::find(links, u"Open: %1: %2"_s.arg(label).arg(count), &QWidget::accessibleName);
        QVERIFY2(link != links.end(), qPrintable(textsUnder(panel()->detail())));
        (*link)->click();
        settle();
        const auto* list = qobject_cast<ListPage*>(m_window->page());
        QVERIFY(list && !page());
        QCOMPARE(list->model()->rowCount(), count);
    }

private Q_SLOTS:
    void everyRoleFindsThemByTheBeginningOfTheirName()
    {
        for (const QString& login : u"support1 operations1 finance1 auditor1 admin1"_s.split(u' ')) {
            m_window = m_console->signInAt(u"overview"_s, login);
            typeInto(m_window->topBar()->findBox()->field(), u"MARK"_s);
            expectOnRecord(u"market"_s, {u"Inbox items: 0"_s, u"No webhook."_s});
            typeInto(m_window->topBar()->findBox()->field(), u"ban"_s);
            expectOnRecord(u"bank"_s, {u"http://bank"_s, u"No files yet."_s, u"provider certify --name bank"_s});
        }
    }

    void aMerchantComesBeforeTheKeysThatBeginWithItsName()
    {
        m_console->seed().payment("Completed", "1", 100, "shop-1");
        m_window = m_console->signIn(u"support1"_s);
        const FindBox* box = m_window->topBar()->findBox();
        typeInto(box->field(), u"shop"_s);
        QTRY_COMPARE_WITH_TIMEOUT(box->results()->count(), 2, kWait);
        QCOMPARE(box->results()->hit(0).title, u"Merchant shop"_s);
    }

    void aProviderOnTheOverviewOpensItsRecord()
    {
        for (const char* invoice : {"1", "2", "3"})
            m_console->seed().payment("Unknown", invoice);
        m_console->settlement().file("friday.csv",
                                     {{"sale", m_console->seed().payment("Completed", "4"), "bank-77", 100'000}});
        for (const char* result : {"passed", "failed"})
            m_console->sql(std::string("select tekil.write_audit('owner', null, 'tekild', 'provider.certify_result', "
                                       "'provider bank', null, jsonb_build_object('result', '")
                           + result
                           + "', 'passed', 12, 'failed', 1, 'notChecked', 3, 'failedChecks', 'repeated-key'))");
        m_window = m_console->signInAt(u"overview"_s, u"support1"_s);
        const auto row = [this]() -> QAbstractButton* {
            for (auto* button : m_window->page()->findChildren<overview::LinkButton*>())
                if (button->accessibleName().startsWith(u"bank, "_s))
                    return button;
            return nullptr;
        };
        QTRY_VERIFY_WITH_TIMEOUT(row(), kWait);
        row()->click();
        expectOnRecord(u"bank"_s, {u"friday.csv, imported"_s, u"Result\nFailed"_s, u"repeated-key"_s,
                                   u"12 passed, 1 failed, 3 not checked"_s});
        shootScreens(*m_window, u"setup-provider"_s);
        expectCountOpensItsRows(u"Unknown payments, refunds and withdrawals"_s, 3);
        expectCountOpensItsRows(u"Inbox items"_s, 1); // one outage
    }

    void aMerchantCountsOnlyItsOwnWorkAndWebhooks()
    {
        m_console->sql("insert into tekil.webhook_endpoint (merchant_id, url, allow_private) "
                       "values (1, 'https://shop.example/h', false), (2, 'https://market.example/h', false)");
        for (const char* invoice : {"1", "2", "3"}) // the third is the other merchant's
            m_console->seed().payment("Unknown", invoice);
        m_console->sql(
            "delete from tekil.webhook_delivery; insert into tekil.webhook_delivery (operation_id, sequence, "
            "merchant_id, kind, body, next_at, created_at) select operation_id, 1, merchant_id, "
            "'PaymentUnknown', '{}', now(), now() from tekil.payment");
        m_window = m_console->signInAt(u"setup"_s, u"admin1"_s);
        page()->showFiltered(u"merchant:shop"_s);
        expectOnRecord(u"shop"_s, {u"https://shop.example/h"_s, u"Undelivered and parked: 0"_s});
        QStringList buttons;
        for (const Button* button : panel()->detail()->acts()->findChildren<Button*>())
            buttons << button->text();
        QCOMPARE(buttons, (QStringList{u"Edit…"_s, u"More"_s}));
        shootScreens(*m_window, u"setup-merchant"_s);
        expectCountOpensItsRows(u"Unknown payments, refunds and withdrawals"_s, 2);
        expectCountOpensItsRows(u"Inbox items"_s, 1); // one outage
        expectCountOpensItsRows(u"Undelivered, still retried"_s, 2);
    }

    void theSettingsListEachKind()
    {
        m_console->sql("insert into tekil.webhook_endpoint (merchant_id, url, allow_private) "
                       "values (1, 'https://shop.example/h', false)");
        m_window = m_console->signInAt(u"settings"_s, u"admin1"_s);
        for (const QString& entry : {u"limit/alarm_unknown_count"_s, u"operator/support1"_s, u"webhook/shop"_s}) {
            page()->showFiltered(u"kind:"_s + entry.section(u'/', 0, 0));
            QTRY_VERIFY2_WITH_TIMEOUT(page()->model()->rowOf(entry) >= 0, qPrintable(entry), kWait);
        }
        page()->showFiltered(u"kind:channel"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 0, kWait);
    }
};

TEKIL_TEST(RecordPagesTest)
#include "record_pages_test.moc"
