// GET /problems and /problems/NAME: what each error type means, for the developer who follows its link.
#pragma once

#include "core/http/message.h"

#include <optional>
#include <string_view>

namespace tekil::api {

// Plain text. Nothing if the path names no such page.
std::optional<http::Response> problemPage(std::string_view path);

} // namespace tekil::api
