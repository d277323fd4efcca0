#include "ui/records/transfers/record_link.h"

#include <QCoreApplication>

namespace tekil::ui::transfers {

using namespace Qt::Literals::StringLiterals;

QString withdrawalLink(const QString& withdrawalId)
{
    return u"withdrawal/"_s + withdrawalId;
}

QString openLinkText(const QString& link)
{
    if (link.startsWith(u"withdrawal/"_s))
        return QCoreApplication::translate("RecordLink", "Open withdrawal");
    if (link.startsWith(u"refund/"_s))
        return QCoreApplication::translate("RecordLink", "Open refund");
    return link.startsWith(u"transfer/"_s) ? QCoreApplication::translate("RecordLink", "Open transfer")
                                           : QCoreApplication::translate("RecordLink", "Open payment");
}

} // namespace tekil::ui::transfers
