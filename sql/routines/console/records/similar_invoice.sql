-- needs: console/version customers/customer_of customers/customer_payments
-- The invoice of another charge to a payment's customer that has the same amount and is less than a day apart, or null. It is the finding
-- `similar` of console.customer_findings for one payment, where neither charge has been returned in full.
create function console.similar_invoice(id uuid) returns text
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    own tekil.payment;
    charged bigint;
    c tekil.customer;
begin
    select * into own from tekil.payment p where p.operation_id = id and p.status = 'Completed';
    charged := coalesce(own.captured_minor, own.amount_minor);
    if not found or own.refunded_minor + own.charged_back_minor >= charged then
        return null;
    end if;
    c := tekil.customer_of('payment/' || id);
    return (select o.invoice_id
              from tekil.customer_payments(c, own.created_at - interval '24 hours', own.created_at + interval '24 hours') p
             cross join lateral (select (p.paid).*) o
             where c.customer_id is not null and o.operation_id <> id and o.status = 'Completed' and o.currency = own.currency
               and coalesce(o.captured_minor, o.amount_minor) = charged and o.refunded_minor + o.charged_back_minor < charged
             order by abs(extract(epoch from o.created_at - own.created_at)) limit 1);
end
$$;
revoke all on function console.similar_invoice(uuid) from public;
grant execute on function console.similar_invoice(uuid) to tekil_support, tekil_auditor, tekil_admin;
