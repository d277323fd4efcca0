"""Throw-away PostgreSQL clusters on Unix sockets. Only the superuser connects without a password."""
import os
import subprocess

SYSTEM_USER = "postgres" if os.geteuid() == 0 else None


class Postgres:
    def __init__(self, programs, folder, port, locale="C.UTF-8"):
        self.programs, self.folder, self.port = programs, folder, port
        self.data = f"{folder}/data{port}"
        self.is_running = False
        self.run("initdb", "--no-sync", "-D", self.data, "-U", "postgres", "-E", "UTF8", f"--locale={locale}",
                 "--data-checksums")
        with open(f"{self.data}/pg_hba.conf", "w") as rules:
            rules.write("local all postgres trust\nlocal all all scram-sha-256\n")

    def run(self, program, *arguments, text=None):
        done = subprocess.run([f"{self.programs}/{program}", *arguments], input=text, user=SYSTEM_USER, cwd=self.folder,
                              capture_output=True, text=True, timeout=600)
        if done.returncode != 0:
            raise RuntimeError(f"{program} failed: {done.stdout[-2000:]}{done.stderr[-2000:]}")
        return done.stdout.strip()

    def start(self):
        self.run("pg_ctl", "-D", self.data, "-l", f"{self.data}.log", "-w", "-t", "120",
                 "-o", f"-k {self.folder} -p {self.port} -c listen_addresses=", "start")
        self.is_running = True

    def stop(self):
        if self.is_running:
            self.run("pg_ctl", "-D", self.data, "-m", "fast", "-w", "-t", "120", "stop")
        self.is_running = False

    def dsn(self, user="postgres", password=None, database="tekil"):
        secret = f" password={password}" if password else ""
        return f"host={self.folder} port={self.port} dbname={database} user={user}{secret}"

    def sql(self, text, *login, database="tekil"):
        return self.run("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-d", self.dsn(*login, database=database), text=text)

    def open_session(self, user, password):
        """A psql process that has signed in and waits for input."""
        session = subprocess.Popen([f"{self.programs}/psql", "-XAtq", "-d", self.dsn(user, password)], text=True,
                                   stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        session.stdin.write("select session_user;\n")
        session.stdin.flush()
        assert session.stdout.readline().strip() == user
        return session
