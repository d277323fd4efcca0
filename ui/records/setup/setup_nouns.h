// The kinds of entry that the Setup page shows, and the changes that each offers.
#pragma once

#include "ui/shell/setup/secrets.h"
#include "ui/toolkit/db/connection.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <QJsonObject>

namespace tekil::ui::setup {

struct SetupEntry {
    QString id;
    QJsonObject settings;
    QString requestId = {}; // of an open request
    QString noun = {};

    static SetupEntry from(const Row& row);
    StateWord status() const;
    friend bool operator==(const SetupEntry&, const SetupEntry&) = default;
};

struct SetupAction {
    enum class Mode : std::uint8_t { Immediate, Approval }; // as in sql/routines/admin/setup/changes.sql

    QString id, kind, change;
    Mode mode;
    QString button, explanation;
    QStringList fields = {};
    SecretKind secret = SecretKind::None;
    bool (*isOffered)(const QJsonObject& settings) = nullptr;

    bool addsEntry() const;
};

struct SetupNoun {
    QString id; // "merchant"
    QString title, empty, emptyNextStep;
    QStringList facts; // fields for the detail view
    QVector<SetupAction> actions;
};

QStringList setupNounIds();
SetupNoun setupNoun(const QString& id);

} // namespace tekil::ui::setup
