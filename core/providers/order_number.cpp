#include "core/providers/order_number.h"

namespace tekil::providers {

// Each character has one of the first 20 hexadecimal digits, and one of the next 20 bits as its highest bit.
std::string orderNumberOf(Uuid operationId)
{
    constexpr std::string_view kAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"; // without I, L, O and U
    constexpr std::size_t kLength = 20;
    const auto& bytes = operationId.bytes();
    std::string number;
    for (std::size_t place = 0; place < kLength; ++place) {
        const unsigned digit = (bytes[place / 2] >> (place % 2 == 0 ? 4 : 0)) & 0xFU;
        const unsigned highBit = (bytes[(kLength / 2) + (place / 8)] >> (7 - (place % 8))) & 1U;
        number += kAlphabet[(highBit << 4) | digit];
    }
    return number;
}

} // namespace tekil::providers
