"""Causes one fault in a cell under load, and prints its outage."""
import os
import time

from report import check, note
from web import wait_for


def play(name, fault, cell, load, moves_primary, before_repair=lambda: None):
    """Waits until payments flow again, and then repairs the cell."""
    load.wait_until_steady()
    old_primary = cell.primary()
    begin = time.monotonic()
    fault()
    load.wait_until_steady()
    end = time.monotonic()
    load_average = os.getloadavg()[0]
    if moves_primary:
        check(f"{name}: another node is the primary", {cell.primary()} & {old_primary})
    before_repair()
    cell.restart_ended()

    affected = load.started_between(begin - 1, end)
    wait_for("the interrupted payments to end", lambda: all(payment.ended_at for payment in affected))
    repeated = sum(len(payment.statuses) > 1 for payment in affected)
    check(f"{name}: payments were interrupted", [] if repeated else ["none was repeated"])
    slowest = max(payment.ended_at - payment.started_at for payment in affected)
    failed = sum(not payment.is_completed for payment in affected)
    note(f"{name}: outage {load.longest_gap(begin, end):.1f} s, slowest payment {slowest:.1f} s, "
         f"{repeated} repeated, {failed} failed, load average {load_average:.1f}")
