-- The chart of accounts of the day's exports. Codes never change: accounting systems map them. A clearing account's code is followed
-- by its provider's id.
create or replace view tekil.account_class (kind, purpose, code, name) as values
    ('system',   'bank',        '1000', 'Bank'),
    ('system',   'funding',     '1100', 'Funding'),
    ('system',   'clearing',    '1200', 'Clearing'),
    ('system',   'reserve',     '1300', 'Provider reserves'),
    ('system',   'receivable',  '1400', 'Receivables'),
    ('customer', 'general',     '2000', 'Customer accounts'),
    ('merchant', 'general',     '2100', 'Merchant accounts'),
    ('merchant', 'collection',  '2200', 'Merchant collections'),
    ('system',   'suspense',    '2900', 'Suspense'),
    ('system',   'fees',        '6000', 'Provider fees'),
    ('system',   'adjustments', '6100', 'Provider adjustments'),
    ('system',   'loss',        '6900', 'Losses');
revoke all on tekil.account_class from public;
