// The page "Unknown": payments that wait for proof, by age and by cause, and what a person can do about them.
#pragma once

#include "ui/records/recovery/work_store.h"
#include "ui/recovery/unknown_source.h"
#include "ui/shell/desk_page.h"
#include "ui/widgets/panels/message_band.h"

#include <QTimer>

#include <functional>

namespace tekil::ui {
class ActionBar;
class Button;
class CountTabs;
class Label;
class RecordTable;
namespace payments {
class PaymentInspector;
} // namespace payments
} // namespace tekil::ui

namespace tekil::ui::recovery {

class CauseList;
class ListBar;
class RefundsPanel;
class RiskLine;

class UnknownPage : public DeskPage {
    Q_OBJECT
public:
    explicit UnknownPage(Session* session, QWidget* parent = nullptr);
    ~UnknownPage() override;

    QString id() const override;
    QString word() const override;
    Icon icon() const override { return Icon::Unknown; }
    QWidget* inspector() override;
    QStringList statusParts() const override;
    void focusFilter() override;
    void focusContent() override;
    void refreshNow() override;
    void showColumns() override;
    void showFiltered(const QString& filter) override;
    bool clearFilter() override;
    PagePlace place() const override;
    void goTo(const PagePlace& place) override;
    void tick() override;
    void open(const QString& operationId) override;

    RecordTable* table() const { return m_table; }
    KeysetModel* model() const { return m_model; }
    RefundsPanel* refunds() const { return m_refunds; }
    RiskLine* riskLine() const { return m_risk; }
    CauseList* causes() const { return m_causes; }
    ListBar* listBar() const { return m_bar; }
    ActionBar* acts() const { return m_acts; }
    MessageBand* resultBand() const { return m_result; }
    const UnknownReading& reading() const { return m_reading; }

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    // What the acts are about.
    struct Subjects {
        QVector<int> rows;  // selected
        bool isCause;       // nothing is, and all that is listed of the chosen cause is meant
        std::int64_t count;
    };
    Subjects subjects() const;
    QString whyNotResolved(const Subjects& subjects) const;
    Narrowed chosen() const;
    void build();
    void connectRefunds();
    bool showsRefunds() const;
    void addKeys();
    void makeTable();
    void connectParts();
    void connectRecord(payments::PaymentInspector* record);
    void openWindow(const QString& operationId);
    void readAll();
    void narrow();
    void showActs();
    void showEmptyText();
    void showScope();
    void next(int step);
    QString subjectLine() const;
    void act(const QString& id);
    void send(Work work, const QStringList& ids, const QString& text = {});
    bool isSending() const;
    void forSubjects(std::function<void(const QStringList&)> then);
    void onWork(Work work, const ActState& state);
    void addNote();
    void handOver();
    void showResult(MessageBand::Kind kind, const QString& sentence, const QString& whatToDo);
    void retranslate();

    Session* m_session;
    UnknownSource* m_source;
    UnknownReading m_reading;
    payments::PaymentInspector* m_inspector;
    Label *m_title, *m_scope;
    Button* m_columns;
    RiskLine* m_risk;
    CauseList* m_causes;
    KeysetModel* m_model;
    RecordTable* m_table;
    ListBar* m_bar = nullptr;
    MessageBand* m_result;
    ActionBar* m_acts;
    CountTabs* m_tabs;
    QWidget* m_payments;
    RefundsPanel* m_refunds;
    quint64 m_request = 0;
    QString m_sent; // the last act from here
    QTimer m_soon;
    bool m_missed = false;
};

} // namespace tekil::ui::recovery
