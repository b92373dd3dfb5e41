//! Plays the recordings of Kueue, and compares admissions, evictions, shares and kube-scheduler's bindings at every step.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_queues::{
    Action, Cause, Decision, Draws, Kind, PodKey, QueueScheduler, Queues, StepKind, Subject, kueue,
};

use crate::recorded_schedulers::case::{self, items};
use crate::recorded_schedulers::recordings::Recordings;

const SECOND: SimDuration = SimDuration::from_secs(1);
/// The recordings stop when a job is evicted again after it has been released this often in one step.
const MAX_RELEASES: usize = 4;
const MAX_ROUNDS: usize = 30;

#[test]
fn recorded_schedulers_kueue() {
    let Some(recordings) = Recordings::of("kueue") else { return };
    recordings.check(&[], |case| {
        let mut player = Player::new(case, recordings.config(case["config"].as_str().unwrap()))?;
        for (number, step) in items(&case["steps"]).iter().enumerate() {
            player.step(step).map_err(|difference| format!("step {number}: {difference}"))?;
        }
        player.check_loop()
    });
}

/// A recorded binding.
struct Start {
    pod: u32,
    node: u32,
    best_nodes: Vec<u32>,
}

/// Supplies kube-scheduler's draws. The pods of a job are alike, so its nth binding stands for the nth recorded one.
#[derive(Default)]
struct RecordedDraws {
    starts: BTreeMap<JobId, VecDeque<Start>>,
    /// Our index of each recorded pod.
    indexes: BTreeMap<(JobId, u32), u32>,
    difference: Option<String>,
}

impl Draws for RecordedDraws {
    fn pick(&mut self, subject: Subject<'_>, _: usize) -> usize {
        let Subject::Node(pod, best) = subject else { panic!("Kueue only draws nodes") };
        let Some(start) = self.starts.get_mut(&pod.job).and_then(VecDeque::pop_front) else {
            self.difference.get_or_insert(format!("{pod:?} was bound, but not in the recording"));
            return 0;
        };
        self.indexes.insert((pod.job, start.pod), pod.index);
        if best.iter().collect::<BTreeSet<_>>() != start.best_nodes.iter().collect() {
            self.difference.get_or_insert(format!(
                "best nodes of {pod:?}: recorded {:?}, ours {best:?}",
                start.best_nodes
            ));
        }
        best.iter().position(|&node| node == start.node).unwrap_or(0)
    }
}

struct Player<'a> {
    case: &'a Value,
    is_trace: bool,
    queues: Queues,
    scheduler: QueueScheduler,
    now: SimTime,
    ids: BTreeMap<String, JobId>,
    draws: RecordedDraws,
    /// The evicted pods that aren't gone yet, by the name of their job.
    victims: BTreeMap<String, Vec<PodKey>>,
    /// What has happened in this step, in the form of the recording.
    admitted: Vec<Value>,
    evicted: Vec<Value>,
    released: Vec<String>,
}

impl<'a> Player<'a> {
    fn new(case: &'a Value, config: Value) -> Result<Player<'a>, String> {
        let queues = Queues {
            objects: items(&case["objects"]).iter().cloned().chain([config]).collect(),
            ..Queues::default()
        };
        let nodes = items(&case["nodes"]).iter().map(case::node).collect();
        let scheduler = QueueScheduler::new(Kind::Kueue, &queues, nodes, SimTime::ZERO);
        let mut scheduler = scheduler.map_err(|error| error.to_string())?;
        scheduler.set_explains(true);
        Ok(Player {
            case,
            is_trace: case["trace"] == true,
            queues,
            scheduler,
            now: SimTime::ZERO,
            ids: BTreeMap::new(),
            draws: RecordedDraws::default(),
            victims: BTreeMap::new(),
            admitted: Vec::new(),
            evicted: Vec::new(),
            released: Vec::new(),
        })
    }

    fn step(&mut self, step: &Value) -> Result<(), String> {
        let settles = self.play(items(&step["do"]), &step["then"])?;
        same("never_settled", &json!(step["then"]["never_settled"] == true), &json!(!settles))?;
        self.compare(&step["then"])?;
        if self.is_trace { Ok(()) } else { self.check_explanations() }
    }

    /// A random case ends before an action that made evictions go in a circle. They must do so here too.
    fn check_loop(&mut self) -> Result<(), String> {
        let actions = match &self.case["loops_after"] {
            Value::Null => return Ok(()),
            Value::Array(actions) => actions.clone(),
            action => vec![action.clone()],
        };
        let settles = self.play(&actions, &Value::Null)?;
        if settles { Err("the last action starts no loop of evictions".to_owned()) } else { Ok(()) }
    }

    /// Returns whether the scheduler came to rest.
    fn play(&mut self, actions: &[Value], then: &Value) -> Result<bool, String> {
        (self.admitted, self.evicted, self.released) = Default::default();
        for name in actions.iter().filter_map(|action| action["submit"]["job"].as_str()) {
            self.ids.insert(name.to_owned(), JobId(self.ids.len() as u64));
        }
        self.load_draws(then);
        for action in actions {
            self.act(action)?;
        }
        for _ in 0..MAX_ROUNDS {
            self.settle()?;
            let releases = |victim: &String| self.released.iter().filter(|name| *name == victim).count();
            if self.victims.keys().any(|victim| releases(victim) >= MAX_RELEASES) {
                break;
            }
            // The Job controller stops all victims at once. Otherwise they were ended one at a time, in name order.
            let count = if self.case["method"] == "jobs" { self.victims.len() } else { 1 };
            if self.victims.is_empty() {
                return Ok(true);
            }
            for (name, pods) in (0..count).filter_map(|_| self.victims.pop_first()) {
                pods.into_iter().for_each(|pod| self.scheduler.replace_pod(pod, self.now));
                self.released.push(name);
            }
        }
        Ok(false)
    }

    fn load_draws(&mut self, then: &Value) {
        let nodes = items(&self.case["nodes"]);
        let index =
            |name: &Value| nodes.iter().position(|node| node["name"] == *name).map(|index| index as u32);
        (self.draws.starts, self.draws.difference) = Default::default();
        for start in items(&then["started"]) {
            let Some(node) = index(&start["node"]) else { continue };
            let mut best_nodes: Vec<u32> = items(&start["best_nodes"]).iter().filter_map(index).collect();
            best_nodes.push(node);
            let starts = self.draws.starts.entry(self.ids[start["job"].as_str().unwrap()]).or_default();
            starts.push_back(Start { pod: start["pod"].as_u64().unwrap() as u32, node, best_nodes });
        }
    }

    fn act(&mut self, action: &Value) -> Result<(), String> {
        if let Some(name) = action["submit"]["job"].as_str() {
            self.submit(self.ids[name], &action["submit"])?;
            self.cycle()?;
        } else if let Some(name) = action["finish"].as_str() {
            self.finish(self.ids[name], &action["pods"]);
        } else if action["apply"].is_object() {
            self.queues.objects.push(action["apply"].clone());
            self.scheduler.set_queues(&self.queues, self.now).map_err(|error| error.to_string())?;
        } else if let Some(seconds) = action["wait"].as_f64() {
            self.now += SimDuration::from_secs_f64(seconds).unwrap();
        } else {
            return Err(format!("unknown action {action}"));
        }
        Ok(())
    }

    fn submit(&mut self, id: JobId, submit: &Value) -> Result<(), String> {
        let mut job = case::job(id, submit, self.now);
        let is_local_queue =
            |object: &&Value| object["kind"] == "LocalQueue" && object["metadata"]["name"] == submit["queue"];
        if let Some(local) = self.queues.objects.iter().rfind(is_local_queue) {
            job.queue = local["spec"]["clusterQueue"].as_str().unwrap().into();
        }
        let workload = json!({"spec": {"podSets": [{"topologyRequest": submit["topology"]}]}});
        job.kueue = kueue::JobOptions::read(&workload, &Value::Null).map_err(|error| error.to_string())?;
        // The driver of the other methods kept a victim's quota reserved until it ended the victim.
        job.kueue.holds_quota_while_terminating = self.case["method"] != "jobs";
        if self.case["pod_priority"] == true {
            job.pods.iter_mut().for_each(|pod| Arc::make_mut(&mut pod.spec).priority = job.priority);
        }
        self.scheduler.add_job(job, self.now).map_err(|error| error.to_string())
    }

    fn finish(&mut self, id: JobId, pods: &Value) {
        for pod in items(pods) {
            let recorded = pod.as_u64().unwrap() as u32;
            let ours = self.draws.indexes.get(&(id, recorded)).filter(|_| !self.is_trace);
            self.scheduler.end_pod(PodKey { job: id, index: ours.copied().unwrap_or(recorded) }, self.now);
        }
        if pods.is_null()
            || self.scheduler.job(id).is_some_and(|job| job.pods.iter().all(|pod| pod.has_ended))
        {
            self.scheduler.remove_job(id, self.now);
        }
    }

    /// Runs until nothing changes, including the wake-ups a second later.
    fn settle(&mut self) -> Result<(), String> {
        self.cycle()?;
        loop {
            self.now += SECOND;
            self.cycle()?;
            if self.scheduler.wake_at(self.now).is_none_or(|at| at > self.now + SECOND) {
                return Ok(());
            }
        }
    }

    fn cycle(&mut self) -> Result<(), String> {
        for decision in self.scheduler.cycle(self.now, &mut self.draws) {
            if decision.steps.is_empty() {
                return Err(format!("{decision:?} has no steps"));
            }
            self.record(decision);
        }
        Ok(())
    }

    fn record(&mut self, decision: Decision) {
        let job = self.scheduler.job(decision.job).unwrap();
        match decision.action {
            Action::Admit(admission) => {
                let is_live = |&index: &usize| !job.pods[index].has_ended;
                let live: Vec<usize> = (0..admission.pods as usize).filter(is_live).collect();
                let node_name =
                    |&index: &usize| Some(&self.scheduler.node(*admission.nodes.get(index)?)?.name);
                let nodes: Vec<_> = live.iter().filter_map(node_name).collect();
                self.admitted.push(json!([job.name, admission.flavor, live.len(), nodes]));
            }
            Action::Evict(pods, cause) => {
                let victim = self.scheduler.job(pods[0].job).unwrap();
                let (reason, preemptor, backoff) = match cause {
                    Cause::Timeout if victim.kueue.is_deactivated => ("Deactivated", None, None),
                    Cause::Timeout => ("PodsReadyTimeout", None, victim.kueue.requeue_at),
                    Cause::Preempt => ("InClusterQueue", Some(&job.name), None),
                    Cause::Reclaim => ("InCohortReclamation", Some(&job.name), None),
                    Cause::ReclaimWhileBorrowing => ("InCohortReclaimWhileBorrowing", Some(&job.name), None),
                    Cause::FairSharing => ("InCohortFairSharing", Some(&job.name), None),
                    _ => panic!("Kueue doesn't evict for {cause:?}"),
                };
                let backoff = backoff.map(|end| end.since(self.now).as_secs_f64());
                self.evicted.extend(pods.iter().map(|_| json!([victim.name, reason, preemptor, backoff])));
                self.victims.insert(victim.name.to_string(), pods);
            }
            _ => {}
        }
    }

    fn compare(&self, then: &Value) -> Result<(), String> {
        let admission = |admitted: &Value| {
            let flavors = admitted["flavors"].as_object().unwrap();
            let flavor = flavors.get("nvidia.com/gpu").or(flavors.values().next());
            json!([admitted["job"], flavor, admitted["pods"], items(&admitted["nodes"])])
        };
        let admitted: Vec<Value> = items(&then["admitted"]).iter().map(admission).collect();
        // The actions of a trace's step overlapped in time, so the order within the step says nothing.
        let order = |list: &[Value]| if self.is_trace { sorted(list) } else { json!(list) };
        same("admitted", &order(&admitted), &order(&self.admitted))?;

        let eviction = |evicted: &Value| {
            let reason = evicted["reason"].as_str().unwrap().split("DueTo").next();
            json!([evicted["job"], reason, evicted["for"], evicted["backoff_s"].as_f64()])
        };
        let evicted: Vec<Value> = items(&then["evicted"]).iter().map(eviction).collect();
        same("evicted", &sorted(&evicted), &sorted(&self.evicted))?;
        same("released", &order(items(&then["released"])), &order(items(&json!(self.released))))?;

        if then["holding_quota"].is_array() {
            let holding =
                self.scheduler.jobs().filter(|job| job.admission.is_some()).map(|job| json!(job.name));
            same(
                "holding_quota",
                &sorted(items(&then["holding_quota"])),
                &sorted(&holding.collect::<Vec<_>>()),
            )?;
        }
        if let Some(recorded) = then["shares"].as_object() {
            let shares = kueue::weighted_shares(&self.scheduler).unwrap_or_default();
            let ours = self.scheduler.status().into_iter().map(|queue| queue.name).zip(shares);
            let ours: BTreeMap<_, _> = ours.filter(|(name, _)| recorded.contains_key(&**name)).collect();
            same("shares", &then["shares"], &json!(ours))?;
        }
        self.compare_bindings()
    }

    /// Bindings raced with one another in the traces, and cases of bare Workloads had no pods.
    fn compare_bindings(&self) -> Result<(), String> {
        if self.is_trace || self.case["method"] == "workloads" {
            return Ok(());
        }
        let unbound = self.draws.starts.iter().find(|(_, starts)| !starts.is_empty());
        let unbound =
            unbound.map(|(job, starts)| format!("{} recorded pods of {job:?} weren't bound", starts.len()));
        self.draws.difference.clone().or(unbound).map_or(Ok(()), Err)
    }

    /// Every job with a pending pod has an explanation that ends with the reason.
    fn check_explanations(&self) -> Result<(), String> {
        let steps = self.scheduler.explain_pending(self.now, &mut RecordedDraws::default());
        for job in self.scheduler.jobs().filter(|job| job.pods.iter().any(switchyard_queues::Pod::is_pending))
        {
            let last = steps.get(&job.id).and_then(|steps| steps.last());
            if !last.is_some_and(|step| {
                matches!(step.kind, StepKind::NoQuota | StepKind::NoRoom | StepKind::Wait)
            }) {
                return Err(format!("the explanation of {} ends with {last:?}", job.name));
            }
        }
        Ok(())
    }
}

fn sorted(list: &[Value]) -> Value {
    let mut list = list.to_vec();
    list.sort_by_key(Value::to_string);
    json!(list)
}

fn same(what: &str, recorded: &Value, ours: &Value) -> Result<(), String> {
    if recorded == ours { Ok(()) } else { Err(format!("{what}: recorded {recorded}, ours {ours}")) }
}
