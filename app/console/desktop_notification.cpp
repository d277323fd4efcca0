#include "app/console/desktop_notification.h"

#include <QDBusConnection>
#include <QDBusMessage>

namespace tekil::console {

using namespace Qt::Literals::StringLiterals;

void notifyDesktop(const QString& title, const QString& body)
{
    constexpr uchar kCritical = 2;
    constexpr uint kReplacesNone = 0;
    constexpr int kDefaultTimeout = -1;
    const QString service = u"org.freedesktop.Notifications"_s;
    const QVariantMap hints{{u"urgency"_s, QVariant::fromValue(kCritical)}, {u"desktop-entry"_s, u"tekil"_s}};
    QDBusMessage call = QDBusMessage::createMethodCall(service, u"/org/freedesktop/Notifications"_s, service,
                                                       u"Notify"_s);
    // The body may be rendered as markup.
    call.setArguments({u"Tekil"_s, kReplacesNone, u"dialog-warning"_s, title, body.toHtmlEscaped(), QStringList(),
                       hints, kDefaultTimeout});
    QDBusConnection::sessionBus().send(call);
}

} // namespace tekil::console
