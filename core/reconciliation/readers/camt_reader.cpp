// ISO 20022 camt.052, .053 and .054, read as a stream by local names. A DTD is refused; nothing is fetched or expanded.
#include "core/reconciliation/readers/camt_message.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/text_lines.h"
#include "core/reconciliation/readers/raw_span.h"
#include "core/reconciliation/readers/reader.h"

#include <QXmlStreamReader>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kPiece = 16'384;
constexpr std::size_t kMostText = 65'536;
constexpr std::size_t kMostUnread = 1'048'576; // bytes without a token: one endless tag or text
constexpr std::size_t kMostDepth = 64;
constexpr std::size_t kMostDetails = 100'000;
constexpr std::size_t kMostDetailText = 8'388'608; // of one entry
constexpr std::size_t kMostNarrative = 4'096;
constexpr std::size_t kMostEntryBytes = 67'108'864;

class CamtReader : public Reader {
public:
    CamtReader(LineSink& sink, Proof& proof) : m_sink(sink), m_proof(proof) {}

    Result<void> read(std::string_view bytes) override;
    Result<void> finish() override;
    std::string dialect() const override { return m_version; }

private:
    Result<void> drain(bool pastRoot);
    Result<void> takeToken();
    Result<void> startElement();
    Result<void> startMessage(const std::string& name);
    Result<void> endElement();
    void takeLeaf(const std::string& name);
    void takeEntryLeaf();
    void takeDetailLeaf();
    void takeBalanceLeaf();
    void takeStatementLeaf();
    void takePages(const std::string& name);
    Result<void> endEntry();
    void endStatement();
    CamtAmount amount() const { return {m_text, m_currency}; }
    // The path below the element at that depth: "AmtDtls/TxAmt/Amt".
    std::string below(std::size_t depth) const;
    std::int64_t line() const { return m_xml.lineNumber(); }

    LineSink& m_sink;
    Proof& m_proof;
    QXmlStreamReader m_xml;
    RawSpan m_raw;
    std::vector<std::string> m_path;
    std::string m_text, m_currency, m_version, m_createdAt;
    std::size_t m_unread = 0, m_before = 0, m_detailText = 0;
    std::optional<CamtStatement> m_statement;
    std::optional<CamtEntry> m_entry;
    std::optional<CamtDetail> m_detail;
    std::optional<CamtBalance> m_balance;
    std::size_t m_documentDepth = 0, m_messageDepth = 0, m_entryDepth = 0, m_detailDepth = 0, m_balanceDepth = 0;
    std::int64_t m_records = 0, m_statements = 0;
    bool m_isProvisional = false, m_hasBalances = false, m_done = false;
    bool m_isRootClosed = false;
    std::string m_container; // Stmt, Ntfctn, Rpt
};

Result<void> CamtReader::read(std::string_view bytes)
{
    while (!bytes.empty()) {
        const std::string_view piece = bytes.substr(0, kPiece);
        bytes.remove_prefix(piece.size());
        m_raw.add(piece);
        m_xml.addData(QByteArray(piece.data(), static_cast<qsizetype>(piece.size())));
        m_unread += piece.size();
        m_before += m_container.empty() ? piece.size() : 0;
        if (auto drained = drain(m_unread > kMostUnread); !drained)
            return drained;
        if (m_unread > kMostUnread)
            return refusedAt(line(), reason("xml_token_too_large"));
        if (m_before > kMostUnread)
            return refusedAt(line(), reason("camt_no_message"));
    }
    return {};
}

// Qt ends the document wherever a block ends after the root element, so the bytes after it are parsed in one go.
Result<void> CamtReader::drain(bool pastRoot)
{
    while (!m_xml.atEnd() && (pastRoot || !m_isRootClosed)) {
        m_xml.readNext();
        if (m_xml.tokenType() == QXmlStreamReader::Invalid)
            break;
        m_unread = 0;
        if (auto taken = takeToken(); !taken)
            return taken;
        m_raw.advance(m_xml.characterOffset());
        if (m_raw.held() > kMostEntryBytes)
            return refusedAt(line(), reason("camt_entry_too_large"));
    }
    if (m_xml.hasError() && m_xml.error() != QXmlStreamReader::PrematureEndOfDocumentError)
        return refusedAt(line(), reason("xml_invalid", m_xml.errorString().toStdString()));
    return {};
}

Result<void> CamtReader::takeToken()
{
    switch (m_xml.tokenType()) {
    case QXmlStreamReader::DTD: return refusedAt(line(), reason("xml_dtd"));
    case QXmlStreamReader::EntityReference: return refusedAt(line(), reason("xml_entity"));
    case QXmlStreamReader::StartDocument: {
        const std::string encoding = m_xml.documentEncoding().toString().toLower().toStdString();
        const bool two = encoding == "utf-16" || encoding == "utf-16le" || encoding == "utf-16be";
        const bool wide = encoding.empty() || encoding == "utf-8" || encoding == "us-ascii";
        // Where its bytes are not counted as its characters, a line's bytes could not be told.
        if (!two && !wide && !charsetOf(encoding))
            return refusedAt(line(), reason("xml_encoding", encoding.substr(0, 40)));
        m_raw.setWidth(two ? ByteWidth::Two : wide ? ByteWidth::Utf8 : ByteWidth::One);
        return {};
    }
    case QXmlStreamReader::StartElement: return startElement();
    case QXmlStreamReader::EndElement: return endElement();
    case QXmlStreamReader::Characters: {
        const std::string text = m_xml.text().toString().toStdString();
        if (m_text.size() + text.size() > kMostText)
            return refusedAt(line(), reason("xml_text_too_large"));
        m_text += text;
        return {};
    }
    case QXmlStreamReader::EndDocument: m_done = true; return {};
    default: return {};
    }
}

Result<void> CamtReader::startMessage(const std::string& name)
{
    if (name == "BkToCstmrStmt")
        m_container = "Stmt";
    else if (name == "BkToCstmrDbtCdtNtfctn")
        m_container = "Ntfctn";
    else if (name == "BkToCstmrAcctRpt")
        m_container = "Rpt";
    else
        return refusedAt(line(), reason("camt_unsupported", name.substr(0, 60)));
    m_isProvisional = m_container == "Rpt";
    m_hasBalances = m_container == "Stmt";
    const std::string space = m_xml.namespaceUri().toString().toStdString();
    const std::size_t at = space.find("camt.");
    const std::string family = m_isProvisional ? "camt.052" : m_hasBalances ? "camt.053" : "camt.054";
    m_version = at == std::string::npos ? family + " without a namespace" : space.substr(at, 32);
    if (at != std::string::npos && !m_version.starts_with(family))
        return refusedAt(line(), reason("camt_namespace", m_version, family));
    return {};
}

Result<void> CamtReader::startElement()
{
    const std::string name = m_xml.name().toString().toStdString();
    m_text.clear();
    if (m_path.size() >= kMostDepth)
        return refusedAt(line(), reason("xml_too_deep", 64));
    m_path.push_back(name);
    // A Document may stand in an envelope, beside its application header.
    if (name == "Document" && m_documentDepth == 0)
        m_documentDepth = m_path.size();
    const bool inDocument = m_documentDepth > 0 && m_path.size() == m_documentDepth + 1;
    if (m_container.empty() && (name.starts_with("BkToCstmr") || inDocument)) {
        m_messageDepth = m_path.size();
        return startMessage(name);
    }
    const auto currency = m_xml.attributes().value(QLatin1String("Ccy"));
    if (!currency.isEmpty())
        m_currency = currency.toString().left(8).toStdString();
    if (name == m_container && !m_statement && m_path.size() == m_messageDepth + 1) {
        m_statement = CamtStatement{};
        m_statement->physicalLine = line();
        m_statement->createdAt = m_createdAt;
        ++m_statements;
    } else if (name == "Ntry" && m_statement && !m_entry && m_path[m_path.size() - 2] == m_container) {
        m_raw.mark();
        m_entry = CamtEntry{};
        m_entry->physicalLine = line();
        m_entryDepth = m_path.size();
        m_detailText = 0;
    } else if (name == "TxDtls" && m_entry && !m_detail) {
        m_detail = CamtDetail{};
        m_detailDepth = m_path.size();
    } else if (name == "Bal" && m_statement && !m_entry && !m_balance) {
        m_balance = CamtBalance{};
        m_balance->physicalLine = line();
        m_balanceDepth = m_path.size();
    } else if (name == "TxsSummry" && m_statement && !m_entry) {
        m_statement->summaryLine = line();
    }
    return {};
}

std::string CamtReader::below(std::size_t depth) const
{
    std::string out;
    for (std::size_t i = depth; i < m_path.size(); ++i)
        out += (out.empty() ? "" : "/") + m_path[i];
    return out;
}

void CamtReader::takeDetailLeaf()
{
    const std::string at = below(m_detailDepth);
    CamtDetail& detail = *m_detail;
    const std::string reference = m_text == "NOTPROVIDED" ? "" : m_text;
    if (at == "Refs/EndToEndId")
        detail.refs.endToEnd = reference;
    else if (at.starts_with("Chrgs/"))
        detail.charges.take(at, amount());
    else if (at == "Refs/TxId" || (at == "Refs/InstrId" && detail.refs.provider.empty()))
        detail.refs.provider = reference;
    else if (at == "Refs/AcctSvcrRef")
        detail.refs.bank = reference;
    else if (at == "Amt")
        detail.amount = amount();
    else if (at == "AmtDtls/TxAmt/Amt")
        detail.transaction = amount();
    else if (at == "CdtDbtInd")
        detail.direction = m_text;
    else if (at == "RmtInf/Strd/CdtrRefInf/Ref")
        detail.refs.merchant = reference;
    else if (at == "RmtInf/Ustrd" && detail.remittance.size() < kMostNarrative)
        detail.remittance += (detail.remittance.empty() ? "" : "\n") + m_text.substr(0, kMostNarrative);
    else if ((at == "AddtlTxInf" || at == "RmtInf/Strd/AddtlRmtInf" || at == "Refs/InstrId" || at == "Refs/PmtInfId")
             && m_entry->moreText.size() < kMostNarrative)
        m_entry->moreText += " " + m_text;
    m_detailText += m_text.size();
}

void CamtReader::takeEntryLeaf()
{
    const std::string at = below(m_entryDepth);
    CamtEntry& entry = *m_entry;
    if (at == "Amt")
        entry.amount = amount();
    else if (at.starts_with("Chrgs/"))
        entry.charges.take(at, amount());
    else if (at == "CdtDbtInd")
        entry.direction = m_text;
    else if (at == "RvslInd")
        entry.isReversal = m_text == "true" || m_text == "1";
    else if (at == "Sts" || at == "Sts/Cd")
        entry.status = entry.status.empty() ? m_text : entry.status;
    else if (at == "BookgDt/Dt" || at == "BookgDt/DtTm")
        entry.bookingDate = m_text;
    else if (at == "ValDt/Dt" || at == "ValDt/DtTm")
        entry.valueDate = m_text;
    else if (at == "AcctSvcrRef")
        entry.refs.bank = m_text;
    else if (at == "NtryRef")
        entry.refs.original = m_text;
    else if (at == "BkTxCd/Domn/Cd" || at == "BkTxCd/Domn/Fmly/Cd" || at == "BkTxCd/Domn/Fmly/SubFmlyCd")
        entry.type += (entry.type.empty() ? "" : "/") + m_text.substr(0, 16);
    else if (at == "BkTxCd/Prtry/Cd" && entry.type.empty())
        entry.type = m_text.substr(0, 64);
    else if (at == "AddtlNtryInf")
        entry.narrative = m_text.substr(0, kMostNarrative);
}

void CamtReader::takeBalanceLeaf()
{
    const std::string at = below(m_balanceDepth);
    if (at == "Tp/CdOrPrtry/Cd" || at == "Tp/Cd")
        m_balance->code = m_text;
    else if (at == "Amt")
        m_balance->amount = amount();
    else if (at == "CdtDbtInd")
        m_balance->direction = m_text;
    else if (at == "Dt/Dt" || at == "Dt/DtTm")
        m_balance->date = m_text;
}

void CamtReader::takeStatementLeaf()
{
    const std::string at = below(m_messageDepth + 1);
    CamtStatement& statement = *m_statement;
    if (at == "Id")
        statement.id = m_text;
    else if (at == "CreDtTm")
        statement.createdAt = m_text;
    else if (at == "Acct/Id/IBAN" || (at == "Acct/Id/Othr/Id" && statement.account.empty()))
        statement.account = m_text.substr(0, 64);
    else if (at == "TxsSummry/TtlNtries/NbOfNtries")
        statement.all.count = m_text;
    else if (at == "TxsSummry/TtlNtries/Sum")
        statement.all.sum = m_text;
    else if (at == "TxsSummry/TtlCdtNtries/NbOfNtries")
        statement.credit.count = m_text;
    else if (at == "TxsSummry/TtlCdtNtries/Sum")
        statement.credit.sum = m_text;
    else if (at == "TxsSummry/TtlDbtNtries/NbOfNtries")
        statement.debit.count = m_text;
    else if (at == "TxsSummry/TtlDbtNtries/Sum")
        statement.debit.sum = m_text;
}

void CamtReader::takePages(const std::string& name)
{
    if (m_path.size() < 2 || (m_path[m_path.size() - 2] != "MsgPgntn" && m_path[m_path.size() - 2] != "StmtPgntn"))
        return;
    if ((name == "LastPgInd" && m_text == "false") || (name == "PgNb" && m_text != "1"))
        m_proof.partial(line(), reason("camt_one_page"));
}

void CamtReader::takeLeaf(const std::string& name)
{
    const std::size_t first = m_text.find_first_not_of(" \t\r\n");
    m_text.erase(0, first == std::string::npos ? m_text.size() : first);
    m_text.erase(m_text.find_last_not_of(" \t\r\n") + 1);
    takePages(name);
    if (m_detail)
        takeDetailLeaf();
    else if (m_entry)
        takeEntryLeaf();
    else if (m_balance)
        takeBalanceLeaf();
    else if (m_statement)
        takeStatementLeaf();
    else if (below(m_messageDepth) == "GrpHdr/CreDtTm")
        m_createdAt = m_text;
    if (name == "Amt")
        m_currency.clear();
}

Result<void> CamtReader::endElement()
{
    const std::string name = m_path.empty() ? std::string() : m_path.back();
    takeLeaf(name);
    if (m_detail && m_path.size() == m_detailDepth) {
        if (m_entry->details.size() >= kMostDetails || m_detailText > kMostDetailText)
            return refusedAt(line(), reason("camt_too_many_details"));
        m_entry->details.push_back(std::move(*m_detail));
        m_detail.reset();
    } else if (m_entry && m_path.size() == m_entryDepth) {
        if (auto ended = endEntry(); !ended)
            return ended;
    } else if (m_balance && m_path.size() == m_balanceDepth) {
        addCamtBalance(*m_statement, *m_balance, m_proof);
        m_balance.reset();
    } else if (m_statement && !m_entry && name == m_container && m_path.size() == m_messageDepth + 1) {
        endStatement();
    }
    // Told at the last tag: where the reader stands after it depends on how the bytes came.
    if (m_path.size() == 1 && m_container.empty())
        return refusedAt(line(), reason("camt_not_iso20022"));
    if (m_path.size() == 1 && m_statements == 0)
        return refusedAt(line(), reason("camt_element_missing", m_container));
    if (!m_path.empty())
        m_path.pop_back();
    m_isRootClosed = m_path.empty();
    m_text.clear();
    return {};
}

Result<void> CamtReader::endEntry()
{
    const CamtEntry entry = std::move(*m_entry);
    m_entry.reset();
    ++m_records;
    m_raw.advance(m_xml.characterOffset());
    std::string raw = m_raw.sinceMark();
    m_raw.drop();
    std::string skipped;
    auto line = camtLine(entry, m_isProvisional && !isOfClosedDay(m_statement.value(), entry), skipped);
    if (!line) {
        ++m_statement->unread;
        m_sink.rejected({m_records, entry.physicalLine, std::move(raw), reasonOf(line.error())});
        return {};
    }
    if (!skipped.empty()) {
        m_sink.skipped({m_records, entry.physicalLine, skipped});
        return {};
    }
    line->record = m_records;
    line->raw = std::move(raw);
    line->refs.acquirerMerchant = m_statement->account;
    CamtStatement::Sums& sums = m_statement->sums[std::string(line->gross->currency().code())];
    sums.balance.mark(*line, sums.opening, sums.moved);
    addCamtLine(*m_statement, *line, entry.direction == "DBIT", m_proof);
    m_proof.add(*line);
    m_sink.line(std::move(*line));
    return {};
}

void CamtReader::endStatement()
{
    proveCamt(*m_statement, m_hasBalances, m_proof);
    m_statement.reset();
}

Result<void> CamtReader::finish()
{
    if (auto drained = drain(true); !drained)
        return drained;
    if (!m_done)
        return refusedAt(line(), reason("xml_truncated"));
    m_proof.ended();
    m_proof.conclude(false);
    return {};
}

} // namespace

std::unique_ptr<Reader> makeCamtReader(LineSink& sink, Proof& proof)
{
    return std::make_unique<CamtReader>(sink, proof);
}

} // namespace tekil::reconciliation
