"""Prints 10,000 one-GPU jobs that request 98% of 256 GPUs, for the comparison with hpcsim.

With jobs of one size, differences in placement have no effect on the waits.
"""

import random

JOBS, GPUS, LOAD = 10_000, 256, 0.98


def main() -> None:
    draw = random.Random(0)
    runtimes = [draw.randint(60, 7_200) for _ in range(JOBS)]
    gap = sum(runtimes) / (LOAD * GPUS) / JOBS
    now = 0.0
    print("id,submit,runtime,nodes,gpus")
    for number, runtime in enumerate(runtimes, 1):
        print(f"{number},{now:.0f},{runtime},1,1")
        now += draw.expovariate(1 / gap)


if __name__ == "__main__":
    main()
