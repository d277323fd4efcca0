// The settings of Stripe and iyzico on the command line.
#include "tests/support/test_main.h"
#include "tests/system/providers/provider_lab.h"

#include <QRegularExpression>
#include <QSet>

#include <QTest>

using namespace tekil::test;

class ProviderSettingsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ProviderLab> m_lab;

    std::string add(const std::string& name, const std::string& kind, std::vector<std::string> words = {}) const
    {
        words.insert(words.begin(), {"admin", "provider", "add", "--name", name, "--kind", kind, "--url",
                                     m_lab->bankUrl(), "--secret-file", m_lab->file("secret", kApiSecret)});
        return m_lab->tekild(words).output;
    }
    bool set(const std::string& noun, const std::string& name, const std::string& option,
             const std::string& value) const
    {
        return m_lab->tekild({"admin", noun, "set", "--name", name, option, value}).exitCode == 0;
    }
    QByteArray list(const std::string& noun) const
    {
        return QByteArray::fromStdString(m_lab->tekild({"admin", noun, "list"}).output);
    }

private Q_SLOTS:
    void initTestCase() { m_lab = std::make_unique<ProviderLab>(); }
    void cleanupTestCase() { m_lab.reset(); }

    void paymentMethodsAreStripesAndKeepItsVersion()
    {
        add("europe", "stripe", {"--payment-methods", "sepa_debit,card"});
        QVERIFY(list("provider").contains(" sepa_debit,card "));
        const std::string stored = "select concat(version, payment_methods) from tekil.provider where name = 'stripe'";
        const std::string version = m_lab->sql(stored);
        std::string most = "card";
        for (int count = 1; count < 20; ++count)
            most += ",p" + std::to_string(count);
        QVERIFY(set("provider", "stripe", "--payment-methods", most));
        for (const std::string& wrong : {most + ",ideal", "card,card"s, "iDEAL"s, "card,"s, std::string(41, 'a')})
            QVERIFY2(!set("provider", "stripe", "--payment-methods", wrong), wrong.c_str());
        QVERIFY(!set("provider", "iyzico", "--payment-methods", "card"));
        QCOMPARE(m_lab->sql(stored), version + most);
        QVERIFY(set("provider", "stripe", "--payment-methods", "none"));
        QCOMPARE(m_lab->sql(stored), version);
    }

    void anUnknownPaymentMethodGetsAWarning()
    {
        const std::string secret = m_lab->file("secret", kApiSecret);
        for (const auto& [methods, unknown] :
             {std::pair("card,sepa,zip,idael"s, "sepa, idael;"s), {"acss_debit,zip", ""}})
            for (Texts words :
                 {Texts{"add", "--kind", "stripe", "--url", m_lab->bankUrl(), "--secret-file", secret}, Texts{"set"}}) {
                words.insert(words.begin(), {"admin", "provider"});
                words.insert(words.end(), {"--name", methods.substr(0, 4), "--payment-methods", methods});
                std::string errors;
                QCOMPARE(m_lab->tekild(words, &errors).exitCode, 0);
                QVERIFY2((errors.find("payment methods: " + unknown) == std::string::npos) == unknown.empty(),
                         errors.c_str());
            }
        QCOMPARE(m_lab->owner(R"(select (tekil.preview_setup('change_provider', 'stripe', null,)"
                              R"( '{"change":"set","paymentMethods":"sepa"}')).warnings)"),
                 R"(["unknown_payment_method"])"s);
    }

    void addingIyzicoNamesTheStepThatEventsNeed()
    {
        QVERIFY(add("turkey", "iyzico").find("enable webhook signatures") != std::string::npos);
    }

    void aFallbackIsListedUntilItIsRemoved()
    {
        QVERIFY(set("merchant", "shop", "--fallback-provider", "iyzico"));
        QVERIFY(list("merchant").simplified().endsWith(" iyzico 2"));
        QVERIFY(set("merchant", "shop", "--fallback-provider", "none"));
        QVERIFY(list("merchant").simplified().endsWith(" - 2")); // the last column is the API version
    }

    void addTakesEveryOptionOfSet()
    {
        const auto optionsOf = [this](const char* command) {
            const QString help = QString::fromStdString(m_lab->tekild({"admin", "provider", command, "--help"}).output);
            QSet<QString> options;
            for (const auto& found : QRegularExpression(QStringLiteral("\n  (--[a-z-]+)")).globalMatch(help))
                options << found.captured(1);
            return options;
        };
        QCOMPARE(optionsOf("set") - optionsOf("add"), QSet{QStringLiteral("--same-account")});
        add("complete", "stripe", {"--bank-text", "STRIPE", "--other-traffic", "expected", "--fetch-every", "2h"});
        QCOMPARE(m_lab->owner("select concat_ws(' ', bank_text, expects_other_traffic, every) from tekil.provider"
                              " join tekil.settlement_fetch using (provider_id) where name = 'complete'"),
                 "STRIPE t 02:00:00"s);
    }
};

TEKIL_TEST(ProviderSettingsTest)

#include "settings_test.moc"
