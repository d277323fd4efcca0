#include "ui/records/actions/dispute_fields.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QDateTime>
#include <QGridLayout>
#include <QLineEdit>
#include <QTimeZone>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

class DisputeFields : public RequestFields {
    Q_DECLARE_TR_FUNCTIONS(DisputeFields)
public:
    DisputeFields(QString disputeId, Amount amount) : m_disputeId(std::move(disputeId)), m_amount(std::move(amount))
    {
        auto* grid = new QGridLayout(this);
        grid->setContentsMargins(0, 0, 0, 0);
        grid->setSpacing(px(12));
        m_status->setObjectName(u"status"_s);
        for (const QString& status : {u"disputed"_s, u"answered"_s, u"dispute_won"_s, u"dispute_lost"_s})
            m_status->addItem(QString(), QVariant(status));
        connect(m_status, &QComboBox::currentIndexChanged, this, &RequestFields::changed);
        for (const auto& [field, name] : {std::pair(m_reference, u"reference"_s),
                                          {m_reason, u"reason"_s},
                                          {m_deadline, u"deadline"_s},
                                          {m_fee, u"fee"_s}}) {
            field->setObjectName(name);
            field->setMaxLength(200);
            field->setFixedHeight(px(32));
            connect(field, &QLineEdit::textChanged, this, &RequestFields::changed);
        }
        grid->addWidget(m_statusRow, 0, 0, Qt::AlignTop);
        grid->addWidget(m_deadlineRow, 0, 1, Qt::AlignTop);
        grid->addWidget(m_referenceRow, 1, 0, Qt::AlignTop);
        grid->addWidget(m_reasonRow, 1, 1, Qt::AlignTop);
        grid->addWidget(m_feeRow, 2, 0, Qt::AlignTop);
        grid->setColumnStretch(0, 1);
        grid->setColumnStretch(1, 1);
        m_referenceRow->setVisible(m_disputeId.isEmpty());
        m_reasonRow->setVisible(m_disputeId.isEmpty());
    }

    std::optional<QJsonObject> members() const override
    {
        if (isDeadlineWrong() || isFeeWrong() || (m_disputeId.isEmpty() && typed(m_reference).isEmpty()))
            return std::nullopt;
        const QString status = m_status->currentData().toString();
        QJsonObject dispute{{u"status"_s, status == u"answered"_s ? u"disputed"_s : status}};
        if (status == u"answered"_s)
            dispute[u"isAnswered"_s] = true;
        if (m_disputeId.isEmpty())
            dispute[u"disputeReference"_s] = typed(m_reference);
        else
            dispute[u"disputeId"_s] = m_disputeId;
        if (!typed(m_reason).isEmpty())
            dispute[u"reason"_s] = typed(m_reason);
        if (deadline().isValid())
            dispute[u"evidenceDueAt"_s]
                = QDateTime(deadline(), QTime(23, 59), formatter().zone()).toUTC().toString(Qt::ISODate);
        if (fee().kind != AmountReading::Kind::Nothing)
            dispute[u"fee"_s] = typedAmount(fee().minor, m_amount.exponent, Language::English);
        return QJsonObject{{u"dispute"_s, dispute}};
    }

    void updateTexts() override
    {
        const QStringList statuses{tr("Open"), tr("Evidence submitted"), tr("Won"), tr("Lost")};
        for (int i = 0; i < statuses.size(); ++i)
            m_status->setItemText(i, statuses.at(i));
        m_statusRow->setLabel(tr("Status"));
        m_deadlineRow->setLabel(tr("Evidence due"));
        m_referenceRow->setLabel(tr("Provider's reference"));
        m_reasonRow->setLabel(tr("Cardholder's claim"));
        m_feeRow->setLabel(tr("Dispute fee"));
        m_deadline->setPlaceholderText(tr("YYYY-MM-DD"));
        m_reference->setPlaceholderText(tr("Required"));
        m_deadlineRow->setNote(FieldNote::Kind::Plain, {});
        m_feeRow->setNote(FieldNote::Kind::Plain, {});
        if (isDeadlineWrong())
            m_deadlineRow->setNote(FieldNote::Kind::Wrong, tr("Use YYYY-MM-DD."));
        if (isFeeWrong())
            m_feeRow->setNote(
                FieldNote::Kind::Wrong,
                tr("Use the format %1.").arg(typedAmount(1'500, m_amount.exponent, formatter().language())));
    }

private:
    static QString typed(const QLineEdit* field) { return field->text().trimmed(); }
    QDate deadline() const
    {
        const QDate day = QDate::fromString(typed(m_deadline), u"yyyy-MM-dd"_s);
        return day.isValid() ? day : QDate::fromString(typed(m_deadline), u"dd.MM.yyyy"_s);
    }
    AmountReading fee() const { return readAmount(m_fee->text(), m_amount.exponent, formatter().language()); }
    bool isDeadlineWrong() const { return !typed(m_deadline).isEmpty() && deadline().year() / 1'000 != 2; }
    bool isFeeWrong() const
    {
        using enum AmountReading::Kind;
        return fee().kind != Nothing && fee().kind != Read && fee().kind != Zero;
    }

    QString m_disputeId;
    Amount m_amount;
    QComboBox* m_status = new QComboBox;
    QLineEdit *m_reference = new QLineEdit, *m_reason = new QLineEdit, *m_deadline = new QLineEdit,
              *m_fee = new QLineEdit;
    FormRow *m_statusRow = new FormRow({}, m_status), *m_referenceRow = new FormRow({}, m_reference),
            *m_reasonRow = new FormRow({}, m_reason), *m_deadlineRow = new FormRow({}, m_deadline),
            *m_feeRow = new FormRow({}, m_fee);
};

} // namespace

RequestSubject disputeSubject(RequestSubject payment, const QString& disputeId)
{
    payment.fields = [disputeId, amount = payment.amount] { return new DisputeFields(disputeId, amount); };
    payment.hasFixedAmount = !disputeId.isEmpty();
    return payment;
}

} // namespace tekil::ui::actions
