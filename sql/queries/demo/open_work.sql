-- Whether the demo already has an open Duplicate charge case, and a reversal that waits for approval.
select exists (select from tekil.reconciliation_case c where c.state = 'open' and c.kind = 'duplicate_charge'),
       exists (select from tekil.action_request r
                where r.kind = 'reverse_payment' and r.state = 'pending' and r.expires_at > clock_timestamp())
