// The Overview's state machine, without a database.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_contrast.h"
#include "tests/support/ui_misread.h"
#include "ui/records/overview/overview_words.h"
#include "ui/widgets/tables/record_model.h"

#include <QAbstractButton>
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

overview::Reading readingWith(PaymentState state)
{
    overview::Reading reading;
    for (const Amount& sum : kOutage)
        reading.counts.append({state, sum.currency, sum.exponent, 7, sum.minor});
    return reading;
}

} // namespace

class FlowDiagramTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theFlowKeepsItsBoxesAndShowsEverySumDuringAnOutage()
    {
        for (const QSize size : {QSize(800, 320), QSize(1200, 560)}) {
            FlowDiagram diagram;
            diagram.resize(size);
            diagram.show();
            const auto boxes = [&diagram] {
                return std::pair(diagram.node(u"Processing"_s)->geometry(), diagram.node(u"Unknown"_s)->geometry());
            };
            diagram.setFace(overview::flowFaceOf(readingWith(PaymentState::Completed), 0));
            const auto calm = boxes();
            diagram.setFace(overview::flowFaceOf(readingWith(PaymentState::Unknown), 0));
            QCOMPARE(boxes(), calm);
            QVERIFY(calm.second.left() - calm.first.right() >= px(32));
            QVERIFY(diagram.node(u"Failed"_s)->x() - calm.second.right() >= px(32));
            QCOMPARE(missingFrom(*diagram.node(u"Unknown"_s), kOutageSums), QStringList());
            QCOMPARE(misreadTexts(diagram), QStringList());
        }
    }
};

TEKIL_TEST(FlowDiagramTest)

#include "flow_diagram_test.moc"
