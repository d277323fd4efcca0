"""Measures Tekil beside a hand-written Node service and plain SQL, on one PostgreSQL and one simulated bank."""
import argparse
import signal
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from services import (Load, Service, apply_load, batched_sql_rate, create_peer_database, plain_sql_rate,
                      require_stored, run_bank, run_node, run_tekil, verify_tekil)
from testbed import Failure, Testbed, open_testbed

ENGINE_WARM_UP_SECONDS = 2
PAUSE_SECONDS = 1


class Options(argparse.Namespace):
    runs: int
    seconds: int
    connections: list[int]
    directory: Path
    profile: bool


@dataclass(frozen=True)
class Run:
    tekil: dict[int, Load]  # by number of connections
    node: dict[int, Load]
    plain_sql_rate: float
    batched_sql_rate: float


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def parse_options() -> Options:
    parser = argparse.ArgumentParser(prog="tests/peers/run", description=__doc__,
                                     formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--runs", type=positive, default=3, help="runs, each on a new cluster")
    parser.add_argument("--seconds", type=positive, default=12, help="length of each load")
    parser.add_argument("--connections", type=positive, nargs="+", default=[1, 32, 512], help="levels of load")
    parser.add_argument("--directory", type=Path, default="/var/tmp", help="a directory on the disk to measure")
    parser.add_argument("--profile", action="store_true",
                        help="run Tekil alone once, and print the cost of each statement and table")
    return parser.parse_args(namespace=Options())


def print_loads(name: str, connections: int, loads: list[Load]) -> None:
    print(f"{name:5} {connections:4} connections {median(load.rate for load in loads):6.0f}/s"
          f"  p50 {median(load.p50_ms for load in loads):7.1f} ms"
          f"  p99 {median(load.p99_ms for load in loads):7.1f} ms"
          f"  WAL {median(load.wal_bytes_per_payment for load in loads):6.0f} B"
          f"  refused {median(load.refused for load in loads):.0f}", flush=True)


def measure(testbed: Testbed, service: Service, options: Options) -> dict[int, Load]:
    loads = {}
    for connections in options.connections:
        loads[connections] = apply_load(testbed, service, connections, options.seconds)
        print_loads(service.name, connections, [loads[connections]])
        time.sleep(PAUSE_SECONDS)
    require_stored(testbed, service, sum(load.payments for load in loads.values()))
    return loads


def compare_once(options: Options) -> Run:
    with open_testbed(options.directory) as testbed, run_bank(testbed) as bank:
        with run_tekil(testbed, bank) as service:
            time.sleep(ENGINE_WARM_UP_SECONDS)
            tekil = measure(testbed, service, options)
        verify_tekil(testbed)
        create_peer_database(testbed)
        with run_node(testbed, bank) as service:
            node = measure(testbed, service, options)
        length = f"--time={options.seconds}"
        return Run(tekil, node, plain_sql_rate(testbed, length), batched_sql_rate(testbed, length))


def profile(options: Options) -> None:
    with open_testbed(options.directory, profile=True) as testbed, run_bank(testbed) as bank:
        with run_tekil(testbed, bank) as service:
            testbed.sql("tekil", "CREATE EXTENSION pg_stat_statements SCHEMA public")
            time.sleep(ENGINE_WARM_UP_SECONDS)
            testbed.sql("tekil", "SELECT pg_stat_statements_reset()")
            measure(testbed, service, options)
        # The engine's connections have reported all their table statistics only after they close.
        print(testbed.sql_file("tekil", "tekil_profile.sql"))
        verify_tekil(testbed)


def best_rate(loads: dict[int, Load]) -> float:
    return max(load.rate for load in loads.values())


def print_summary(runs: list[Run]) -> None:
    print(f"\nMedians of {len(runs)} run(s)")
    for connections in runs[0].tekil:
        print_loads("Tekil", connections, [run.tekil[connections] for run in runs])
        print_loads("Node", connections, [run.node[connections] for run in runs])
    peers = {
        "the Node service's": [best_rate(run.node) for run in runs],
        "plain SQL": [run.plain_sql_rate for run in runs],
        "batched SQL": [run.batched_sql_rate for run in runs],
    }
    for name, rates in peers.items():
        ratios = [best_rate(run.tekil) / rate for run, rate in zip(runs, rates)]
        print(f"Tekil's best rate / {name} ({median(rates):.0f}/s): "
              f"{median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})")


def main() -> None:
    options = parse_options()
    if options.profile:
        profile(options)
        return
    runs = []
    for number in range(1, options.runs + 1):
        print(f"Run {number} of {options.runs}", flush=True)
        runs.append(compare_once(options))
    print_summary(runs)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # unwinds, which stops the servers
    try:
        main()
    except (Failure, OSError) as error:
        sys.exit(f"peers: {error}")
    except KeyboardInterrupt:
        sys.exit("peers: interrupted")
