#include "ui/records/actions/journal_fields.h"

#include "core/base/currency.h"
#include "sql_console.h"
#include "ui/records/days/account_picker.h"
#include "ui/records/days/business_day.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/inputs/day_field.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QGridLayout>
#include <QJsonArray>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qsizetype kMostJournalLines = 20;

class JournalFields : public RequestFields {
    Q_DECLARE_TR_FUNCTIONS(JournalFields)
public:
    JournalFields(Session* session, QJsonObject entry, const QString& voucher)
        : m_session(session), m_start(std::move(entry))
    {
        auto* head = new QHBoxLayout;
        for (FormRow* row : {m_voucherRow, m_dateRow, m_currencyRow})
            head->addWidget(row, row == m_voucherRow ? 1 : 0, Qt::AlignTop);
        auto* foot = new QHBoxLayout;
        foot->addWidget(m_add, 0, Qt::AlignTop);
        foot->addWidget(m_note, 1);
        auto* column = new QVBoxLayout(this);
        column->setContentsMargins(0, 0, 0, 0);
        column->setSpacing(px(8));
        column->addLayout(head);
        column->addLayout(m_grid);
        column->addLayout(foot);
        m_grid->setSpacing(px(4));
        m_grid->setColumnStretch(0, 1);
        for (int i = 0; i < m_titles.size(); ++i)
            m_grid->addWidget(m_titles.at(i), 0, i);
        setMinimumWidth(px(440));
        setFocusProxy(m_voucher);

        m_voucher->setObjectName(u"voucher"_s);
        m_voucher->setMaxLength(40);
        m_voucher->setText(voucher);
        m_voucher->setFixedHeight(px(28));
        const QDate day = QDate::fromString(m_start[u"date"].toString(), Qt::ISODate);
        m_date->setDay(day.isValid() ? day : businessToday(*session));
        for (const Currency& currency : allCurrencies())
            m_currency->addItem(QString::fromStdString(std::string(currency.code())), currency.exponent());
        m_currency->setEnabled(!m_start.contains(u"item"));
        m_add->setAutoDefault(false);
        connect(m_voucher, &QLineEdit::textChanged, this, &RequestFields::changed);
        connect(m_date, &QLineEdit::textChanged, this, &RequestFields::changed);
        connect(m_currency, &QComboBox::currentIndexChanged, this, &RequestFields::changed);
        connect(m_currency, &QComboBox::currentTextChanged, this, [this](const QString& currency) {
            for (const Line& line : std::as_const(m_lines))
                line.account->setCurrency(currency);
        });
        connect(m_add, &Button::clicked, this, [this] { addLine({}); });
        session->ask(Lane::Inspector, {statement(sql::console::ledger::mainCurrency)}, this, [this](const Answer& got) {
            fill(got.failed() ? u"TRY"_s : got.rows.front().front().text("currency"));
        });
    }

    QString objectId() const override { return m_voucher->text().trimmed(); }

    std::optional<QJsonObject> members() const override
    {
        QJsonArray lines;
        for (const Line& line : m_lines) {
            QJsonObject json = line.account->account();
            const std::optional<std::int64_t> minor = amountOf(line);
            if (!minor || (*minor != 0 && json.isEmpty()))
                return std::nullopt;
            json[u"amountMinor"] = qint64(*minor);
            if (*minor != 0)
                lines << json;
        }
        if (lines.size() < 2 || objectId().isEmpty() || !m_date->day().isValid())
            return std::nullopt;
        QJsonObject entry = m_start;
        entry[u"lines"] = lines;
        entry[u"currency"] = m_currency->currentText();
        entry[u"date"] = m_date->day().toString(Qt::ISODate);
        return QJsonObject{{u"entry"_s, entry}};
    }

    void updateTexts() override
    {
        m_voucherRow->setLabel(tr("Voucher number"));
        m_voucher->setPlaceholderText(tr("Required"));
        m_dateRow->setLabel(tr("Date"));
        m_currencyRow->setLabel(tr("Currency"));
        m_add->setText(tr("Add line"));
        m_add->setEnabled(!m_lines.isEmpty() && m_lines.size() < kMostJournalLines);
        const QStringList titles{tr("Account"), tr("Debit"), tr("Credit")};
        for (int i = 0; i < titles.size(); ++i) {
            m_titles.at(i)->setText(titles.at(i));
            for (int row = 1; row <= m_lines.size(); ++row)
                m_grid->itemAtPosition(row, i)->widget()->setAccessibleName(u"%1 %2"_s.arg(titles.at(i)).arg(row));
        }
        const QString wrong = problem();
        m_note->setNote(wrong.isEmpty() ? FieldNote::Kind::Plain : FieldNote::Kind::Wrong,
                        wrong.isEmpty() ? tr("Type a code, a number or a name, and select the account.") : wrong);
    }

private:
    struct Line {
        AccountPicker* account;
        QLineEdit *debit, *credit;
    };

    int exponent() const { return m_currency->currentData().toInt(); }

    void fill(const QString& mainCurrency)
    {
        m_currency->setCurrentText(m_start[u"currency"].toString(mainCurrency));
        const QJsonArray lines = m_start[u"lines"].toArray();
        for (qsizetype i = 0; i < std::max<qsizetype>(lines.size(), 2); ++i)
            addLine(lines.at(i).toObject());
    }

    void addLine(QJsonObject start)
    {
        const Line line{new AccountPicker(m_session, AccountPicker::Scope::Journal), new QLineEdit, new QLineEdit};
        if (const qint64 minor = start.take(u"amountMinor").toInteger(); minor != 0)
            (minor < 0 ? line.debit : line.credit)
                ->setText(typedAmount(std::abs(minor), exponent(), formatter().language()));
        line.account->setCurrency(m_currency->currentText());
        line.account->choose(start);
        connect(line.account, &AccountPicker::accountChanged, this, &RequestFields::changed);
        for (QLineEdit* amount : {line.debit, line.credit}) {
            amount->setFixedSize(px(104), px(28));
            amount->setAlignment(Qt::AlignRight);
            connect(amount, &QLineEdit::textChanged, this, &RequestFields::changed);
        }
        QWidget* previous = m_lines.isEmpty() ? static_cast<QWidget*>(m_currency) : m_lines.back().credit;
        m_lines << line;
        int column = 0;
        for (QWidget* field : std::initializer_list<QWidget*>{line.account, line.debit, line.credit}) {
            m_grid->addWidget(field, static_cast<int>(m_lines.size()), column++);
            setTabOrder(std::exchange(previous, field), field);
        }
        Q_EMIT changed();
    }

    // Credits are positive. Nothing if a field is no amount, or if both have one.
    std::optional<std::int64_t> amountOf(const Line& line) const
    {
        using enum AmountReading::Kind;
        std::int64_t minor = 0;
        for (const QLineEdit* field : {line.debit, line.credit}) {
            const AmountReading reading = readAmount(field->text(), exponent(), formatter().language());
            if (reading.kind == Nothing || reading.kind == Zero)
                continue;
            if (reading.kind != Read || minor != 0)
                return std::nullopt;
            minor = field == line.debit ? -reading.minor : reading.minor;
        }
        return minor;
    }

    QString problem() const
    {
        if (!m_date->day().isValid())
            return tr("Enter a date such as 2026-03-05.");
        for (qsizetype i = 0; i < m_lines.size(); ++i) {
            const std::optional<std::int64_t> minor = amountOf(m_lines.at(i));
            if (!minor)
                return tr("Line %1: enter a debit or a credit, such as %2.")
                    .arg(i + 1)
                    .arg(typedAmount(48'500, exponent(), formatter().language()));
            if (*minor != 0 && m_lines.at(i).account->account().isEmpty())
                return tr("Line %1: select an account from the list.").arg(i + 1);
        }
        return {};
    }

    Session* m_session;
    const QJsonObject m_start;
    QVector<Line> m_lines;
    QLineEdit* m_voucher = new QLineEdit;
    DayField* m_date = new DayField;
    QComboBox* m_currency = new QComboBox;
    FormRow *m_voucherRow = new FormRow({}, m_voucher), *m_dateRow = new FormRow({}, m_date),
            *m_currencyRow = new FormRow({}, m_currency);
    QGridLayout* m_grid = new QGridLayout;
    QVector<Label*> m_titles{new Label({}, Face::Second), new Label({}, Face::Second), new Label({}, Face::Second)};
    Button* m_add = new Button({});
    FieldNote* m_note = new FieldNote;
};

} // namespace

RequestSubject journalSubject(Session* session, const QJsonObject& entry, const QString& voucher)
{
    const QString kind = u"journal_entry"_s;
    RequestSubject subject = subjectOf(kind, [kind] { return ActionFacts{.object = actionKind(kind).text({}).name}; });
    subject.fields = [session, entry, voucher] { return new JournalFields(session, entry, voucher); };
    subject.hasFixedAmount = true;
    return subject;
}

QJsonObject openingEntry()
{
    return {{u"lines"_s,
             QJsonArray{QJsonObject{{u"purpose"_s, u"clearing"_s}}, QJsonObject{{u"purpose"_s, u"opening"_s}}}}};
}

QJsonObject entryForItem(const QString& itemId, const QString& provider, const Amount& amount)
{
    const QJsonObject clearing{
        {u"purpose"_s, u"clearing"_s}, {u"provider"_s, provider}, {u"amountMinor"_s, qint64(amount.minor)}};
    return {{u"item"_s, itemId},
            {u"currency"_s, amount.currency},
            {u"lines"_s, QJsonArray{clearing, QJsonObject{{u"amountMinor"_s, qint64(-amount.minor)}}}}};
}

} // namespace tekil::ui::actions
