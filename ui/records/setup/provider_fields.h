// The part of a provider's form that depends on its kind, and the encryption of its credentials.
#pragma once

#include "ui/shell/setup/setup_form.h"
#include "ui/toolkit/db/connection.h"

#include <QCoreApplication>

namespace tekil::ui::setup {

class ProviderFields {
    Q_DECLARE_TR_FUNCTIONS(ProviderFields)
public:
    // `settings` is empty for a new provider.
    ProviderFields(SetupForm* form, QJsonObject settings);

    void setKinds(const Rows& kinds); // of sql/console/setup/provider_kinds.sql
    void showFieldsOfKind();
    // Replaces the typed credentials in `values` by their marks, and returns them encrypted. Nothing, and the field is
    // marked, if one cannot be used.
    std::optional<QByteArray> takeCredentials(QJsonObject& values, const std::string& publicKey) const;

private:
    struct Kind {
        bool statesCapability = true, needsSecret = false;
        QString defaultUrl = {};
    };
    std::optional<QByteArray> valueOf(const QString& field, const QString& typed, const std::string& publicKey) const;

    SetupForm* m_form;
    const QJsonObject m_settings;
    QHash<QString, Kind> m_kinds;
};

} // namespace tekil::ui::setup
