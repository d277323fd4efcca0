// The last step of the guided setup: the new secrets, and a first payment with its curl command.
#pragma once

#include "ui/shell/embedded_engine.h"

#include <QWidget>

namespace tekil::ui {

struct FirstRunResult {
    QVector<std::pair<QString, QString>> passwords; // generated ones, by login
    QString apiKey; // empty if only operators were added
    QString currency;
    bool isSimulated = false;
};

class TestPaymentStep : public QWidget {
    Q_OBJECT
public:
    TestPaymentStep(EmbeddedEngine* engine, const FirstRunResult& result);
};

} // namespace tekil::ui
