// Cache entries: what is sealed opens unchanged, and nothing else opens.
#include "core/payments/cache/entry.h"
#include "tests/support/test_main.h"

#include <set>

using namespace tekil;
using namespace tekil::cache;

class EntryTest : public QObject {
    Q_OBJECT

    const EntryKey m_key{7, "api-key", "order-1"};
    const std::string m_name = entryName("generation", m_key);
    const Entry m_entry{{1, sha256("request")}, Uuid::next(), 402, 1'800'000'000'123'456, "{\"note\":\"ş\"}"};
    const std::string m_value = sealEntry(m_entry, m_name, m_key.apiKey);

private Q_SLOTS:
    void aSealedEntryOpensUnchanged() { QVERIFY(openEntry(m_value, m_name, m_key.apiKey) == m_entry); }

    void everyChangedByteIsDetected()
    {
        for (std::size_t at = 0; at < m_value.size(); ++at) {
            std::string changed = m_value;
            changed[at] ^= 1;
            QVERIFY2(!openEntry(changed, m_name, m_key.apiKey), qPrintable(QString::number(at)));
        }
    }

    void aTruncatedOrExtendedValueIsRejected()
    {
        for (std::size_t size = 0; size < m_value.size(); ++size)
            QVERIFY(!openEntry(m_value.substr(0, size), m_name, m_key.apiKey));
        QVERIFY(!openEntry(m_value + " ", m_name, m_key.apiKey));
    }

    void anEntryOpensOnlyUnderItsNameAndApiKey()
    {
        QVERIFY(!openEntry(m_value, entryName("generation", {7, "api-key", "order-2"}), m_key.apiKey));
        QVERIFY(!openEntry(m_value, entryName("restored", m_key), m_key.apiKey));
        QVERIFY(!openEntry(m_value, m_name, "other-key"));
    }

    void namesAreDistinctAndRevealNoKey()
    {
        const std::set<std::string> names{
            m_name, entryName("restored", m_key), entryName("generation", {8, "api-key", "order-1"}),
            entryName("generation", {7, "rotated-key", "order-1"}), entryName("generation", {7, "api-key", "Order-1"})};
        QCOMPARE(names.size(), 5U);
        QVERIFY(m_name.starts_with("tekil:generation:7:"));
        QCOMPARE((m_name + m_value).find("api-key"), std::string::npos);
        QCOMPARE((m_name + m_value).find("order-1"), std::string::npos);
    }
};

TEKIL_TEST(EntryTest)
#include "entry_test.moc"
