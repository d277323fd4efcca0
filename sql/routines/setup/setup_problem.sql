-- needs: setup/setup_problem_text
-- The facts of a change_invalid refusal: the field to mark, and what is wrong with it. The field `name` is the object's id.
create or replace function tekil.setup_problem(field text, problem text) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_build_object('field', left(field, 100), 'problem', t.problem, 'message', t.message)
      from tekil.setup_problem_text t where t.problem = setup_problem.problem
$$;
revoke all on function tekil.setup_problem(text, text) from public;
