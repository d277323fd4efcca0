// A survey as JSON, for ui/pages/books/reconciliation/mapping.
#include "core/base/json.h"
#include "core/reconciliation/readers/common/json_list.h"
#include "core/reconciliation/readers/common/storable.h"
#include "core/reconciliation/readers/survey/survey.h"

#include <toml++/toml.h>

#include <sstream>

namespace tekil::reconciliation {

namespace {

template <class List>
std::string textsJson(const List& texts)
{
    return listJson(texts, [](const std::string& text) { return quoteJson(storable(text)); });
}

std::string valueJson(const SurveyValue& value)
{
    return JsonWriter()
        .member("text", value.text)
        .number("count", value.count)
        .member("status", value.status)
        .member("type", value.kind)
        .member("direction", value.direction)
        .member("currency", value.currency)
        .take();
}

std::string columnJson(const SurveyColumn& column)
{
    return JsonWriter()
        .member("header", column.header)
        .member("name", column.name)
        .member("role", column.role)
        .raw("values", listJson(column.values, valueJson))
        .boolean("hasMoreValues", column.hasMoreValues)
        .boolean("hasText", column.filled > column.typed)
        .number("negatives", column.negatives)
        .number("positives", column.positives)
        .boolean("hasFractions", column.hasFractions)
        .boolean("fitsPoint", column.fitsPoint)
        .boolean("fitsComma", column.fitsComma)
        .boolean("fitsDayFirst", column.fitsDayFirst)
        .boolean("fitsMonthFirst", column.fitsMonthFirst)
        .raw("datePatterns", textsJson(column.datePatterns))
        .raw("numberFlags", textsJson(column.numberFlags))

        .take();
}

std::string labelJson(const SurveyLabel& row)
{
    return JsonWriter()
        .member("label", row.label)
        .member("text", row.text)
        .boolean("isPrefix", row.isPrefix)

        .number("count", row.count)
        .member("use", row.use)
        .take();
}

const char* signName(SignRule sign)
{
    switch (sign) {
    case SignRule::Signed: return "signed";
    case SignRule::DebitCredit: return "debit_credit";
    case SignRule::Letter: return "letter";
    case SignRule::Kind: return "kind";
    }
    return "";
}

std::string baseJson(const Profile& base, const std::string& text)
{
    std::ostringstream settings;
    try {
        settings << toml::json_formatter(toml::parse(text));
    } catch (const toml::parse_error&) {
        return "null";
    }
    return JsonWriter()
        .member("name", base.name)
        .number("version", base.version)
        .raw("settings", settings.str())
        .take();
}

} // namespace

std::string surveyJson(const Survey& survey, const std::string& baseText)
{
    return JsonWriter()
        .member("charset", survey.charset)
        .member("separator", std::string(1, survey.separator))
        .raw("sheets", textsJson(survey.sheets))
        .member("sheet", storable(survey.sheet))
        .number("headerRow", survey.headerRow)
        .boolean("headerHoldsData", survey.headerHoldsData)
        .boolean("hasShortRows", survey.hasShortRows)
        .number("dataRows", survey.dataRows)
        .raw("grid", listJson(survey.grid, textsJson<std::vector<std::string>>))
        .raw("columns", listJson(survey.columns, columnJson))
        .raw("titleRows", listJson(survey.titleRows, labelJson))
        .raw("summaryRows", listJson(survey.summaryRows, labelJson))
        .member("kind", survey.kind ? nameOf(*survey.kind) : "")
        .member("sign", signName(survey.sign))
        .member("currency", survey.currency)
        .raw("base", survey.base ? baseJson(*survey.base, baseText) : "null")
        .take();
}

} // namespace tekil::reconciliation
