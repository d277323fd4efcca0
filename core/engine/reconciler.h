// The role "reconcile": goes on with what follows from settlement files, whoever imported them and was killed
// meanwhile. On a lane of its own, in small batches, nicer than payments; several engines at once share the work.
#pragma once

#include "core/base/uuid.h"
#include "core/http/loop.h"
#include "core/payments/pipeline.h"

#include <atomic>
#include <functional>
#include <string>

namespace tekil::engine {

class Reconciler {
public:
    struct Options {
        std::string dsn;
        Uuid instance;
        int niceness = 0;
        std::function<bool()> mayWork; // false while this engine stands still, as after lost commits
    };
    Reconciler(http::Loop& loop, Options options);

    void start() { look(); }
    void hold() { m_stopped = true; } // begins nothing more
    void stop();                      // the loop has ended before

private:
    void look();
    Result<void> applyOnce(db::Connection& connection);

    http::Loop& m_loop;
    const Options m_options;
    std::atomic<bool> m_stopped = false;
    payments::Lane<payments::Chore> m_lane; // last: it uses all of the above
};

} // namespace tekil::engine
