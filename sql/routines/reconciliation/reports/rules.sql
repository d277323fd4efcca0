-- The rule for every kind, state and provider report. docs/report-rules.md explains the names, and its tables are generated from here.
-- Each grid starts with its kind and its reports; the other lines start with a state. A cell is one of:
--   apply, repeat, stale
--   payment       apply it as a report about the step's payment
--   step          apply it to the payment's open capture
--   a case kind   a contradiction; * stands for the grid's kind
delete from tekil.report_rule;
with grid as (
    select g.place, string_to_array(g.lines, E'\n') as lines from string_to_table(btrim('
charge      pending  not_found            executed      other_amount     other_reference   declined      refunded
Processing  apply    apply                apply         amount_mismatch  apply             apply         unexpected_refund
Unknown     apply    apply                apply         amount_mismatch  apply             apply         unexpected_refund
Pending     repeat   report_contradicted  apply         amount_mismatch  apply             apply         unexpected_refund
Completed   stale    stale                repeat        amount_mismatch  duplicate_charge  late_decline  unexpected_refund
Failed      stale    repeat               late_capture  late_capture     late_capture      repeat        unexpected_refund
Reversed    stale    repeat               late_decline  late_decline     duplicate_charge  repeat        unexpected_refund
PaidLate    stale    stale                repeat        amount_mismatch  late_capture      late_decline  unexpected_refund

staged            pending  not_found            executed      other_amount     other_reference   declined              refunded
Processing        apply    apply                apply         amount_mismatch  apply             apply                 unexpected_refund
Unknown           apply    apply                apply         amount_mismatch  apply             apply                 unexpected_refund
Pending           repeat   report_contradicted  apply         amount_mismatch  apply             apply                 unexpected_refund
AwaitingCustomer  apply    stale                apply         amount_mismatch  apply             apply                 unexpected_refund
Authorized        stale    stale                apply         amount_mismatch  apply             apply                 unexpected_refund
Capturing         stale    stale                step          amount_mismatch  step              capture_contradicted  unexpected_refund
Canceling         stale    stale                apply         amount_mismatch  apply             apply                 unexpected_refund
Mismatched        stale    stale                apply         amount_mismatch  apply             amount_mismatch       unexpected_refund
Completed         stale    stale                repeat        amount_mismatch  duplicate_charge  late_decline          unexpected_refund
Failed            stale    repeat               late_capture  late_capture     late_capture      repeat                unexpected_refund
Released          stale    repeat               late_capture  late_capture     late_capture      repeat                unexpected_refund
Reversed          stale    repeat               late_decline  late_decline     duplicate_charge  repeat                unexpected_refund
PaidLate          stale    stale                repeat        amount_mismatch  late_capture      late_decline          unexpected_refund

staged            awaiting  authorized          extended            other_hold          other_lapsed  lapsed
Processing        apply     apply               apply               apply               apply         apply
Unknown           apply     apply               apply               apply               apply         apply
Pending           apply     apply               apply               apply               apply         apply
AwaitingCustomer  repeat    apply               apply               apply               apply         apply
Authorized        stale     repeat              apply               late_authorization  apply         apply
Capturing         stale     repeat              apply               late_authorization  apply         capture_contradicted
Canceling         stale     apply               apply               late_authorization  apply         apply
Mismatched        stale     stale               stale               late_authorization  stale         amount_mismatch
Completed         stale     stale               stale               late_authorization  stale         late_decline
Failed            stale     late_authorization  late_authorization  late_authorization  repeat        repeat
Released          stale     stale               stale               late_authorization  repeat        repeat
Reversed          stale     stale               stale               late_authorization  repeat        repeat
PaidLate          stale     stale               stale               late_authorization  stale         late_decline

capture     pending  not_found            executed  other_amount  other_reference  declined
Processing  apply    apply                apply     *_mismatch    apply            apply
Unknown     apply    apply                apply     *_mismatch    apply            apply
Pending     repeat   report_contradicted  apply     *_mismatch    apply            apply
Completed   stale    stale                payment   payment       payment          payment
Failed      stale    repeat               payment   payment       payment          repeat

cancellation  pending  not_found            executed  other_amount  other_reference  declined
Processing    apply    apply                apply     *_mismatch    apply            apply
Unknown       apply    apply                apply     *_mismatch    apply            apply
Pending       repeat   report_contradicted  apply     *_mismatch    apply            apply
Completed     stale    stale                repeat    *_mismatch    repeat           *_contradicted
Failed        stale    repeat               payment   *_mismatch    payment          repeat

refund      pending  not_found            executed        other_amount    other_reference  declined
Processing  apply    apply                apply           *_mismatch      apply            apply
Unknown     apply    apply                apply           *_mismatch      apply            apply
Pending     repeat   report_contradicted  apply           *_mismatch      apply            apply
Completed   stale    stale                repeat          *_mismatch      *_contradicted   *_contradicted
Failed      stale    repeat               *_contradicted  *_contradicted  *_contradicted   repeat
Reversed    stale    repeat               *_contradicted  *_contradicted  *_contradicted   repeat
PaidLate    stale    stale                repeat          *_contradicted  *_contradicted   *_contradicted

withdrawal  pending  not_found            executed        other_amount    other_reference  declined        returned
Processing  apply    apply                apply           *_mismatch      apply            apply           apply
Unknown     apply    apply                apply           *_mismatch      apply            apply           apply
Pending     repeat   report_contradicted  apply           *_mismatch      apply            apply           apply
Completed   stale    stale                repeat          *_mismatch      *_contradicted   *_contradicted  apply
Failed      stale    repeat               *_contradicted  *_contradicted  *_contradicted   repeat          apply
Reversed    stale    repeat               *_contradicted  *_contradicted  *_contradicted   repeat          apply
PaidLate    stale    stale                repeat          *_mismatch      *_contradicted   *_contradicted  apply
Returned    stale    stale                stale           *_mismatch      *_contradicted   repeat          repeat

dispute        inquiry  inquiry_closed  open    reopened        lost            won     movement
None           apply    apply           apply   apply           apply           apply   apply
Inquiry        repeat   apply           apply   apply           apply           apply   apply
InquiryClosed  stale    repeat          apply   apply           apply           repeat  apply
Open           stale    stale           repeat  apply           apply           apply   apply
Lost           stale    stale           stale   stale           repeat          apply   apply
Won            stale    stale           stale   *_contradicted  *_contradicted  repeat  apply
', E'\n'), E'\n\n') with ordinality g (lines, place))
insert into tekil.report_rule (kind, state, report, verdict, case_kind, applies_to, place)
select head[1], cells[1], c.report, case when c.cell like '%\_%' then 'contradiction' when c.cell in ('payment', 'step') then 'apply' else c.cell end,
       case when c.cell like '%\_%' then replace(c.cell, '*', head[1]) end, case when c.cell in ('payment', 'step') then c.cell end,
       g.place * 10000 + l.place * 100 + c.place
  from grid g, regexp_split_to_array(g.lines[1], ' +') head, unnest(g.lines[2:]) with ordinality l (line, place),
       regexp_split_to_array(l.line, ' +') cells, unnest(head[2:], cells[2:]) with ordinality c (report, cell, place);
