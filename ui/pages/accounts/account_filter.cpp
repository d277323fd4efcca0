// Words are known in English, as the database writes them, and in the reader's language.
#include "ui/pages/accounts/account_filter.h"

#include "core/base/currency.h"
#include "ui/pages/accounts/account_words.h"
#include "ui/records/days/account_names.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

using Kind = AccountFilterProblem::Kind;

bool same(const QString& a, const QString& b)
{
    return a.compare(b, Qt::CaseInsensitive) == 0;
}

const QStringList kKinds{u"customer"_s, u"merchant"_s, u"system"_s}, kStates{u"open"_s, u"closed"_s};

// The database's word for what was written; empty where it is none.
QString codeOf(const QString& word, const QStringList& codes, QString (*wordFor)(const QString&))
{
    for (const QString& code : codes)
        if (same(word, code) || same(word, wordFor(code)))
            return code;
    return {};
}

QString kindOf(const QString& word)
{
    return codeOf(word, kKinds, kindWord);
}

QString statusOf(const QString& word)
{
    return codeOf(word, kStates, statusWord);
}

QString currencyOf(const QString& word)
{
    const QString code = word.toUpper(); // of Unicode, not of a locale: i becomes I everywhere
    return Currency::fromCode(code.toStdString()).ok() ? code : QString();
}

QStringList accountFilterOffers()
{
    QStringList offers{u"account:"_s, u"owner:"_s, u"kind:"_s, u"currency:"_s, u"state:"_s};
    for (const QString& kind : kKinds)
        offers << u"kind:"_s + kindWord(kind).toLower();
    for (const QString& state : kStates)
        offers << u"state:"_s + statusWord(state).toLower();
    return offers;
}

struct FilterText {
    Q_DECLARE_TR_FUNCTIONS(AccountFilter)
};

QVector<FilterControl> accountControls()
{
    using Control = FilterControl::Kind;
    QVector<std::pair<QString, QString>> kinds, states;
    for (const QString& kind : kKinds)
        kinds.append({kind, kindWord(kind)});
    for (const QString& state : kStates)
        states.append({state, statusWord(state)});
    return {{Control::Choice, u"kind"_s, FilterText::tr("Kind"), kinds},
            {Control::Choice, u"state"_s, FilterText::tr("Status"), states},
            {Control::Name, u"currency"_s, FilterText::tr("Currency")},
            {Control::Text, u"owner"_s, FilterText::tr("Owner")}};
}

QVector<PresetView> accountPresets()
{
    return {{FilterText::tr("Merchant accounts"), u"kind:merchant"_s},
            {FilterText::tr("Open customer accounts"), u"kind:customer state:open"_s},
            {FilterText::tr("System accounts"), u"kind:system"_s},
            {FilterText::tr("Closed accounts"), u"state:closed"_s}};
}

} // namespace

std::variant<AccountFilter, AccountFilterProblem> AccountFilter::parse(const QString& text)
{
    if (text.count(u'"') % 2 != 0)
        return AccountFilterProblem{Kind::QuoteOpen, {}};
    AccountFilter filter;
    QStringList owner;
    for (QString word : splitTerms(text))
        if (const auto problem = filter.read(word.remove(u'"'), owner))
            return *problem;
    if (const QString name = owner.join(u' '); !name.isEmpty()) {
        filter.m_terms << Term{u"owner"_s,
                               {{u":owner"_s, QString(u'%' + likeEscaped(name).replace(u' ', u'%') + u'%')},
                                {u":purposes"_s, purposeNamesJson()}}};
        filter.m_words << quotedTerm(u"owner:"_s, name);
    }
    return filter;
}

std::optional<AccountFilterProblem> AccountFilter::read(const QString& word, QStringList& owner)
{
    static const QRegularExpression number(u"\\A[0-9]{1,18}(\\.\\.[0-9]{1,18})?\\z"_s);
    if (const qsizetype colon = word.indexOf(u':'); colon > 0) {
        if (colon + 1 == word.size())
            return AccountFilterProblem{Kind::ValueMissing, word.left(colon)};
        return readField(word.left(colon).toLower(), word.mid(colon + 1), owner);
    }
    if (number.match(word).hasMatch())
        return readField(u"account"_s, word, owner);
    if (!kindOf(word).isEmpty())
        return readField(u"kind"_s, word, owner);
    if (!statusOf(word).isEmpty())
        return readField(u"state"_s, word, owner);
    if (!currencyOf(word).isEmpty())
        return readField(u"currency"_s, word, owner);
    owner << word;
    return std::nullopt;
}

std::optional<AccountFilterProblem> AccountFilter::readField(const QString& field, const QString& value,
                                                             QStringList& owner)
{
    static const QRegularExpression number(u"\\A[0-9]{1,18}\\z"_s);
    if (field == u"account"_s || field == u"id"_s) {
        const QStringList ends = value.split(u".."_s);
        for (const QString& end : ends)
            if (ends.size() > 2 || !number.match(end).hasMatch())
                return AccountFilterProblem{Kind::NotANumber, value};
        m_words << u"account:"_s + value;
        if (ends.size() == 1)
            return add(value, u"number"_s, {{u":number"_s, value.toLongLong()}});
        return add(value, u"range"_s,
                   {{u":range_from"_s, ends.at(0).toLongLong()}, {u":range_to"_s, ends.at(1).toLongLong()}});
    }
    if (field == u"owner"_s) {
        owner << value;
        return std::nullopt;
    }
    const bool isKind = field == u"kind"_s, isState = field == u"state"_s;
    if (!isKind && !isState && field != u"currency"_s)
        return AccountFilterProblem{Kind::NotAField, field};
    const QString code = isKind ? kindOf(value) : isState ? statusOf(value) : currencyOf(value);
    if (code.isEmpty())
        return AccountFilterProblem{isKind ? Kind::NotAKind : isState ? Kind::NotAState : Kind::NotACurrency, value};
    m_words << field + u':' + code;
    const QString fragment = isState ? u"status"_s : field;
    return add(value, fragment, {{u':' + fragment, code}});
}

std::optional<AccountFilterProblem> AccountFilter::add(const QString& word, const QString& fragment,
                                                       QVector<std::pair<QString, QVariant>> values)
{
    for (const Term& term : m_terms)
        if (term.fragment == fragment)
            return AccountFilterProblem{Kind::Twice, word};
    m_terms << Term{fragment, std::move(values)};
    return std::nullopt;
}

FilterSyntax accountSyntax()
{
    const auto parse = [](const QString& typed, std::int64_t /*nowUs*/) {
        const auto parsed = AccountFilter::parse(typed);
        const auto* problem = std::get_if<AccountFilterProblem>(&parsed);
        return ParsedFilter{typed, problem ? sentenceOf(*problem) : QString()};
    };
    const auto expand = [](const QString& text) {
        const auto parsed = AccountFilter::parse(text);
        const auto* filter = std::get_if<AccountFilter>(&parsed);
        return filter ? filter->text() : text;
    };
    return {.parse = parse,
            .completions = accountFilterOffers,
            .controls = accountControls,
            .presets = accountPresets,
            .expand = expand};
}

void AccountFilter::applyTo(ListQuery& query) const
{
    for (const Term& term : m_terms)
        query.where(term.fragment, term.values);
}

} // namespace tekil::ui::ledger
