// Figures in ink; only the share bars carry the hue of Unknown, and a triangle stands where the limit is passed.
#include "ui/recovery/risk_line.h"

#include "ui/widgets/text/figures.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/theme/state_shape.h"
#include "ui/widgets/theme/theme.h"

#include <QAbstractButton>
#include <QCoreApplication>
#include <QEvent>
#include <QFontMetrics>
#include <QPainter>

#include <algorithm>
#include <utility>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

const QString kNotKnown = u"–"_s;
constexpr int kFirst = 248, kPad = 16;           // the sum's own place, where there is room
constexpr int kCell = 120, kCellPad = 12, kSum = 104;

QFont plain()
{
    return faceFont(Face::Second);
}

QFont strong()
{
    return faceFont(Face::Second, QFont::DemiBold);
}

// In a fixed number of lines, so that the table below does not move. The tooltip has any sums that do not fit.
void paintSums(QPainter& painter, const QStringList& sums, QPoint baseline, int room, int lines)
{
    const Face face = sums.size() > 1 ? Face::Small : Face::Second;
    for (const QString& line : wrapSums(sums, face, room, lines)) {
        painter.setFont(fontWithRoom(face, QFont::Normal, room, line));
        painter.drawText(baseline, line);
        baseline.ry() += px(14);
    }
}

class AgeCell : public QAbstractButton {
public:
    AgeCell(int age, QWidget* parent) : QAbstractButton(parent), m_age(age)
    {
        setCheckable(true);
        setFocusPolicy(Qt::TabFocus);
        setAttribute(Qt::WA_Hover);
    }
    void setReading(const UnknownReading& reading)
    {
        m_sums = reading.ages.at(static_cast<std::size_t>(m_age));
        m_of = reading.all.payments;
        m_figure = reading.isRead ? formatter().count(m_sums.payments) : kNotKnown;
        setText(ageWord(m_age));
        setToolTip(m_sums.money.texts().join(u'\n'));
        setAccessibleName(reading.isRead
                              ? RiskLine::tr("%1: %n payments, %2", nullptr, static_cast<int>(m_sums.payments))
                                    .arg(ageWord(m_age), m_sums.money.text())
                              : RiskLine::tr("%1: not available").arg(ageWord(m_age)));
        update();
    }
    int neededWidth() const
    {
        int widest = QFontMetrics(strong()).horizontalAdvance(text()) + (isOver() ? px(20) : 0);
        for (const QString& sum : m_sums.money.texts())
            widest = std::max(widest, QFontMetrics(plain()).horizontalAdvance(sum));
        return widest + 2 * px(kCellPad);
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        if (isChecked())
            painter.fillRect(rect(), t.selection);
        else if (underMouse())
            painter.fillRect(rect(), t.hover);
        drawHairline(painter, rect(), Qt::LeftEdge, t.line);
        const int left = px(kCellPad), room = width() - 2 * left;
        write(painter, isOver() ? strong() : plain(), isOver() ? t.ink : t.ink2, left, px(5), px(20), text());
        if (isOver())
            paintLimit(painter, left + QFontMetrics(strong()).horizontalAdvance(text()) + px(6), t);
        write(painter, faceFont(Face::Figure, QFont::DemiBold), m_sums.payments > 0 ? t.ink : t.ink3, left, px(23),
              px(28), m_figure);
        painter.setPen(t.ink2);
        paintSums(painter, m_sums.money.texts(), {left, px(62)}, room, 4);
        const QRect bar(left, height() - px(9), room, px(4));
        painter.fillRect(bar, t.line);
        if (m_of > 0 && m_sums.payments > 0)
            painter.fillRect(
                QRect(bar.topLeft(),
                      QSize(std::max(px(3), static_cast<int>(room * m_sums.payments / m_of)), bar.height())),
                t.current ? t.unknown : t.quiet);
        if (hasFocus())
            drawRing(painter, rect().adjusted(1, 1, 0, -1), px(2), px(3), t.focus);
    }

private:
    bool isOver() const { return m_age == kAges - 1 && m_sums.payments > 0; }
    // The triangle says it alone where there is no room.
    void paintLimit(QPainter& painter, int x, const Tokens& t) const
    {
        drawShape(painter, QRect(x, px(8), px(14), px(14)), Shape::Warning, Strength::Subject, t);
        const QString limit = RiskLine::tr("over the limit");
        if (x + px(20) + QFontMetrics(plain()).horizontalAdvance(limit) <= width())
            write(painter, plain(), t.ink2, x + px(20), px(5), px(20), limit);
    }
    static void write(QPainter& painter, const QFont& font, const QColor& color, int x, int top, int height,
                      const QString& text)
    {
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QPoint(x, top + height - 1 - (height - QFontMetrics(font).capHeight()) / 2), text);
    }

    int m_age;
    Sums m_sums;
    std::int64_t m_of = 0;
    QString m_figure;
};

AgeCell* cellOf(QAbstractButton* button)
{
    return static_cast<AgeCell*>(button);
}

} // namespace

QString ageWord(int age)
{
    switch (age) {
    case 0: return RiskLine::tr("Under 5 min");
    case 1: return RiskLine::tr("5 to 30 min");
    case 2: return RiskLine::tr("30 min to 2 h");
    case 3: return RiskLine::tr("2 to 24 h");
    default: return RiskLine::tr("Over 24 h");
    }
}

RiskLine::RiskLine(QWidget* parent) : QWidget(parent)
{
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    for (int age = 0; age < kAges; ++age) {
        auto* cell = new AgeCell(age, this);
        connect(cell, &QAbstractButton::clicked, this, [this, age](bool checked) {
            m_chosen = checked ? std::optional(age) : std::nullopt;
            for (int i = 0; i < m_cells.size(); ++i)
                m_cells.at(i)->setChecked(m_chosen == i);
            Q_EMIT ageChosen();
        });
        m_cells << cell;
    }
    retranslate();
}

void RiskLine::retranslate()
{
    setAccessibleName(tr("Amount at risk"));
    setReading(m_reading);
}

void RiskLine::setReading(const UnknownReading& reading)
{
    m_reading = reading;
    for (QAbstractButton* cell : std::as_const(m_cells))
        cellOf(cell)->setReading(reading);
    setAccessibleDescription(reading.all.money.text());
    setToolTip(reading.all.money.texts().join(u'\n'));
    updateGeometry();
    arrange();
    update();
}

void RiskLine::clearChoice()
{
    m_chosen.reset();
    for (QAbstractButton* cell : std::as_const(m_cells))
        cell->setChecked(false);
}

QSize RiskLine::sizeHint() const
{
    const int width = std::max(this->width(), px(560));
    return {width, heightForWidth(width)};
}

int RiskLine::heightForWidth(int width) const
{
    return placesIn(width).height;
}

QString RiskLine::figure() const
{
    const AmountSums& money = m_reading.all.money;
    if (!money.amounts().isEmpty())
        return formatter().amount(money.amounts().front().minor, money.amounts().front().exponent);
    return m_reading.isRead && money.isWhole() ? u"0"_s : kNotKnown;
}

// Ages stand beside the sum. Where the figures are too long for that they stand below it, and wrap.
RiskLine::Places RiskLine::placesIn(int width) const
{
    int needed = px(80);
    for (QAbstractButton* cell : m_cells)
        needed = std::max(needed, cellOf(cell)->neededWidth());
    const QString currency = m_reading.all.money.amounts().isEmpty() ? QString()
                                                                     : m_reading.all.money.amounts().front().currency;
    const int sum = 2 * px(kPad) + px(6)
                    + QFontMetrics(faceFont(Face::Sum, QFont::DemiBold)).horizontalAdvance(figure())
                    + QFontMetrics(faceFont(Face::Body)).horizontalAdvance(currency);
    const int first = std::max(sum, std::min(px(kFirst), width / 4));
    const bool beside = first + kAges * needed <= width;
    const int columns = beside ? kAges : std::clamp(width / needed, 1, kAges), rows = (kAges + columns - 1) / columns;
    const int left = beside ? first : 0, each = (width - left) / columns;
    Places places;
    places.sum = QRect(0, 0, beside ? first : width, px(kSum));
    const int high = px(kCell);
    const int top = beside ? 0 : places.sum.height();
    for (int age = 0; age < kAges; ++age)
        places.cells << QRect(left + age % columns * each, top + age / columns * high, each, high);
    places.height = top + rows * high;
    return places;
}

void RiskLine::arrange()
{
    const Places places = placesIn(width());
    for (int age = 0; age < m_cells.size(); ++age)
        m_cells.at(age)->setGeometry(places.cells.at(age).adjusted(0, 1, 0, -1));
}

void RiskLine::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

void RiskLine::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::ApplicationFontChange)
        arrange();
}

void RiskLine::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    drawHairline(painter, rect(), Qt::TopEdge, t.line);
    drawHairline(painter, rect(), Qt::BottomEdge, t.line);
    const Places places = placesIn(width());
    for (const QRect& cell : places.cells)
        drawHairline(painter, cell, Qt::TopEdge, t.line);
    const int left = px(kPad);
    painter.setFont(plain());
    painter.setPen(t.ink2);
    painter.drawText(QPoint(left, px(20)), tr("Amount at risk"));
    const QFont sum = faceFont(Face::Sum, QFont::DemiBold);
    painter.setFont(sum);
    painter.setPen(t.ink);
    painter.drawText(QPoint(left, px(49)), figure());
    const QVector<Amount>& amounts = m_reading.all.money.amounts();
    painter.setFont(faceFont(Face::Body));
    painter.setPen(t.ink3);
    if (!amounts.isEmpty())
        painter.drawText(QPoint(left + QFontMetrics(sum).horizontalAdvance(figure()) + px(6), px(49)),
                         amounts.front().currency);
    painter.setPen(t.ink2);
    paintSums(painter, m_reading.all.money.texts().mid(amounts.isEmpty() ? 0 : 1), {left, px(68)},
              places.sum.width() - 2 * left, 3);
}

} // namespace tekil::ui::recovery
