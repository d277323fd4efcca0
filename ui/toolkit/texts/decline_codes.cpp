#include "ui/toolkit/texts/decline_codes.h"

#include <QCoreApplication>
#include <QHash>

namespace tekil::ui {

namespace {

struct Decline {
    const char* codes; // separated by spaces; providers name the same reason differently
    const char* text;
};

constexpr Decline kDeclines[] = {
    {"do_not_honor generic_decline card_declined no_action_taken",
     QT_TRANSLATE_NOOP("DeclineCodes", "The issuer declined without giving a reason")},
    {"call_issuer", QT_TRANSLATE_NOOP("DeclineCodes", "The issuer asks the customer to call")},
    {"expired_card", QT_TRANSLATE_NOOP("DeclineCodes", "The card has expired")},
    {"incorrect_cvc invalid_cvc invalid_cvc2", QT_TRANSLATE_NOOP("DeclineCodes", "The security code is wrong")},
    {"incorrect_number invalid_number invalid_card_number",
     QT_TRANSLATE_NOOP("DeclineCodes", "The card number is wrong")},
    {"lost_card stolen_card pickup_card", QT_TRANSLATE_NOOP("DeclineCodes", "The card is reported lost or stolen")},
    {"suspected_fraud fraudulent fraud_suspect", QT_TRANSLATE_NOOP("DeclineCodes", "Declined as suspected fraud")},
    {"restricted_card transaction_not_allowed not_permitted card_not_supported not_permitted_to_cardholder",
     QT_TRANSLATE_NOOP("DeclineCodes", "The card does not allow this payment")},
    {"card_velocity_exceeded withdrawal_count_limit_exceeded",
     QT_TRANSLATE_NOOP("DeclineCodes", "The card's limit is exceeded")},
    {"not_sufficient_funds", QT_TRANSLATE_NOOP("DeclineCodes", "Insufficient funds")},
    {"authentication_required", QT_TRANSLATE_NOOP("DeclineCodes", "The issuer requires 3-D Secure")},
    {"authentication_failed", QT_TRANSLATE_NOOP("DeclineCodes", "The customer failed 3-D Secure")},
    {"currency_not_supported", QT_TRANSLATE_NOOP("DeclineCodes", "The card does not support this currency")},
    {"issuer_not_available processing_error try_again_later",
     QT_TRANSLATE_NOOP("DeclineCodes", "The issuer could not process the payment")},
    {"invalid_account invalid_transaction",
     QT_TRANSLATE_NOOP("DeclineCodes", "The issuer does not accept this card or payment")},
    {"corrected", QT_TRANSLATE_NOOP("DeclineCodes", "Corrected to Failed after a later report")},
};

} // namespace

QString declineText(const QString& code)
{
    static const QHash<QString, const char*> texts = [] {
        QHash<QString, const char*> all;
        for (const Decline& decline : kDeclines)
            for (const QString& one : QString::fromLatin1(decline.codes).split(u' '))
                all.insert(one, decline.text);
        return all;
    }();
    const char* text = texts.value(code.toLower());
    return text ? QCoreApplication::translate("DeclineCodes", text) : QString();
}

} // namespace tekil::ui
