// What inspectors have in common: a notice while there is nothing to show, else the record.
#pragma once

#include "ui/toolkit/lists/detail_view.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/panels/inspector_header.h"
#include "ui/toolkit/widgets/panels/message_band.h"

class QScrollArea;
class QVBoxLayout;

namespace tekil::ui {

class RecordPane : public DetailView {
    Q_OBJECT
public:
    explicit RecordPane(QWidget* parent = nullptr);
    // Scrolls up and down, in the pane's own colours.
    static QScrollArea* scrolled(QWidget* content);
    ActionBar* acts() const { return m_acts; }
    MessageBand* pendingBand() const { return m_pending; }

protected:
    // The usual body: a head, a band for a pending request, `content`, and a button for each action's id and label.
    void arrange(QWidget* content, const QVector<std::pair<QString, QString>>& actions = {});
    static QWidget* stacked(std::initializer_list<QWidget*> blocks); // scrolls; its labels wrap and can be selected
    InspectorHeader* head() const { return m_head; }
    // An empty sentence hides the band.
    void showPending(const QString& sentence, const QString& detail = {}, const QString& requestId = {});
    virtual void act(const QString& /*action*/) {}

    QVBoxLayout* body() const { return m_column; }
    void showNotice(const QString& what, const QString& wayOut);
    void showBody();
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget *m_body, *m_notice;
    QVBoxLayout* m_column;
    Label *m_what, *m_wayOut;
    InspectorHeader* m_head = nullptr;
    MessageBand* m_pending = nullptr;
    Button* m_toRequest = nullptr;
    ActionBar* m_acts = nullptr;
    QString m_requestId;
};

} // namespace tekil::ui
