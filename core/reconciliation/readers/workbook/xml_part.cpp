#include "core/reconciliation/readers/workbook/xml_part.h"

#include "core/reconciliation/readers/common/reasons.h"

#include <QIODevice>
#include <QXmlStreamReader>

#include <charconv>

namespace tekil::reconciliation {

namespace {

// QXmlStreamReader holds a whole tag, text or comment in memory.
constexpr std::size_t kMostTokenBytes = 1'048'576;
constexpr int kMostDepth = 64;

QLatin1StringView latin1(std::string_view text)
{
    return QLatin1StringView(text.data(), static_cast<qsizetype>(text.size()));
}

} // namespace

class XmlPart::Stream : public QIODevice {
public:
    Stream(XmlPart& part, std::unique_ptr<ByteSource> source) : m_part(part), m_source(std::move(source))
    {
        QIODevice::open(QIODevice::ReadOnly | QIODevice::Unbuffered);
        xml.setDevice(this);
    }
    bool isSequential() const override { return true; }

    QXmlStreamReader xml;
    std::size_t tokenBytes = 0;

protected:
    qint64 readData(char* target, qint64 size) override
    {
        if (tokenBytes > kMostTokenBytes)
            m_part.failAsDamaged(reason("xml_token_too_large"));
        if (m_part.failed())
            return -1;
        const auto got = m_source->read(std::span(target, static_cast<std::size_t>(size)));
        if (!got) {
            m_part.m_error = got.error();
            return -1;
        }
        tokenBytes += *got;
        return static_cast<qint64>(*got);
    }
    qint64 writeData(const char* /*bytes*/, qint64 /*size*/) override { return -1; }

private:
    XmlPart& m_part;
    std::unique_ptr<ByteSource> m_source;
};

XmlPart::XmlPart(std::string name, std::unique_ptr<ByteSource> source)
    : m_name(std::move(name)), m_stream(std::make_unique<Stream>(*this, std::move(source)))
{
}

XmlPart::~XmlPart() = default;

bool XmlPart::advance()
{
    QXmlStreamReader& xml = m_stream->xml;
    if (failed() || xml.isEndDocument())
        return false;
    m_stream->tokenBytes = 0;
    xml.readNext();
    if (xml.isDTD())
        fail(reason("workbook_dtd", m_name));
    else if (xml.hasError())
        failAsDamaged(reason("xml_invalid", xml.errorString().left(200).toStdString()));
    else if (xml.isEndElement())
        --m_depth;
    else if (xml.isStartElement() && ++m_depth > kMostDepth)
        failAsDamaged(reason("xml_too_deep", kMostDepth));
    return !failed();
}

bool XmlPart::nextChild(int parent)
{
    while (m_depth >= parent && advance())
        if (m_depth == parent + 1 && m_stream->xml.isStartElement())
            return true;
    return false;
}

bool XmlPart::is(std::string_view name) const
{
    return m_stream->xml.name() == latin1(name);
}

std::string XmlPart::attribute(std::string_view name) const
{
    const QXmlStreamAttributes attributes = m_stream->xml.attributes();
    for (const QXmlStreamAttribute& each : attributes)
        if (each.name() == latin1(name))
            return each.value().toUtf8().toStdString();
    return {};
}

std::string XmlPart::text()
{
    const int own = m_depth;
    std::string text;
    while (m_depth >= own && advance()) {
        if (m_stream->xml.isCharacters())
            text += m_stream->xml.text().toUtf8().toStdString();
        if (text.size() > kMostTokenBytes)
            failAsDamaged(reason("xml_token_too_large"));
    }
    return text;
}

void XmlPart::fail(Reason why)
{
    if (!m_error)
        m_error = failure(ErrorCode::Refused, std::move(why));
}

void XmlPart::failAsDamaged(const Reason& why)
{
    fail(reason("workbook_damaged", m_name, why));
}

Result<void> XmlPart::finish()
{
    while (advance()) {}
    return m_error ? Result<void>(*m_error) : Result<void>();
}

std::optional<std::uint32_t> readIndex(std::string_view text)
{
    std::uint32_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

} // namespace tekil::reconciliation
