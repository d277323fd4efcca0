-- Who else can approve a setup change, in the form of a preview.
select jsonb_build_object('decidersNeeded', 1, 'approvers', array(
           select o.login from console.operator o where o.role = 'finance' and not o.disabled and o.login <> session_user order by o.login))::text
