// The last step of the guided setup: the new secrets, and a first payment with its curl command.
#pragma once

#include "ui/shell/embedded_engine.h"
#include "ui/shell/setup/key_history.h"

#include <QWidget>

namespace tekil::ui {

struct FirstRunResult {
    QVector<std::pair<QString, QString>> passwords; // generated ones, by login
    QString apiKey; // empty if only operators were added
    QString currency;
    bool isSimulated = false;

    bool canPay(const EmbeddedEngine& engine) const { return !apiKey.isEmpty() && !engine.status().httpUrl.isEmpty(); }
};

class TestPaymentStep : public QWidget {
    Q_OBJECT
public:
    TestPaymentStep(EmbeddedEngine* engine, const FirstRunResult& result, const KeyHistory& history);

Q_SIGNALS:
    void recordWanted();
};

} // namespace tekil::ui
