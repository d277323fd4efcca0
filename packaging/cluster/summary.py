"""Describes the running example: as JSON members for scripts, and as a text with commands to try."""
import os
from typing import Any

from cell import Cell
from cluster import Cluster
from settings import ENGINES, HERE, NODES

HEAD = """
The cluster is ready.

  Merchant API   {api}
  HAProxy        {haproxyStatus}
  RabbitMQ       {rabbitmq} (login subscriber, password {subscriberPassword})
"""
CELL_HEAD = """
=== Cell {name} ===

"""
OLD_KEY = """\
  Older API key  {apiKey} (no prefix, so it goes to this default cell)
"""
CELL = """\
  API key        {apiKey}
  Bank's ledger  {bank}/ledger
  Files          {folder} (configuration, NAME.log and NAME.pid)

Send a payment:
  curl -i {api}/payments -H 'Authorization: Bearer {apiKey}' \\
    -H 'Content-Type: application/json' -H 'Idempotency-Key: order-1' \\
    -d '{{"invoiceId": 1, "amount": "10.00", "currency": "TRY"}}'

Open the console, and sign in as operations1 or finance1 with an empty password. --standby is optional:
  {console} --connect '{consoleDsn}' \\
    --standby '{consoleDsn}'

Check the ledger:
  {tekild} verify --dsn '{ownerDsn}'

Move the primary:
  patronictl -c {folder}/node1/patroni.yml switchover --force

Replace an engine without a failed request. The last argument is the new program:
  {here}/replace-engine --socket {haproxySocket} {backend}/engine1 -- \\
    {here}/restart-engine {folder}/engine1 {tekild}

Kill an engine, and restart every process that has ended:
  kill -KILL "$(cat {folder}/engine1.pid)"
  kill -USR1 {pid}
"""


def describe_cell(cell: Cell) -> dict[str, Any]:
    values = cell.values
    return {"apiKey": cell.api_keys[-1], "bank": f"http://{values['bank']}", "backend": f"cell_{cell.name}",
            "vhost": values["vhost"], "consoleDsn": cell.dsn("operations1"), "ownerDsn": cell.dsn("tekil_owner"),
            "nodes": {f"node{n}": {"patroni": f"http://{values[f'patroni{n}']}", "postgres": values[f"postgres{n}"]}
                      for n in NODES},
            "engines": {f"engine{n}": f"http://{values[f'engine_admin{n}']}" for n in ENGINES},
            "folder": str(cell.folder)}


def describe(cluster: Cluster) -> dict[str, Any]:
    """The top level repeats the default cell's members, with the API key that has no prefix."""
    values, default = cluster.values, cluster.cells[0]
    return describe_cell(default) | {
        "api": f"http://{values['api']}", "apiKey": default.api_keys[0],
        "haproxyStatus": f"http://{values['haproxy_status']}", "haproxySocket": f"{cluster.folder}/haproxy/admin.sock",
        "rabbitmq": f"http://{values['rabbitmq_management']}", "subscriberPassword": values["subscriber_password"],
        "console": cluster.programs["tekil"], "tekild": cluster.programs["tekild"],
        "postgresPrograms": values["postgres_programs"], "pid": os.getpid(),
        "defaultCell": default.name, "cells": {cell.name: describe_cell(cell) for cell in cluster.cells}}


def as_text(facts: dict[str, Any]) -> str:
    text = HEAD.format(**facts)
    for name, cell in facts["cells"].items():
        if len(facts["cells"]) > 1:
            text += CELL_HEAD.format(name=name, **facts)
            text += OLD_KEY.format(**facts) if name == facts["defaultCell"] else ""
        text += CELL.format(here=HERE, **(facts | cell))
    return text + "\nPress Ctrl+C to stop."
