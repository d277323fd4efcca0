#include "ui/toolkit/exports/task_dialog.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QProgressBar>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

QString taskErrorText(const Error& error)
{
    QString detail = QString::fromStdString(error.detail);
    if (error.code == ErrorCode::Refused)
        return detail;
    if (error.code == ErrorCode::IoFailed)
        return TaskDialog::tr("Cannot write the file: %1. Check the folder and its free space.").arg(detail);
    if (error.code == ErrorCode::PermissionDenied)
        return TaskDialog::tr("You do not have permission. Contact an administrator.");
    if (error.code == ErrorCode::DatabaseUnavailable)
        return TaskDialog::tr("The database connection failed: %1").arg(detail);
    return TaskDialog::tr("The database returned an error: %1").arg(detail);
}

TaskDialog::TaskDialog(QWidget* parent, const QString& title, const QString& subtitle)
    : FormDialog(parent, 520), m_bar(new QProgressBar), m_status(new Label({}, Face::Body))
{
    setWindowModality(Qt::NonModal);
    setHeading(title, subtitle);
    m_bar->setTextVisible(false);
    m_bar->setAccessibleName(tr("Progress"));
    m_bar->setFixedHeight(px(6));
    m_status->setWordWrap(true);
    m_status->setSelectable();
    for (QWidget* widget : QWidgetList{m_bar, m_status}) {
        body()->addWidget(widget);
        widget->hide();
    }
    actButton()->hide();
}

void TaskDialog::start(const Session& session, Task::Work work, std::function<void()> succeeded)
{
    m_task = std::make_unique<Task>(session, std::move(work));
    connect(m_task.get(), &Task::progressed, this, &TaskDialog::showProgress);
    connect(m_task.get(), &Task::finished, this, [this, succeeded = std::move(succeeded)](const Result<void>& result) {
        m_task.release()->deleteLater();
        if (result)
            succeeded();
        else
            showResult(MessageBand::Kind::Failed, tr("Could not finish."), taskErrorText(result.error()));
    });
    band()->hide();
    actButton()->setEnabled(false);
    cancelButton()->setText(tr("Cancel"));
    m_bar->show();
    m_status->show();
    showProgress(0, 0);
    show();
    activateWindow();
}

void TaskDialog::showProgress(qint64 done, qint64 total)
{
    constexpr int kSteps = 1'000;
    m_done = done;
    m_bar->setRange(0, kSteps);
    m_bar->setValue(total > 0 ? static_cast<int>(std::min(done, total) * kSteps / total) : 0);
    m_status->setText(total > 0 ? tr("%1 of %2").arg(formatter().count(done), formatter().count(total))
                                : tr("Preparing…"));
}

void TaskDialog::showResult(MessageBand::Kind kind, const QString& sentence, const QString& detail)
{
    m_bar->hide();
    m_status->setText(detail);
    m_status->setVisible(!detail.isEmpty());
    band()->setKind(kind);
    band()->setText(sentence);
    band()->show();
    actButton()->setEnabled(true);
    cancelButton()->setText(tr("Close"));
    grow();
}

void TaskDialog::done(int result)
{
    m_task.reset();
    FormDialog::done(result);
}

} // namespace tekil::ui
