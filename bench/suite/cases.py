"""The cases that time the command. Each is one row: a name, and the arguments of `switchyard`.

Words that name a trace or a generated input (see inputs.py) are replaced by its path.
"""

from .inputs import KTH, OPENB

Cases = list[tuple[str, str]]

ON_KTH = f"replay {KTH} --procs 100"
OVERLOAD = "--procs 256 --policy conservative"
REPLAY: Cases = [
    ("KTH-SP2, `easy`", f"{ON_KTH} --policy easy"),
    ("KTH-SP2, `conservative`", f"{ON_KTH} --policy conservative"),
    ("KTH-SP2, `conservative-replan`", f"{ON_KTH} --policy conservative-replan"),
    (
        "A million jobs on 4,096 processors, `easy`",
        "replay --generate poisson:1000000:1 --policy easy",
    ),
    (
        "20,000 jobs on 407 nodes, with a `slurm.conf`",
        "replay --generate poisson:20000:0:85% --slurm-conf bench/scheduler/benches/slurm.conf",
    ),
    (
        "10,000 jobs at 120% load, `conservative`",
        f"replay --generate poisson:10000:0:120% {OVERLOAD}",
    ),
    (
        "30,000 jobs at 120% load, `conservative`",
        f"replay --generate poisson:30000:0:120% {OVERLOAD}",
    ),
]

GROWTH_POLICIES = ["fcfs", "easy", "easy-machine", "conservative", "conservative-replan", "slurm"]

INSTRUCTIONS: Cases = [
    *REPLAY[:2],
    (
        "4,000 jobs on 128 nodes, `seed-lab`",
        "replay --generate seed-lab:4000:5:11.25 --nodes 128 --cpus 8 --gpus 2 --policy seed-lab",
    ),
]

RESEARCH = "replay --generate yard:28000:1 --load 85%gpu --nodes 128 --policy easy-machine"
H100 = "--hardware dgx-h100 --profiles mixed"
HARDWARE: Cases = [
    ("28,000 jobs on 1,024 GPUs, without hardware", f"{RESEARCH} --cpus 112 --gpus 8"),
    ("The same on DGX H100, with profiles", f"{RESEARCH} {H100}"),
    (
        "54 days of training on 16,384 GPUs with Llama 3's failures, and 29,000 smaller jobs",
        f"replay training.csv --policy easy-machine {H100} --nodes 2304 --failure-rate llama3"
        " --checkpoint 30m --checkpoint-write 10s --restart 10m --stop-after 54d",
    ),
]

SERVICES = " ".join(
    f"--service s{service}:gpus=4,min=2,max=8,load=10min,until=30d" for service in range(20)
)
SHARED = f"replay --generate yard:60000:1 --load 55%gpu --nodes 128 --cpus 112 --gpus 8 {SERVICES}"
INFERENCE: Cases = [
    ("`kai`", f"{SHARED} --policy kai"),
    ("`slurm` with preemption", f"{SHARED} --policy slurm --preempt qos"),
]

SMALL = "replay --generate k8s-lab:800:0"
KUBERNETES: Cases = [
    ("800 jobs with 1,201 pods", f"{SMALL} --policy kube-scheduler"),
    (
        "openb on 1,213 nodes, at 130% demand",
        f"replay {' '.join(OPENB)} --demand 1.3 --policy kube-scheduler",
    ),
]

TEAMS = ",".join(f"team{team}=163" for team in range(50))
LARGE = f"replay teams.csv --nodes 1024 --cpus 64 --gpus 8 --team {TEAMS}"
FAIR_SHARING = "--queues tests/data/schedulers/kueue/config/fair.yaml"
QUEUES: Cases = [
    ("800 jobs, `kueue`", f"{SMALL} --policy kueue"),
    ("800 jobs, `volcano`", f"{SMALL} --policy volcano"),
    (
        "800 jobs in three teams, `kai`",
        f"{SMALL} --policy kai --team research=60,trading=48,infra=32",
    ),
    ("20,000 jobs, `kueue`", f"{LARGE} --policy kueue"),
    ("20,000 jobs, `kueue` with reclaim", f"{LARGE} --policy kueue --reclaim on"),
    (
        "20,000 jobs, `kueue` with reclaim and fair sharing",
        f"{LARGE} --policy kueue --reclaim on {FAIR_SHARING}",
    ),
    ("20,000 jobs, `volcano`", f"{LARGE} --policy volcano"),
    ("20,000 jobs, `volcano-binpack`", f"{LARGE} --policy volcano-binpack"),
    ("20,000 jobs, `kai`", f"{LARGE} --policy kai"),
]

RECLAIM: Cases = [
    ("Its first 7,000 jobs", f"{LARGE} --policy volcano --reclaim on --slice 0..7000"),
    ("All 20,000 jobs", f"{LARGE} --policy volcano --reclaim on"),
]

FORECASTS: Cases = [
    ("Slurm, first in the queue", "now snapshot.txt --job 100001"),
    ("Slurm, 50th", "now snapshot.txt --job 100050"),
    ("Slurm, 5,000th", "now snapshot.txt --job 105000"),
    ("7,000 array tasks with `--no-remedies`", "now arrays.txt --job 203 --no-remedies"),
    ("70,000 array tasks with `--no-remedies`", "now long-arrays.txt --job 203 --no-remedies"),
    ("Kueue", "now kueue.json --job pending-21"),
    ("Kueue with `--no-remedies`", "now kueue.json --job pending-21 --no-remedies"),
    ("Volcano", "now volcano.json --job pending-21"),
    ("Volcano with `--no-remedies`", "now volcano.json --job pending-21 --no-remedies"),
    ("KAI", "now kai.json --job pending-21"),
]

BLOCKED: Cases = [
    (f"{jobs:,} jobs {words}", f"now {kind}-{jobs}.txt --job {jobs} --no-remedies")
    for jobs in (4_500, 45_000)
    for kind, words in [
        ("plain", "that only wait for nodes"),
        ("dependencies", "in 20 dependency chains"),
        ("limit", "under a limit of 10 per user"),
    ]
]

FILES: Cases = [
    ("Inspect a 200 MB sacct dump", "inspect sacct.txt"),
    ("Check 200 submissions of four labs each", "lab submissions"),
]
