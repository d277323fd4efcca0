// Asks by itself every five seconds and when something changed, over the inspector's connection.
#include "ui/shell/alarm_strip.h"

#include "ui/shell/alarm_notifier.h"
#include "ui/shell/resume_dialog.h"
#include "ui/shell/shelve_dialog.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QAccessible>
#include <QApplication>
#include <QBoxLayout>
#include <QMenu>
#include <QPainter>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kEveryMs = 5'000;

QFont titleFont()
{
    return faceFont(Face::Second, QFont::Bold);
}

} // namespace

AlarmLine::AlarmLine(QWidget* parent) : QAbstractButton(parent)
{
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
}

void AlarmLine::setWords(Shape shape, const QString& title, const QString& advice, const QString& detail)
{
    const QString whole = advice + u" · "_s + detail;
    if (shape == m_shape && title == text() && whole == m_detail)
        return;
    m_shape = shape;
    m_advice = advice;
    m_detail = whole;
    setText(title);
    setAccessibleName(tr("%1: %2", "how urgent, the alarm").arg(wordOf(shape), title));
    setAccessibleDescription(whole);
    setToolTip(title + u'\n' + whole);
    updateGeometry();
    update();
}

int AlarmLine::titleWidth() const
{
    return px(4) + px(16) + px(6) + QFontMetrics(titleFont()).horizontalAdvance(text()) + px(6);
}

QSize AlarmLine::sizeHint() const
{
    const int detail = m_detail.isEmpty() ? 0
                                          : px(12) + QFontMetrics(faceFont(Face::Second)).horizontalAdvance(m_detail);
    return {std::max(titleWidth() + detail, minimumSizeHint().width()), px(31)};
}

QSize AlarmLine::minimumSizeHint() const
{
    return {std::max(titleWidth(), px(32) + QFontMetrics(faceFont(Face::Small)).horizontalAdvance(m_advice)), px(31)};
}

void AlarmLine::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (underMouse() || isDown()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(isDown() ? t.lineStrong : t.hover);
        painter.drawRoundedRect(rect(), px(4), px(4));
    }
    const int size = px(16);
    drawShape(painter, QRect(px(4), (height() - size) / 2, size, size), m_shape, Strength::Subject, t);
    const int left = px(4) + size + px(6), beside = titleWidth() + px(2);
    const bool isStacked = beside + QFontMetrics(faceFont(Face::Second)).horizontalAdvance(m_detail) > width() - px(4);
    painter.setFont(titleFont());
    painter.setPen(t.ink);
    painter.drawText(QPoint(left, isStacked ? px(13) : baselineOf(rect())), text());
    painter.setFont(faceFont(isStacked ? Face::Small : Face::Second));
    painter.setPen(t.ink2);
    const QPoint start = isStacked ? QPoint(left, px(27)) : QPoint(beside, baselineOf(rect()));
    QString shown = m_detail; // without the details that do not fit whole
    while (shown.size() > m_advice.size()
           && start.x() + painter.fontMetrics().horizontalAdvance(shown) > width() - px(4))
        shown.truncate(shown.lastIndexOf(u" · "_s));
    painter.drawText(start, shown);
    if (hasFocus())
        drawRing(painter, rect(), px(2), px(4), t.focus);
}

AlarmStrip::AlarmStrip(Session* session, QWidget* parent)
    : QWidget(parent), m_session(session), m_isCompact(!whyNot(session->facts().role, u"operations"_s).isEmpty()),
      m_title(new Label({}, Face::Second, QFont::Bold)),
      m_none(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_said(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_shelve(new Button({})),
      m_resume(new Button({})), m_all(new Button({})), m_menu(new QMenu(this))
{
    setFixedHeight(px(m_isCompact ? 26 : 33));
    if (m_isCompact)
        setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(px(16), 1, px(12), 0);
    row->setSpacing(px(8));
    row->addWidget(m_title);
    row->addWidget(m_none);
    for (std::size_t i = 0; i < m_slots.size(); ++i) {
        m_slots.at(i) = {new AlarmLine(this), new Button({})};
        row->addWidget(m_slots.at(i).line);
        row->addWidget(m_slots.at(i).acknowledge);
        connect(m_slots.at(i).line, &QAbstractButton::clicked, this, [this, i] {
            if (const QVector<Alarm> all = shown(); static_cast<qsizetype>(i) < all.size())
                Q_EMIT placeWanted(placeOf(all.at(static_cast<qsizetype>(i))));
        });
        connect(m_slots.at(i).acknowledge, &Button::clicked, this, [this, i] {
            if (const QVector<Alarm> all = shown(); static_cast<qsizetype>(i) < all.size())
                acknowledge(all.at(static_cast<qsizetype>(i)));
        });
        if (i == 0)
            row->addWidget(m_shelve);
    }
    m_said->setElided(true);
    row->addWidget(m_said, 1);
    row->addWidget(m_resume);
    m_all->setWeight(Button::Weight::Quiet);
    m_all->setMenu(m_menu);
    row->addWidget(m_all);
    for (Button* button :
         {m_shelve, m_resume, m_all, m_slots[0].acknowledge, m_slots[1].acknowledge, m_slots[2].acknowledge}) {
        button->setFont(faceFont(Face::Second));
        button->setFixedHeight(px(24));
    }
    connect(m_shelve, &Button::clicked, this, &AlarmStrip::shelveFirst);
    connect(m_resume, &Button::clicked, this, [this] {
        auto* dialog = new ResumeDialog(this);
        connect(dialog, &ResumeDialog::confirmed, this, &AlarmStrip::submit);
        dialog->open();
    });
    connect(m_menu, &QMenu::aboutToShow, this, [this] { allMenu(); });
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (!m_session->isMinimized())
            ask();
    });
    connect(session, &Session::alarmsChanged, this, &AlarmStrip::ask);
    connect(session, &Session::changed, this, &AlarmStrip::ask);
    connect(session, &Session::stateChanged, this, &AlarmStrip::showAlarms);
    m_timer.start(kEveryMs);
    ask();
    showAlarms();
}

void AlarmStrip::ask()
{
    if (!m_session->state().reads())
        return;
    if (m_isAsking) {
        m_again = true;
        return;
    }
    m_isAsking = true;
    m_session->ask(Lane::Inspector, kept({alarmsQuery()}), this, [this](const Answer& answer) { take(answer); });
}

void AlarmStrip::take(const Answer& answer)
{
    m_isAsking = false;
    if (!answer.failed()) { // what failed is asked again; what is known stays until then
        m_isRead = true;
        m_alarms = byCause(alarmsOf(answer.rows.front()));
        callOut();
        showAlarms();
    }
    if (std::exchange(m_again, false))
        QTimer::singleShot(std::chrono::milliseconds(500), this, &AlarmStrip::ask);
}

// A new urgent alarm asks for the window's attention once, and is told to screen readers.
void AlarmStrip::callOut()
{
    QSet<QString> urgent;
    for (const Alarm& alarm : std::as_const(m_alarms))
        if (alarm.priority == 1 && alarm.standing == Alarm::Standing::Open)
            urgent << alarm.name();
    if (!(urgent - m_called).isEmpty()) {
        QApplication::alert(window());
        QAccessibleEvent event(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&event);
    }
    m_called = urgent;
    AlarmNotifier::instance().update(m_session->profile().conninfo, m_alarms, m_session->serverNowUs());
}

QVector<Alarm> AlarmStrip::shown() const
{
    QVector<Alarm> open;
    for (const Alarm& alarm : m_alarms)
        if (alarm.standing == Alarm::Standing::Open && !alarm.isEffect && open.size() < kShown)
            open << alarm;
    return open;
}

QVector<Alarm> AlarmStrip::groupOf(const Alarm& alarm) const
{
    QVector<Alarm> group{alarm};
    const qsizetype at = std::ranges::find(m_alarms, alarm.name(), &Alarm::name) - m_alarms.begin();
    for (qsizetype i = at + 1; !alarm.isEffect && i < m_alarms.size() && m_alarms.at(i).isEffect; ++i)
        if (m_alarms.at(i).standing == Alarm::Standing::Open)
            group << m_alarms.at(i);
    return group;
}

QString AlarmStrip::whyNotNow() const
{
    const QString why = whyNot(m_session->facts().role, u"operations"_s);
    return why.isEmpty() && !m_session->state().reads() ? tr("Not connected. Alarms cannot be acknowledged or snoozed.")
                                                        : why;
}

void AlarmStrip::tick()
{
    if (m_session->state().reads())
        showAlarms();
}

void AlarmStrip::showAlarms()
{
    const std::int64_t now = m_session->serverNowUs();
    const QVector<Alarm> open = shown();
    const QString why = whyNotNow();
    m_title->setText(tr("Alarms"));
    const QString none = m_alarms.isEmpty() ? tr("none") : tr("none new");
    m_none->setText(
        !m_isRead ? tr("loading")
        : m_session->state().reads()
            ? none
            : tr("%1, as of %2", "no alarms, a time").arg(none, formatter().shortTime(m_session->dataAsOfUs())));
    m_none->setVisible(m_isCompact ? m_alarms.isEmpty() : open.isEmpty());
    for (std::size_t i = 0; i < m_slots.size(); ++i) {
        const Slot& place = m_slots.at(i);
        if (const auto at = static_cast<qsizetype>(i); at < open.size()) {
            const QVector<Alarm> group = groupOf(open.at(at));
            QStringList parts;
            for (const Alarm& effect : group.mid(1))
                parts << liveAlarmTitle(effect, now);
            parts << alarmNextStep(group.front()) << alarmDetail(group.front(), now);
            place.line->setWords(shapeOf(std::ranges::min(group, {}, &Alarm::priority)),
                                 liveAlarmTitle(group.front(), now), parts.front(), parts.mid(1).join(u" · "_s));
        }
        place.acknowledge->setText(tr("Acknowledge"));
        place.acknowledge->setEnabled(why.isEmpty());
        place.acknowledge->setToolTip(why);
    }
    m_shelve->setText(tr("Snooze…"));
    m_shelve->setEnabled(why.isEmpty());
    m_shelve->setToolTip(why);
    m_resume->setText(tr("Resume withdrawals and refunds…"));
    m_resume->setEnabled(m_session->state().reads());
    m_resume->setVisible(m_session->facts().role == u"admin"_s
                         && std::ranges::count(m_alarms, u"outgoing_paused"_s, &Alarm::kind) > 0);
    fit();
}

// The first alarm stands whole; the others as far as there is room, and the button at the right says how many there
// are.
void AlarmStrip::fit()
{
    if (m_isCompact)
        return fitCompact();
    const QVector<Alarm> open = shown();
    const auto answered = std::count_if(m_alarms.begin(), m_alarms.end(),
                                        [](const Alarm& one) { return one.standing != Alarm::Standing::Open; });
    const auto waiting = m_alarms.size() - answered;
    const auto needs = [](const Slot& place) {
        return place.line->minimumSizeHint().width() + place.acknowledge->sizeHint().width() + px(16);
    };
    const QString answeredText = tr("%n acknowledged or snoozed", "alarms", static_cast<int>(answered));
    int left = width() - px(28) - m_title->sizeHint().width() - px(150)
               - (answered > 0 ? m_all->fontMetrics().horizontalAdvance(answeredText) : 0)
               - (m_resume->isHidden() ? 0 : m_resume->sizeHint().width() + px(8));
    qsizetype fitting = 0;
    for (std::size_t i = 0; i < m_slots.size(); ++i) {
        const bool exists = static_cast<qsizetype>(i) < open.size();
        left -= needs(m_slots.at(i)) + (i == 0 ? m_shelve->sizeHint().width() + px(8) : 0);
        const bool fits = exists && (i == 0 || left >= 0);
        m_slots.at(i).line->setVisible(fits);
        m_slots.at(i).acknowledge->setVisible(fits);
        fitting += fits ? groupOf(open.at(static_cast<qsizetype>(i))).size() : 0;
    }
    m_shelve->setVisible(!open.isEmpty());
    QStringList rest;
    if (waiting > fitting)
        rest << tr("%n more", "alarms", static_cast<int>(waiting - fitting));
    if (answered > 0)
        rest << answeredText;
    m_all->setText(rest.isEmpty() ? tr("All", "alarms") : rest.join(u" · "_s));
    m_all->setAccessibleName(tr("All alarms"));
    m_all->setVisible(!m_alarms.isEmpty());
}

void AlarmStrip::fitCompact()
{
    for (const Slot& place : m_slots) {
        place.line->hide();
        place.acknowledge->hide();
    }
    m_shelve->hide();
    m_title->setVisible(m_alarms.isEmpty());
    m_all->setVisible(!m_alarms.isEmpty());
    if (m_alarms.isEmpty())
        return;
    const int level = std::ranges::min(m_alarms, {}, &Alarm::priority).priority;
    m_all->setText(tr("Alarms: %1, level %2").arg(m_alarms.size()).arg(level));
    m_all->setAccessibleName(m_all->text());
}

QMenu* AlarmStrip::allMenu()
{
    m_menu->clear();
    const std::int64_t now = m_session->serverNowUs();
    const bool may = whyNotNow().isEmpty();
    bool isAnswered = false;
    for (const Alarm& alarm : std::as_const(m_alarms)) {
        const QString standing = standingWords(alarm, now);
        const QString title = (alarm.isEffect ? u"    → "_s : QString()) + liveAlarmTitle(alarm, now);
        if (!standing.isEmpty() && !alarm.isEffect && !std::exchange(isAnswered, true))
            m_menu->addSeparator();
        QMenu* about = m_menu->addMenu(
            QString(standing.isEmpty() ? title : title + u" – "_s + standing).replace(u'&', u"&&"_s));
        about->setIcon(
            QIcon(shapePixmap(shapeOf(alarm), Strength::Subject, px(14), devicePixelRatioF(), tokensFor(this))));
        about->addAction(alarmNextStep(alarm))->setEnabled(false);
        connect(about->addAction(tr("Show")), &QAction::triggered, this,
                [this, alarm] { Q_EMIT placeWanted(placeOf(alarm)); });
        QAction* known = about->addAction(tr("Acknowledge"));
        known->setEnabled(may && alarm.standing != Alarm::Standing::Acknowledged);
        connect(known, &QAction::triggered, this, [this, alarm] { acknowledge(alarm); });
        QAction* silent = about->addAction(tr("Snooze…"));
        silent->setEnabled(may);
        connect(silent, &QAction::triggered, this, [this, alarm] { shelve(alarm); });
    }
    return m_menu;
}

void AlarmStrip::acknowledgeFirst()
{
    if (const QVector<Alarm> open = shown(); !open.isEmpty() && whyNotNow().isEmpty())
        acknowledge(open.front());
}

void AlarmStrip::shelveFirst()
{
    if (const QVector<Alarm> open = shown(); !open.isEmpty() && whyNotNow().isEmpty())
        shelve(open.front());
}

void AlarmStrip::acknowledge(const Alarm& alarm)
{
    for (const Alarm& one : groupOf(alarm))
        submit(acknowledgeAct(one, m_session->serverNowUs()));
}

void AlarmStrip::shelve(const Alarm& alarm)
{
    const std::int64_t now = m_session->serverNowUs();
    auto* dialog = new ShelveDialog(this, liveAlarmTitle(alarm, now));
    connect(dialog, &ShelveDialog::shelved, this,
            [this, group = groupOf(alarm), now](int minutes, const QString& reason) {
                for (const Alarm& one : group)
                    submit(shelveAct(one, minutes, reason, now));
            });
    dialog->open();
}

// What was done shows by itself; what was not is said here until the next act.
void AlarmStrip::submit(const Act& act)
{
    m_said->clear();
    m_session->acts().submit(act, this, [this](const ActState& state) {
        const bool done = state.kind == ActState::Kind::Answered
                          && state.answer.value(u"outcome"_s).toString() == u"done"_s;
        m_said->setText(done || state.kind == ActState::Kind::Sending ? QString() : messageOf(state).sentence);
        m_said->setMinimumWidth(m_said->text().isEmpty() ? 0 : px(200)); // a long alarm would leave it no room
        if (done)
            ask();
    });
}

void AlarmStrip::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.window);
    drawHairline(painter, rect(), Qt::TopEdge, m_isCompact ? t.line : t.lineStrong);
}

void AlarmStrip::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fit();
}

} // namespace tekil::ui
