// The Payments tab of the Unknown page: payments by age and cause, and the work on one of them or on a whole outage.
#pragma once

#include "ui/lists/list_page.h"
#include "ui/records/recovery/work_store.h"
#include "ui/recovery/unknown_source.h"

namespace tekil::ui::recovery {

class CauseList;
class RiskLine;

class PaymentsPanel : public ListPage {
    Q_OBJECT
public:
    explicit PaymentsPanel(Session* session);

    QString word() const override { return tr("Payments"); }
    void readSummary(); // ages and causes
    const UnknownReading& reading() const { return m_reading; }
    RiskLine* riskLine() const { return m_risk; }
    CauseList* causes() const { return m_causes; }
    Button* orderButton() const { return m_order; }

private:
    // What the acts are about.
    struct Subjects {
        QVector<int> rows;  // selected
        bool isCause;       // nothing is, and all that is listed of the chosen cause is meant
        std::int64_t count;
    };

    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    void retranslate() override;
    void requery() override;
    void refreshRows() override;
    void onEmptyAction() override;
    void updateActions() override;
    void trigger(const QString& id) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

    UnknownSource* source() const { return static_cast<UnknownSource*>(spec().source); }
    void addOrderMenu();
    void addListMenu();
    void showOrder();
    Narrowed chosen() const;
    Subjects subjects() const;
    QString whyNotResolved(const Subjects& subjects) const;
    QString subjectLine() const;
    void forSubjects(std::function<void(const QStringList&)> then);
    void resolveMany(bool isCharged, const QStringList& ids); // without ids, from a pasted list
    void addNote();
    void handOver();
    void send(Work work, const QStringList& ids, const QString& text = {});
    void showTally(Work work, const Tally& tally, bool isQueued);

    UnknownReading m_reading;
    RiskLine* m_risk;
    CauseList* m_causes;
    Button* m_order;
    quint64 m_request = 0;
};

} // namespace tekil::ui::recovery
