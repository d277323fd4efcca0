// Runs engine jobs for one upload, one at a time. A newer request replaces the one that waits, and cancels the one that
// runs.
#pragma once

#include "ui/pages/books/reconciliation/imports/import_job.h"
#include "ui/toolkit/texts/act_words.h"

#include <QTimer>

namespace tekil::ui::reconciliation {

class JobRunner : public QObject {
    Q_OBJECT
public:
    JobRunner(Session* session, QObject* parent);
    void run(const Act& start);
    void cancel(); // no signal follows for the jobs requested so far

Q_SIGNALS:
    void waiting(const ImportJob& job);
    void finished(const ImportJob& job);
    void notStarted(const ActMessage& message);

private:
    void submitNext();
    void onStarted(const ActState& state);
    void poll();
    void onJob(const ImportJob& job);
    void cancelRunning();

    Session* m_session;
    std::optional<Act> m_next;
    ImportJob m_job;
    bool m_isBusy = false, m_isOutdated = false, m_isPolling = false;
    QTimer m_poll;
};

} // namespace tekil::ui::reconciliation
