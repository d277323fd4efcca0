// Base of pages that re-read their content every second, or more rarely, while visible. It provides the title row, the
// error banner and the stale state.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/page/desk_page.h"

class QVBoxLayout;

namespace tekil::ui {

class Hatch;
class PageTitle;

class PolledPage : public DeskPage {
    Q_OBJECT
public:
    explicit PolledPage(Session* session, QWidget* parent = nullptr);

    void refreshNow() override; // replaces a read that is under way
    void tick() override;
    MessageBand* failure() const { return m_failure; }

protected:
    struct Read {
        QVector<Query> queries;
        std::function<void(const QVector<Rows>&)> store;
    };
    virtual Read nextRead() = 0;
    virtual void present() = 0; // shows what was stored
    virtual QString subtitle() const = 0;
    virtual std::int64_t pauseUs() const { return 0; } // between two reads

    Session* session() const { return m_session; }
    QHBoxLayout* head() const { return m_head; }
    QVBoxLayout* body() const { return m_body; }
    std::int64_t readAtUs() const { return m_readAtUs; } // on the server's clock

    void showEvent(QShowEvent* event) override;

private:
    void poll();
    void showState();

    Session* m_session;
    QHBoxLayout* m_head;
    QVBoxLayout* m_body;
    PageTitle* m_title;
    Label* m_subtitle;
    MessageBand* m_failure;
    Hatch* m_hatch;
    quint64 m_request = 0;
    std::int64_t m_readAtUs = 0, m_nextReadUs = 0;
};

} // namespace tekil::ui
