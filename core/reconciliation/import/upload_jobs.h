// Does what people asked for with settlement files that they brought: surveys, previews and imports, one at a time.
// A job is held by a lease, so that another engine takes it where this one was killed; an import and its job's end are
// one transaction, so that none happens twice.
#pragma once

#include "core/base/uuid.h"
#include "core/db/connection.h"
#include "core/reconciliation/import/settlement_import.h"

#include <chrono>
#include <mutex>
#include <optional>
#include <string>

namespace tekil::reconciliation {

class UploadJobs {
public:
    struct Options {
        std::string dsn;
        Uuid instance;
        std::chrono::milliseconds lease{30'000};
        std::chrono::milliseconds beat{400}; // how often progress is told, and a person's cancel heard
    };
    explicit UploadJobs(Options options) : m_options(std::move(options)) {}

    // Does the job that has waited longest, to its end. False: none waits.
    Result<bool> doNext();
    // Reads the profiles that people wrote lately, and says of each whether it can be used.
    Result<void> judge();
    // Lets go of uploads that nobody goes on with, and of old surveys and drafts.
    Result<void> letGo();
    // Begins nothing more; what runs is taken back and left to another engine. From any thread.
    void stop();

private:
    enum class Halt : std::uint8_t { None, Cancelled, Stopped, Lost };
    struct Job {
        Uuid id;
        std::int64_t epoch = 0;
        bool imports = false, surveys = false;
        Uuid upload;
        std::string name;
        std::int64_t bytes = 0, begunUs = 0;
        std::string provider, profile, by;
        std::int64_t tries = 0; // this one included
        std::string sheet;
        int headerRow = 0;
        std::string draft;
    };
    struct Outcome {
        std::optional<std::string> result, refusal;
        std::optional<std::int64_t> fileId = {};
        std::optional<std::string> refusalJson = {}; // as reasonJson()
    };
    struct Standing {
        std::string phase = "fetching";
        std::int64_t doneBytes = 0;
        std::optional<std::int64_t> totalBytes;
    };

    Result<void> connect();
    Result<std::optional<Job>> take();
    Result<Outcome> work(const Job& job);
    Result<Outcome> previewOrImport(const Job& job, int fd);
    static Outcome outcomeOf(const ImportReport& report, bool imports);
    static db::Params endOf(db::Params params, const Outcome& outcome);
    Result<void> fetch(const Job& job, int fd);
    Result<void> beat(const Job& job);
    Halt listen(const Job& job, const Standing& standing);
    bool goesOn(Standing standing);
    Result<void> conclude(const Job& job, const Result<Outcome>& outcome);
    Result<void> giveBack(const Job& job, std::chrono::milliseconds pause, bool isBlameless);

    const Options m_options;
    std::optional<db::Connection> m_desk; // takes jobs, tells of them and ends them
    std::mutex m_mutex; // of all below
    std::optional<db::Connection> m_importer; // of the job that runs
    Standing m_standing;
    Halt m_halt = Halt::None;
    bool m_isStopping = false;
};

} // namespace tekil::reconciliation
