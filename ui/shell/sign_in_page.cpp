// A refused sign-in says which of the things that can be wrong is wrong, and keeps what was typed but the password.
#include "ui/shell/sign_in_page.h"

#include "core/base/clock.h"
#include "ui/shell/appearance.h"
#include "ui/shell/setup/workspace_form.h"
#include "ui/toolkit/widgets/panels/message_band.h"
#include "ui/toolkit/widgets/text/language_change.h"
#include "ui/toolkit/widgets/text/role_words.h"

#include <QApplication>
#include <QBoxLayout>
#include <QFile>
#include <QFontMetrics>
#include <QPainter>
#include <QSettings>
#include <QTimer>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

// Filled: runs. Ring: on its way. Failed: the failed shape.
class StateDot : public QWidget {
public:
    enum class Kind : std::uint8_t { Runs, Waits, Failed };
    StateDot() { setFixedSize(px(16), px(16)); }
    void setKind(Kind kind)
    {
        m_kind = kind;
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        if (m_kind == Kind::Failed)
            return drawShape(painter, rect().adjusted(1, 1, -1, -1), Shape::Failed, Strength::Subject, t);
        if (m_kind == Kind::Waits)
            return drawShape(painter, rect().adjusted(1, 1, -1, -1), Shape::Waiting, Strength::Subject, t);
        painter.setPen(Qt::NoPen);
        painter.setBrush(t.ink2);
        painter.drawEllipse(QPointF(px(5), height() / 2.0), px(3.5), px(3.5));
    }

private:
    Kind m_kind = Kind::Waits;
};

namespace {

class Mark : public QWidget {
public:
    Mark() { setFixedSize(px(28), px(28)); }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(t.primary);
        painter.drawRoundedRect(rect(), px(5), px(5));
        painter.setPen(t.primaryText);
        painter.setFont(faceFont(Face::Title, QFont::Black));
        painter.drawText(rect(), Qt::AlignCenter, u"1"_s);
    }
};

class Sheet : public QWidget {
protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(t.lineStrong, 1));
        painter.setBrush(t.base);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), px(6), px(6));
        drawHairline(painter, QRect(px(400), 1, 1, height() - 2), Qt::LeftEdge, t.line);
    }
};

// One demo person: a row that signs in.
class PersonRow : public QAbstractButton {
public:
    PersonRow(const QString& login, const QString& meaning, const QString& role)
        : m_login(login), m_meaning(meaning), m_role(role)
    {
        setFixedHeight(px(48));
        setFocusPolicy(Qt::StrongFocus);
        setAttribute(Qt::WA_Hover);
        setAccessibleName(u"%1, %2, %3"_s.arg(login, role, meaning));
        setText(login);
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        if (underMouse() || isDown())
            painter.fillRect(rect(), isDown() ? t.lineStrong : t.hover);
        drawHairline(painter, rect(), Qt::BottomEdge, t.line);
        drawIcon(painter, QRect(px(8), height() / 2 - px(8), px(16), px(16)), Icon::Person, t.ink2);
        const QRect upper(0, px(5), width(), px(19)), lower(0, px(24), width(), px(19));
        write(painter, px(36), upper, faceFont(Face::Body, QFont::DemiBold), t.ink, m_login);
        write(painter, px(36), lower, faceFont(Face::Second), t.ink2, m_meaning);
        const QFont second = faceFont(Face::Second);
        write(painter, width() - px(32) - QFontMetrics(second).horizontalAdvance(m_role), rect(), second, t.ink2,
              m_role);
        drawIcon(painter, QRect(width() - px(24), height() / 2 - px(8), px(16), px(16)), Icon::ChevronRight, t.ink2);
        if (hasFocus())
            drawRing(painter, rect(), px(2), px(4), t.focus);
    }

private:
    static void write(QPainter& painter, int x, const QRect& line, const QFont& font, const QColor& color,
                      const QString& text)
    {
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QPoint(x, baselineOf(line)), text);
    }

    QString m_login, m_meaning, m_role;
};

QLineEdit* formField()
{
    auto* field = new QLineEdit;
    field->setFixedHeight(px(32));
    return field;
}

} // namespace

SignInPage::SignInPage(const SignInPlace& place, const QString& login, EmbeddedEngine* engine, QWidget* parent)
    : QWidget(parent), m_home(place), m_place(place), m_engine(engine), m_sheet(new Sheet), m_aside(new QVBoxLayout),
      m_band(new MessageBand(MessageBand::Kind::Failed)),
      m_slogan(new Label({}, Face::Body, QFont::Normal, Ink::Second)),
      m_workspaceLabel(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_placeName(new Label({}, Face::Body)),
      m_loginLabel(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_passwordLabel(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_connectionLabel(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_foot(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_tag(new EnvironmentTag(place.environment)),
      m_login(formField()), m_password(formField()), m_connection(formField()),
      m_standbyLabel(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_standby(formField()),
      m_signIn(new Button({})), m_other(new Button({})), m_retry(new Button({})), m_forget(new Button({})),
      m_known(new QComboBox), m_test(new QCheckBox), m_dot(new StateDot)
{
    buildSheet();
    m_connection->setObjectName(u"connection"_s);
    m_standby->setObjectName(u"standby"_s);
    m_login->setText(login.isEmpty() ? QSettings().value(u"signIn/login"_s).toString() : login);
    m_password->setEchoMode(QLineEdit::Password);
    for (QLineEdit* field : {m_login, m_password, m_connection, m_standby})
        connect(field, &QLineEdit::returnPressed, this, &SignInPage::trySignIn);
    connect(m_signIn, &Button::clicked, this, &SignInPage::trySignIn);
    connect(m_other, &Button::clicked, this, [this] {
        if (m_locked.isEmpty())
            switchPlace();
        else
            Q_EMIT signOutWanted();
    });
    connect(m_known, &QComboBox::activated, this, &SignInPage::chooseKnown);
    connect(m_forget, &Button::clicked, this, [this] {
        forgetConnection(m_known->currentData().toString());
        fillKnown();
        m_connection->setFocus();
    });
    connect(m_test, &QCheckBox::toggled, this,
            [this](bool test) { m_tag->setEnvironment(test ? Environment::Test : Environment::Prod); });
    if (engine) {
        connect(engine, &EmbeddedEngine::changed, this, &SignInPage::onEngine);
        connect(m_retry, &Button::clicked, engine, &EmbeddedEngine::retry);
    }
    // A refused file, or one that appears while the demo is being made.
    auto* look = new QTimer(this);
    connect(look, &QTimer::timeout, this, [this] {
        if (m_people.isEmpty() && m_locked.isEmpty() && QFile::exists(m_place.demoLogins))
            buildAside();
    });
    if (!place.demoLogins.isEmpty())
        look->start(1000);
    retranslate();
    onEngine();
    onLanguageChange(this, [this] {
        retranslate();
        showLocked();
    });
}

void SignInPage::buildSheet()
{
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(px(16), px(16), px(16), px(16));
    // With an alignment instead of a row, wrapped text would be measured at the page's width.
    const auto addCentered = [whole](QWidget* widget) {
        auto* row = new QHBoxLayout;
        row->addWidget(widget);
        whole->addLayout(row);
    };
    whole->addStretch(1);
    m_sheet->setFixedWidth(px(880));
    auto* halves = new QHBoxLayout(m_sheet);
    halves->setContentsMargins(0, 0, 0, 0);
    halves->setSpacing(0);
    QWidget* form = buildForm();
    form->setFixedWidth(px(400));
    halves->addWidget(form);
    auto* aside = new QWidget;
    m_aside->setContentsMargins(px(32), px(36), px(32), px(28));
    m_aside->setSpacing(0);
    aside->setLayout(m_aside);
    halves->addWidget(aside, 1);
    addCentered(m_sheet);
    auto* foot = new QWidget;
    foot->setFixedWidth(px(880));
    auto* line = new QHBoxLayout(foot);
    line->setContentsMargins(0, px(8), 0, 0);
    line->setSpacing(px(4));
    line->addWidget(m_dot);
    m_foot->setElided(true);
    m_foot->setSelectable();
    line->addWidget(m_foot, 1);
    m_retry->hide();
    line->addWidget(m_retry);
    for (const auto& [word, language] :
         {std::pair(u"English"_s, Language::English), std::pair(u"Türkçe"_s, Language::Turkish)}) {
        auto* choice = new Button(word);
        choice->setWeight(Button::Weight::Quiet);
        connect(choice, &Button::clicked, this, [language] { setLanguage(language); });
        line->addWidget(choice);
    }
    addCentered(foot);
    whole->addStretch(1);
}

QWidget* SignInPage::buildForm()
{
    auto* form = new QWidget;
    auto* column = new QVBoxLayout(form);
    column->setContentsMargins(px(40), px(36), px(40), px(28));
    column->setSpacing(px(4));
    auto* brand = new QHBoxLayout;
    brand->setSpacing(px(12));
    brand->addWidget(new Mark);
    brand->addWidget(new Label(u"Tekil"_s, Face::Figure, QFont::Bold), 1);
    column->addLayout(brand);
    column->addSpacing(px(12));
    column->addWidget(m_slogan);
    column->addSpacing(px(22));
    column->addWidget(m_workspaceLabel);
    auto* place = new QHBoxLayout;
    place->setSpacing(px(8));
    place->addWidget(m_tag);
    m_placeName->setElided(true);
    place->addWidget(m_placeName, 1);
    column->addLayout(place);
    auto* known = new QHBoxLayout;
    known->setSpacing(px(8));
    m_known->setFixedHeight(px(32));
    known->addWidget(m_known, 1);
    m_forget->setWeight(Button::Weight::Quiet);
    known->addWidget(m_forget);
    column->addLayout(known);
    column->addWidget(m_connectionLabel);
    column->addWidget(m_connection);
    column->addWidget(m_standbyLabel);
    column->addWidget(m_standby);
    column->addWidget(m_test);
    column->addSpacing(px(14));
    column->addWidget(m_loginLabel);
    column->addWidget(m_login);
    column->addSpacing(px(12));
    column->addWidget(m_passwordLabel);
    column->addWidget(m_password);
    column->addSpacing(px(8));
    column->addWidget(m_band);
    m_band->hide();
    column->addSpacing(px(4));
    m_signIn->setWeight(Button::Weight::Primary);
    m_signIn->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_signIn->setMinimumHeight(px(36));
    column->addWidget(m_signIn);
    column->addSpacing(px(12));
    column->addWidget(m_other, 0, Qt::AlignLeft);
    column->addStretch(1);
    for (QWidget* of : std::initializer_list<QWidget*>{m_known, m_forget, m_connectionLabel, m_connection,
                                                       m_standbyLabel, m_standby, m_test})
        of->hide();
    for (const auto& [label, field] :
         {std::pair(m_loginLabel, m_login), std::pair(m_passwordLabel, m_password),
          std::pair(m_connectionLabel, m_connection), std::pair(m_standbyLabel, m_standby)})
        label->setBuddy(field);
    return form;
}

// A line each: login, role and password, parted by tabs, as the demonstration writes them.
QVector<SignInPage::DemoPerson> SignInPage::readPeople() const
{
    QVector<DemoPerson> people;
    QFile file(m_place.demoLogins);
    if (m_elsewhere || m_place.demoLogins.isEmpty() || !file.open(QIODevice::ReadOnly))
        return people;
    const QStringList lines = QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts);
    for (const QString& line : lines) {
        const QStringList parts = line.split(u'\t');
        if (parts.size() == 3 && (m_locked.isEmpty() || parts.at(0) == m_locked))
            people << DemoPerson{.login = parts.at(0), .password = parts.at(2), .role = parts.at(1)};
    }
    return people;
}

void SignInPage::addPeople(QVBoxLayout* column)
{
    column->addWidget(new Label(tr("Sign in as a demo operator"), Face::Block, QFont::Bold));
    column->addSpacing(px(4));
    column->addWidget(new Label(tr("Demo workspaces only. Each operator gets a separate window."), Face::Second,
                                QFont::Normal, Ink::Second));
    column->addSpacing(px(10));
    for (const DemoPerson& person : m_people) {
        auto* row = new PersonRow(person.login, roleMeaning(person.role), roleWord(person.role));
        connect(row, &QAbstractButton::clicked, this, [this, person] { signIn(person.login, person.password); });
        column->addWidget(row);
    }
}

void SignInPage::buildAside()
{
    clearLayout(m_aside);
    m_people = readPeople();
    const auto paragraph = [this](const QString& text) {
        auto* label = new Label(text, Face::Second, QFont::Normal, Ink::Second);
        label->setWordWrap(true);
        m_aside->addWidget(label);
        m_aside->addSpacing(px(10));
    };
    if (!m_people.isEmpty()) {
        addPeople(m_aside);
        m_aside->addSpacing(px(12));
    } else {
        const bool local = m_engine && !m_elsewhere;
        m_aside->addWidget(
            new Label(local ? tr("Local workspace") : tr("Your organisation's database"), Face::Block, QFont::Bold));
        m_aside->addSpacing(px(10));
        paragraph(local ? tr("The database and the engine run on this computer while a window is open.")
                        : tr("PostgreSQL manages your login and role. The console does not save your password."));
        if (local)
            paragraph(m_needsSetup ? tr("This workspace has no operators yet.")
                                   : tr("An admin adds operators and resets passwords on the Setup page."));
    }
    if (m_engine && !m_elsewhere)
        paragraph(tr("This computer's owner can bypass maker-checker approval. Use a database server to enforce it."));
    if (m_isReady && !m_elsewhere && m_locked.isEmpty())
        addWorkspaceButtons();
    m_aside->addStretch(1);
}

void SignInPage::addWorkspaceButtons()
{
    auto* button = new Button(m_needsSetup ? tr("Set up this workspace…") : tr("Workspace settings…"));
    m_aside->addWidget(button, 0, Qt::AlignLeft);
    connect(button, &Button::clicked, this, [this] {
        if (m_needsSetup)
            Q_EMIT setupWanted();
        else
            (new WorkspaceDialog(m_engine, this))->open();
    });
}

void SignInPage::setLocked(const QString& login)
{
    if (m_locked == login)
        return;
    m_locked = login;
    m_login->setReadOnly(!login.isEmpty());
    m_connection->setReadOnly(!login.isEmpty());
    m_standby->setReadOnly(!login.isEmpty());
    clearPassword();
    if (!login.isEmpty())
        m_login->setText(login);
    m_band->hide();
    retranslate();
    showLocked();
}

void SignInPage::showLocked()
{
    if (m_locked.isEmpty())
        return;
    m_band->setKind(MessageBand::Kind::Quiet);
    m_band->setText(tr("Locked. %1 is signed in.").arg(m_locked), tr("Unlock to continue where you left off."));
    m_band->setToolTip({});
    m_band->show();
}

QString SignInPage::demoLogin(const QString& role) const
{
    const QVector<DemoPerson> people = readPeople();
    const auto found = std::ranges::find(people, role, &DemoPerson::role);
    return found == people.end() ? QString() : found->login;
}

// The page is disabled while the window builds the pages of a sign-in that has succeeded.
void SignInPage::signInAsDemoUser(const QString& role)
{
    for (const DemoPerson& person : readPeople())
        if (person.role == role && !m_session && isEnabled())
            signIn(person.login, person.password);
}

void SignInPage::clearPassword()
{
    m_password->clear();
}

QString SignInPage::message() const
{
    return m_band->isVisibleTo(this) ? m_band->sentence() : QString();
}

void SignInPage::switchPlace()
{
    m_elsewhere = !m_elsewhere;
    if (!m_elsewhere)
        m_place = m_home;
    for (QWidget* of :
         std::initializer_list<QWidget*>{m_connectionLabel, m_connection, m_standbyLabel, m_standby, m_test})
        of->setVisible(m_elsewhere);
    m_tag->setEnvironment(!m_elsewhere          ? m_place.environment
                          : m_test->isChecked() ? Environment::Test
                                                : Environment::Prod);
    fillKnown();
    retranslate();
    onEngine();
    (m_elsewhere ? m_connection : m_login)->setFocus();
}

void SignInPage::goWhere(const SignInPage& other)
{
    if (!other.m_elsewhere || m_elsewhere)
        return;
    switchPlace();
    m_connection->setText(other.m_connection->text());
    m_standby->setText(other.m_standby->text());
    m_test->setChecked(other.m_test->isChecked());
    m_login->clear();
    m_login->setFocus();
}

void SignInPage::goTo(const KnownConnection& connection)
{
    if (m_elsewhere)
        fillKnown();
    else
        switchPlace();
    const int found = m_known->findData(connection.conninfo);
    m_known->setCurrentIndex(found < 0 ? m_known->count() - 1 : found);
    chooseKnown(m_known->currentIndex());
    (found < 0 ? m_connection : m_password)->setFocus();
}

// The latest stands first, and is chosen until something else is typed.
void SignInPage::fillKnown()
{
    const QVector<KnownConnection> all = knownConnections();
    m_known->clear();
    for (const KnownConnection& one : all)
        m_known->addItem(labelOf(one), one.conninfo);
    m_known->addItem(tr("Other…"));
    m_known->setVisible(m_elsewhere && !all.isEmpty());
    m_forget->setVisible(m_elsewhere && !all.isEmpty());
    if (m_elsewhere)
        chooseKnown(0);
}

void SignInPage::chooseKnown(int row)
{
    const QVector<KnownConnection> all = knownConnections();
    const KnownConnection chosen = row < all.size() ? all.at(row) : KnownConnection{};
    m_connection->setText(chosen.conninfo);
    m_connection->setCursorPosition(0);
    m_standby->setText(chosen.standby);
    m_standby->setCursorPosition(0);
    if (!chosen.login.isEmpty())
        m_login->setText(chosen.login);
    m_test->setChecked(chosen.isTest);
    m_forget->setEnabled(row < all.size());
}

void SignInPage::trySignIn()
{
    if (m_login->text().trimmed().isEmpty()) {
        stop(tr("A login is required."), tr("Enter your login."));
        return m_login->setFocus();
    }
    // An empty field would leave it to libpq, which may have the password from a file: no proof of who is there.
    if (!m_locked.isEmpty() && m_password->text().isEmpty()) {
        stop(tr("%1 locked this window.").arg(m_locked), tr("Enter your password."));
        return m_password->setFocus();
    }
    signIn(m_login->text().trimmed(), m_password->text());
}

void SignInPage::signIn(const QString& login, const QString& password)
{
    // Who comes back comes back to the same database.
    const bool isTyped = m_elsewhere && m_locked.isEmpty();
    const QString conninfo = isTyped ? m_connection->text().trimmed() : m_place.conninfo;
    const QString standby = isTyped ? m_standby->text().trimmed() : m_place.standby;
    if (const auto readable = driverOptions({standby, {}}, {}, {}); !readable)
        return stop(tr("The standby's connection string is not valid."),
                    QString::fromStdString(readable.error().detail));
    if (conninfo.isEmpty() && m_engine && !m_elsewhere)
        return stop(tr("The workspace is not ready yet."), tr("Wait for the status below to show that it is running."));
    m_band->hide();
    m_session = std::make_unique<Session>(Profile{conninfo, login, standby}, password);
    connect(m_session.get(), &Session::stateChanged, this, &SignInPage::onSessionState);
    m_signIn->setText(tr("Signing in…"));
    m_signIn->setEnabled(false);
    m_session->open();
}

void SignInPage::stop(const QString& sentence, const QString& whatToDo)
{
    if (m_session) { // this may be its own signal: it goes when the signal is over
        m_session->disconnect(this);
        QMetaObject::invokeMethod(qApp, [old = m_session.release()] { delete old; }, Qt::QueuedConnection);
    }
    m_signIn->setEnabled(true);
    retranslate();
    m_band->setKind(MessageBand::Kind::Failed);
    m_band->setText(sentence, whatToDo);
    m_band->setToolTip(whatToDo);
    m_band->show();
    Q_EMIT needsAttention();
}

// A server that was named on the command line is saved too, so that the operator can switch back to it.
void SignInPage::rememberPlace()
{
    if (!m_elsewhere && m_home.name.isEmpty())
        return;
    const Profile& profile = m_session->profile();
    const QString conninfo = withoutPasswords(profile.conninfo);
    const QString& cell = m_session->facts().cell;
    const QString name = m_elsewhere ? placeOf(profile) : m_home.name;
    if (m_elsewhere)
        m_place = {
            profile.conninfo, {}, m_test->isChecked() ? Environment::Test : Environment::Prod, {}, profile.standby};
    m_place.name = cell.isEmpty() ? name : u"%1 · %2"_s.arg(cell, name);
    rememberConnection({m_place.name, conninfo, m_session->facts().login, m_place.environment != Environment::Prod,
                        withoutPasswords(profile.standby)});
}

void SignInPage::onSessionState()
{
    const ConnectionState state = m_session->state();
    switch (state.kind) {
    case ConnectionState::Kind::Connecting: return;
    case ConnectionState::Kind::Live:
    case ConnectionState::Kind::Polling: {
        if (m_locked.isEmpty()) {
            rememberPlace();
            QSettings().setValue(u"signIn/login"_s, m_session->facts().login);
        }
        Session* session = m_session.release();
        session->disconnect(this);
        clearPassword();
        m_band->hide();
        m_signIn->setEnabled(true);
        retranslate();
        Q_EMIT signedIn(session);
        return;
    }
    case ConnectionState::Kind::Reconnecting:
        m_band->setKind(MessageBand::Kind::Warning);
        m_band->setText(tr("The database is not responding."),
                        tr("Retrying automatically (attempt %1).").arg(state.attempt + 1));
        m_band->setToolTip(state.detail);
        m_band->show();
        m_signIn->setEnabled(true);
        m_signIn->setText(tr("Retry now"));
        Q_EMIT needsAttention();
        return;
    case ConnectionState::Kind::WrongSchema:
        return stop(tr("The console and database versions are incompatible."),
                    tr("The database has version %1 and the console has %2. Upgrade the older one.")
                        .arg(state.schemaFound)
                        .arg(state.schemaOwn));
    case ConnectionState::Kind::Refused: break;
    }
    switch (state.refusal) {
    case Refusal::BadPassword:
        stop(tr("Incorrect login or password."), tr("Enter your password again."));
        m_password->clear();
        m_password->setFocus();
        return;
    case Refusal::NotAnOperator: return stop(tr("This login is not an operator."), tr("Ask an admin to add it."));
    case Refusal::Disabled: return stop(tr("This login is disabled."), tr("Ask an admin to enable it."));
    case Refusal::NoContract:
        return stop(tr("This is not a Tekil database."),
                    tr("Check the database name, or set it up with tekild migrate."));
    case Refusal::Options: return stop(tr("The connection string is not valid."), state.detail);
    case Refusal::Other:
    case Refusal::None: return stop(tr("The server refused the sign-in."), state.detail);
    }
}

QString SignInPage::footText() const
{
    if (!m_engine || m_elsewhere)
        return m_elsewhere || m_place.name.isEmpty() ? tr("No local engine")
                                                     : tr("No local engine · %1").arg(m_place.name);
    const EngineStatus status = m_engine->status();
    QStringList parts;
    switch (status.phase) {
    case EngineStatus::Phase::Waiting: parts << tr("Another process is using the workspace"); break;
    case EngineStatus::Phase::Creating: parts << tr("Creating the workspace"); break;
    case EngineStatus::Phase::Starting: parts << tr("Starting the workspace"); break;
    case EngineStatus::Phase::Migrating: parts << tr("Upgrading the database"); break;
    case EngineStatus::Phase::Running: parts << tr("Engine running"); break;
    case EngineStatus::Phase::Joined: parts << tr("Engine running in another process"); break;
    case EngineStatus::Phase::Draining: parts << tr("Engine draining"); break;
    case EngineStatus::Phase::Stopped: parts << tr("Engine stopped"); break;
    case EngineStatus::Phase::Failed: parts << tr("Engine not running: %1").arg(status.problem); break;
    }
    if (status.serverMajor > 0)
        parts << u"PostgreSQL %1"_s.arg(status.serverMajor);
    if (status.schemaVersion > 0)
        parts << tr("schema %1").arg(status.schemaVersion);
    if (status.recovering)
        parts << tr("recovering from an unclean shutdown: %1 in flight, %2 Unknown")
                     .arg(status.recoveringPayments)
                     .arg(status.recoveringUnknown);
    return parts.join(u" · "_s);
}

void SignInPage::onEngine()
{
    m_foot->setText(footText());
    m_foot->setToolTip(footText());
    // A startup error may end with a command to copy.
    m_foot->setWordWrap(m_engine && !m_elsewhere && m_engine->status().phase == EngineStatus::Phase::Failed);
    if (!m_engine || m_elsewhere) {
        m_retry->hide();
        return m_dot->setKind(StateDot::Kind::Runs);
    }
    const EngineStatus status = m_engine->status();
    if (status.databaseReady)
        m_place.conninfo = status.conninfo;
    if (status.settings && m_place.environment != Environment::Demo) {
        m_place.environment = status.settings->isProduction ? Environment::Prod : Environment::Test;
        m_tag->setEnvironment(m_place.environment);
    }
    if (const bool isReady = status.databaseReady && status.settings;
        isReady != m_isReady || status.needsSetup != m_needsSetup) {
        m_isReady = isReady;
        m_needsSetup = status.needsSetup;
        buildAside();
    }
    const bool failed = status.phase == EngineStatus::Phase::Failed;
    const bool runs = status.phase == EngineStatus::Phase::Running || status.phase == EngineStatus::Phase::Joined;
    m_retry->setVisible(failed);
    m_dot->setKind(failed ? StateDot::Kind::Failed : runs ? StateDot::Kind::Runs : StateDot::Kind::Waits);
}

void SignInPage::retranslate()
{
    m_slogan->setText(tr("One payment, one effect."));
    m_workspaceLabel->setText(m_engine && !m_elsewhere ? tr("Workspace") : tr("Database"));
    const QString local = m_place.environment == Environment::Demo ? tr("local demo workspace") : tr("local workspace");
    m_placeName->setText(m_elsewhere ? tr("another database") : m_place.name.isEmpty() ? local : m_place.name);
    if (m_engine)
        m_placeName->setToolTip(m_engine->directory());
    m_loginLabel->setText(tr("Login"));
    m_passwordLabel->setText(tr("Password"));
    m_connectionLabel->setText(tr("Connection"));
    m_connection->setPlaceholderText(tr("host=… dbname=… or service=…"));
    m_standbyLabel->setText(tr("Standby (optional)"));
    m_standby->setPlaceholderText(u"host=…"_s);
    m_standby->setAccessibleName(tr("Standby (optional)"));
    m_login->setAccessibleName(tr("Login"));
    m_password->setAccessibleName(tr("Password"));
    m_connection->setAccessibleName(tr("Connection"));
    m_known->setAccessibleName(tr("Saved connections"));
    m_known->setItemText(m_known->count() - 1, tr("Other…"));
    m_forget->setText(tr("Remove"));
    m_test->setText(tr("Test environment"));
    m_password->setPlaceholderText(m_elsewhere && m_locked.isEmpty() ? tr("Leave empty to use ~/.pgpass") : QString());
    m_signIn->setText(m_locked.isEmpty() ? tr("Sign in") : tr("Unlock"));
    m_other->setText(!m_locked.isEmpty() ? tr("Sign out")
                     : m_elsewhere       ? tr("Back")
                                         : tr("Connect to another database…"));
    m_retry->setText(tr("Try again"));
    buildAside();
    m_foot->setText(footText());
}

void SignInPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    (m_login->text().isEmpty() ? m_login : m_password)->setFocus();
}

void SignInPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).window);
}

} // namespace tekil::ui
