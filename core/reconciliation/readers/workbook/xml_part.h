// Walks one XML part of a workbook as a stream, with bounded memory. The first error ends the walk.
#pragma once

#include "core/base/reason.h"
#include "core/reconciliation/readers/common/container.h"

#include <optional>

namespace tekil::reconciliation {

class XmlPart {
public:
    XmlPart(std::string name, std::unique_ptr<ByteSource> source);
    ~XmlPart();
    XmlPart(const XmlPart&) = delete;
    XmlPart& operator=(const XmlPart&) = delete;

    // Enters the next child of the open element at depth `parent` (0: the document), and skips the rest of the
    // previous child. False when that element ends, or after an error.
    bool nextChild(int parent);
    int depth() const { return m_depth; }

    // Names are compared without their namespace, which differs between strict and transitional OOXML.
    bool is(std::string_view name) const;
    std::string attribute(std::string_view name) const; // empty if absent
    // Reads the current element to its end.
    std::string text();

    void fail(Reason why);
    void failAsDamaged(const Reason& why);
    bool failed() const { return m_error.has_value(); }
    // Reads the rest, so that the part's checksum is verified, and returns the first error.
    Result<void> finish();

private:
    class Stream;
    bool advance();

    std::string m_name;
    std::optional<Error> m_error;
    std::unique_ptr<Stream> m_stream;
    int m_depth = 0;
};

// A decimal index or count without a sign.
std::optional<std::uint32_t> readIndex(std::string_view text);

} // namespace tekil::reconciliation
