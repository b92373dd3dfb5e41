//! Forecasts for two nodes at 12:00. Job 1 holds n1 until 14:00 at most.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use switchyard_inputs::site_files::SiteFiles;
use switchyard_site::snapshot::SnapshotOptions;
use switchyard_traces::Document;

use super::ChangeKind::{Cancel, Drain, Hold, Limit, Move, Policy, Resume};
use super::*;

const CONF: &str = "SelectType=select/cons_tres\nPriorityType=priority/multifactor\nPriorityWeightAge=1000\n\
                    PriorityWeightFairshare=100000\nPriorityWeightJobSize=50000\nSchedulerParameters=bf_interval=60\n\
                    NodeName=n[1-2] CPUs=4 RealMemory=1000\nPartitionName=all Nodes=n[1-2] Default=YES\n";

/// A pending job that needs whole nodes. Higher IDs were submitted later.
fn job(id: u32, user: &str, nodes: u32, hours: u32, rest: &str) -> String {
    let cpus = nodes * 4;
    format!(
        "JobId={id} JobName=work UserId={user}(1) Account=lab QOS=normal JobState=PENDING TimeLimit={hours:02}:00:00 \
         SubmitTime=2026-01-05T09:{id:02}:00 Partition=all NumNodes={nodes}-{nodes} NumCPUs={cpus} {rest}\n"
    )
}

/// The test cluster. With `used`, it has a history in which every job used that percentage of its limit.
fn cluster(waiting: &[String], used: Option<u32>) -> Arc<LiveCluster> {
    let running =
        job(1, "ann", 1, 4, "Priority=1 StartTime=2026-01-05T10:00:00 RunTime=02:00:00 NodeList=n1");
    let queue = running.replace("PENDING", "RUNNING") + &waiting.concat();
    let ended = |used: u32| {
        (100..130).map(move |id| {
            format!("{id}|old|2026-01-01T00:00:00|2026-01-01T00:00:00|{}|01:40:00|1|1|COMPLETED\n", used * 60)
        })
    };
    let history = used.map(|used| {
        "JobID|User|Submit|Start|ElapsedRaw|Timelimit|NNodes|NCPUS|State\n".to_owned()
            + &ended(used).collect::<String>()
    });
    let mut files =
        vec![Document::new("slurm.conf", CONF.to_owned()), Document::new("queue.txt", queue.to_owned())];
    files.extend(history.map(|text| Document::new("sacct.txt", text)));
    let options = SnapshotOptions { utc_offset: Some(3_600), ..SnapshotOptions::default() };
    Arc::new(LiveCluster::read_with(&files, SiteFiles::default(), options).unwrap())
}

fn answer(live: &Arc<LiveCluster>, find: &str, changes: &[(ChangeKind, &str)]) -> Answer {
    let changes: Vec<Change> = changes.iter().map(|(kind, text)| Change(*kind, (*text).to_owned())).collect();
    let remedies = changes.is_empty();
    let question = Question {
        find: find.to_owned(),
        what_ifs: vec![changes],
        remedies,
        rows: 9,
        draws: Some(3),
        ..Question::default()
    };
    let mut forecaster = Forecaster::new(Arc::clone(live)).unwrap();
    loop {
        if let Step::Done(answer) = forecaster.step(&question).unwrap() {
            return *answer;
        }
    }
}

/// The jobs in queue order, each with its start after the changes.
fn starts(live: &Arc<LiveCluster>, changes: &[(ChangeKind, &str)]) -> String {
    let told = |row: &Row| format!("{} {}", row.job, row.beside[0].0.about.words(live));
    answer(live, "", changes).rows.iter().map(told).collect::<Vec<_>>().join(", ")
}

/// Job 3 needs both nodes, and job 2 would delay it.
fn blocked(used: Option<u32>) -> Arc<LiveCluster> {
    cluster(
        &[
            job(2, "bob", 1, 3, "Priority=500 Reason=Priority"),
            job(3, "cy", 2, 4, "Priority=900 Reason=Resources"),
        ],
        used,
    )
}

#[test]
fn the_history_gives_the_likely_start_and_the_limits_the_latest() {
    let told = answer(&blocked(Some(75)), "bob", &[]);
    insta::assert_snapshot!(told.headline, @"Your job 2 should start around 16:00 if no other job is submitted.");
    assert!(
        told.spread.contains("past jobs used on this cluster (median 75% over 30 jobs)"),
        "{}",
        told.spread
    );
    assert!(told.why.contains("could delay job 3") && told.why.contains(" 14:00. "), "{}", told.why);
    assert!(answer(&blocked(None), "2", &[]).spread.contains("because there is no sacct history"));
    insta::assert_snapshot!(answer(&blocked(Some(75)), "1", &[]).headline, @"Job 1 has been running since 10:00. It should end around 13:00 (by 14:00 if it runs to its time limit).");
}

#[test]
fn the_reported_order_overrides_size_age_and_usage() {
    for base in [500_u32, 4_294_901_000] {
        let job = |id, user, nodes, above| job(id, user, nodes, 3, &format!("Priority={}", base + above));
        let live = cluster(&[job(2, "bob", 2, 0), job(3, "cy", 1, 3), job(4, "ann", 2, 6)], Some(100));
        assert_eq!(starts(&live, &[]), "4 14:00, 3 17:00, 2 20:00");
        assert_eq!(starts(&live, &[(Policy, "fcfs")]), "4 20:00, 3 17:00, 2 14:00");
    }
}

#[test]
fn each_change_moves_the_starts() {
    let live = blocked(Some(100));
    assert_eq!(starts(&live, &[(Drain, "n[2]")]), "3 never, 2 14:00");
    assert_eq!(starts(&live, &[(Drain, "n[1-2]"), (Resume, "n2")]), "3 never, 2 12:00");
    assert_eq!(starts(&live, &[(Cancel, "1")]), "3 12:00, 2 16:00");
    assert_eq!(starts(&live, &[(Hold, "3")]), "3 never, 2 12:00");
    assert_eq!(starts(&live, &[(Limit, "1=4:30:00")]), "3 14:30, 2 18:30");
    let line = &answer(&blocked(Some(75)), "", &[(Drain, "n1")]).what_ifs[0];
    insta::assert_snapshot!(line.words, @"With n1 drained, job 3 can no longer start; apart from that, jobs start 4 h earlier on average.");
    assert!(line.detail.ends_with(
        "The drained nodes should be idle around 13:00 (by 14:00 if their jobs run to their time limits)."
    ));
}

#[test]
fn runs_are_paired_so_that_a_change_without_effect_shows_none() {
    let live = cluster(
        &[
            job(2, "bob", 2, 9, "Priority=5"),
            job(3, "cy", 2, 4, "Priority=900"),
            job(4, "cy", 2, 4, "Priority=800"),
        ],
        None,
    );
    let row = &answer(&live, "4", &[(Cancel, "2")]).rows[0];
    assert!(row.start.earliest.bound() < row.start.about.bound());
    assert_eq!(row.beside, [(row.start, Some(0))]);
}

#[test]
fn a_canceled_or_timed_out_job_counts_as_ended_but_not_successful() {
    let after = |id, kind| {
        job(id, "bob", 1, 1, &format!("Priority=5 Reason=Dependency Dependency={kind}:1(unfulfilled)"))
    };
    let live = cluster(&[after(2, "afterok"), after(3, "afterany")], Some(100));
    assert_eq!(starts(&live, &[(Cancel, "1")]), "2 never, 3 12:00");
    assert_eq!(starts(&live, &[(Limit, "1=3:00:00")]), "2 never, 3 13:00");
    assert_eq!(starts(&live, &[(Limit, "1=10")]), "2 never, 3 12:00");
    assert!(answer(&live, "2", &[(Limit, "1=10")]).what_ifs[0].detail.contains("job 1 time out in 4 of 4"));
}

#[test]
fn a_remedy_matches_the_equivalent_what_if() {
    let live = blocked(Some(100));
    let told = answer(&live, "2", &[]);
    let shorter =
        told.remedies.iter().find(|line| line.change == Some(Change(Limit, "2=01:55:00".into()))).unwrap();
    assert_eq!(shorter.secs, answer(&live, "2", &[(Limit, "2=01:55:00")]).rows[0].beside[0].1);
    assert!(shorter.secs.unwrap() < -5 * 3_600);
    assert!(answer(&live, "3", &[]).remedies.iter().all(|line| line.change.is_none()));
    assert_eq!(told.starved[0].words, "bob: job 2 will have waited about 8 h 58 min in total.");
    assert!(told.starved[0].detail.contains("passed over in favor of 1 newer job "));
}

#[test]
fn an_answer_does_not_depend_on_earlier_questions() {
    let live = blocked(Some(100));
    let new = || Forecaster::new(Arc::clone(&live)).unwrap();
    let mut forecaster = new();
    for (find, remedies) in [("2", false), ("2", true), ("2", false), ("3", true)] {
        let question =
            Question { find: find.into(), remedies, rows: 9, draws: Some(1), ..Question::default() };
        assert_eq!(forecaster.answer(&question).unwrap(), new().answer(&question).unwrap());
    }
}

#[test]
fn a_limit_inferred_from_a_pending_reason_is_enforced() {
    let with =
        |user, reason| cluster(&[job(2, user, 1, 1, &format!("Priority=5 Reason={reason}"))], Some(100));
    for reason in [
        "QOSMaxJobsPerUserLimit",
        "QOSMaxCpuPerUserLimit",
        "QOSGrpNodeLimit",
        "AssocGrpCpuLimit",
        "AssocMaxJobsLimit",
        "MaxCpuPerAccount",
    ] {
        assert_eq!(starts(&with("ann", reason), &[]), "2 14:00", "{reason}");
    }
    for (user, reason) in [("bob", "QOSMaxCpuPerUserLimit"), ("ann", "AssocGrpCPUMinutesLimit")] {
        let live = with(user, reason);
        assert_eq!(starts(&live, &[]), "2 unknown");
        assert!(live.assumptions.iter().any(|said| said.contains(reason)));
    }
    let told = answer(&with("ann", "QOSMaxJobsPerUserLimit"), "2", &[]).headline;
    assert!(
        told.contains("assumed to equal current usage. Add the output of `sacctmgr -P show qos`"),
        "{told}"
    );
}

#[test]
fn a_reason_that_the_files_do_not_explain_replaces_the_start_time() {
    let with = |reason| cluster(&[job(2, "bob", 1, 1, &format!("Priority=5 Reason={reason}"))], Some(100));
    let told = answer(&with("Licenses"), "2", &[]);
    insta::assert_snapshot!(told.headline, @"Your job 2 has no reliable start time. Slurm reports Licenses, so it is waiting for a license. These files don't show when that will change. Add the output of `scontrol show licenses`. The jobs currently running on its eligible nodes will end by 14:00.");
    assert_eq!((told.unknowns[0].kind, told.rows[0].start.latest.at()), (UnknownKind::Reason, None));
    assert!(told.remedies.iter().all(|line| line.change.is_none()));
    for reason in
        ["Resources", "Priority", "ReqNodeNotAvail", "BurstBufferResources", "AssocGrpCPUMinutesLimit"]
    {
        let headline = answer(&with(reason), "", &[]).headline;
        assert!(headline.contains(&format!("job 2 is uncertain. Slurm reports {reason},")), "{headline}");
    }
    assert_eq!(answer(&blocked(None), "", &[]).unknowns, []);
}

#[test]
fn a_change_that_cannot_be_made_says_why() {
    let live = blocked(None);
    for (kind, text, said) in [
        (Drain, "n[2-3]", "unknown node \"n3\"; the nodes are n1 to n2"),
        (Drain, "n[1-", "expected a host list"),
        (Cancel, "2,9", "job \"9\" is not in"),
        (Hold, "1", "is already running"),
        (Limit, "2=0", "such as 4711=2:00:00"),
        (Move, "2=gpu", "(all)"),
        (Policy, "best", "policy \"best\""),
        (Policy, "PriorityWeightFairshare=1", "how much of a priority"),
    ] {
        assert!(Change(kind, text.into()).check(&live).unwrap_err().0.contains(said), "{text}");
    }
}

#[test]
fn a_cluster_gives_the_same_answer_after_transfer_to_a_worker() {
    // The job log isn't serialized, so only a forecaster that reads the files itself gives calibrated ranges.
    let live = Arc::new(LiveCluster { log: None, ..LiveCluster::clone(&blocked(Some(75))) });
    let sent = Arc::new(LiveCluster::from_json(&live.to_json(), live.jobs.clone()).unwrap());
    assert_eq!(answer(&sent, "2", &[]), answer(&live, "2", &[]));
}

#[test]
fn no_start_time_is_invented_behind_a_job_without_a_limit() {
    let endless = job(2, "bob", 2, 7, "Priority=9").replace("07:00:00", "UNLIMITED");
    let live = cluster(&[endless, job(3, "cy", 2, 4, "Priority=5")], Some(75));
    assert_eq!(starts(&live, &[(Policy, "fcfs")]), "2 13:00, 3 after 4 Feb 12:00");
}

#[test]
fn a_damaged_history_row_is_reported() {
    let row = "|old|2026-01-01T00:00:00|2026-01-01T00:00:00|60|01:40:00|1|1|COMPLETED\n";
    let history = format!(
        "JobID|User|Submit|Start|ElapsedRaw|Timelimit|NNodes|NCPUS|State\n7{row}8{}",
        row.replace("|60|", "|x|")
    );
    let queue = job(2, "bob", 1, 1, "Priority=5");
    let files = [("slurm.conf", CONF.as_bytes()), ("q", queue.as_bytes()), ("h", history.as_bytes())];
    let told = LiveCluster::read(&files).unwrap().assumptions.concat();
    assert!(told.contains("h: skipped 1 row") && told.contains("line 3"), "{told}");
}

#[test]
fn a_barred_job_is_starved_and_only_a_held_one_is_released() {
    let waits = |id, reason| job(id, "bob", 1, 1, &format!("Priority=5 Reason={reason}"));
    let live = cluster(&[waits(2, "JobHeldUser"), waits(3, "PartitionTimeLimit"), waits(4, "None")], None);
    assert_eq!(answer(&live, "2", &[]).remedies[0].change, Some(Change(ChangeKind::Release, "2".into())));
    let told = answer(&live, "3", &[]);
    assert!(told.remedies.is_empty() && told.why.contains("To see that limit, add the output"));
    insta::assert_snapshot!(told.starved[0].words, @"Not expected to start: job 3 (user bob). It has been pending for 2 h 57 min.");
    insta::assert_snapshot!(told.starved.last().unwrap().words, @"Not expected to start: job 2 (user bob).");
}

#[test]
fn sparse_truncated_or_mismatched_files_give_a_warning() {
    let runs = |id| {
        job(id, "ann", 1, 4, "StartTime=2026-01-05T10:00:00 RunTime=02:00:00 NodeList=n1")
            .replace("PENDING", "RUNNING")
    };
    let cautions = |other: &str| {
        let live = LiveCluster::read(&[("a", runs(1).as_bytes()), ("b", other.as_bytes())]).unwrap();
        answer(&Arc::new(live), "1", &[]).cautions.concat()
    };
    let told = cautions(&runs(2));
    assert!(
        told.contains("no list of nodes") && !told.contains("apart") && !told.contains("truncated"),
        "{told}"
    );
    assert!(cautions(&runs(2).replace("01-05", "01-06")).contains("are running (a, b)"));
    let told = cautions(&(runs(2) + "JobId=3 JobState=PENDING Partition=all"));
    for said in ["Copy the file again (b)", "Submit times", "CPUs or GPUs", "time limit"] {
        assert!(told.contains(said), "{said}: {told}");
    }
}

/// When a pending pod starts at the latest. It is 12:00 on a cluster of one node, whose other pods end at 13:00, 14:00 and so on.
fn pod_start(allocatable: &str, running: &[&str], pending: &str) -> String {
    let pod = |number: usize, requests: &str, node: &str| {
        format!(
            r#"{{"kind": "Pod", "metadata": {{"name": "p{number}", "creationTimestamp": "2026-01-05T12:00:00Z"}},
            "spec": {{"nodeName": "{node}", "activeDeadlineSeconds": {}, "containers": [{{"resources": {{"requests": {{{requests}}}}}}}]}}}}"#,
            3_600 * number
        )
    };
    let mut items = vec![format!(
        r#"{{"kind": "Node", "metadata": {{"name": "n"}}, "status": {{"allocatable": {{{allocatable}}}}}}}"#
    )];
    items.extend((1..).zip(running).map(|(number, requests)| pod(number, requests, "n")));
    items.push(pod(99, pending, ""));
    let text = format!(r#"{{"apiVersion": "v1", "items": [{}]}}"#, items.join(","));
    let live = Arc::new(LiveCluster::read(&[("cluster.json", text.as_bytes())]).unwrap());
    answer(&live, "", &[]).rows[0].start.by_limits.words(&live)
}

#[test]
fn pods_wait_for_exactly_what_they_request() {
    let (quarter, one, ib) = (r#""cpu": "250m""#, r#""cpu": 1"#, r#""rdma/ib": 1"#);
    let (gpu, slice) = (r#""nvidia.com/gpu": 1"#, r#""nvidia.com/mig-1g.10gb": 1"#);
    let mixed = r#""cpu": 8, "nvidia.com/gpu": 1, "nvidia.com/mig-1g.10gb": 7"#;
    for (allocatable, running, pending, expected) in [
        (one, &[quarter; 3][..], quarter, "12:00"),
        (one, &[quarter; 3], r#""cpu": "251m""#, "13:00"),
        (one, &[quarter; 3], one, "15:00"),
        (one, &[one], "", "12:00"),
        (one, &[""], one, "12:00"),
        (r#""cpu": "7910m""#, &[], r#""cpu": "7910m""#, "12:00"),
        (r#""cpu": "7910m""#, &[], r#""cpu": 8"#, "never"),
        (r#""cpu": 8, "pods": 2"#, &[one; 2], one, "13:00"),
        (r#""cpu": 8, "rdma/ib": 1"#, &[one, ib], ib, "14:00"),
        (one, &[], ib, "never"),
        (mixed, &[], r#""amd.com/gpu": 1"#, "never"),
        (mixed, &[slice, gpu], gpu, "14:00"),
        (mixed, &[gpu], slice, "12:00"),
    ] {
        assert_eq!(
            pod_start(allocatable, running, pending),
            expected,
            "{pending} on {allocatable} with {running:?}"
        );
    }
}
