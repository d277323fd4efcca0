// A running demo that random input cannot lead outside its temporary folder and its own servers.
#pragma once

#include "app/console/engine/console_engine.h"
#include "tests/support/process.h"
#include "ui/shell/sign_in_page.h"

#include <QDir>
#include <QUrl>

namespace tekil::test::walk {

class ConfinedDemo : public QObject {
    Q_OBJECT
public:
    ConfinedDemo(); // aborts if the demo does not start
    ~ConfinedDemo() override;

    console::ConsoleEngine* engine() const { return m_engine.get(); }
    ui::SignInPlace place() const;
    QDir files() const { return m_folder.filePath(QStringLiteral("files")); } // samples to open, and room to save
    std::string sql(const std::string& text) const;

private Q_SLOTS:
    void ignoreUrl(const QUrl& /*url*/) {}

private:
    void confineFiles() const;
    void stopServerAfterCrash();

    QDir m_folder;
    std::unique_ptr<console::ConsoleEngine> m_engine;
    std::unique_ptr<process::Child> m_serverStopper;
};

} // namespace tekil::test::walk
