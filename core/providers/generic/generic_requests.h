// The request bodies of Tekil's provider protocol (docs/provider-protocol.md).
#pragma once

#include "core/providers/adapter.h"

namespace tekil::providers {

enum class Protocol : std::uint8_t { V1, V2 };

// A re-send of a request with private members builds its body again, so a version's text must never change.
std::string genericBody(Protocol protocol, const Subject& subject);
// The subject without its token, buyer data and page texts.
Subject withPrivateMembersMasked(Subject subject);
// The version of a body that genericBody() has built.
Protocol protocolOf(std::string_view body);

} // namespace tekil::providers
