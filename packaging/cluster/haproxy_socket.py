"""Reads and changes the state of HAProxy's servers through its runtime socket."""
import csv
import socket
from dataclasses import dataclass

from processes import Failure


@dataclass
class Server:
    status: str  # UP, DOWN, DRAIN or MAINT. While checks disagree with it, a count follows: "UP 1/2".
    open_requests: int


class HaproxySocket:
    def __init__(self, path: str) -> None:
        self.path = path

    def send(self, command: str) -> str:
        try:
            with socket.socket(socket.AF_UNIX) as connection:
                connection.settimeout(30)
                connection.connect(self.path)
                connection.sendall(f"{command}\n".encode())
                with connection.makefile() as response:
                    return response.read().strip()
        except OSError as error:
            raise Failure(f"cannot use HAProxy's runtime socket {self.path}: {error}") from error

    def servers(self) -> dict[str, Server]:
        """By BACKEND/SERVER."""
        return {f"{row['# pxname']}/{row['svname']}": Server(row["status"], int(row["scur"]) + int(row["qcur"]))
                for row in csv.DictReader(self.send("show stat -1 4 -1").splitlines())}

    def set_server(self, name: str, setting: str) -> None:
        if refusal := self.send(f"set server {name} {setting}"):
            raise Failure(f"HAProxy refused 'set server {name} {setting}': {refusal}")
