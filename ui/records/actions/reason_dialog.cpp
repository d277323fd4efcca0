// The reason is for a person: without one there is nothing to learn from a refusal.
#include "ui/records/actions/reason_dialog.h"

#include "ui/records/actions/action_words.h"
#include "ui/toolkit/widgets/theme/tekil_style.h"

#include <QPainter>
#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace tekil::ui::actions {

namespace {

// Drawn as TekilStyle draws fields; a text area has no such frame of its own.
class LinesField : public QPlainTextEdit {
public:
    LinesField()
    {
        setFrameShape(QFrame::NoFrame);
        setTabChangesFocus(true);
        document()->setDocumentMargin(px(6));
    }

protected:
    void focusInEvent(QFocusEvent* event) override
    {
        QPlainTextEdit::focusInEvent(event);
        viewport()->update();
    }
    void focusOutEvent(QFocusEvent* event) override
    {
        QPlainTextEdit::focusOutEvent(event);
        viewport()->update();
    }
    void paintEvent(QPaintEvent* event) override
    {
        QPlainTextEdit::paintEvent(event);
        const Tokens& t = tokensFor(this);
        QPainter painter(viewport());
        const QColor border = property(kFieldError).toBool() ? t.failed : hasFocus() ? t.focus : t.control;
        drawRing(painter, viewport()->rect(), hasFocus() ? px(2) : 1, px(4), border);
    }
};

} // namespace

QPlainTextEdit* linesField(int lines)
{
    auto* field = new LinesField;
    field->setFont(faceFont(Face::Body));
    field->setFixedHeight(lines * QFontMetrics(field->font()).lineSpacing() + px(20));
    return field;
}

ReasonDialog::ReasonDialog(QWidget* over, const QString& decision, const RequestHead& head)
    : FormDialog(over), m_reason(linesField(4)), m_row(nullptr)
{
    const bool rejects = decision == QStringLiteral("reject");
    setHeading(rejects ? tr("Reject request") : tr("Send back request"),
               (head.isMerchants() ? tr("Requested by %2: %1. It fails, and its amount is released.")
                                   : tr("Requested by %2: %1. No money is moved."))
                   .arg(actOn(head), head.maker));
    m_row = new FormRow(rejects ? tr("Reason for rejection") : tr("Required changes"), m_reason);
    body()->addWidget(m_row);
    actButton()->setText(rejects ? tr("Reject request") : tr("Send back to %1").arg(head.maker));
    connect(actButton(), &Button::clicked, this, &ReasonDialog::finish);
    m_reason->setFocus();
}

void ReasonDialog::finish()
{
    const QString reason = m_reason->toPlainText().trimmed();
    if (reason.isEmpty()) {
        m_row->setNote(FieldNote::Kind::Wrong, tr("Enter a comment."));
        return m_reason->setFocus();
    }
    Q_EMIT reasonGiven(reason);
    accept();
}

} // namespace tekil::ui::actions
