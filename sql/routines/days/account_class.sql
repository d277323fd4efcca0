-- The chart of accounts of the day's exports. Codes never change: accounting systems map them. A clearing account's code is followed
-- by its provider's id.
create or replace view tekil.account_class (kind, purpose, code, name) as values
    ('system',   'bank',               '1000', 'Bank'),
    ('system',   'merchant_bank',      '1010', 'Merchant bank'),
    ('system',   'funding',            '1100', 'Funding'),
    ('system',   'account_settlement', '1150', 'Settled account payments'),
    ('system',   'clearing',           '1200', 'Clearing'),
    ('system',   'reserve',            '1300', 'Provider reserves'),
    ('system',   'receivable',         '1400', 'Receivables'),
    ('customer', 'general',            '2000', 'Customer accounts'),
    ('merchant', 'general',            '2100', 'Merchant accounts'),
    ('merchant', 'collection',         '2200', 'Merchant collections'),
    ('system',   'other_traffic',      '2500', 'Other systems'),
    ('system',   'loans',              '2600', 'Provider loans'),
    ('system',   'suspense',           '2900', 'Suspense'),
    ('system',   'opening',            '3000', 'Opening balances'),
    ('system',   'paid_out',           '3100', 'Paid out to merchants'),
    ('system',   'fees',               '6000', 'Provider fees'),
    ('system',   'adjustments',        '6100', 'Provider adjustments'),
    ('system',   'exchange',           '6200', 'Exchange and rounding'),
    ('system',   'loss',               '6900', 'Losses');
revoke all on tekil.account_class from public;
