// Rows whose sums stand right, as in the table below them.
#include "ui/pages/inbox/unknown/cause_list.h"

#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/lists/record_pane.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"
#include "ui/toolkit/widgets/theme/icons.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QAbstractButton>
#include <QBoxLayout>
#include <QCoreApplication>
#include <QEvent>
#include <QFontMetrics>
#include <QPainter>
#include <QScrollArea>
#include <QSet>

#include <algorithm>
#include <optional>
#include <utility>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kRow = 28, kShownRows = 2; // always, so that the table below never moves

class CauseRow : public QAbstractButton {
public:
    explicit CauseRow(const QString& key)
    {
        setObjectName(key);
        setCheckable(true);
        setFocusPolicy(Qt::TabFocus);
        setAttribute(Qt::WA_Hover);
        setFixedHeight(px(kRow));
    }
    void setWords(const QString& title, const QString& detail, const AmountSums& money)
    {
        m_title = title;
        m_detail = detail;
        m_sums = money.texts();
        setText(title);
        setAccessibleName(u"%1, %2, %3"_s.arg(title, detail, money.text()));
        setToolTip(plainToolTip(accessibleName()));
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        painter.fillRect(rect(), isChecked() ? t.selection : underMouse() ? t.hover : t.sunken);
        if (isChecked())
            painter.fillRect(QRect(0, 0, px(2), height()), t.ink);
        drawHairline(painter, rect(), Qt::BottomEdge, t.line);
        const int size = px(14), left = px(40);
        const QRect sign(px(16), (height() - size) / 2, size, size);
        if (isChecked()) // a click removes this filter
            drawIcon(painter, sign, Icon::Close, t.ink);
        else
            drawShape(painter, sign, Shape::Unknown, Strength::Subject, t);
        const QFont strong = faceFont(Face::Body, QFont::DemiBold), second = faceFont(Face::Second);
        const QFontMetrics metrics(strong);
        QString sums = m_sums.join(u"  "_s);
        if (metrics.horizontalAdvance(sums) > width() / 2 && m_sums.size() > 1) // the tooltip has them all
            sums = m_sums.front() + u"  +"_s + QString::number(m_sums.size() - 1);
        const int right = width() - px(16) - metrics.horizontalAdvance(sums), baseline = baselineOf(rect());
        const QString title = elideWhole(metrics, m_title, right - left - px(16));
        const int next = left + metrics.horizontalAdvance(title) + px(12);
        painter.setFont(strong);
        painter.setPen(t.ink);
        painter.drawText(QPoint(right, baseline), sums);
        painter.drawText(QPoint(left, baseline), title);
        painter.setFont(second);
        painter.setPen(t.ink2);
        if (next + QFontMetrics(second).horizontalAdvance(m_detail) < right - px(16))
            painter.drawText(QPoint(next, baseline), m_detail);
        if (hasFocus())
            drawRing(painter, rect(), px(2), 0, t.focus);
    }

private:
    QString m_title, m_detail;
    QStringList m_sums;
};

QString whyOf(const Cause& cause)
{
    return cause.provider + u": "_s + payments::reasonWords(cause.reason);
}

// "14:03:20 – 14:14:05"; a day is said only where it is another one.
QString periodOf(const Cause& cause, std::int64_t nowUs)
{
    const QString from = momentText(cause.firstUs, nowUs);
    const QString to = momentText(cause.lastUs, cause.firstUs);
    return to == formatter().shortTime(cause.firstUs) ? from : from + u" – "_s + to;
}

} // namespace

QString causeSentence(const Cause& cause, std::int64_t nowUs)
{
    return whyOf(cause) + u", "_s + periodOf(cause, nowUs);
}

CauseList::CauseList(QWidget* parent)
    : QWidget(parent), m_content(new QWidget), m_column(new QVBoxLayout(m_content)),
      m_area(RecordPane::scrolled(m_content))
{
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    m_column->addStretch(1);
    whole->addWidget(m_area);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    policy.setRetainSizeWhenHidden(true);
    setSizePolicy(policy);
    showRows();
}

void CauseList::setReading(const InboxSummary& reading, std::int64_t nowUs)
{
    const bool isSameDay = formatter().date(std::exchange(m_nowUs, nowUs)) == formatter().date(nowUs);
    if (m_reading == reading && isSameDay)
        return;
    const Cause* held = chosen();
    const std::optional<Cause> was = held ? std::optional(*held) : std::nullopt;
    m_reading = reading;
    // Its key holds its first payment's time: the same outage goes on under another one when that payment has ended.
    if (was && !chosen()) {
        const auto same = std::find_if(m_reading.causes.begin(), m_reading.causes.end(), [&was](const Cause& one) {
            return one.provider == was->provider && one.reason == was->reason && one.firstUs <= was->lastUs
                   && was->firstUs <= one.lastUs;
        });
        if (same != m_reading.causes.end())
            m_key = same->key();
    }
    showRows();
    if (!m_key.isEmpty() && !hasChoice()) { // it has ended, or grown into another one
        m_key.clear();
        Q_EMIT causeChosen();
    }
}

const Cause* CauseList::chosen() const
{
    const auto found = std::find_if(m_reading.causes.begin(), m_reading.causes.end(),
                                    [this](const Cause& cause) { return cause.key() == m_key; });
    return found == m_reading.causes.end() ? nullptr : &*found;
}

void CauseList::clearChoice()
{
    m_key.clear();
    showRows();
}

QAbstractButton* CauseList::rowOf(const QString& key) const
{
    return m_content->findChild<QAbstractButton*>(key);
}

void CauseList::choose(const QString& key, bool checked)
{
    m_key = checked ? key : QString();
    showRows();
    Q_EMIT causeChosen();
}

// A row stays as long as its cause does: a press goes on while payments come and end.
void CauseList::showRows()
{
    QSet<QAbstractButton*> gone;
    for (QAbstractButton* row : m_content->findChildren<QAbstractButton*>())
        gone.insert(row);
    const int place = m_key.isEmpty() || !rowOf(m_key) ? -1 : m_column->indexOf(rowOf(m_key));
    int rows = 0;
    const auto show = [&](const QString& key, const QString& title, const QString& detail, const AmountSums& money) {
        auto* row = static_cast<CauseRow*>(rowOf(key));
        if (!row) {
            row = new CauseRow(key);
            connect(row, &QAbstractButton::clicked, this, [this, key](bool checked) { choose(key, checked); });
        }
        gone.remove(row);
        row->setWords(title, detail, money);
        row->setChecked(key == m_key);
        m_column->insertWidget(rows++, row);
    };
    for (const Cause& cause : m_reading.causes)
        show(cause.key(), whyOf(cause),
             tr("%n operations", nullptr, static_cast<int>(cause.sums.items)) + u" · "_s + periodOf(cause, m_nowUs),
             cause.sums.money);
    if (m_reading.singles.items > 0 || isSinglesChosen()) // a filter must stay visible, even if nothing matches it
        show(kSingles, m_reading.causes.isEmpty() ? tr("No common cause") : tr("Other causes"),
             tr("%n to review individually", nullptr, static_cast<int>(m_reading.singles.items)),
             m_reading.singles.money);
    for (QAbstractButton* row : std::as_const(gone)) { // one of them may be handling a click
        row->setParent(nullptr);
        row->deleteLater();
    }
    if (QAbstractButton* row = m_key.isEmpty() ? nullptr : rowOf(m_key); row && m_column->indexOf(row) != place)
        QMetaObject::invokeMethod(row, [this, row] { scrollTo(row); }, Qt::QueuedConnection);
    setFixedHeight(kShownRows * px(kRow));
    setVisible(rows > 0);
    setAccessibleName(tr("Causes"));
}

// Larger causes may have pushed the chosen one out of view.
void CauseList::scrollTo(const QAbstractButton* row)
{
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    m_area->ensureVisible(0, row->geometry().center().y(), 0, row->height() / 2);
}

} // namespace tekil::ui::inbox
