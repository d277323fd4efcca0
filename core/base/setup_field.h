// The fields of setup changes, as sql/routines/admin/setup/fields.sql declares and explains them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tekil {

struct DeclaredField {
    std::string_view noun, name, type;
    bool mayBeNull = false;
    std::string_view allowed, changes, form, flag, help;

    bool isTakenBy(std::string_view change) const;
    bool isRequiredBy(std::string_view change) const;
    std::vector<std::string> choices() const; // empty for other types
    std::string option() const;               // the flag without its negation, such as --refunds
};

// In the order in which forms show them.
std::vector<DeclaredField> fieldsOfChange(std::string_view noun, std::string_view change);
// Null if there is none. Without a noun it finds the first of that name; all of one name have one type.
const DeclaredField* findDeclaredField(std::string_view name, std::string_view noun = {});

} // namespace tekil
