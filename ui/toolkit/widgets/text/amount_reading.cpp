// Reading is by characters, never by a locale: what is not exactly the notation is refused.
#include "ui/toolkit/widgets/text/amount_reading.h"

#include "core/base/money.h"

#include <algorithm>
#include <array>
#include <optional>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kGroup = 3;

bool isDigits(QStringView text)
{
    return !text.isEmpty() && std::all_of(text.begin(), text.end(), [](QChar c) { return c >= u'0' && c <= u'9'; });
}

struct Notation {
    QChar group, decimal;
};

Notation notationOf(Language language)
{
    return language == Language::Turkish ? Notation{u'.', u','} : Notation{u',', u'.'};
}

// The text as the JSON grammar writes it, "1250.00"; nothing where it is not exactly in this notation.
std::optional<QString> plainDecimal(const QString& text, Notation notation)
{
    const QStringList parts = text.split(notation.decimal);
    if (parts.size() > 2 || (parts.size() == 2 && !isDigits(parts.at(1))))
        return std::nullopt;
    const QStringList groups = parts.front().split(notation.group);
    for (int i = 0; i < groups.size(); ++i) {
        const QString& group = groups.at(i);
        const bool fits = groups.size() == 1 || (i == 0 ? group.size() <= kGroup : group.size() == kGroup);
        if (!isDigits(group) || !fits)
            return std::nullopt;
    }
    // "0.500" would be read as five hundred; nobody writes that number so.
    if (groups.front().startsWith(u'0') && (groups.size() > 1 || groups.front().size() > 1))
        return std::nullopt;
    const QString whole = groups.join(QString());
    return parts.size() == 2 ? whole + u'.' + parts.at(1) : whole;
}

AmountReading readIn(const QString& text, int exponent, Notation notation)
{
    const std::optional<QString> plain = plainDecimal(text, notation);
    if (!plain)
        return {AmountReading::Kind::NotANumber, 0, {}};
    const qsizetype dot = plain->indexOf(u'.');
    if (dot >= 0 && plain->size() - dot - 1 > exponent)
        return {AmountReading::Kind::TooManyDecimals, 0, {}};
    const Result<std::int64_t> minor = minorFromDecimal(plain->toStdString(), exponent);
    if (!minor || *minor > kMaxAmountMinor)
        return {AmountReading::Kind::TooLarge, 0, {}};
    if (*minor == 0)
        return {AmountReading::Kind::Zero, 0, {}};
    return {AmountReading::Kind::Read, *minor, {}};
}

struct Numerals {
    std::array<const char16_t*, 20> ones;
    std::array<const char16_t*, 10> tens;
    const char16_t* hundred;
    std::array<const char16_t*, 6> scales;
};

constexpr Numerals kEnglish{
    {u"zero",     u"one",     u"two",     u"three",     u"four",     u"five",    u"six",
     u"seven",    u"eight",   u"nine",    u"ten",       u"eleven",   u"twelve",  u"thirteen",
     u"fourteen", u"fifteen", u"sixteen", u"seventeen", u"eighteen", u"nineteen"},
    {u"", u"", u"twenty", u"thirty", u"forty", u"fifty", u"sixty", u"seventy", u"eighty", u"ninety"},
    u"hundred",
    {u"", u"thousand", u"million", u"billion", u"trillion", u"quadrillion"}};
constexpr Numerals kTurkish{{u"sıfır",   u"bir",    u"iki",     u"üç",      u"dört",     u"beş",     u"altı",
                             u"yedi",    u"sekiz",  u"dokuz",   u"on",      u"on bir",   u"on iki",  u"on üç",
                             u"on dört", u"on beş", u"on altı", u"on yedi", u"on sekiz", u"on dokuz"},
                            {u"", u"", u"yirmi", u"otuz", u"kırk", u"elli", u"altmış", u"yetmiş", u"seksen", u"doksan"},
                            u"yüz",
                            {u"", u"bin", u"milyon", u"milyar", u"trilyon", u"katrilyon"}};

QString word(const char16_t* text)
{
    return QString::fromUtf16(text);
}

QString belowThousand(int number, Language language)
{
    const bool turkish = language == Language::Turkish;
    const Numerals& numerals = turkish ? kTurkish : kEnglish;
    QStringList words;
    const int hundreds = number / 100, rest = number % 100;
    if (hundreds > 1 || (hundreds == 1 && !turkish))
        words << word(numerals.ones.at(static_cast<std::size_t>(hundreds)));
    if (hundreds > 0)
        words << word(numerals.hundred);
    if (rest >= 20) {
        const QString tens = word(numerals.tens.at(static_cast<std::size_t>(rest / 10)));
        if (rest % 10 == 0)
            words << tens;
        else
            words << tens + (turkish ? u' ' : u'-') + word(numerals.ones.at(static_cast<std::size_t>(rest % 10)));
    } else if (rest > 0) {
        words << word(numerals.ones.at(static_cast<std::size_t>(rest)));
    }
    return words.join(u' ');
}

QString inWords(std::int64_t number, Language language)
{
    const Numerals& numerals = language == Language::Turkish ? kTurkish : kEnglish;
    if (number == 0)
        return word(numerals.ones.front());
    QStringList parts;
    for (std::size_t scale = 0; number > 0; ++scale, number /= 1000) {
        const int three = static_cast<int>(number % 1000);
        if (three == 0)
            continue;
        const bool bareThousand = language == Language::Turkish && scale == 1 && three == 1;
        QStringList words;
        if (!bareThousand)
            words << belowThousand(three, language);
        if (scale > 0)
            words << word(numerals.scales.at(scale));
        parts.prepend(words.join(u' '));
    }
    return parts.join(u' ');
}

struct CurrencyNames {
    const char16_t* code;
    std::array<const char16_t*, 2> major, minor;     // one and many, English
    const char16_t *majorTurkish, *minorTurkish;
};

constexpr std::array<CurrencyNames, 6> kNames{{
    {u"TRY", {u"lira", u"lira"}, {u"kuruş", u"kuruş"}, u"lira", u"kuruş"},
    {u"EUR", {u"euro", u"euros"}, {u"cent", u"cents"}, u"avro", u"sent"},
    {u"USD", {u"dollar", u"dollars"}, {u"cent", u"cents"}, u"dolar", u"sent"},
    {u"GBP", {u"pound", u"pounds"}, {u"penny", u"pence"}, u"sterlin", u"peni"},
    {u"JPY", {u"yen", u"yen"}, {u"", u""}, u"yen", u""},
    {u"KWD", {u"dinar", u"dinars"}, {u"fils", u"fils"}, u"dinar", u"fils"},
}};

} // namespace

AmountReading readAmount(const QString& text, int exponent, Language language)
{
    const QString bare = text.trimmed();
    if (bare.isEmpty())
        return {};
    AmountReading reading = readIn(bare, exponent, notationOf(language));
    if (reading.kind != AmountReading::Kind::NotANumber && reading.kind != AmountReading::Kind::TooManyDecimals)
        return reading;
    const Language other = language == Language::Turkish ? Language::English : Language::Turkish;
    const AmountReading elsewhere = readIn(bare, exponent, notationOf(other));
    if (elsewhere.kind == AmountReading::Kind::Read)
        reading.meant = typedAmount(elsewhere.minor, exponent, language);
    const bool onlyMarks = std::all_of(bare.begin(), bare.end(),
                                       [](QChar c) { return (c >= u'0' && c <= u'9') || c == u'.' || c == u','; });
    if (reading.kind == AmountReading::Kind::NotANumber && onlyMarks && bare.front().isDigit() && bare.back().isDigit())
        reading.kind = AmountReading::Kind::OtherNotation;
    return reading;
}

QString typedAmount(std::int64_t minor, int exponent, Language language)
{
    QString text = QString::fromStdString(decimalFromMinor(minor, exponent));
    if (language == Language::Turkish)
        text.replace(u'.', u',');
    return text;
}

QString amountInWords(std::int64_t minor, int exponent, const QString& currency, Language language)
{
    std::int64_t scale = 1;
    for (int i = 0; i < exponent; ++i)
        scale *= 10;
    const std::int64_t whole = minor / scale, part = minor % scale;
    const auto found = std::find_if(kNames.begin(), kNames.end(),
                                    [&](const CurrencyNames& names) { return currency == word(names.code); });
    if (found == kNames.end()) {
        const QString text = inWords(whole, language) + u' ' + currency;
        return part == 0 ? text : text + u" %1/%2"_s.arg(part).arg(scale);
    }
    const bool turkish = language == Language::Turkish;
    const auto named = [&](std::int64_t number, const std::array<const char16_t*, 2>& english,
                           const char16_t* turkishName) {
        return inWords(number, language) + u' ' + word(turkish ? turkishName : english.at(number == 1 ? 0 : 1));
    };
    QString major = named(whole, found->major, found->majorTurkish);
    if (part == 0)
        return major;
    const QString small = named(part, found->minor, found->minorTurkish);
    return whole == 0 ? small : major + u' ' + small;
}

} // namespace tekil::ui
