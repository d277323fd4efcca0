// A settlement file as it says itself and as the books took it: read from its row, or from what a preview gave.
#pragma once

#include "ui/records/files/stored_reason.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <QJsonObject>
#include <QMap>

#include <optional>

namespace tekil::ui::reconciliation {

// One declaration of the file and what its lines add up to.
struct Finding {
    std::int64_t physicalLine = 0;
    StoredReason what;
    QString declared, computed;
    bool holds = true;
    bool isNote() const { return holds && declared.isEmpty(); }
    friend bool operator==(const Finding&, const Finding&) = default;
};

struct CurrencySum {
    QString currency;
    std::int64_t lines = 0;
    Amount gross, fee, net;
    friend bool operator==(const CurrencySum&, const CurrencySum&) = default;
};

// read = inserted + known + skipped + rejected
struct FileReport {
    QString provider, profile, format, kind, charset, separator;
    QString proof, completeness;
    StoredReason why; // of a quarantined file
    bool isUnvouched = false;         // it names no payment of its provider and would end many: people decide
    QVector<Finding> findings;
    QVector<CurrencySum> sums;
    std::int64_t read = 0, inserted = 0, known = 0, skipped = 0, rejected = 0;
    QMap<QString, std::int64_t> knownFrom; // of the known lines: by the file that told them first
    QMap<QString, std::int64_t> rules;   // how many lines settle something, by rule
    QMap<QString, std::int64_t> follows; // how many payments, refunds and cases, by what becomes of them
    friend bool operator==(const FileReport&, const FileReport&) = default;
};

struct FileRecord {
    std::int64_t id = 0;
    QString name, channel, state, consequences, importedBy, sha256;
    std::int64_t importedUs = 0, coversFromUs = 0, coversToUs = 0, bytes = 0;
    std::optional<std::int64_t> postedLines; // while a large file is being posted
    std::int64_t open = 0;  // what it leaves open
    QString requestId;      // that would release what follows; empty where none is open
    QList<StoredReason> questions; // about its layout, until that is confirmed
    FileReport report;
    bool isHeld() const { return consequences == QStringLiteral("held"); }
    bool isKeptAside() const { return state == QStringLiteral("quarantined"); }
    friend bool operator==(const FileRecord&, const FileRecord&) = default;
};

QVector<Query> fileQueries(std::int64_t fileId);
std::optional<FileRecord> fileOf(const Answer& answer); // nothing where there is no such file

// Of a held file: what releasing it would do, as the database foresees it.
Query foreseenQuery(std::int64_t fileId);
QMap<QString, std::int64_t> foreseenOf(const Rows& rows);

FileReport reportOf(const QJsonObject& jobResult);

// A record of a file that is only looked at, beside its own text.
struct PreviewRow {
    std::int64_t physicalLine = 0, eventUs = 0;
    QString kind, reference;
    StoredReason why; // of a rejected row
    std::optional<Amount> amount;
    QString raw;
};
QVector<PreviewRow> previewLinesOf(const QJsonObject& jobResult);
QVector<PreviewRow> previewRejectsOf(const QJsonObject& jobResult);

} // namespace tekil::ui::reconciliation
