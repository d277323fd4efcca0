#include "ui/pages/customers/customer_summary.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QScrollArea>

namespace tekil::ui::customers {

using namespace Qt::Literals::StringLiterals;

namespace {

// Of customers.customer.
enum CustomerField : std::uint8_t {
    Merchant,
    CustomerId,
    CheckedSinceUs,
    Wallet,
    WalletCurrency,
    WalletExponent,
    Available,
    Reserved,
    Owed,
    WalletStatus,
    IsWallet
};

} // namespace

CustomerSummary::CustomerSummary(Session* session)
    : RecordInspector(session), m_name(new Label({}, Face::Block, QFont::Bold)),
      m_merchant(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_question(new Label(CustomerSummary::tr("Was the customer charged twice?"), Face::Body, QFont::Bold)),
      m_scope(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_walletsTitle(new Label(CustomerSummary::tr("Accounts"), Face::Body, QFont::Bold)),
      m_answer(new MessageBand(MessageBand::Kind::Quiet)), m_evidence(new LinkList), m_wallets(new LinkList)
{
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(px(16), px(12), px(16), px(12));
    column->setSpacing(px(8));
    m_name->setElided(true);
    m_merchant->setElided(true);
    m_scope->setWordWrap(true);
    column->addWidget(m_name);
    column->addWidget(m_merchant);
    column->addSpacing(px(8));
    column->addWidget(m_question);
    column->addWidget(m_answer);
    column->addWidget(m_evidence);
    column->addWidget(m_scope);
    column->addSpacing(px(8));
    column->addWidget(m_walletsTitle);
    column->addWidget(m_wallets);
    column->addStretch(1);
    body()->addWidget(scrolled(content), 1);
    for (const LinkList* lines : {m_evidence, m_wallets})
        connect(lines, &LinkList::recordWanted, this, &DetailView::recordWanted);
    present();
}

// Another customer's answer must not stay on screen.
void CustomerSummary::open(const QString& anchor)
{
    if (anchor != recordId())
        m_customer.reset();
    RecordInspector::open(anchor);
    present();
    read();
}

QVector<Query> CustomerSummary::queries() const
{
    return {statement(sql::console::customers::customer, {{u":anchor"_s, recordId()}}),
            statement(sql::console::customers::findings, {{u":anchor"_s, recordId()}})};
}

void CustomerSummary::received(const Answer& got)
{
    m_customer = got.rows.front();
    m_findings = got.rows.back();
    present();
}

RelatedRecord CustomerSummary::walletLine(const Row& row)
{
    const auto money = [&row](CustomerField field) {
        return formatter().money(row.int64(field), static_cast<int>(row.int64(WalletExponent)),
                                 row.text(WalletCurrency));
    };
    const QString number = QString::number(row.int64(Wallet));
    if (!row.boolean(IsWallet))
        return linkedText(tr("Pays from account %1: %2 available").arg(number, money(Available)),
                          u"account/"_s + number);
    QStringList parts{row.text(WalletStatus) == u"closed"_s
                          ? tr("Wallet %1: closed").arg(number)
                          : tr("Wallet %1: %2 available").arg(number, money(Available))};
    if (row.int64(Reserved) != 0)
        parts << tr("%1 reserved").arg(money(Reserved));
    parts << (row.int64(Owed) != 0 ? tr("owes %1").arg(money(Owed)) : tr("no debt"));
    return linkedText(parts.join(u" · "_s), u"account/"_s + number);
}

void CustomerSummary::present()
{
    if (recordId().isEmpty())
        return showNotice(tr("Was the customer charged twice?"), tr("Find a customer to see the answer here."));
    if (!m_customer)
        return showNotice(tr("Loading the customer…"), {});
    if (m_customer->isEmpty())
        return showNotice(tr("This record names no customer."),
                          tr("The merchant sent no customer ID, or the customer's data was erased."));
    showBody();
    const Row& head = m_customer->front();
    m_name->setText(tr("Customer %1").arg(head.text(CustomerId)));
    m_merchant->setText(tr("Merchant: %1").arg(head.text(Merchant)));
    const DoubleChargeAnswer answer = answerFrom(m_findings);
    m_answer->setKind(answer.kind);
    m_answer->setText(answer.sentence, answer.nextStep);
    m_evidence->setLinks(answer.evidence);
    m_scope->setText(head.isNull(CheckedSinceUs)
                         ? tr("Checked: this customer's payments at this merchant.")
                         : tr("Checked: the payments since %1, and older ones that are Unknown or have an open case.")
                               .arg(formatter().full(head.int64(CheckedSinceUs))));
    QVector<RelatedRecord> wallets;
    for (const Row& row : std::as_const(*m_customer))
        wallets << (row.isNull(Wallet) ? RelatedRecord{tr("This customer has no wallet."), {}} : walletLine(row));
    m_wallets->setLinks(wallets);
}

} // namespace tekil::ui::customers
