#include "core/reconciliation/readers/survey/value_meanings.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/vocabulary.h"
#include "core/reconciliation/readers/survey/table_tally.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

void addFromProfile(SurveyValue& value, const Profile& profile)
{
    const std::string word = wordOf(value.text);
    const auto isIn = [&](const std::vector<std::string>& words) {
        return std::ranges::find(words, word) != words.end();
    };
    if (isIn(profile.bookedWords))
        value.status = "booked";
    else if (isIn(profile.refusedWords))
        value.status = "refused";
    else if (isIn(profile.pendingWords))
        value.status = "pending";
    if (isIn(profile.creditWords))
        value.direction = "credit";
    else if (isIn(profile.debitWords))
        value.direction = "debit";
    if (std::string kind = kindInProfile(profile, value.text); !kind.empty())
        value.kind = std::move(kind);
    if (const auto code = profile.currencyNames.find(upperCase(value.text)); code != profile.currencyNames.end())
        value.currency = code->second;
}

void addFromVocabulary(SurveyValue& value)
{
    if (const auto currency = currencyOfValue(value.text))
        value.currency = currency->code();
    const auto meaning = meaningOfValue(value.text);
    if (!meaning)
        return;
    switch (*meaning) {
    case Meaning::Booked: value.status = "booked"; break;
    case Meaning::Failed: value.status = "refused"; break;
    case Meaning::Pending: value.status = "pending"; break;
    case Meaning::Debit: value.direction = "debit"; break;
    case Meaning::Credit: value.direction = "credit"; break;
    case Meaning::Sale: value.kind = "sale"; break;
    case Meaning::Refund: value.kind = "refund"; break;
    case Meaning::Void: value.kind = "void"; break;
    case Meaning::Chargeback: value.kind = "chargeback"; break;
    case Meaning::Fee: value.kind = "fee"; break;
    }
}

} // namespace

std::string kindInProfile(const Profile& profile, std::string_view value)
{
    const std::string word = wordOf(value);
    if (const auto kind = profile.kinds.find(word); kind != profile.kinds.end())
        return std::string(nameOf(kind->second));
    const auto prefix = std::ranges::find_if(profile.kindPrefixes,
                                             [&](const auto& entry) { return word.starts_with(entry.first); });
    return prefix == profile.kindPrefixes.end() ? std::string() : std::string(nameOf(prefix->second));
}

void addMeanings(SurveyValue& value, const Profile* base)
{
    addFromVocabulary(value);
    if (base)
        addFromProfile(value, *base);
}

void readTitleRows(Survey& survey)
{
    std::set<std::string> currencies;
    for (std::size_t row = 0; row + 1 < static_cast<std::size_t>(survey.headerRow); ++row) {
        const auto& cells = survey.grid[row];
        const auto first = std::ranges::find_if(cells, [](const std::string& cell) { return !cell.empty(); });
        if (first == cells.end())
            continue;
        SurveyLabel title{
            .label = first->substr(0, first->find(':')), .text = rowText(cells), .count = 1, .use = "check"};
        if (const std::size_t digit = title.label.find_first_of("0123456789");
            digit != std::string::npos && digit > 3) {
            title.label = trimmed(title.label.substr(0, digit));
            title.isPrefix = true;
        }
        const auto last = std::find_if(cells.rbegin(), cells.rend(), [](const auto& cell) { return !cell.empty(); });
        auto currency = currencyInText(title.text);
        const bool isLabelled = last.base() - 1 != first || first->find(':') != std::string::npos;
        if (!currency && aspectOfName(title.label) == Aspect::Currency)
            currency = currencyOfValue(trimmed(last->substr(last->find(':') + 1)));
        if (survey.base && ignores(*survey.base, wordOf(title.label))) {
            title.use = "ignore";
        } else if (currency) {
            currencies.emplace(currency->code());
            if (isLabelled && !title.isPrefix)
                title.use = "currency";
        }
        survey.titleRows.push_back(std::move(title));
    }
    if (currencies.size() == 1)
        survey.currency = *currencies.begin();
    else
        for (SurveyLabel& title : survey.titleRows)
            if (title.use == "currency")
                title.use.clear();
}

} // namespace tekil::reconciliation
