// The rules that hold for the form and the wording of every kind of action.
#include "tests/support/settlement_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/bulk_subject.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/setup/setup_dialog.h"

#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QTest>

using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::actions;
using namespace Qt::Literals::StringLiterals;
using namespace std::string_literals;

class EveryFormTest : public ConsoleTest {
    Q_OBJECT

    static QString qt(const std::string& text) { return QString::fromStdString(text); }
    static RequestDialog* openForm(MainWindow* window, const QString& kind, const RequestSubject& subject)
    {
        auto* form = new RequestDialog(window->session(), kind, subject, window);
        form->open();
        settle();
        return form;
    }
    static RequestSubject about(const QString& kind, const QString& id)
    {
        return isBulk(kind) ? bulkSubject(kind, {id}) : subjectOf(kind, [id] { return ActionFacts{.objectId = id}; });
    }
    // Merchants request withdrawals, and Setup has its own dialog.
    static bool hasRequestForm(const ActionKind& kind)
    {
        return kind.object != ActionObject::Setup && kind.object != ActionObject::Operator
               && kind.code != u"send_withdrawal";
    }

    static void checkForm(QPointer<RequestDialog> form)
    {
        QVERIFY(form->reasonCodeField()->count() > 1 && form->evidenceKindField()->count() > 1);
        QCOMPARE(form->reasonCodeField()->currentData().toString(), QString());
        QCOMPARE(form->evidenceKindField()->currentData().toString(), QString());
        QCOMPARE(form->reasonCodeField()->findData(u"suggested"_s), -1);
        QCOMPARE(form->findChildren<QPlainTextEdit*>(), QList{form->reasonField()});
        QCOMPARE(form->reasonField()->toPlainText(), QString());
        QVERIFY(!form->isChanged());
        QVERIFY2(!form->actButton()->text().contains(QRegularExpression(u"–|  | $"_s)),
                 qPrintable(form->actButton()->text()));

        QTest::keyClicks(form->reasonField(), u"ticket 7"_s);
        QTest::keyClick(form->reasonField(), Qt::Key_Escape);
        QVERIFY(form->isVisible() && form->discardBand());
        QTest::keyClick(form->reasonField(), Qt::Key_Escape);
        QVERIFY(form->isVisible() && !form->discardBand());
        QCOMPARE(form->reasonField()->toPlainText(), u"ticket 7"_s);
        QTest::keyClick(form->reasonField(), Qt::Key_Escape);
        form->discardBand()->findChildren<Button*>().last()->click();
        QTRY_VERIFY(!form);
    }

private Q_SLOTS:
    void everyFormAsksOnceAttestsNothingAndKeepsItsInput()
    {
        const QString unknown = qt(m_console->seed().payment("Unknown", "1", 100));
        const QString paid = qt(m_console->seed().payment("Completed", "2", 200));
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-9", 999}});
        MainWindow* window = m_console->signIn(u"finance1"_s);
        for (const ActionKind& kind : actionKinds()) {
            if (!hasRequestForm(kind))
                continue;
            const QString object = kind.code.startsWith(u"resolve_")      ? unknown
                                   : kind.object == ActionObject::Payment ? paid
                                                                          : u"1"_s;
            checkForm(openForm(window, kind.code, about(kind.code, object)));
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(kind.code));
        }
    }

    void everySetupFormAsksOnceAndKeepsItsInput()
    {
        MainWindow* window = m_console->signIn(u"admin1"_s);
        int typedInto = 0;
        for (const QString& noun : setup::setupNounIds())
            for (const setup::SetupAction& action : setup::setupNoun(noun).actions) {
                setup::SetupDialog form(window->session(), action, {.id = u"1"_s, .settings = {}, .noun = noun},
                                        window);
                form.setAttribute(Qt::WA_DeleteOnClose, false);
                form.open();
                settle();
                QVERIFY2(!form.isChanged(), qPrintable(action.id));
                QVERIFY2(form.findChildren<QPlainTextEdit*>().size() <= 1, qPrintable(action.id));
                const QList<QLineEdit*> fields = form.findChildren<QLineEdit*>();
                const auto field = std::ranges::find_if(fields, &QWidget::isVisible);
                if (field == fields.end())
                    continue;
                QTest::keyClicks(*field, u"7"_s);
                QTest::keyClick(*field, Qt::Key_Escape);
                QVERIFY2(form.isVisible() && form.discardBand(), qPrintable(action.id));
                ++typedInto;
            }
        QVERIFY(typedInto >= 15);
    }

    void aChoiceAloneIsAChange()
    {
        const QString kind = u"resolve_charged"_s, unknown = qt(m_console->seed().payment("Unknown", "1", 100));
        MainWindow* window = m_console->signIn(u"operations1"_s);
        QPointer<RequestDialog> form = openForm(window, kind, about(kind, unknown));
        QTest::keyClick(form, Qt::Key_Escape);
        QTRY_VERIFY(!form);
        form = openForm(window, kind, about(kind, unknown));
        QTest::keyClick(form->reasonCodeField(), Qt::Key_Down);
        QTest::keyClick(form, Qt::Key_Escape);
        QVERIFY(form->isVisible() && form->discardBand());
    }

    void aSuggestionIsConfirmedWithOneClick()
    {
        const QString payment = qt(m_console->seed().payment("Unknown", "77", 12'787));
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-771", 12'787}});
        RequestSubject subject = about(u"force_match"_s, u"1"_s);
        subject.beside = {{u"payment"_s, payment}};
        RequestDialog* form = openForm(m_console->signIn(u"operations1"_s), u"force_match"_s, subject);
        QTRY_VERIFY(form->actButton()->isEnabled());
        QVERIFY(!form->isChanged());
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_COMPARE(
            m_console->sql("select concat_ws(' ', reason_code, evidence ->> 'kind', reason ~ 'day.csv.*BNK-771') "
                           "from tekil.action_request"),
            "suggested settlement_line t"s);
    }

    void aLineIsFilledInOnlyForTheOutcomeThatItSupports()
    {
        const QString payment = qt(m_console->seed().payment("Unknown", "77", 12'787));
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-771", 12'787}});
        MainWindow* window = m_console->signIn(u"operations1"_s);
        RequestDialog* form = openForm(window, u"resolve_charged"_s, about(u"resolve_charged"_s, payment));
        QTRY_VERIFY(form->hasPreview());
        QCOMPARE(form->evidenceKindField()->currentData().toString(), u"settlement_line"_s);
        QVERIFY(form->reasonField()->toPlainText().contains(u"BNK-771"));
        QCOMPARE(form->reasonCodeField()->currentData().toString(), QString());
        form->reject();
        checkForm(openForm(window, u"resolve_not_charged"_s, about(u"resolve_not_charged"_s, payment)));
    }

    void everyKindHasItsOwnSentences()
    {
        const QString id = u"019cb3ed-8163-7d9f-a904-3ecc6dad8bd6"_s;
        for (const ActionKind& kind : actionKinds()) {
            RequestHead head;
            head.kind = kind.code;
            head.amount = Amount{1'000, 2, u"TRY"_s};
            head.accountId = 901;
            head.collectionAccountId = 918;
            const bool isOperation = kind.object <= ActionObject::Withdrawal || kind.object == ActionObject::Arrival;
            head.objectId = isOperation ? id : u"9"_s;
            if (kind.object == ActionObject::Arrival)
                head.about = {{u"payouts"_s, QJsonArray{u"PO48227"_s}}};
            else if (isOperation)
                head.invoice = u"45733"_s;
            const ActionText text = kind.text(factsOf(head));
            const QString all = QStringList{effectSentence(head), actOn(head), approveText(head)}.join(u'|');
            QVERIFY2(!text.effect.isEmpty() && !text.summary.isEmpty(), qPrintable(all));
            QVERIFY2(!all.contains(QRegularExpression(u"901|918|6dad8bd6|%[0-9]|Approve [A-Z“]|\\|[A-Z].*\\|"_s)),
                     qPrintable(all));
            QCOMPARE(kindWord(head), kindWord(kind.code));
        }
    }
};

TEKIL_TEST(EveryFormTest)
#include "every_form_test.moc"
