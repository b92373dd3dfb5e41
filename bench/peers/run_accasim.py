"""Replays a trace with AccaSim, shortest job first, and prints the mean wait in seconds.

Usage: python run_accasim.py TRACE PROCESSORS
"""

import json
import os
import sys
import tempfile
from pathlib import Path

from accasim.base.allocator_class import FirstFit
from accasim.base.scheduler_class import ShortestJobFirst
from accasim.base.simulator_class import Simulator


def main() -> None:
    trace, processors = os.path.abspath(sys.argv[1]), int(sys.argv[2])
    system = {
        "groups": {"node": {"core": 1, "mem": 1 << 40}},
        "resources": {"node": processors},
        "equivalence": {"processor": {"core": 1}},
        "start_time": 0,
    }
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        Path("system.json").write_text(json.dumps(system))
        options = {"RESULTS_FOLDER_PATH": ".", "scheduling_output": False, "show_statistics": False}
        Simulator(trace, "system.json", ShortestJobFirst(FirstFit()), **options).start_simulation()
        report = next(Path().glob("stats-*")).read_text()
    print(report.split("Avg. waiting times:")[1].split()[0])


if __name__ == "__main__":
    main()
