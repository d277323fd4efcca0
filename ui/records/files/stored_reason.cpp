#include "ui/records/files/stored_reason.h"

#include "core/base/reason_catalog.h"
#include "ui/records/files/file_words.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QStringList>

#include <QCoreApplication>
#include <algorithm>
#include <optional>
#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

// Empty for an unknown code.
QString reasonSentence(const QString& code)
{
    using tekil::reconciliation::kReasonCatalog, tekil::reconciliation::ReasonEntry;
    const auto* entry = std::ranges::find(kReasonCatalog, code.toStdString(), &ReasonEntry::code);
    if (entry == kReasonCatalog.end())
        return {};
    const std::string source(entry->console ? entry->console : entry->english);
    const QString text = QCoreApplication::translate("Reasons", source.c_str());
    return entry->keepsCase ? text : QString(text.left(1).toUpper() + text.mid(1));
}

std::optional<QString> translate(const QJsonObject& reason)
{
    const QString code = reason[u"code"].toString();
    const QString sentence = reasonSentence(code);
    if (sentence.isEmpty())
        return std::nullopt;
    QStringList args;
    for (const QJsonArray values = reason[u"args"].toArray(); const QJsonValue value : values) {
        const std::optional<QString> text = value.isObject() ? translate(value.toObject()) : value.toString();
        if (!text)
            return std::nullopt;
        args << (code == u"line_kind"_s ? lineKindWord(*text) : *text);
    }
    // One pass, so that a "%1" quoted from the file stays as it is.
    QString filled;
    for (qsizetype at = 0; at < sentence.size(); ++at) {
        if (sentence.at(at) == u'%' && at + 1 < sentence.size())
            filled += args.value(sentence.at(++at).digitValue() - 1);
        else
            filled += sentence.at(at);
    }
    return filled;
}

QJsonObject find(const QJsonObject& reason, const QString& code)
{
    if (reason[u"code"] == code)
        return reason;
    for (const QJsonArray values = reason[u"args"].toArray(); const QJsonValue value : values)
        if (QJsonObject found = find(value.toObject(), code); !found.isEmpty())
            return found;
    return {};
}

} // namespace

StoredReason::StoredReason(QString english, QJsonObject coded)
    : m_english(std::move(english)), m_coded(std::move(coded))
{
}

StoredReason StoredReason::fromColumns(const QString& english, const QString& json)
{
    return {english, QJsonDocument::fromJson(json.toUtf8()).object()};
}

QString StoredReason::text() const
{
    return translate(m_coded).value_or(m_english);
}

bool StoredReason::has(const QString& code) const
{
    return !find(m_coded, code).isEmpty();
}

int StoredReason::line() const
{
    if (!m_coded.isEmpty())
        return find(m_coded, u"at_line"_s).value(u"args")[0].toString().toInt();
    static const QRegularExpression earlierRelease(u"\\bline (\\d+)"_s);
    return earlierRelease.match(m_english).captured(1).toInt();
}

QList<StoredReason> reasonsOf(const QJsonValue& list)
{
    QList<StoredReason> reasons;
    const QJsonArray items = list.toArray();
    for (const QJsonValue item : items)
        reasons << StoredReason(item[u"why"].toString(), item[u"reason"].toObject());
    return reasons;
}

} // namespace tekil::ui::reconciliation
