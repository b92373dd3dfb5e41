//! Opens each recorded dump and snapshot as the page does, and requires all views to agree about every pending job.
#![allow(clippy::panic, clippy::expect_used)]

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_actions::accounts::Accounts;
use switchyard_actions::policy::{Expected, start_label};
use switchyard_actions::queue::{QueueFilter, Waiters};
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::ForecastIntent;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{JobId, NodeId, SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::{Command, Event, JobState, Order, Scenario, World};
use switchyard_site::snapshot::Part;
use switchyard_test_data::{recording, recordings_in};
use switchyard_traces::kubernetes::Dump;
use switchyard_traces::{FileKind, classify};
use switchyard_view::forecast::{
    Answer, Change, ChangeKind, ForecastState, Forecaster, LiveCluster, Question,
};
use switchyard_view::inspector::InspectorView;
use switchyard_view::queue_table::{QueueView, Sort};
use switchyard_view::queues::QueuesView;

use crate::common::{figures, file, scratch};
use crate::forecasts::dumps::{node, pending, running, with};

const RECORDED: [(&str, &str); 6] = [
    ("kueue/dumps/teams_and_flavors", "cluster.yaml"),
    ("kueue/dumps/pod_groups_in_racks", "cluster.yaml"),
    ("volcano/dumps/podgroups_capacity_tree", "cluster.json"),
    ("volcano/dumps/volcano_jobs", "cluster.yaml"),
    ("kai/dumps/dra", "cluster.yaml"),
    ("kai/dumps/fractions", "cluster.yaml"),
];
const KUEUE_EXAMPLE: &str = include_str!("../../../../../traces/snapshots/kueue.yaml");
const SLURM_EXAMPLE: &str = include_str!("../../../../../traces/snapshots/example.txt");
/// The scene's scheduler takes no time, while a forecast's waits for its next cycle after each job ends.
const CYCLES: SimDuration = SimDuration::from_secs(10);

/// A victim in the scene is gone at its time limit, while one in a forecast uses its whole grace period even then.
const GRACE: SimDuration = SimDuration::from_secs(30);

/// The files of one cluster, each with its name.
#[derive(Clone)]
struct Files {
    title: String,
    texts: Vec<(String, String)>,
}

impl Files {
    fn single(name: &str, text: &str) -> Files {
        Files { title: name.to_owned(), texts: vec![(name.to_owned(), text.to_owned())] }
    }

    fn open(&self) -> Opened {
        let files = self.texts.iter().map(|(name, text)| InputFile {
            is_dump: classify(name, text) == Ok(FileKind::Snapshot(Part::Kubernetes)),
            ..InputFile::new(name, text.as_bytes())
        });
        let source = RunSource::snapshot(files.collect(), 7).prepared().unwrap();
        let world = source.world().unwrap_or_else(|error| panic!("{}: {error}", self.title));
        Opened { live: Arc::clone(source.live().unwrap()), world, source }
    }

    /// What a subcommand prints as JSON for these files.
    fn ask(&self, words: &[&str]) -> Value {
        let folder = scratch(&format!("{}-{}", words[0], self.title.replace('/', "-")));
        std::fs::create_dir_all(&folder).unwrap();
        let write = |(name, text): &(String, String)| {
            let path = folder.join(name);
            std::fs::write(&path, text).unwrap();
            path.to_str().unwrap().to_owned()
        };
        let paths: Vec<String> = self.texts.iter().map(write).collect();
        let paths: Vec<&str> = paths.iter().map(String::as_str).collect();
        figures(&[words, &paths].concat())
    }
}

struct Opened {
    source: RunSource,
    live: Arc<LiveCluster>,
    world: World,
}

impl Opened {
    fn forecast(&self) -> Answer {
        let question = Question { rows: usize::MAX, ..Question::default() };
        Forecaster::new(Arc::clone(&self.live)).unwrap().answer(&question).unwrap()
    }

    fn job(&self, name: &str) -> JobId {
        self.live.find(name)[0]
    }

    fn state_of(&self, name: &str) -> JobState {
        self.world.cluster_state().job(self.job(name)).unwrap().state
    }

    fn pass(&mut self, secs: u64) {
        self.world.run_until(self.world.now() + SimDuration::from_secs(secs), u64::MAX);
        assert_eq!(self.world.violations(), [], "{}", self.live.name);
    }
}

fn queue_dumps() -> Vec<Files> {
    let recorded = RECORDED.map(|(folder, cluster)| Files {
        title: folder.to_owned(),
        texts: [cluster, "configmap.yaml"]
            .map(|name| (name.to_owned(), recording(&format!("schedulers/{folder}/{name}"))))
            .into(),
    });
    recorded.into_iter().chain([Files::single("kueue.yaml", KUEUE_EXAMPLE)]).collect()
}

fn slurm_snapshots() -> Vec<Files> {
    let recorded = recordings_in("slurm/snapshots").into_iter().map(|folder| {
        let paths = recordings_in(&folder).into_iter().filter(|path| !path.ends_with(".csv"));
        let texts = paths.map(|path| (path[folder.len() + 1..].to_owned(), recording(&path))).collect();
        Files { title: folder, texts }
    });
    recorded.chain([Files::single("example.txt", SLURM_EXAMPLE)]).collect()
}

/// Checks each pending job, and returns how many there are.
fn assert_views_agree(files: &Files) -> usize {
    let opened = files.open();
    let Opened { live, world, .. } = &opened;
    let (forecast, accounts) = (opened.forecast(), Accounts::of(world.jobs()));
    while world.forecast().len() < forecast.rows.len() && world.continue_forecast() {}
    let table = QueueView::of(world, &accounts, Sort::default(), QueueFilter::All, None);
    let queues = QueuesView::of(world, &accounts);
    let now = files.ask(&["now", "--no-remedies"]);
    assert_eq!(table.len(), forecast.rows.len(), "{}", files.title);
    assert_eq!(table.start_heading(), start_label(false));
    assert_eq!(queues.is_some(), live.queue_manager().is_some(), "{}", files.title);

    for (place, row) in forecast.rows.iter().enumerate() {
        let name = live.label(row.job);
        let about = format!("{}, job {name}", files.title);
        let start = row.start.by_limits.at().map(|at| live.time(at));

        let waiter = table.row(table.row_of(row.job).unwrap()).unwrap().waiter;
        assert_eq!(waiter.name(), name, "{about}");
        let with_evidence = format!("{} {}", waiter.reason(), waiter.evidence());
        assert!(
            row.why == waiter.reason() || row.why == with_evidence,
            "{about}: {with_evidence} / {}",
            row.why
        );
        let shown =
            matches!(waiter.expected(), Expected::At(_)).then(|| table.start_words(&waiter.expected()));
        assert_eq!(shown, start, "{about}");

        let inspector = InspectorView::of(world, &accounts, Thing::Job(row.job)).unwrap();
        assert_eq!(inspector.title, format!("Job {name}"), "{about}");
        let fact = inspector.facts.iter().find(|fact| fact.label == start_label(false)).unwrap();
        assert_eq!(fact.value, waiter.expected().long(world.names(), world.now()), "{about}");
        assert!(start.as_ref().is_none_or(|start| fact.value.starts_with(start)), "{about}: {}", fact.value);
        // The caption gives Slurm's reasons a subject, as in "It needs 4 nodes".
        let caption = format!("{} {}", inspector.detail, inspector.evidence);
        assert!(waiter.assessment.is_none() || caption.contains(&waiter.reason()), "{about}: {caption}");

        if let Some(steps) = forecast.queues.as_ref().and_then(|report| report.now.steps.get(&row.job)) {
            let explanation = &queues.as_ref().unwrap().pending[&row.job];
            assert!(explanation.title.contains(&format!(" {name} ")), "{about}: {}", explanation.title);
            assert_eq!(&explanation.steps, steps, "{about}");
        }

        let listed = &now["jobs"][place];
        let by_limits = row.start.by_limits.at().map(|at| live.clock.iso(at));
        assert_eq!(
            (listed["id"].as_str(), listed["why"].as_str()),
            (Some(&*name), Some(&*row.why)),
            "{about}"
        );
        assert_eq!(listed["start"]["by_limits"].as_str(), by_limits.as_deref(), "{about}");
        // Each call forecasts the whole queue again, so a long one is sampled.
        if place % forecast.rows.len().div_ceil(4) == 0 {
            let explained = files.ask(&["explain", &name]);
            for key in ["id", "why", "start"] {
                assert_eq!(explained[key], listed[key], "{about}");
            }
        }
    }
    forecast.rows.len()
}

#[test]
fn all_views_agree_about_a_dump_with_queues() {
    for files in queue_dumps() {
        assert!(assert_views_agree(&files) > 0, "{} has no pending jobs", files.title);
    }
}

#[test]
fn all_views_agree_about_a_slurm_snapshot() {
    assert!(slurm_snapshots().iter().map(assert_views_agree).sum::<usize>() > 20);
}

#[test]
fn all_views_agree_about_a_dump_without_queues() {
    let gpus = |count: u32| json!({"nvidia.com/gpu": count.to_string()});
    let items = [
        node("n", gpus(8)),
        running("old", "n", 14, gpus(6)),
        pending("new", gpus(4)),
        pending("huge", gpus(9)),
    ];
    let text = json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string();
    assert_eq!(assert_views_agree(&Files::single("pods.json", &text)), 2);
}

/// At the time of the dump, the scene shows the forecast's own words. From then on, its scheduler has to find the same.
#[test]
fn once_it_plays_the_scene_keeps_the_forecast_s_reasons_and_times() {
    for files in queue_dumps() {
        let mut opened = files.open();
        let forecast = opened.forecast();
        opened.pass(2);
        opened.world.forecast();
        let waiters = Waiters::of(&opened.world);
        for row in &forecast.rows {
            let about = format!("{}, job {}", files.title, opened.live.label(row.job));
            let waiter = waiters.get(waiters.place_of(row.job).expect(&about)).unwrap();
            assert_eq!(format!("{} {}", waiter.reason(), waiter.evidence()).trim_end(), row.why, "{about}");
            match (waiter.planned, row.start.by_limits.at()) {
                (Some(scene), Some(at)) => {
                    assert!((at - GRACE..=at + CYCLES).contains(&scene), "{about}: {scene}, {at}");
                }
                (scene, at) => assert_eq!(scene, at, "{about}"),
            }
        }
    }
}

#[test]
fn the_scene_plays_the_forecast_s_first_sampled_run() {
    for files in queue_dumps() {
        let mut opened = files.open();
        let question = Question { rows: usize::MAX, draws: Some(1), ..Question::default() };
        let forecast = Forecaster::new(Arc::clone(&opened.live)).unwrap().answer(&question).unwrap();
        let starts: BTreeMap<JobId, SimTime> =
            forecast.rows.iter().filter_map(|row| Some((row.job, row.start.about.at()?))).collect();
        let mut placed = BTreeMap::new();
        // Playing a day of heartbeats is slow, so the world starts just before each start.
        for (&job, &at) in &starts {
            opened.world = opened.source.late_start(at - CYCLES).unwrap().finish().unwrap();
            opened.pass(2 * CYCLES.as_micros() / 1_000_000);
            let is_start = |event: &Event| matches!(event, Event::JobPlaced { job: own, .. } if *own == job);
            placed.extend(
                opened.world.events().iter().any(|record| is_start(&record.event)).then_some((job, at)),
            );
        }
        assert_eq!(placed, starts, "{}", files.title);
    }
}

#[test]
fn a_dump_s_scene_survives_a_new_leader_a_lost_node_and_other_schedulers() {
    for files in queue_dumps() {
        let mut opened = files.open();
        let running = opened.live.initial.running.clone();
        opened.pass(5);
        opened.world.apply(Command::Order(Order::Cancel(running[0].job))).unwrap();
        opened.pass(60);
        let before = opened.world.counts();
        let leader = opened.world.leader().unwrap().0.id();
        opened.world.apply(Command::CrashReplica(leader)).unwrap();
        opened.pass(30);
        assert_eq!(opened.world.counts(), before, "{}: a new leader changes nothing", files.title);
        opened.world.apply(Command::CrashNode(NodeId(0))).unwrap();
        opened.pass(120);
        for policy in ["volcano", "kai", "easy-machine", "kueue"] {
            // Switching to the policy that is in force is refused.
            drop(opened.world.apply(Command::SetPolicy(policy.into())));
            opened.pass(90);
            assert_eq!(&*opened.world.policy().name, policy, "{}", files.title);
        }
    }
}

#[test]
fn a_job_waits_for_quota_in_the_scene_although_a_node_has_room() {
    let without_borrowing = KUEUE_EXAMPLE.replace("nominalQuota: 8", "nominalQuota: 2, borrowingLimit: 0");
    let mut opened = Files::single("kueue.yaml", &without_borrowing).open();
    for started in opened.live.initial.running.clone() {
        opened.world.apply(Command::Order(Order::Cancel(started.job))).unwrap();
    }
    opened.pass(60);
    assert_eq!((opened.world.counts().running, opened.state_of("ocean")), (0, JobState::Pending));
}

#[test]
fn reclaim_changes_all_views_from_the_scene_and_only_the_forecast_as_a_what_if() {
    let mut opened = Files::single("kueue.yaml", KUEUE_EXAMPLE).open();
    let (ocean, accounts) = (opened.job("climate/ocean"), Accounts::of(opened.world.jobs()));
    let holds_quota = |view: &QueuesView| {
        view.rows.iter().flat_map(|row| &row.holding).any(|block| block.job == Some(ocean))
    };
    let answered = |mut state: ForecastState, live: &Arc<LiveCluster>| {
        let answer = Forecaster::new(Arc::clone(live)).unwrap().answer(state.request().unwrap()).unwrap();
        state.receive(Ok(switchyard_view::forecast::Step::Done(Box::new(answer))));
        state.view()
    };

    let mut what_if = ForecastState::new(Some(Arc::clone(&opened.live)));
    what_if.apply(&ForecastIntent::Try(Change(ChangeKind::Reclaim, "on".to_owned())));
    assert!(holds_quota(&answered(what_if, &opened.live).queues.unwrap().1));
    assert!(!holds_quota(&QueuesView::of(&opened.world, &accounts).unwrap()));

    opened.world.apply(Command::SetReclaim(true)).unwrap();
    opened.pass(20);
    assert_eq!(opened.state_of("ocean"), JobState::Pending, "its victim has 30 seconds to stop");
    opened.pass(20);
    assert_eq!(opened.state_of("ocean"), JobState::Running);
    assert!(holds_quota(&QueuesView::of(&opened.world, &accounts).unwrap()));
    let mut following = ForecastState::new(Some(Arc::clone(&opened.live)));
    following.follow_scene(opened.world.interventions(), true);
    assert!(holds_quota(&answered(following, &opened.live).queues.unwrap().1));
}

#[test]
fn a_pod_outside_the_queues_takes_room_and_starts_when_there_is_some() {
    let lone = pending("notebook", json!({"nvidia.com/gpu": "8"}));
    let mut opened = Files::single("kueue.yaml", &format!("{KUEUE_EXAMPLE}\n---\n{lone}\n")).open();
    let running = opened.live.initial.running[0].job;
    opened.pass(5);
    assert_eq!(opened.state_of("notebook"), JobState::Pending);
    opened.world.apply(Command::Order(Order::Cancel(running))).unwrap();
    opened.pass(5);
    assert_eq!(
        ["notebook", "ocean"].map(|name| opened.state_of(name)),
        [JobState::Running, JobState::Pending]
    );
    opened.world.apply(Command::Order(Order::Cancel(opened.job("notebook")))).unwrap();
    opened.pass(30);
    assert_eq!(opened.state_of("ocean"), JobState::Running);
}

#[test]
fn an_exported_scenario_of_a_dump_gives_the_same_run() {
    let mut opened = queue_dumps()[0].open();
    let text = serde_json::to_string(&opened.source.full_scenario().unwrap()).unwrap();
    let scenario: Scenario = serde_json::from_str(&text).unwrap();
    let mut again =
        World::new(&scenario, opened.live.fleet_spec.build().unwrap(), opened.live.jobs.clone()).unwrap();
    opened.pass(300);
    again.run_until(opened.world.now(), u64::MAX);
    assert_eq!((again.digest(), again.names()), (opened.world.digest(), opened.world.names()));
}

#[test]
fn a_replay_has_the_jobs_of_the_forecast_under_the_same_names() {
    for files in queue_dumps() {
        let live = files.open().live;
        let texts: Vec<(&str, &str)> = files.texts.iter().map(|(name, text)| (&**name, &**text)).collect();
        let by_queue = Dump::with_queues(&texts).unwrap().0.names();
        let mut plain = Dump::default();
        texts.iter().for_each(|(name, text)| {
            plain.add(&mut switchyard_text::Source::open(name, text.as_bytes()).unwrap()).unwrap();
        });
        let plain = plain.names();
        let managed = live.dumped_queues().unwrap().jobs.into_iter().map(|dumped| dumped.queued);
        for queued in managed.filter(|queued| queued.blocked.is_none()) {
            let name = &*queued.job.name;
            let count =
                |names: &switchyard_model::Names| names.jobs().filter(|(_, own)| *own == name).count();
            assert_eq!(count(&by_queue), 1, "{}: {name}", files.title);
            // A policy without queues only gets the jobs that have pods.
            assert!(count(&plain) == 1 || queued.job.bindings().count() == 0, "{}: {name}", files.title);
        }
    }
}

#[test]
fn a_replay_without_queues_runs_a_kueue_job_as_one_job_under_its_name() {
    let gpus = |count: &str| json!({"nvidia.com/gpu": count});
    let owned =
        json!({"metadata": {"namespace": "ml", "ownerReferences": [{"kind": "Job", "name": "train"}]}});
    let workload = json!({"apiVersion": "kueue.x-k8s.io/v1beta2", "kind": "Workload", "metadata": {"name": "job-train-1f"}});
    let pod = |name| running(name, "n", 14, gpus("2"));
    let items = [
        node("n", gpus("8")),
        with(workload, owned.clone()),
        with(pod("a"), owned.clone()),
        with(pod("b"), owned),
        pod("solo"),
    ];
    let dump = file("one-job.json", &json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string());
    let starts = scratch("one-job.csv");
    figures(&["replay", &dump, "--policy", "easy", "--starts", starts.to_str().unwrap()]);
    let table = std::fs::read_to_string(starts).unwrap();
    let names: Vec<&str> = table.lines().filter_map(|row| row.rsplit(',').next()).collect();
    assert_eq!(names, ["name", "ml/train", "ml/solo"]);
    let explained =
        |name| figures(&["explain", name, &dump, "--at", "+0", "--policy", "easy"])["job"].clone();
    assert_eq!(["ml/train", "solo"].map(explained), [1, 2]);
}
