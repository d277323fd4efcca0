// One record of any kind as a full page.
#pragma once

#include "ui/records/payments/payment_inspector.h"
#include "ui/toolkit/page/desk_page.h"

namespace tekil::ui::record {

class RecordPage : public DeskPage {
    Q_OBJECT
public:
    explicit RecordPage(Session* session);

    QString id() const override { return QStringLiteral("record"); }
    QString word() const override { return tr("Record"); }
    QStringList statusParts() const override;
    void focusContent() override;
    void refreshNow() override { m_panel->refresh(); }
    void tick() override { m_panel->tick(); }
    PagePlace place() const override { return {{}, m_panel->recordId()}; }
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;
    void open(const QString& recordId) override;

    payments::PaymentInspector* panel() const { return m_panel; }

private:
    Session* m_session;
    payments::PaymentInspector* m_panel;
    quint64 m_find = 0;
};

} // namespace tekil::ui::record
