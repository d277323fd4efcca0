#include "ui/pages/overview/headline.h"

#include "ui/pages/overview/link_button.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QPainter>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

class HeadlineFigure : public LinkButton {
public:
    // All figures of a row have the same face.
    explicit HeadlineFigure(const QMap<QString, HeadlineFigure*>& row) : m_row(row) {}

    void setFigure(std::int64_t count, const QString& words, QColor Tokens::* hue)
    {
        m_count = formatter().count(count);
        m_words = words;
        m_hue = hue;
        setAccessibleName(m_count + u' ' + words);
        update();
    }

protected:
    void paintText(QPainter& painter, const QRect& area, const Tokens& tokens) const override
    {
        // The words stand beside the figure, or below it if that would make it small.
        Face beside = Face::Sum;
        for (const HeadlineFigure* figure : m_row)
            beside = std::max(beside, figure->faceBesideWords(area.width()));
        const bool isBelow = beside > Face::Title;
        const int baseline = area.center().y() + px(isBelow ? 0 : 10);
        painter.setFont(fontWithRoom(isBelow ? Face::Title : beside, QFont::Bold, area.width(), m_count));
        painter.setPen(tokens.*m_hue);
        painter.drawText(QPoint(area.left(), baseline), m_count);
        const int used = painter.fontMetrics().horizontalAdvance(m_count) + px(7);
        painter.setFont(fontWithRoom(Face::Second, QFont::Normal, area.width(), m_words));
        painter.setPen(tokens.ink3);
        painter.drawText(isBelow ? QPoint(area.left(), baseline + px(17)) : QPoint(area.left() + used, baseline),
                         m_words);
    }

private:
    Face faceBesideWords(int room) const
    {
        const int words = QFontMetrics(faceFont(Face::Second)).horizontalAdvance(m_words) + px(7);
        return faceWithRoom(Face::Sum, QFont::Bold, room - words, m_count);
    }

    const QMap<QString, HeadlineFigure*>& m_row;
    QString m_count, m_words;
    QColor Tokens::* m_hue = &Tokens::ink;
};

class LedgerCheck : public LinkButton {
public:
    void setReading(const Reading& reading)
    {
        m_state = booksStateOf(reading, reading.serverNowUs);
        QStringList details;
        for (const BooksProblem& problem : reading.problems)
            details << problemText(problem);
        details << booksDetail(reading, reading.serverNowUs);
        if (m_state == BooksState::Wrong)
            m_detail = details.front();
        else if (reading.books)
            m_detail = Headline::tr("checked %1 ago")
                           .arg(formatter().age(
                               std::max<std::int64_t>(0, reading.serverNowUs - reading.books->endedUs)));
        else
            m_detail = Headline::tr("no check has run yet");
        setText(booksHeadline(m_state));
        setAccessibleName(text());
        setAccessibleDescription(details.join(u'\n'));
        setToolTip(plainToolTip(accessibleDescription()));
        update();
    }

protected:
    void paintText(QPainter& painter, const QRect& area, const Tokens& tokens) const override
    {
        if (text().isEmpty())
            return;
        const bool isWrong = m_state == BooksState::Wrong;
        if (isWrong)
            painter.fillRect(rect(), tokens.tintFailed);
        const Shape shape = isWrong                          ? Shape::Alarm1
                            : m_state == BooksState::Balance ? Shape::Completed
                                                             : Shape::Waiting;
        drawShape(painter, QRect(area.left(), area.center().y() - px(7), px(16), px(16)), shape, Strength::Subject,
                  tokens);
        const int left = area.left() + px(22), room = area.right() - left;
        painter.setFont(fontWithRoom(Face::Body, QFont::DemiBold, room, text()));
        painter.setPen(isWrong ? tokens.failed : tokens.ink);
        painter.drawText(QPoint(left, area.center().y() - px(2)), text());
        painter.setFont(faceFont(Face::Second));
        painter.setPen(isWrong ? tokens.ink : tokens.ink3);
        painter.drawText(QPoint(left, area.center().y() + px(15)), elideWhole(painter.fontMetrics(), m_detail, room));
    }

private:
    BooksState m_state = BooksState::Never;
    QString m_detail;
};

Headline::Headline() : m_ledger(new LedgerCheck)
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 1, 0, 1);
    row->setSpacing(0);
    row->addStrut(px(50));
    for (const QString& flow : {u"requests"_s, u"operations"_s, u"duplicates"_s, u"double_charge"_s}) {
        row->addWidget(m_figures[flow] = new HeadlineFigure(m_figures), 1);
        connect(m_figures[flow], &QAbstractButton::clicked, this, [this, flow] { Q_EMIT flowWanted(flow); });
    }
    row->addWidget(m_ledger, 1);
    connect(m_ledger, &QAbstractButton::clicked, this, &Headline::ledgerWanted);
    for (QAbstractButton* button : findChildren<QAbstractButton*>()) {
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        button->hide(); // until there is a reading
    }
}

void Headline::setReading(const Reading& reading)
{
    const std::int64_t operations = reading.operations(), duplicates = reading.duplicates();
    const std::int64_t doubles = reading.requests(u"double_charge"_s), requests = operations + duplicates;
    m_figures[u"requests"_s]->setFigure(
        requests, requests == 1 ? tr("request", "after 1") : tr("requests", "after a number"), &Tokens::ink);
    m_figures[u"operations"_s]->setFigure(
        operations, operations == 1 ? tr("operation", "after 1") : tr("operations", "after a number"), &Tokens::ink);
    m_figures[u"duplicates"_s]->setFigure(
        duplicates, duplicates == 1 ? tr("duplicate stopped") : tr("duplicates stopped"), &Tokens::processing);
    m_figures[u"double_charge"_s]->setFigure(doubles,
                                             doubles == 1 ? tr("double charge found") : tr("double charges found"),
                                             doubles == 0 ? &Tokens::completed : &Tokens::failed);
    m_ledger->setReading(reading);
    for (QAbstractButton* button : findChildren<QAbstractButton*>())
        button->show();
}

QAbstractButton* Headline::figure(const QString& flow) const
{
    return m_figures.value(flow);
}

QAbstractButton* Headline::ledgerCheck() const
{
    return m_ledger;
}

void Headline::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    drawHairline(painter, rect(), Qt::TopEdge, tokensFor(this).line);
    drawHairline(painter, rect(), Qt::BottomEdge, tokensFor(this).line);
}

} // namespace tekil::ui::overview
