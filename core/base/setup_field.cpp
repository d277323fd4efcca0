#include "core/base/setup_field.h"

#include "sql_setup.h"

#include <algorithm>
#include <sstream>

namespace tekil {

namespace {

std::vector<std::string> listedWords(std::string_view text)
{
    std::vector<std::string> words;
    std::istringstream in{std::string(text)};
    for (std::string word; in >> word;)
        words.push_back(word);
    return words;
}

bool listsWord(std::string_view text, std::string_view word)
{
    return std::ranges::count(listedWords(text), word) > 0;
}

} // namespace

bool DeclaredField::isTakenBy(std::string_view change) const
{
    return listsWord(changes, change) || isRequiredBy(change);
}

bool DeclaredField::isRequiredBy(std::string_view change) const
{
    return listsWord(changes, std::string(change) + "!");
}

std::vector<std::string> DeclaredField::choices() const
{
    return listedWords(type == "choice" ? allowed : "");
}

std::string DeclaredField::option() const
{
    return std::string(flag.substr(0, flag.find(',')));
}

std::vector<DeclaredField> fieldsOfChange(std::string_view noun, std::string_view change)
{
    std::vector<DeclaredField> fields;
    for (const DeclaredField& field : sql::kSetupFields)
        if (field.noun == noun && field.isTakenBy(change))
            fields.push_back(field);
    return fields;
}

const DeclaredField* findDeclaredField(std::string_view name, std::string_view noun)
{
    for (const DeclaredField& field : sql::kSetupFields)
        if (field.name == name && (noun.empty() || field.noun == noun))
            return &field;
    return nullptr;
}

} // namespace tekil
