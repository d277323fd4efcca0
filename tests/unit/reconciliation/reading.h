// What the tests of readers share: bytes in, everything that came out of them.
#pragma once

#include "core/reconciliation/readers/common/file_reading.h"
#include "core/reconciliation/readers/common/sniff.h"
#include "tests/support/paths.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <fstream>
#include <sstream>

namespace tekil::test {

// Bytes as a file without a name.
class MemoryFile {
public:
    explicit MemoryFile(std::string_view bytes) : m_fd(memfd_create("settlement", MFD_CLOEXEC))
    {
        for (std::size_t at = 0; at < bytes.size();) {
            const ssize_t wrote = write(m_fd, bytes.data() + at, bytes.size() - at);
            if (wrote <= 0)
                break;
            at += static_cast<std::size_t>(wrote);
        }
    }
    ~MemoryFile() { close(m_fd); }
    MemoryFile(const MemoryFile&) = delete;
    MemoryFile& operator=(const MemoryFile&) = delete;
    int fd() const { return m_fd; }

private:
    int m_fd;
};

inline std::string bytesOf(const std::string& path)
{
    std::ifstream file(path, std::ios::binary);
    std::ostringstream text;
    text << file.rdbuf();
    return text.str();
}

inline std::string settlementFile(const std::string& name)
{
    return bytesOf(sourceDirectory() + "/tests/data/settlement/" + name);
}

struct Kept {
    std::vector<reconciliation::SettlementLine> lines;
    std::vector<reconciliation::SkippedRecord> skips;
    std::vector<reconciliation::RejectedRecord> rejects;
};

class Keeping : public reconciliation::LineSink {
public:
    explicit Keeping(Kept& kept) : m_kept(kept) {}
    void line(reconciliation::SettlementLine line) override { m_kept.lines.push_back(std::move(line)); }
    void skipped(reconciliation::SkippedRecord record) override { m_kept.skips.push_back(std::move(record)); }
    void rejected(reconciliation::RejectedRecord record) override { m_kept.rejects.push_back(std::move(record)); }

private:
    Kept& m_kept;
};

struct Reading {
    Kept kept;
    std::string refusal; // of the file, else empty
    reconciliation::ProofState proof = reconciliation::ProofState::Unproved;
    reconciliation::Completeness completeness = reconciliation::Completeness::Unknown;
    std::vector<reconciliation::Finding> findings;
};

inline void readIn(Reading& out, std::string_view bytes, const reconciliation::Profile& profile, std::size_t piece)
{
    reconciliation::Proof proof(profile.roundingMinor);
    Keeping keeping(out.kept);
    const auto reader = makeReader(profile, keeping, proof);
    Result<void> done;
    while (done && !bytes.empty()) {
        done = reader->read(bytes.substr(0, piece));
        bytes.remove_prefix(std::min(piece, bytes.size()));
    }
    if (done)
        done = reader->finish();
    out.refusal = done ? "" : done.error().detail;
    out.proof = proof.state();
    out.completeness = proof.completeness();
    out.findings = proof.findings();
}

} // namespace tekil::test
