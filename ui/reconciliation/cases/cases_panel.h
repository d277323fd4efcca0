// The tab "Cases": what contradicts the books, the oldest first, and the work on it.
#pragma once

#include "ui/db/acts.h"
#include "ui/reconciliation/cases/case_record.h"
#include "ui/reconciliation/cases/case_source.h"
#include "ui/reconciliation/desk_panel.h"

namespace tekil::ui {
class ActionBar;
class MessageBand;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class CaseDetail;
class ScopeChips;

class CasesPanel : public DeskPanel {
    Q_OBJECT
public:
    explicit CasesPanel(Session* session, QWidget* parent = nullptr);
    ~CasesPanel() override;

    QWidget* inspector() override;
    QStringList statusParts() const override;
    void focusContent() override;
    void refresh() override;
    void tick() override;
    void showColumns(const QPoint& at) override;
    QString filter() const override;
    void showFiltered(const QString& filter) override;
    QString openRecord() const override;
    void open(const QString& caseId) override;

    const CaseCounts& counts() const { return m_counts; }
    void readCounts(); // also while another page is shown: the rail tells them
    RecordTable* table() const { return m_table; }
    KeysetModel* model() const { return m_model; }
    CaseDetail* detail() const { return m_detail; }
    ActionBar* acts() const { return m_acts; }
    MessageBand* resultBand() const { return m_result; }
    ScopeChips* scopes() const { return m_scopes; }

Q_SIGNALS:
    void countsChanged();
    void fileWanted(qint64 fileId);

protected:
    void changeEvent(QEvent* event) override;

private:
    void build();
    void addKeys();
    void makeTable();
    void narrow(const QString& scope);
    void showScopes();
    void showEmptyText();
    void showActs();
    void next(int step);
    void act(const QString& id);
    void addNote();
    void handOver();
    void send(const Act& act, const QString& done);
    bool isSending() const;
    void askForEnd(const QString& act, const QString& objectId);
    void retranslate();

    Session* m_session;
    CaseSource* m_source;
    KeysetModel* m_model = nullptr;
    RecordTable* m_table = nullptr;
    CaseDetail* m_detail;
    ScopeChips* m_scopes;
    QWidget* m_tablePlace;
    MessageBand* m_result;
    ActionBar* m_acts;
    CaseCounts m_counts;
    quint64 m_countsRequest = 0;
    std::chrono::nanoseconds m_countsAt{0}, m_countsTook{0};
    QString m_sent; // the last act from here
};

} // namespace tekil::ui::reconciliation
