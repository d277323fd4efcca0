// The Payments page: every payment, newest first.
#pragma once

#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::payments {

class PaymentsPage : public ListPage {
    Q_OBJECT
public:
    explicit PaymentsPage(Session* session);

    QString word() const override { return tr("Payments"); }
    Icon icon() const override { return Icon::Payments; }
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;
    void open(const QString& recordId) override;
    void showFiltered(const QString& filter) override;
    QString termOf(int row, int column) const override;

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    QString subtitle() const override { return filter().isEmpty() ? tr("newest first") : QString(); }
    QString matchText() const override;
    void refreshRows() override;

    static FindHit refusalHit(const QString& key, const Row& row);
    QVector<FindHit> amountHits(const QString& text) const;

    quint64 m_find = 0;
};

} // namespace tekil::ui::payments
