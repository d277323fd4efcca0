#include "app/console/engine/workspace_settings.h"

#include <QSettings>

namespace tekil::console {

using namespace Qt::Literals::StringLiterals;

namespace {

QString fileIn(const std::filesystem::path& workspace)
{
    return QString::fromStdString((workspace / "console.ini").string());
}

int portOf(const QVariant& stored, int fallback)
{
    bool isNumber = false;
    const int port = stored.toInt(&isNumber);
    return isNumber && port >= 0 && port <= 65'535 ? port : fallback;
}

} // namespace

ui::WorkspaceSettings readSettings(const std::filesystem::path& workspace)
{
    const QSettings file(fileIn(workspace), QSettings::IniFormat);
    const ui::WorkspaceSettings defaults;
    return {file.value(u"label"_s).toString() == u"prod"_s, portOf(file.value(u"port"_s), defaults.port),
            portOf(file.value(u"adminPort"_s), defaults.adminPort)};
}

bool writeSettings(const std::filesystem::path& workspace, const ui::WorkspaceSettings& settings)
{
    QSettings file(fileIn(workspace), QSettings::IniFormat);
    file.setValue(u"label"_s, settings.isProduction ? u"prod"_s : u"test"_s);
    file.setValue(u"port"_s, settings.port);
    file.setValue(u"adminPort"_s, settings.adminPort);
    file.sync();
    return file.status() == QSettings::NoError;
}

} // namespace tekil::console
