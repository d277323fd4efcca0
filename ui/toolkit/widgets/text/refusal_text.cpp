#include "ui/toolkit/widgets/text/refusal_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace tekil::ui {

namespace {

struct Cause {
    QStringView type;
    const char* text;
};

// The likeliest first, so that they get different colours in a chart.
constexpr std::array kCauses{Cause{u"provider-unavailable", QT_TRANSLATE_NOOP("RefusalCause", "Provider unavailable")},
                             Cause{u"request-invalid", QT_TRANSLATE_NOOP("RefusalCause", "Invalid request")},
                             Cause{u"rate-limited", QT_TRANSLATE_NOOP("RefusalCause", "Rate limit exceeded")},
                             Cause{u"forbidden", QT_TRANSLATE_NOOP("RefusalCause", "Not permitted")},
                             Cause{u"overloaded", QT_TRANSLATE_NOOP("RefusalCause", "Engine overloaded")},
                             Cause{u"database-unavailable", QT_TRANSLATE_NOOP("RefusalCause", "Database unavailable")},
                             Cause{u"key-missing", QT_TRANSLATE_NOOP("RefusalCause", "No idempotency key")},
                             Cause{u"key-invalid", QT_TRANSLATE_NOOP("RefusalCause", "Invalid idempotency key")},
                             Cause{u"key-expired", QT_TRANSLATE_NOOP("RefusalCause", "Expired idempotency key")},
                             Cause{u"amount-invalid", QT_TRANSLATE_NOOP("RefusalCause", "Invalid amount")},
                             Cause{u"currency-invalid", QT_TRANSLATE_NOOP("RefusalCause", "Invalid currency")},
                             Cause{u"unauthorized", QT_TRANSLATE_NOOP("RefusalCause", "No API key")},
                             Cause{u"not-found", QT_TRANSLATE_NOOP("RefusalCause", "Account or payment not found")},
                             Cause{u"payload-too-large", QT_TRANSLATE_NOOP("RefusalCause", "Request too large")},
                             Cause{u"unsupported-media-type", QT_TRANSLATE_NOOP("RefusalCause", "Not JSON")},
                             Cause{u"not-refundable", QT_TRANSLATE_NOOP("RefusalCause", "Not refundable")},
                             Cause{u"refund-exceeds", QT_TRANSLATE_NOOP("RefusalCause", "Refund too large")},
                             Cause{u"internal", QT_TRANSLATE_NOOP("RefusalCause", "Internal error")},
                             Cause{u"draining", QT_TRANSLATE_NOOP("RefusalCause", "Engine shutting down")},
                             Cause{u"wrong-status", QT_TRANSLATE_NOOP("RefusalCause", "Wrong payment status")},
                             Cause{u"capture-exceeds", QT_TRANSLATE_NOOP("RefusalCause", "Capture too large")},
                             Cause{u"outgoing-paused", QT_TRANSLATE_NOOP("RefusalCause", "Paused after a restore")}};

} // namespace

std::int64_t refusalRank(const QString& problemType)
{
    return std::ranges::find(kCauses, QStringView(problemType), &Cause::type) - kCauses.begin() + 1;
}

QString refusalCause(const QString& problemType)
{
    const auto* known = std::ranges::find(kCauses, QStringView(problemType), &Cause::type);
    return known == kCauses.end() ? problemType : QCoreApplication::translate("RefusalCause", known->text);
}

} // namespace tekil::ui
