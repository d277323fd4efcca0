#include "ui/records/declines/decline_reason.h"

#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/texts/decline_codes.h"

namespace tekil::ui {

QString declineReason(const QString& code)
{
    for (const QString& text : {declineText(code), payments::codeSentence(code)})
        if (!text.isEmpty())
            return text;
    return code;
}

} // namespace tekil::ui
