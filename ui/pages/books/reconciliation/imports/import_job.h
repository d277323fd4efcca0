// What an engine does with a file that a person brought: looking at it, and importing it.
#pragma once

#include "ui/records/files/stored_reason.h"
#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/db/session.h"

#include <QJsonObject>

#include <optional>

namespace tekil::ui::reconciliation {

struct ImportJob {
    QString id, uploadId, fileName;
    bool isImport = false; // else a preview or a survey
    std::optional<std::int64_t> providerId; // these three as requested
    QString profile, sheet;
    QString state;         // queued, running, done, refused, failed, cancelled
    QString phase;         // fetching, reading, storing, matching
    std::optional<std::int64_t> doneBytes, totalBytes;
    StoredReason problem;
    std::int64_t fileId = 0; // what it imported
    QJsonObject result;
    bool engineRuns = true; // one that reads settlement files
    std::int64_t requestedUs = 0;
    bool isOver() const { return state != QStringLiteral("queued") && state != QStringLiteral("running"); }
    bool isDone() const { return state == QStringLiteral("done"); }
};

Query jobQuery(const QString& jobId);
std::optional<ImportJob> jobOf(const Rows& rows);
Query lastJobQuery(); // what this person was at, if anything

// No provider, no profile: told from the file.
struct Reading {
    std::optional<std::int64_t> providerId = {};
    QString profile = {}, sheet = {};
    int headerRow = 0; // of a survey; 0: guessed
    QString draft = {}; // of a preview: the text of an unsaved profile
};
enum class JobKind : std::uint8_t { Survey, Preview, Import };
Act startJobAct(JobKind kind, const QString& uploadId, const Reading& reading, const QString& fileName);
Act cancelJobAct(const ImportJob& job);
Act dropAct(const QString& uploadId, const QString& fileName); // its bytes are not wanted any more

// One line that says how far it is.
QString phaseWords(const ImportJob& job);

} // namespace tekil::ui::reconciliation
