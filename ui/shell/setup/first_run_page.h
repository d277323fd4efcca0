// The guided setup of a workspace without operators. Nothing is stored in the database until the last form is complete.
#pragma once

#include "ui/shell/setup/test_payment_step.h"
#include "ui/shell/setup/workspace_form.h"

#include <QJsonArray>

#include <array>

class QCheckBox;
class QStackedWidget;

namespace tekil::ui {

class FirstRunPage : public QWidget {
    Q_OBJECT
public:
    enum Step : std::uint8_t { Workspace, Operators, Provider, Merchant, TestPayment };

    FirstRunPage(EmbeddedEngine* engine, MakeKeyHistory makeKeyHistory, QWidget* parent = nullptr);

    Step step() const { return m_step; }
    Button* nextButton() const { return m_next; }
    MessageBand* band() const { return m_band; }

Q_SIGNALS:
    // The admin's login and password, and the test payment if one was sent. All are empty if the setup was left.
    void finished(const QString& login, const QString& password, const QString& paymentId);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    // One change of tekil.first_setup, and the form that shows its problems.
    struct Change {
        QJsonObject json;
        Step step;
        SetupForm* form;
        QString nameField;
    };
    void buildLayout();
    QWidget* buildOperators();
    void showStep(Step step);
    void showTestPayment();
    void next();
    void finish();
    void skip();
    bool readOperators();
    bool readProvider();
    bool readMerchant();
    void send(bool onlyCheck);
    void onAnswer(const QJsonObject& answer);
    void setBusy(bool busy);
    void fail(const QString& sentence, const QString& detail);
    void retranslate();

    EmbeddedEngine* m_engine;
    MakeKeyHistory m_makeKeyHistory;
    QWidget* m_sheet = nullptr;
    QStackedWidget* m_steps;
    Label *m_progress, *m_title, *m_intro;
    MessageBand* m_band;
    Button *m_back, *m_skip, *m_next;
    WorkspaceForm* m_workspace;
    std::array<SetupForm*, 4> m_operators{};
    std::array<Label*, 4> m_roles{};
    SetupForm *m_provider, *m_merchant;
    Step m_step = Workspace;
    QVector<Change> m_changes;
    FirstRunResult m_result;
    SetupForm* m_zone;
    QCheckBox* m_saved;
    QString m_adminLogin, m_adminPassword;
    bool m_isApplying = false;
};

} // namespace tekil::ui
