-- Whether each of two results of tekil.text_marks has a word that the other lacks. A shortened or missing text does not differ.
create or replace function tekil.texts_differ(one smallint[], other smallint[]) returns boolean
    language sql immutable parallel safe
    return (one <@ other or other <@ one) is false;
revoke all on function tekil.texts_differ from public;
