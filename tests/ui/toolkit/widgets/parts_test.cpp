// The inspector's parts, the fields and the frame: what they say, and what they let through.
#include "core/base/payment_state.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_misread.h"
#include "ui/toolkit/widgets/diagrams/metric_tile.h"
#include "ui/toolkit/widgets/diagrams/state_diagram.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/inputs/field.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"
#include "ui/toolkit/widgets/panels/entries_block.h"
#include "ui/toolkit/widgets/panels/inspector_header.h"
#include "ui/toolkit/widgets/panels/message_band.h"
#include "ui/toolkit/widgets/panels/rail.h"
#include "ui/toolkit/widgets/tables/amount_sums.h"
#include "ui/toolkit/widgets/tables/change_table.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QTest>
#include <QVBoxLayout>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

class PartsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { setFormatter(Formatter(Language::English, QTimeZone("Europe/Istanbul"))); }

    void aButtonMakesRoomForALaterIconAndKey()
    {
        Button button(u"Import settlement files"_s);
        const int plain = button.sizeHint().width();
        button.setLineIcon(Icon::Import);
        const int withIcon = button.sizeHint().width();
        button.setKeyCap(u"Ctrl+O"_s);
        QVERIFY(plain < withIcon && withIcon < button.sizeHint().width());
    }

    void theDiagramKnowsTakenOpenAndClosedWays()
    {
        using S = PaymentState;
        StateDiagram diagram;
        diagram.setWay({{{S::Processing, u"14:07"_s, {}}, {S::Unknown, u"14:07"_s, u"5.009 s"_s}}, {}});
        QCOMPARE(diagram.edgeOf({S::Processing, S::Unknown}), StateDiagram::Edge::Taken);
        QCOMPARE(diagram.edgeOf({S::Unknown, S::Completed}), StateDiagram::Edge::Possible);
        QCOMPARE(diagram.edgeOf({S::Unknown, S::Failed}), StateDiagram::Edge::Possible);
        QCOMPARE(diagram.edgeOf({S::Processing, S::Completed}), StateDiagram::Edge::Closed);
        diagram.setWay({{{S::Processing, u"14:07"_s, {}}}, {}});
        for (const PaymentTransition& row : kPaymentTransitions)
            QCOMPARE(diagram.edgeOf(row), StateDiagram::Edge::Possible);
        diagram.setWay({{{S::Processing, u"14:07"_s, {}}, {S::Completed, u"14:08"_s, u"1 s"_s}}, {}});
        QCOMPARE(diagram.edgeOf({S::Processing, S::Completed}), StateDiagram::Edge::Taken);
        QCOMPARE(diagram.edgeOf({S::Unknown, S::Failed}), StateDiagram::Edge::Closed);
    }
    void theDiagramLightsTheCurrentStateAndIsWalkedByKeys()
    {
        using S = PaymentState;
        StateDiagram diagram;
        diagram.setWay({{{S::Processing, u"14:07"_s, {}}, {S::Unknown, u"14:07"_s, u"5.009 s"_s}}, {}});
        diagram.resize(440, 118);
        diagram.show();
        QVERIFY(QTest::qWaitForWindowActive(&diagram));
        QVERIFY(test::pixelsOf(test::imageOf(diagram), tokensOf(Theme::Light).unknown) > 1000);
        QSignalSpy activated(&diagram, &StateDiagram::stateActivated);
        diagram.setFocus();
        QTest::keyClick(&diagram, Qt::Key_Right);
        QTest::keyClick(&diagram, Qt::Key_Right);
        QTest::keyClick(&diagram, Qt::Key_Return);
        QCOMPARE(activated.count(), 1);
        QCOMPARE(activated.first().at(0).value<S>(), S::Unknown);
        QVERIFY(diagram.accessibleDescription().startsWith(u"Unknown"));
    }
    void aButtonThatAppearsOrGrowsGetsItsOwnPlace()
    {
        ActionBar bar;
        Button *first = bar.add(u"first"_s, {}), *second = bar.add(u"second"_s, u"Export"_s);
        bar.setOffered(u"first"_s, false);
        bar.resize(600, 50);
        bar.show();
        bar.setOffered(u"first"_s, true);
        QVERIFY(first->geometry().right() < second->x());
        first->setText(u"Open payment"_s);
        QTRY_VERIFY(first->width() >= first->sizeHint().width() && first->geometry().right() < second->x());
    }
    void theIdIsCopiedWhole()
    {
        InspectorHeader header;
        InspectorHead head;
        head.status = {Shape::Unknown, wordOf(Shape::Unknown), {}};
        head.id = u"019cbdae-17be-7d51-84cb-d30304861d02"_s;
        head.amount = Amount{100'000, 2, u"TRY"_s};
        head.age = u"for 14 min 44 s"_s;
        header.setHead(head);
        QCOMPARE(header.accessibleName(), u"Unknown for 14 min 44 s, 1,000.00 TRY"_s);
        for (IconButton* button : header.findChildren<IconButton*>()) {
            QVERIFY(!button->accessibleName().isEmpty());
            if (button->accessibleName() == u"Copy ID")
                button->click();
        }
        QCOMPARE(QGuiApplication::clipboard()->text(), head.id);
    }
    void aRefusedActStaysVisibleWithItsReason()
    {
        ActionBar bar;
        bar.resize(440, 120);
        Button* ask = bar.add(u"ask"_s, u"Ask bank now"_s, u"P"_s);
        bar.add(u"note"_s, u"Add note…"_s, u"O"_s);
        bar.add(u"resolve"_s, u"Mark as charged…"_s, {}, true);
        bar.setAllowed(u"resolve"_s, false);
        bar.setReason(u"R-2041 is open for this payment."_s);
        QCOMPARE(bar.button(u"resolve"_s)->accessibleDescription(), u"R-2041 is open for this payment."_s);
        QVERIFY(ask->accessibleDescription().isEmpty());
        QSignalSpy triggered(&bar, &ActionBar::triggered);
        bar.button(u"resolve"_s)->click();
        ask->click();
        QCOMPARE(triggered.count(), 1);
        QCOMPARE(triggered.first().at(0).toString(), u"ask"_s);
        QVERIFY(bar.heightForWidth(200) > bar.heightForWidth(800));
    }
    void aFieldWaitsForAPauseAndEscapeClearsIt()
    {
        Field field(Field::Kind::Filter, u"Filter"_s);
        field.show();
        QSignalSpy settled(&field, &Field::settled);
        QTest::keyClicks(&field, u"state:unknown"_s);
        QCOMPARE(settled.count(), 0);
        QTRY_COMPARE_WITH_TIMEOUT(settled.count(), 1, 30'000);
        QTest::keyClick(&field, Qt::Key_Escape);
        QCOMPARE(settled.last().at(0).toString(), QString());
        QCOMPARE(settled.count(), 2);
    }
    void aFieldsErrorIsSaidInWords()
    {
        Field field(Field::Kind::Filter, u"Filter"_s);
        FieldError error(&field);
        QVERIFY(!error.isVisibleTo(nullptr));
        field.setError(u"“unkown” is not a status."_s);
        QCOMPARE(field.accessibleDescription(), u"“unkown” is not a status."_s);
        QCOMPARE(error.accessibleName(), field.error());
        field.resize(300, 28);
        QVERIFY(test::pixelsOf(test::imageOf(field), tokensOf(Theme::Light).failed) > 400);
    }
    void theRailTellsWhatWaits()
    {
        Rail rail;
        rail.setItems({{u"unknown"_s, u"Unknown"_s, Icon::Unknown, BadgeKind::Unknown},
                       {u"payments"_s, u"Payments"_s, Icon::Payments}});
        rail.setBadge(u"unknown"_s, 30);
        QSignalSpy activated(&rail, &Rail::activated);
        const auto buttons = rail.findChildren<QAbstractButton*>();
        QVERIFY(buttons.at(0)->accessibleName().startsWith(u"Unknown, 30"));
        buttons.at(1)->click();
        QCOMPARE(activated.first().at(0).toString(), u"payments"_s);
        QCOMPARE(rail.chosen(), u"payments"_s);
        rail.setFolded(true);
        QCOMPARE(rail.sizeHint().width(), 56);
    }
    void theConnectionBandKeepsItsColour()
    {
        QWidget page;
        page.resize(600, 60);
        MessageBand band(MessageBand::Kind::Warning, &page);
        band.setText(u"Connection lost at 14:20:46."_s, u"Nothing can be decided until it is back."_s);
        band.resize(600, 56);
        setCurrent(&page, false);
        QVERIFY(test::pixelsOf(test::imageOf(page), tokensOf(Theme::Light).tintWarning) > 10'000);
    }
    void entriesSumToZeroInEachCurrency()
    {
        EntriesBlock block;
        block.setEntries({{u"101"_s, u"C-20418"_s, {-100'000, 2, u"TRY"_s}},
                          {u"7001"_s, u"shop collection"_s, {100'000, 2, u"TRY"_s}}});
        const int one = block.sizeHint().height();
        block.setEntries({{u"101"_s, u"a"_s, {-1, 2, u"TRY"_s}}, {u"7001"_s, u"b"_s, {1, 2, u"EUR"_s}}});
        QCOMPARE(block.sizeHint().height(), one + 20); // a sum line for each currency
        QVERIFY(block.accessibleDescription().contains(u"debit 0.01 TRY"));
    }
    // From the amounts of every day to the largest there are, on accounts with numbers of any length.
    void figuresAreNeitherCutNorRunIntoEachOther()
    {
        for (const std::int64_t minor : {100'000LL, 12'345'678'901LL, 999'999'999'999'999LL}) {
            const QString account = QString::number(minor), money = formatter().money(minor, 2, u"TRY"_s);
            EntriesBlock entries;
            entries.setEntries({{account, u"C-20418"_s, {-minor, 2, u"TRY"_s}},
                                {u"7001"_s, u"anadolu-elektronik collection"_s, {minor, 2, u"TRY"_s}}},
                               u"none posted; if charged:"_s);
            PostingTable postings;
            postings.setPostings({{account, u"C-20418"_s, money, {}}, {u"7001"_s, u"shop collection"_s, {}, money}},
                                 {{u"TRY"_s, {}, money, money}}, true);
            ChangeTable changes;
            changes.setSteps({u"Now"_s, u"On approval"_s, u"When northern-european-acquiring-bank confirms"_s});
            changes.setRows({{account + u" shop collection"_s, {}, true, false},
                             {u"Posted"_s, {money, money, formatter().money(minor - 1, 2, u"TRY"_s)}, false, true}});
            MetricTile tile;
            TileFace face;
            face.value = money;
            tile.setFace(face);
            for (QWidget* part : {static_cast<QWidget*>(&entries), static_cast<QWidget*>(&postings),
                                  static_cast<QWidget*>(&changes), static_cast<QWidget*>(&tile)})
                for (const int width : {260, 360, 520, 640}) {
                    part->resize(std::max(width, part->minimumSizeHint().width()), 10);
                    part->resize(part->width(), part->sizeHint().height());
                    const QStringList wrong = test::misreadTexts(*part);
                    QVERIFY2(wrong.isEmpty(), qPrintable(u"%1 px: "_s.arg(part->width()) + wrong.join(u'\n')));
                }
        }
    }
    void aSumThatOverflowedStaysOut()
    {
        AmountSums sums;
        for (const std::int64_t minor : {9'223'372'036'854'775'807LL, 1LL, 5LL})
            sums.add({minor, 2, u"TRY"_s});
        sums.add({118'000, 2, u"EUR"_s});
        QCOMPARE(sums.amounts(), (QVector<Amount>{{118'000, 2, u"EUR"_s}}));
        QCOMPARE(sums.text(), u"1,180.00 EUR + TRY total too large to show"_s);
    }
    void ctrlEnterSendsAFormThatIsReady()
    {
        FormDialog form(nullptr);
        auto* field = new QPlainTextEdit;
        form.body()->addWidget(field);
        form.show();
        QVERIFY(QTest::qWaitForWindowActive(&form));
        field->setFocus();
        QSignalSpy sent(form.actButton(), &Button::clicked);
        form.actButton()->setEnabled(false);
        QTest::keyClick(field, Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(sent.count(), 0);
        form.actButton()->setEnabled(true);
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE(sent.count(), 0);
        QTest::keyClick(field, Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(sent.count(), 1);
        QVERIFY(form.isVisible());
    }

    void aWrappedLabelIsMeasuredAgainWhenItChanges()
    {
        Label label(u"short"_s, Face::Body);
        label.setWordWrap(true);
        const int oneLine = label.heightForWidth(100);
        label.setText(u"many words "_s.repeated(10));
        const int wrapped = label.heightForWidth(100);
        QVERIFY(wrapped > 2 * oneLine);
        QCOMPARE(label.heightForWidth(5000), oneLine);
        label.setContentsMargins(0, 7, 0, 0);
        QCOMPARE(label.heightForWidth(100), wrapped + 7);
        label.setFont(faceFont(Face::Title, QFont::Bold));
        QVERIFY(label.heightForWidth(100) > wrapped + 7);
    }
};

} // namespace tekil::ui

using tekil::ui::PartsTest;
TEKIL_TEST(PartsTest)
#include "parts_test.moc"
