-- The one list of the action kinds that can run: the calls that preview and execute each. Nulls for any other kind.
-- A preview may use kind, object_id, amount_minor and evidence; an execution may use held (the request) and posted_by.
create or replace function tekil.action_handler(wanted text, out preview text, out execution text)
    language sql immutable
    set search_path = pg_catalog
as $$
    select h.preview, h.execution
      from (values
        ('reverse_payment',      'preview_payment_action(object_id, null, amount_minor)',            'run_reversal(held, posted_by)'),
        ('resolve_charged',      'preview_payment_action(object_id, ''charged'', amount_minor)',     'run_resolution(held, posted_by)'),
        ('resolve_not_charged',  'preview_payment_action(object_id, ''not_charged'', amount_minor)', 'run_resolution(held, posted_by)'),
        ('resolve_authorized',   'preview_payment_action(object_id, ''authorized'', amount_minor)',  'run_resolution(held, posted_by)'),
        ('resolve_many_charged', 'preview_bulk(kind, object_id, evidence)',                          'run_bulk()'),
        ('resolve_many_not_charged', 'preview_bulk(kind, object_id, evidence)',                      'run_bulk()'),
        ('capture_payment',      'preview_step(object_id, ''capture'', amount_minor)',               'run_step(held, ''capture'', posted_by)'),
        ('cancel_payment',       'preview_step(object_id, ''cancellation'', amount_minor)',          'run_step(held, ''cancellation'', posted_by)'),
        ('resolve_refunded',     'preview_refund_resolution(object_id, true, amount_minor)',         'run_refund_resolution(held, posted_by)'),
        ('resolve_not_refunded', 'preview_refund_resolution(object_id, false, amount_minor)',        'run_refund_resolution(held, posted_by)'),
        ('send_withdrawal',      'preview_withdrawal(kind, object_id, amount_minor)',                'run_withdrawal(held, posted_by)'),
        ('resolve_paid',         'preview_withdrawal(kind, object_id, amount_minor)',                'run_withdrawal(held, posted_by)'),
        ('resolve_not_paid',     'preview_withdrawal(kind, object_id, amount_minor)',                'run_withdrawal(held, posted_by)'),
        ('book_difference',      'preview_booking(object_id, amount_minor)',                         'run_booking(held, posted_by)'),
        ('refund_charge',        'preview_charge_refund(object_id, amount_minor)',                   'run_charge_refund(held, posted_by)'),
        ('move_suspense',        'preview_suspense_move(object_id, amount_minor, evidence)',         'run_suspense_move(held, posted_by)'),
        ('record_dispute',       'preview_dispute_entry(object_id, amount_minor, evidence)',         'run_dispute_entry(held, posted_by)'),
        ('journal_entry',        'preview_journal_entry(object_id, evidence)',                       'run_journal_entry(held, posted_by)'),
        ('apply_settlement',     'look_at_settlement(object_id)',                                    'run_settlement(held)'),
        ('void_settlement',      'preview_void(object_id)',                                          'run_void(held, posted_by)'),
        ('force_match',          'preview_manual_match(object_id, evidence)',                        'run_match(held, posted_by)'),
        ('write_off',            'look_at_write_off(object_id, amount_minor)',                       'run_write_off(held, posted_by)'),
        ('return_charge',        'look_at_closing(kind, object_id, amount_minor)',                   'run_closing(held)'),
        ('close_case',           'look_at_closing(kind, object_id, amount_minor)',                   'run_closing(held)'),
        ('undo_arrival',         'look_at_undoing(object_id)',                                       'run_undoing(held)'),
        ('undo_match',           'look_at_unmatching(object_id)',                                    'run_unmatching(held)'),
        ('close_day',            'preview_day_close(object_id)',                                     'run_day_close(held)'),
        ('change_limit',         'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_operator',      'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_merchant',      'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_provider',      'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_webhook',       'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_channel',       'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_account',       'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('fund_account',         'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)')
      ) h (kind, preview, execution)
     where h.kind = wanted
$$;
revoke all on function tekil.action_handler(text) from public;
