// Amounts that people type: read in the reader's own notation only, and read back in words before anything is sent.
#pragma once

#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui {

struct AmountReading {
    enum class Kind : std::uint8_t {
        Nothing,
        Read,            // `minor` is it
        NotANumber,
        OtherNotation,   // as the other language writes it, or in groups that are none: never guessed
        TooManyDecimals, // more than the currency has
        Zero,
        TooLarge,        // above 10^15 minor units
    };
    Kind kind = Kind::Nothing;
    std::int64_t minor = 0;
    QString meant; // what it would be in the reader's notation, where the other notation would make sense of it
};

// English: 1,250.00; Turkish: 1.250,00. Digits are ASCII; groups are whole or absent; there is no sign.
AmountReading readAmount(const QString& text, int exponent, Language language);

// "one thousand two hundred fifty lira", "bin iki yüz elli lira". Not negative.
QString amountInWords(std::int64_t minor, int exponent, const QString& currency, Language language);

// As the reader would type it: no grouping, the language's decimal mark.
QString typedAmount(std::int64_t minor, int exponent, Language language);

} // namespace tekil::ui
