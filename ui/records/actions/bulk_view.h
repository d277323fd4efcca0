// Shows a bulk request or its preview: totals per currency, progress, and every payment.
#pragma once

#include "ui/records/actions/action_record.h"
#include "ui/records/actions/bulk_items.h"

#include <QElapsedTimer>
#include <QWidget>

class QProgressBar;

namespace tekil::ui {
class Button;
class FactsList;
class Label;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::actions {

class BulkView : public QWidget {
    Q_OBJECT
public:
    explicit BulkView(Session* session);

    void showPreview(const QJsonObject& preview); // or the facts of its refusal
    // Reads the payments of a stored request. Call it every second: it reads again only as often as they may change.
    void follow(const RequestHead& head);
    bool hasRead(const QString& requestId) const { return m_readId == requestId; }

    QJsonObject current() const { return m_current; } // see BulkItems
    QStringList chosen() const { return m_chosen; } // the ids to include despite a conflict
    QStringList excluded() const { return m_excluded; }
    void setExcluded(const QStringList& ids) { m_excluded = ids; }
    Button* includeButton() const { return m_include; }
    RecordTable* table() const { return m_table; }
    QProgressBar* progress() const { return m_progress; }
    QString summary() const;

Q_SIGNALS:
    void itemsRead();
    void choiceChanged();
    void recordWanted(const QString& pageId, const QString& recordId);

private:
    void take(const QString& requestId, const Answer& answer);
    void showItems();
    void showRemark();

    Session* m_session;
    FactsList* m_totals;
    Label *m_summary, *m_remark;
    QProgressBar* m_progress;
    SnapshotModel* m_model;
    RecordTable* m_table;
    Button* m_include;
    QStringList m_optional, m_chosen, m_excluded;
    QJsonObject m_bulk, m_current;
    QJsonArray m_items;
    RequestHead m_head; // without an id for a preview
    QString m_readId, m_error;
    quint64 m_request = 0; // the query under way
    QElapsedTimer m_sinceRead;
};

} // namespace tekil::ui::actions
