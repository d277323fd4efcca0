#include "ui/shell/connections.h"

#include <QCoreApplication>
#include <QSettings>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr auto kSetting = "signIn/connections";

void keep(const QVector<KnownConnection>& all)
{
    QSettings settings;
    settings.remove(kSetting);
    settings.beginWriteArray(kSetting, static_cast<int>(all.size()));
    for (int i = 0; i < all.size(); ++i) {
        settings.setArrayIndex(i);
        settings.setValue(u"name"_s, all.at(i).name);
        settings.setValue(u"conninfo"_s, all.at(i).conninfo);
        settings.setValue(u"login"_s, all.at(i).login);
        settings.setValue(u"test"_s, all.at(i).isTest);
        settings.setValue(u"standby"_s, all.at(i).standby);
    }
    settings.endArray();
}

} // namespace

QString labelOf(const KnownConnection& connection)
{
    return connection.isTest ? QCoreApplication::translate("tekil::ui::SignInPage", "%1 (test)").arg(connection.name)
                             : connection.name;
}

QVector<KnownConnection> knownConnections()
{
    QVector<KnownConnection> all;
    QSettings settings;
    const int count = settings.beginReadArray(kSetting);
    for (int i = 0; i < std::min(count, kKnownConnections); ++i) {
        settings.setArrayIndex(i);
        all << KnownConnection{settings.value(u"name"_s).toString(), settings.value(u"conninfo"_s).toString(),
                               settings.value(u"login"_s).toString(), settings.value(u"test"_s).toBool(),
                               settings.value(u"standby"_s).toString()};
    }
    settings.endArray();
    return all;
}

void rememberConnection(const KnownConnection& connection)
{
    QVector<KnownConnection> all = knownConnections();
    all.removeIf([&](const KnownConnection& known) { return known.conninfo == connection.conninfo; });
    all.prepend(connection);
    all.resize(std::min<qsizetype>(all.size(), kKnownConnections));
    keep(all);
}

void forgetConnection(const QString& conninfo)
{
    QVector<KnownConnection> all = knownConnections();
    all.removeIf([&](const KnownConnection& known) { return known.conninfo == conninfo; });
    keep(all);
}

} // namespace tekil::ui
