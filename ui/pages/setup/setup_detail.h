// One entry of the Setup page with its action row. A merchant or a provider also has its summary.
#pragma once

#include "ui/pages/setup/party_summary.h"
#include "ui/toolkit/lists/record_inspector.h"

class QBoxLayout;
class QMenu;

namespace tekil::ui::setup {

class SetupDetail : public RecordInspector {
    Q_OBJECT
public:
    SetupDetail(Session* session, QString list);
    void open(const QString& id) override;

Q_SIGNALS:
    void actionChosen(const tekil::ui::setup::SetupAction& action, const tekil::ui::setup::SetupEntry& entry);

private:
    QVector<Query> queries() const override;
    void received(const Answer& answer) override;
    void present();
    void act(const QString& button) override;
    void resizeEvent(QResizeEvent* event) override;

    QWidget* buildContent();
    void updateActions();
    void fillMenu();
    void addToMenu(QMenu* menu, const SetupAction& action, const SetupEntry& entry);

    const QString m_list;
    std::optional<SetupEntry> m_entry;
    QString m_readId; // the previous entry stays until the opened one is read, but offers no actions
    PartySummary* m_summary = nullptr;
    RecordSection* m_settings;
    QBoxLayout* m_columns = nullptr;
    QMenu* m_menu;
};

} // namespace tekil::ui::setup
