// tekild as a container runs it: settings from variables, any user id, no home and read-only keys.
#include "core/base/json.h"
#include "tests/support/server_copy.h"
#include "tests/support/test_main.h"
#include "tests/system/admin/workspace/place.h"

#include <QRegularExpression>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
namespace fs = std::filesystem;

class SettingsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Place> m_place;

    std::string path(const std::string& name) const { return m_place->root / name; }
    std::string errors() const { return contentOf(path("errors")); }
    // With only these variables. Under root, as a user id that has no account.
    process::Launch launch(Texts arguments, Texts variables) const
    {
        constexpr uid_t kUnlisted = 54'321;
        std::ofstream(path("errors")).close();
        fs::permissions(path("errors"), fs::perms::all);
        arguments.insert(arguments.begin(), tekildForAnyUser());
        variables.insert(variables.end(), {"TEKIL_LISTEN=127.0.0.1:0", "TEKIL_ADMIN_LISTEN=127.0.0.1:0"});
        return {.command = arguments,
                .environment = variables,
                .inheritsEnvironment = false,
                .account = geteuid() == 0 ? std::optional(process::Account{kUnlisted, kUnlisted, {}}) : std::nullopt,
                .directory = m_place->root,
                .errorFile = path("errors")};
    }
    // The exit code, a space and the errors.
    std::string outcome(const Texts& arguments, const Texts& variables = {}) const
    {
        const int code = process::Child(launch(arguments, variables)).wait().value_or(-1);
        return std::to_string(code) + " " + errors();
    }

private Q_SLOTS:
    void init()
    {
        m_place = std::make_unique<Place>();
        fs::permissions(m_place->root, fs::perms::all);
    }
    void cleanup() { m_place.reset(); }

    void aKeyIsMadeInTheWorkingDirectory()
    {
        QCOMPARE(outcome({"audit", "key", "--make", "audit.key"}), "0 ");
        QVERIFY(has(contentOf(path("audit.key")), "PRIVATE KEY"));
        QVERIFY(has(outcome({"audit", "key", "--make", "audit.key"}), "exists already"));
        QCOMPARE(treeOf(m_place->root).size(), 2U); // the key and the errors
    }

    void anEngineRunsFromVariablesAlone()
    {
        const ServerCopy server("", "postgres", ServerCopy::Method::Empty);
        const std::string host = server.host();
        fs::permissions(host, fs::perms::others_exec, fs::perm_options::add);
        QVERIFY2(outcome({"server", "init"}, {"TEKIL_DSN=" + server.dsn("postgres")}).starts_with("0 "),
                 errors().c_str());
        QCOMPARE(outcome({"audit", "key", "--make", path("mounted")}), "0 ");
        fs::create_directory(path("secrets"));
        fs::create_symlink("../mounted", path("secrets/audit.key"));
        chmod(path("secrets").c_str(), 0555);
        const std::string owner = "TEKIL_DSN=" + server.dsn("tekil_owner") + " dbname=tekil";
        QCOMPARE(outcome({"admin", "account", "open", "--currency", "TRY"}, {owner}), "0 ");

        process::Child engine(
            launch({"run"}, {"TEKIL_DSN=postgresql://tekil_engine:hunter2@", "PGHOST=" + host, "PGDATABASE=tekil",
                             "TEKIL_AUDIT_KEY=secrets/audit.key", "TEKIL_AUDIT_HEAD=head",
                             "TEKIL_ROLES=recovery, relay", "TEKIL_LEASE=", "TEKIL_LOG_JSON=true"}));
        const auto ready = parseJson(engine.readLine(std::chrono::minutes(3)).value_or(""));
        QVERIFY2(ready.ok(), errors().c_str());
        QCOMPARE(ready->at("http").text, "");
        QTRY_VERIFY(fs::exists(path("head")));
        const std::string version = m_place->tekild({"--version"}).output;
        QVERIFY(has(errors(), "\"tekild " + version.substr(0, version.find('\n'))
                                  + " started on the database user=tekil_engine host=" + host + " dbname=tekil"));
        QVERIFY(errors().find("hunter2") == std::string::npos);
        QCOMPARE(outcome({"audit", "export", "--out", "export"}, {owner}), "0 ");
        chmod(path("secrets").c_str(), 0755);
    }

    void aFlagOverridesAVariableWhichOverridesTheFile()
    {
        std::ofstream(path("file.toml")) << "workspace = 'from-file'\n";
        const std::string file = "TEKIL_CONFIG=file.toml",
                          variable = "TEKIL_DSN=host=" + path("from-variable") + " user=x";
        QVERIFY(has(outcome({"verify"}, {file}), "from-file"));
        QVERIFY(has(outcome({"verify"}, {file, variable, "TEKIL_LEASE=only for run"}), "from-variable"));
        QVERIFY(has(outcome({"verify", "--workspace", "from-flag"}, {file, variable}), "from-flag"));
        QVERIFY(has(outcome({"run", "--demo=false"}, {variable, "TEKIL_DEMO=1"}), "from-variable"));
        QVERIFY(has(outcome({"verify"}, {variable, "TEKIL_WORKSPACE=w"}),
                    "2 tekild: TEKIL_WORKSPACE and TEKIL_DSN exclude"));
        QVERIFY(has(outcome({"verify", "--workspace", "a", "--workspace", "b"}), "2 --workspace"));
    }

    void aBadValueNamesItsSource()
    {
        const std::array<std::string, 4> cases[] = {
            {"--dsn", "TEKIL_DSN", "", "dsn = ''"},
            {"--workspace", "TEKIL_WORKSPACE", "", "workspace = ' '"},
            {"--workspace", "TEKIL_WORKSPACE", "postgres:///x", "workspace = 'service=x'"},
            {"--lease", "TEKIL_LEASE", "1s", "lease = '11m'"},
            {"--api-key-cache", "TEKIL_API_KEY_CACHE", "3s", "api_key_cache = '1ms'"},
            {"--folder-quiet-time", "TEKIL_FOLDER_QUIET_TIME", "0s", "folder_quiet_time = '11m'"},
            {"--upkeep-interval", "TEKIL_UPKEEP_INTERVAL", "1ms", "upkeep_interval = '3s'"},
            {"--max-in-flight", "TEKIL_MAX_IN_FLIGHT", "5x", "max_in_flight = 0"},
            {"--roles", "TEKIL_ROLES", "api,dance", "roles = ['']"},
            {"--dispatch", "TEKIL_DISPATCH", "later", "dispatch = 1"}};
        const std::string home = "HOME=" + path("home");
        for (const auto& [flag, variable, value, line] : cases) {
            std::ofstream(path("file.toml")) << line;
            QVERIFY(has(outcome({"run", flag, value}, {home}), "2 tekild: " + flag + " has an invalid value"));
            QVERIFY(has(outcome({"run"}, {home, variable + "=" + value}), "2 tekild: " + variable + " has an invalid"));
            QVERIFY(has(outcome({"run", "--config", "file.toml"}, {home}),
                        "2 tekild: file.toml: \"" + line.substr(0, line.find(' ')) + "\" has an invalid value"));
        }
        QVERIFY(has(outcome({"run", "--workspace=", "--json"}, {home}), "it is empty"));
        QVERIFY(has(outcome({"run", "--audit-head", "head"}, {home}), "needs --audit-key"));
    }

    void noWorkspaceIsCreatedInPlaceOfAServer()
    {
        for (const std::string name : {"PGHOST", "PGSERVICE", "PGDATABASE"})
            QVERIFY(has(outcome({"run"}, {"HOME=" + path("home"), name + "=" + path("x")}),
                        "2 tekild: " + name + " is set"));
        for (const Texts& command :
             {Texts{"run"}, {"verify"}, {"workspace", "restore", "errors"}, {"workspace", "upgrade"}})
            QVERIFY(has(outcome(command), "1 tekild: HOME is not set"));
        QCOMPARE(treeOf(m_place->root).size(), 1U);
    }

    void everyCommandListsTheGlobalOptions()
    {
        for (Texts command : {Texts{"run"}, {"admin"}, {"admin", "notify", "test"}, {"day", "export"}}) {
            command.emplace_back("--help");
            const std::string help = m_place->tekild(command).output;
            QVERIFY(has(help, "\n  --dsn") && has(help, "\n  --workspace") && has(help, "TEKIL_SECRETS_KEY_FILE"));
        }
    }

    void theManualListsEverySetting()
    {
        const std::string manual = contentOf(sourceDirectory() + "/docs/configuration.md");
        const QString help = QString::fromStdString(m_place->tekild({"run", "--help"}).output);
        auto variables = QRegularExpression(QStringLiteral(R"(\[TEKIL_(?!CONFIG)(\w+)\])")).globalMatch(help);
        QVERIFY(variables.hasNext());
        while (variables.hasNext())
            QVERIFY(has(manual, "\n| `" + variables.next().captured(1).toLower().toStdString() + "` |"));
    }
};

TEKIL_TEST(SettingsTest)
#include "settings_test.moc"
