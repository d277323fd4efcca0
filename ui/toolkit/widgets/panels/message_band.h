// A message in the page, never a window: shape, one bold sentence, one line what to do, and the way out at the right.
#pragma once

#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QTimer>
#include <QWidget>

class QHBoxLayout;

namespace tekil::ui {

class MessageBand : public QWidget {
    Q_OBJECT
public:
    enum class Kind : std::uint8_t { Warning, Failed, Unknown, Quiet, Pending, Confirmed };
    explicit MessageBand(Kind kind, QWidget* parent = nullptr);

    void setKind(Kind kind);
    void setProminent(); // a larger sentence, where the band is the point of its page
    void setText(const QString& sentence, const QString& whatToDo = {});
    // Shows the result of an action. A success goes after kSuccessTime.
    void showResult(Kind kind, const QString& sentence, const QString& whatToDo = {});
    static bool isSuccess(Kind kind) { return kind == Kind::Quiet || kind == Kind::Pending; }
    static constexpr std::chrono::seconds kSuccessTime{10};
    QTimer* expiry() { return &m_expiry; } // runs while a success is shown
    Button* addButton(const QString& text, Button::Weight weight = Button::Weight::Plain);
    QString sentence() const { return m_sentence->text(); }

protected:
    void paintEvent(QPaintEvent* event) override;
    virtual void expire() { hide(); }

private:
    const Tokens& looks() const;

    Kind m_kind;
    Label* m_sentence;
    Label* m_whatToDo;
    QHBoxLayout* m_row;
    IconButton* m_close = nullptr; // of a result that does not expire
    QTimer m_expiry;
};

} // namespace tekil::ui
