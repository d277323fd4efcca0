// What each source writes, and how its shipped profile or reader takes it.
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/table_summary.h"

#include <QTest>

using namespace tekil::test;

namespace {

const std::string kPayPal
    = "CH,Transaction ID,Transaction Event Code,Transaction Completion Date,Transaction Debit or Credit,Gross "
      "Transaction Amount,Gross Transaction Currency,Fee Debit or Credit,Fee Amount,Transactional Status\n";
const std::string kCheckout = "Type,Payment ID,Holding Currency,Payout ID,Gross In Holding Currency,Deduction In "
                              "Holding Currency,Net In Holding Currency\n";
const std::string kAdyen = "Psp Reference,Creation Date,TimeZone,Type,Gross Currency,Gross Debit (GC),Gross Credit "
                           "(GC),Net Currency,Net Debit (NC),Net Credit (NC),Batch Number\n";
const std::string kBankPos = "İşlem Tarihi;Hesaba Geçiş Tarihi;İşlem Tipi;Onay Kodu;Brüt Tutar;Komisyon;Net Tutar\n";

} // namespace

class SourcesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void providers_data();
    void providers() { compareSummary(); }
    void banks_data();
    void banks() { compareSummary(); }
};

void SourcesTest::providers_data()
{
    addSummaryColumns();
    summaryRow("PayPal writes hundredths of yen",
               kPayPal
                   + "SB,A,T0006,,CR,500000,JPY,DR,20000,S\n"
                     "FF\n",
               "paypal-stl unproved; 1 sale; JPY 5000 200 4800");
    summaryRow("PayPal: own purchase, its refund, withheld tax",
               kPayPal
                   + "SB,A,T0003,,DR,900,EUR,,,S\n"
                     "SB,B,T1107,,CR,900,EUR,,,S\n"
                     "SB,C,T2302,,DR,100,EUR,,,S\n"
                     "FF\n",
               "paypal-stl unproved; 3 adjustment; EUR -1.00 0.00 -1.00");
    summaryRow("PayPal: denied and pending",
               kPayPal
                   + "SB,A,T0006,,CR,900,EUR,,,D\n"
                     "SB,B,T0006,,CR,100,EUR,,,P\n"
                     "FF\n",
               "paypal-stl unproved; 1 sale; 1 provisional; EUR 1.00 0.00 1.00");
    summaryRow("PayPal: a reversed sale, and a count with a denied row",
               kPayPal
                   + "SB,A,T0006,,CR,900,EUR,,,V\n"
                     "SB,B,T0006,,CR,100,EUR,,,D\n"
                     "RF,2\n"
                     "RC,2\n"
                     "FF\n",
               "paypal-stl proved; 1 sale; EUR 9.00 0.00 9.00; not checked: the figures of record \"RF\"");
    summaryRow("Checkout.com: costs without a gross amount",
               kCheckout
                   + "Charge,p1,EUR,B,10,-1,9\n"
                     "Charge,p2,EUR,B,0,-0.1,-0.1\n"
                     "New Cost,p3,EUR,B,0,-0.2,-0.2\n"
                     "Merchant Payout,,EUR,B,0,-0.5,-0.5\n",
               "checkout-breakdown unproved; 3 fee; 1 sale; EUR 10.00 1.80 8.20");
    summaryRow("Checkout.com: net is summed before rounding",
               kCheckout
                   + "Charge,p1,EUR,B,1,-0.004,0.996\n"
                     "Charge,p2,EUR,B,1,-0.004,0.996\n"
                     "Charge,p3,EUR,B,1,-0.004,0.996\n",
               "checkout-breakdown unproved; 3 sale; EUR 3.00 0.00 2.99");
    summaryRow("Checkout.com: an unknown type with money", kCheckout + "Novelty,p1,EUR,B,10,-1,9\n",
               "refused: line 2: column \"Type\": the type \"Novelty\" is not in the profile");
    summaryRow("Adyen: costs and zones",
               kAdyen
                   + "P,2026-03-05 10:00:00,JST,Settled,EUR,,5,EUR,,5,7\n"
                     ",2026-03-05 10:00:00,GMT+03:00,SettleCost,,,,EUR,1,,7\n"
                     ",2026-03-05 10:00:00,eest,MerchantPayout,,,,EUR,4,,7\n",
               "adyen-settlement proved; 1 fee; 1 payout; 1 sale; EUR 5.00 0.00 4.00");
    summaryRow("Stripe: no column for the charge",
               "balance_transaction_id,created,currency,gross,net,reporting_category\n"
               "txn_1,2026-03-05,eur,5,5,charge\n",
               "refused: line 1: no column identifies the charges; export the file again with one of the columns "
               "\"payment_intent_id\" or \"charge_id\" or \"source_id\", \"payment_metadata[operation_id]\", "
               "\"payment_metadata[order_id]\"");
    summaryRow("Stripe: categories",
               "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id\n"
               "t1,2026-03-05,eur,-5,0,-5,financing_paydown,\n"
               "t2,2026-03-05,eur,2,0,2,payout_minimum_balance_release,\n",
               "stripe-balance unproved; 1 adjustment; 1 reserve; EUR -3.00 0.00 -3.00");
    summaryRow("Stripe: payouts",
               "payout_id,effective_at,currency,gross,reporting_category,payout_status\n"
               "po_1,2026-03-05,eur,50,payout,paid\n"
               "po_2,2026-03-05,eur,7,payout,failed\n",
               "stripe-payouts unproved; 1 payout; EUR -50.00 0.00 0.00");
    summaryRow("iyzico: SFTP",
               "transactionDate,transactionType,paymentId,paidPrice\n"
               "2026-03-05,auth,1,10\n"
               "2026-03-05,preauth,2,20\n"
               "2026-03-05,refund,1,4\n",
               "iyzico-sftp unproved; 1 refund; 1 sale; TRY 6.00 0.00 6.00");
    summaryRow("iyzico: a hold and its cancellation, by phase",
               "transactionDate,transactionType,paymentPhase,paymentId,paidPrice\n"
               "2026-03-05,PAYMENT,POST_AUTH,1,10\n"
               "2026-03-05,PAYMENT,PRE_AUTH,2,20\n"
               "2026-03-05,CANCEL,PRE_AUTH,2,20\n"
               "2026-03-05,REFUND,,1,4\n",
               "iyzico-sftp unproved; 1 refund; 1 sale; TRY 6.00 0.00 6.00");
    summaryRow("Garanti: fee and penalty",
               "UYENO;TERMINAL;ISLEMTIPI;BURUT;NET\n"
               "1;2;PUCRT;0,00;-5,00\n"
               "1;2;PNLT;-2,00;-2,00\n",
               "garanti-pos unproved; 1 adjustment; 1 fee; TRY -2.00 0.00 -7.00");
    summaryRow("Vakıfbank: padded numbers",
               kBankPos + "05/03/2026;06/03/2026;TKS;1;+0000100.50;+0000002.00;+0000098.50\n",
               "vakifbank-pos unproved; 1 sale; TRY 100.50 2.00 98.50");
    summaryRow("the same header with other words", kBankPos + "05.03.2026;06.03.2026;İade;1;-100,00;-2,00;-98,00\n",
               "tr-pos unproved; 1 refund; TRY -100.00 -2.00 -98.00");
}

void SourcesTest::banks_data()
{
    addSummaryColumns();
    summaryRow("one amount and a letter",
               "Tarih;Tutar;B/A;Bakiye\n"
               "05.03.2026;10,00;A;10,00\n"
               "05.03.2026;4,00;B;6,00\n",
               "tr-account-signed proved; 2 entry; TRY 6.00 0.00 6.00");
    summaryRow("debits with a minus, and dashes",
               "Buchungstag;Soll;Haben;Währung\n"
               "05.03.2026;-4,00;-;EUR\n"
               "05.03.2026;-;10,00;EUR\n",
               "statement-two-columns unproved; 2 entry; EUR 6.00 0.00 6.00");
    summaryRow("camt: charges of version .02",
               "<Document><BkToCstmrStmt><Stmt>\n"
               "<Ntry><Amt Ccy=\"EUR\">98.</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>\n"
               "<Chrgs><Amt Ccy=\"EUR\">1.50</Amt></Chrgs><Chrgs><Amt Ccy=\"EUR\">.50</Amt></Chrgs>\n"
               "</Ntry>\n"
               "</Stmt></BkToCstmrStmt></Document>",
               "iso20022 unproved; 1 entry; EUR 98.00 2.00 98.00");
    summaryRow("camt: charges of an entry include those of its details",
               "<Document><BkToCstmrStmt><Stmt>\n"
               "<Ntry><Amt Ccy=\"EUR\">98</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>\n"
               "<Chrgs><Rcrd><Amt Ccy=\"EUR\">3</Amt></Rcrd>\n"
               "<Rcrd><Amt Ccy=\"EUR\">1</Amt><CdtDbtInd>CRDT</CdtDbtInd></Rcrd></Chrgs>\n"
               "<NtryDtls><TxDtls><Chrgs><Amt Ccy=\"EUR\">2</Amt></Chrgs></TxDtls></NtryDtls>\n"
               "</Ntry>\n"
               "</Stmt></BkToCstmrStmt></Document>",
               "iso20022 unproved; 1 entry; EUR 98.00 2.00 98.00");
    summaryRow("camt: a debit of zero",
               "<Document><BkToCstmrStmt><Stmt><TxsSummry>\n"
               "<TtlDbtNtries><NbOfNtries>1</NbOfNtries></TtlDbtNtries></TxsSummry>\n"
               "<Ntry><Amt Ccy=\"EUR\">0</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts>\n"
               "</Ntry>\n"
               "</Stmt></BkToCstmrStmt></Document>",
               "iso20022 proved; 1 entry; EUR 0.00 0.00 0.00");
    summaryRow("MT940: a creation time and no type code",
               ":20:A\n"
               ":25:1\n"
               ":13D:2603052200+0100\n"
               ":60F:C260305EUR10,\n"
               ":61:260305C5,N   NONREF\n"
               ":62F:C260305EUR15,\n",
               "mt940 proved; 1 entry; EUR 5.00 0.00 5.00");
    summaryRow("BAI2: all records in one line",
               "01,B,S,260305,2200,1,,,2/ 02,S,B,1,260305,,USD,2/ 03,7,USD,,,,/ 16,142,500,Z,,,/\n"
               "16,975,100,Z,,,A/B/ 49,600,4/ 98,600,1,6/ 99,600,1,8/\n",
               "bai2 proved; 2 entry; USD 4.00 0.00 4.00");
}

TEKIL_TEST(SourcesTest)
#include "sources_test.moc"
