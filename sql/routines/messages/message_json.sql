-- needs: messages/message_type payments/utc_text
-- The body of a broker message and of a webhook.
create or replace function tekil.message_json(kind text, created_at timestamptz, sequence int, data text) returns text
    language sql stable parallel safe
    return '{"type":"' || tekil.message_type(kind) || '","timestamp":"' || tekil.utc_text(created_at)
        || '","sequence":' || sequence::text || ',"data":' || data || '}';
revoke all on function tekil.message_json(text, timestamptz, int, text) from public;
grant execute on function tekil.message_json(text, timestamptz, int, text) to tekil_engine;
