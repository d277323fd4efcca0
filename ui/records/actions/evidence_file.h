// Files that are attached as evidence: read on their way to the database, and opened by whoever decides.
#pragma once

#include "ui/records/actions/action_record.h"

#include <functional>

namespace tekil::ui::actions {

// A file as it goes to the database; or a sentence that says why it does not.
struct ReadFile {
    QString name, problem;
    QString base64;
    qint64 bytes = 0;
};
void readFile(const QString& path, QObject* context, std::function<void(const ReadFile&)> then);

// Holds it against its SHA-256, writes it where only this account reads it, and gives it to the desktop. `then` gets a
// sentence where that failed.
void openFile(Session* session, const EvidenceFile& file, QObject* context, std::function<void(const QString&)> then);

// Where the opened files lie until the program ends.
QString evidenceDirectory();

} // namespace tekil::ui::actions
