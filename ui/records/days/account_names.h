// The translated names of the chart of accounts.
#pragma once

#include <QStringList>

namespace tekil::ui {

// "provider fees". An unknown purpose is returned as it is.
QString purposeName(const QString& purpose);
// The same of every purpose, as a JSON object.
QString purposeNamesJson();
// "Provider fees".
QString purposeTitle(const QString& purpose);
// Translates a name that a closed day stores: that of tekil.account_class, followed by the provider for clearing.
QString accountTitle(const QString& stored);
// Translates the owner's name of a merchant's collection account, "shop collection". Another name is returned as it is.
QString collectionName(const QString& stored);
// The translation of every class's name, by the English one, as a JSON object.
QString accountTitlesJson();

} // namespace tekil::ui
