// A flat JSON object of strings in a fixed order: a payment method or a buyer.
#pragma once

#include "core/base/json.h"

#include <utility>

namespace tekil::providers {

class TextFields {
public:
    // From the text of json(). Anything else is empty.
    static TextFields fromJson(std::string_view text)
    {
        TextFields fields;
        if (const auto object = parseJson(text))
            for (const JsonMember& member : object->members)
                fields.add(member.name, member.value.text);
        return fields;
    }

    void add(std::string name, std::string value) { m_fields.emplace_back(std::move(name), std::move(value)); }
    bool empty() const { return m_fields.empty(); }
    const auto& all() const { return m_fields; }

    // Empty if it is absent.
    std::string_view operator[](std::string_view name) const
    {
        for (const auto& [key, value] : m_fields)
            if (key == name)
                return value;
        return {};
    }

    // Nothing if there are no fields.
    std::optional<std::string> json() const
    {
        if (empty())
            return std::nullopt;
        JsonWriter object;
        for (const auto& [key, value] : m_fields)
            object.member(key, value);
        return object.take();
    }

private:
    std::vector<std::pair<std::string, std::string>> m_fields;
};

} // namespace tekil::providers
