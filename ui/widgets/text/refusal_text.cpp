#include "ui/widgets/text/refusal_text.h"

#include <QCoreApplication>
#include <QHash>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

QString refusalCause(const QString& problemType)
{
    static const QHash<QString, const char*> causes{
        {u"key-missing"_s, QT_TRANSLATE_NOOP("RefusalCause", "No idempotency key")},
        {u"key-invalid"_s, QT_TRANSLATE_NOOP("RefusalCause", "Invalid idempotency key")},
        {u"key-expired"_s, QT_TRANSLATE_NOOP("RefusalCause", "Expired idempotency key")},
        {u"request-invalid"_s, QT_TRANSLATE_NOOP("RefusalCause", "Invalid request")},
        {u"amount-invalid"_s, QT_TRANSLATE_NOOP("RefusalCause", "Invalid amount")},
        {u"currency-invalid"_s, QT_TRANSLATE_NOOP("RefusalCause", "Invalid currency")},
        {u"unauthorized"_s, QT_TRANSLATE_NOOP("RefusalCause", "No API key")},
        {u"forbidden"_s, QT_TRANSLATE_NOOP("RefusalCause", "Not permitted")},
        {u"not-found"_s, QT_TRANSLATE_NOOP("RefusalCause", "Account or payment not found")},
        {u"payload-too-large"_s, QT_TRANSLATE_NOOP("RefusalCause", "Request too large")},
        {u"unsupported-media-type"_s, QT_TRANSLATE_NOOP("RefusalCause", "Not JSON")},
        {u"not-refundable"_s, QT_TRANSLATE_NOOP("RefusalCause", "Not refundable")},
        {u"refund-exceeds"_s, QT_TRANSLATE_NOOP("RefusalCause", "Refund too large")},
        {u"rate-limited"_s, QT_TRANSLATE_NOOP("RefusalCause", "Rate limit exceeded")},
        {u"internal"_s, QT_TRANSLATE_NOOP("RefusalCause", "Internal error")},
        {u"overloaded"_s, QT_TRANSLATE_NOOP("RefusalCause", "Engine overloaded")},
        {u"database-unavailable"_s, QT_TRANSLATE_NOOP("RefusalCause", "Database unavailable")},
        {u"provider-unavailable"_s, QT_TRANSLATE_NOOP("RefusalCause", "Provider unavailable")},
        {u"draining"_s, QT_TRANSLATE_NOOP("RefusalCause", "Engine shutting down")}};
    return causes.contains(problemType) ? QCoreApplication::translate("RefusalCause", causes.value(problemType))
                                        : problemType;
}

} // namespace tekil::ui
