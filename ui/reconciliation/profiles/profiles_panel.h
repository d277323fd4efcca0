// The tab "Profiles": how sources write their files, those that are shipped and a house's own.
#pragma once

#include "ui/lists/record_pane.h"
#include "ui/reconciliation/desk_panel.h"
#include "ui/reconciliation/profiles/profile_record.h"

namespace tekil::ui {
class ActionBar;
class FactsList;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class ProfileText;
class RecordHead;

class ProfileDetail : public RecordPane {
    Q_OBJECT
public:
    explicit ProfileDetail(QWidget* parent = nullptr);
    void setProfile(const SettlementProfile* profile); // null: none is chosen
    ProfileText* text() const { return m_text; }

Q_SIGNALS:
    void closeRequested();

private:
    RecordHead* m_head;
    Label* m_problem;
    ProfileText* m_text;
};

class ProfilesPanel : public DeskPanel {
    Q_OBJECT
public:
    explicit ProfilesPanel(Session* session, QWidget* parent = nullptr);
    ~ProfilesPanel() override;

    QWidget* inspector() override;
    QStringList statusParts() const override;
    void focusContent() override;
    void refresh() override;
    void open(const QString& name) override;
    QString openRecord() const override { return m_wanted; }

    RecordTable* table() const { return m_table; }
    ProfileModel* model() const { return m_model; }
    ProfileDetail* detail() const { return m_detail; }
    ActionBar* acts() const { return m_acts; }

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void makeTable();
    void read(const QString& name);
    void edit(bool isNew);
    void showActs();
    void retranslate();

    Session* m_session;
    ProfileModel* m_model = nullptr;
    RecordTable* m_table = nullptr;
    QWidget* m_tablePlace;
    ActionBar* m_acts;
    ProfileDetail* m_detail;
    QString m_wanted;
    std::optional<SettlementProfile> m_profile; // with its text
    quint64 m_request = 0, m_textRequest = 0;
};

} // namespace tekil::ui::reconciliation
