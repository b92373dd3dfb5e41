//! Tests the terminal on a custom site, with partitions, dates, arrays, preemption, reservations and a
//! snapshot.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_actions::testing::{job, pass};
use switchyard_controls::intent::Intent;
use switchyard_forecast::LiveCluster;
use switchyard_model::{
    AdvanceReservation, ArrayTask, FleetSpec, Job, JobId, LicenceAsk, NodeId, Partition, Resources,
    SimDuration, SimTime, Site,
};
use switchyard_scheduler::{Policy, SlurmSettings};
use switchyard_sim::{Command, Environment, Scenario, World};

use super::tests::said;
use super::{Session, answer};

fn scenario(policy: Policy) -> Scenario {
    Scenario {
        policy: "own".into(),
        policies: vec![Policy { name: "own".into(), ..policy }],
        ..switchyard_actions::testing::scenario()
    }
}

/// Of array 10, tasks 0 and 1 run on n1 and n2 from 1 s on. At 100 s ada's job 20 preempts one. n4 is in maintenance.
fn site(secs: u64, tasks: u32) -> World {
    let task = |index: u32| {
        let mut job = job(10 + u64::from(index) * 100, "vision", 1, 600, 1);
        Arc::make_mut(&mut job.spec).terms.array = Some(ArrayTask { array: JobId(10), index, throttle: 2 });
        job
    };
    let mut urgent = job(20, "fluid-dynamics", 100, 60, 1);
    let spec = Arc::make_mut(&mut urgent.spec);
    (spec.user, spec.terms.partition) = ("ada".into(), Some("interactive".into()));
    spec.terms.licences = vec![LicenceAsk { name: "ansys".into(), count: 2 }];
    let max_time = Some(SimDuration::from_secs(3_600));
    let site = Site {
        partitions: vec![
            Partition { tier: 2, max_time, ..Partition::new("interactive", Some(vec![NodeId(0)])) },
            Partition { default: true, ..Partition::new("batch", None) },
        ],
        licences: [("ansys".into(), 5)].into(),
        reservations: vec![AdvanceReservation {
            name: "bios".into(),
            start: SimTime::ZERO,
            end: SimTime::from_secs(86_400),
            nodes: vec![NodeId(3)],
            users: Vec::new(),
            accounts: Vec::new(),
        }],
        ..Site::default()
    };
    let mut settings = SlurmSettings::default();
    for (key, value) in [
        ("PriorityType", "priority/multifactor"),
        ("PriorityWeightPartition", "1000"),
        ("PriorityWeightFairshare", "100"),
        ("PreemptType", "preempt/partition_prio"),
        ("PreemptMode", "REQUEUE"),
    ] {
        settings.set(key, value).unwrap();
    }
    let fleet =
        FleetSpec::uniform("own", 4, Resources { cpus: 16, gpus: 8, memory_mib: 4_096 }).build().unwrap();
    let jobs: Vec<Job> = (0..tasks).map(task).chain([urgent]).collect();
    let environment = Environment {
        site: Arc::new(site),
        unix_start: Some(1_767_571_200),
        instant: true,
        ..Environment::default()
    };
    let mut world =
        World::new(&Scenario { environment, ..scenario(settings.policy().unwrap()) }, fleet, jobs).unwrap();
    pass(&mut world, secs);
    world
}

fn carry_out(world: &mut World, line: &str) {
    for intent in answer(world, line).intents {
        match intent {
            Intent::Order(order) => world.apply(Command::Order(order)).unwrap(),
            Intent::Do(command) => world.apply(command).unwrap(),
            other => unreachable!("{other:?}"),
        }
    }
    pass(world, 1);
}

#[track_caller]
fn check(world: &World, cases: &[(&str, &str)]) {
    let wrong = cases.iter().filter(|(line, text)| said(world, line) != *text);
    let wrong: String = wrong.map(|(line, _)| format!("$ {line}\n{}", said(world, line))).collect();
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn nodes_by_partition_with_the_reasons_that_they_were_given() {
    let mut world = site(50, 6);
    let usual = "PARTITION   AVAIL  TIMELIMIT  NODES  STATE NODELIST\n\
                 interactive    up    1:00:00      1    mix n1\n\
                 batch*         up   infinite      1  maint n4\n\
                 batch*         up   infinite      2    mix n[1-2]\n\
                 batch*         up   infinite      1   idle n3\n";
    check(
        &world,
        &[
            ("sinfo", usual),
            ("sinfo -ho %C", "16/48/0/64\n"),
            ("sinfo -ht idle -o '%R %D'", "interactive 0\nbatch 2\n"),
        ],
    );
    carry_out(&mut world, "sudo scontrol update nodename=n[2-3] state=DRAIN reason=\"bad fan\"");
    check(
        &world,
        &[
            ("sinfo -hR", "bad fan              root      2026-01-05T00:00:50 n[2-3]\n"),
            (
                "sinfo -hNn n[2-3] -O nodelist:3,statelong:9,gresused:",
                "n2 draining gpu:8(IDX:0-7)\nn3 drained  gpu:0(IDX:N/A)\n",
            ),
            (
                "scontrol show node n2 | grep -E 'State|Reason'",
                "   State=MIXED+DRAIN\n   Reason=bad fan [root@2026-01-05T00:00:50]\n",
            ),
        ],
    );
    world.apply(Command::CrashNode(NodeId(2))).unwrap();
    carry_out(&mut world, "scontrol update node=n2 state=down reason=smoke");
    pass(&mut world, 60);
    check(&world, &[("sinfo -Rho '%N %t %E'", "n3 drain* bad fan\nn2 down smoke\n")]);
    carry_out(&mut world, "scontrol update node=n2 state=resume");
    check(&world, &[("sinfo -Rho %N", "n3\n")]);
}

#[test]
fn arrays_are_shown_and_canceled_by_their_ids() {
    let mut world = site(50, 6);
    check(
        &world,
        &[
            ("squeue -ho '%i %P %R'", "10_[2-5%2] batch (JobArrayTaskLimit)\n10_0 batch n1\n10_1 batch n2\n"),
            ("squeue -hrj 10_[1-2],10_5 -S -i -o %i:%A", "10_5:510\n10_2:210\n10_1:110\n"),
            (
                "sprio -j 10_2",
                "          JOBID PARTITION   PRIORITY       SITE  FAIRSHARE  PARTITION\n           10_2 batch           1100          0        100       1000\n",
            ),
        ],
    );
    carry_out(&mut world, "scancel 10_[3-4]");
    check(&world, &[("squeue -ht pd,ca -o %i,%t", "10_3,CA\n10_4,CA\n10_[2,5%2],PD\n")]);
    carry_out(&mut world, "scancel -u kaya --state=pending");
    carry_out(&mut world, "squeue -hw n2 | awk '{print $1}' | xargs scancel");
    check(&world, &[("squeue -ho %i", "10_0\n")]);
}

#[test]
fn the_accounting_has_windows_and_preempted_attempts() {
    check(
        &site(200, 2),
        &[
            (
                "sacct -DPnj 10_0 -o jobid,state,nodelist,end",
                "10_0|PREEMPTED|n1|2026-01-05T00:01:40\n10_0|PENDING|None assigned|Unknown\n",
            ),
            ("sacct -nX -u ada --format=JobID%3,Account,Elapsed%-9", " 20 fluid-dyn+ 00:01:00  \n"),
            ("sacct -Pno jobid -S now-10", "10_0\n10_1\n"),
            ("sacct -Pno jobid,state -S 2026-01-05 -E 00:01", "10_0|PREEMPTED\n10_1|RUNNING\n"),
            ("sacct -pno jobid -s CD,PR -S today -E now", "10_0|\n20|\n"),
            ("sacct -PnTo elapsedraw -j 20 -S 00:02", "40\n"),
        ],
    );
}

#[test]
fn the_rules_of_the_site_are_shown() {
    check(
        &site(120, 2),
        &[
            ("scontrol -o show lic", "LicenseName=ansys Total=5 Used=2 Free=3\n"),
            (
                "scontrol show res | head -1",
                "ReservationName=bios StartTime=2026-01-05T00:00:00 EndTime=2026-01-06T00:00:00 Duration=1-00:00:00\n",
            ),
            ("scontrol show part | grep -o 'MaxTime=.*'", "MaxTime=01:00:00\nMaxTime=UNLIMITED\n"),
            ("scontrol show config | grep -i preemptt", "PreemptType             = preempt/partition_prio\n"),
            ("sshare -nPUa -o account,user | sort", "fluid-dynamics|ada\nvision|kaya\n"),
        ],
    );
}

#[test]
fn the_current_user_is_announced_and_can_be_changed() {
    let (world, mut session) = (site(120, 2), Session::default());
    for line in ["squeue --me -ht R -o %i", "whoami", "su ada", "squeue -hu $USER -o %i"] {
        session.enter(&world, line);
    }
    let transcript = session.view().transcript;
    let printed: Vec<&str> = transcript.lines().filter(|line| !line.starts_with(super::PROMPT)).collect();
    assert_eq!(
        printed,
        ["10_1", "(You are logged in as kaya. Run \"su NAME\" to switch users.)", "kaya", "20"]
    );
}

fn snapshot(text: &str) -> (World, Session) {
    let live = Arc::new(LiveCluster::read(&[("snapshot.txt", text.as_bytes())]).unwrap());
    let environment = Environment {
        site: Arc::clone(&live.site),
        unix_start: Some(live.clock.unix_start),
        initial: Some(Arc::clone(&live.initial)),
        ..Environment::default()
    };
    let fleet = live.fleet_spec.build().unwrap();
    let mut world =
        World::new(&Scenario { environment, ..scenario(live.policy.clone()) }, fleet, live.jobs.clone())
            .unwrap();
    pass(&mut world, 0);
    let mut session = Session::default();
    session.set_snapshot(Some(&live));
    (world, session)
}

#[test]
fn a_snapshot_gives_names_and_local_times() {
    let job =
        "UserId=ada(1) TimeLimit=04:00:00 SubmitTime=2026-03-10T09:00:00 Partition=all NumNodes=1 NumCPUs=4";
    let (world, mut session) = snapshot(&format!(
        "# switchyard-snapshot 1 Time=1773146400 Zone=+0100\n[nodes]\n\
         NodeName=c1 CPUAlloc=4 CPUTot=4 RealMemory=1000 State=ALLOCATED Partitions=all\n\
         NodeName=c2 CPUAlloc=0 CPUTot=4 RealMemory=1000 State=IDLE+DRAIN Partitions=all Reason=bad disk\n[jobs]\n\
         JobId=1 JobName=train {job} JobState=RUNNING StartTime=2026-03-10T12:00:00 NodeList=c1\n\
         JobId=2 JobName=eval {job} JobState=PENDING Priority=5 ExcNodeList=c2\n\
         JobId=3 JobName=later {job} JobState=PENDING Priority=0 Reason=JobHeldUser\n\
         JobId=4 JobName=next {job} JobState=PENDING Priority=4\n[end]\n"
    ));
    for (line, last) in [
        ("sacct -Pj 1 -o jobname,start,elapsed", "train|2026-03-10T12:00:00|01:40:00"),
        ("squeue -n eval -o '%S %f %x'", "2026-03-10T16:00:00 (null) c2"),
        ("squeue -j 2 -o %r", "Resources"),
        ("squeue -j 4 -o %r", "Priority"),
        ("squeue -j 3 -o %r", "JobHeldUser"),
        ("sinfo -R -o '%N %t %E'", "c2 drain bad disk"),
    ] {
        session.enter(&world, line);
        assert_eq!(session.view().transcript.lines().last(), Some(last), "{line}");
    }
}

fn recorded(folder: &str) -> String {
    switchyard_test_data::recording(&format!("schedulers/{folder}/cluster.json"))
}

/// Runs `kubectl` ten minutes after a dump, and returns its output with single spaces.
fn kubectl_on(dump: &str) -> impl FnMut(&str) -> String + use<> {
    let (mut world, mut session) = snapshot(dump);
    pass(&mut world, 600);
    move |line| {
        session.enter(&world, "clear");
        session.enter(&world, &format!("kubectl {line}"));
        session.view().transcript.split_whitespace().collect::<Vec<_>>().join(" ")
    }
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no \"{part}\" in: {text}");
    }
}

/// The expected counts and phases are those in the `status` of the recorded objects.
#[test]
fn kubectl_lists_a_dump_s_queues_as_the_real_cluster_did() {
    let mut kueue = kubectl_on(&recorded("kueue/dumps/teams_and_flavors"));
    assert_has(
        &kueue("get localqueues -A"),
        &["training infra infra 2 2", "training trading trading 2 3", "at the time of the dump"],
    );
    assert_has(
        &kueue("describe workload job-j03-6faa6"),
        &["Name: job-j03-6faa6 Namespace: training", "Cluster Queue: research Flavor: a100"],
    );
    assert_has(&kueue("describe workload training/j08"), &["Quota Reserved: False", "NoQuota"]);
    assert_has(
        &kubectl_on(&recorded("volcano/dumps/podgroups_capacity_tree"))("get podgroups"),
        &["serving/chat Running 3 3", "speech/tts Inqueue 1", "vision/detector Running 2 2"],
    );
    assert_has(
        &kubectl_on(&recorded("kai/dumps/fractions"))("describe podgroup j03-notebook"),
        &["GPUs Requested: 0.75"],
    );
}

#[test]
fn kubectl_filters_a_dump_by_namespace() {
    let mut volcano = kubectl_on(&recorded("volcano/dumps/podgroups_capacity_tree"));
    let groups = volcano("get podgroups -n serving");
    assert!(groups.contains(" chat Running 3 3") && !groups.contains("detector"), "{groups}");
    assert_has(&volcano("describe podgroup chat --namespace serving"), &["Name: chat Namespace: serving"]);
    assert_has(&volcano("describe podgroup chat -n vision"), &["(NotFound)"]);
    assert_has(&volcano("get podgroups -n web"), &["No resources found in web namespace."]);
    assert_has(&volcano("get podgroups -n web -A"), &["serving chat Running", "vision detector Running"]);
    assert_has(&volcano("get queues -n web"), &["NAME PARENT"]);

    let (mut world, mut session) = snapshot(&recorded("volcano/dumps/podgroups_capacity_tree"));
    pass(&mut world, 10);
    let mut last_line = |line: &str| {
        session.enter(&world, &format!("kubectl {line}"));
        session.view().transcript.lines().last().unwrap().to_owned()
    };
    let pod = last_line("get pods -n serving | awk '{print $1}'");
    assert!(["chat", "embedder", "podgroup", "ranker"].iter().any(|name| pod.starts_with(name)), "{pod}");
    assert_eq!(
        last_line(&format!("describe pod -n serving {pod} | grep Namespace:")),
        "Namespace:    serving"
    );
    assert_has(&last_line(&format!("describe pod -n vision {pod}")), &["(NotFound)"]);
}

#[test]
fn a_dump_s_workloads_keep_their_local_queue_and_can_be_inactive() {
    let mut dump: Value = serde_json::from_str(&recorded("kueue/dumps/teams_and_flavors")).unwrap();
    let items = dump["items"].as_array_mut().unwrap();
    for item in items.iter_mut() {
        match item["metadata"]["name"].as_str() {
            Some("job-j08-999be") => item["spec"]["queueName"] = json!("night"),
            Some("job-j09-af502") => item["spec"]["active"] = json!(false),
            _ => {}
        }
    }
    items.push(json!({
        "apiVersion": "kueue.x-k8s.io/v1beta2", "kind": "LocalQueue",
        "metadata": {"name": "night", "namespace": "training"},
        "spec": {"clusterQueue": "research", "stopPolicy": "Hold"},
    }));
    let mut kubectl = kubectl_on(&dump.to_string());
    assert_has(&kubectl("get lq"), &["infra infra 1 2", "night research 1 0", "research research 1 2"]);
    assert_has(&kubectl("describe wl j08"), &["Active: true Queue Name: night", "night is stopped"]);
    assert_has(&kubectl("describe wl j09"), &["Active: false"]);
}
