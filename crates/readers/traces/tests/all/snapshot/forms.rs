//! One cluster in all the forms that its commands print.

use switchyard_model::{Oracle, SimDuration, SimTime};
use switchyard_site::slurm_conf::SlurmConf;
use switchyard_site::snapshot::{Part, part_of};
use switchyard_traces::{ReadOptions, kind_of};
use switchyard_workload::Workload;

use super::*;

#[test]
fn all_complete_forms_give_the_same_jobs() {
    let (jobs, nodes) = (file("jobs.txt"), file("nodes.txt"));
    let one_line = |text: &str| text.replace("\n   ", " ");
    let plain: Vec<&str> = jobs.lines().filter(|line| !line.contains("CPU_IDs")).collect();
    for snapshot in [
        read(&[&jobs, &nodes]),
        read(&[&(one_line(&jobs) + &one_line(&nodes))]),
        read(&[&plain.join("\r\n"), &nodes]),
        read_files("squeue.json sinfo.json"),
        read_files("sinfo.txt squeue.txt squeue.json nodes.txt"),
    ] {
        assert_eq!((snapshot.jobs.len(), snapshot.initial.running.len()), (28, 5));
        assert!(size(&snapshot, "7").starts_with("g0 16/[0, 1, 2, 3]/8000 + g1 4/["));
        assert_eq!(size(&snapshot, "9"), "n0 8/[]/4000 + n1 3/[]/1500");
        // One CPU was asked for; the tasks that run got a core of two.
        assert_eq!(size(&snapshot, "8_9"), "1 nodes 2/1/1000");
        assert_eq!(size(&snapshot, "13"), "3 nodes 2/4/16000");
        assert_eq!(size(&snapshot, "14"), "4 tasks 4/2/2048");
        assert_eq!(spec(&snapshot, "15").shape.total().gpus, 10);
        assert_eq!(spec(&snapshot, "24+1").terms.options.heterogeneous_job.as_deref().unwrap(), "24");
        assert!(spec(&snapshot, "13").terms.exclusive && !spec(&snapshot, "14").terms.exclusive);
        assert_eq!(&*snapshot.reported[&spec(&snapshot, "7").id].name, "my run x=1");
        assert_eq!(&*snapshot.reported[&spec(&snapshot, "24+1").id].name, "wrap");
        assert_eq!((snapshot.find("8").len(), spec(&snapshot, "8_0").terms.array.unwrap().throttle), (10, 2));
        assert_eq!(held(&snapshot), ["10", "16"]);
        assert_eq!(waits_for(&snapshot, "17").len(), 11);
        assert_eq!((waits_for(&snapshot, "20"), waits_for(&snapshot, "22_4")), (vec!["9"], vec!["8_4"]));
        let delay = |id| spec(&snapshot, id).terms.begin.since(spec(&snapshot, id).submit);
        assert_eq!([delay("21"), delay("19")], [10_800, 500 * 60 - 4].map(SimDuration::from_secs));
        assert_eq!(out_of_service(&snapshot), [(4, false, "fan"), (5, true, "bad dimm, ticket=4")]);
        assumes(&snapshot, "another year (job 9)");
    }
}

#[test]
fn tables_give_the_same_jobs_with_less_detail() {
    for names in ["squeue.txt sinfo.txt", "squeue_long.txt sinfo_long.txt", "squeue_all.txt nodes.txt"] {
        let snapshot = read_files(names);
        assert_eq!((snapshot.jobs.len(), snapshot.initial.running.len()), (28, 5), "{names}");
        assert!(snapshot.reported[&spec(&snapshot, "7").id].name.starts_with("my run x"));
        assert_eq!(spec(&snapshot, "8_0").terms.array.unwrap().throttle, 2);
        assert_eq!(snapshot.initial.unavailable.len(), 2);
    }
    let all = read_files("squeue_all.txt nodes.txt");
    assert_eq!(size(&all, "7"), "g0 16/[0, 1, 2, 3]/500 + g1 4/[0]/500");
    assert_eq!(all.reported[&spec(&all, "14").id].priority, Some(1000));
}

#[test]
fn a_queue_or_nodes_alone_will_do() {
    let queue = read_files("squeue.json");
    let nodes = queue.fleet.build().unwrap();
    let sizes: Vec<_> = nodes.nodes().iter().map(|node| (&*node.name, node.capacity.gpus)).collect();
    assert_eq!(sizes, [("g0", 4), ("g1", 4), ("n0", 0), ("n1", 0), ("assumed-gpu5", 4)]);
    assumes(&queue, "no list of nodes");
    let nodes = read_files("nodes.txt");
    assert_eq!((nodes.jobs.len(), size(&nodes, "hidden2").as_str()), (4, "g1 8/[0, 1, 2]/4000"));
    assumes(&nodes, "no list of jobs");
}

#[test]
fn simulated_time_is_the_local_time_of_day() {
    for names in ["jobs.txt", "squeue_long.txt", "squeue_all.txt", "squeue.json jobs.txt"] {
        assert_eq!(read_files(names).initial.at.to_string(), "10:44:26", "{names}");
    }
    let both = read_files("squeue.json jobs.txt");
    assert_eq!((both.utc_offset, both.unix_start), (Some(3600), 1_798_153_200));
    // The nodes' local stamps must not move the queue an hour ahead.
    assert_eq!(read_files("squeue.json nodes.txt").initial.at.to_string(), "09:44:20");
    assumes(&read_files("squeue.txt"), "no timestamp");
}

#[test]
fn the_site_is_read_and_written_as_configuration() {
    let snapshot = read_files(
        "jobs.txt nodes.txt partitions.txt reservations.txt config.txt topology.txt qos.txt assoc.txt",
    );
    let site = &snapshot.site;
    assert_eq!(
        (site.partitions[1].tier, site.partitions[1].max_time),
        (2, Some(SimDuration::from_secs(172_800)))
    );
    assert_eq!(
        (site.reservations.len(), site.reservations[2].start.to_string().as_str()),
        (16, "1-19:44:14")
    );
    assert_eq!((site.licences["matlab"], spec(&snapshot, "8_5").terms.licences.len()), (2, 1));
    assert_eq!(site.qos[1].limits.running_per_user.unwrap().gpus, Some(8));
    assert_eq!(site.associations[1].limits.running.unwrap().memory_mib, Some(102_400));
    let conf = SlurmConf::read("c", &snapshot.configuration[0].1, &mut |_| Err(String::new())).unwrap();
    assert_eq!(conf.setting("KillWait").unwrap().value, "30");
    let fleet = snapshot.fleet.build().unwrap();
    assert_eq!(conf.fleet().unwrap().build().unwrap().capacity(), fleet.capacity());
    assert_eq!(conf.site(&fleet).0.partitions, site.partitions);
    assert_eq!(snapshot.configuration[1].0, "topology.conf");

    let lax = read(&[&file("nodes.txt"), &file("qos.txt"), &file("config.txt").replace("limits,", "")]);
    assert_eq!(lax.site.qos[1].limits.running_per_user, None);
    let tree = read(&[&file("nodes.txt"), "Account|User|Share\nroot||1\n a||2\n  b||3\n   b|u|4\n c||5\n"]);
    let parents: Vec<_> = tree.site.associations.iter().map(|one| one.parent.as_deref()).collect();
    assert_eq!(parents, [None, Some("a"), None, None]);
}

#[test]
fn other_releases_write_other_json() {
    let snapshot = read_files("made_up_releases.json");
    assert_eq!((snapshot.jobs.len(), snapshot.initial.at), (3, SimTime::from_secs(9 * 3600)));
    assert_eq!(size(&snapshot, "2108"), "a1 4/[1]/400 + a2 2/[0]/200");
    assert_eq!(size(&snapshot, "2405"), "a1 1/[0]/256 + a2 3/[1, 3]/768");
    assert_eq!(size(&snapshot, "2505"), "1 nodes 4/4/0");
    assert_eq!(spec(&snapshot, "2505").terms.gpu_models, ["h100".into()]);
    assert_eq!(
        (&*spec(&snapshot, "2108").user, spec(&snapshot, "2405").limit),
        ("1001", SimDuration::from_secs(5400))
    );
    assert_eq!(snapshot.fleet.classes[0].node, snapshot.fleet.classes[1].node);
    assert_eq!(snapshot.site.partitions[0].default_time, Some(SimDuration::from_secs(1800)));
    assert_eq!(snapshot.site.reservations[0].start, SimTime::from_secs(11 * 3600));
    assumes(&snapshot, "another year (jobs 2108, 2505)");
}

#[test]
fn pods_are_jobs() {
    let snapshot = read_files("made_up_kubernetes.json");
    assert_eq!((snapshot.jobs.len(), snapshot.initial.at), (4, SimTime::from_secs(36_000)));
    assert_eq!(size(&snapshot, "ml/train"), "gpu-9 4/[0, 1]/8192");
    // The small service takes 64 MiB of its node.
    assert_eq!(snapshot.fleet.build().unwrap().nodes()[1].capacity.memory_mib, 65_536 - 64);
    assert_eq!(spec(&snapshot, "train").limit, SimDuration::from_secs(7230));
    assert_eq!(held(&snapshot), ["ml/nowhere", "ml/gated"]);
    assert_eq!(out_of_service(&snapshot), [(0, true, "NotReady"), (2, false, "SchedulingDisabled")]);
    let (fleet, wanted) = (snapshot.fleet.build().unwrap(), &spec(&snapshot, "next").terms.features[0]);
    let accepted = fleet.nodes().iter().filter(|node| node.features.contains(wanted));
    assert_eq!(accepted.map(|node| (&*node.name, node.capacity.cpus)).collect::<Vec<_>>(), [("gpu-9", 16)]);
}

#[test]
fn traces_and_configuration_files_are_not_snapshot_parts() {
    for text in [
        &file("sacct.json"),
        &file("sacct.txt"),
        "# CPUTot=4 in scontrol\nNodeName=n1 CPUs=4 State=IDLE\n",
        "PartitionName=p Nodes=n1\n",
        "SwitchName=s Nodes=n1\n",
        "JOBID,SUBMIT_TIME,START_TIME,END_TIME,TIME_LIMIT,CPUS\n",
        "{\"jobs\": [], \"profiles\": {}}",
    ] {
        assert_eq!(part_of(text), None, "{text}");
    }
    assert_eq!(part_of("No jobs in the system\n"), Some(Part::Queue));
    for name in ["jobs.txt", "nodes.txt", "squeue_all.txt", "sinfo.json"] {
        assert!(kind_of(name, file(name).as_bytes()).unwrap().snapshot_part().is_some(), "{name}");
    }
}

fn trace(text: &str) -> Result<Workload, String> {
    let read = switchyard_traces::read("f", text.as_bytes(), &ReadOptions::default());
    read.map(|(workload, _)| workload).map_err(|error| error.to_string())
}

#[test]
fn sacct_in_json_equals_sacct_in_text() {
    let jobs = |text: &str| {
        let workload = trace(text).unwrap();
        let mut jobs: Vec<_> =
            workload.jobs.iter().zip(&workload.history).map(|job| format!("{job:?}")).collect();
        jobs.sort();
        (jobs, workload.origin)
    };
    let (json, text) = (file("sacct.json"), jobs(&file("sacct.txt")));
    assert_eq!(text.0.len(), 12);
    let newer = json
        .replace("\"COMPLETED\"", "[\"COMPLETED\"]")
        .replace("\"limit\":null", r#""limit":{"set":false,"infinite":true,"number":0}"#)
        .replace("\"limit\":240", r#""limit":{"set":true,"infinite":false,"number":240}"#)
        .replace("\"task_id\":null", r#""task_id":{"set":false,"infinite":false,"number":0}"#)
        .replace("\"tres\":", r#""steps": [{"name": "]", "nodes": {"list": []}}], "tres":"#);
    let list = json.split_once("\"jobs\":").unwrap().1.trim_end().trim_end_matches('}');
    let copied = format!("[me@login ~]$ sacct --json\n{json}[me@login ~]$ ");
    for form in [&json, &newer, &newer.replace('\n', ""), list, &copied] {
        assert_eq!(jobs(form), text);
    }
    let said = trace(&json.replace("\"elapsed\":1,", "\"elapsed\":\"x\",")).unwrap_err();
    assert!(said.starts_with("f, line 6, ElapsedRaw of jobs[4]: expected"), "{said}");
    assert!(trace(&json[..5000]).unwrap_err().contains("is truncated"));
    assert!(trace(&json.replace("\"elapsed\":1,", "1,")).unwrap_err().starts_with("f, line 6, column "));
}

#[test]
fn a_queue_is_a_trace_of_jobs_that_run_to_their_limits() {
    let workload = trace(&file("squeue.json")).unwrap();
    let runtime =
        |id| Oracle::new().runtime(&workload.jobs.iter().find(|job| job.spec.id.0 == id).unwrap().truth);
    assert_eq!(
        (workload.jobs.len(), [1, 7, 13].map(runtime)),
        (34, [3, 6000, 3600].map(SimDuration::from_secs))
    );
}

#[test]
fn a_site_that_uses_every_feature_is_read_whole() {
    let snapshot = read_files("made_up_site.txt made_up_limits.json");
    assert_eq!((snapshot.jobs.len(), snapshot.initial.running.len()), (10, 4));
    // Slurm's GPU 0 is an H100, which comes after the MIG profile in order of name.
    assert_eq!(size(&snapshot, "1"), "g1 2/[3]/100");
    assert_eq!(size(&snapshot, "3"), "b1 8/[]/0 + b2 8/[]/8000");
    let quotas = snapshot.site.quotas.clone().unwrap();
    assert_eq!((quotas.limits.len(), &*quotas.partition_qos["gpu"]), (6, "part"));
    assert_eq!(snapshot.fleet.build().unwrap().topology().block_sizes, [2, 4]);
    assert_eq!(spec(&snapshot, "7").terms.options.segment, Some(2));
    assert_eq!(spec(&snapshot, "8").terms.options.magnetic_reservation.as_deref().unwrap(), "class");
}

#[test]
fn changed_numbers_leave_a_consistent_state_or_an_error() {
    let values =
        ["0", "1", "3", "70", "4294967295", "4294967293", "18446744073709551615", "", "-1", "UNLIMITED"];
    let mut state = 1usize;
    for names in [
        "jobs.txt nodes.txt partitions.txt",
        "squeue_long.txt sinfo.txt",
        "made_up_releases.json",
        "made_up_site.txt made_up_limits.json",
        "made_up_kubernetes.json",
    ] {
        let whole = names.split(' ').map(file).collect::<Vec<_>>().join("\x0c");
        let parts: Vec<&[u8]> =
            whole.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit()).collect();
        for _ in 0..40 {
            let mut parts = parts.clone();
            for _ in 0..3 {
                state = state.wrapping_mul(1_103_515_245).wrapping_add(12_345) % (1 << 31);
                let place = ((state >> 8) % (parts.len() - 1)) | 1;
                parts[place] = values[(state >> 4) % values.len()].as_bytes();
            }
            rules::any(&String::from_utf8_lossy(&parts.concat()));
        }
    }
}
