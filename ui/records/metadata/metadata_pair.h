// Metadata as the console reads it and searches for it.
#pragma once

#include "ui/toolkit/db/connection.h"

#include <optional>

namespace tekil::ui {

struct MetadataPair {
    QString name, value;
    QString refundId = {}; // if it is a refund's
    friend bool operator==(const MetadataPair&, const MetadataPair&) = default;
};

QVector<MetadataPair> metadataOf(const Rows& rows);

// Reads "metadata.order:A-7", or "metadata:A-7" for any name. Nothing for any other text.
std::optional<MetadataPair> metadataTerm(const QString& text);
// The values of a statement that searches for it. An empty name stands for any.
QVector<std::pair<QString, QVariant>> metadataValues(const MetadataPair& wanted);
// The same for the search field, where other text is a value under any name.
QVector<std::pair<QString, QVariant>> metadataSearch(const QString& text);

} // namespace tekil::ui
