// The head of a record in the inspector: how it stands, what it is, and the money that it is about.
#pragma once

#include "ui/widgets/inputs/controls.h"
#include "ui/widgets/tables/record_model.h"

#include <QWidget>

#include <optional>

namespace tekil::ui {

struct RecordFace {
    StateWord standing;
    QString note; // "for 2 days, due 2026-03-06"
    QString title, subtitle;
    std::optional<Amount> amount;
};

class RecordHead : public QWidget {
    Q_OBJECT
public:
    explicit RecordHead(QWidget* parent = nullptr);
    void setFace(const RecordFace& face);
    void setNote(const QString& note);
    QString title() const { return m_title->text(); }

Q_SIGNALS:
    void closeRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void say();

    RecordFace m_face;
    Label *m_note, *m_amount, *m_title, *m_subtitle;
    IconButton* m_close;
};

} // namespace tekil::ui
