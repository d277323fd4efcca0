#include "ui/shell/setup/test_payment_step.h"

#include "ui/shell/setup/secrets.h"
#include "ui/shell/setup/try_payment.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QBoxLayout>

namespace tekil::ui {

TestPaymentStep::TestPaymentStep(EmbeddedEngine* engine, const FirstRunResult& result, const KeyHistory& history)
{
    constexpr int kColumns = 2; // of passwords
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(16));
    auto* secrets = new QGridLayout;
    column->addLayout(secrets);
    for (const auto& [login, password] : result.passwords)
        secrets->addWidget(new CopyBox(tr("Password of %1").arg(login), password), secrets->count() / kColumns,
                           secrets->count() % kColumns);
    if (!result.apiKey.isEmpty()) {
        secrets->addWidget(new CopyBox(tr("The merchant's API key"), result.apiKey), 0, kColumns);
        secrets->setColumnMinimumWidth(kColumns, px(440));
    }
    if (!result.canPay(*engine)) {
        column->addStretch(1);
        return;
    }
    auto* payment = new TryPayment(engine, result.apiKey, result.currency,
                                   result.isSimulated ? TryPayment::Provider::Simulated : TryPayment::Provider::Real,
                                   history);
    column->addWidget(payment, 1);
    connect(payment, &TryPayment::recordWanted, this, &TestPaymentStep::recordWanted);
}

} // namespace tekil::ui
