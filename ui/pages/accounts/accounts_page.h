// The page Accounts: the list with its filter, or in its place the account that is open.
#pragma once

#include "ui/pages/accounts/account_detail.h"
#include "ui/records/overview/books_line.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::ledger {

class AccountsPage : public ListPage {
    Q_OBJECT
public:
    explicit AccountsPage(Session* session);

    QString word() const override { return tr("Accounts"); }
    Icon icon() const override { return Icon::Accounts; }
    QStringList statusParts() const override;
    void tick() override;
    void open(const QString& accountId) override; // an empty one returns to the list
    PagePlace place() const override;
    void goTo(const PagePlace& place) override;
    void showFiltered(const QString& filter) override;
    bool clearFilter() override;
    void focusContent() override;
    void focusFilter() override;
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;

    AccountDetail* detail() const { return static_cast<AccountDetail*>(spec().detail); }
    overview::BooksLine* books() const { return m_books; }

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    QString subtitle() const override { return tr("as of %1", "a time, or now").arg(tr("now")); }
    QString matchText() const override;
    void refreshRows() override;
    void updateActions() override;
    void trigger(const QString& action) override;
    void showRecord(const QString& /*id*/) override {} // moving through the list opens nothing
    bool showsAccount() const { return !detail()->isHidden(); }
    void readBooks();
    void showBooks();

    overview::BooksLine* m_books;
    quint64 m_find = 0;
    std::optional<overview::Reading> m_reading; // of the check of the books
    std::chrono::nanoseconds m_booksAt{0};
};

} // namespace tekil::ui::ledger
