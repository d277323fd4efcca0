// What the window shows while the demo starts, and while it changes to another demo operator.
#pragma once

#include "ui/shell/embedded_engine.h"
#include "ui/toolkit/widgets/inputs/controls.h"

class QProgressBar;

namespace tekil::ui {

class DemoStartPage : public QWidget {
    Q_OBJECT
public:
    explicit DemoStartPage(QWidget* parent = nullptr);

    void showStatus(const EngineStatus& status);
    void showSignIn(const QString& login);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void present();

    EngineStatus m_status;
    QString m_login; // empty while the engine starts
    Label *m_title, *m_intro, *m_step;
    QProgressBar* m_bar;
};

} // namespace tekil::ui
