-- Lists the few lines without an operation that are open in clearing, so that readers skip another system's lines.

create table tekil.stray_line (
    line_id bigint primary key
);
comment on table tekil.stray_line is 'The lines that name no operation and claim an amount. Some may have a name by now.';
