// The tab "Files": what providers told, how far it is settled, and what it leaves open.
#pragma once

#include "ui/records/files/file_detail.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::reconciliation {

inline const QString kAllFiles = QStringLiteral("all"), kOpenFiles = QStringLiteral("open");

class FilesPanel : public ListPage {
    Q_OBJECT
public:
    explicit FilesPanel(Session* session);

    bool finds() const override { return true; } // also cases
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;
    QString word() const override { return tr("Files"); }
    FileDetail* detail() const { return static_cast<FileDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    void onEmptyAction() override;
    void updateActions() override;
    void trigger(const QString& action) override;
    static FindHit hitOf(const Row& row);

    quint64 m_find = 0;
};

} // namespace tekil::ui::reconciliation
