#include "core/reconciliation/readers/survey/proved_roles.h"

#include "core/reconciliation/readers/survey/cell_shapes.h"

#include <algorithm>
#include <cstdlib>

namespace tekil::reconciliation {

namespace {

using Figures = std::vector<std::int64_t>; // a column's numbers in thousandths; 0 for other cells

constexpr std::size_t kLeastRows = 3;

std::int64_t figureOf(const std::string& cell, const SurveyColumn& column)
{
    constexpr int kDecimals = 3;
    constexpr std::int64_t kLargest = INT64_MAX / 4; // differences must not overflow
    const auto number = numberShapeOf(cell);
    if (!number)
        return 0;
    const bool isPoint = column.fitsPoint && !number->ifPoint.empty();
    const auto figure = minorFromDecimal(isPoint ? number->ifPoint : number->ifComma, kDecimals);
    if (!figure || *figure > kLargest)
        return 0;
    return number->isNegative ? -*figure : *figure;
}

std::vector<Figures> figuresOf(const Survey& survey)
{
    std::vector<Figures> figures(survey.columns.size());
    for (auto row = static_cast<std::size_t>(survey.headerRow); row < survey.grid.size(); ++row) {
        const auto& cells = survey.grid[row];
        if (std::ranges::none_of(cells, [](const std::string& cell) { return dateShapeOf(cell).has_value(); }))
            continue;
        for (std::size_t i = 0; i < figures.size(); ++i)
            figures[i].push_back(i < cells.size() ? figureOf(cells[i], survey.columns[i]) : 0);
    }
    return figures;
}

// The rows are oldest first.
std::map<std::size_t, std::string_view> explain(const std::vector<Figures>& figures, std::size_t balance)
{
    const Figures& balances = figures[balance];
    std::map<std::size_t, std::string_view> roles;
    std::size_t explained = 0;
    for (std::size_t column = 0; column < figures.size() && explained + 1 < balances.size(); ++column) {
        std::size_t rises = 0, falls = 0, misses = 0;
        for (std::size_t row = 1; row < balances.size(); ++row) {
            const std::int64_t amount = figures[column][row], change = balances[row] - balances[row - 1];
            if (amount != 0)
                ++(std::abs(amount) != std::abs(change) ? misses : change > 0 ? rises : falls);
        }
        if (column == balance || misses > 0 || rises + falls == 0)
            continue;
        explained += rises + falls;
        if (rises + falls + 1 == balances.size())
            return {{balance, "balance"}, {column, "gross"}};
        if (rises > 0 && falls > 0)
            return {};
        roles[column] = rises > 0 ? "gross_credit" : "gross_debit";
    }
    if (explained + 1 != balances.size() || roles.size() != 2)
        return {};
    roles[balance] = "balance";
    return roles;
}

// Costs have one sign throughout, and are smaller than what is left. That tells the three columns apart.
bool isGrossLessFee(const Figures& gross, const Figures& fee, const Figures& net)
{
    for (const int sign : {1, -1}) {
        std::size_t row = 0, charged = 0, others = 0;
        for (; row < gross.size() && gross[row] - sign * fee[row] == net[row]; ++row)
            if (fee[row] != 0 && gross[row] > 0)
                ++(sign * fee[row] > 0 && sign * fee[row] < net[row] ? charged : others);
        if (row == gross.size() && charged > others)
            return true;
    }
    return false;
}

} // namespace

std::map<std::size_t, std::string_view> findGrossAndNet(const Survey& survey)
{
    constexpr std::size_t kMostAmounts = 40; // every three of them are tried
    const std::vector<Figures> figures = figuresOf(survey);
    std::vector<std::size_t> amounts;
    for (std::size_t i = 0; i < figures.size() && amounts.size() < kMostAmounts; ++i)
        if (std::ranges::any_of(figures[i], [](std::int64_t figure) { return figure != 0; }))
            amounts.push_back(i);
    std::map<std::size_t, std::string_view> roles;
    for (const std::size_t gross : amounts) {
        for (const std::size_t fee : amounts) {
            for (const std::size_t net : amounts) {
                if (!isGrossLessFee(figures[gross], figures[fee], figures[net]))
                    continue;
                if (!roles.empty())
                    return {};
                roles = {{gross, "gross"}, {fee, "fees"}, {net, "net"}};
            }
        }
    }
    return roles;
}

std::map<std::size_t, std::string_view> findRunningBalance(const Survey& survey)
{
    std::vector<Figures> figures = figuresOf(survey);
    if (figures.empty() || figures.front().size() < kLeastRows)
        return {};
    for (int order = 0; order < 2; ++order) {
        for (std::size_t balance = 0; balance < figures.size(); ++balance)
            if (survey.columns[balance].hasFractions)
                if (auto roles = explain(figures, balance); !roles.empty())
                    return roles;
        for (Figures& column : figures)
            std::ranges::reverse(column);
    }
    return {};
}

} // namespace tekil::reconciliation
