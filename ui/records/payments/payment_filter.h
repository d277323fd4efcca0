// The filter field's language: field:value terms, all of which must hold. A word without a field is an id, or the
// beginning of an invoice or a key.
#pragma once

#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/lists/filter_syntax.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QTimeZone>

#include <variant>

namespace tekil::ui::payments {

struct FilterProblem {
    enum class Kind : std::uint8_t {
        NotAField,
        NotAState,
        NotAnAmount,
        NotADate,
        NotAnAccount,
        NotAnId,
        NotACurrency,
        NotAChoice, // the suggestion lists them
        NotAValue,
        ReversedRange,
        Twice,
        ValueMissing,
        QuoteOpen,
    };
    Kind kind;
    QString word;       // what was written
    QString suggestion; // what was perhaps meant; may be empty
    int at = 0;         // its first character, counted from 1
};

// Days begin where the reader is, and amounts are written as the reader writes them: 1,250.50 or 1.250,50.
struct FilterClock {
    std::int64_t nowUs = 0;
    QTimeZone zone = QTimeZone::utc();
    Language language = Language::English;
};

// The fields and statuses of another list that uses this language. Its statement has the same fragments for them.
struct FilterTerms {
    QStringList fields;
    QVector<std::pair<QString, QString>> statuses = {}; // each one's name and its translation
    QVector<FilterControl> choices = {}; // of the fields that allow only certain values
    bool takesWords = true; // terms without a field
};

class PaymentFilter {
public:
    static std::variant<PaymentFilter, FilterProblem> parse(const QString& text, const FilterClock& clock);
    static std::variant<PaymentFilter, FilterProblem> parseWith(const FilterTerms& terms, const QString& text,
                                                                const FilterClock& clock);

    void applyTo(ListQuery& query) const;
    bool isEmpty() const { return m_terms.isEmpty(); }
    // The same filter in no person's notation, to be kept and read again with Language::English.
    QString text() const { return m_words.join(u' '); }

private:
    struct Term {
        QString fragment;
        QVector<std::pair<QString, QVariant>> values;
    };
    friend class FilterReader;
    QVector<Term> m_terms;
    QStringList m_words;
};

// A PaymentFilter's text() as this reader would write it.
QString filterFor(const QString& text, Language language);
QString statusFilter(Shape status); // "state:awaiting_customer"
FilterTerms paymentTerms();
QString snakeCase(QString name); // of a status, as filters write it
// "state:", "state:unknown", "created:today": what a filter may be made of, for completion.
QStringList filterOffers();
QStringList offersOf(const FilterTerms& terms);
// The filter for what somebody knows who knows no id: an amount, perhaps its currency and its day. Empty: it is none.
QString filterOfAmount(const QString& words, const FilterClock& clock);

} // namespace tekil::ui::payments
