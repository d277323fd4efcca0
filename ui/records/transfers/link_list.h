// The accounts and other records that belong to a transfer or withdrawal, each with a button that opens it.
#pragma once

#include "ui/db/connection.h"

#include <QWidget>

class QVBoxLayout;

namespace tekil::ui::transfers {

struct RelatedRecord {
    QString text, page, record;
    friend bool operator==(const RelatedRecord&, const RelatedRecord&) = default;
};

class LinkList : public QWidget {
    Q_OBJECT
public:
    LinkList();
    void setRows(const Rows& rows); // of sql/console/transfers/links.sql
    const QVector<RelatedRecord>& links() const { return m_links; }

Q_SIGNALS:
    void recordWanted(const QString& pageId, const QString& recordId);

private:
    static RelatedRecord linkOf(const Row& row);

    QVector<RelatedRecord> m_links;
    QVBoxLayout* m_column;
};

} // namespace tekil::ui::transfers
