// The tab "Files": what providers told, how far it is settled, and what it leaves open.
#pragma once

#include "ui/reconciliation/scoped_panel.h"

namespace tekil::ui::reconciliation {

class FileDetail;

class FilesPanel : public ScopedPanel {
    Q_OBJECT
public:
    explicit FilesPanel(Session* session, QWidget* parent = nullptr);

    QWidget* inspector() override;
    QString openRecord() const override;
    void open(const QString& fileId) override;

    FileDetail* detail() const { return m_detail; }

Q_SIGNALS:
    void importWanted();

private:
    QString title() const override;
    EmptyText emptyText() const override;
    QString countWords(std::int64_t count, bool isExact) const override;
    void sayScopes() override;
    void choose(const QString& fileId) override;
    void onEmptyAction() override;

    FileDetail* m_detail;
};

} // namespace tekil::ui::reconciliation
