#include "core/providers/error_message.h"

#include <algorithm>

namespace tekil::providers {

namespace {

constexpr std::string_view kHidden = "***";

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

bool isInWord(char c)
{
    return isDigit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

// The longest first, because one may contain another.
std::vector<std::string_view> privateTextsOf(const Subject& subject)
{
    const PageOptions& page = subject.checkout.page;
    std::vector<std::string_view> texts{
        subject.destination, subject.checkout.returnUrl, page.productName, page.email, page.cancelUrl, page.customer};
    for (const TextFields* fields : {&subject.method, &subject.buyer, &page.shippingAddress})
        for (const auto& [name, value] : fields->all())
            texts.emplace_back(value);
    for (const BasketItem& item : page.items)
        texts.emplace_back(item.name);
    std::erase_if(texts, [](std::string_view text) { return text.size() < 2; });
    std::ranges::sort(texts, std::greater(), [](std::string_view text) { return text.size(); });
    return texts;
}

void maskWhole(std::string& message, std::string_view text)
{
    for (std::size_t at = message.find(text); at != std::string::npos; at = message.find(text, at + kHidden.size()))
        if ((at == 0 || !isInWord(message[at - 1])) && !isInWord(message[at + text.size()]))
            message.replace(at, text.size(), kHidden);
}

bool looksPrivate(std::string_view word)
{
    constexpr std::ptrdiff_t kFewestDigits = 10; // of a phone, identity or card number
    const auto has = [word](std::string_view part) { return word.find(part) != std::string_view::npos; };
    return has("@") || has("k_live_") || has("k_test_") || has("_secret_")
           || std::ranges::count_if(word, isDigit) >= kFewestDigits;
}

} // namespace

std::string safeMessage(std::string message, const Subject& subject)
{
    constexpr std::size_t kLongest = 500, kLongestRead = 8'192;
    if (message.empty())
        return message;
    if (message.size() > kLongestRead)
        message.resize(message.rfind(' ', kLongestRead) + 1);
    std::ranges::replace_if(message, [](unsigned char c) { return c < ' '; }, ' ');
    for (const std::string_view text : privateTextsOf(subject))
        maskWhole(message, text);
    std::string safe;
    for (std::size_t from = 0; from < message.size();) {
        const std::string_view word = std::string_view(message).substr(from, message.find(' ', from) - from);
        if (safe.size() + word.size() >= kLongest)
            break;
        safe.append(safe.empty() ? "" : " ").append(looksPrivate(word) ? kHidden : word);
        from += word.size() + 1;
    }
    return safe;
}

} // namespace tekil::providers
