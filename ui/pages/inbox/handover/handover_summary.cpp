#include "ui/pages/inbox/handover/handover_summary.h"

#include "sql_console.h"
#include "ui/records/assignments/work_text.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/inputs/day_field.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"

#include <QBoxLayout>
#include <QComboBox>

namespace tekil::ui::handover {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kMinuteUs = 60'000'000, kHourUs = 60 * kMinuteUs;
constexpr std::array kPresetHours{8, 12, 24, 72};
constexpr int kLastNotePreset = kPresetHours.size(), kCustomPreset = kLastNotePreset + 1;
constexpr int kMaxDays = 31;

std::int64_t presetStart(int preset, std::int64_t nowUs)
{
    return (nowUs - kPresetHours.at(static_cast<std::size_t>(preset)) * kHourUs) / kMinuteUs * kMinuteUs;
}

} // namespace

HandoverSummary::HandoverSummary(Session* session)
    : m_session(session), m_sinceLabel(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_notesText(new Label({}, Face::Second)), m_presets(new QComboBox), m_day(new DayField), m_time(new QLineEdit),
      m_error(new FieldNote)
{
    for (int preset = 0; preset <= kCustomPreset; ++preset)
        m_presets->addItem({});
    m_presets->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_time->setFixedWidth(px(72));
    m_day->setFixedWidth(px(132));
    m_notesText->setWordWrap(true);
    m_notesText->setSelectable();
    m_notesText->setContentsMargins(px(16), px(8), px(16), px(8));
    auto* row = new QHBoxLayout;
    row->setContentsMargins(px(16), 0, px(16), px(8));
    row->setSpacing(px(8));
    row->addWidget(m_presets);
    row->addWidget(m_sinceLabel);
    row->addWidget(m_day);
    row->addWidget(m_time);
    row->addWidget(m_error, 1);
    row->addStretch();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(row);
    column->addWidget(m_notesText);
    connect(m_presets, &QComboBox::activated, this, &HandoverSummary::choosePreset);
    for (const QLineEdit* field : {static_cast<QLineEdit*>(m_day), m_time})
        connect(field, &QLineEdit::editingFinished, this, &HandoverSummary::takeTypedTime);
    choosePreset(0);
}

void HandoverSummary::choosePreset(int index)
{
    const std::int64_t now = m_session->serverNowUs();
    if (index < kLastNotePreset)
        setSince(presetStart(index, now));
    else if (index == kLastNotePreset && !m_notes.isEmpty())
        setSince(std::max(m_notes.front().atUs, now - kHourUs * 24 * kMaxDays));
    else
        m_presets->setCurrentIndex(kCustomPreset);
}

bool HandoverSummary::advanceTo(std::int64_t nowUs)
{
    const int preset = m_presets->currentIndex();
    if (preset >= kLastNotePreset || m_day->hasFocus() || m_time->hasFocus() || presetStart(preset, nowUs) <= m_sinceUs)
        return false;
    m_sinceUs = presetStart(preset, nowUs);
    showSince();
    return true;
}

void HandoverSummary::takeTypedTime()
{
    const QTime time = QTime::fromString(m_time->text().trimmed().replace(u'.', u':'), u"H:mm"_s);
    if (!m_day->day().isValid() || !time.isValid())
        return m_error->setNote(FieldNote::Kind::Wrong,
                                tr("Enter a date and a time such as %1 08:00.").arg(formatter().date(m_sinceUs)));
    const std::int64_t us = QDateTime(m_day->day(), time, formatter().zone()).toMSecsSinceEpoch() * 1'000;
    const std::int64_t now = m_session->serverNowUs();
    if (us > now || us < now - kHourUs * 24 * kMaxDays)
        return m_error->setNote(FieldNote::Kind::Wrong, tr("Choose a time in the last %1 days.").arg(kMaxDays));
    if (us == m_sinceUs / kMinuteUs * kMinuteUs)
        return showSince();
    m_presets->setCurrentIndex(kCustomPreset);
    setSince(us);
}

void HandoverSummary::showSince()
{
    m_day->setText(formatter().date(m_sinceUs));
    m_time->setText(formatter().shortTime(m_sinceUs).left(5));
    m_error->setNote(FieldNote::Kind::Plain, {});
}

void HandoverSummary::setSince(std::int64_t us)
{
    m_sinceUs = us;
    m_counts.reset();
    showSince();
    showAll();
    Q_EMIT sinceChanged();
}

void HandoverSummary::read()
{
    const QVector<std::pair<QString, QVariant>> since{{u":since_us"_s, qint64{m_sinceUs}}};
    m_session->cancel(m_request);
    m_request = m_session->ask(
        Lane::Read, {statement(sql::console::handover::counts, since), statement(sql::console::handover::notes, since)},
        this, [this](const Answer& answer) { take(answer); });
}

void HandoverSummary::take(const Answer& answer)
{
    if (answer.failed()) {
        m_counts.reset(); // the list shows the error
    } else {
        m_counts.emplace();
        for (const Row& row : answer.rows.front())
            m_counts->insert(row.text(0), {static_cast<int>(row.int64(1)), static_cast<int>(row.int64(2)),
                                           static_cast<int>(row.int64(3))});
        m_notes = payments::deskNotesOf(answer.rows.back());
    }
    showAll();
    Q_EMIT wasRead();
}

std::array<int, 3> HandoverSummary::totals() const
{
    if (!m_counts)
        return {-1, -1, -1};
    std::array<int, 3> sums{};
    for (const std::array<int, 3>& counts : *m_counts)
        std::ranges::transform(sums, counts, sums.begin(), std::plus());
    return sums;
}

QStringList HandoverSummary::noteLines() const
{
    QStringList lines;
    for (const payments::DeskNote& note : m_notes)
        lines << tr("Handover note by %1, %2: %3", "a person, a time, the note")
                     .arg(note.who, momentText(note.atUs, m_session->serverNowUs()),
                          note.text.isEmpty() ? tr("Hidden for your role.") : note.text);
    return lines;
}

QString HandoverSummary::plainText() const
{
    QStringList lines{tr("Handover since %1")
                          .arg(formatter().date(m_sinceUs) + u' ' + formatter().shortTime(m_sinceUs) + u' '
                               + formatter().offset(m_sinceUs))};
    for (const QString& kind : recovery::itemKinds() + QStringList{u"alarm"_s}) {
        const std::array<int, 3> counts = m_counts ? m_counts->value(kind) : std::array<int, 3>{};
        if (counts != std::array<int, 3>{})
            lines << tr("%1: %2 opened, %3 closed, %4 still waiting")
                         .arg(kind == u"alarm" ? tr("Alarm") : recovery::itemKindText(kind),
                              formatter().count(counts[0]), formatter().count(counts[1]), formatter().count(counts[2]));
    }
    return (lines + noteLines()).join(u'\n');
}

void HandoverSummary::showAll()
{
    for (std::size_t preset = 0; preset < kPresetHours.size(); ++preset)
        m_presets->setItemText(static_cast<int>(preset), tr("Last %1 hours").arg(kPresetHours.at(preset)));
    m_presets->setItemText(kLastNotePreset, tr("Since the last handover note"));
    m_presets->setItemText(kCustomPreset, tr("Chosen time"));
    m_presets->setAccessibleName(tr("Period"));
    m_sinceLabel->setText(tr("Since"));
    m_day->setAccessibleName(tr("Start date"));
    m_time->setAccessibleName(tr("Start time"));
    constexpr int kShownCharacters = 240; // the Notes list has all of it
    const QString latest = noteLines().value(0, tr("No handover note yet.")).simplified();
    m_notesText->setText(latest.size() > kShownCharacters ? latest.left(kShownCharacters) + u'…' : latest);
}

} // namespace tekil::ui::handover
