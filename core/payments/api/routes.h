// The route table of the merchant API. A test holds it equal to resources/openapi.json.
#pragma once

#include "core/base/result.h"

#include <span>
#include <string>
#include <string_view>

namespace tekil::api {

struct Context;

struct Route {
    std::string_view method; // GET also serves HEAD
    std::string_view path; // a segment in braces matches any one segment
    Result<void> (*handler)(const Context&);
    bool isPublic = false; // needs no API key, and is served during shutdown
    bool isRepeatable = false; // a POST that needs no idempotency key and no body
};

std::span<const Route> routes();
const Route* findRoute(std::string_view method, std::string_view path); // null if there is none
// The value of the Allow header; empty if no route has this path.
std::string allowedMethods(std::string_view path);
// The segment of `path` that matches a parameter of the route, such as "{refundId}".
std::string_view pathParameter(const Route& route, std::string_view path, std::string_view parameter);

} // namespace tekil::api
