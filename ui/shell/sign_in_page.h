// The first page of a window: who signs in to what. It keeps trying while a database cannot be reached.
#pragma once

#include "ui/shell/connections.h"
#include "ui/shell/embedded_engine.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/theme/environment.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>

#include <memory>

class QVBoxLayout;

namespace tekil::ui {

class MessageBand;
class StateDot;

// Where a window signs in to: an own workspace, or a database named on the command line or by hand.
struct SignInPlace {
    QString conninfo;                 // empty while the workspace is not ready
    QString name;                     // "pay-core@db1"; empty: the workspace on this computer
    Environment environment = Environment::Prod;
    QString demoLogins;               // a file, offered where it can be read
    QString standby = {};             // its conninfo; empty: none
};

class SignInPage : public QWidget {
    Q_OBJECT
public:
    SignInPage(const SignInPlace& place, const QString& login, EmbeddedEngine* engine, QWidget* parent = nullptr);

    const SignInPlace& place() const { return m_place; }
    QString message() const;
    void clearPassword();
    void signIn(const QString& login, const QString& password);
    QString demoLogin(const QString& role) const; // empty outside a demo workspace
    void signInAsDemoUser(const QString& role); // does nothing outside a demo workspace
    // The page stands over the work of this person, who may come back to it or sign out; empty: it does not.
    void setLocked(const QString& login);
    // To where the other one signs in, for another person.
    void goWhere(const SignInPage& other);
    void goTo(const KnownConnection& connection); // an empty one is typed in

    QLineEdit* loginField() const { return m_login; }
    QLineEdit* passwordField() const { return m_password; }
    Button* signInButton() const { return m_signIn; }
    Button* otherButton() const { return m_other; }
    QComboBox* knownField() const { return m_known; }
    QCheckBox* testField() const { return m_test; }
    Button* forgetButton() const { return m_forget; }

Q_SIGNALS:
    void signedIn(tekil::ui::Session* session); // the receiver owns it
    void needsAttention(); // it shows why a sign-in has not succeeded
    void signOutWanted();
    void setupWanted();

protected:
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    struct DemoPerson {
        QString login, password, role;
    };
    void buildSheet();
    QWidget* buildForm();
    void buildAside();
    void addWorkspaceButtons();
    void addPeople(QVBoxLayout* column);
    QVector<DemoPerson> readPeople() const;
    void trySignIn();
    void onSessionState();
    void onEngine();
    void stop(const QString& sentence, const QString& whatToDo);
    void switchPlace();
    void fillKnown();
    void chooseKnown(int row);
    void rememberPlace();
    void showLocked();
    QString footText() const;
    void retranslate();

    const SignInPlace m_home; // where "Back" leads
    SignInPlace m_place;
    EmbeddedEngine* m_engine;
    std::unique_ptr<Session> m_session;
    QWidget* m_sheet;
    QVBoxLayout* m_aside;
    MessageBand* m_band;
    Label *m_slogan, *m_workspaceLabel, *m_placeName, *m_loginLabel, *m_passwordLabel, *m_connectionLabel, *m_foot;
    EnvironmentTag* m_tag;
    QLineEdit *m_login, *m_password, *m_connection;
    Label* m_standbyLabel;
    QLineEdit* m_standby;
    Button *m_signIn, *m_other, *m_retry, *m_forget;
    QComboBox* m_known; // the connections that were used before
    QCheckBox* m_test;
    StateDot* m_dot;
    QString m_locked; // who may come back; empty: anybody may sign in
    bool m_isReady = false, m_needsSetup = false; // of the workspace, as last shown
    bool m_elsewhere = false; // a connection is typed in
    QVector<DemoPerson> m_people;
};

} // namespace tekil::ui
