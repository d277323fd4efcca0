// An EngineLab whose engine has a cache, and the steps that the cache's tests share.
#pragma once

#include "tests/support/lab_traffic.h"

namespace tekil::test {

struct PaymentOrder {
    std::string body = payment("10.00");
    std::string key = freshKey();
};

class CachedLab : public EngineLab {
public:
    explicit CachedLab(const std::string& url) : EngineLab({.config = "cache = \"" + url + "\"\n"}) {}

    std::int64_t series(const std::string& name) { return seriesOf(*this, engine(), "tekil_" + name); }
    bool cacheBecomes(bool up)
    {
        return eventually([&] { return series("cache_up") == (up ? 1 : 0); });
    }
    Reply pay(const PaymentOrder& order) const { return post(order.body, order.key); }

    // Repeats the request until the cache answers it; a busy machine can cause a bypass at any time. Status 0: no hit.
    Reply hit(const PaymentOrder& order) { return payUntilCounted("cache_hits_total", order); }
    Reply payUntilCounted(const std::string& counter, const PaymentOrder& order)
    {
        Reply reply;
        const bool counted = eventually([&, before = series(counter)] {
            reply = pay(order);
            return series(counter) > before;
        });
        return counted ? reply : Reply{};
    }
};

} // namespace tekil::test
