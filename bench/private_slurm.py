"""Starts a real Slurm in private namespaces that end with the calling script, so several can run at once."""

import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

DATA = Path(__file__).resolve().parent.parent / "tests/data/slurm"
# The folder that each slurm.conf names.
STATE = Path("/var/tmp/switchyard-slurm")
CONF = STATE / "slurm.conf"

SLURMDBD_CONF = f"""\
DbdHost=localhost
SlurmUser=root
LogFile={STATE}/log/dbd.log
PidFile={STATE}/dbd.pid
StorageType=accounting_storage/mysql
StorageHost=127.0.0.1
StorageUser=root
"""


def run(command: str, *more: str) -> str:
    return subprocess.check_output([*command.split(), *more], text=True)


def wait_for(command: str, expected: str) -> None:
    for _ in range(300):
        done = subprocess.run(command.split(), capture_output=True, text=True, check=False)
        if done.returncode == 0 and done.stdout.strip() == expected:
            return
        time.sleep(1)
    sys.exit(f'"{command}" did not print "{expected}" within five minutes.')


def isolate(conf: Path) -> None:
    """Restarts the calling script in its own namespaces, and starts munge there."""
    if os.environ.get("SWITCHYARD_RECORDER_ISOLATED") is None:
        unshare = ["unshare", "--net", "--mount", "--pid", "--kill-child", "--mount-proc"]
        variables = {**os.environ, "SWITCHYARD_RECORDER_ISOLATED": "1", "SLURM_CONF": str(CONF)}
        os.execvpe("unshare", [*unshare, sys.executable, *sys.argv], variables)
    run("ip link set lo up")
    # Slurm resolves no names on a host whose only address is 127.0.0.1.
    run("ip address add 127.0.0.2/8 dev lo")
    run("mount -t tmpfs -o mode=755 tmpfs /run")
    run("mount -t tmpfs tmpfs /var/tmp")
    for folder in [Path("/run/munge"), STATE / "state", STATE / "spool", STATE / "log"]:
        folder.mkdir(parents=True)
    shutil.copy(conf, CONF)
    run(f"mungekey --create --keyfile {STATE}/key")
    files = f"--key-file {STATE}/key --log-file {STATE}/log/munged --seed-file {STATE}/seed"
    run(f"munged --force {files}")


def start_accounting() -> None:
    database = ["--no-defaults", "--user=root", f"--datadir={STATE}/db", f"--tmpdir={STATE}"]
    database += ["--innodb-log-file-size=8M", "--innodb-buffer-pool-size=32M", "--innodb-use-native-aio=0"]
    run("mariadb-install-db", *database, "--auth-root-authentication-method=normal")
    server = ["mariadbd", *database, "--bind-address=127.0.0.1", f"--socket={STATE}/db.sock"]
    subprocess.Popen(server, stderr=subprocess.DEVNULL)
    wait_for("mariadb-admin --no-defaults -h 127.0.0.1 ping", "mysqld is alive")
    (STATE / "slurmdbd.conf").touch(mode=0o600)
    (STATE / "slurmdbd.conf").write_text(SLURMDBD_CONF)
    run("slurmdbd")
    wait_for("sacctmgr -n show qos format=name", "normal")
    run("sacctmgr -i add cluster t")


def start_cluster(nodes: int) -> None:
    run("slurmctld")
    for node in range(nodes):
        run(f"slurmd -N n{node}")
    wait_for("sinfo -h -o %t", "idle")
