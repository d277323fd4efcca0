// The one place where rooms are put together.
#include "ui/pages/all_pages.h"

#include "ui/actions/approvals_page.h"
#include "ui/audit/audit_page.h"
#include "ui/customers/customers_page.h"
#include "ui/days/days_page.h"
#include "ui/disputes/disputes_page.h"
#include "ui/engine/engines_page.h"
#include "ui/handover/handover_page.h"
#include "ui/insights/insights_page.h"
#include "ui/ledger/accounts_page.h"
#include "ui/messages/messages_page.h"
#include "ui/metrics/metrics_page.h"
#include "ui/overview/overview_page.h"
#include "ui/payments/payments_page.h"
#include "ui/reconciliation/reconciliation_page.h"
#include "ui/recovery/unknown_page.h"
#include "ui/reports/reports_page.h"
#include "ui/setup/setup_page.h"
#include "ui/transfers/transfers_page.h"

namespace tekil::ui {

QVector<MakePage> allPages()
{
    return {pageMaker<overview::OverviewPage>(),
            pageMaker<recovery::UnknownPage>(),
            pageMaker<actions::ApprovalsPage>(),
            pageMaker<reconciliation::ReconciliationPage>(),
            pageMaker<payments::PaymentsPage>(),
            pageMaker<ledger::AccountsPage>(),
            pageMaker<disputes::DisputesPage>(),
            pageMaker<transfers::TransfersPage>(),
            pageMaker<messages::MessagesPage>(),
            pageMaker<customers::CustomersPage>(),
            pageMaker<engine::EnginesPage>(),
            pageMaker<metrics::MetricsPage>(),
            pageMaker<insights::InsightsPage>(),
            pageMaker<handover::HandoverPage>(),
            pageMaker<days::DaysPage>(),
            pageMaker<reports::ReportsPage>(),
            audit::makeAuditPage,
            pageMaker<setup::SetupPage>()};
}

} // namespace tekil::ui
