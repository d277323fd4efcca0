"""What must hold in a cell after a load: no payment is lost or doubled, in any of the places that record it."""
import collections
import json
import subprocess

from load import AMOUNT_MINOR, RATE
from report import check, note
from web import request, wait_for


def differences(found, expected):
    found, expected = collections.Counter(found), collections.Counter(expected)
    return [("missing", x) for x in expected - found] + [("surplus", x) for x in found - expected]


def check_responses(load):
    payments = load.payments
    statuses = collections.Counter(status for payment in payments for status in payment.statuses)
    note(f"{len(payments)} payments at {RATE} a second; responses: {dict(sorted(statuses.items()))}")
    check("every payment ends in 201 or 402", (p for p in payments if p.statuses[-1] not in (201, 402)))
    check("no response is a 500", (p for p in payments if 500 in p.statuses))
    check("each key has one operation", (p for p in payments if len(p.operations) != 1))
    check("each key replays its response", (p for p in payments if load.send(p) != (p.statuses[-1], p.body)))


def check_money(cell, load, tekild):
    acknowledged = {json.loads(p.body)["operationId"]: p.key for p in load.payments if p.is_completed}
    completed = cell.sql("select operation_id from tekil.payment where status = 'Completed'")
    check("the database has exactly the acknowledged payments", differences(completed, list(acknowledged)))

    charges = json.loads(request("GET", f"{cell.facts['bank']}/ledger")[1])["charges"]
    check("the bank charged each of them once, and nothing else",
          differences((charge["operationId"] for charge in charges), list(acknowledged)))

    debits = cell.sql("""select t.operation_id, -e.amount_minor
                              from tekil.ledger_transaction t join tekil.ledger_entry e using (transaction_id)
                             where t.kind <> 'funding' and e.amount_minor < 0""")
    check("the ledger debits each of them once, and nothing else",
          differences(debits, (f"{operation}|{AMOUNT_MINOR}" for operation in acknowledged)))

    check("no engine had to restore lost commits",
          cell.sql("select case_id from tekil.reconciliation_case where kind = 'commits_lost'"))
    check("withdrawals and refunds are not paused", cell.sql("select since from tekil.outgoing_pause"))

    verify = subprocess.run([tekild, "verify", "--dsn", cell.facts["ownerDsn"]],
                            capture_output=True, text=True, timeout=180)
    check("tekild verify is clean", [verify.stdout + verify.stderr] if verify.returncode else [])


def check_messages(cell, load):
    wait_for("an empty outbox", lambda: not cell.sql("select 1 from tekil.outbox_message limit 1"))
    received = set()
    while messages := cell.take_messages():
        received |= {(message["type"], message["data"]["operationId"]) for message in messages}
    expected = {("payment.completed" if p.is_completed else "payment.failed", operation)
                for p in load.payments for operation in p.operations}
    check("RabbitMQ has the final message of every payment", expected - received)
    check("RabbitMQ has no message about another payment", {m[1] for m in received} - {m[1] for m in expected})


def check_payments(cell, load, tekild=None):
    """The load must have finished. tekild is the program that verifies, by default the example's own."""
    check_responses(load)
    check_money(cell, load, tekild or cell.facts["tekild"])
    check_messages(cell, load)


def check_undisturbed(load):
    check("every request got 201 on its first try", (p for p in load.payments if p.statuses != [201]))
    note(f"slowest payment {max(p.ended_at - p.started_at for p in load.payments):.1f} s")
