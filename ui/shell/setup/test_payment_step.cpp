#include "ui/shell/setup/test_payment_step.h"

#include "ui/shell/setup/secrets.h"
#include "ui/shell/setup/try_payment.h"
#include "ui/widgets/theme/theme.h"

#include <QBoxLayout>

namespace tekil::ui {

TestPaymentStep::TestPaymentStep(EmbeddedEngine* engine, const FirstRunResult& result)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(12));
    for (const auto& [login, password] : result.passwords)
        column->addWidget(new CopyBox(tr("Password of %1").arg(login), password));
    if (!result.apiKey.isEmpty())
        column->addWidget(new CopyBox(tr("The merchant's API key"), result.apiKey));
    if (!result.apiKey.isEmpty() && !engine->status().httpUrl.isEmpty())
        column->addWidget(new TryPayment(engine, result.apiKey, result.currency, result.isSimulated));
    column->addStretch(1);
}

} // namespace tekil::ui
