// An engine records Unknown and then reads the status for its response, so recovery can resolve an operation in
// between.
#pragma once

#include "tests/support/engine_lab.h"

#include <QScopeGuard>

namespace tekil::test {

// Returns the result of `action`. While it runs, no engine takes over an Unknown operation.
template <typename Action>
auto withoutRecovery(const EngineLab& lab, const Action& action)
{
    lab.owner("create function tekil.skip_row() returns trigger language plpgsql as 'begin return null; end'");
    lab.owner("create trigger without_recovery before update of lease_epoch on tekil.idempotency_record for each row "
              "when (old.status = 'Unknown' and new.lease_holder is not null) execute function tekil.skip_row()");
    const QScopeGuard resume([&lab] {
        lab.owner("drop trigger without_recovery on tekil.idempotency_record");
        lab.owner("drop function tekil.skip_row()");
    });
    return action();
}

} // namespace tekil::test
