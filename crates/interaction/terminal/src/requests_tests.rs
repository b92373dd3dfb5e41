//! A user's own requests: submitting jobs, changing their priority, and reserving nodes.
#![allow(clippy::unwrap_used)]

use switchyard_actions::testing::pass;
use switchyard_controls::intent::Intent;
use switchyard_model::{JobId, Profile, SimDuration};
use switchyard_sim::{Command, World};

use super::hardware_tests::{cluster, enter};
use super::tests::said;
use super::{Session, answer};

fn h100() -> World {
    cluster("dgx-h100", 12, "multifactor-easy")
}

#[test]
fn each_way_to_ask_for_gpus_gets_them() {
    let idle = h100();
    for (options, expected) in [
        ("--gpus=32", "cpu=448,mem=8T,node=4,gres/gpu=32"),
        ("-G h100:12", "cpu=168,mem=3T,node=2,gres/gpu=12"),
        ("-N 8 --gpus 32", "cpu=448,mem=8T,node=8,gres/gpu=32"),
        ("-N2 --gres=gpu:2 --mem=64G -c 4", "cpu=8,mem=128G,node=2,gres/gpu=4"),
        ("--gres gpu:H100", "cpu=14,mem=256G,node=1,gres/gpu=1"),
        ("--nodes=3 --gpus-per-node=8", "cpu=336,mem=6T,node=3,gres/gpu=24"),
        ("-n 16 --ntasks-per-node=8 --gpus-per-task=1 -c 2", "cpu=32,mem=4T,node=2,gres/gpu=16"),
        ("-n 4", "cpu=4,node=1"),
        ("-N 2", "cpu=224,mem=4T,node=2,gres/gpu=16"),
    ] {
        let mut world = idle.clone();
        assert_eq!(
            enter(&mut world, &format!("sbatch {options} train.sh")),
            "Submitted batch job 1\n",
            "{options}"
        );
        assert_eq!(said(&world, "sacct -n -P -o AllocTRES").trim_end(), expected, "{options}");
    }
}

#[test]
fn a_script_sets_the_profile_and_the_duration() {
    for (line, profile, secs) in [
        ("sbatch -G 16 -t 10 train.sh", Profile::DATA_PARALLEL, 600),
        ("sbatch -G 8 -t 10 run --profile=moe --duration=2", Profile::MIXTURE_OF_EXPERTS, 120),
        (
            "sbatch -G 8 -t 3 --wrap 'python train.py --profile tensor-parallel'",
            Profile::TENSOR_PARALLEL,
            180,
        ),
        ("sbatch -G 8 --profile=none --wrap 'sleep 30'", Profile::NONE, 30),
    ] {
        let mut world = h100();
        enter(&mut world, line);
        assert_eq!(world.fabric().unwrap().profile(JobId(1)), Some(profile), "{line}");
        pass(&mut world, 700);
        assert_eq!(said(&world, "sacct -n -P -o State,ElapsedRaw"), format!("COMPLETED|{secs}\n"), "{line}");
    }
}

#[test]
fn a_test_job_is_still_the_plain_command() {
    let [runs, limit] = [600, 660].map(SimDuration::from_secs);
    let intents = answer(&h100(), "sbatch -N 2 --wrap 'sleep 600'").intents;
    assert_eq!(intents, [Intent::Do(Command::Submit { nodes: 2, runs, limit })]);
}

#[test]
fn the_submitted_job_is_mine() {
    let (mut world, mut session) = (h100(), Session::default());
    let [Intent::Do(command)] = &session.enter(&world, "sbatch --parsable -G 1 train.sh")[..] else {
        unreachable!()
    };
    world.apply(command.clone()).unwrap();
    pass(&mut world, 2);
    session.enter(&world, "squeue --me -h -o %i,%u");
    assert!(session.view().transcript.ends_with("\n1\nlogin:~$ squeue --me -h -o %i,%u\n1,visitor\n"));
}

#[test]
fn invalid_requests_get_slurms_error_messages() {
    let world = h100();
    for (options, expected) in [
        ("-N 13", "Batch job submission failed: Node count specification invalid"),
        ("--gres=gpu:9", "Batch job submission failed: Requested node configuration is not available"),
        ("--gpus=104", "Batch job submission failed: Requested node configuration is not available"),
        ("--gres=gpu:a100:1", "Invalid generic resource (gres) specification\n(The GPU models are h100.)"),
        ("--gres=fpga:1", "Invalid generic resource (gres) specification"),
        ("-N 4 -G 2", "Invalid generic resource (gres) specification"),
        ("--mem=3T", "Memory specification can not be satisfied"),
        ("-c 113", "CPU count per node can not be satisfied"),
        ("-p gpu", "invalid partition specified: gpu"),
        ("-q high", "Invalid qos specification"),
        ("-C ib", "Invalid feature specification"),
        ("-d afterok:7", "Job dependency problem"),
        ("--reservation=x", "Requested reservation is invalid"),
        ("-t 0", "Requested time limit is invalid"),
        (
            "-N 12 --segment=5",
            "fatal: --segment=5 does not fit the job size (12): node count must be evenly divisible by segment size",
        ),
        ("--wrap hostname", "Script arguments not permitted with --wrap option"),
        ("--profile=fast", "Invalid --profile"),
        ("train.sh --gpus=8", "Options for sbatch go before the script's name"),
    ] {
        let answer = answer(&world, &format!("sbatch {options} train.sh"));
        assert!(answer.text.contains(expected) && answer.intents.is_empty(), "{options}: {}", answer.text);
    }
}

#[test]
fn segments_start_a_job_that_no_block_can_hold() {
    let mut world = cluster("gb200-nvl72", 36, "slurm-block");
    for options in ["-N 10", "-N 10", "-N 16 -t 30", "-N 16 -t 10 --segment=8"] {
        assert!(!enter(&mut world, &format!("sbatch {options} train.sh")).contains("no effect"));
    }
    pass(&mut world, 60);
    assert_eq!(said(&world, "squeue -h -j 3,4 -S i -o %t"), "PD\nR\n");
    assert!(said(&world, "scontrol show job 4").contains("\n   SegmentSize=8\n"));
    assert!(said(&world, "scontrol show job 4").contains("Features=(null)"));
    assert!(said(&world, "sbatch --switches=1@5 train.sh").contains("--switches has no effect"));
}

#[test]
fn a_higher_priority_moves_a_job_to_the_front() {
    let mut world = h100();
    (0..3).for_each(|_| drop(enter(&mut world, "sbatch -N 12 -t 10 train.sh")));
    assert_eq!(enter(&mut world, "scontrol update JobId=3 Priority=900000"), "");
    assert_eq!(said(&world, "squeue -h -t PD -o %i,%Q | head -n 1"), "3,900000\n");
    assert_eq!(
        said(&world, "scontrol update JobId=1 Priority=5"),
        "Job is no longer pending execution for job 1\n"
    );
    enter(&mut world, "scontrol update job 3 nice=100");
    assert_eq!(said(&world, "squeue -h -t PD -o %i,%y"), "2,0\n3,100\n");
    enter(&mut world, "scontrol update JobId=2 Priority=0");
    assert!(world.cluster_state().job(JobId(2)).unwrap().held);
    assert!(
        said(&cluster("pcie", 2, "fcfs"), "scontrol update JobId=1 Nice=1")
            .contains("doesn't use priorities")
    );
}

#[test]
fn a_reservation_keeps_its_nodes_for_its_users_until_it_is_deleted() {
    let mut world = h100();
    enter(&mut world, "sbatch -N 8 train.sh");
    let create = "scontrol create reservation StartTime=now Duration=120 Users=visitor";
    for (rest, expected) in [
        ("NodeCnt=5", "Requested nodes are busy"),
        ("Nodes=n01", "Requested nodes are busy"),
        ("NodeCnt=13 Flags=IGNORE_JOBS", "Requested node configuration is not available"),
        ("Nodes=x", "Invalid node name specified"),
        ("", "Either Nodes or NodeCnt must be given"),
        ("Color=red", "Unknown parameter Color=red"),
        ("NodeCnt=4", "Reservation created: visitor_1"),
        ("Nodes=n12", "already in reservation"),
    ] {
        let text = enter(&mut world, &format!("{create} {rest}"));
        assert!(text.contains(expected), "{rest}: {text}");
    }
    assert!(said(&world, "scontrol show reservation").contains("Nodes=n[09-12] NodeCnt=4"));
    enter(&mut world, "sbatch -N 1 train.sh");
    enter(&mut world, "sbatch -N 1 -t 5 --reservation=visitor_1 train.sh");
    assert_eq!(said(&world, "squeue -h -j 2,3 -S i -o %t"), "PD\nR\n");
    assert!(
        enter(&mut world, "scontrol delete ReservationName=visitor_1")
            .contains("Requested reservation is in use")
    );
    enter(&mut world, "scancel 3");
    assert_eq!(enter(&mut world, "scontrol delete reservation visitor_1"), "");
    assert_eq!(said(&world, "squeue -h -j 2 -o %t"), "R\n");
}
