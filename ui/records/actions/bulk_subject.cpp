#include "ui/records/actions/bulk_subject.h"

#include "ui/records/actions/reason_dialog.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QJsonArray>
#include <QPlainTextEdit>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

QJsonObject referenceMembers(const QStringList& references)
{
    return {{u"references"_s, QJsonArray::fromStringList(references)}, {u"byOperation"_s, true}};
}

// A line is one reference. It is never split further, because an amount beside it could match another invoice.
class ReferenceFields : public RequestFields {
    Q_DECLARE_TR_FUNCTIONS(ReferenceFields)
public:
    ReferenceFields()
    {
        auto* column = new QVBoxLayout(this);
        column->setContentsMargins(0, 0, 0, 0);
        column->addWidget(m_row);
        m_list->setObjectName(u"references"_s);
        m_list->setLineWrapMode(QPlainTextEdit::NoWrap);
        setFocusProxy(m_list);
        connect(m_list, &QPlainTextEdit::textChanged, this, &RequestFields::changed);
    }

    std::optional<QJsonObject> members() const override
    {
        const QStringList list = references();
        return list.isEmpty() || !errorIn(list).isEmpty() ? std::nullopt : std::optional(referenceMembers(list));
    }

    void setMembers(const QJsonObject& members) override
    {
        m_list->setPlainText(members[u"references"_s].toVariant().toStringList().join(u'\n'));
    }

    void updateTexts() override
    {
        m_row->setLabel(tr("References, one per line"));
        if (const QString error = errorIn(references()); !error.isEmpty())
            m_row->setNote(FieldNote::Kind::Wrong, error);
        else
            m_row->setNote(FieldNote::Kind::Plain,
                           tr("IDs, or the invoices, keys or provider references of payments."));
    }

private:
    static constexpr int kMaxReferences = 1'000, kMaxLength = 300; // as in tekil.preview_bulk

    QStringList references() const
    {
        QStringList lines = m_list->toPlainText().remove(QChar(0xFEFF)).remove(QChar(0)).split(u'\n');
        for (QString& line : lines)
            line = line.trimmed();
        lines.removeAll(QString());
        lines.removeDuplicates();
        return lines;
    }

    static QString errorIn(const QStringList& list)
    {
        if (list.size() > kMaxReferences)
            return tr("The list has %1 references. One request takes at most %2.")
                .arg(formatter().count(list.size()), formatter().count(kMaxReferences));
        for (const QString& line : list) {
            if (line.contains(u'\t'))
                return tr("The list has several columns. Paste only the column of references.");
            if (line.size() > kMaxLength)
                return tr("A line is longer than %1 characters.").arg(kMaxLength);
        }
        return {};
    }

    QPlainTextEdit* m_list = linesField(5);
    FormRow* m_row = new FormRow({}, m_list);
};

} // namespace

RequestSubject bulkSubject(const QString& kind, const QStringList& paymentIds)
{
    RequestSubject subject = subjectOf(kind, [] { return ActionFacts{.objectId = u"new"_s}; });
    subject.hasFixedAmount = true;
    subject.beside = referenceMembers(paymentIds);
    if (paymentIds.isEmpty())
        subject.fields = [] { return new ReferenceFields; };
    return subject;
}

} // namespace tekil::ui::actions
