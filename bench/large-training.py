#!/usr/bin/env python3
"""Prints a job table for bench/results.md: a 54-day run on 16,384 GPUs, and a small job every 160 seconds."""

import random

DAYS = 54
GAP_SECS = 160


def main() -> None:
    chance = random.Random(1)
    print("id,submit,runtime,nodes,gpus")
    print(f"1,0,{DAYS * 86_400},2048,8")
    for job in range(2, 29_000):
        runtime, nodes = chance.randint(600, 14_400), chance.choice([1, 1, 1, 1, 2, 4, 8, 16])
        print(f"{job},{job * GAP_SECS},{runtime},{nodes},8")


if __name__ == "__main__":
    main()
