#include "tests/db/payments/parties.h"

#include "tests/db/payments/books.h"

namespace tekil::test {

std::int64_t insertProvider(db::Connection& owner, const NewProvider& provider)
{
    static constexpr sql::Statement kInsert{"test.insert_provider", R"(
        insert into tekil.provider (name, base_url, can_idempotent, can_inquiry, timeout_ms, key_window, inquiry_grace,
                                    not_found_final, kind)
        values ($1, nullif($2, ''), $3, $4, $5, make_interval(secs => $6::bigint / 1000.0),
                make_interval(secs => $7::bigint / 1000.0), $8, $9)
        returning provider_id)"};
    db::Params params;
    params.add(provider.name).add(provider.url).add(provider.canIdempotent).add(provider.canInquiry);
    params.add(provider.timeout.count()).add(provider.keyWindow.count()).add(provider.inquiryGrace.count());
    params.add(provider.notFoundFinal).add(provider.kind);
    return must(owner.run(kInsert, params)).int64(0, 0);
}

std::int64_t insertMerchant(db::Connection& owner, const NewMerchant& merchant)
{
    static constexpr sql::Statement kInsert{"test.insert_merchant", R"(
        with added as (
            insert into tekil.merchant (name, api_key_hash, default_account_id, default_provider_id)
            select $1, sha256(uuid_send(gen_random_uuid())), nullif($2::bigint, 0), v.provider_id
              from tekil.provider v where v.name = $3
            returning merchant_id, default_account_id),
        granted as (
            insert into tekil.merchant_account (merchant_id, account_id)
            select merchant_id, default_account_id from added where default_account_id is not null)
        select merchant_id from added)"};
    db::Params params;
    params.add(merchant.name).add(merchant.defaultAccountId).add(merchant.provider);
    return must(owner.run(kInsert, params)).int64(0, 0);
}

} // namespace tekil::test
