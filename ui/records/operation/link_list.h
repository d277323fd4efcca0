// Lines of text, each with a button that opens the record that it names.
#pragma once

#include "ui/toolkit/db/connection.h"

#include <QWidget>

namespace tekil::ui {

struct RelatedRecord {
    QString text;
    QString page = {}, record = {}; // without a page it is only text
    friend bool operator==(const RelatedRecord&, const RelatedRecord&) = default;
};

// Where a record or an inbox item of this kind opens.
RelatedRecord placeOfKind(const QString& kind, const QString& id);

class LinkList : public QWidget {
    Q_OBJECT
public:
    LinkList();
    void setRows(const Rows& rows); // of sql/console/records/links.sql
    void setLinks(const QVector<RelatedRecord>& links); // hidden while there are none
    const QVector<RelatedRecord>& links() const { return m_links; }

Q_SIGNALS:
    void recordWanted(const QString& pageId, const QString& recordId);

private:
    static QString textOf(const Row& row);

    QVector<RelatedRecord> m_links;
};

} // namespace tekil::ui
