#include "ui/shell/setup/test_payment_step.h"

#include "ui/shell/setup/secrets.h"
#include "ui/shell/setup/try_payment.h"
#include "ui/widgets/theme/theme.h"

#include <QBoxLayout>

namespace tekil::ui {

TestPaymentStep::TestPaymentStep(EmbeddedEngine* engine, const FirstRunResult& result, const KeyHistory& history)
{
    constexpr int kColumns = 3;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(16));
    auto* secrets = new QGridLayout;
    column->addLayout(secrets);
    const auto add = [secrets](const QString& caption, const QString& secret) {
        secrets->addWidget(new CopyBox(caption, secret), secrets->count() / kColumns, secrets->count() % kColumns);
    };
    for (const auto& [login, password] : result.passwords)
        add(tr("Password of %1").arg(login), password);
    if (!result.apiKey.isEmpty())
        add(tr("The merchant's API key"), result.apiKey);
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
