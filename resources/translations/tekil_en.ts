<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>AccountWords</name>
    <message numerus="yes">
        <source>%1 entries</source>
        <translation>
            <numerusform>%1 entry</numerusform>
            <numerusform>%1 entries</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ActionWords</name>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n byte</numerusform>
            <numerusform>%n bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other requests for this payment</source>
        <translation>
            <numerusform>%n other request for this payment</numerusform>
            <numerusform>%n other requests for this payment</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 made %n requests in 24 hours</source>
        <translation>
            <numerusform>%1 made %n request in 24 hours</numerusform>
            <numerusform>%1 made %n requests in 24 hours</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n payouts</source>
        <translation>
            <numerusform>%n payout</numerusform>
            <numerusform>%n payouts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Alarms</name>
    <message numerus="yes">
        <source>%n critical cases</source>
        <translation>
            <numerusform>%n critical case</numerusform>
            <numerusform>%n critical cases</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n findings</source>
        <translation>
            <numerusform>%n finding</numerusform>
            <numerusform>%n findings</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n payment</numerusform>
            <numerusform>%n payments</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n cases to review</source>
        <translation>
            <numerusform>%n case to review</numerusform>
            <numerusform>%n cases to review</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n authorizations of %1 expire soon</source>
        <comment>a merchant</comment>
        <translation>
            <numerusform>%n authorization of %1 expires soon</numerusform>
            <numerusform>%n authorizations of %1 expire soon</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BulkItems</name>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n payment</numerusform>
            <numerusform>%n payments</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n operations</source>
        <translation>
            <numerusform>%1 of %n operation</numerusform>
            <numerusform>%1 of %n operations</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n payments</source>
        <translation>
            <numerusform>%1 of %n payment</numerusform>
            <numerusform>%1 of %n payments</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n operations</source>
        <translation>
            <numerusform>%n operation</numerusform>
            <numerusform>%n operations</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>DeskStanding</name>
    <message numerus="yes">
        <source>%n attempts</source>
        <translation>
            <numerusform>%n attempt</numerusform>
            <numerusform>%n attempts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n status inquiries</source>
        <translation>
            <numerusform>%n status inquiry</numerusform>
            <numerusform>%n status inquiries</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EffectView</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EntryList</name>
    <message numerus="yes">
        <source>%n accounts</source>
        <translation>
            <numerusform>%n account</numerusform>
            <numerusform>%n accounts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>FileWords</name>
    <message numerus="yes">
        <source>cases: %1</source>
        <comment>of which kind</comment>
        <translation>
            <numerusform>case: %1</numerusform>
            <numerusform>cases: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n line</numerusform>
            <numerusform>%n lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Unknown payments are completed</source>
        <translation>
            <numerusform>Unknown payments are completed</numerusform>
            <numerusform>Unknown payments are completed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Unknown payments fail as not charged</source>
        <translation>
            <numerusform>Unknown payments fail as not charged</numerusform>
            <numerusform>Unknown payments fail as not charged</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Unknown refunds are completed</source>
        <translation>
            <numerusform>Unknown refunds are completed</numerusform>
            <numerusform>Unknown refunds are completed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>deferred: a call is still in flight</source>
        <translation>
            <numerusform>deferred: a call is still in flight</numerusform>
            <numerusform>deferred: a call is still in flight</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>get a status inquiry first</source>
        <translation>
            <numerusform>get a status inquiry first</numerusform>
            <numerusform>get a status inquiry first</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>PaymentWords</name>
    <message numerus="yes">
        <source>%n further events are not shown</source>
        <translation>
            <numerusform>%n further event is not shown</numerusform>
            <numerusform>%n further events are not shown</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProblemText</name>
    <message numerus="yes">
        <source>%n webhooks were not delivered</source>
        <translation>
            <numerusform>%n webhook was not delivered</numerusform>
            <numerusform>%n webhooks were not delivered</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n messages were not delivered</source>
        <translation>
            <numerusform>%n message was not delivered</numerusform>
            <numerusform>%n messages were not delivered</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Unknown refunds</source>
        <translation>
            <numerusform>%n Unknown refund</numerusform>
            <numerusform>%n Unknown refunds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Unknown withdrawals</source>
        <translation>
            <numerusform>%n Unknown withdrawal</numerusform>
            <numerusform>%n Unknown withdrawals</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n payments without a response</source>
        <translation>
            <numerusform>%n payment without a response</numerusform>
            <numerusform>%n payments without a response</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Unknown payments</source>
        <translation>
            <numerusform>%n Unknown payment</numerusform>
            <numerusform>%n Unknown payments</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ProposalWords</name>
    <message numerus="yes">
        <source>%n payouts</source>
        <translation>
            <numerusform>%n payout</numerusform>
            <numerusform>%n payouts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Standing</name>
    <message numerus="yes">
        <source>It accepts no new payments; %n are still in flight.</source>
        <translation>
            <numerusform>It accepts no new payments; %n is still in flight.</numerusform>
            <numerusform>It accepts no new payments; %n are still in flight.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Recovering %n payments after an unclean shutdown.</source>
        <translation>
            <numerusform>Recovering %n payment after an unclean shutdown.</numerusform>
            <numerusform>Recovering %n payments after an unclean shutdown.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>UnknownWork</name>
    <message numerus="yes">
        <source>%n assigned to you.</source>
        <translation>
            <numerusform>%n assigned to you.</numerusform>
            <numerusform>%n assigned to you.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unassigned.</source>
        <translation>
            <numerusform>%n unassigned.</numerusform>
            <numerusform>%n unassigned.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n reassigned.</source>
        <translation>
            <numerusform>%n reassigned.</numerusform>
            <numerusform>%n reassigned.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n queued since %1: no running engine has the recovery role.</source>
        <translation>
            <numerusform>%n queued since %1: no running engine has the recovery role.</numerusform>
            <numerusform>%n queued since %1: no running engine has the recovery role.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n status inquiries queued.</source>
        <translation>
            <numerusform>%n status inquiry queued.</numerusform>
            <numerusform>%n status inquiries queued.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Note added to %n items.</source>
        <translation>
            <numerusform>Note added to %n item.</numerusform>
            <numerusform>Note added to %n items.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n dismissed.</source>
        <translation>
            <numerusform>%n dismissed.</numerusform>
            <numerusform>%n dismissed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::AlarmStrip</name>
    <message numerus="yes">
        <source>%n more</source>
        <comment>alarms</comment>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n acknowledged or snoozed</source>
        <comment>alarms</comment>
        <translation>
            <numerusform>%n acknowledged or snoozed</numerusform>
            <numerusform>%n acknowledged or snoozed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::CountTabs</name>
    <message numerus="yes">
        <source>%1, %n</source>
        <comment>a tab&apos;s word and how many</comment>
        <translation>
            <numerusform>%1, %n</numerusform>
            <numerusform>%1, %n</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::Desk</name>
    <message numerus="yes">
        <source>%n payments are in flight.</source>
        <translation>
            <numerusform>%n payment is in flight.</numerusform>
            <numerusform>%n payments are in flight.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n requests were received in the last minute.</source>
        <translation>
            <numerusform>%n request was received in the last minute.</numerusform>
            <numerusform>%n requests were received in the last minute.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::FindResults</name>
    <message numerus="yes">
        <source>%n results</source>
        <translation>
            <numerusform>%n result</numerusform>
            <numerusform>%n results</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::MainWindow</name>
    <message numerus="yes">
        <source>After %n minutes</source>
        <comment>lock</comment>
        <translation>
            <numerusform>After %n minutes</numerusform>
            <numerusform>After %n minutes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::NewsBand</name>
    <message numerus="yes">
        <source>Dismiss (%n more)</source>
        <translation>
            <numerusform>Dismiss (%n more)</numerusform>
            <numerusform>Dismiss (%n more)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::Rail</name>
    <message numerus="yes">
        <source>%1, %n pending</source>
        <translation>
            <numerusform>%1, %n pending</numerusform>
            <numerusform>%1, %n pending</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordTable</name>
    <message numerus="yes">
        <source>Show %n new</source>
        <comment>rows that arrived above</comment>
        <translation>
            <numerusform>Show %n new</numerusform>
            <numerusform>Show %n new</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::ShelveDialog</name>
    <message numerus="yes">
        <source>%n minutes</source>
        <translation>
            <numerusform>%n minute</numerusform>
            <numerusform>%n minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hours</source>
        <translation>
            <numerusform>%n hour</numerusform>
            <numerusform>%n hours</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::ApprovalsPage</name>
    <message numerus="yes">
        <source>Latest %n, newest first.</source>
        <translation>
            <numerusform>Latest request.</numerusform>
            <numerusform>Latest %n, newest first.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n to approve</source>
        <translation>
            <numerusform>%n to approve</numerusform>
            <numerusform>%n to approve</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n pending</source>
        <translation>
            <numerusform>%n pending</numerusform>
            <numerusform>%n pending</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of yours open</source>
        <translation>
            <numerusform>%n of yours open</numerusform>
            <numerusform>%n of yours open</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::RequestDialog</name>
    <message numerus="yes">
        <source>%1 has %n decimal places.</source>
        <translation>
            <numerusform>%1 has %n decimal place.</numerusform>
            <numerusform>%1 has %n decimal places.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has %n decimal places. Did you mean %2?</source>
        <translation>
            <numerusform>%1 has %n decimal place. Did you mean %2?</numerusform>
            <numerusform>%1 has %n decimal places. Did you mean %2?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::inbox::CauseList</name>
    <message numerus="yes">
        <source>%n operations</source>
        <translation>
            <numerusform>%n operation</numerusform>
            <numerusform>%n operations</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n to review individually</source>
        <translation>
            <numerusform>%n to review individually</numerusform>
            <numerusform>%n to review individually</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::inbox::InboxPage</name>
    <message numerus="yes">
        <source>%n items wait for others.</source>
        <translation>
            <numerusform>%n item waits for others.</numerusform>
            <numerusform>%n items wait for others.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::inbox::UnknownPage</name>
    <message numerus="yes">
        <source>%n with the same cause</source>
        <translation>
            <numerusform>%n with the same cause</numerusform>
            <numerusform>%n with the same cause</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::messages::MessageDetail</name>
    <message numerus="yes">
        <source>Resend %n messages</source>
        <translation>
            <numerusform>Resend %n message</numerusform>
            <numerusform>Resend %n messages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::payments::PaymentsPage</name>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n payment</numerusform>
            <numerusform>%n payments</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n refused requests</source>
        <translation>
            <numerusform>%n refused request</numerusform>
            <numerusform>%n refused requests</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ImportPanel</name>
    <message numerus="yes">
        <source>Import %n lines</source>
        <translation>
            <numerusform>Import %n line</numerusform>
            <numerusform>Import %n lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more files queued</source>
        <translation>
            <numerusform>%n more file queued</numerusform>
            <numerusform>%n more files queued</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Drop to import %n files</source>
        <translation>
            <numerusform>Drop to import %n file</numerusform>
            <numerusform>Drop to import %n files</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::WorkPage</name>
    <message numerus="yes">
        <source>%n selected</source>
        <translation>
            <numerusform>%n selected</numerusform>
            <numerusform>%n selected</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n items</source>
        <translation>
            <numerusform>%n item</numerusform>
            <numerusform>%n items</numerusform>
        </translation>
    </message>
</context>
</TS>
