// A code of the server becomes a sentence here; one that is not known is shown as it is written.
#include "ui/toolkit/db/problem.h"

#include <QCoreApplication>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(Problem)
};

} // namespace

Problem problemOf(const Error& error)
{
    const QString code = QString::fromStdString(error.sqlState);
    const QString detail = QString::fromStdString(error.detail);
    if (code == u"57014"_s && error.detail == kStoppedByReader)
        return {Words::tr("Search cancelled."), Words::tr("Narrow the filter, or try again."), {}};
    if (code == u"57014"_s)
        return {Words::tr("The search reached its 5 s timeout."),
                Words::tr("Nothing was changed. Narrow the filter, or try again."), code};
    if (code.startsWith(u"22"_s)) // data exception
        return {Words::tr("The database rejected a value as invalid or out of range."),
                Words::tr("Nothing was changed. Details: %1").arg(detail), code};
    if (error.code == ErrorCode::PermissionDenied)
        return {Words::tr("Your role cannot view this data."), Words::tr("Ask an admin for access."), code};
    if (error.code == ErrorCode::DatabaseUnavailable)
        return {Words::tr("The database connection was lost."),
                Words::tr("Nothing was changed. The data reloads when the connection returns."), code};
    return {Words::tr("The database query failed."), Words::tr("Nothing was changed. Details: %1").arg(detail), code};
}

} // namespace tekil::ui
