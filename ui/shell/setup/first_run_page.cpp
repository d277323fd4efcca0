#include "ui/shell/setup/first_run_page.h"

#include "ui/shell/appearance.h"
#include "ui/shell/setup/secrets.h"
#include "ui/shell/setup/try_payment.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/language_change.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPainter>
#include <QScrollArea>
#include <QStackedWidget>
#include <QTimeZone>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::array kRoles{"admin", "finance", "finance", "operations"};
constexpr std::size_t kRequiredOperators = 2;

QWidget* scrolled(QWidget* content)
{
    auto* area = new QScrollArea;
    area->setWidget(content);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    return area;
}

QJsonObject changeOf(const QString& kind, const QString& name, const QJsonObject& change, const QByteArray& secret = {})
{
    QJsonObject json{{u"kind"_s, kind}, {u"name"_s, name}, {u"change"_s, change}};
    if (!secret.isEmpty())
        json[u"secret"_s] = QString::fromLatin1(secret.toHex());
    return json;
}

QString desktopZone()
{
    const QString zone = QString::fromLatin1(QTimeZone::systemTimeZoneId());
    return fixedChoices(u"ledgerZone"_s).contains(zone) ? zone : u"UTC"_s;
}

} // namespace

FirstRunPage::FirstRunPage(EmbeddedEngine* engine, MakeKeyHistory makeKeyHistory, QWidget* parent)
    : QWidget(parent), m_engine(engine), m_makeKeyHistory(std::move(makeKeyHistory)), m_steps(new QStackedWidget),
      m_progress(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_title(new Label({}, Face::Title, QFont::Bold)), m_intro(new Label({}, Face::Body, QFont::Normal, Ink::Second)),
      m_band(new MessageBand(MessageBand::Kind::Failed)), m_back(new Button({})), m_skip(new Button({})),
      m_next(new Button({})), m_workspace(new WorkspaceForm(engine)),
      m_provider(new SetupForm({u"bank"_s, u"name"_s, u"url"_s, u"capability"_s},
                               {{u"bank"_s, u"simulated"_s}, {u"name"_s, u"bank"_s}})),
      m_merchant(new SetupForm(
          {u"name"_s, u"business"_s, u"currency"_s, u"owner"_s, u"balance"_s},
          {{u"name"_s, u"shop"_s}, {u"business"_s, u"shop"_s}, {u"currency"_s, u"TRY"_s}, {u"balance"_s, u"1000"_s}})),
      m_zone(new SetupForm({u"ledgerZone"_s}, {{u"ledgerZone"_s, desktopZone()}})), m_saved(new QCheckBox)
{
    m_workspace->layout()->addWidget(m_zone);
    for (QWidget* step : std::initializer_list<QWidget*>{m_workspace, buildOperators(), m_provider, m_merchant})
        m_steps->addWidget(scrolled(step));
    buildLayout();
    const auto showProviderFields = [this] {
        const bool isOwn = m_provider->findChild<QComboBox*>(u"bank"_s)->currentData() == u"own"_s;
        m_provider->setShown(u"url"_s, isOwn);
        m_provider->setShown(u"capability"_s, isOwn);
    };
    showProviderFields();
    connect(m_provider, &SetupForm::edited, this, showProviderFields);
    connect(m_workspace, &WorkspaceForm::saved, this, [this] {
        // Real money needs a deliberate opening balance.
        auto* balance = m_merchant->findChild<QLineEdit*>(u"balance"_s);
        if (m_engine->status().settings.value_or(WorkspaceSettings()).isProduction && !balance->isModified())
            balance->clear();
        showStep(Operators);
    });
    connect(m_workspace, &WorkspaceForm::failed, this, &FirstRunPage::fail);
    connect(engine, &EmbeddedEngine::setupAnswered, this, &FirstRunPage::onAnswer);
    connect(m_back, &Button::clicked, this, [this] { showStep(static_cast<Step>(m_step - 1)); });
    connect(m_skip, &Button::clicked, this, &FirstRunPage::skip);
    connect(m_next, &Button::clicked, this, &FirstRunPage::next);
    showStep(Workspace);
    onLanguageChange(this, [this] { retranslate(); });
}

void FirstRunPage::buildLayout()
{
    m_sheet = new QWidget;
    m_sheet->setFixedWidth(px(720));
    m_sheet->setMaximumHeight(px(760));
    auto* column = new QVBoxLayout(m_sheet);
    column->setSpacing(px(8));
    auto* top = new QHBoxLayout;
    top->addWidget(m_progress, 1);
    for (const auto& [name, language] :
         {std::pair(u"English"_s, Language::English), std::pair(u"Türkçe"_s, Language::Turkish)}) {
        auto* choice = new Button(name);
        choice->setWeight(Button::Weight::Quiet);
        connect(choice, &Button::clicked, this, [chosen = language] { setLanguage(chosen); });
        top->addWidget(choice);
    }
    column->addLayout(top);
    m_intro->setWordWrap(true);
    column->addWidget(m_title);
    column->addWidget(m_intro);
    column->addSpacing(px(8));
    column->addWidget(m_steps, 1);
    column->addWidget(m_band);
    column->addWidget(m_saved);
    auto* buttons = new QHBoxLayout;
    m_skip->setWeight(Button::Weight::Quiet);
    m_next->setWeight(Button::Weight::Primary);
    buttons->addWidget(m_skip);
    buttons->addStretch(1);
    buttons->addWidget(m_back);
    buttons->addWidget(m_next);
    column->addLayout(buttons);
    (new QHBoxLayout(this))->addWidget(m_sheet);
}

QWidget* FirstRunPage::buildOperators()
{
    auto* page = new QWidget;
    auto* grid = new QGridLayout(page);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(px(24));
    grid->setVerticalSpacing(px(6));
    grid->setAlignment(Qt::AlignTop);
    for (std::size_t i = 0; i < kRoles.size(); ++i) {
        m_roles.at(i) = new Label({}, Face::Body, QFont::Bold);
        m_operators.at(i) = new SetupForm({u"login"_s, u"givenPassword"_s}, {});
        m_operators.at(i)->setObjectName(u"operator%1"_s.arg(i));
        if (i >= kRequiredOperators)
            m_operators.at(i)->setOptional(u"login"_s);
        const int row = static_cast<int>(i / 2) * 3, column = static_cast<int>(i % 2);
        grid->addWidget(m_roles.at(i), row, column);
        grid->addWidget(m_operators.at(i), row + 1, column);
        grid->setRowMinimumHeight(row + 2, px(8));
        grid->setColumnStretch(column, 1);
    }
    return page;
}

void FirstRunPage::showStep(Step step)
{
    m_step = step;
    m_steps->setCurrentIndex(step);
    m_band->hide();
    setBusy(false);
    m_back->setVisible(step != Workspace && step != TestPayment);
    m_saved->setVisible(step == TestPayment && !(m_result.passwords.isEmpty() && m_result.apiKey.isEmpty()));
    m_skip->setVisible(step == Workspace || step == Provider);
    retranslate();
    if (auto* form = m_steps->currentWidget()->findChild<SetupForm*>())
        form->focusFirst();
}

// Nobody is signed in yet, so the key's history is read with a session of the new admin.
void FirstRunPage::showTestPayment()
{
    KeyHistory history;
    if (m_makeKeyHistory && m_result.canPay(*m_engine)) {
        auto* session = new Session(Profile{m_engine->status().conninfo, m_adminLogin}, m_adminPassword);
        session->open();
        history = m_makeKeyHistory(*session);
        session->setParent(history.widget);
    }
    auto* step = new TestPaymentStep(m_engine, m_result, history);
    connect(step, &TestPaymentStep::recordWanted, this, &FirstRunPage::finish);
    m_steps->addWidget(scrolled(step));
    m_sheet->setMaximumSize(px(1240), px(1000));
    showStep(TestPayment);
}

void FirstRunPage::next()
{
    if (m_step == TestPayment)
        return finish();
    m_band->hide();
    if (m_step == Workspace) {
        setBusy(true);
        return m_workspace->save();
    }
    if (readOperators() && (m_step < Provider || readProvider()) && (m_step < Merchant || readMerchant()))
        send(m_step != Merchant);
}

void FirstRunPage::finish()
{
    if (!m_saved->isHidden() && !m_saved->isChecked()) {
        m_saved->setFocus();
        return fail(tr("Save the passwords and keys first."),
                    tr("They cannot be shown again. Then tick the box below."));
    }
    const auto* payment = findChild<TryPayment*>();
    Q_EMIT finished(m_adminLogin, m_adminPassword, payment ? payment->paymentId() : QString());
}

void FirstRunPage::skip()
{
    if (m_step == Workspace)
        Q_EMIT finished({}, {}, {});
    else if (readOperators())
        send(false);
}

bool FirstRunPage::readOperators()
{
    m_changes.clear();
    m_result = {};
    const QString zone = m_zone->read().value_or(QJsonObject()).value(u"ledgerZone"_s).toString();
    m_changes << Change{changeOf(u"set_zone"_s, zone, {}), Workspace, m_zone, u"ledgerZone"_s};
    QStringList logins;
    for (std::size_t i = 0; i < kRoles.size(); ++i) {
        SetupForm* form = m_operators.at(i);
        const std::optional<QJsonObject> values = form->read();
        if (!values)
            return false;
        const QString login = values->value(u"login"_s).toString();
        if (login.isEmpty())
            continue;
        const NewSecret password = makeSecret(SecretKind::Password, values->value(u"givenPassword"_s).toString());
        if (logins.contains(login))
            return !form->markWrong(u"login"_s, setupProblemText({{u"problem"_s, u"taken"_s}}));
        if (!password.problem.isEmpty())
            return !form->markWrong(u"givenPassword"_s, password.problem);
        if (logins.isEmpty())
            m_adminPassword = password.shown.isEmpty() ? values->value(u"givenPassword"_s).toString() : password.shown;
        logins << login;
        if (!password.shown.isEmpty())
            m_result.passwords.append({login, password.shown});
        const QJsonObject change{{u"change"_s, u"add"_s}, {u"role"_s, QString::fromLatin1(kRoles.at(i))}};
        m_changes << Change{changeOf(u"change_operator"_s, login, change, password.stored), Operators, form,
                            u"login"_s};
    }
    m_adminLogin = logins.front();
    return true;
}

bool FirstRunPage::readProvider()
{
    std::optional<QJsonObject> change = m_provider->read();
    if (!change)
        return false;
    const QString name = change->take(u"name"_s).toString();
    m_result.isSimulated = change->take(u"bank"_s) == u"simulated"_s;
    if (m_result.isSimulated) // the bank adds its port when it starts
        change = {{u"simulated"_s, true},
                  {u"url"_s, u"http://127.0.0.1:1"_s},
                  {u"capability"_s, u"idempotent,inquiry"_s},
                  {u"features"_s, u"authorize,checkout"_s}};
    change->insert(u"change"_s, u"add"_s);
    m_changes << Change{changeOf(u"change_provider"_s, name, *change), Provider, m_provider, u"name"_s};
    return true;
}

bool FirstRunPage::readMerchant()
{
    const std::optional<QJsonObject> values = m_merchant->read();
    if (!values)
        return false;
    const QJsonValue provider = m_changes.back().json.value(u"name"_s);
    const auto add = [this](const QJsonObject& json) { m_changes << Change{json, Merchant, m_merchant, u"name"_s}; };
    m_result.currency = values->value(u"currency"_s).toString();
    add(changeOf(u"change_account"_s, u"new"_s,
                 {{u"change"_s, u"open"_s},
                  {u"accountKind"_s, u"customer"_s},
                  {u"currency"_s, m_result.currency},
                  {u"owner"_s, values->value(u"owner"_s)}}));
    if (const QString balance = values->value(u"balance"_s).toString(); !balance.isEmpty() && balance != u"0"_s) {
        const std::optional<std::int64_t> minor = m_merchant->minorUnits(u"balance"_s, m_result.currency);
        if (!minor)
            return false;
        QJsonObject funding = changeOf(u"fund_account"_s, {}, {{u"change"_s, u"fund"_s}});
        funding[u"amountMinor"_s] = QString::number(*minor);
        add(funding);
    }
    const NewSecret key = makeSecret(SecretKind::ApiKey);
    m_result.apiKey = key.shown;
    const bool isPlatform = values->value(u"business"_s) == u"platform"_s;
    add(changeOf(u"change_merchant"_s, values->value(u"name"_s).toString(),
                 {{u"change"_s, u"add"_s}, {u"provider"_s, provider}, {u"settledOnly"_s, isPlatform}}, key.stored));
    add(changeOf(u"change_provider"_s, provider.toString(),
                 {{u"change"_s, u"set"_s},
                  {u"feesPaidBy"_s, u"merchant"_s},
                  {u"payoutsTo"_s, isPlatform ? u"operator"_s : u"merchant"_s}}));
    return true;
}

void FirstRunPage::send(bool onlyCheck)
{
    QJsonArray changes;
    for (const Change& change : std::as_const(m_changes))
        changes << change.json;
    m_isApplying = !onlyCheck;
    setBusy(true);
    m_engine->firstSetup(changes, onlyCheck);
}

void FirstRunPage::onAnswer(const QJsonObject& answer)
{
    if (m_next->isEnabled())
        return; // another window asked
    const QJsonObject facts = answer[u"facts"_s].toObject();
    const QString code = answer[u"code"_s].toString();
    if (code == u"done"_s && !m_isApplying)
        return showStep(static_cast<Step>(m_step + 1));
    if (code == u"done"_s)
        return showTestPayment();
    if (!facts.contains(u"index"_s))
        return code == u"not_allowed"_s ? fail(tr("This workspace already has operators."), tr("Go back and sign in."))
                                        : fail(tr("Could not save the setup."), answer[u"message"_s].toString());
    const Change& wrong = m_changes.at(facts[u"index"_s].toInt());
    showStep(wrong.step);
    const QString field = facts[u"field"_s].toString(), problem = refusalWords(code, facts).sentence;
    if (!wrong.form->markWrong(field == u"name"_s ? wrong.nameField : field, problem))
        fail(problem, {});
}

void FirstRunPage::setBusy(bool busy)
{
    for (Button* button : {m_back, m_skip, m_next})
        button->setEnabled(!busy);
}

void FirstRunPage::fail(const QString& sentence, const QString& detail)
{
    setBusy(false);
    m_band->setText(sentence, detail);
    m_band->setVisible(!sentence.isEmpty());
}

void FirstRunPage::retranslate()
{
    const QVector<std::pair<QString, QString>> texts{
        {tr("Set up this workspace"),
         tr("A workspace is a database and a payment engine on this computer. Five steps lead to a first payment.")},
        {tr("Add the first operators"),
         tr("An admin requests setup changes, and finance approves them and all money movements. Large amounts, and "
            "requests from finance, need a second finance operator.")},
        {tr("Add a provider"),
         tr("The provider charges the customer. The simulated bank runs in this console and accepts every payment.")},
        {tr("Add a merchant and an account"),
         tr("The merchant sends payments with its API key. They are debited from this customer account.")},
        {tr("The workspace is ready"),
         tr("Copy the passwords and keys below now. They are not stored and cannot be shown again.")}};
    m_progress->setText(tr("Tekil · step %1 of %2").arg(m_step + 1).arg(texts.size()));
    m_title->setText(texts.at(m_step).first);
    m_intro->setText(texts.at(m_step).second);
    const QStringList roles{tr("Admin"), tr("Finance"), tr("Second finance operator (recommended)"),
                            tr("Operations (optional)")};
    for (std::size_t i = 0; i < m_roles.size(); ++i)
        m_roles.at(i)->setText(roles.at(static_cast<qsizetype>(i)));
    m_merchant->setHint(u"name"_s, tr("The merchant's name: lower-case letters, digits, _ and -."));
    m_saved->setText(tr("I have saved the passwords and keys"));
    m_back->setText(tr("Back"));
    m_skip->setText(m_step == Workspace ? tr("Connect to another database") : tr("Finish with operators only"));
    m_next->setText(m_step == TestPayment ? tr("Sign in as %1").arg(m_adminLogin)
                    : m_step == Merchant  ? tr("Create")
                                          : tr("Next"));
}

void FirstRunPage::paintEvent(QPaintEvent* /*event*/)
{
    QPainter(this).fillRect(rect(), tokensFor(this).window);
}

} // namespace tekil::ui
