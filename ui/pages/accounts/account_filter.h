// The words that narrow the list of accounts: a number, a kind, a currency or a state is what it says, anything else is
// a part of the owner's name. field:value says it outright. All words must hold.
#pragma once

#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/lists/filter_syntax.h"

#include <variant>

namespace tekil::ui::ledger {

struct AccountFilterProblem {
    enum class Kind : std::uint8_t {
        NotAField,
        ValueMissing,
        NotANumber,
        NotAKind,
        NotACurrency,
        NotAState,
        Twice,
        QuoteOpen
    };
    Kind kind;
    QString word; // what was written
};

class AccountFilter {
public:
    static std::variant<AccountFilter, AccountFilterProblem> parse(const QString& text);

    void applyTo(ListQuery& query) const;
    bool isEmpty() const { return m_terms.isEmpty(); }
    QString text() const { return m_words.join(u' '); } // every term with its field, in English

private:
    struct Term {
        QString fragment;
        QVector<std::pair<QString, QVariant>> values;
    };
    std::optional<AccountFilterProblem> read(const QString& word, QStringList& owner);
    std::optional<AccountFilterProblem> readField(const QString& field, const QString& value, QStringList& owner);
    std::optional<AccountFilterProblem> add(const QString& word, const QString& fragment,
                                            QVector<std::pair<QString, QVariant>> values);
    QVector<Term> m_terms;
    QStringList m_words;
};

FilterSyntax accountSyntax();

} // namespace tekil::ui::ledger
