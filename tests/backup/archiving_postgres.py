"""A live cluster with the shipped archive settings. As on Debian, its configuration is outside its data directory."""
import os
import secrets
import shutil
import subprocess
from pathlib import Path

from postgres import SYSTEM_USER, Postgres

SHIPPED = Path(__file__).resolve().parents[2] / "packaging/backup"
PG_BIN = os.environ.get("TEKIL_PG_BIN") or max(Path("/usr/lib/postgresql").glob("[1-9][0-9]/bin"))


def make_directory(path):
    path.mkdir(parents=True)
    if SYSTEM_USER:
        shutil.chown(path, SYSTEM_USER)
    return path


class ArchivingPostgres(Postgres):
    def __init__(self, folder):
        super().__init__(PG_BIN, folder, 5432)
        self.repository, self.spool, self.tablespace, self.etc = (
            make_directory(folder / name) for name in ("repository", "spool", "tablespace", "etc"))
        Path(self.data, "postgresql.conf").unlink()
        for name in "pg_hba.conf", "pg_ident.conf":
            Path(self.data, name).rename(self.etc / name)
        Path(self.data, "pg_wal").rename(folder / "wal")
        Path(self.data, "pg_wal").symlink_to(folder / "wal")
        (self.etc / "postgresql.conf").write_text(f"data_directory = '{self.data}'\n"
                                                  + (SHIPPED / "archive.conf").read_text())
        (self.etc / "pgbackrest.conf").write_text(
            (SHIPPED / "pgbackrest.conf").read_text().replace("/var/lib/pgbackrest", str(self.repository)))
        # With link-all, a plain restore would write to the live cluster's WAL directory.
        (make_directory(self.etc / "conf.d") / "host.conf").write_text(
            f"[global]\nrepo1-cipher-pass={secrets.token_hex()}\nlog-path={folder}\nlock-path={folder}/lock\n"
            f"spool-path={self.spool}\nlink-all=y\n[tekil]\npg1-path={self.data}\npg1-socket-path={folder}\n")
        os.environ.update(PGBACKREST_CONFIG_PATH=str(self.etc), PGHOST=str(folder), PGUSER="postgres")

    def start(self):
        self.run("pg_ctl", "-D", self.etc, "-l", f"{self.data}.log", "-w", "-t", "120",
                 "-o", f"-k {self.folder} -c listen_addresses=", "start")
        self.is_running = True

    def shell(self, command):
        done = subprocess.run(command, shell=True, user=SYSTEM_USER, cwd=self.folder, capture_output=True, text=True)
        assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"

    def archive(self):
        """Returns when every commit so far is in the repository."""
        self.shell("pgbackrest --stanza=tekil check")

    def now(self):
        return self.sql("select clock_timestamp()")
