-- needs: console/version people/begin_act
-- What became of one's own act: its stored answer, or that it never arrived. Of somebody else's act it tells nothing.
create function console.act(client_action_id uuid) returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select coalesce((select c.answer from tekil.client_action c
                      where c.client_action_id = act.client_action_id
                        and (c.operator_id = (tekil.caller()).operator_id
                             or c.operator_id is null
                                and c.login_oid = (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user))),
                    '{"outcome":"never_arrived"}')
$$;
revoke all on function console.act(uuid) from public;
grant execute on function console.act(uuid) to tekil_support, tekil_auditor, tekil_admin;
