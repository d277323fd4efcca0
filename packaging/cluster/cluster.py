"""Brings the example up in one folder: its cells, and the HAProxy and RabbitMQ that they share."""
from collections.abc import Callable
from pathlib import Path

from cell import Cell
from probes import listens, responds
from processes import Service, Services, stop_orphaned_postgres
from settings import CELLS, HOST, NODES, cell_values, free_ports, shared_values
from templates import complete, make_folder


class Cluster:
    def __init__(self, folder: Path, programs: dict[str, str], cell_count: int) -> None:
        self.folder, self.programs = folder, programs
        self.services = Services(folder)
        ports = free_ports()
        self.values = shared_values(programs, ports)
        # The default cell's files are in the folder itself, and every other cell has a subfolder with the same layout.
        self.cells = [Cell(folder if name == CELLS[0] else folder / name, programs,
                           self.values | cell_values(name, ports)) for name in CELLS[:cell_count]]

    def start_rabbitmq(self) -> None:
        port = self.values["epmd_port"]
        self.services.start_tier([Service(make_folder(self.folder / "epmd", self.values),
                                          [self.programs["epmd"], "-address", HOST, "-port", port])])
        folder = make_folder(self.folder / "rabbitmq", self.values, "rabbitmq.conf")
        for cell in self.cells:
            complete("rabbitmq-definitions.json", cell.values, folder / "definitions" / f"{cell.name}.json")
        (folder / "plugins").write_text("[rabbitmq_management].\n")
        options = {"NODENAME": "tekil@localhost", "DIST_PORT": self.values["erlang_port"], "LOGS": "-",
                   "CONF_ENV_FILE": "/dev/null", "ADVANCED_CONFIG_FILE": f"{folder}/advanced.config",
                   "CONFIG_FILE": f"{folder}/rabbitmq.conf", "ENABLED_PLUGINS_FILE": f"{folder}/plugins",
                   "LOG_BASE": f"{folder}/log", "MNESIA_BASE": f"{folder}/data", "PID_FILE": f"{folder}/erlang.pid",
                   "SERVER_ADDITIONAL_ERL_ARGS": "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"}
        environment = {f"RABBITMQ_{name}": value for name, value in options.items()} | {"ERL_EPMD_PORT": port}
        environment["RUNNING_UNDER_SYSTEMD"] = "true"  # The script then becomes the server, instead of its parent.
        self.services.start_tier([Service(folder, [self.programs["rabbitmq-server"]], environment=environment)])

    def start_in_cells(self, prepare: Callable[[Cell], list[Service]]) -> None:
        self.services.start_tier(service for cell in self.cells for service in prepare(cell))

    def wait_for_cells(self, is_ready: Callable[[Cell], bool], goal: str) -> None:
        self.services.wait_until(lambda: all(map(is_ready, self.cells)), goal)

    def create_databases(self) -> None:
        """The default cell starts as a deployment without cells, so its first API key has no prefix."""
        default, *others = self.cells
        default.create_database()
        default.add_demo_merchant()
        if others:
            default.name_database()
            default.add_api_key()
        for cell in others:
            cell.create_database()
            cell.name_database()
            cell.add_demo_merchant()

    def start_haproxy(self) -> None:
        folder = make_folder(self.folder / "haproxy", self.values, "haproxy.cfg")
        for cell in self.cells:
            complete("haproxy-cell.cfg", cell.values, folder / "cells" / f"{cell.name}.cfg")
        self.services.start_tier([Service(folder, [self.programs["haproxy"], "-f", "haproxy.cfg", "-f", "cells"])])
        self.services.wait_until(lambda: responds(self.values["api"], "/openapi.json"), "HAProxy")

    def start(self) -> None:
        """Returns once payments can be sent."""
        self.start_rabbitmq()
        self.services.start_tier(cell.prepare_bank() for cell in self.cells)
        self.start_in_cells(Cell.prepare_etcd)
        self.wait_for_cells(Cell.has_etcd, "etcd")
        self.start_in_cells(Cell.prepare_nodes)
        self.wait_for_cells(Cell.has_nodes, "a primary and two standbys")
        self.create_databases()
        self.wait_for_cells(Cell.has_replayed_setup, "the standbys to catch up")
        self.services.wait_until(lambda: listens(self.values["rabbitmq_port"]), "RabbitMQ")
        self.start_in_cells(Cell.prepare_engines)
        self.wait_for_cells(Cell.has_engines, "the engines")
        self.start_haproxy()

    def stop(self) -> None:
        self.services.stop()
        for cell in self.cells:
            for n in NODES:
                stop_orphaned_postgres(cell.folder / f"node{n}" / "data")
