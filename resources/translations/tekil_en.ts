<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>AccountWords</name>
    <message numerus="yes">
        <source>%n active, %1</source>
        <comment>reservations and their sum</comment>
        <translation>
            <numerusform>%n active, %1</numerusform>
            <numerusform>%n active, %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n ended lately</source>
        <comment>reservations</comment>
        <translation>
            <numerusform>%n ended lately</numerusform>
            <numerusform>%n ended lately</numerusform>
        </translation>
    </message>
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
        <source>Needs %n deciders; another person follows</source>
        <translation>
            <numerusform>Needs %n decider</numerusform>
            <numerusform>Needs %n deciders; another person follows</numerusform>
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
        <source>%1 asked for %n within a day</source>
        <translation>
            <numerusform>%1 asked for %n within a day</numerusform>
            <numerusform>%1 asked for %n within a day</numerusform>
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
        <source>%n cases to look at</source>
        <translation>
            <numerusform>%n case to look at</numerusform>
            <numerusform>%n cases to look at</numerusform>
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
</context>
<context>
    <name>DeskStanding</name>
    <message numerus="yes">
        <source>sent %n times</source>
        <translation>
            <numerusform>sent once</numerusform>
            <numerusform>sent %n times</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>asked %n times</source>
        <translation>
            <numerusform>asked once</numerusform>
            <numerusform>asked %n times</numerusform>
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
    <name>FileWords</name>
    <message numerus="yes">
        <source>unknown payments complete</source>
        <translation>
            <numerusform>unknown payment completes</numerusform>
            <numerusform>unknown payments complete</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>unknown payments fail as not charged</source>
        <translation>
            <numerusform>unknown payment fails as not charged</numerusform>
            <numerusform>unknown payments fail as not charged</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>unknown refunds complete</source>
        <translation>
            <numerusform>unknown refund completes</numerusform>
            <numerusform>unknown refunds complete</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>wait: something is still under way</source>
        <translation>
            <numerusform>waits: something is still under way</numerusform>
            <numerusform>wait: something is still under way</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>are asked for at the provider first</source>
        <translation>
            <numerusform>is asked for at the provider first</numerusform>
            <numerusform>are asked for at the provider first</numerusform>
        </translation>
    </message>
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
</context>
<context>
    <name>Overview</name>
    <message numerus="yes">
        <source>%n payments</source>
        <translation>
            <numerusform>%n payment</numerusform>
            <numerusform>%n payments</numerusform>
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
        <source>It takes no new payments; %n are still on their way.</source>
        <translation>
            <numerusform>It takes no new payments; %n is still on its way.</numerusform>
            <numerusform>It takes no new payments; %n are still on their way.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Recovering %n payments after an unclean end.</source>
        <translation>
            <numerusform>Recovering %n payment after an unclean end.</numerusform>
            <numerusform>Recovering %n payments after an unclean end.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>UnknownWork</name>
    <message numerus="yes">
        <source>%n taken.</source>
        <translation>
            <numerusform>%n taken.</numerusform>
            <numerusform>%n taken.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n given back.</source>
        <translation>
            <numerusform>%n given back.</numerusform>
            <numerusform>%n given back.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n handed over.</source>
        <translation>
            <numerusform>%n handed over.</numerusform>
            <numerusform>%n handed over.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The note stands at %n payments.</source>
        <translation>
            <numerusform>The note stands at %n payment.</numerusform>
            <numerusform>The note stands at %n payments.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n are asked about next.</source>
        <translation>
            <numerusform>%n is asked about next.</numerusform>
            <numerusform>%n are asked about next.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n queued since %1: no engine runs that asks providers.</source>
        <translation>
            <numerusform>%n queued since %1: no engine runs that asks providers.</numerusform>
            <numerusform>%n queued since %1: no engine runs that asks providers.</numerusform>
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
        <source>%n answered</source>
        <comment>alarms</comment>
        <translation>
            <numerusform>%n answered</numerusform>
            <numerusform>%n answered</numerusform>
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
        <source>%n payments are on their way.</source>
        <translation>
            <numerusform>%n payment is on its way.</numerusform>
            <numerusform>%n payments are on their way.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n requests came in the last minute.</source>
        <translation>
            <numerusform>%n request came in the last minute.</numerusform>
            <numerusform>%n requests came in the last minute.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::FindResults</name>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>%n found</numerusform>
            <numerusform>%n found</numerusform>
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
        <source>Dismiss, %n more</source>
        <translation>
            <numerusform>Dismiss, %n more</numerusform>
            <numerusform>Dismiss, %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::Rail</name>
    <message numerus="yes">
        <source>%1, %n waiting</source>
        <translation>
            <numerusform>%1, %n waiting</numerusform>
            <numerusform>%1, %n waiting</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::RecordTable</name>
    <message numerus="yes">
        <source>%n new, show</source>
        <comment>rows that arrived above</comment>
        <translation>
            <numerusform>%n new, show</numerusform>
            <numerusform>%n new, show</numerusform>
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
    <name>tekil::ui::Timeline</name>
    <message numerus="yes">
        <source>%1 idle, %n events folded</source>
        <comment>how long, how many</comment>
        <translation>
            <numerusform>%1 idle, %n event folded</numerusform>
            <numerusform>%1 idle, %n events folded</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::ApprovalsPage</name>
    <message numerus="yes">
        <source>The last %n, newest first.</source>
        <translation>
            <numerusform>The last one.</numerusform>
            <numerusform>The last %n, newest first.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n for you</source>
        <translation>
            <numerusform>%n for you</numerusform>
            <numerusform>%n for you</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n wait</source>
        <translation>
            <numerusform>%n waits</numerusform>
            <numerusform>%n wait</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of yours</source>
        <translation>
            <numerusform>%n of yours</numerusform>
            <numerusform>%n of yours</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::actions::RequestDialog</name>
    <message numerus="yes">
        <source>%1 has %n decimals.</source>
        <translation>
            <numerusform>%1 has %n decimal.</numerusform>
            <numerusform>%1 has %n decimals.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has %n decimals; write %2 if that is what you mean.</source>
        <translation>
            <numerusform>%1 has %n decimal; write %2 if that is what you mean.</numerusform>
            <numerusform>%1 has %n decimals; write %2 if that is what you mean.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::ledger::EntrySource</name>
    <message numerus="yes">
        <source>%n accounts</source>
        <translation>
            <numerusform>%n account</numerusform>
            <numerusform>%n accounts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::EngineList</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n more</numerusform>
            <numerusform>%n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::overview::OverviewPage</name>
    <message numerus="yes">
        <source>%n engines run</source>
        <translation>
            <numerusform>%n engine runs</numerusform>
            <numerusform>%n engines run</numerusform>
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
</context>
<context>
    <name>tekil::ui::reconciliation::CasesPanel</name>
    <message numerus="yes">
        <source>%n cases, exact</source>
        <translation>
            <numerusform>%n case, exact</numerusform>
            <numerusform>%n cases, exact</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::FilesPanel</name>
    <message numerus="yes">
        <source>%n files, exact</source>
        <translation>
            <numerusform>%n file, exact</numerusform>
            <numerusform>%n files, exact</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ImportPanel</name>
    <message numerus="yes">
        <source>%n more to come</source>
        <translation>
            <numerusform>%n more to come</numerusform>
            <numerusform>%n more to come</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Import %n lines</source>
        <translation>
            <numerusform>Import %n line</numerusform>
            <numerusform>Import %n lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::PayoutsPanel</name>
    <message numerus="yes">
        <source>%n payouts, exact</source>
        <translation>
            <numerusform>%n payout, exact</numerusform>
            <numerusform>%n payouts, exact</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProfilesPanel</name>
    <message numerus="yes">
        <source>%n profiles</source>
        <translation>
            <numerusform>%n profile</numerusform>
            <numerusform>%n profiles</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ProposalsPanel</name>
    <message numerus="yes">
        <source>%n proposals</source>
        <translation>
            <numerusform>%n proposal</numerusform>
            <numerusform>%n proposals</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::reconciliation::ReconciliationPage</name>
    <message numerus="yes">
        <source>Drop to import %n files</source>
        <translation>
            <numerusform>Drop to import %n file</numerusform>
            <numerusform>Drop to import %n files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n cases wait</source>
        <translation>
            <numerusform>%n case waits</numerusform>
            <numerusform>%n cases wait</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::CauseList</name>
    <message numerus="yes">
        <source>%n payments, one cause</source>
        <translation>
            <numerusform>%n payment, one cause</numerusform>
            <numerusform>%n payments, one cause</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n payments, each needs its own look</source>
        <translation>
            <numerusform>%n payment, it needs its own look</numerusform>
            <numerusform>%n payments, each needs its own look</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::PaymentsPanel</name>
    <message numerus="yes">
        <source>%n of one cause</source>
        <translation>
            <numerusform>%n of one cause</numerusform>
            <numerusform>%n of one cause</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n selected</source>
        <translation>
            <numerusform>%n selected</numerusform>
            <numerusform>%n selected</numerusform>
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
        <source>%n payments, exact</source>
        <translation>
            <numerusform>%n payment, exact</numerusform>
            <numerusform>%n payments, exact</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::RiskLine</name>
    <message numerus="yes">
        <source>%1: %n payments, %2</source>
        <translation>
            <numerusform>%1: %n payment, %2</numerusform>
            <numerusform>%1: %n payments, %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>tekil::ui::recovery::UnknownPage</name>
    <message numerus="yes">
        <source>%n payments wait for proof</source>
        <translation>
            <numerusform>%n payment waits for proof</numerusform>
            <numerusform>%n payments wait for proof</numerusform>
        </translation>
    </message>
</context>
</TS>
