//! Random workloads at sites with chosen features, as replays and as worlds.

use std::sync::Arc;

use rand::RngExt as _;
use switchyard_model::{
    AdvanceReservation, ArrayTask, Association, CompactPlacement, Dependency, DependencyKind, Fleet, Job,
    JobId, JobSpec, LicenceAsk, Limits, NodeId, Outcome, Partition, PerMille, PreemptMode, Qos, Resources,
    Shape, SimDuration, SimTime, Site, Truth, stream,
};
use switchyard_scheduler::{
    Discipline, Family, Order, Policy, Preempt, PreemptBy, Run, SlurmParams, StepwiseReplay,
};
use switchyard_sim::{Environment, JobState, Scenario, World};

use crate::harness;

pub(crate) const fn at(secs: u64) -> SimTime {
    SimTime::from_secs(secs)
}

pub(crate) const fn secs(secs: u64) -> SimDuration {
    SimDuration::from_secs(secs)
}

#[derive(Clone, Debug)]
pub(crate) struct Case {
    pub seed: u64,
    pub fleet: Fleet,
    pub jobs: Vec<Job>,
    pub policy: Policy,
    pub environment: Environment,
}

/// Job, attempt, start, end, place, whether backfilled, outcome, and when it was preempted.
type Row = (JobId, u32, SimTime, SimTime, CompactPlacement, bool, Outcome, Option<SimTime>);

impl Case {
    pub(crate) fn of(nodes: u32, jobs: Vec<Job>) -> Case {
        let mut fleet = harness::fleet(nodes);
        fleet.classes[0].nodes_per_rack = 2;
        let policy = Policy::named("slurm").unwrap();
        Case {
            seed: 1,
            fleet: fleet.build().unwrap(),
            jobs,
            policy,
            environment: Environment { instant: true, ..Environment::default() },
        }
    }

    /// A heavy workload that starts at time 0 and has many simultaneous events.
    pub(crate) fn random(seed: u64) -> Case {
        let (mut chance, mut submit) = (stream(seed, "site"), 0);
        let job = |id| {
            let runtime = chance.random_range(0..16) * 10;
            let limit = secs((runtime * chance.random_range(1..6) / 2).max(10));
            let per_node = Resources::cpus(chance.random_range(1..=2) * 4);
            let shape = Shape::Nodes { nodes: chance.random_range(1..=4), per_node };
            let mut spec = JobSpec::new(JobId(id), at(submit), limit, shape);
            submit += chance.random_range(0..4) * 10;
            let user = chance.random_range(0..4);
            (spec.user, spec.account) = (format!("u{user}").into(), format!("a{}", user % 2).into());
            let level = if chance.random_bool(0.3) { "high" } else { "low" };
            (spec.terms.partition, spec.terms.qos) = (Some(level.into()), Some(level.into()));
            Job { spec: Arc::new(spec), truth: Truth::new(secs(runtime)) }
        };
        let mut case = Case { seed, ..Case::of(6, (1..=30).map(job).collect()) };
        if seed.is_multiple_of(2) {
            case.policy.set("plan_on", "will_run").unwrap();
        }
        case
    }

    /// A case with a random subset of the features.
    pub(crate) fn mixed(seed: u64) -> Case {
        let (mut case, mut chance) = (Case::random(seed), stream(seed, "features"));
        FEATURES.iter().filter(|_| chance.random_bool(0.3)).for_each(|(_, add)| add(&mut case));
        if seed % 3 == 2 {
            case.policy = Policy::named(
                Family::WholeJobs.names()[chance.random_range(0..Family::WholeJobs.names().len())],
            )
            .unwrap()
            .without_foresight();
        }
        case
    }

    pub(crate) fn site(&mut self) -> &mut Site {
        Arc::make_mut(&mut self.environment.site)
    }

    /// The `low` and `high` partitions, which are created on first use.
    fn partitions(&mut self) -> &mut [Partition] {
        if self.site().partitions.is_empty() {
            self.site().partitions = vec![Partition::new("low", None), Partition::new("high", None)];
        }
        &mut self.site().partitions
    }

    pub(crate) fn qos(&mut self) -> &mut [Qos] {
        if self.site().qos.is_empty() {
            self.site().qos = ["low", "high"].map(|name| Qos { name: name.into(), ..Qos::default() }).into();
        }
        &mut self.site().qos
    }

    /// The high partition preempts the low one.
    pub(crate) fn preempt(&mut self) -> &mut Preempt {
        self.partitions()[1].tier = 2;
        self.policy.preempt.get_or_insert(Preempt { by: PreemptBy::PartitionPriority, ..Preempt::default() })
    }

    pub(crate) fn every(&mut self, nth: u64, change: impl Fn(&mut JobSpec)) {
        self.jobs
            .iter_mut()
            .filter(|job| job.spec.id.0.is_multiple_of(nth))
            .for_each(|job| change(Arc::make_mut(&mut job.spec)));
    }

    pub(crate) fn scenario(&self) -> Scenario {
        let policies = vec![Policy { name: "own".into(), ..self.policy.clone() }];
        let mut scenario = Scenario { policy: "own".into(), policies, ..harness::scenario(self.seed, 3, 1) };
        scenario.timing.snapshot_entries = 16;
        Scenario { environment: self.environment.clone(), ..scenario }
    }

    pub(crate) fn world(&self) -> World {
        World::new(&self.scenario(), self.fleet.clone(), self.jobs.clone()).unwrap()
    }

    pub(crate) fn world_from(&self, moment: SimTime) -> World {
        World::starting_at(&self.scenario(), self.fleet.clone(), self.jobs.clone(), moment).unwrap()
    }

    pub(crate) fn replay_until(&self, until: SimTime) -> StepwiseReplay<'static> {
        let (fleet, options) = (Arc::new(self.fleet.clone()), self.environment.replay_options());
        let mut replay = match &self.environment.initial {
            Some(initial) => {
                StepwiseReplay::resume(fleet, &self.jobs, &self.policy, options, initial).unwrap()
            }
            None => StepwiseReplay::new(fleet, &self.jobs, &self.policy, options).unwrap(),
        };
        while replay.advance(until).unwrap() {}
        replay
    }

    pub(crate) fn replay(&self) -> Run {
        self.replay_until(SimTime::MAX).finish()
    }

    pub(crate) fn assert_matches_replay(&self, mut world: World, what: &str) {
        let run = self.replay();
        finish(&mut world);
        for (place, span) in run.spans.iter().cloned().enumerate() {
            let replayed = (
                span.job,
                span.attempt,
                span.start,
                span.end,
                span.placement,
                span.backfilled,
                span.outcome,
                span.preempted_at,
            );
            assert_eq!(
                row(&world, place),
                Some(replayed),
                "{what}, seed {}, {}",
                self.seed,
                self.policy.name
            );
        }
        assert_eq!(
            (world.attempts().len(), world.never_starting().len()),
            (run.spans.len(), run.never_started.len()),
            "{what}, seed {}",
            self.seed
        );
    }
}

fn row(world: &World, place: usize) -> Option<Row> {
    let (attempt, state) = (world.attempts().get(place)?, world.cluster_state());
    let record = state.job(attempt.job)?;
    let outcome = match record.state {
        JobState::Finished(outcome) if attempt.lost.is_none() => outcome,
        _ => Outcome::Preempted,
    };
    let placement = attempt.lost.as_deref().unwrap_or(&record.placement).into();
    let preempted_at = state.preemption(attempt.job, attempt.number).map(|terms| terms.at);
    Some((
        attempt.job,
        attempt.number,
        attempt.from,
        attempt.until?,
        placement,
        attempt.backfilled,
        outcome,
        preempted_at,
    ))
}

pub(crate) fn finish(world: &mut World) {
    let most = world.steps() + 500_000;
    while !world.is_done() {
        assert!(world.steps() < most, "seed {} never ends: {:?}", world.seed(), world.plan());
        world.step();
    }
    harness::assert_sound(world);
}

fn account(name: &str, shares: u32) -> Association {
    Association { account: name.into(), user: None, parent: None, shares, limits: Limits::default() }
}

fn multifactor(case: &mut Case) {
    case.policy.order = Policy::named("seed-lab").unwrap().order;
    if let Order::Multifactor(rules) = &mut case.policy.order {
        rules.calc_period = secs(60);
    }
}

type Feature = (&'static str, fn(&mut Case));

pub(crate) const FEATURES: &[Feature] = &[
    ("partitions", |case| case.partitions()[1].nodes = Some((3..6).map(NodeId).collect())),
    ("exclusive partitions", |case| case.partitions()[1].exclusive = true),
    ("longest times", |case| case.partitions()[0].max_time = Some(secs(200))),
    ("default times", |case| {
        case.partitions().iter_mut().for_each(|partition| partition.default_time = Some(secs(70)));
        case.every(4, |job| job.limit = SimDuration::ZERO);
    }),
    ("priorities of qualities", |case| {
        multifactor(case);
        case.qos()[1].priority = 10;
    }),
    ("limits of qualities", |case| case.qos()[0].limits.jobs_per_user = Some(1)),
    ("limits of accounts", |case| {
        let limits = Limits { jobs: Some(1), ..Limits::default() };
        case.site().associations.push(Association { limits, ..account("a0", 1) });
    }),
    ("fair share", |case| {
        multifactor(case);
        case.site().associations.push(account("a1", 3));
    }),
    ("reservations", |case| {
        let (nodes, accounts) = ((0..3).map(NodeId).collect(), vec!["a0".into()]);
        case.site().reservations.push(AdvanceReservation {
            name: "r".into(),
            start: at(205),
            end: at(500),
            nodes,
            users: vec![],
            accounts,
        });
        case.every(7, |job| job.terms.reservation = Some("r".into()));
    }),
    ("licences", |case| {
        case.site().licences.insert("solver".into(), 3);
        case.every(2, |job| job.terms.licences = vec![LicenceAsk { name: "solver".into(), count: 2 }]);
    }),
    ("the calendar", |case| case.environment.unix_start = Some(1_767_225_637)),
    ("topology", |case| case.policy = case.policy.clone().with_placement("topology").unwrap()),
    ("begin times", |case| case.every(6, |job| job.terms.begin = job.submit + secs(333))),
    ("dependencies", |case| {
        let kinds = [
            DependencyKind::After,
            DependencyKind::AfterOk,
            DependencyKind::AfterAny,
            DependencyKind::AfterNotOk,
        ];
        case.every(3, |job| {
            job.terms.after =
                vec![Dependency { job: JobId(job.id.0 - 1), kind: kinds[job.id.0 as usize % 4] }];
        });
    }),
    ("arrays", |case| {
        case.every(2, |job| {
            job.terms.array = Some(ArrayTask { array: JobId(2), index: job.id.0 as u32, throttle: 1 });
        });
    }),
    ("passes on ticks", |case| {
        case.policy.discipline =
            Discipline::Slurm(SlurmParams { sched_interval: 1, bf_interval: 1, ..SlurmParams::default() });
    }),
    ("preemption that cancels", |case| case.preempt().mode = PreemptMode::Cancel),
    ("preemption that requeues", |case| {
        case.preempt().mode = PreemptMode::Requeue;
        case.every(5, |job| job.terms.no_requeue = true);
    }),
    ("preemption by quality", |case| {
        case.preempt().by = PreemptBy::Qos;
        case.qos()[1].preempt = vec!["low".into()];
    }),
    ("grace times", |case| case.preempt().grace = secs(50)),
    ("requeue delays", |case| case.preempt().requeue_delay = secs(9)),
    ("checkpoints", |case| case.preempt().checkpoint = PerMille(700)),
];
