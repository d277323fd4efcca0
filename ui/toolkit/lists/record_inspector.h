// An inspector that reads its record by id, keeps it current while visible, and shows read errors in its place.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/lists/record_pane.h"

namespace tekil::ui {

class RecordInspector : public RecordPane {
    Q_OBJECT
public:
    explicit RecordInspector(Session* session);

    void open(const QString& id) override; // the previous record stays until this one is read
    QString recordId() const override { return m_id; }
    void refresh() override;

protected:
    virtual QVector<Query> queries() const = 0;
    virtual void received(const Answer& answer) = 0;

    Session* session() const { return m_session; }
    // Why the operator cannot make a request about this record now; otherwise empty.
    QString obstacle(bool hasRequest) const;
    void showEvent(QShowEvent* event) override;

private:
    Session* m_session;
    QString m_id;
    quint64 m_request = 0;
};

} // namespace tekil::ui
