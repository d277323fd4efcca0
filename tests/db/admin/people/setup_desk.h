// Setup changes on a seeded database, as operators and as the owner.
#pragma once

#include "tests/db/admin/people/action_desk.h"

namespace tekil::test {

struct Change {
    std::string kind, object, fields;
    std::string secret = "null", amount = "null";
};

class SetupDesk : public ActionDesk {
public:
    using ActionDesk::ActionDesk;

    Said change(const std::string& who, const Change& c, const Uuid& id = Uuid::next());
    std::string asOwner(const Change& c) const;
    QByteArray seenBy(const std::string& who, const Change& c);
    std::string collectionAccount() const;
    std::string approveAndRun(const Said& request);
    std::string setting(const std::string& noun, const std::string& id, const std::string& name) const;
    std::string everything() const;
    static std::string verifier();
};

std::string problemOf(const Said& said);

} // namespace tekil::test
