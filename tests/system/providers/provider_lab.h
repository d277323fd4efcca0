// An engine whose merchant may refund, with a Stripe, an iyzico and an internal provider beside the generic one.
#pragma once

#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/base/json.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <fstream>

namespace tekil::test {

using namespace std::string_literals;

inline constexpr const char* kApiSecret = "api-key:secret-key"; // by default, tekil-bank signs responses with it
inline constexpr const char* kEventSecret = "whsec_lab_event_secret_0123";

class ProviderLab : public EngineLab {
public:
    explicit ProviderLab(const LabOptions& options = {});

    std::string file(const std::string& name, const std::string& text) const;
    Reply postTo(const std::string& target, const std::string& body, const std::string& key = freshKey()) const;
    static std::string byToken(const std::string& provider, const std::string& amount, const std::string& more = {},
                               const std::string& currency = "TRY");
    Reply pay(const std::string& provider, const std::string& amount, const std::string& more = {}) const;
    Reply refund(const Reply& paid, const std::string& amount) const;
    Reply event(const std::string& provider, const std::string& signature, const std::string& body) const;
    Reply stripeEvent(const std::string& object, const std::string& secret = kEventSecret) const;
    static std::string signatureOf(const std::string& body, const std::string& secret = kEventSecret);
    std::string openWallet() const;
    std::string available(const std::string& account) const;
    bool reaches(const Reply& paid, const std::string& status);
    // Of a system account, in minor units.
    static std::string balanceOf(const std::string& purpose);
    std::string judgeAll();
};

} // namespace tekil::test
