// In the demo, points a newcomer to the console's three jobs, until it is dismissed.
#pragma once

#include "ui/widgets/inputs/controls.h"

namespace tekil::ui::overview {

class DemoJobs : public QWidget {
    Q_OBJECT
public:
    DemoJobs();
    void present(); // shows or hides it, in the current language

Q_SIGNALS:
    void pageWanted(const QString& pageId);

private:
    Label* m_lead;
    QVector<Button*> m_jobs;
    IconButton* m_dismiss;
};

} // namespace tekil::ui::overview
