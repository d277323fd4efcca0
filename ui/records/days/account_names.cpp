#include "ui/records/days/account_names.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>

#include <array>

namespace tekil::ui {

namespace {

struct AccountClass {
    const char* purpose;
    const char* title;
    const char* name = nullptr; // within a sentence
};

constexpr auto kAccountClasses = std::to_array<AccountClass>({
    {"bank", QT_TRANSLATE_NOOP("AccountClass", "Bank"), QT_TRANSLATE_NOOP("AccountClass", "bank")},
    {"merchant_bank", QT_TRANSLATE_NOOP("AccountClass", "Merchant bank"),
     QT_TRANSLATE_NOOP("AccountClass", "merchant bank")},
    {"funding", QT_TRANSLATE_NOOP("AccountClass", "Funding"), QT_TRANSLATE_NOOP("AccountClass", "funding")},
    {"account_settlement", QT_TRANSLATE_NOOP("AccountClass", "Settled account payments"),
     QT_TRANSLATE_NOOP("AccountClass", "settled account payments")},
    {"clearing", QT_TRANSLATE_NOOP("AccountClass", "Clearing"), QT_TRANSLATE_NOOP("AccountClass", "clearing")},
    {"reserve", QT_TRANSLATE_NOOP("AccountClass", "Provider reserves"),
     QT_TRANSLATE_NOOP("AccountClass", "provider reserves")},
    {"receivable", QT_TRANSLATE_NOOP("AccountClass", "Receivables"), QT_TRANSLATE_NOOP("AccountClass", "receivables")},
    {"general", QT_TRANSLATE_NOOP("AccountClass", "Customer accounts")},
    {"general", QT_TRANSLATE_NOOP("AccountClass", "Merchant accounts")},
    {"collection", QT_TRANSLATE_NOOP("AccountClass", "Merchant collections"),
     QT_TRANSLATE_NOOP("AccountClass", "collection")},
    {"other_traffic", QT_TRANSLATE_NOOP("AccountClass", "Other systems"),
     QT_TRANSLATE_NOOP("AccountClass", "other systems")},
    {"loans", QT_TRANSLATE_NOOP("AccountClass", "Provider loans"), QT_TRANSLATE_NOOP("AccountClass", "provider loans")},
    {"suspense", QT_TRANSLATE_NOOP("AccountClass", "Suspense"), QT_TRANSLATE_NOOP("AccountClass", "suspense")},
    {"opening", QT_TRANSLATE_NOOP("AccountClass", "Opening balances"),
     QT_TRANSLATE_NOOP("AccountClass", "opening balances")},
    {"paid_out", QT_TRANSLATE_NOOP("AccountClass", "Paid out to merchants"),
     QT_TRANSLATE_NOOP("AccountClass", "paid out to merchants")},
    {"fees", QT_TRANSLATE_NOOP("AccountClass", "Provider fees"), QT_TRANSLATE_NOOP("AccountClass", "provider fees")},
    {"adjustments", QT_TRANSLATE_NOOP("AccountClass", "Provider adjustments"),
     QT_TRANSLATE_NOOP("AccountClass", "provider adjustments")},
    {"exchange", QT_TRANSLATE_NOOP("AccountClass", "Exchange and rounding"),
     QT_TRANSLATE_NOOP("AccountClass", "exchange and rounding")},
    {"loss", QT_TRANSLATE_NOOP("AccountClass", "Losses"), QT_TRANSLATE_NOOP("AccountClass", "losses")},
});

QString classText(const QString& purpose, const char* AccountClass::* text)
{
    for (const AccountClass& one : kAccountClasses)
        if (one.name && purpose == QLatin1StringView(one.purpose))
            return QCoreApplication::translate("AccountClass", one.*text);
    return purpose;
}

} // namespace

QString purposeName(const QString& purpose)
{
    return classText(purpose, &AccountClass::name);
}

QString purposeNamesJson()
{
    QJsonObject names;
    for (const AccountClass& one : kAccountClasses)
        if (one.name)
            names[QLatin1StringView(one.purpose)] = QCoreApplication::translate("AccountClass", one.name);
    return QString::fromUtf8(QJsonDocument(names).toJson(QJsonDocument::Compact));
}

QString purposeTitle(const QString& purpose)
{
    return classText(purpose, &AccountClass::title);
}

QString accountTitle(const QString& stored)
{
    for (const AccountClass& one : kAccountClasses)
        if (const QLatin1StringView english(one.title); stored.startsWith(english))
            return QCoreApplication::translate("AccountClass", one.title) + stored.mid(english.size());
    return stored;
}

QString collectionName(const QString& stored)
{
    const QLatin1StringView ending(" collection");
    if (!stored.endsWith(ending))
        return stored;
    return QCoreApplication::translate("AccountClass", "%1 collection", "a merchant's account")
        .arg(stored.chopped(ending.size()));
}

QString accountTitlesJson()
{
    QJsonObject titles;
    for (const AccountClass& one : kAccountClasses)
        titles[QLatin1StringView(one.title)] = QCoreApplication::translate("AccountClass", one.title);
    return QString::fromUtf8(QJsonDocument(titles).toJson(QJsonDocument::Compact));
}

} // namespace tekil::ui
