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

    QString word() const override { return tr("Files"); }
    FileDetail* detail() const { return static_cast<FileDetail*>(spec().detail); }

Q_SIGNALS:
    void importWanted();

private:
    EmptyText emptyText() const override;
    void retranslate() override;
    void onEmptyAction() override;
};

} // namespace tekil::ui::reconciliation
