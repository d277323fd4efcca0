// An alarm comes back by itself: there is no "for ever" to choose.
#include "ui/shell/shelve_dialog.h"

#include <QComboBox>
#include <QLineEdit>
#include <QVBoxLayout>

namespace tekil::ui {

ShelveDialog::ShelveDialog(QWidget* over, const QString& alarm)
    : FormDialog(over), m_time(new QComboBox), m_reason(new QLineEdit), m_row(nullptr)
{
    setHeading(tr("Snooze alarm"), tr("%1. The alarm is hidden for all operators until the snooze ends.").arg(alarm));
    for (const int minutes : {15, 60, 240, 480})
        m_time->addItem(minutes < 60 ? tr("%n minutes", nullptr, minutes) : tr("%n hours", nullptr, minutes / 60),
                        minutes);
    m_time->setCurrentIndex(1);
    m_time->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    body()->addWidget(new FormRow(tr("Duration"), m_time));
    m_reason->setFixedHeight(px(32));
    m_reason->setMaxLength(2000);
    m_row = new FormRow(tr("Reason"), m_reason);
    body()->addWidget(m_row);
    actButton()->setText(tr("Snooze"));
    connect(actButton(), &Button::clicked, this, &ShelveDialog::finish);
    m_reason->setFocus();
}

void ShelveDialog::finish()
{
    const QString reason = m_reason->text().simplified();
    if (reason.isEmpty()) {
        m_row->setNote(FieldNote::Kind::Wrong, tr("Enter a reason."));
        return m_reason->setFocus();
    }
    Q_EMIT shelved(m_time->currentData().toInt(), reason);
    accept();
}

} // namespace tekil::ui
