// The one place where rooms are put together.
#include "ui/pages/all_pages.h"

#include "ui/actions/approvals_page.h"
#include "ui/audit/audit_page.h"
#include "ui/customers/customers_page.h"
#include "ui/days/days_page.h"
#include "ui/engine/engines_page.h"
#include "ui/handover/handover_page.h"
#include "ui/inbox/inbox_page.h"
#include "ui/insights/insights_page.h"
#include "ui/ledger/accounts_page.h"
#include "ui/messages/messages_page.h"
#include "ui/metrics/metrics_page.h"
#include "ui/overview/flow_page.h"
#include "ui/overview/overview_page.h"
#include "ui/payments/payments_page.h"
#include "ui/reconciliation/reconciliation_page.h"
#include "ui/record/record_page.h"
#include "ui/records/history/key_history_view.h"
#include "ui/reports/reports_page.h"
#include "ui/setup/setup_page.h"
#include "ui/transactions/disputes_page.h"
#include "ui/transactions/transaction_list.h"

namespace tekil::ui {

QVector<MakePage> allPages()
{
    using transactions::ListKind;
    return {pageMaker<overview::OverviewPage>(),
            inbox::inboxMaker(false),
            pageMaker<handover::HandoverPage>(),
            inbox::inboxMaker(true),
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
            pageMaker<reconciliation::ReconciliationPage>(),
            pageMaker<days::DaysPage>(),
            pageMaker<reports::ReportsPage>(),
            pageMaker<insights::InsightsPage>(),
            pageMaker<metrics::MetricsPage>(),
            pageMaker<engine::EnginesPage>(),
            pageMaker<messages::MessagesPage>(),
            pageMaker<setup::SetupPage>(),
            audit::makeAuditPage};
}

KeyHistory makeKeyHistory(Session& session)
{
    auto* view = new history::KeyHistoryView(session);
    return {view, [view](const QString& operationId) { view->follow(operationId); }};
}

} // namespace tekil::ui
