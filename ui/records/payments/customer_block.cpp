// The names of the languages are written in their own, as everywhere that a language is chosen.
#include "ui/records/payments/customer_block.h"

#include "ui/records/payments/customer_words.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

CustomerBlock::CustomerBlock(QWidget* parent)
    : QWidget(parent), m_title(new Label(tr("Message for the customer"), Face::Body, QFont::Bold))
{
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, px(8), 0, px(8));
    grid->setHorizontalSpacing(px(12));
    grid->setVerticalSpacing(px(6));
    grid->setColumnStretch(1, 1);
    grid->addWidget(m_title, 0, 0, 1, 3);
    int row = 1;
    for (Line& line : m_lines) {
        line.language = new Label({}, Face::Second, QFont::Normal, Ink::Second);
        line.sentence = new Label({}, Face::Second);
        line.sentence->setWordWrap(true);
        line.sentence->setSelectable();
        line.copy = new IconButton(Icon::Copy, {});
        connect(line.copy, &QAbstractButton::clicked, this,
                [&line] { QGuiApplication::clipboard()->setText(line.sentence->text()); });
        grid->addWidget(line.language, row, 0, Qt::AlignTop);
        grid->addWidget(line.sentence, row, 1, Qt::AlignTop);
        grid->addWidget(line.copy, row, 2, Qt::AlignTop);
        ++row;
    }
    m_lines.front().language->setText(u"English"_s);
    m_lines.back().language->setText(u"Türkçe"_s);
    setAccessibleName(m_title->text());
    for (Line& line : m_lines)
        line.copy->setIcon(Icon::Copy, tr("Copy the message in %1").arg(line.language->text()));
}

void CustomerBlock::setRecord(const PaymentRecord& record)
{
    m_lines.front().sentence->setText(customerSentence(record, Language::English));
    m_lines.back().sentence->setText(customerSentence(record, Language::Turkish));
}

} // namespace tekil::ui::payments
