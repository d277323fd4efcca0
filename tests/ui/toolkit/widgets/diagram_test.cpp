// The diagrams and tiles with long times and many currencies.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_contrast.h"
#include "tests/support/ui_misread.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/inbox/unknown/cause_list.h"
#include "ui/toolkit/widgets/diagrams/state_diagram.h"
#include "ui/toolkit/widgets/text/figures.h"

#include <QAbstractButton>
#include <QGridLayout>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

const QVector<Amount> kOutage{
    {1'778'430, 2, u"TRY"_s}, {120'050, 2, u"EUR"_s}, {48'200, 0, u"JPY"_s}, {107'525, 3, u"KWD"_s}};
const QStringList kOutageSums{u"17,784.30"_s, u"1,200.50 EUR"_s, u"48,200 JPY"_s, u"107.525 KWD"_s};

// Those of `wanted` that are not painted whole and inside the widget.
QStringList missingFrom(QWidget& widget, QStringList wanted)
{
    for (const PaintedText& painted : textsPaintedBy(widget))
        if (QRectF(widget.rect()).contains(painted.letters))
            wanted.removeIf([&painted](const QString& text) { return painted.text.contains(text); });
    return wanted;
}

StateWay wayThrough(const QVector<PaymentState>& states, const QString& time)
{
    StateWay way;
    for (const PaymentState state : states)
        way.steps.append({state, u"20:45:19.775"_s, way.steps.isEmpty() ? QString() : time});
    return way;
}

} // namespace

class DiagramTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyPathShowsItsTimesWholeAndClearOfNodes()
    {
        using S = PaymentState;
        const QVector<QVector<S>> paths{{S::Processing, S::Completed},
                                        {S::Processing, S::Failed},
                                        {S::Processing, S::Unknown},
                                        {S::Processing, S::Unknown, S::Completed},
                                        {S::Processing, S::Unknown, S::Failed}};
        QWidget sheet;
        auto* grid = new QGridLayout(&sheet);
        for (const QVector<S>& path : paths)
            for (const QString& time : {u"41.912 s"_s, u"14 min 44 s"_s}) {
                auto* diagram = new StateDiagram;
                diagram->setFixedWidth(grid->count() % 2 == 0 ? 440 : 368);
                diagram->setWay(wayThrough(path, time));
                grid->addWidget(diagram, grid->count() / 2, grid->count() % 2);
                sheet.show();
                sheet.adjustSize();
                QCOMPARE(misreadTexts(*diagram), QStringList());
                int times = 0;
                for (const PaintedText& painted : textsPaintedBy(*diagram))
                    if (painted.text == time && QRectF(diagram->rect()).contains(painted.letters))
                        ++times;
                QCOMPARE(times, path.size() - 1);
            }
        shootScreens(sheet, u"state-diagrams"_s);
    }

    void theArrowOfADeclineStartsAtProcessing()
    {
        StateDiagram diagram;
        diagram.setWay(wayThrough({PaymentState::Processing, PaymentState::Failed}, u"131 ms"_s));
        diagram.resize(440, diagram.sizeHint().height());
        diagram.show();
        const QImage image = imageOf(diagram);
        // One column of ink leads from the node's lower border to the bend.
        int longest = 0;
        for (int x = px(10); x < px(100); ++x) {
            int y = px(82);
            while (image.pixelColor(x, y).lightness() < 128)
                ++y;
            longest = std::max(longest, y - px(82));
        }
        QVERIFY(longest >= px(20));
    }

    void theAmountAtRiskHasOneSumPerCurrency()
    {
        inbox::InboxSummary summary;
        summary.isRead = true;
        summary.causes = {{u"bank"_s, u"timeout"_s, 1, 2, {4, {}}}};
        for (const Amount& sum : kOutage)
            summary.causes.front().sums.money.add(sum);
        inbox::CauseList causes;
        causes.setReading(summary, 3);
        causes.resize(1'160, causes.height());
        causes.show();
        QWidget& row = *causes.rowOf(summary.causes.front().key());
        QCOMPARE(missingFrom(row, kOutageSums), QStringList());
        QCOMPARE(misreadTexts(row), QStringList());
    }

    void sumsThatFindNoPlaceAreCounted()
    {
        QCOMPARE(wrapSums(kOutageSums, Face::Small, 1, 3),
                 (QStringList{u"17,784.30"_s, u"1,200.50 EUR"_s, u"+2 more"_s}));
        QCOMPARE(wrapSums(kOutageSums, Face::Small, 1'000, 1).size(), 1);
    }
};

TEKIL_TEST(DiagramTest)

#include "diagram_test.moc"
