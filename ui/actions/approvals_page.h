// The page "Approvals": requests for me, mine, decided and expired; and the one that is chosen.
#pragma once

#include "ui/records/actions/action_record.h"
#include "ui/shell/desk_page.h"

namespace tekil::ui {
class CountTabs;
class Label;
class TableNotice;
} // namespace tekil::ui

namespace tekil::ui::actions {

class RequestDetail;
class RequestList;
class RequestListModel;
struct RequestNews;

class ApprovalsPage : public DeskPage {
    Q_OBJECT
public:
    enum class Tab : std::uint8_t { ForMe, Mine, Decided, Expired };

    explicit ApprovalsPage(Session* session, QWidget* parent = nullptr);

    QString id() const override;
    QString word() const override;
    Icon icon() const override { return Icon::Approvals; }
    QStringList statusParts() const override;
    void focusContent() override;
    void refreshNow() override;
    void tick() override;
    int badge() const override { return m_waiting; }
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;
    void open(const QString& requestId) override;

    RequestListModel* model() const { return m_model; }
    RequestList* list() const { return m_list; }
    RequestDetail* detail() const { return m_detail; }
    CountTabs* tabs() const { return m_tabs; }
    void showTab(Tab tab);

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void build();
    void reload();
    void answer(const Answer& got);
    void merge(const QVector<RequestHead>& requests);
    void tellNews(const QVector<RequestNews>& news);
    void chooseFirst();
    void showEmpty();
    void retranslate();

    Session* m_session;
    RequestListModel* m_model;
    RequestList* m_list;
    RequestDetail* m_detail;
    CountTabs* m_tabs;
    Label *m_title, *m_empty, *m_emptyWay;
    MessageBand* m_failure; // why the list could not be read
    Button* m_retry;
    Tab m_tab = Tab::ForMe;
    quint64 m_request = 0, m_find = 0;
    bool m_loaded = false;
    bool m_merging = false; // the list changes under the reader
    int m_waiting = 0, m_mine = 0;
    std::int64_t m_newsSinceUs = 0; // what came before was told
};

} // namespace tekil::ui::actions
