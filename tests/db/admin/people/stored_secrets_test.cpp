// Stored secrets and card tokens move to the current key, wherever they are.
#include "core/admin/secrets/secret_store.h"
#include "tests/db/admin/people/setup_desk.h"
#include "tests/support/clear_text.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

SecretsKey keyOf(char letter)
{
    return must(SecretsKey::fromText(std::string(32, letter)));
}

// Seven values, each "CLEAR" once it is decrypted. The two credentials are under the key 'a', and the rest in clear
// text.
class SecretsDesk : public SetupDesk {
public:
    static constexpr const char* kClear = "CLEAR, and long enough for a secret";

    explicit SecretsDesk(const std::string& prefix) : SetupDesk(prefix)
    {
        const std::string clear = "'"s + kClear + "'";
        const auto credentials = [] {
            return R"(convert_to('{"apiSecret":")" + hex(must(sealSecret(kClear, keyOf('a').publicKey())))
                   + R"("}', 'UTF8'))";
        };
        const std::string set = R"({"change":"set","apiSecret":"new","sameAccount":true})";
        asOwner({"change_provider", "bank", set, credentials()});
        asOwner({"change_provider", "bank", R"({"change":"rotate_secret","overlapMs":0})", clear});
        asOwner({"change_webhook", "shop", R"({"change":"add","webhookUrl":"https:\/\/s.example"})", clear});
        m_requests = {change("adm1", {"change_provider", "bank", set, credentials()}),
                      change("adm1", {"change_webhook", "shop", R"({"change":"rotate_secret","overlapMs":0})", clear})};
        sql("update tekil.idempotency_record set payment_method = " + clear + ", buyer = " + clear
            + " where operation_id = '" + unknown("2", 100).id.text() + "'");
    }
    std::string counts(const SecretsKey& key)
    {
        const auto [current, old, clear, unreadable] = must(secrets::countSecrets(owner, key));
        return std::to_string(current) + " " + std::to_string(old) + " " + std::to_string(clear) + " "
               + std::to_string(unreadable);
    }
    void runEngine(const std::string& keys) const
    {
        sql("delete from tekil.engine_instance; insert into tekil.engine_instance (instance_id, program, version, "
            "host, pid, "
            "roles, heartbeat_at, secrets_keys) values (gen_random_uuid(), 'tekild', '1', 'h1', 1, '{}', "
            "now() + interval '1 hour', '{"
            + keys + "}')");
    }
    const std::vector<Said>& requests() const { return m_requests; }

private:
    std::vector<Said> m_requests;
};

class StoredSecretsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void clearValuesAreEncryptedAndThenRotated()
    {
        SecretsDesk desk("rotated");
        QCOMPARE(desk.counts(keyOf('a')), "2 0 5 0"s);
        must(secrets::keepEncrypted(desk.engine, keyOf('a')));
        QCOMPARE(desk.counts(keyOf('a')), "7 0 0 0"s);
        QCOMPARE(desk.sql(tablesWith("CLEAR")), ""s);

        SecretsKey both = keyOf('b');
        both.addOld(keyOf('a'));
        QCOMPARE(desk.counts(both), "0 7 0 0"s);
        must(secrets::keepEncrypted(desk.engine, both));
        QCOMPARE(desk.counts(keyOf('b')), "7 0 0 0"s);
        for (const Said& request : desk.requests())
            QCOMPARE(desk.approveAndRun(request), "executed"s);
        const db::Rows rows = must(desk.owner.exec("select kind, value from tekil.stored_secret"));
        QCOMPARE(rows.count(), 5);
        for (int row = 0; row < rows.count(); ++row) {
            const auto open = rows.text(row, 0) == "token" ? openToken : openSecret;
            QCOMPARE(open(rows.bytes(row, 1), keyOf('b')).value_or(""), std::string(SecretsDesk::kClear));
            QVERIFY(!open(rows.bytes(row, 1), keyOf('a')) && !open(rows.bytes(row, 1), std::nullopt));
        }
    }

    void nothingIsEncryptedThatAnotherEngineCouldNotRead()
    {
        SecretsDesk desk("waits");
        desk.runEngine("");
        QVERIFY(must(secrets::keepEncrypted(desk.engine, keyOf('a'))).has_value());
        QCOMPARE(desk.counts(keyOf('a')), "2 0 5 0"s);
        desk.runEngine(keyOf('a').ids().front());
        must(secrets::keepEncrypted(desk.engine, keyOf('a')));
        QCOMPARE(desk.counts(keyOf('a')), "7 0 0 0"s);
    }

    void aWrongKeyEncryptsNothing()
    {
        SecretsDesk desk("mistaken");
        must(secrets::keepEncrypted(desk.engine, keyOf('x')));
        QCOMPARE(desk.counts(keyOf('x')), "0 0 5 2"s);
    }

    void anAlarmNamesWhatAnEngineCannotRead()
    {
        SecretsDesk desk("alarmed");
        const auto alarmsWith = [&desk](const std::string& keys) {
            desk.runEngine(keys);
            return desk.sql("select coalesce(string_agg(subject, ', ' order by subject), '') from "
                            "tekil.alarm_conditions(now()) where kind = 'secrets_key'");
        };
        const std::string right = keyOf('a').ids().front(), wrong = keyOf('x').ids().front();
        QCOMPARE(alarmsWith(""), "provider bank, unencrypted"s);
        QCOMPARE(alarmsWith(right), ""s);
        must(secrets::keepEncrypted(desk.engine, keyOf('a')));
        QCOMPARE(alarmsWith(wrong), "card tokens, provider bank, webhook shop"s);
        QCOMPARE(alarmsWith(""), "card tokens, provider bank, webhook shop"s);
        QCOMPARE(alarmsWith(wrong + "," + right), ""s);
    }

    void aDamagedTokenIsNotDecrypted()
    {
        const std::string stored = keyOf('a').encryptToken("tok_1");
        QVERIFY(stored != keyOf('a').encryptToken("tok_1"));
        QCOMPARE(openToken(stored, keyOf('a')).value_or(""), "tok_1"s);
        for (std::size_t size = "encrypted1:"s.size(); size < stored.size(); ++size)
            QVERIFY(!openToken(stored.substr(0, size), keyOf('a')));
        std::string changed = stored;
        changed[40] = changed[40] == 'A' ? 'B' : 'A';
        QVERIFY(!openToken(changed, keyOf('a')));
    }
};

} // namespace

TEKIL_TEST(StoredSecretsTest)

#include "stored_secrets_test.moc"
