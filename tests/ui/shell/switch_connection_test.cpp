// One window moves between the databases of two cells.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/shell/setup/secrets.h"
#include "ui/shell/top_bar.h"

#include <QMenu>
#include <QSettings>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class SwitchConnectionTest : public ConsoleTest {
    Q_OBJECT

    QList<QAction*> connections() const
    {
        Q_EMIT m_window->topBar()->personMenuRequested({});
        QMenu* menu = m_window->findChildren<QMenu*>(Qt::FindDirectChildrenOnly).back();
        menu->hide();
        for (const QAction* action : menu->actions())
            if (action->text() == u"Switch connection"_s)
                return action->menu()->actions();
        return {};
    }

private Q_SLOTS:
    void aSavedConnectionIsOneChoiceAndAPasswordAway()
    {
        QSettings().remove(u"signIn"_s);
        WholeConsole other;
        other.sql("insert into tekil.cell (name) values ('east')");
        m_console->sql("insert into tekil.cell (name) values ('west')");
        other.signIn(u"finance1"_s)->close();
        m_window = m_console->signIn(u"support1"_s);

        const QList<QAction*> offered = connections();
        QCOMPARE(offered.size(), 4); // with a separator and "Another database…"
        QCOMPARE(offered.at(0)->text(), u"west · pay-core@db1 (test)"_s);
        QVERIFY(offered.at(0)->isChecked() && !offered.at(1)->isChecked());
        offered.at(1)->trigger();
        QVERIFY(!m_window->session());
        QCOMPARE(m_window->signInPage()->loginField()->text(), u"finance1"_s);
        QCOMPARE(m_window->signInPage()->passwordField()->text(), QString());
        typeInto(m_window->signInPage()->passwordField(), u"right"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_window->session(), kWait);

        const SessionFacts& facts = m_window->session()->facts();
        QCOMPARE(facts.database, QString::fromStdString(other.database().name()));
        QVERIFY2(m_window->windowTitle().contains(u"east · "_s), qPrintable(m_window->windowTitle()));
        QVERIFY(makeSecret(SecretKind::ApiKey, {}, facts.cell).shown.startsWith(u"tk_east."_s));
    }
};
TEKIL_TEST(SwitchConnectionTest)

#include "switch_connection_test.moc"
