"""The real console on a virtual display, signed in once."""
import contextlib
import os
import subprocess

from web import wait_for


@contextlib.contextmanager
def running(command, **options):
    with subprocess.Popen(command, **options) as process:
        try:
            yield process
        finally:
            process.terminate()


@contextlib.contextmanager
def signed_in_console(cell):
    home = cell.folder / "console"
    home.mkdir(mode=0o700)
    with open(cell.folder / "console.log", "w") as log, \
            running(["Xvfb", "-displayfd", "1", "-screen", "0", "1440x900x24"], stdout=subprocess.PIPE,
                    stderr=log, text=True) as display:
        environment = {"PATH": os.environ["PATH"], "HOME": str(home), "XDG_RUNTIME_DIR": str(home), "LANG": "C.UTF-8",
                       "DISPLAY": ":" + display.stdout.readline().strip()}

        def xdotool(*arguments):
            return subprocess.run(["xdotool", *arguments], env=environment, capture_output=True, text=True).stdout

        with running([cell.facts["console"], "--connect", cell.facts["consoleDsn"]], env=environment,
                     stdout=log, stderr=log) as console:
            window = wait_for("the console's window",
                              lambda: xdotool("search", "--onlyvisible", "--pid", str(console.pid)).split())[0]
            xdotool("windowfocus", "--sync", window, "sleep", "2", "key", "Return")
            wait_for("the console to sign in", lambda: reads_from_primary(cell))
            yield


def reads_from_primary(cell):
    """Whether the console has just finished a read on the primary. Only its commit stays visible."""
    return cell.sql("""select pid from pg_stat_activity
                           where application_name like 'tekil console%' and query = 'commit'
                             and query_start > now() - interval '2 seconds'""")
