// The page Accounts: the list with its filter, and beside it the chosen account.
#pragma once

#include "ui/db/session.h"
#include "ui/ledger/account_source.h"
#include "ui/records/overview/overview_reading.h"
#include "ui/shell/desk_page.h"

class QSplitter;

namespace tekil::ui {
class Field;
class Label;
class RecordTable;
class ViewsButton;
struct SavedView;
} // namespace tekil::ui

namespace tekil::ui::overview {
class BooksLine;
} // namespace tekil::ui::overview

namespace tekil::ui::ledger {

class AccountDetail;

class AccountsPage : public DeskPage {
    Q_OBJECT
public:
    explicit AccountsPage(Session* session, QWidget* parent = nullptr);
    ~AccountsPage() override;

    QString id() const override;
    QString word() const override;
    Icon icon() const override { return Icon::Accounts; }
    QStringList statusParts() const override;
    void focusFilter() override;
    void focusContent() override;
    void refreshNow() override;
    void showColumns() override;
    void showFiltered(const QString& filter) override;
    bool clearFilter() override;
    void tick() override;
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;
    void open(const QString& recordId) override;
    PagePlace place() const override;
    void goTo(const PagePlace& place) override;

    RecordTable* table() const { return m_table; }
    KeysetModel* model() const { return m_model; }
    Field* filterField() const { return m_filter; }
    ViewsButton* views() const { return m_views; }
    AccountDetail* detail() const { return m_detail; }
    overview::BooksLine* books() const { return m_books; }

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void build();
    void makeTable();
    void applyFilter(const QString& text);
    void showView(const SavedView& view);
    void onLive();
    void readBooks();
    void showBooks();
    void showScope();
    void showEmptyText();
    void showTrailing();
    void retranslate();

    Session* m_session;
    AccountSource* m_source;
    KeysetModel* m_model = nullptr;
    RecordTable* m_table = nullptr;
    AccountDetail* m_detail;
    Label *m_title, *m_scope;
    Field* m_filter;
    ViewsButton* m_views;
    QWidget* m_tablePlace;
    QSplitter* m_split;
    overview::BooksLine* m_books;
    QString m_goodFilter; // the last that could be read
    quint64 m_find = 0;
    std::optional<overview::Reading> m_reading; // of the check of the books
    std::chrono::nanoseconds m_booksAt{0};
    std::int64_t m_fullReadUs = 0;
    bool m_filling = false; // rows come in: what becomes current then was not chosen by the reader
    bool m_started = false; // nothing is read before the page is seen
    bool m_missed = false; // something changed while another page was shown
};

} // namespace tekil::ui::ledger
