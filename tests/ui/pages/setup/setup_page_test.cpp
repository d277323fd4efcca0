// The Setup page: every form reaches the database, problems are marked at their field, and approvers see the change.
#include "core/base/digest.h"
#include "core/base/sealed_box.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/ui_setup.h"
#include "ui/pages/accounts/account_menu.h"
#include "ui/pages/accounts/accounts_page.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/setup/setup_page.h"
#include "ui/records/setup/setup_dialog.h"
#include "ui/shell/appearance.h"
#include "ui/shell/news_band.h"
#include "ui/toolkit/widgets/tables/change_table.h"

#include <QMenu>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class SetupPageTest : public ConsoleTest {
    Q_OBJECT
    using Values = QVector<std::pair<QString, QString>>;

    ListPage* tab(const QString& noun) const
    {
        const QHash<QString, QString> pages{{u"merchant"_s, u"setup"_s},
                                            {u"webhook"_s, u"setup"_s},
                                            {u"provider"_s, u"providers"_s},
                                            {u"account"_s, u"accounts"_s}};
        m_window->showPage(pages.value(noun, u"settings"_s));
        return static_cast<ListPage*>(m_window->page());
    }
    // A button of the list, the entry's primary button, or an entry of its menu.
    static void choose(const ListPage* panel, const QString& name)
    {
        if (Button* button = panel->acts()->button(name))
            return click(button);
        const auto* page = qobject_cast<const setup::SetupPage*>(panel);
        if (auto* button = page ? page->detail()->findChild<Button*>(name) : nullptr)
            return click(button);
        const Button* more = page ? page->detail()->acts()->button(u"more"_s)
                                  : panel->findChild<ledger::AccountMenu*>();
        QVERIFY(more->isVisible() && more->isEnabled());
        Q_EMIT more->menu()->aboutToShow();
        auto* entry = more->menu()->findChild<QAction*>(name);
        QVERIFY2(entry, qPrintable(name));
        entry->trigger();
    }
    setup::SetupDialog* openForm(const QString& noun, const QString& id, const QString& action) const
    {
        ListPage* panel = tab(noun);
        panel->refreshNow();
        settle();
        if (!id.isEmpty())
            panel->open(panel->id() == u"settings" ? QString(noun + u'/' + id) : id);
        settle();
        choose(panel, noun + u'.' + action);
        auto* dialog = openDialog<setup::SetupDialog>();
        settle(); // the form loads its choices and the key for secrets
        if (dialog && noun == u"provider" && action == u"add") // these have no default
            fill(dialog, {{u"feesPaidBy"_s, u"merchant"_s}, {u"payoutsTo"_s, u"operator"_s}});
        return dialog;
    }
    // Sends the form, and has finance approve it where that is needed. Returns the secret that was shown.
    QString change(const QString& noun, const QString& id, const QString& action, const Values& values = {}) const
    {
        const QPointer<setup::SetupDialog> dialog = openForm(noun, id, action);
        const bool needsApproval = dialog->findChild<QLineEdit*>(u"reason"_s) != nullptr;
        fill(dialog, needsApproval ? values + Values{{u"reason"_s, u"needed"_s}} : values);
        click(dialog->actButton());
        settle();
        QString secret;
        if (const auto* box = dialog ? dialog->findChild<CopyBox*>() : nullptr) {
            secret = box->text();
            click(dialog->cancelButton());
        }
        [&] {
            QVERIFY2(!dialog || !dialog->isVisible(),
                     qPrintable(noun + u' ' + action + (dialog ? textsUnder(dialog) : QString())));
            const std::string request = m_console->sql(
                "select max(request_id::text) from tekil.action_request where state = 'pending'");
            QCOMPARE(!request.empty(), needsApproval);
            if (needsApproval) {
                m_console->seed().approve("finance1", request);
                QCOMPARE(m_console->seed().executeActions(), "executed");
            }
        }();
        return secret;
    }
    std::string setting(const std::string& id, const std::string& name) const
    {
        return m_console->sql("select string_agg(settings ->> '" + name + "', '') from tekil.setup_entry where id = '"
                              + id + "'");
    }

private Q_SLOTS:
    void aReturnedChangeReopensItsFormWithItsValues_data()
    {
        QTest::addColumn<QString>("form"); // noun, entry and action
        QTest::addColumn<Values>("values");
        QTest::newRow("new merchant") << u"merchant//add"_s
                                      << Values{{u"name"_s, u"kiosk"_s},
                                                {u"provider"_s, u"bank"_s},
                                                {u"limit"_s, u"1,500.50"_s}};
        QTest::newRow("third form of a provider")
            << u"provider/bank/settlement"_s << Values{{u"feePercent"_s, u"2.5"_s}, {u"feeFixed"_s, u"0"_s}};
        QTest::newRow("new webhook") << u"webhook/shop/add"_s << Values{{u"webhookUrl"_s, u"https://shop.example/h"_s}};
        QTest::newRow("funding") << u"account/101/fund"_s << Values{{u"amount"_s, u"1,250.50"_s}};
        QTest::newRow("role") << u"operator/support1/role"_s << Values{{u"role"_s, u"operations"_s}};
        QTest::newRow("limit") << u"limit/alarm_unknown_count/edit"_s << Values{{u"value"_s, u"2500"_s}};
    }
    void aReturnedChangeReopensItsFormWithItsValues()
    {
        QFETCH(QString, form);
        QFETCH(Values, values);
        m_window = m_console->signInAt(u"setup"_s, u"admin1"_s);
        const auto submit = [](const QPointer<setup::SetupDialog>& dialog) {
            click(dialog->actButton());
            settle();
            if (dialog && dialog->findChild<CopyBox*>())
                click(dialog->cancelButton());
        };
        setup::SetupDialog* dialog = openForm(form.section(u'/', 0, 0), form.section(u'/', 1, 1),
                                              form.section(u'/', 2));
        fill(dialog, values + Values{{u"reason"_s, u"needed"_s}});
        submit(dialog);
        const std::string request = m_console->sql("select request_id from tekil.action_request");
        m_console->sql(
            "set session authorization finance1; select console.decide_action(gen_random_uuid(), request_id, "
            "version, effect_hash, 'send_back', 'Which ticket?') from console.action_request");
        QTRY_VERIFY(m_window->findChild<NewsBand*>()->isVisible());
        m_window->showPage(u"approvals"_s);
        m_window->page()->open(QString::fromStdString(request));
        settle();
        click(m_window->page()->findChild<actions::RequestDetail*>()->editButton());
        settle();
        dialog = openDialog<setup::SetupDialog>();
        QVERIFY(dialog);
        fill(dialog, {{u"reason"_s, u"ticket 7"_s}});
        submit(dialog);
        QTRY_COMPARE(m_console->sql("select string_agg(state || ' ' || reason, ', ' order by created_at) || ': ' || "
                                    "count(distinct (object_id, amount_minor, evidence)) from tekil.action_request"),
                     "withdrawn needed, pending ticket 7: 1");
        QTRY_VERIFY(textsUnder(m_window->page()).contains(u"Which ticket?"_s));
        QTRY_VERIFY(m_window->findChild<NewsBand*>()->isHidden());
    }

    void aMerchantNeedsNoAccountAndAnothersNeedsAnOverride()
    {
        m_window = m_console->signInAt(u"setup"_s, u"admin1"_s);
        change(u"merchant"_s, {}, u"add"_s, {{u"name"_s, u"cards"_s}, {u"provider"_s, u"bank"_s}});
        QCOMPARE(setting("cards", "accountIds"), "[]");
        const std::string foreign = m_console->sql("select tekil.collection_account(1, 'TRY')");
        const Values account{{u"accountId"_s, QString::fromStdString(foreign)}};
        setup::SetupDialog* dialog = openForm(u"merchant"_s, u"cards"_s, u"grant"_s);
        fill(dialog, account + Values{{u"reason"_s, u"needed"_s}});
        click(dialog->actButton());
        QTRY_VERIFY_WITH_TIMEOUT(
            std::ranges::any_of(dialog->findChildren<FieldNote*>(),
                                [](const FieldNote* note) { return note->text().contains(u"Check the number"_s); }),
            kWait);
        click(dialog->cancelButton());
        change(u"merchant"_s, u"cards"_s, u"grant"_s, account + Values{{u"allowForeignAccount"_s, u"on"_s}});
        QCOMPARE(setting("cards", "accountIds"), "[" + foreign + "]");

        m_console->sql("insert into tekil.doubtful_grant select merchant_id, " + foreign
                       + " from tekil.merchant where name = 'cards'");
        change(u"merchant"_s, u"cards"_s, u"grant"_s, account + Values{{u"allowForeignAccount"_s, u"on"_s}});
        QCOMPARE(setting("cards", "doubtfulAccountIds"), "[]");
    }

    void merchantsAccountsAndWebhooks()
    {
        m_window = m_console->signInAt(u"setup"_s, u"admin1"_s);
        change(u"account"_s, {}, u"add"_s, {{u"currency"_s, u"KWD"_s}, {u"owner"_s, u"<b>Çağla</b>"_s}});
        const QString account = QString::fromStdString(m_console->sql("select max(account_id) from tekil.account"));
        change(u"account"_s, account, u"edit"_s, {{u"owner"_s, u"Çağla Öz"_s}});
        const QString key = change(
            u"merchant"_s, {}, u"add"_s,
            {{u"name"_s, u"kiosk"_s}, {u"provider"_s, u"bank"_s}, {u"defaultAccountId"_s, u"101"_s}});
        const auto ownerOf = [this](const QString& apiKey) {
            return m_console->sql("select max(name) from tekil.merchant where api_key_hash = sha256('"
                                  + apiKey.toStdString() + "')");
        };
        QCOMPARE(ownerOf(key), "kiosk");
        change(u"merchant"_s, u"kiosk"_s, u"edit"_s, {{u"limit"_s, u"1,500.50"_s}});
        QCOMPARE(setting("kiosk", "limit"), "1500.5");
        QCOMPARE(ownerOf(change(u"merchant"_s, u"kiosk"_s, u"rotate"_s)), "kiosk");
        change(u"merchant"_s, u"kiosk"_s, u"grant"_s, {{u"accountId"_s, account}});
        change(u"merchant"_s, u"kiosk"_s, u"revokeGrant"_s, {{u"accountId"_s, account}});
        change(u"provider"_s, {}, u"add"_s,
               {{u"name"_s, u"second"_s}, {u"url"_s, u"https://pos.example"_s}, {u"capability"_s, u"inquiry"_s}});
        change(u"merchant"_s, u"kiosk"_s, u"grantProvider"_s, {{u"grantedProvider"_s, u"second"_s}});
        QCOMPARE(setting("kiosk", "providers"), R"(["bank", "second"])");
        change(u"merchant"_s, u"kiosk"_s, u"revokeProvider"_s, {{u"grantedProvider"_s, u"second"_s}});
        QCOMPARE(setting("kiosk", "providers"), R"(["bank"])");
        m_console->sql("select tekil.open_wallet(merchant_id, 'K', gen_random_uuid(), 1::smallint, sha256(''), 'TRY', "
                       "'C-7', null) from tekil.merchant where name = 'kiosk'");
        change(u"merchant"_s, u"kiosk"_s, u"erase"_s, {{u"customerId"_s, u"C-7"_s}});
        QCOMPARE(m_console->sql("select count(*) from tekil.account where is_wallet and owner_name is null"), "1");
        for (const QString& action : {u"revokeOld"_s, u"revokeAll"_s, u"disable"_s, u"enable"_s})
            change(u"merchant"_s, u"kiosk"_s, action);
        const QString secret = change(u"webhook"_s, u"kiosk"_s, u"add"_s,
                                      {{u"webhookUrl"_s, u"https://kiosk.example/h?t=1"_s}});
        QCOMPARE(m_console->sql("select 'whsec_' || encode(secret, 'base64') from tekil.webhook_secret"),
                 secret.toStdString());
        change(u"webhook"_s, u"kiosk"_s, u"edit"_s, {{u"allowPrivate"_s, u"yes"_s}});
        QCOMPARE(m_console->sql("select url from tekil.webhook_endpoint where allow_private"),
                 "https://kiosk.example/h?t=1");
        change(u"webhook"_s, u"kiosk"_s, u"rotate"_s);
        change(u"webhook"_s, u"kiosk"_s, u"remove"_s);
        change(u"account"_s, account, u"close"_s);
        QCOMPARE(m_console->sql("select owner_name || status from tekil.account where account_id = "
                                + account.toStdString()),
                 "Çağla Özclosed");
        QCOMPARE(m_console->seed().problems(), std::string());
    }

    void providersOperatorsAndLimitsInTurkish()
    {
        m_window = m_console->signInAt(u"setup"_s, u"admin1"_s);
        setLanguage(Language::Turkish);
        change(u"provider"_s, {}, u"add"_s,
               {{u"name"_s, u"pos"_s}, {u"url"_s, u"https://pos.example"_s}, {u"capability"_s, u"inquiry"_s}});
        change(u"provider"_s, u"pos"_s, u"edit"_s, {{u"timeoutMs"_s, u"9"_s}, {u"definiteRefusals"_s, u"400, 422"_s}});
        QCOMPARE(setting("pos", "timeoutMs") + setting("pos", "definiteRefusals"), "9000[400, 422]");
        change(u"provider"_s, u"pos"_s, u"settlement"_s, {{u"feePercent"_s, u"1,79"_s}, {u"feeFixed"_s, u"0"_s}});
        QCOMPARE(setting("pos", "feePercent") + " " + setting("pos", "feeFixed"), "1.79 0");
        QCOMPARE(change(u"provider"_s, u"pos"_s, u"rotate"_s, {{u"givenSecret"_s, u"from the provider's panel"_s}}),
                 QString());
        change(u"provider"_s, u"pos"_s, u"disable"_s);
        change(u"provider"_s, u"pos"_s, u"enable"_s);
        m_console->sql("create role \"page.known\" login");
        change(u"operator"_s, {}, u"adopt"_s, {{u"existingLogin"_s, u"page.known"_s}, {u"role"_s, u"support"_s}});
        QVERIFY(
            !change(u"operator"_s, {}, u"add"_s, {{u"login"_s, u"page.new"_s}, {u"role"_s, u"support"_s}}).isEmpty());
        change(u"operator"_s, u"page.new"_s, u"role"_s, {{u"role"_s, u"auditor"_s}});
        for (const QString& action : {u"reset"_s, u"disable"_s, u"enable"_s})
            change(u"operator"_s, u"page.new"_s, action);
        QCOMPARE(setting("page.new", "role"), "auditor");
        change(u"limit"_s, u"two_deciders_above.fund_account"_s, u"edit"_s,
               {{u"value"_s, u"2.500"_s}, {u"limitCurrency"_s, u"USD"_s}});
        QCOMPARE(setting("two_deciders_above.fund_account.USD", "value"), "2500");
        change(u"account"_s, u"101"_s, u"fund"_s, {{u"amount"_s, u"1.250,05"_s}});
        QCOMPARE(m_console->sql("select amount_minor from tekil.action_request where kind = 'fund_account'"), "125005");
    }

    void aProviderSecretIsEncryptedBeforeItLeavesTheConsole()
    {
        m_window = m_console->signInAt(u"setup"_s, u"admin1"_s);
        const Values card{
            {u"name"_s, u"cards"_s}, {u"providerKind"_s, u"stripe"_s}, {u"givenApiSecret"_s, u"sk_first"_s}};
        setup::SetupDialog* dialog = openForm(u"provider"_s, {}, u"add"_s);
        fill(dialog, card + Values{{u"reason"_s, u"needed"_s}});
        QVERIFY(!dialog->findChild<QWidget*>(u"capability"_s)->isVisible());
        click(dialog->actButton());
        QVERIFY(dialog->form()->problemAt(u"givenApiSecret"_s).contains(u"--secrets-key-file"_s));
        fill(dialog, {{u"providerKind"_s, u"iyzico"_s}});
        QVERIFY(dialog->findChild<QWidget*>(u"providerKind"_s)->accessibleDescription().contains(u"signatures"_s));
        click(dialog->cancelButton());

        const SecretsKey key = *SecretsKey::fromText(std::string(32, 'k'));
        m_console->sql("insert into tekil.secrets_key (public_key) values ('\\x" + hex(key.publicKey()) + "')");
        const auto stored = [&](const std::string& name) {
            const std::string value = m_console->sql(
                "select max(encode(value, 'hex')) from tekil.provider_credential where name = '" + name + "'");
            return key.decrypt(QByteArray::fromHex(value.c_str()).toStdString()).value_or("none");
        };
        const QString signing = change(u"webhook"_s, u"market"_s, u"add"_s,
                                       {{u"webhookUrl"_s, u"https://shop.example/h"_s}});
        const std::string sealed = m_console->sql("select encode(secret, 'hex') from tekil.webhook_secret");
        QCOMPARE("whsec_" + base64(key.decrypt(QByteArray::fromHex(sealed.c_str()).toStdString()).value_or("")),
                 signing.toStdString());
        change(u"provider"_s, {}, u"add"_s, card);
        QCOMPARE(setting("cards", "url") + " " + stored("apiSecret"), "https://api.stripe.com sk_first");
        change(u"provider"_s, u"cards"_s, u"credentials"_s,
               {{u"proxy"_s, u"http://proxy.example:3128"_s}, {u"givenProxyLogin"_s, u"user:word"_s}});
        QCOMPARE(stored("apiSecret") + " " + stored("proxyLogin"), "sk_first user:word");
        change(u"provider"_s, u"cards"_s, u"credentials"_s,
               {{u"givenApiSecret"_s, u"sk_second"_s}, {u"removeProxyLogin"_s, u"yes"_s}});
        QCOMPARE(stored("apiSecret") + " " + stored("proxyLogin"), "sk_second none");
        change(u"provider"_s, u"cards"_s, u"edit"_s, {{u"paymentMethods"_s, u"card,ideal"_s}});
        change(u"merchant"_s, u"shop"_s, u"edit"_s, {{u"fallbackProvider"_s, u"cards"_s}});
        QCOMPARE(setting("cards", "paymentMethods") + " " + setting("shop", "fallbackProvider"), "card,ideal cards");
        change(u"provider"_s, u"cards"_s, u"test"_s);
        QCOMPARE(m_console->sql("select count(*) from tekil.provider_test where result is null"), "1");
        change(u"provider"_s, u"cards"_s, u"schedule"_s, {{u"fetchFrom"_s, u"2026-03-05"_s}});
        QCOMPARE(setting("cards", "fetchStatus"), "waiting");
        change(u"provider"_s, u"cards"_s, u"fetch"_s);
        change(u"provider"_s, u"cards"_s, u"refetch"_s, {{u"from"_s, u"2026-03-06"_s}, {u"to"_s, u"2026-03-08"_s}});
        QCOMPARE(m_console->sql("select refetch_to - refetch_from from tekil.settlement_fetch"), "2");
        tab(u"provider"_s)->refreshNow();
        settle();
        shootScreens(*m_window, u"setup-provider-fetching"_s);
        change(u"provider"_s, u"cards"_s, u"schedule"_s, {{u"fetchFrom"_s, {}}});
        QCOMPARE(setting("cards", "fetchStatus"), "off");
        change(u"provider"_s, {}, u"add"_s, {{u"name"_s, u"wallets"_s}, {u"providerKind"_s, u"internal"_s}});
        QCOMPARE(setting("wallets", "providerKind"), "internal");

        const auto channelSecret = [&](const std::string& name) {
            const std::string value = m_console->sql(
                "select url || ' ' || encode(secret, 'hex') from tekil.notification_channel where name = '" + name
                + "'");
            const std::size_t space = value.find(' ') + 1;
            return value.substr(0, space) + key.decrypt(QByteArray::fromHex(&value[space]).toStdString()).value_or("");
        };
        change(u"channel"_s, {}, u"add"_s, {{u"name"_s, u"chat"_s}, {u"channelUrl"_s, u"https://c.example/h?t=1"_s}});
        QCOMPARE(channelSecret("chat"), "https://c.example /h?t=1");
        change(u"channel"_s, {}, u"add"_s,
               {{u"name"_s, u"mail"_s},
                {u"channelKind"_s, u"email"_s},
                {u"channelUrl"_s, u"smtp://m.example:587"_s},
                {u"mailFrom"_s, u"t@example.org"_s},
                {u"mailTo"_s, u"a@example.org, b@example.org"_s},
                {u"mailPassword"_s, u"pass word"_s}});
        QCOMPARE(channelSecret("mail"), "smtp://m.example:587 t@example.org\npass word");
        change(u"channel"_s, u"mail"_s, u"test"_s);
        QCOMPARE(setting("mail", "connection"), "waiting");
        shootScreens(*m_window, u"setup-channels"_s);
        change(u"channel"_s, u"chat"_s, u"remove"_s);
        QCOMPARE(m_console->sql("select string_agg(name, ' ') from tekil.notification_channel"), "mail");
        for (const QString& kind : {u"teams"_s, u"discord"_s}) {
            change(u"channel"_s, {}, u"add"_s,
                   {{u"name"_s, kind}, {u"channelKind"_s, kind}, {u"channelUrl"_s, u"https://c.example/h"_s}});
            QCOMPARE(setting(kind.toStdString(), "channelKind"), kind.toStdString());
            QCOMPARE(channelSecret(kind.toStdString()), "https://c.example /h");
        }
    }

    void aProblemIsMarkedAtItsFieldAndNothingIsLost()
    {
        m_window = m_console->signInAt(u"setup"_s, u"admin1"_s);
        setup::SetupDialog* dialog = openForm(u"provider"_s, {}, u"add"_s);
        fill(dialog, {{u"name"_s, u"bank"_s}, {u"url"_s, u"pos.example"_s}, {u"timeoutMs"_s, u"soon"_s}});
        click(dialog->actButton());
        QCOMPARE(dialog->form()->problemAt(u"timeoutMs"_s), u"Enter a whole number."_s);
        QCOMPARE(dialog->form()->problemAt(u"reason"_s), u"Enter a value."_s);
        fill(dialog, {{u"capability"_s, u"none"_s}, {u"timeoutMs"_s, u"500"_s}, {u"reason"_s, u"new bank"_s}});
        const auto expectAt = [dialog](const QString& field, const QString& text, const QString& correction) {
            click(dialog->actButton());
            settle();
            QVERIFY2(dialog->form()->problemAt(field).contains(text),
                     qPrintable(field + dialog->form()->problemAt(field)));
            fill(dialog, {{field, correction}});
        };
        expectAt(u"name"_s, u"already in use"_s, u"pos"_s);
        expectAt(u"url"_s, u"https://"_s, u"https://pos.example"_s);
        expectAt(u"timeoutMs"_s, u"from 100 ms to 2 min"_s, u"5"_s);
        click(dialog->actButton());
        settle();
        QCOMPARE(m_console->sql("select object_id || reason from tekil.action_request"), "posnew bank");
    }

    void aThousandsSeparatorIsNotReadAsADecimalPoint()
    {
        m_window = m_console->signInAt(u"setup"_s, u"admin1"_s);
        for (const auto& [noun, id, action, field] : {std::tuple(u"account"_s, u"101"_s, u"fund"_s, u"amount"_s),
                                                      {u"merchant"_s, u"shop"_s, u"edit"_s, u"limit"_s}}) {
            setup::SetupDialog* dialog = openForm(noun, id, action);
            fill(dialog, {{field, u"5.000"_s}, {u"reason"_s, u"needed"_s}});
            click(dialog->actButton());
            QVERIFY2(dialog->form()->problemAt(field).contains(u"Did you mean 5000.00?"_s), qPrintable(field));
            click(dialog->cancelButton());
        }
        QCOMPARE(m_console->sql("select count(*) from tekil.action_request"), "0");
    }

    void theApproverSeesTheWholeChange()
    {
        const QString url = u"https://payments.eu-central.a-provider-with-a-long-name.example/api/v2"_s;
        m_window = m_console->signInAt(u"setup"_s, u"admin1"_s);
        setup::SetupDialog* dialog = openForm(u"provider"_s, u"bank"_s, u"edit"_s);
        fill(dialog, {{u"url"_s, url}, {u"reason"_s, u"moved"_s}});
        click(dialog->actButton());
        settle();
        actions::ApprovalsPage* page = WholeConsole::approvals(m_console->signInAt(u"approvals"_s, u"finance1"_s));
        page->open(QString::fromStdString(m_console->sql("select request_id from tekil.action_request")));
        settle();
        const QString texts = textsUnder(page->detail());
        QVERIFY2(texts.contains(u"Edit provider: bank"_s) && texts.contains(url)
                     && texts.contains(u"not be sent again"_s),
                 qPrintable(texts));
        QCOMPARE(page->detail()->findChild<ChangeTable*>()->rows().size(), 2);
    }

    void otherRolesOnlyRead()
    {
        m_window = m_console->signInAt(u"setup"_s, u"operations1"_s);
        auto* merchants = static_cast<setup::SetupPage*>(tab(u"merchant"_s));
        QTRY_COMPARE_WITH_TIMEOUT(merchants->model()->rowOf(u"shop"_s), 1, kWait);
        merchants->open(u"shop"_s);
        settle();
        QVERIFY(!merchants->acts()->button(u"merchant.add"_s)->isEnabled());
        for (const QString& button : {u"primary"_s, u"more"_s})
            QVERIFY(!merchants->detail()->acts()->button(button)->isEnabled());
    }

    void everyProblemOfTheDatabaseHasASentence()
    {
        const QStringList codes = QString::fromStdString(
                                      m_console->sql("select string_agg(problem, ' ') from tekil.setup_problem_text"))
                                      .split(u' ');
        QVERIFY(codes.contains(u"taken"_s));
        for (const QString& code : codes)
            QVERIFY2(!setupProblemText({{u"problem"_s, code}}).isEmpty(), qPrintable(code));
    }
};

TEKIL_TEST(SetupPageTest)
#include "setup_page_test.moc"
