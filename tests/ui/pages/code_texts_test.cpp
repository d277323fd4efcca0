// Every code that the database can hold has a text in the console's tables.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/files/file_words.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/role_words.h"

#include <QScopeGuard>
#include <QTest>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class CodeTextsTest : public ConsoleTest {
    Q_OBJECT

    // The values that the column's check constraint or its lookup table allows.
    QStringList codesOf(const std::string& table, const std::string& column) const
    {
        const std::string listed = m_console->sql(
            "select string_agg(distinct m[1], ',') from pg_constraint c join pg_attribute a on a.attrelid = c.conrelid "
            "and c.conkey = array[a.attnum], regexp_matches(pg_get_constraintdef(c.oid), '''(\\w+)''::text', 'g') m "
            "where c.contype = 'c' and c.conrelid = 'tekil."
            + table + "'::regclass and a.attname = '" + column + "'");
        const std::string stored = m_console->sql("select string_agg(distinct " + column + ", ',') from tekil."
                                                  + table);
        return QString::fromStdString(listed + "," + stored).split(u',', Qt::SkipEmptyParts);
    }

private Q_SLOTS:
    void everyCodeHasAText()
    {
        const auto restore = qScopeGuard([] { setLanguage(Language::English); });
        setLanguage(Language::Turkish); // some English texts equal their codes
        const std::vector<std::tuple<std::string, std::string, QString (*)(const QString&)>> tables{
            {"action_reason", "code", actions::reasonWord},
            {"operator", "role", roleWord},
            {"operator", "role", roleName},
            {"operator", "role", roleMeaning},
            {"settlement_file_all", "proof", reconciliation::proofWord},
            {"settlement_file_all", "channel", reconciliation::channelWord}};
        QStringList missing;
        for (const auto& [table, column, textOf] : tables) {
            const QStringList codes = codesOf(table, column);
            QVERIFY2(codes.size() > 2, (table + '.' + column).c_str());
            for (const QString& code : codes)
                if (textOf(code).isEmpty() || textOf(code) == code)
                    missing << QString::fromStdString(table + '.' + column + ' ') + code;
        }
        QCOMPARE(missing.join(u", "), QString());
    }
};

TEKIL_TEST(CodeTextsTest)
#include "code_texts_test.moc"
