// What the person did and whose end is not known, or was not seen where it was sent: above every page until it is.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/panels/message_band.h"

namespace tekil::ui {

class ActBand : public MessageBand {
    Q_OBJECT
public:
    explicit ActBand(Session* session, QWidget* parent = nullptr);
    Button* againButton() const { return m_again; }
    Button* dismissButton() const { return m_dismiss; }
    QString whatToDo() const { return accessibleDescription(); }

protected:
    void expire() override { m_acts->dismiss(m_shown); }

private:
    void showNext();

    Acts* m_acts;
    Button *m_again, *m_dismiss;
    QString m_shown; // its id
};

} // namespace tekil::ui
