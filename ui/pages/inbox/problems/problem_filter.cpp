#include "ui/pages/inbox/problems/problem_filter.h"

#include "ui/pages/inbox/problems/case_list.h"
#include "ui/pages/inbox/problems/problem.h"
#include "ui/pages/inbox/unknown/unknown_source.h"
#include "ui/records/assignments/work_page.h"
#include "ui/records/messages/message_filter.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/texts/act_words.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;
namespace {

struct FilterText {
    Q_DECLARE_TR_FUNCTIONS(ProblemFilter)
};

bool hasWordStarting(const QString& text, const QString& word)
{
    const auto plain = [](QString letters) { // the Turkish i and I are one letter here
        return letters.replace(u'İ', u'i').toLower().replace(u'ı', u'i').prepend(u' ');
    };
    return plain(text).contains(plain(word));
}

QJsonObject searchFor(const QString& word, const QStringList& labels)
{
    static const QRegularExpression figure(u"\\A[0-9][0-9.,]*\\z"_s), notDigit(u"[^0-9]"_s), zeros(u"\\A0+"_s);
    QJsonArray matching, roles;
    for (const QString& label : labels)
        if (hasWordStarting(wordingOf(label), word))
            matching << label;
    for (const QString& role : {u"operations"_s, u"finance"_s, u"admin"_s})
        if (hasWordStarting(roleName(role), word))
            roles << role;
    const QString digits = word.contains(figure) ? QString(word).remove(notDigit).remove(zeros) : QString();
    return {{u"pattern"_s, likeEscaped(word) + u'%'},
            {u"amount"_s, digits.isEmpty() ? QJsonValue() : digits},
            {u"labels"_s, matching},
            {u"roles"_s, roles},
            {u"invoice"_s, hasWordStarting(operationTitle({}, {}), word)}};
}

} // namespace

FilterSyntax problemSyntax()
{
    using Type = FilterField::Type;
    const FilterSyntax waiting = waitingSyntax(), cases = *reconciliation::caseList().filter;
    FilterField types = *cases.field(u"type"_s);
    types.choices << messages::messageSyntax().field(u"type"_s)->choices;
    const QVector<FilterField> own{
        types,
        *cases.field(u"severity"_s),
        {u"state"_s, Type::Choice, FilterText::tr("Status"), {{u"resolved"_s, FilterText::tr("Resolved")}}},
        {u"stage"_s},
        {u"payment"_s}};
    QVector<PresetView> views = waiting.presets;
    for (const PresetView& view : cases.presets)
        views << PresetView{view.name, kOnlyCases + u' ' + view.filter};
    views << PresetView{FilterText::tr("Parked messages"), kOnlyMessages}
          << PresetView{FilterText::tr("Resolved cases"), kResolved};
    return {waiting.fields + own, views, FilterText::tr("Filter"), FilterSyntax::Words::Many};
}

void searchProblems(ListQuery& list, const QStringList& words, const QStringList& labels)
{
    QJsonArray searches;
    for (const QString& word : words)
        searches << searchFor(word, labels);
    if (!searches.isEmpty())
        list.where(u"words"_s,
                   {{u":words"_s, QString::fromUtf8(QJsonDocument(searches).toJson(QJsonDocument::Compact))}});
}

QString withoutKind(const QString& filter)
{
    QStringList terms = splitTerms(filter);
    terms.removeIf(
        [](const QString& term) { return term == kOnlyCases || term == kOnlyMessages || term == kResolved; });
    return terms.join(u' ');
}

void adoptSavedViews(const QString& login)
{
    for (const auto& [list, kind] : {std::pair(u"cases"_s, kOnlyCases), {u"parked_messages"_s, kOnlyMessages}})
        for (const SavedView& view : savedViews(list, login)) {
            QString name = view.name;
            while (std::ranges::count(savedViews(u"inbox"_s, login), name, &SavedView::name) > 0)
                name += u'+';
            saveView(u"inbox"_s, login, {name, QString(kind + u' ' + view.filter).trimmed(), kByTime, view.order, {}});
            removeView(list, login, view.name);
        }
}

} // namespace tekil::ui::inbox
