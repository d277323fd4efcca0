// Reads terms from left to right; the first that cannot be understood is the problem told.
#include "ui/records/payments/payment_filter.h"

#include "core/base/currency.h"
#include "core/base/payment_state.h"
#include "core/base/uuid.h"
#include "ui/records/metadata/metadata_pair.h"
#include "ui/toolkit/widgets/text/amount_reading.h"
#include "ui/toolkit/widgets/text/day.h"

#include <QDate>
#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kMsToUs = 1000;

const QStringList& fields()
{
    static const QStringList all{u"state"_s,    u"invoice"_s,  u"key"_s,        u"merchant"_s,  u"account"_s,
                                 u"amount"_s,   u"created"_s,  u"id"_s,         u"currency"_s,  u"type"_s,
                                 u"provider"_s, u"customer"_s, u"beside"_s,     u"reference"_s, u"case"_s,
                                 u"retried"_s,  u"unknown"_s,  u"customerof"_s, u"metadata"_s,  u"reason"_s,
                                 u"refunded"_s, u"disputed"_s, u"checkout"_s,   u"latency"_s};
    return all;
}

// The values of a field that has a fragment for each, such as refunded_yes.
QStringList choicesOf(const QString& field)
{
    if (field == u"latency"_s)
        return {u"measured"_s, u"slow"_s};
    const bool isFlag = field == u"refunded"_s || field == u"disputed"_s || field == u"checkout"_s;
    return isFlag ? QStringList{u"yes"_s, u"no"_s} : QStringList();
}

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

QString nearest(const QString& word, const QStringList& known)
{
    QString best;
    int distance = 3; // two slips are a slip, three are another word
    for (const QString& candidate : known) {
        const int now = editDistance(word, candidate);
        if (now < distance) {
            distance = now;
            best = candidate;
        }
    }
    return best;
}

QString statusCode(Shape status)
{
    return snakeCase(statusName(status));
}

// Values of state: that are no status. Each has its own fragment.
QStringList derivedStates()
{
    return {u"refunded"_s, u"partly_refunded"_s, u"expiring"_s};
}

// Unicode's own small İ is two characters, and nobody types them.
QString lowered(QString word)
{
    return word.replace(u'İ', u'i').toLower();
}

// The four letters i of Turkish are one here: no state is told from another by its dot.
QString folded(const QString& word)
{
    return lowered(word).replace(u'ı', u'i').remove(u'_').remove(u' ');
}

QString typedWord(Shape status)
{
    return lowered(wordOf(status)).replace(u' ', u'_');
}

std::optional<Shape> statusOf(const QString& word)
{
    for (const Shape status : kPaymentStatuses)
        if (folded(word) == folded(statusName(status)) || folded(word) == folded(wordOf(status)))
            return status;
    return std::nullopt;
}

// More decimals than any currency has, so that the amount holds for all of them.
constexpr int kDecimals = 4;

QString plainAmount(std::int64_t minor, Language language)
{
    QString text = typedAmount(minor, kDecimals, language);
    while (text.endsWith(u'0'))
        text.chop(1);
    return text.back().isDigit() ? text : text.chopped(1);
}

bool isUuid(const QString& word)
{
    return Uuid::fromText(word.toStdString()).ok();
}

bool isNumber(const QString& word)
{
    static const QRegularExpression whole(u"\\A[0-9]{1,18}\\z"_s);
    return whole.match(word).hasMatch();
}

} // namespace

class FilterReader {
public:
    FilterReader(FilterTerms terms, const QString& text, const FilterClock& clock)
        : m_terms(std::move(terms)), m_text(text), m_clock(clock)
    {
    }

    std::variant<PaymentFilter, FilterProblem> read()
    {
        while (nextTerm() && !m_problem)
            readTerm();
        if (m_problem)
            return *m_problem;
        return m_filter;
    }

private:
    // Cuts the next term at white space outside quotes.
    bool nextTerm()
    {
        while (m_at < m_text.size() && m_text.at(m_at).isSpace())
            ++m_at;
        if (m_at >= m_text.size())
            return false;
        m_termAt = m_at;
        m_term.clear();
        bool quoted = false;
        for (; m_at < m_text.size() && (quoted || !m_text.at(m_at).isSpace()); ++m_at) {
            if (m_text.at(m_at) == u'"')
                quoted = !quoted;
            else
                m_term += m_text.at(m_at);
        }
        if (quoted)
            fail(FilterProblem::Kind::QuoteOpen, m_term, {}, 0);
        return true;
    }

    void readTerm()
    {
        static const QRegularExpression shape(u"\\A([a-z]+)(:|>=|<=|>|<)(.*)\\z"_s,
                                              QRegularExpression::CaseInsensitiveOption);
        if (const std::optional<MetadataPair> wanted = metadataTerm(m_term);
            wanted && m_terms.fields.contains(u"metadata"_s))
            return wanted->value.isEmpty() ? fail(FilterProblem::Kind::ValueMissing, m_term.chopped(1), {}, 0)
                                           : add(u"metadata"_s, metadataValues(*wanted));
        const QRegularExpressionMatch match = shape.match(m_term);
        if (!match.hasMatch())
            return bareWord();
        const QString field = match.captured(1).toLower();
        const QString sign = match.captured(2), value = match.captured(3);
        const auto valueAt = static_cast<int>(match.capturedStart(3));
        if (!m_terms.fields.contains(field))
            return fail(FilterProblem::Kind::NotAField, match.captured(1), nearest(field, m_terms.fields), 0);
        if (value.isEmpty())
            return fail(FilterProblem::Kind::ValueMissing, field, {}, 0);
        if (sign != u":"_s && field != u"amount"_s)
            return fail(FilterProblem::Kind::NotAField, m_term, field + u':' + value, 0);
        readField(field, sign, value, valueAt);
    }

    void readField(const QString& field, const QString& sign, const QString& value, int valueAt)
    {
        if (field == u"state"_s)
            return m_terms.statuses.isEmpty() ? readState(value, valueAt) : readListedState(value, valueAt);
        if (field == u"amount"_s)
            return readAmount(sign, value, valueAt);
        if (field == u"created"_s || field == u"retried"_s || field == u"unknown"_s)
            return readPeriod(field, value, valueAt);
        if (field == u"account"_s)
            return readAccount(value, valueAt);
        if (field == u"id"_s || field == u"beside"_s) {
            const QString fragment = field == u"id"_s ? u"operation"_s : field;
            return isUuid(value) ? add(fragment, {{field == u"id"_s ? u":operation_id"_s : u":beside"_s, value}})
                                 : fail(FilterProblem::Kind::NotAnId, value, {}, valueAt);
        }
        if ((field == u"invoice"_s || field == u"key"_s) && value.endsWith(u'*'))
            return add(field + u"_prefix"_s, {{u':' + field + u"_prefix"_s, likeEscaped(value.chopped(1)) + u'%'}});
        if (!choicesOf(field).isEmpty())
            return readChoice(field, value, valueAt);
        for (const FilterControl& control : std::as_const(m_terms.choices)) {
            QStringList known;
            for (const auto& [choice, label] : control.choices)
                known << choice;
            if (control.field == field && !known.contains(value))
                return fail(FilterProblem::Kind::NotAValue, value, nearest(lowered(value), known), valueAt);
        }
        const QString code = field == u"currency"_s ? value.toUpper() : value;
        if (field == u"currency"_s && !Currency::fromCode(code.toStdString()).ok())
            return fail(FilterProblem::Kind::NotACurrency, value, {}, valueAt);
        m_term = field + u':' + code;
        add(field, {{u':' + field, code}});
    }

    void readChoice(const QString& field, const QString& value, int at)
    {
        const QStringList choices = choicesOf(field);
        if (!choices.contains(value.toLower()))
            return fail(FilterProblem::Kind::NotAChoice, value, choices.join(u", "_s), at);
        m_term = field + u':' + value.toLower();
        for (const QString& choice : choices)
            if (m_filter.m_words.contains(field + u':' + choice))
                return fail(FilterProblem::Kind::Twice, m_term, {}, 0);
        add(field + u'_' + value.toLower(), {});
    }

    void bareWord()
    {
        if (!m_terms.takesWords)
            return fail(FilterProblem::Kind::NotAField, m_term, nearest(lowered(m_term), m_terms.fields), 0);
        if (isUuid(m_term))
            return add(u"operation"_s, {{u":operation_id"_s, m_term}});
        add(u"word"_s, {{u":word_prefix"_s, likeEscaped(m_term) + u'%'}, {u":word"_s, m_term}});
    }

    void readState(const QString& value, int at)
    {
        if (const QString code = value.toLower(); derivedStates().contains(code)) {
            m_term = u"state:"_s + code;
            return add(code, {});
        }
        const std::optional<Shape> status = statusOf(value);
        if (!status) {
            QStringList known = derivedStates();
            for (const Shape one : kPaymentStatuses)
                known << statusCode(one) << typedWord(one);
            return fail(FilterProblem::Kind::NotAState, value, nearest(lowered(value), known), at);
        }
        m_term = statusFilter(*status);
        // Open states and stages are found by their own indexes; what has ended is met by the list's own order.
        const PaymentState state = stateOfStatus(*status);
        add(shapeOf(state) != *status ? u"stage"_s
            : isEnd(state)            ? u"state"_s
                                      : u"open"_s,
            {{u":state"_s, statusName(*status)}});
    }

    void readListedState(const QString& value, int at)
    {
        QStringList known;
        for (const auto& [name, word] : std::as_const(m_terms.statuses)) {
            if (folded(value) == folded(name) || folded(value) == folded(word)) {
                m_term = u"state:"_s + snakeCase(name);
                return add(u"state"_s, {{u":state"_s, name}});
            }
            known << snakeCase(name);
        }
        fail(FilterProblem::Kind::NotAState, value, nearest(lowered(value), known), at);
    }

    void readAmount(const QString& sign, const QString& value, int at)
    {
        const AmountReading reading = ui::readAmount(value, kDecimals, m_clock.language);
        if (reading.kind != AmountReading::Kind::Read && reading.kind != AmountReading::Kind::Zero) {
            const Language other = m_clock.language == Language::Turkish ? Language::English : Language::Turkish;
            const AmountReading meant = ui::readAmount(value, kDecimals, other);
            const bool isOther = meant.kind == AmountReading::Kind::Read;
            return fail(FilterProblem::Kind::NotAnAmount, value,
                        isOther ? plainAmount(meant.minor, m_clock.language) : QString(), at);
        }
        const QString fragment = sign == u">"_s    ? u"amount_over"_s
                                 : sign == u">="_s ? u"amount_from"_s
                                 : sign == u"<"_s  ? u"amount_under"_s
                                 : sign == u"<="_s ? u"amount_to"_s
                                                   : u"amount"_s;
        const QString plain = plainAmount(reading.minor, Language::English);
        m_term = u"amount"_s + sign + plain;
        add(fragment, {{u':' + fragment, plain}});
    }

    void readAccount(const QString& value, int at)
    {
        const QStringList ends = value.split(u".."_s);
        if (ends.size() > 2 || !std::all_of(ends.begin(), ends.end(), isNumber))
            return fail(FilterProblem::Kind::NotAnAccount, value, {}, at);
        if (ends.size() == 1)
            return add(u"account"_s, {{u":account"_s, value.toLongLong()}});
        if (ends.at(0).toLongLong() > ends.at(1).toLongLong())
            return fail(FilterProblem::Kind::ReversedRange, value, {}, at);
        add(u"account_range"_s,
            {{u":account_from"_s, ends.at(0).toLongLong()}, {u":account_to"_s, ends.at(1).toLongLong()}});
    }

    // The start and end of a day, or of one second in ISO 8601. Without an offset it is in the reader's zone.
    std::optional<std::pair<qint64, qint64>> spanOf(const QString& word) const
    {
        if (!word.contains(u':')) {
            const QDate day = parseDay(word, dayAt(m_clock.nowUs, m_clock.zone));
            if (!day.isValid())
                return std::nullopt;
            return std::pair<qint64, qint64>(dayStartUs(day, m_clock.zone), dayStartUs(day.addDays(1), m_clock.zone));
        }
        QDateTime time = QDateTime::fromString(word.toUpper(), Qt::ISODate);
        if (time.timeSpec() == Qt::LocalTime)
            time.setTimeZone(m_clock.zone);
        if (!time.isValid())
            return std::nullopt;
        return std::pair<qint64, qint64>(time.toMSecsSinceEpoch() * kMsToUs,
                                         time.addSecs(1).toMSecsSinceEpoch() * kMsToUs);
    }

    void readPeriod(const QString& field, const QString& value, int at)
    {
        const QStringList ends = value.split(u".."_s);
        const auto first = spanOf(ends.front().isEmpty() ? u"1970-01-02"_s : ends.front());
        const auto last = spanOf(ends.back().isEmpty() ? u"2199-12-31"_s : ends.back());
        if (ends.size() > 2 || !first || !last || value == u".."_s)
            return fail(FilterProblem::Kind::NotADate, value, {}, at);
        if (last->second <= first->first)
            return fail(FilterProblem::Kind::ReversedRange, value, {}, at);
        if (field != u"created"_s)
            return add(field, {{u':' + field + u"_from"_s, first->first}, {u':' + field + u"_before"_s, last->second}});
        add(u"created_from"_s, {{u":created_from"_s, first->first}});
        add(u"created_before"_s, {{u":created_before"_s, last->second}});
    }

    void add(const QString& fragment, QVector<std::pair<QString, QVariant>> values)
    {
        for (const PaymentFilter::Term& term : m_filter.m_terms)
            if (term.fragment == fragment || (isState(term.fragment) && isState(fragment)))
                return fail(FilterProblem::Kind::Twice, m_term, {}, 0);
        m_filter.m_terms << PaymentFilter::Term{fragment, std::move(values)};
        const QString word = m_term.contains(u' ') ? u'"' + m_term + u'"' : m_term;
        if (m_filter.m_words.isEmpty() || m_filter.m_words.last() != word) // a day is two fragments and one word
            m_filter.m_words << word;
    }

    static bool isState(const QString& fragment)
    {
        return fragment == u"state"_s || fragment == u"open"_s || fragment == u"stage"_s
               || derivedStates().contains(fragment);
    }

    void fail(FilterProblem::Kind kind, const QString& word, const QString& suggestion, int offset)
    {
        if (!m_problem)
            m_problem = FilterProblem{kind, word, suggestion, static_cast<int>(m_termAt) + offset + 1};
    }

    FilterTerms m_terms;
    QString m_text;
    FilterClock m_clock;
    qsizetype m_at = 0;
    qsizetype m_termAt = 0;
    QString m_term;
    PaymentFilter m_filter;
    std::optional<FilterProblem> m_problem;
};

std::variant<PaymentFilter, FilterProblem> PaymentFilter::parse(const QString& text, const FilterClock& clock)
{
    return parseWith(paymentTerms(), text, clock);
}

std::variant<PaymentFilter, FilterProblem> PaymentFilter::parseWith(const FilterTerms& terms, const QString& text,
                                                                    const FilterClock& clock)
{
    return FilterReader(terms, text, clock).read();
}

QString filterFor(const QString& text, Language language)
{
    static const QRegularExpression amount(u"(?<=\\A| )(amount(?::|>=|<=|>|<))([0-9.]+)(?=\\z| )"_s);
    if (language == Language::English)
        return text;
    QString written = text;
    for (QRegularExpressionMatchIterator found = amount.globalMatch(text); found.hasNext();) {
        const QRegularExpressionMatch term = found.next(); // one mark takes another's place: no length changes
        written.replace(term.capturedStart(2), term.capturedLength(2), term.captured(2).replace(u'.', u','));
    }
    return written;
}

QString snakeCase(QString name)
{
    static const QRegularExpression laterCapital(u"(?<=.)(?=[A-Z])"_s);
    return name.replace(laterCapital, u"_"_s).toLower();
}

FilterTerms paymentTerms()
{
    return {fields()};
}

QString statusFilter(Shape status)
{
    return u"state:"_s + statusCode(status);
}

QStringList filterOffers()
{
    QStringList offers;
    for (const QString& field : fields())
        if (field != u"beside"_s && field != u"customerof"_s) // kept for saved filters
            offers << field + u':';
    for (const Shape status : kPaymentStatuses)
        offers << u"state:"_s + typedWord(status);
    for (const QString& code : derivedStates())
        offers << u"state:"_s + code;
    for (const QString& field : fields())
        for (const QString& choice : choicesOf(field))
            offers << field + u':' + choice;
    offers << u"created:today"_s << u"created:yesterday"_s << u"case:open"_s << u"case:critical"_s;
    return offers;
}

QStringList offersOf(const FilterTerms& terms)
{
    QStringList offers;
    for (const QString& field : terms.fields)
        offers << field + u':';
    for (const auto& [name, word] : terms.statuses)
        offers << u"state:"_s + lowered(word).replace(u' ', u'_');
    for (const FilterControl& control : terms.choices)
        for (const auto& [choice, label] : control.choices)
            offers << control.field + u':' + choice;
    return offers << u"created:today"_s << u"created:yesterday"_s;
}

QString filterOfAmount(const QString& words, const FilterClock& clock)
{
    static const QRegularExpression currency(u"\\A[A-Za-z]{3}\\z"_s);
    const QStringList parts = words.simplified().split(u' ');
    QStringList terms{u"amount:"_s + parts.front()};
    static const QHash<QString, QString> symbols{{u"TL"_s, u"TRY"_s}, {u"₺"_s, u"TRY"_s}, {u"€"_s, u"EUR"_s}};
    for (const QString& typed : parts.mid(1)) {
        const QString part = symbols.value(typed.toUpper(), typed);
        terms << (currency.match(part).hasMatch() ? u"currency:"_s : u"created:"_s) + part;
    }
    const auto parsed = PaymentFilter::parse(terms.join(u' '), clock);
    const auto* filter = std::get_if<PaymentFilter>(&parsed);
    return filter ? filter->text() : QString();
}

void PaymentFilter::applyTo(ListQuery& query) const
{
    for (const Term& term : m_terms)
        query.where(term.fragment, term.values);
}

} // namespace tekil::ui::payments
