// In the demo, opens an example of each of the console's three jobs in its role, until it is dismissed.
#pragma once

#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/inputs/controls.h"

namespace tekil::ui::overview {

class DemoJobs : public QWidget {
    Q_OBJECT
public:
    DemoJobs();
    void present(); // shows or hides it, in the current language

Q_SIGNALS:
    void pageWanted(const QString& pageId);

private:
    Button* makeJob(const QString& role, const QString& pageId, const sql::Statement& example);

    Label* m_lead;
    QVector<Button*> m_jobs;
    IconButton* m_dismiss;
};

} // namespace tekil::ui::overview
