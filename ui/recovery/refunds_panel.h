// The Refunds tab of the Unknown page: refunds without an outcome, and the requests that resolve them.
#pragma once

#include "ui/db/session.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/panels/message_band.h"
#include "ui/widgets/tables/record_table.h"
#include "ui/widgets/tables/snapshot_model.h"

namespace tekil::ui::recovery {

class RefundsPanel : public QWidget {
    Q_OBJECT
public:
    explicit RefundsPanel(Session* session, QWidget* parent = nullptr);

    void refresh();
    void tick();
    int count() const; // -1 until it is read
    QString status() const;
    RecordTable* table() const { return m_table; }
    ActionBar* actionBar() const { return m_actions; }

Q_SIGNALS:
    void refreshed();
    void paymentSelected(const QString& operationId, bool activated);
    void requestWanted(const QString& requestId);

protected:
    void changeEvent(QEvent* event) override;

private:
    const Row* selected() const;
    void showRows();
    void updateActions();
    void trigger(const QString& action);

    Session* m_session;
    MessageBand* m_error;
    RecordTable* m_table;
    SnapshotModel* m_model = nullptr;
    ActionBar* m_actions;
    std::optional<Rows> m_rows;
    quint64 m_request = 0;
};

} // namespace tekil::ui::recovery
