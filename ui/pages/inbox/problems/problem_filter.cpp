#include "ui/pages/inbox/problems/problem_filter.h"

#include "ui/pages/inbox/problems/case_filter.h"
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
using payments::FilterTerms;

namespace {

struct FilterText {
    Q_DECLARE_TR_FUNCTIONS(ProblemFilter)
};

FilterTerms problemTerms()
{
    FilterTerms terms = inboxTerms();
    terms.fields << u"type"_s << u"severity"_s << u"stage"_s << u"payment"_s << u"state"_s;
    terms.statuses = {{u"Resolved"_s, FilterText::tr("Resolved")}};
    terms.choices << reconciliation::caseTerms().choices;
    FilterControl& types = *std::ranges::find(terms.choices, u"type"_s, &FilterControl::field);
    types.label = FilterText::tr("Type");
    for (const FilterControl& control : messages::messageFilterSyntax().controls())
        if (control.field == u"type")
            types.choices << control.choices;
    return terms;
}

QVector<PresetView> problemPresets()
{
    QVector<PresetView> views = recovery::workPresets();
    for (const PresetView& view : reconciliation::casePresets())
        views << PresetView{view.name, kOnlyCases + u' ' + view.filter};
    return views
           + QVector<PresetView>{{FilterText::tr("Parked messages"), kOnlyMessages},
                                 {FilterText::tr("Resolved cases"), kResolved}};
}

bool isWord(const QString& term)
{
    static const QRegularExpression field(u"\\A\"?[A-Za-z]+[:<>]"_s);
    return !term.contains(field) && term.count(u'"') % 2 == 0;
}

// The terms with a field, and the words.
std::pair<QString, QStringList> split(const QString& filter)
{
    QStringList terms, words;
    for (const QString& term : splitTerms(filter))
        (isWord(term) ? words : terms) << term;
    return {terms.join(u' '), words};
}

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
    FilterSyntax syntax = payments::paymentSyntax<problemTerms>(problemPresets);
    syntax.parse = [](const QString& typed, std::int64_t nowUs) {
        const auto [terms, words] = split(typed);
        ParsedFilter parsed = payments::paymentSyntax<problemTerms>(nullptr).parse(terms, nowUs);
        parsed.filter = (QStringList{parsed.filter} + words).join(u' ').trimmed();
        return parsed;
    };
    return syntax;
}

bool applyProblemFilter(ListQuery& list, const QString& filter, const QStringList& labels, std::int64_t nowUs)
{
    const auto [terms, words] = split(filter);
    QJsonArray searches;
    for (QString word : words)
        searches << searchFor(word.remove(u'"'), labels);
    if (!searches.isEmpty())
        list.where(u"words"_s,
                   {{u":words"_s, QString::fromUtf8(QJsonDocument(searches).toJson(QJsonDocument::Compact))}});
    return applyFilter(list, problemTerms(), terms, nowUs);
}

bool hasWords(const QString& filter)
{
    return !split(filter).second.isEmpty();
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
