#include "ui/shell/resume_dialog.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

#include <QLineEdit>
#include <QVBoxLayout>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

ResumeDialog::ResumeDialog(QWidget* over) : FormDialog(over, 520)
{
    setHeading(tr("Resume withdrawals and refunds"),
               tr("The database may have forgotten withdrawals and refunds that were paid. If a merchant retries one, "
                  "it is paid again. First compare them with each provider's records, and make sure that merchants do "
                  "not retry the missing ones."));
    auto* field = new QLineEdit;
    field->setFixedHeight(px(32));
    field->setMaxLength(2000);
    auto* row = new FormRow(tr("What you have checked"), field);
    body()->addWidget(row);
    actButton()->setText(tr("Resume"));
    connect(actButton(), &Button::clicked, this, [this, field, row] {
        const QString reason = field->text().simplified();
        if (reason.isEmpty()) {
            row->setNote(FieldNote::Kind::Wrong, tr("Describe your checks for the audit log."));
            return field->setFocus();
        }
        Q_EMIT confirmed({statement(sql::console::alarms::resumeOutgoing, {{u":reason"_s, reason}}),
                          tr("resume withdrawals and refunds")});
        accept();
    });
    field->setFocus();
}

} // namespace tekil::ui
