#include "ui/pages/books/days/range_export.h"

#include "ui/pages/books/days/day_export.h"
#include "ui/toolkit/widgets/inputs/day_field.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QCoreApplication>

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

namespace {

class RangeExportDialog : public FormDialog {
    Q_DECLARE_TR_FUNCTIONS(RangeExport)
public:
    RangeExportDialog(QWidget* owner, const Session& session, QDate first, QDate last) : FormDialog(owner)
    {
        setHeading(tr("Export closed days"), tr("One file for up to 366 days."));
        m_first->setDay(first);
        m_last->setDay(last);
        m_report->addItem(tr("Journal"), u"journal"_s);
        m_report->addItem(tr("Detailed journal"), u"detailed-journal"_s);
        m_report->addItem(tr("Trial balance of each day"), u"trial-balance"_s);
        m_report->addItem(tr("Journal for hledger"), u"hledger"_s);
        auto* lastRow = new FormRow(tr("Last day"), m_last);
        body()->addWidget(new FormRow(tr("First day"), m_first));
        body()->addWidget(lastRow);
        body()->addWidget(new FormRow(tr("Report"), m_report));
        actButton()->setText(tr("Export…"));
        connect(actButton(), &Button::clicked, this, [this, owner, &session, lastRow] {
            const QDate from = m_first->day(), to = m_last->day();
            if (!from.isValid() || to < from || from.daysTo(to) > 365) {
                lastRow->setNote(FieldNote::Kind::Wrong, tr("Enter a first and a last day, at most 366 days in all."));
                return grow();
            }
            accept();
            exportDays(owner, session, from.toString(Qt::ISODate), to.toString(Qt::ISODate),
                       m_report->currentData().toString());
        });
    }

private:
    DayField *m_first = new DayField, *m_last = new DayField;
    QComboBox* m_report = new QComboBox;
};

} // namespace

void askForRangeExport(QWidget* owner, const Session& session, QDate first, QDate last)
{
    (new RangeExportDialog(owner, session, first, last))->open();
}

} // namespace tekil::ui::days
