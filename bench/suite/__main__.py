"""Runs the chosen sections, and writes each table to its page as soon as it is complete."""

import argparse
import sys
import traceback
from collections.abc import Callable
from functools import partial

from . import builds, cases, everything, native, page, peers, table, web
from .process import ROOT, Failed, Missing

# Each section fills the part of a page that has its name.
SECTIONS: dict[str, Callable[[], table.Table]] = {
    "everything": everything.everything,
    "replay": partial(native.timed, cases.REPLAY),
    "growth": native.growth,
    "instructions": native.instruction_counts,
    "hardware": partial(native.timed, cases.HARDWARE),
    "inference": partial(native.timed, cases.INFERENCE),
    "kubernetes": partial(native.timed, cases.KUBERNETES),
    "queues": partial(native.with_evictions, cases.QUEUES),
    "reclaim": partial(native.with_evictions, cases.RECLAIM),
    "forecasts": partial(native.timed, cases.FORECASTS),
    "blocked": partial(native.timed, cases.BLOCKED),
    "forecast-errors": native.forecast_errors,
    "files": partial(native.timed, cases.FILES),
    "simulators": partial(peers.side_by_side, peers.SIMULATORS),
    "libraries": partial(peers.side_by_side, peers.LIBRARIES),
    "tiresias": partial(peers.side_by_side, peers.TIRESIAS),
    "consensus": peers.consensus,
    "etcd": peers.etcd,
    "wasm": web.wasm,
    "copies": native.copies,
    "sizes": web.sizes,
    "start": partial(web.results_of, "frames", "--start"),
    "frames": web.frames,
    "drawing": web.drawing,
    "what-if": web.what_if,
    "levers": web.levers,
    "sliders": web.sliders,
    "memory": web.memory,
    "submissions": web.submissions,
    "figures": partial(web.results_of, "figures"),
    "hero": web.hero,
    "builds": builds.cold_builds,
}
# These take minutes each, so they only run on request.
SLOW = [
    "reclaim",
    "forecast-errors",
    "frames",
    "drawing",
    "memory",
    "submissions",
    "hero",
    "builds",
]
USUAL = [name for name in SECTIONS if name not in SLOW]


def parse_arguments() -> tuple[list[str], bool]:
    """The sections to run, and whether to write their tables to the pages."""
    pages = " and ".join(str(path.relative_to(ROOT)) for path in page.PAGES)
    parser = argparse.ArgumentParser(
        prog="cargo xtask bench",
        description=f"Run the benchmarks, and update {pages}.",
        epilog=f"Default sections: {', '.join(USUAL)}. Slow sections: {', '.join(SLOW)}.",
    )
    parser.add_argument("sections", nargs="*", metavar="SECTION", help="a section to run, or all")
    parser.add_argument("--print", action="store_true", help="don't change the pages")
    arguments = parser.parse_args()
    for name in arguments.sections:
        if name not in [*SECTIONS, "all"]:
            parser.error(f"unknown section {name!r}; choose from {', '.join(SECTIONS)}, or all")
    chosen = list(SECTIONS) if "all" in arguments.sections else arguments.sections or USUAL
    return chosen, not arguments.print


def main() -> int:
    chosen, writes = parse_arguments()
    if sys.platform not in ("linux", "darwin"):
        sys.exit("error: the benchmarks need Linux or macOS")
    locations = page.locations()
    if absent := [name for name in chosen if name not in locations]:
        pages = " nor ".join(str(path) for path in page.PAGES)
        sys.exit(f"error: neither {pages} has a `<!-- bench {absent[0]} -->` part")
    stamp, skipped, failed = page.stamp(), [], []
    for name in chosen:
        print(f"\n== {name}", flush=True)
        try:
            result = SECTIONS[name]()
        except Missing as problem:
            table.missing.add(str(problem))
            skipped.append(name)
            print(f"Skipped: {problem}")
        except Failed as problem:
            failed.append(name)
            print(f"error: {problem}", file=sys.stderr)
        except Exception:
            # A program's output wasn't as expected, which shouldn't stop the other sections.
            failed.append(name)
            traceback.print_exc()
        else:
            if not result.has_results:
                skipped.append(name)
            elif writes:
                path = locations[name]
                path.write_text(page.with_table(path.read_text(), name, result.lines, stamp))

    if table.missing:
        print("\nMissing:", *sorted(table.missing), sep="\n  ")
    for outcome, names in [("Skipped", skipped), ("Failed", failed)]:
        if names:
            print(f"\n{outcome}, so the pages keep the earlier tables: {', '.join(names)}")
    return 1 if failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
