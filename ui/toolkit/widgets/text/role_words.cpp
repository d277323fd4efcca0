#include "ui/toolkit/widgets/text/role_words.h"

#include "ui/toolkit/widgets/text/code_text.h"

#include <QCoreApplication>
#include <array>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct RoleWords {
    Q_DECLARE_TR_FUNCTIONS(Roles)
};

} // namespace

QString roleWord(const QString& role)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"support", QT_TRANSLATE_NOOP("Roles", "Support")},
        {"operations", QT_TRANSLATE_NOOP("Roles", "Operations")},
        {"finance", QT_TRANSLATE_NOOP("Roles", "Finance")},
        {"auditor", QT_TRANSLATE_NOOP("Roles", "Auditor")},
        {"admin", QT_TRANSLATE_NOOP("Roles", "Admin")},
    });
    return textOfCode("Roles", kTexts, role).value_or(role);
}

QString roleMeaning(const QString& role)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"support", QT_TRANSLATE_NOOP("Roles", "views masked data")},
        {"operations", QT_TRANSLATE_NOOP("Roles", "handles Unknown payments, makes requests")},
        {"finance", QT_TRANSLATE_NOOP("Roles", "approves others' requests")},
        {"auditor", QT_TRANSLATE_NOOP("Roles", "views all data, verifies the ledger")},
        {"admin", QT_TRANSLATE_NOOP("Roles", "manages setup, cannot approve")},
    });
    return textOfCode("Roles", kTexts, role).value_or(QString());
}

} // namespace tekil::ui
