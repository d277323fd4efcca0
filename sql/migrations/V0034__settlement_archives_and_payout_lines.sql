-- Archives of several statements, line identities of earlier releases, and payouts that transaction reports list by line.

-- has_schema27_identity: the file was read before the shipped profiles were corrected, so its lines have the keys and hashes
-- of resources/settlement/schema27. members: the files of an archive, as in the import's JSON report.
alter table tekil.settlement_file
    add column has_schema27_identity boolean not null default true,
    add column members jsonb;
alter table tekil.settlement_file alter column has_schema27_identity set default false;
create index settlement_file_schema27 on tekil.settlement_file (provider_id, profile, profile_version)
    where has_schema27_identity and state = 'imported';
create index settlement_file_schema27_content on tekil.settlement_file (content_sha256)
    where has_schema27_identity and state = 'imported';

-- Each statement of an archive has its own span, so that a missing day is a gap.
alter table tekil.statement_span
    add column member_no int not null default 1,
    drop constraint statement_span_pkey,
    add primary key (file_id, member_no, account, currency);

-- The exact amount less the rounded one, in hundred-millionths of a minor unit. Null in a line means zero.
alter table tekil.settlement_line add column net_remainder int;
alter table tekil.payout add column remainder int not null default 0;

-- The payout that a transaction report names for a line. An earlier report may have stored the line without it.
-- Like settlement_line, it is written in bulk and has no foreign keys.
create table tekil.payout_line (
    file_id     bigint not null,
    line_id     bigint not null,
    provider_id bigint not null,
    reference   text not null,
    pays_on     date not null,
    primary key (file_id, line_id)
);
create index payout_line_reference on tekil.payout_line (provider_id, reference);
grant select, insert on tekil.payout_line to tekil_engine;

drop function if exists tekil.payout_sums(bigint);
drop function if exists tekil.add_settlement_lines(bigint, bigint, uuid[], int[], uuid[], bigint[], bigint[], text[], text[], boolean[],
    bigint[], text[], bigint[], text[], boolean[], bigint[], text[], bigint[], text[], uuid[], text[], text[], text[], text[], text[],
    int[], int[], bigint[], text[], text[], text[]);
