#include "ui/toolkit/db/filter.h"

#include "core/base/currency.h"
#include "core/base/uuid.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/amount_reading.h"
#include "ui/toolkit/widgets/text/day.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>
#include <limits>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kFilterDecimals = 4; // more than any currency has
constexpr int kMostListedChoices = 5;

int editDistance(const QString& a, const QString& b)
{
    QVector<int> row(b.size() + 1);
    for (int j = 0; j <= b.size(); ++j)
        row[j] = j;
    for (int i = 1; i <= a.size(); ++i) {
        int diagonal = std::exchange(row[0], i);
        for (int j = 1; j <= b.size(); ++j) {
            const int substitute = diagonal + (a.at(i - 1) == b.at(j - 1) ? 0 : 1);
            diagonal = row[j];
            row[j] = std::min({row[j] + 1, row[j - 1] + 1, substitute});
        }
    }
    return row.back();
}

// The known word that differs by at most two typing errors, if there is one.
QString nearestWord(const QString& word, const QStringList& known)
{
    QString best;
    int distance = 3;
    for (const QString& candidate : known) {
        const int now = editDistance(word, candidate);
        if (now < distance) {
            distance = now;
            best = candidate;
        }
    }
    return best;
}

// No choice differs from another only in case, spacing or the dot of a Turkish i.
QString foldedChoice(const QString& word)
{
    return typedLabel({{}, word}).replace(u'ı', u'i').remove(u'_');
}

QString plainAmount(std::int64_t minor, Language language)
{
    QString text = typedAmount(minor, kFilterDecimals, language);
    while (text.endsWith(u'0'))
        text.chop(1);
    return text.back().isDigit() ? text : text.chopped(1);
}

// The start and end of a day, a minute or a second, in microseconds. Without an offset it is in the clock's zone.
std::optional<std::pair<qint64, qint64>> spanOf(const QString& word, const FilterClock& clock)
{
    static const QRegularExpression minute(u"\\A(.+)[Tt]([0-9]{1,2}:[0-9]{2})\\z"_s);
    const QRegularExpressionMatch match = minute.match(word);
    const QDate day = parseDay(match.hasMatch() ? match.captured(1) : word, dayAt(clock.nowUs, clock.zone));
    if (day.isValid() && !word.contains(u':'))
        return std::pair<qint64, qint64>(dayStartUs(day, clock.zone), dayStartUs(day.addDays(1), clock.zone));
    const QTime timeOfDay = QTime::fromString(match.captured(2), u"H:mm"_s);
    QDateTime time = timeOfDay.isValid() ? QDateTime(day, timeOfDay, clock.zone)
                                         : QDateTime::fromString(word.toUpper(), Qt::ISODate);
    if (time.timeSpec() == Qt::LocalTime)
        time.setTimeZone(clock.zone);
    if (!time.isValid() || !word.contains(u':'))
        return std::nullopt;
    return std::pair<qint64, qint64>(time.toMSecsSinceEpoch() * 1000,
                                     time.addSecs(timeOfDay.isValid() ? 60 : 1).toMSecsSinceEpoch() * 1000);
}

class FilterReader {
    Q_DECLARE_TR_FUNCTIONS(FilterReader)
    using Type = FilterField::Type;

public:
    FilterReader(const FilterSyntax& syntax, const FilterClock& clock) : m_syntax(syntax), m_clock(clock) {}

    Filter read(const QString& typed)
    {
        qsizetype end = 0;
        for (const QString& term : splitTerms(typed)) {
            m_termAt = typed.indexOf(term, end);
            end = m_termAt + term.size();
            m_term = unquoted(term);
            if (term.count(u'"') % 2 != m_term.count(u'"') % 2)
                failTerm(tr("A quotation mark is not closed."));
            else if (!m_term.isEmpty())
                readTerm();
            if (!m_filter.error.isEmpty())
                return {{}, {}, {}, m_filter.error};
        }
        const QString words = m_filter.words.join(u' ');
        if (const auto field = std::ranges::find(m_syntax.fields, Type::Words, &FilterField::type);
            field != m_syntax.fields.end() && !words.isEmpty())
            m_stored << quotedTerm(field->name + u':', words);
        if (m_syntax.search && !words.isEmpty())
            m_filter.terms << m_syntax.search(words);
        m_filter.text = m_stored.join(u' ');
        return m_filter;
    }

private:
    bool has(Type type) const { return std::ranges::count(m_syntax.fields, type, &FilterField::type) > 0; }

    void readTerm()
    {
        static const QRegularExpression shape(u"\\A([a-z]+)(?:\\.([^:]+))?(:|>=|<=|>|<)(.*)\\z"_s,
                                              QRegularExpression::CaseInsensitiveOption);
        const QRegularExpressionMatch match = shape.match(m_term);
        const FilterField* field = m_syntax.field(match.captured(1).toLower());
        const QString member = match.captured(2), sign = match.captured(3), value = match.captured(4);
        if (!match.hasMatch() || m_syntax.fields.isEmpty() || (sign != u":" && !has(Type::Amount))
            || (!field && value.startsWith(u'/')) // a URL
            || (!member.isEmpty() && (!field || field->type != Type::Metadata)))
            return readWord();
        if (!field)
            return failField(match.captured(1));
        if (value.isEmpty())
            return failTerm(tr("“%1” needs a value.").arg(m_term));
        if (sign != u":" && field->type != Type::Amount)
            return failTerm(tr("“%1” is not a field.").arg(m_term), field->name + u':' + value);
        m_field = field;
        m_valueAt = match.capturedStart(4);
        m_prefix = field->name + (member.isEmpty() ? sign : QString(u'.' + member + sign));
        if (field->type == Type::Metadata)
            return add(value, {fragment(), {{parameter(), value}, {parameter(u"_name"), member}}});
        field->type == Type::Amount ? readAmount(sign, value) : readValue(value);
    }

    void readWord()
    {
        m_field = m_syntax.fieldOfWord ? m_syntax.field(m_syntax.fieldOfWord(m_term)) : nullptr;
        if (m_field) {
            m_valueAt = 0;
            m_prefix = m_field->name + u':';
            return readValue(m_term);
        }
        if (m_syntax.words == FilterSyntax::Words::None)
            return failField(m_term);
        if (m_syntax.words == FilterSyntax::Words::One && !m_filter.words.isEmpty())
            return failRepeat();
        m_filter.words << m_term;
        if (!has(Type::Words))
            m_stored << quotedTerm({}, m_term);
    }

    void readValue(const QString& value)
    {
        switch (m_field->type) {
        case Type::Choice: return readChoice(value);
        case Type::Number: return readNumber(value);
        case Type::Period: return readPeriod(value);
        case Type::From:
        case Type::Until: return readBound(value);
        case Type::Words: return m_filter.words.append(value);
        case Type::Pattern: return add(value, termWith(likeEscaped(value).replace(u'*', u'%')));
        case Type::Currency:
            if (!Currency::fromCode(value.toUpper().toStdString()).ok())
                return failValue(tr("“%1” is not a currency. Use a code such as TRY.").arg(value));
            return add(value.toUpper(), termWith(value.toUpper()));
        case Type::Id:
            if (!Uuid::fromText(value.toStdString()).ok())
                return failValue(tr("“%1” is not a complete ID.").arg(value));
            break;
        case Type::Prefix:
            if (value.endsWith(u'*'))
                return add(value, termWith(QString(likeEscaped(value.chopped(1)) + u'%'), u"_prefix"));
            break;
        case Type::Text:
        case Type::Name:
        case Type::Amount:
        case Type::Metadata: break;
        }
        add(value, termWith(value));
    }

    void readChoice(const QString& value)
    {
        if (std::ranges::any_of(m_stored, [this](const QString& term) { return term.startsWith(m_prefix); }))
            return failRepeat();
        const QString wanted = foldedChoice(value);
        for (const auto name : {&FilterChoice::code, &FilterChoice::label})
            for (const FilterChoice& choice : m_field->choices)
                if (wanted == foldedChoice(choice.*name))
                    return add(choice.code, choice.term.value_or(termWith(choice.code)));
        QStringList codes, labels;
        for (const FilterChoice& choice : m_field->choices) {
            codes << choice.code;
            labels << typedLabel(choice);
        }
        if (codes.size() <= kMostListedChoices)
            return failValue(tr("“%1” is not a value of this field. Use one of: %2.").arg(value, codes.join(u", ")));
        failValue(tr("“%1” is not a value of this field.").arg(value),
                  nearestWord(typedLabel({{}, value}), codes + labels));
    }

    void readAmount(const QString& sign, const QString& value)
    {
        static const QHash<QString, QStringView> suffixes{
            {u">"_s, u"_over"}, {u">="_s, u"_from"}, {u"<"_s, u"_under"}, {u"<="_s, u"_to"}};
        const Language language = m_clock.language;
        const AmountReading reading = ui::readAmount(value, kFilterDecimals, language);
        if (reading.kind == AmountReading::Kind::Read || reading.kind == AmountReading::Kind::Zero) {
            const QString plain = plainAmount(reading.minor, Language::English);
            return add(plain, termWith(plain, suffixes.value(sign)));
        }
        const Language other = language == Language::Turkish ? Language::English : Language::Turkish;
        const AmountReading meant = ui::readAmount(value, kFilterDecimals, other);
        failValue(tr("“%1” is not a valid amount. Use the format %2.").arg(value, typedAmount(100'050, 2, language)),
                  meant.kind == AmountReading::Kind::Read ? plainAmount(meant.minor, language) : QString());
    }

    void readNumber(const QString& value)
    {
        static const QRegularExpression range(u"\\A([0-9]{1,18})(?:\\.\\.([0-9]{1,18}))?\\z"_s);
        const QRegularExpressionMatch match = range.match(value);
        if (!match.hasMatch())
            return failValue(tr("“%1” is not an account number. Use 101 or 101..199.").arg(value));
        const qint64 first = match.captured(1).toLongLong(), last = match.captured(2).toLongLong();
        if (match.captured(2).isEmpty())
            return add(value, termWith(first));
        if (first > last)
            return failValue(tr("“%1” ends before it begins.").arg(value));
        add(value, {fragment(u"_range"), {{parameter(u"_from"), first}, {parameter(u"_to"), last}}});
    }

    void readPeriod(const QString& value)
    {
        const QStringList ends = value.split(u".."_s);
        const auto first = spanOf(ends.front().isEmpty() ? u"1970-01-02"_s : ends.front(), m_clock);
        const auto last = spanOf(ends.back().isEmpty() ? u"2199-12-31"_s : ends.back(), m_clock);
        if (ends.size() > 2 || !first || !last || value == u"..")
            return failDate(value);
        if (last->second <= first->first)
            return failValue(tr("“%1” ends before it begins.").arg(value));
        add(value, {fragment(), {{parameter(u"_from"), first->first}, {parameter(u"_before"), last->second}}});
    }

    void readBound(const QString& value)
    {
        const auto span = spanOf(value, m_clock);
        if (!span)
            return failDate(value);
        const bool isStart = m_field->type == Type::From;
        (isStart ? m_fromUs : m_untilUs) = isStart ? span->first : span->second;
        if (m_untilUs <= m_fromUs)
            return failValue(tr("The start date cannot be after the end date."));
        add(value, termWith(isStart ? m_fromUs : m_untilUs));
    }

    QString fragment(QStringView suffix = {}) const
    {
        return (m_field->fragment.isEmpty() ? m_field->name : m_field->fragment) + suffix.toString();
    }

    QString parameter(QStringView suffix = {}) const { return u':' + fragment(suffix); }

    FilterTerm termWith(const QVariant& value, QStringView suffix = {}) const
    {
        return {fragment(suffix), {{parameter(suffix), value}}};
    }

    void add(const QString& stored, const FilterTerm& term)
    {
        if (std::ranges::count(m_filter.terms, term.fragment, &FilterTerm::fragment) > 0)
            return failRepeat();
        m_filter.terms << term;
        m_stored << quotedTerm(m_prefix, stored);
    }

    void failField(const QString& word)
    {
        QStringList names;
        for (const FilterField& field : m_syntax.fields)
            if (field.isOffered)
                names << field.name;
        if (names.size() <= kMostListedChoices)
            return failTerm(tr("“%1” is not a field. Use one of: %2.").arg(word, names.join(u", ")));
        failTerm(tr("“%1” is not a field.").arg(word), nearestWord(word.toLower(), names));
    }

    void failRepeat() { failTerm(tr("“%1” repeats an earlier filter term.").arg(m_term)); }

    void failDate(const QString& value)
    {
        failValue(tr("“%1” is not a valid date. Use today, yesterday, 2026-03-05 or 2026-03-05T14:30.").arg(value));
    }

    void failTerm(const QString& sentence, const QString& meant = {}) { failAt(m_termAt, sentence, meant); }

    void failValue(const QString& sentence, const QString& meant = {})
    {
        failAt(m_termAt + m_valueAt, sentence, meant);
    }

    void failAt(qsizetype index, const QString& sentence, const QString& meant)
    {
        QStringList sentences{sentence};
        if (!meant.isEmpty())
            sentences << tr("Did you mean %1?").arg(meant);
        m_filter.error = (sentences << tr("(character %1)").arg(index + 1)).join(u' ');
    }

    const FilterSyntax& m_syntax;
    const FilterClock& m_clock;
    Filter m_filter;
    QStringList m_stored;
    qint64 m_fromUs = std::numeric_limits<qint64>::min(), m_untilUs = std::numeric_limits<qint64>::max();
    // Of the term that is being read:
    QString m_term, m_prefix;
    const FilterField* m_field = nullptr;
    qsizetype m_termAt = 0, m_valueAt = 0;
};

} // namespace

Filter Filter::parse(const FilterSyntax& syntax, const QString& typed, const FilterClock& clock)
{
    return FilterReader(syntax, clock).read(typed);
}

void Filter::applyTo(ListQuery& query) const
{
    for (const FilterTerm& term : terms)
        query.where(term.fragment, term.values);
}

QVariant Filter::value(const QString& name) const
{
    for (const FilterTerm& term : terms)
        for (const auto& [bound, value] : term.values)
            if (bound == name)
                return value;
    return {};
}

QString filterFor(const QString& text, Language language)
{
    static const QRegularExpression amount(u"(?<=\\A| )(amount(?::|>=|<=|>|<))([0-9.]+)(?=\\z| )"_s);
    if (language == Language::English)
        return text;
    QString written = text;
    for (const QRegularExpressionMatch& term : amount.globalMatch(text)) // no replacement changes the length
        written.replace(term.capturedStart(2), term.capturedLength(2), term.captured(2).replace(u'.', u','));
    return written;
}

} // namespace tekil::ui
