// The one place where rooms are put together.
#include "ui/pages/all_pages.h"

#include "ui/pages/accounts/accounts_page.h"
#include "ui/pages/audit/audit_page.h"
#include "ui/pages/books/days/days_page.h"
#include "ui/pages/books/insights/insights_page.h"
#include "ui/pages/books/reconciliation/clearing/clearing_panel.h"
#include "ui/pages/books/reconciliation/files_panel.h"
#include "ui/pages/books/reconciliation/imports/import_panel.h"
#include "ui/pages/books/reconciliation/payouts_panel.h"
#include "ui/pages/books/reconciliation/profiles/profiles_panel.h"
#include "ui/pages/books/reports/reports_page.h"
#include "ui/pages/customers/customers_page.h"
#include "ui/pages/inbox/approvals/approvals_page.h"
#include "ui/pages/inbox/handover/handover_page.h"
#include "ui/pages/inbox/inbox_page.h"
#include "ui/pages/inbox/unknown/unknown_page.h"
#include "ui/pages/metrics/alarms_page.h"
#include "ui/pages/metrics/engines/engines_page.h"
#include "ui/pages/metrics/messages/messages_page.h"
#include "ui/pages/metrics/metrics_page.h"
#include "ui/pages/overview/flow_page.h"
#include "ui/pages/overview/overview_page.h"
#include "ui/pages/setup/setup_page.h"
#include "ui/pages/transactions/disputes_page.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/pages/transactions/record/record_page.h"
#include "ui/pages/transactions/transaction_list.h"
#include "ui/records/history/key_history_view.h"

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

QVector<MakePage> allPages()
{
    using transactions::ListKind;
    return {pageMaker<overview::OverviewPage>(),
            pageMaker<inbox::InboxPage>(),
            pageMaker<handover::HandoverPage>(),
            pageMaker<inbox::UnknownPage>(),
            pageMaker<actions::ApprovalsPage>(),
            pageMaker<record::RecordPage>(),
            pageMaker<overview::FlowPage>(),
            pageMaker<payments::PaymentsPage>(),
            transactions::listMaker(ListKind::Refund),
            transactions::listMaker(ListKind::Transfer),
            transactions::listMaker(ListKind::Withdrawal),
            pageMaker<transactions::DisputesPage>(),
            pageMaker<customers::CustomersPage>(),
            pageMaker<ledger::AccountsPage>(),
            pageMaker<reconciliation::FilesPanel>(),
            pageMaker<reconciliation::PayoutsPanel>(),
            pageMaker<reconciliation::ClearingPanel>(),
            pageMaker<reconciliation::ProfilesPanel>(),
            pageMaker<reconciliation::ImportPanel>(),
            pageMaker<days::DaysPage>(),
            pageMaker<reports::ReportsPage>(),
            pageMaker<insights::InsightsPage>(),
            pageMaker<metrics::MetricsPage>(),
            pageMaker<metrics::AlarmsPage>(),
            pageMaker<engine::EnginesPage>(),
            pageMaker<messages::MessagesPage>(),
            setup::setupPageMaker(u"merchant"_s),
            setup::setupPageMaker(u"provider"_s),
            setup::setupPageMaker(u"settings"_s),
            audit::makeAuditPage};
}

KeyHistory makeKeyHistory(Session& session)
{
    auto* view = new history::KeyHistoryView(session);
    return {view, [view](const QString& operationId) { view->follow(operationId); }};
}

} // namespace tekil::ui
