#include "ui/pages/accounts/check_line.h"

#include "ui/pages/accounts/account_words.h"
#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/theme/icons.h"

#include <QPainter>

namespace tekil::ui::ledger {

CheckLine::CheckLine(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

QSize CheckLine::sizeHint() const
{
    return {QFontMetrics(faceFont(Face::Second, QFont::DemiBold)).horizontalAdvance(m_sentence) + px(28), px(24)};
}

void CheckLine::setAccount(const AccountRecord& record)
{
    m_record = record;
    m_sentence = checkSentence(record);
    m_note = checkNote(record);
    setAccessibleName(m_sentence);
    setAccessibleDescription(m_note);
    setToolTip(m_note.isEmpty() ? m_sentence : m_note);
    updateGeometry();
    update();
}

void CheckLine::paintEvent(QPaintEvent*)
{
    if (!m_record)
        return;
    const Tokens& tokens = tokensFor(this);
    const CheckState state = checkStateOf(*m_record);
    const bool isWrong = state == CheckState::Wrong;
    QPainter painter(this);
    if (isWrong)
        painter.fillRect(rect(), tokens.tintFailed);
    painter.setFont(faceFont(Face::Second, isWrong ? QFont::DemiBold : QFont::Normal));
    const QString text = elideWhole(painter.fontMetrics(), m_sentence, width() - px(26));
    const int left = width() - px(2) - painter.fontMetrics().horizontalAdvance(text);
    const QRect sign(left - px(20), (height() - px(14)) / 2, px(14), px(14));
    if (state == CheckState::Equal)
        drawIcon(painter, sign, Icon::Check, tokens.ink2);
    else
        drawShape(painter, sign, isWrong ? Shape::Alarm1 : Shape::Waiting, Strength::Subject, tokens);
    painter.setPen(isWrong ? tokens.failed : tokens.ink2);
    painter.drawText(QPoint(left, baselineOf(rect())), text);
}

} // namespace tekil::ui::ledger
