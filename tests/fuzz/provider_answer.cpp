// Answers of a provider: nothing but our operation with our money proves an end.
#include "core/base/json.h"
#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "tests/fuzz/property.h"

#include <cstdint>

using namespace tekil;
using namespace tekil::providers;

namespace {

constexpr const char* kOurs = "018f3a5e-7c4b-7d2a-9b1c-0a1b2c3d4e5f";

// Read once more, by other words than the rules use.
struct Claim {
    bool ours = false;
    bool sameMoney = false;
    std::string status;
};

Claim claimOf(const std::string& body, Uuid operation, Money money)
{
    Claim claim;
    const auto json = parseJson(body);
    if (!json || !json->isObject())
        return claim;
    for (const JsonMember& member : json->members) {
        if (member.name == "operationId" && member.value.isString()) {
            const auto id = Uuid::fromText(member.value.text);
            claim.ours = id.ok() && *id == operation;
        } else if (member.name == "status" && member.value.isString()) {
            claim.status = member.value.text;
        }
    }
    const JsonValue* const amount = json->find("amount");
    const JsonValue* const currency = json->find("currency");
    if (amount != nullptr && currency != nullptr && currency->text == money.currency().code()) {
        const auto read = Money::fromDecimal(amount->text, money.currency());
        claim.sameMoney = read.ok() && *read == money;
    }
    return claim;
}

// iyzico reports an unpaid form as an error. That may expire the form or decide its cancellation, and nothing else.
bool isAboutUnpaidForm(const Adapter& adapter, int status, const JsonValue& body, OperationKind kind, Proof proof)
{
    const bool hasFailed = body.textOf("paymentStatus") == "FAILURE", isUnused = body.textOf("errorCode") == "5122";
    if (&adapter != findAdapter("iyzico") || status / 100 != 4 || !(hasFailed || isUnused))
        return false;
    if (kind == OperationKind::Cancellation)
        return proof == (isUnused ? Proof::Declined : Proof::Captured);
    return kind == OperationKind::Checkout && proof == Proof::Lapsed;
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    if (size < 2)
        return 0;
    static const Uuid operation = Uuid::fromText(kOurs).value();
    static const Money money(100'000, Currency::fromCode("TRY").value());
    const int status = (data[0] % 6) * 100 + data[1] % 32;
    const std::string body(reinterpret_cast<const char*>(data + 2), size - 2);
    const http::Outcome answered = http::Answered{status, {}, body};
    const Claim claim = claimOf(body, operation, money);

    const Adapter& generic = *findAdapter("generic");
    const Charge first{
        .subject = {.operationId = operation, .amount = money}, .body = {}, .sendBefore = {}, .firstAttempt = true};
    Charge second = first;
    second.firstAttempt = false;
    ProviderRow row;
    row.definiteRefusals = {402, 422};
    for (const Charge& charge : {first, second}) {
        const ChargeOutcome outcome = classify(generic, answered, charge, row);
        const bool good = status == 200 || status == 201;
        fuzz::holds(outcome.proof != Proof::NotSent || status == 401 || status == 407 || status == 409 || status == 429,
                    "only these say that a request was not executed");
        if (outcome.proof == Proof::Captured)
            fuzz::holds(good && claim.ours && claim.sameMoney && claim.status == "captured", "captured is this charge");
        if (outcome.proof == Proof::Declined)
            fuzz::holds(good && claim.ours && claim.status == "declined", "declined is this charge");
        if (outcome.proof == Proof::Refused)
            fuzz::holds(charge.firstAttempt && (status == 402 || status == 422), "refused only where listed, at first");
        if (good && claim.ours && claim.sameMoney && claim.status == "captured")
            fuzz::holds(outcome.proof == Proof::Captured, "a proof is not overlooked");
    }
    const InquiryOutcome inquiry = classifyInquiry(generic, answered, first.subject);
    if (inquiry.notFound)
        fuzz::holds(status == 404 && claim.status == "not_found", "not found is the protocol's own word");
    if (inquiry.charge.proof == Proof::Captured)
        fuzz::holds(status == 200 && claim.ours && claim.sameMoney && claim.status == "captured",
                    "found is this charge");
    fuzz::holds(inquiry.charge.proof != Proof::Refused && inquiry.charge.proof != Proof::NotSent,
                "asking refuses nothing");
    const auto json = parseJson(body);
    second.subject.reference = size % 2 == 0 ? "cs_1" : "";
    second.subject.paymentReference = size % 2 == 0 ? "cs_1" : "pi_1";
    second.subject.paymentId = operation;
    second.subject.isOverdue = true;
    for (const Adapter* adapter : adapters()) {
        for (const OperationKind kind : kOperationKinds) {
            if (!adapter->findFlow(kind))
                continue;
            second.subject.kind = kind;
            const ChargeOutcome outcome = classify(*adapter, answered, second, row);
            const InquiryOutcome asked = classifyInquiry(*adapter, answered, second.subject);
            // Nobody has the address of an earlier attempt's page, so it cannot be paid.
            fuzz::holds(outcome.proof != Proof::Refused || kind == OperationKind::Checkout,
                        "a repeated request that may have moved money is never refused");
            // Stripe's error may show that a hold is canceled already.
            const bool isCaptured = outcome.proof == Proof::Captured && kind != OperationKind::Cancellation;
            fuzz::holds(status / 100 == 2 || !isCaptured, "an error proves no capture");
            fuzz::holds(status / 100 == 2 || asked.charge.proof == Proof::Unknown
                            || (json && isAboutUnpaidForm(*adapter, status, *json, kind, asked.charge.proof)),
                        "a failed inquiry proves nothing");
            for (const ChargeOutcome& read : {outcome, asked.charge}) {
                fuzz::holds(startsStages(kind) || (read.proof != Proof::Authorized && read.proof != Proof::Lapsed),
                            "only an authorization or a checkout holds or lapses");
                if (read.proof == Proof::AwaitingCustomer)
                    fuzz::holds(kind == OperationKind::Checkout && read.stage
                                    && read.stage->redirectUrl.starts_with("http"),
                                "an open page has an address");
            }
        }
        if (json)
            fuzz::holds(parseJson(reportJson(adapter->readEvent(*json))).ok(), "a translated event is JSON");
    }
    return 0;
}
