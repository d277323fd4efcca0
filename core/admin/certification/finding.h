// The result of one check.
#pragma once

#include <cstdint>
#include <string>

namespace tekil::certify {

enum class Verdict : std::uint8_t { Held, Failed, NotChecked };

struct Finding {
    Verdict verdict = Verdict::NotChecked;
    std::string detail; // what was seen, the provider's message, or the reason and what to do by hand
    std::string check = {};
};

inline Finding held(std::string detail)
{
    return {Verdict::Held, std::move(detail)};
}

inline Finding failed(std::string detail)
{
    return {Verdict::Failed, std::move(detail)};
}

inline Finding notChecked(std::string detail)
{
    return {Verdict::NotChecked, std::move(detail)};
}

} // namespace tekil::certify
