// The Overview's state machine, without a database.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_contrast.h"
#include "tests/support/ui_misread.h"
#include "ui/records/overview/overview_words.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/widgets/diagrams/flow_diagram.h"

#include <QAbstractButton>
#include <QTest>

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

// `counts` are those of these paths, in this order.
overview::Reading readingOf(const QVector<std::int64_t>& counts)
{
    const QStringList paths = u"completed failed replay in_progress invoice_paid mismatch held_completed held_failed "
                              u"unknown_completed unknown_failed"_s.split(u' ');
    overview::Reading reading;
    for (qsizetype i = 0; i < counts.size(); ++i)
        reading.paths.append({paths.at(i), {}, counts.at(i)});
    return reading;
}

QStringList overlapsIn(const FlowDiagram& diagram)
{
    QVector<QRect> places = diagram.places().boxes.values() << diagram.places().duplicatesTitle;
    for (const FlowBand& band : diagram.places().bands)
        if (!band.label.isEmpty())
            places << band.label;
    QStringList overlaps;
    for (qsizetype i = 0; i < places.size(); ++i) {
        if (!diagram.rect().contains(places.at(i)))
            overlaps << u"%1 is outside"_s.arg(i);
        for (qsizetype other = 0; other < i; ++other)
            if (places.at(i).intersects(places.at(other)))
                overlaps << u"%1 covers %2"_s.arg(i).arg(other);
    }
    return overlaps;
}

} // namespace

class FlowDiagramTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { setLanguage(Language::English); }

    void itFillsAnySizeAndStaysLegible_data()
    {
        QTest::addColumn<QVector<std::int64_t>>("counts");
        QTest::newRow("20 requests") << QVector<std::int64_t>{8, 2, 2, 1, 1, 1, 2, 1, 1, 1};
        QTest::newRow("20 million") << QVector<std::int64_t>{15'800'000, 1'400'000, 1'500'000, 500'000, 25'000,
                                                             8,          700'000,   60'000,    16'000,  3'000};
        QTest::newRow("a retry storm") << QVector<std::int64_t>{130, 9, 2'200, 900};
        QTest::newRow("an outage") << QVector<std::int64_t>{10, 400, 30, 0, 0, 0, 0, 0, 900, 700};
    }
    void itFillsAnySizeAndStaysLegible()
    {
        QFETCH(QVector<std::int64_t>, counts);
        for (const Language language : {Language::English, Language::Turkish})
            for (const QSize size :
                 {QSize(740, 272), QSize(906, 300), QSize(906, 372), QSize(1'350, 600), QSize(2'000, 400)}) {
                setLanguage(language);
                FlowDiagram diagram;
                diagram.setFace(overview::flowFaceOf(readingOf(counts)));
                diagram.resize(size);
                diagram.show();
                const QByteArray where = QByteArray::number(size.width()) + 'x' + QByteArray::number(size.height());
                QVERIFY2(overlapsIn(diagram).isEmpty(),
                         (where + ' ' + overlapsIn(diagram).join(u',').toUtf8()).constData());
                QCOMPARE(misreadTexts(diagram), QStringList());
                QRect drawn;
                for (const QRect& box : diagram.places().boxes)
                    drawn |= box;
                QVERIFY2(drawn.width() > size.width() * 0.98 && drawn.height() > size.height() * 0.85,
                         where.constData());
            }
    }

    void aBandIsAsWideAsTheSquareRootOfItsCount()
    {
        const FlowLayout layout = flowLayoutOf(overview::flowFaceOf(readingOf({40'000, 10'000, 1})), {900, 360});
        const auto widthOf = [&layout](FlowNode from, FlowNode to) {
            return std::ranges::find(layout.bands, FlowEdge(from, to), &FlowBand::edge)->width;
        };
        QCOMPARE(widthOf(FlowNode::Processing, FlowNode::Completed),
                 2 * widthOf(FlowNode::Processing, FlowNode::Failed));
        QVERIFY(widthOf(FlowNode::Processing, FlowNode::Completed) > 40);
        QCOMPARE(widthOf(FlowNode::Requests, FlowNode::Replayed), 2);
    }

    void idleBranchesFold()
    {
        FlowDiagram diagram;
        diagram.resize(906, 372);
        diagram.show();
        const auto shown = [&diagram] {
            QStringList texts;
            for (const QAbstractButton* box : diagram.findChildren<QAbstractButton*>())
                if (box->isVisible())
                    texts << box->text() + (box->height() < 48 ? u""_s : u"…"_s);
            return texts.join(u'|');
        };
        diagram.setFace(overview::flowFaceOf(readingOf({20})));
        QCOMPARE(shown(), u"Requests…|Processing 0…|Unknown 0|Completed…|Failed 0"_s);
        diagram.setFace(overview::flowFaceOf(readingOf({20, 1, 0, 3, 0, 0, 1, 0, 1})));
        QCOMPARE(shown(),
                 u"Requests…|Processing 0…|409 in progress 3|Checkouts and holds 0|Unknown 0…|Completed…|Failed…"_s);
        QCOMPARE(diagram.node(FlowNode::Requests)->accessibleDescription(),
                 u"23 to Processing, 3 to 409 in progress"_s);
    }

    void anOutageShowsEverySum()
    {
        overview::Reading reading = readingOf({100, 5});
        for (const Amount& sum : kOutage)
            reading.open.append({u"unknown"_s, u"bank"_s, 7, sum});
        for (const QSize size : {QSize(906, 372), QSize(1'200, 560)}) {
            FlowDiagram diagram;
            diagram.setFace(overview::flowFaceOf(reading));
            diagram.resize(size);
            diagram.show();
            QCOMPARE(missingFrom(*diagram.node(FlowNode::Unknown), kOutageSums), QStringList());
            QCOMPARE(overlapsIn(diagram), QStringList());
        }
    }
};

TEKIL_TEST(FlowDiagramTest)

#include "flow_diagram_test.moc"
