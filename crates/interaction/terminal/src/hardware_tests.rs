//! The hardware tools: what they show of each preset, and how a fault is found with them.
#![allow(clippy::unwrap_used)]

use switchyard_actions::testing::{pass, scenario};
use switchyard_controls::intent::Intent;
use switchyard_fabric::{Collective, Hardware};
use switchyard_sim::operations::{FaultKind, Scope};
use switchyard_sim::{Command, Scenario, WorkloadSource, World};

use super::answer;
use super::tests::{completions, said};

/// An idle cluster of a preset or a hardware file, under a named policy.
pub(super) fn cluster(hardware: &str, nodes: u32, policy: &str) -> World {
    let scenario = Scenario { workload: WorkloadSource::default(), policy: policy.into(), ..scenario() };
    let scenario = scenario.with_hardware(hardware.parse().unwrap(), nodes).unwrap();
    let mut world = World::from_scenario(&scenario, None).unwrap().0;
    pass(&mut world, 30);
    world
}

fn h100() -> World {
    cluster("dgx-h100", 12, "easy-machine")
}

/// Enters a line, carries out what it asks for, and lets that take effect.
pub(super) fn enter(world: &mut World, line: &str) -> String {
    let answer = answer(world, line);
    for intent in answer.intents {
        let command = match intent {
            Intent::Do(command) => command,
            Intent::Order(order) => Command::Order(order),
            other => unreachable!("{other:?}"),
        };
        world.apply(command).unwrap();
    }
    pass(world, 3);
    answer.text
}

fn busbw(world: &World, line: &str) -> f64 {
    let text = said(world, &format!("{line} -b 8G -e 8G | grep Avg"));
    text.rsplit(' ').next().unwrap().trim().parse().unwrap_or_else(|_| unreachable!("{line}: {text}"))
}

#[test]
fn a_silent_slow_nic_is_found_by_measuring_pairs_of_nodes() {
    for (bad, nic) in [(1, 0), (6, 5), (12, 7)] {
        let mut world = h100();
        assert_eq!(enter(&mut world, &format!("inject nic_slow n{bad:02} {nic}")), "");
        assert_eq!(said(&world, "sinfo -h -o '%t %D'"), "idle 12\n", "Slurm notices nothing");
        let pair = |one: u32, other: u32| {
            busbw(&world, &format!("srun -w n{one:02},n{other:02} all_reduce_perf -g 8"))
        };

        // The first round finds the slow pair, and the second tries both of its nodes with a good one.
        let speeds: Vec<_> = (1..12).step_by(2).map(|first| (first, pair(first, first + 1))).collect();
        let best = speeds.iter().map(|(_, speed)| *speed).fold(0.0, f64::max);
        let slow: Vec<u32> =
            speeds.iter().filter(|(_, speed)| *speed < best / 2.0).map(|(first, _)| *first).collect();
        let [first] = *slow else { unreachable!("{speeds:?}") };
        let suspects: Vec<u32> =
            [first, first + 1].into_iter().filter(|node| pair(*node, 3) < best / 2.0).collect();
        assert_eq!(suspects, [bad]);

        let inside = |node: u32| busbw(&world, &format!("ssh n{node:02} all_reduce_perf -g 8"));
        assert_eq!(inside(bad).to_bits(), inside(3).to_bits(), "a test on one node doesn't use the NICs");
        let port = said(&world, &format!("ssh n{bad:02} ibstat | grep -B 4 'Rate: 100' | grep CA"));
        assert_eq!(port, format!("CA 'mlx5_{nic}'\n"));
        enter(&mut world, &format!("repair nic_slow n{bad:02} {nic}"));
        assert_eq!(
            busbw(&world, &format!("srun -w n03,n{bad:02} all_reduce_perf -g 8")).to_bits(),
            best.to_bits()
        );
    }
}

#[test]
fn every_launcher_measures_what_inspect_gives_as_the_reference() {
    let (world, hardware) = (h100(), Hardware::preset("dgx-h100").unwrap());
    for (program, collective) in
        [("all_reduce_perf", Collective::AllReduce), ("./build/alltoall_perf", Collective::AllToAll)]
    {
        for (launcher, gpus, nodes) in [
            ("ssh n01", 8, 1),
            ("srun -N 4", 8, 4),
            ("srun -N2 --ntasks-per-node=8 --gpus-per-node=8", 1, 2),
            ("srun -n 4 -w n[02-03]", 4, 2),
            ("mpirun -np 16 -H n01:8,n05:8,n06:8", 1, 2),
            ("mpirun -H n01,n02,n03", 8, 3),
        ] {
            let measured = busbw(&world, &format!("{launcher} {program} -g {gpus}"));
            let reference = hardware.collective(collective, 8 << 30, nodes, 8).busbw;
            assert!((measured - reference).abs() < 0.01, "{launcher} {program}: {measured}, not {reference}");
        }
    }
}

#[test]
fn the_results_have_the_columns_of_nccl_tests() {
    let text = said(&h100(), "ssh n01 alltoall_perf -b 1K -e 1M -f 32 -g 2");
    let lines: Vec<&str> = text.lines().collect();
    assert!(
        lines[0].starts_with(
            "# nThread 1 nGpus 2 minBytes 1024 maxBytes 1048576 step: 32(factor) warmup iters: 1"
        )
    );
    assert_eq!(
        lines[4],
        "#  Rank  1 Group  0 Pid  31000 on        n01 device  1 [0x02] NVIDIA H100 80GB HBM3"
    );
    assert!(
        lines[11].starts_with("     1048576        131072     float    none      -1 ")
            && lines[11].ends_with(" N/A")
    );
    assert!(lines[9..12].iter().all(|line| line.len() == lines[7].len()), "{text}");
    assert_eq!(lines[12], "# Out of bounds values : 0 OK");
}

#[test]
fn a_benchmark_that_cannot_run_says_why() {
    let mut world = h100();
    enter(&mut world, "inject nvswitch_failed n02 1");
    for (line, expected) in [
        ("all_reduce_perf -g 8", "The login host has no GPUs. Try: ssh n01"),
        ("ssh n01 all_reduce_perf -g 9", "invalid device ordinal"),
        ("ssh n01 all_reduce_perf -b 8G -e 1G", "invalid sizes"),
        ("ssh n01 all_reduce_perf -b 8 -e 8G", "Add -f 2"),
        ("ssh n01 all_reduce_perf -b lots", "Invalid size: lots"),
        ("ssh n01 all_reduce_perf", "Add -g 8"),
        ("ssh ctl all_reduce_perf", "only installed on compute nodes"),
        ("srun -N 13 all_reduce_perf", "Node count specification invalid"),
        ("mpirun -np 3 -H n01,n03 all_reduce_perf", "not enough slots"),
        ("mpirun -H n01,n02 all_reduce_perf -g 8", "n02: Test CUDA failure 'system not yet initialized'"),
        ("ssh n02 dmesg", "SXid"),
    ] {
        assert!(said(&world, line).contains(expected), "{line}: {}", said(&world, line));
    }
    (0..8).for_each(|nic| drop(enter(&mut world, &format!("inject nic_failed n03 {nic}"))));
    assert!(answer(&world, "mpirun -H n01,n03 all_reduce_perf -g 8").hangs);
    assert!(said(&super::tests::busy(), "ssh n1 nvidia-smi topo -m").contains("no hardware model"));
}

#[test]
fn nvidia_smi_shows_each_preset() {
    for (preset, query, neighbor, links) in [
        ("dgx-a100", "NVIDIA A100-SXM4-80GB, 81559 MiB", "NV12", 12),
        ("dgx-h100", "NVIDIA H100 80GB HBM3, 81559 MiB", "NV18", 18),
        ("dgx-b200", "NVIDIA B200, 183507 MiB", "NV18", 18),
        ("gb200-nvl72", "NVIDIA GB200, 189624 MiB", "NV18", 18),
        ("pcie", "NVIDIA RTX PRO 6000 Blackwell Server Edition, 97870 MiB", "PIX", 0),
    ] {
        let world = cluster(preset, 18, "fcfs");
        let ask = |words: &str| said(&world, &format!("ssh n01 nvidia-smi {words}"));
        assert_eq!(ask("-i 0 --query-gpu=name,memory.total --format=csv,noheader").trim_end(), query);
        assert_eq!(ask("topo -m | grep ^GPU0 | awk '{print $3}'").trim_end(), neighbor);
        assert_eq!(ask("nvlink -s -i 1").matches("GB/s").count(), links);
        assert!(ask("").lines().all(|line| line.is_empty() || line.len() == 91), "{}", ask(""));
        assert!(ask("-L").starts_with("GPU 0: NVIDIA ") && ask("-L").contains("(UUID: GPU-"));
    }
}

#[test]
fn a_failed_nvswitch_takes_its_links_from_every_gpu() {
    let mut world = h100();
    let row = |world: &World| {
        said(world, "ssh n01 nvidia-smi topo -m | grep ^GPU4")
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
    };
    assert_eq!(
        row(&world),
        "GPU4 NV18 NV18 NV18 NV18 X NV18 NV18 NV18 SYS SYS SYS SYS PIX NODE NODE NODE 56-111 1 N/A"
    );
    enter(&mut world, "inject nvswitch_failed n01 2");
    assert!(row(&world).starts_with("GPU4 NV14 NV14"));
    let inactive = said(&world, "ssh n01 nvidia-smi nvlink -s -i 7 | grep inactive | awk '{print $2}'");
    assert_eq!(inactive, "9:\n10:\n11:\n12:\n");
}

/// These are the layouts of the MIG lab, whose text depends on these answers.
#[test]
fn four_free_slices_in_the_wrong_slots_fit_neither_three_nor_four() {
    let hardware = r#"{"base": "dgx-h100", "mig": [{"gpus": [0], "layout": ["1g.10gb@0", "1g.10gb@1", "1g.10gb@5"]},
        {"gpus": [1], "layout": ["1g.10gb@4", "1g.10gb@5", "1g.10gb@6"]}]}"#;
    let world = cluster(hardware, 10, "fcfs");
    let ask = |words: &str| said(&world, &format!("ssh n01 nvidia-smi {words}"));
    assert_eq!(ask("mig -lgip | grep 40gb | awk '{print $6}'"), "0/2\n0/1\n1/2\n1/1\n");
    assert!(ask("mig -lgi -i 0").contains("|   0  MIG 1g.10gb         19        3          5:1     |\n"));
    assert!(ask("mig -lgipp -i 1").ends_with("GPU  1 Profile ID  9 Placements: {0,4}:4\nGPU  1 Profile ID  5 Placement : {0}:4\nGPU  1 Profile ID  0 Placement : {0}:8\n"));
    assert_eq!((ask("-L").matches("GPU-").count(), ask("-L").matches("MIG-").count()), (8, 6));
    assert_eq!(ask("mig -lgi -i 2"), "No MIG-enabled devices found.\n");
    assert!(
        ["mig -lgi", "mig -lgip"]
            .map(ask)
            .iter()
            .all(|table| table.lines().all(|line| line.len() == table.find('\n').unwrap()))
    );
}

#[test]
fn every_hardware_fault_is_listed_injected_and_repaired() {
    let healthy = h100();
    for &kind in FaultKind::HARDWARE {
        let mut world = healthy.clone();
        let target = if matches!(kind.scope(), Scope::Leaf | Scope::Spine) { "3" } else { "n02 3" };
        let is_listed = |world: &World| said(world, "inject").contains(&format!("inject {} ", kind.word()));
        assert!(is_listed(&world) && !is_listed(&super::tests::busy()), "{kind:?}");
        assert!(
            said(&world, &format!("inject {} {target}99", kind.word())).contains("valid numbers are 0 to"),
            "{kind:?}"
        );
        assert_eq!(enter(&mut world, &format!("inject {} {target}", kind.word())), "");
        assert_eq!(world.fabric().unwrap().faults().count(), 1);
        let line = said(&world, "repair");
        assert_eq!(line, format!("repair {} {target}\n", kind.word()));
        assert_eq!(enter(&mut world, &line), "");
        assert_eq!(world.fabric().unwrap().faults().count(), 0);
    }
}

#[test]
fn the_topology_has_the_format_of_slurm_26_05() {
    let blocks = cluster("gb200-nvl72", 36, "slurm-block");
    let second = "BlockName=block2 BlockIndex=1 Nodes=n[19-36] BlockSize=18\n";
    assert_eq!(
        said(&blocks, "scontrol show topology"),
        format!("BlockName=block1 BlockIndex=0 Nodes=n[01-18] BlockSize=18\n{second}")
    );
    assert_eq!(said(&blocks, "scontrol show topo n20"), second);
    let tree = said(&cluster("dgx-h100", 64, "slurm-tree"), "scontrol show topology");
    assert!(tree.starts_with("SwitchName=leaf1 Level=0 LinkSpeed=1 Nodes=n[01-"), "{tree}");
    assert!(
        tree.contains("SwitchName=spine2 Level=1 LinkSpeed=1 Nodes=n[33-64] Switches=leaf[9-16]\n"),
        "{tree}"
    );
    assert!(said(&h100(), "scontrol show topology").starts_with("No topology information available"));
}

#[test]
fn the_new_commands_are_completed() {
    let world = h100();
    for (line, rest) in [
        ("ssh n01 all_r", "educe_perf"),
        ("ssh n01 nvidia-smi to", "po"),
        ("ssh n01 nvidia-smi mig -lgipp", ""),
        ("srun -N 2 allt", "oall_perf"),
        ("srun -N 2 alltoall_perf --ng", "pus"),
        ("inject nic_s", "low"),
        ("inject nic_slow n12", ""),
        ("sbatch --seg", "ment"),
        ("sbatch --gpus=8 tr", "ain.sh"),
        ("sbatch train.sh --profile=mix", "ture-of-experts"),
        ("scontrol show top", "ology"),
        ("scontrol create reservation Users=root Dur", "ation="),
    ] {
        assert_eq!(completions(&world, line), [format!("{line}{rest}")]);
    }
    assert!(said(&world, "help alltoall_perf").contains("--stepfactor"));
}

#[test]
fn benchmarks_take_threads_types_and_operations() {
    let world = h100();
    let text = said(&world, "ssh n01 all_reduce_perf -b 1K -e 1K -t 4 -g 2 -d half -o max");
    assert!(text.contains("nThread 4 nGpus 2") && text.contains("warmup iters: 1 "), "{text}");
    assert!(text.contains("Rank  7") && text.contains("1024           512      half     max"), "{text}");
    // A third of 1,024 bytes is 341, which is rounded down to 336, or 84 floats.
    let text = said(&world, "ssh n01 all_gather_perf -b 1K -e 1K -g 3");
    assert!(text.contains("1008            84     float    none"), "{text}");
    assert_eq!(said(&world, "ssh n01 all_reduce_perf -g 2 -o all").matches(" float ").count(), 6);
    assert!(said(&world, "ssh n01 all_reduce_perf -g 2 -d int4").contains("invalid value 'int4' for -d"));
}

#[test]
fn nvidia_smi_shows_the_driver_and_each_mig_mode() {
    let world =
        cluster(r#"{"base": "pcie", "mig": [{"gpus": [1], "layout": ["2g.48gb"]}]}"#, 1, "easy-machine");
    let text = said(&world, "ssh n1 nvidia-smi");
    assert!(text.contains("Driver Version: 580.95.05") && text.contains("MIG M. |"), "{text}");
    assert_eq!((text.matches("Enabled |").count(), text.matches("Disabled |").count()), (1, 7));
    assert!(text.lines().all(|line| line.is_empty() || line.len() == 91), "{text}");
    assert!(said(&world, "ssh n1 nvidia-smi mig -lgipp").contains("Profile ID 14 Placements: {0,3,6,9}:3"));
    assert!(said(&h100(), "ssh n01 nvidia-smi -q").contains("550.90.07"));
}
