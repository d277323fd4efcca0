// Shows the progress and result of a task while the window stays usable. Closing the dialog cancels the task.
#pragma once

#include "ui/toolkit/db/task.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

class QProgressBar;

namespace tekil::ui {

class TaskDialog : public FormDialog {
    Q_OBJECT
public:
    TaskDialog(QWidget* parent, const QString& title, const QString& subtitle);

    // `succeeded` reports the result with showResult(); the dialog reports errors itself.
    void start(const Session& session, Task::Work work, std::function<void()> succeeded);
    void showResult(MessageBand::Kind kind, const QString& sentence, const QString& detail = {});
    bool isRunning() const { return m_task != nullptr; }
    std::int64_t doneCount() const { return m_done; }
    void done(int result) override;

private:
    void showProgress(qint64 done, qint64 total);

    QProgressBar* m_bar;
    Label* m_status;
    std::unique_ptr<Task> m_task;
    std::int64_t m_done = 0;
};

// Why a task failed, and what to do. The detail of a Refused error is already a translated sentence.
QString taskErrorText(const Error& error);

} // namespace tekil::ui
