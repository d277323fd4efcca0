#include "ui/pages/transactions/record/record_search.h"

#include "sql_console.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/metadata/metadata_pair.h"
#include "ui/records/operation/link_list.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace tekil::ui::record {

using namespace Qt::Literals::StringLiterals;

namespace {

struct SearchText {
    Q_DECLARE_TR_FUNCTIONS(RecordSearch)
};

QString matchText(const QString& code)
{
    static const QHash<QString, const char*> texts{
        {u"id"_s, QT_TRANSLATE_NOOP("RecordSearch", "ID")},
        {u"key"_s, QT_TRANSLATE_NOOP("RecordSearch", "idempotency key")},
        {u"invoice"_s, QT_TRANSLATE_NOOP("RecordSearch", "invoice")},
        {u"step"_s, QT_TRANSLATE_NOOP("RecordSearch", "capture or cancellation")},
        {u"posting"_s, QT_TRANSLATE_NOOP("RecordSearch", "ledger transaction")},
        {u"provider_reference"_s, QT_TRANSLATE_NOOP("RecordSearch", "provider reference")},
        {u"other_reference"_s, QT_TRANSLATE_NOOP("RecordSearch", "bank reference")},
        {u"order_number"_s, QT_TRANSLATE_NOOP("RecordSearch", "order number")},
        {u"authorization_code"_s, QT_TRANSLATE_NOOP("RecordSearch", "authorization code")},
        {u"metadata"_s, QT_TRANSLATE_NOOP("RecordSearch", "metadata")},
        {u"destination"_s, QT_TRANSLATE_NOOP("RecordSearch", "destination")},
        {u"refused_key"_s, QT_TRANSLATE_NOOP("RecordSearch", "duplicated by this key")},
        {u"case"_s, QT_TRANSLATE_NOOP("RecordSearch", "reference in a case")},
        {u"case_number"_s, QT_TRANSLATE_NOOP("RecordSearch", "case number")},
        {u"line"_s, QT_TRANSLATE_NOOP("RecordSearch", "settlement line")}};
    return texts.contains(code) ? SearchText::tr(texts.value(code)) : SearchText::tr("reference");
}

FindHit hitOf(const Row& row)
{
    const QJsonObject json = jsonOf(row.text(0));
    const Operation found = operationOf(json);
    const RelatedRecord place = placeOfKind(found.kind, found.operationId);
    FindHit hit;
    hit.id = place.record;
    hit.pageId = place.page;
    hit.by = matchText(row.text(1));
    if (found.shownStatus.isEmpty()) {
        hit.icon = Icon::Reconciliation;
        hit.title = found.kind == u"payout" ? SearchText::tr("Payout %1").arg(found.invoice)
                    : found.kind == u"case" ? cases::caseWords(found.invoice).name
                                            : found.invoice;
        if (json[u"amount_minor"].isDouble())
            hit.amount = actions::moneyIn({{u"amountMinor"_s, json[u"amount_minor"]}, {u"currency"_s, found.currency}});
        hit.detail = found.provider;
        return hit;
    }
    const StateWord status = statusWord(found.shownStatus);
    hit.shape = status.shape;
    hit.title = operationTitle(found.kind, found.invoice);
    hit.amount = amountText(found.amount());
    hit.detail = QStringList{status.word, found.merchant, timeText(found.createdUs)}.join(u" · "_s);
    return hit;
}

} // namespace

QVector<Query> searchQueries(const QString& typed)
{
    static const QRegularExpression caseNumber(u"\\A(?:case|vaka) +#?([0-9]{1,18})\\z"_s,
                                               QRegularExpression::CaseInsensitiveOption);
    const QString word = QString(typed).replace(caseNumber, u"case \\1"_s);
    constexpr int kShortestEnding = 3;
    const QString ending = word.section(u'…', -1); // tables shorten text in the middle, and ids at the start
    const QString start = word.contains(u'…') ? word.section(u'…', 0, 0) : QString();
    auto values = metadataSearch(word);
    values += {{u":word"_s, word},
               {u":prefix"_s, QString(likeEscaped(word) + u'%')},
               {u":ending"_s, ending.size() < kShortestEnding
                                  ? QVariant(QMetaType::fromType<QString>())
                                  : QVariant(QString(likeEscaped(start) + u'%' + likeEscaped(ending)))}};
    return kept({statement(sql::console::records::search, values)});
}

FindAnswer hitsOf(const Answer& answer)
{
    if (answer.failed())
        return {{}, problemOf(*answer.error).what};
    FindAnswer result;
    for (const Row& row : answer.rows.front())
        result.hits << hitOf(row);
    return result;
}

} // namespace tekil::ui::record
