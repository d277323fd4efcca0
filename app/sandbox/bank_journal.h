// A simulated bank's books on disk, so that it remembers after it has ended what it took up before. One JSON object a
// line, written as a request is taken up and again when its state changes; what a kill cut off is dropped.
#pragma once

#include "app/sandbox/bank_books.h"
#include "core/base/result.h"

#include <filesystem>
#include <fstream>

namespace tekil::sandbox {

class BankJournal {
public:
    // Enters into `books`, which are empty, what the file tells, and goes on writing there; a file that is missing is
    // made, readable by its owner alone. IoFailed; RequestInvalid, naming the line: it is no such file.
    static Result<BankJournal> open(const std::filesystem::path& file, BankBooks& books);

    void write(const BankEntry& entry);

private:
    explicit BankJournal(std::ofstream out) : m_out(std::move(out)) {}

    std::ofstream m_out;
};

} // namespace tekil::sandbox
