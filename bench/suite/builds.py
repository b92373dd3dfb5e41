"""Times the builds that a new user starts with, each in a fresh clone."""

import socket
import tempfile
import time
from contextlib import closing
from http import HTTPStatus
from http.client import HTTPConnection
from pathlib import Path

from .process import ROOT, Failed, Usage, run, run_until
from .table import Table


def install(clone: Path, variables: dict[str, str]) -> Usage:
    words = ["cargo", "install", "--locked", "--path", "crates/cli", "--root", "installed"]
    return run(words, clone, variables)


def serve(clone: Path, variables: dict[str, str]) -> Usage:
    with socket.create_server(("127.0.0.1", 0)) as unused:
        port = unused.getsockname()[1]
    words = ["cargo", "xtask", "serve", "--port", str(port)]
    return run_until(words, clone, variables, lambda: is_served(port))


def is_served(port: int) -> bool:
    """Trunk opens its port after the first build, even if that failed."""
    try:
        with closing(HTTPConnection("127.0.0.1", port)) as connection:
            connection.request("GET", "/")
            status = connection.getresponse().status
    except ConnectionError:
        return False
    if status != HTTPStatus.OK:
        raise Failed("The page didn't build. Run `cargo xtask build` to see why.")
    return True


def dist(clone: Path, variables: dict[str, str]) -> Usage:
    return run(["cargo", "xtask", "dist"], clone, variables)


BUILDS = [
    ("`cargo install` of the command", install),
    ("`cargo xtask serve`, until the page is served", serve),
    ("`cargo xtask dist`, for the published site", dist),
]


def cold_builds() -> Table:
    table = Table("Build", "Elapsed, min", "CPU time, min", "Largest process, MB")
    for name, build in BUILDS:
        with tempfile.TemporaryDirectory() as folder:
            clone = Path(folder, "switchyard")
            run(["git", "clone", "--quiet", ROOT, clone])
            run(["cargo", "fetch", "--locked"], clone)
            # An empty wrapper turns off compiler caches such as sccache.
            cold = {"CARGO_TARGET_DIR": str(clone / "target"), "RUSTC_WRAPPER": ""}
            start = time.monotonic()
            usage = build(clone, cold)
            minutes = [f"{secs / 60:.1f}" for secs in (time.monotonic() - start, usage.cpu_secs)]
        table.add(name, [*minutes, f"{usage.megabytes:,.0f}"])
    return table
