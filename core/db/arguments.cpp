#include "core/db/arguments.h"

#include <algorithm>

namespace tekil::db {

Result<Rows> runBatch(Connection& connection, const sql::Statement& statement, const std::vector<Arguments>& items,
                      Mode mode)
{
    if (items.empty())
        return Rows();
    std::vector<std::vector<const char*>> values;
    for (const Arguments& item : items) {
        if (const std::size_t place = item.values.firstInvalid())
            return Error{ErrorCode::RequestInvalid, std::string(item.names[place - 1]) + ": contains a NUL character"};
        values.push_back(item.values.pointers());
    }
    Params params;
    std::vector<std::optional<std::string>> column; // its strings are reused
    const auto add = [&](std::string_view listed) {
        const std::string_view name = listed.substr(0, listed.find('['));
        const auto at = static_cast<std::size_t>(std::ranges::find(items[0].names, name) - items[0].names.begin());
        column.resize(name == listed ? 1 : items.size());
        for (std::size_t row = 0; row < column.size(); ++row) {
            TEKIL_CHECK(at < items[row].names.size() && items[row].names[at] == name);
            if (values[row][at] != nullptr)
                column[row] = values[row][at];
            else
                column[row].reset();
        }
        name == listed ? params.add(column[0]) : params.add(column);
    };
    constexpr std::string_view kList = "-- parameters:";
    const std::string_view text = statement.text;
    for (std::size_t at = text.find(kList); at != std::string_view::npos; at = text.find(kList, at))
        for (at += kList.size(); text[at] == ' '; at = text.find_first_of(" \n", at + 1))
            add(text.substr(at + 1, text.find_first_of(" \n", at + 1) - at - 1));
    return connection.run(statement, params, mode);
}

} // namespace tekil::db
