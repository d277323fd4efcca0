// Rows of wrapped text, joined by a line; idle stretches are one pill that opens.
#include "ui/widgets/diagrams/timeline.h"

#include "ui/widgets/text/format.h"
#include "ui/widgets/text/language_change.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QCoreApplication>
#include <QEvent>
#include <QFontMetricsF>
#include <QPainter>
#include <QResizeEvent>
#include <QTextLayout>

#include <algorithm>
#include <utility>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Idle events are folded where they last or crowd; a second with two of them hides nothing worth hiding.
constexpr std::int64_t kLongIdleUs = 60'000'000;
constexpr int kManyIdle = 6;

int timeWidth()
{
    return QFontMetrics(faceFont(Face::Second)).horizontalAdvance(u"00:00:00.000"_s) + px(4);
}

// Breaks at spaces, and inside an id or key that is wider than a line.
QStringList wrapped(const QString& text, int width)
{
    if (text.isEmpty())
        return {};
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    QTextLayout layout(text.simplified(), faceFont(Face::Second));
    layout.setTextOption(option);
    QStringList lines;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(std::max(width, px(40)));
        lines << layout.text().mid(line.textStart(), line.textLength()).trimmed();
    }
    layout.endLayout();
    return lines;
}

class EventRow : public QWidget {
public:
    EventRow(const TimelineEvent& event, bool first, bool last) : m_event(event), m_first(first), m_last(last)
    {
        QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
        policy.setHeightForWidth(true);
        setSizePolicy(policy);
        const QString time = formatter().timeOfDay(event.atUs);
        setAccessibleName(u"%1 %2 %3"_s.arg(time, event.text, event.note).trimmed());
        setAccessibleDescription(event.details);
        setToolTip(formatter().full(event.atUs));
    }
    QSize sizeHint() const override { return {px(200), px(20)}; }
    int heightForWidth(int width) const override
    {
        const Lines lines = linesFor(width);
        return px(20) * std::max(1, static_cast<int>(lines.text.size() + lines.details.size()));
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        int baseline = baselineOf(QRect(0, 0, width(), px(20)));
        painter.setFont(faceFont(Face::Second));
        painter.setPen(t.ink3);
        painter.drawText(QPoint(0, baseline), formatter().timeOfDay(m_event.atUs));

        const int size = px(14);
        const QRect sign(timeWidth() + px(6), (px(20) - size) / 2, size, size);
        paintLine(painter, sign, t);
        paintSign(painter, sign, t);

        const Lines lines = linesFor(width());
        painter.drawText(QPoint(width() - painter.fontMetrics().horizontalAdvance(lines.note), baseline), lines.note);
        const auto draw = [&](const QStringList& texts, const QColor& color) {
            painter.setPen(color);
            for (const QString& text : texts) {
                painter.drawText(QPoint(textLeft(), baseline), text);
                baseline += px(20);
            }
        };
        draw(lines.text, m_event.state ? wordColorOf(*m_event.state, Strength::Subject, t) : t.ink);
        draw(lines.details, t.ink3);
    }

private:
    struct Lines {
        QString note;
        QStringList text, details;
    };
    static int textLeft() { return timeWidth() + px(27); }
    // A note that would crowd the text moves below it.
    Lines linesFor(int width) const
    {
        const QFontMetrics metrics(faceFont(Face::Second));
        const int room = width - textLeft();
        const int note = m_event.note.isEmpty() ? 0 : metrics.horizontalAdvance(m_event.note) + px(8);
        if (note <= room / 3 || note + metrics.horizontalAdvance(m_event.text) < room)
            return {m_event.note, wrapped(m_event.text, room - note), wrapped(m_event.details, room)};
        return {{}, wrapped(m_event.text, room), wrapped(m_event.note, room) + wrapped(m_event.details, room)};
    }
    void paintLine(QPainter& painter, const QRect& sign, const Tokens& t) const
    {
        const int x = sign.center().x();
        const int gap = m_event.state || m_event.icon != Icon::None ? px(8) : px(4);
        if (!m_first)
            drawHairline(painter, QRectF(x, 0, 1, px(10) - gap), Qt::LeftEdge, t.control);
        if (!m_last)
            drawHairline(painter, QRectF(x, px(10) + gap, 1, height() - px(10) - gap), Qt::LeftEdge, t.control);
    }
    void paintSign(QPainter& painter, const QRect& sign, const Tokens& t) const
    {
        if (m_event.state)
            return drawShape(painter, sign, *m_event.state, Strength::Subject, t);
        if (m_event.icon != Icon::None)
            return drawIcon(painter, sign, m_event.icon, t.ink2);
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(t.control, 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(QPointF(sign.center().x() + 0.5, px(10)), px(3), px(3));
        painter.restore();
    }

    TimelineEvent m_event;
    bool m_first, m_last;
};

class FoldPill : public QAbstractButton {
public:
    explicit FoldPill(const QString& words)
    {
        setText(words);
        setFocusPolicy(Qt::TabFocus);
        setFixedHeight(px(24));
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
        setAccessibleName(words);
    }
    QSize sizeHint() const override
    {
        return {QFontMetrics(faceFont(Face::Second)).horizontalAdvance(text()) + px(36), px(24)};
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const QRectF pill = QRectF(rect()).adjusted(0.5, 3.5, -0.5, -3.5);
        painter.setPen(QPen(t.line, 1));
        painter.setBrush(underMouse() ? t.hover : t.sunken);
        painter.drawRoundedRect(pill, px(4), px(4));
        drawIcon(painter, QRectF(px(6), (height() - px(12)) / 2.0, px(12), px(12)), Icon::ChevronRight, t.ink2);
        painter.setFont(faceFont(Face::Second));
        painter.setPen(t.ink2);
        painter.drawText(QPoint(px(24), baselineOf(rect())), text());
        if (hasFocus())
            drawRing(painter, rect(), px(2), px(4), t.focus);
    }
};

// The pill in the column of the words, on a dotted piece of the line.
class FoldRow : public QWidget {
public:
    explicit FoldRow(FoldPill* pill)
    {
        auto* row = new QHBoxLayout(this);
        row->setContentsMargins(timeWidth() + px(6) + px(14) + px(6), 0, 0, 0);
        row->addWidget(pill);
        row->addStretch(1);
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        const int x = timeWidth() + px(6) + px(14) / 2 - 1;
        for (int y = 0; y < height(); y += px(4))
            drawHairline(painter, QRectF(x, y, 1, px(2)), Qt::LeftEdge, t.control);
    }
};

// Times say no day: it stands above the first of each.
class DayRow : public Label {
public:
    explicit DayRow(const QString& day) : Label(day, Face::Second, QFont::DemiBold, Ink::Second)
    {
        setFixedHeight(px(20));
    }
};

// Title at the left, chips at the right of its line; where they have no room there, in lines of their own below it.
class HeadRow : public QWidget {
public:
    HeadRow()
    {
        QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Minimum); // higher where it is narrower
        policy.setHeightForWidth(true);
        setSizePolicy(policy);
    }
    QSize sizeHint() const override { return {px(200), heightForWidth(std::max(width(), px(200)))}; }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return arrange(width, false); }

protected:
    void resizeEvent(QResizeEvent* event) override
    {
        if (event->oldSize().width() != width())
            updateGeometry();
        arrange(width(), true);
    }
    bool event(QEvent* event) override
    {
        if (event->type() == QEvent::LayoutRequest) { // a chip or the title has another size
            updateGeometry();
            arrange(width(), true);
        }
        return QWidget::event(event);
    }

private:
    int arrange(int width, bool moves) const
    {
        const int line = px(28), gap = px(6);
        const auto* title = findChild<Label*>();
        const auto chips = findChildren<Chip*>(QString(), Qt::FindDirectChildrenOnly);
        int all = title->sizeHint().width() + px(8);
        for (const Chip* chip : chips)
            all += chip->sizeHint().width() + gap;
        const bool beside = all - gap <= width;
        int x = beside ? width - all + gap + title->sizeHint().width() + px(8) : 0, y = beside ? 0 : line;
        const auto put = [&](const QWidget* widget, int left, int top) {
            if (moves)
                const_cast<QWidget*>(widget)->setGeometry(left, top + (line - widget->sizeHint().height()) / 2,
                                                          widget->sizeHint().width(), widget->sizeHint().height());
        };
        put(title, 0, 0);
        for (const Chip* chip : chips) {
            const int wide = chip->sizeHint().width();
            if (x > 0 && x + wide > width) {
                x = 0;
                y += line;
            }
            put(chip, x, y);
            x += wide + gap;
        }
        return y + line;
    }
};

} // namespace

Timeline::Timeline(QWidget* parent)
    : QWidget(parent), m_rows(new QVBoxLayout), m_chips(new HeadRow), m_title(new Label({}, Face::Body, QFont::Bold))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(8));
    m_title->setParent(m_chips);
    column->addWidget(m_chips);
    m_rows->setSpacing(0);
    column->addLayout(m_rows);
    m_title->setText(tr("Timeline"));
    onLanguageChange(this, [this] {
        m_title->setText(tr("Timeline"));
        if (!m_groups.isEmpty())
            setGroups(m_groups);
        rebuild();
    });
}

void Timeline::setGroups(const QVector<TimelineGroup>& groups)
{
    m_groups = groups;
    qDeleteAll(m_chips->findChildren<Chip*>(QString(), Qt::FindDirectChildrenOnly));
    delete m_chips->findChild<QButtonGroup*>();
    auto* only = new QButtonGroup(m_chips);
    QVector<TimelineGroup> all{{QString(), tr("All")}};
    all += groups;
    for (const TimelineGroup& group : all) {
        auto* chip = new Chip(group.word, m_chips);
        only->addButton(chip);
        chip->setChecked(group.id == m_group);
        chip->show();
        connect(chip, &Chip::clicked, this, [this, id = group.id] { choose(id); });
    }
    QCoreApplication::postEvent(m_chips, new QEvent(QEvent::LayoutRequest));
}

void Timeline::setEvents(const QVector<TimelineEvent>& events)
{
    m_events = events;
    rebuild();
}

void Timeline::choose(const QString& group)
{
    m_group = group;
    rebuild();
}

void Timeline::rebuild()
{
    while (QLayoutItem* item = m_rows->takeAt(0)) {
        if (item->widget())
            item->widget()->deleteLater(); // a pill that was just pressed is among them
        delete item;
    }
    QVector<TimelineEvent> shown;
    for (const TimelineEvent& event : m_events)
        if (m_group.isEmpty() || event.group == m_group)
            shown << event;
    QString day;
    const auto dayOf = [&shown](qsizetype at) { return formatter().date(shown.at(at).atUs); };
    const auto add = [&](qsizetype at, QWidget* row) {
        if (std::exchange(day, dayOf(at)) != dayOf(at))
            m_rows->addWidget(new DayRow(formatter().dayName(shown.at(at).atUs)));
        m_rows->addWidget(row);
    };
    for (int at = 0; at < shown.size();) {
        int end = at;
        while (end < shown.size() && shown.at(end).idle)
            ++end;
        const bool worthFolding = end - at >= kManyIdle
                                  || (end - at >= 2 && shown.at(end - 1).atUs - shown.at(at).atUs >= kLongIdleUs);
        if (!worthFolding || m_unfolded.contains(shown.at(at).atUs)) {
            const int until = std::max(end, at + 1);
            for (; at < until; ++at)
                add(at, new EventRow(shown.at(at), at == 0 || dayOf(at - 1) != dayOf(at),
                                     at + 1 == shown.size() || dayOf(at + 1) != dayOf(at)));
            continue;
        }
        const std::int64_t key = shown.at(at).atUs;
        const QString idle = formatter().age(shown.at(end - 1).atUs - key);
        auto* pill = new FoldPill(tr("%1 idle, %n events collapsed", "how long, how many", end - at).arg(idle));
        add(at, new FoldRow(pill));
        connect(pill, &QAbstractButton::clicked, this, [this, key] {
            m_unfolded.insert(key);
            rebuild();
        });
        at = end;
    }
}

} // namespace tekil::ui
