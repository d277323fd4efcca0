#include "ui/toolkit/widgets/text/role_words.h"

#include <QCoreApplication>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct RoleWords {
    Q_DECLARE_TR_FUNCTIONS(Roles)
};

} // namespace

QString roleWord(const QString& role)
{
    if (role == u"support"_s)
        return RoleWords::tr("Support");
    if (role == u"operations"_s)
        return RoleWords::tr("Operations");
    if (role == u"finance"_s)
        return RoleWords::tr("Finance");
    if (role == u"auditor"_s)
        return RoleWords::tr("Auditor");
    if (role == u"admin"_s)
        return RoleWords::tr("Admin");
    return role;
}

QString roleMeaning(const QString& role)
{
    if (role == u"support"_s)
        return RoleWords::tr("views masked data");
    if (role == u"operations"_s)
        return RoleWords::tr("handles Unknown payments, makes requests");
    if (role == u"finance"_s)
        return RoleWords::tr("approves others' requests");
    if (role == u"auditor"_s)
        return RoleWords::tr("views all data, verifies the ledger");
    if (role == u"admin"_s)
        return RoleWords::tr("manages setup, cannot approve");
    return {};
}

} // namespace tekil::ui
