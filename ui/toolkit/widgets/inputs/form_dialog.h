// A form that asks for an act: labels above, what was understood below each field, and a footer that never scrolls
// away.
#pragma once

#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/panels/message_band.h"
#include "ui/toolkit/widgets/theme/environment.h"

#include <QDialog>
#include <QPointer>

class QHBoxLayout;
class QScrollArea;
class QVBoxLayout;

namespace tekil::ui {

// The line under a field: what was understood, or what is wrong with it, with its shape.
class FieldNote : public QWidget {
    Q_OBJECT
public:
    enum class Kind : std::uint8_t { Plain, Understood, Wrong };
    explicit FieldNote(QWidget* parent = nullptr);
    void setNote(Kind kind, const QString& text);
    Kind kind() const { return m_kind; }
    QString text() const { return m_text; }
    QSize sizeHint() const override;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    Kind m_kind = Kind::Plain;
    QString m_text;
};

// A label over its field, with its note. A wrong field gets the failed border.
class FormRow : public QWidget {
    Q_OBJECT
public:
    FormRow(const QString& label, QWidget* field, QWidget* parent = nullptr);
    void setLabel(const QString& label);
    void setNote(FieldNote::Kind kind, const QString& text);
    FieldNote* note() const { return m_note; }
    void setBeside(QWidget* widget); // right of the field: a currency, a file's name

private:
    Label* m_label;
    QWidget* m_field;
    FieldNote* m_note;
    QHBoxLayout* m_line;
};

class FormDialog : public QDialog {
    Q_OBJECT
public:
    // `over` names the environment and the window that waits; the dialog is modal to it alone.
    explicit FormDialog(QWidget* over, int width = 456);

    void setHeading(const QString& title, const QString& subtitle = {});
    QVBoxLayout* body() const { return m_body; }
    MessageBand* band() const { return m_band; } // above the footer, hidden until it is shown
    Button* cancelButton() const { return m_cancel; }
    Button* actButton() const { return m_act; } // no default; its key is Ctrl+Enter
    void grow(); // its body has become longer
    void setSteadyHeight(int height) { m_steadyHeight = height; } // whatever its body needs
    // Escape and the window's close button ask before they discard what the operator has entered. Cancel does not.
    bool isChanged() const;
    void setChanged() { m_isChanged = true; } // for input other than text, lists and check boxes
    MessageBand* discardBand() const { return m_discard; }

protected:
    void keyPressEvent(QKeyEvent* event) override; // Enter in a field does not throw the form away
    void closeEvent(QCloseEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    int wantedHeight() const;
    void askToDiscard();

    Label *m_title, *m_subtitle;
    QScrollArea* m_scroll;
    QVBoxLayout* m_body;
    MessageBand* m_band;
    QPointer<MessageBand> m_discard; // while it asks
    Button *m_cancel, *m_act;
    int m_width, m_steadyHeight = 0;
    bool m_isChanged = false;
};

} // namespace tekil::ui
