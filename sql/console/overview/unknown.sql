-- The badge of the Unknown page: its rows of the inbox.
select count(*) from console.inbox u where u.kind in ('payment', 'refund', 'withdrawal')
