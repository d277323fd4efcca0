// Announces each new priority 1 alarm once for the whole application, however many windows show it.
#pragma once

#include "ui/toolkit/texts/alarms.h"

#include <QHash>
#include <QSet>

namespace tekil::ui {

class AlarmNotifier : public QObject {
    Q_OBJECT
public:
    static AlarmNotifier& instance();

    // `alarms` are all that are active on the database that `database` identifies.
    void update(const QString& database, const QVector<Alarm>& alarms, std::int64_t nowUs);

Q_SIGNALS:
    void raised(const QString& title, const QString& body);

private:
    QHash<QString, QSet<QString>> m_announced; // alarm names by database
};

} // namespace tekil::ui
