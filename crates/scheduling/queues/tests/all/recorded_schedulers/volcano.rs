//! Plays the recordings of Volcano, one cycle at a time.
//!
//! Volcano draws nodes and victims at random, and logs only some of its draws. A cycle agrees if some sequence of draws
//! gives exactly the recorded starts (in order, with their tie sets), evictions, nominations and enqueued jobs.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_kube::{Amounts, Node};
use switchyard_model::{JobId, SimDuration, SimTime, Stream, stream};
use switchyard_queues::volcano::{JobOptions, Phase};
use switchyard_queues::{
    Action, Cause, Decision, Draws, Job, Kind, PodKey, QueueScheduler, Queues, StepKind, Subject,
};

use crate::recorded_schedulers::case::{self, items};
use crate::recorded_schedulers::recordings::Recordings;

/// How many sequences of draws are tried for one cycle.
const ATTEMPTS: usize = 5000;

#[test]
fn recorded_schedulers_volcano() {
    if let Some(recordings) = Recordings::of("volcano") {
        recordings.check(&[], |case| Driver::new(&recordings, case)?.play(case));
    }
}

/// What one cycle did.
#[derive(Debug, Default, PartialEq)]
struct Cycle {
    /// Pods with their nodes and tie sets.
    started: Vec<(PodKey, u32, Vec<u32>)>,
    /// Victims, with the jobs that they made room for.
    evicted: Vec<(PodKey, Cause, JobId)>,
    nominated: BTreeMap<PodKey, u32>,
    enqueued: Vec<JobId>,
}

/// Draws that lean toward what was recorded.
struct Hints {
    nodes: BTreeMap<PodKey, u32>,
    /// For each pod that evicted, the nodes and the victims.
    victims: Vec<(PodKey, u32, PodKey)>,
    hypernodes: BTreeMap<PodKey, String>,
    random: Stream,
    /// A hint is ignored one time in this many, since the recorded draws of undone attempts are unknown.
    patience: usize,
    /// Every choice of a node so far, with its tie set.
    chosen: Vec<(PodKey, u32, Vec<u32>)>,
    has_looked_for_victims: bool,
}

impl Draws for Hints {
    fn pick(&mut self, subject: Subject<'_>, count: usize) -> usize {
        let is_hinted = |index: &usize| match subject {
            Subject::Node(pod, nodes) => self.nodes.get(&pod) == Some(&nodes[*index]),
            Subject::VictimNode(pod, nodes) => match self.victims.iter().find(|hint| hint.0 == pod) {
                Some(hint) => hint.1 == nodes[*index],
                None => self.nodes.get(&pod) == Some(&nodes[*index]),
            },
            Subject::Victim(pod, pods) => {
                self.victims.iter().any(|hint| (hint.0, hint.2) == (pod, pods[*index]))
            }
            Subject::Domain(_, names) => {
                let latest = self.chosen.last().and_then(|(pod, ..)| self.hypernodes.get(pod));
                latest.is_some_and(|name| name == names[*index])
            }
            _ => false,
        };
        let hinted: Vec<usize> = (0..count).filter(is_hinted).collect();
        let is_certain = matches!(subject, Subject::Node(..));
        let index = if !hinted.is_empty() && (is_certain || self.random.pick(subject, self.patience) > 0) {
            hinted[self.random.pick(subject, hinted.len())]
        } else {
            self.random.pick(subject, count)
        };
        match subject {
            Subject::Node(pod, nodes) => self.chosen.push((pod, nodes[index], nodes.to_vec())),
            Subject::VictimNode(..) => self.has_looked_for_victims = true,
            _ => {}
        }
        index
    }
}

/// Plays the API server, the kubelets and the job controller.
struct Driver {
    scheduler: QueueScheduler,
    queues: Queues,
    nodes: Vec<Node>,
    node_indexes: BTreeMap<String, u32>,
    jobs: BTreeMap<String, JobId>,
    submitted: u64,
    /// Evicted pods that are still terminating.
    leaving: Vec<PodKey>,
    on_eviction: Value,
    now: SimTime,
}

impl Driver {
    fn new(recordings: &Recordings, case: &Value) -> Result<Driver, String> {
        let mut config = recordings.config(case["config"].as_str().unwrap());
        config["apiVersion"] = "config.volcano.sh/v1".into();
        config["kind"] = "SchedulerConfiguration".into();
        let queues = Queues { objects: [items(&case["objects"]), &[config]].concat(), ..Queues::default() };
        let nodes: Vec<Node> = items(&case["nodes"]).iter().map(case::node).collect();
        let scheduler = QueueScheduler::new(Kind::Volcano, &queues, nodes.clone(), SimTime::ZERO);
        Ok(Driver {
            scheduler: scheduler.map_err(|error| error.to_string())?,
            queues,
            node_indexes: nodes.iter().map(|node| node.name.to_string()).zip(0..).collect(),
            nodes,
            jobs: BTreeMap::new(),
            submitted: 0,
            leaving: Vec::new(),
            on_eviction: case["on_eviction"].clone(),
            now: SimTime::ZERO,
        })
    }

    /// Advances the clock, so that no two objects have the same creation time.
    fn tick(&mut self) -> SimTime {
        self.now += SimDuration::from_micros(1);
        self.now
    }

    fn job(&self, name: &Value) -> JobId {
        self.jobs[name.as_str().unwrap()]
    }

    fn pod(&self, job: &Value, index: &Value) -> PodKey {
        PodKey { job: self.job(job), index: index.as_u64().unwrap() as u32 }
    }

    fn node(&self, name: &Value) -> u32 {
        self.node_indexes[name.as_str().unwrap()]
    }

    fn play(mut self, case: &Value) -> Result<(), String> {
        // Explaining is slow, so the traces go without it.
        let explains = case["grid_s"].is_null();
        for (index, step) in items(&case["steps"]).iter().enumerate() {
            for action in items(&step["do"]) {
                let (verb, argument) = action.as_object().unwrap().iter().next().unwrap();
                self.act(verb, argument);
            }
            self.scheduler.set_explains(explains);
            self.settle(&step["then"], explains)
                .map_err(|difference| format!("step {index}, {difference}"))?;
        }
        Ok(())
    }

    fn act(&mut self, verb: &str, argument: &Value) {
        let now = self.tick();
        match verb {
            "submit" => self.submit(argument),
            "finish" => self.scheduler.remove_job(self.job(argument), now),
            "terminate" => {
                // A pod without a node is deleted at once.
                let mut job = self.scheduler.job(self.job(argument)).unwrap().clone();
                job.pods.retain(|pod| pod.bound.is_some());
                job.pods.iter_mut().for_each(|pod| pod.is_terminating = true);
                self.scheduler.add_job(job, now).unwrap();
            }
            "delete_pod" => self.recreate(vec![self.pod(&argument["job"], &argument["pod"])]),
            "release_evicted" => self.release(),
            "apply" => self.apply(argument),
            "wait" => self.now += SimDuration::from_secs_f64(argument.as_f64().unwrap()).unwrap(),
            "cordon" | "uncordon" => {
                let index = self.node(argument);
                self.set_node(
                    index,
                    Node { unschedulable: verb == "cordon", ..self.nodes[index as usize].clone() },
                );
            }
            "remove_node" => {
                let index = self.node(argument);
                let pods = self.scheduler.jobs().flat_map(Job::keyed_pods);
                let lost =
                    pods.filter(|(_, pod)| pod.bound.as_ref().is_some_and(|binding| binding.node == index));
                self.recreate(lost.map(|(key, _)| key).collect());
                self.set_node(
                    index,
                    Node { max_pods: 0, unschedulable: true, ..Node::new("", Amounts::default()) },
                );
            }
            _ => panic!("unknown action {verb}"),
        }
    }

    fn set_node(&mut self, index: u32, node: Node) {
        self.nodes[index as usize] = node.clone();
        self.scheduler.set_node(index, node, self.now);
    }

    fn submit(&mut self, submit: &Value) {
        self.submitted += 1;
        let mut job = case::job(JobId(self.submitted), submit, self.now);
        let is_class = |object: &&Value| {
            object["kind"] == "PriorityClass" && object["metadata"]["name"] == submit["priority_class"]
        };
        if let Some(class) = self.queues.objects.iter().find(is_class) {
            job.priority = class["value"].as_i64().unwrap() as i32;
            for pod in &mut job.pods {
                let spec = Arc::make_mut(&mut pod.spec);
                spec.priority = job.priority;
                spec.preempts = class["preemptionPolicy"] != "Never";
            }
        }
        let mut group =
            json!({ "kind": "PodGroup", "spec": { "networkTopology": submit["network_topology"] } });
        if submit["min_resources"] == true {
            let total = |resource: &str| submit[resource].as_f64().unwrap() * f64::from(job.min_pods);
            let memory = format!("{}Gi", total("memory_gib"));
            group["spec"]["minResources"] =
                json!({ "cpu": total("cpus"), "memory": memory, "nvidia.com/gpu": total("gpus") });
        }
        if let Some(seconds) = submit["sla_waiting_s"].as_f64() {
            group["metadata"]["annotations"]["sla-waiting-time"] = format!("{seconds}s").into();
        }
        if submit["pods_after_enqueue"] == true {
            group["metadata"]["ownerReferences"] =
                json!([{ "apiVersion": "batch.volcano.sh/v1alpha1", "kind": "Job" }]);
        }
        let preemptable = submit["preemptable"].as_bool().map(|flag| flag.to_string());
        let template = json!({ "metadata": { "annotations": { "volcano.sh/preemptable": preemptable } } });
        job.volcano = JobOptions::read(&group, &template).unwrap();
        self.jobs.insert(job.name.to_string(), job.id);
        self.scheduler.add_job(job, self.now).unwrap();
    }

    fn apply(&mut self, object: &Value) {
        let is_same = |old: &&mut Value| {
            old["kind"] == object["kind"] && old["metadata"]["name"] == object["metadata"]["name"]
        };
        match self.queues.objects.iter_mut().find(is_same) {
            Some(old) => old.clone_from(object),
            None => self.queues.objects.push(object.clone()),
        }
        self.scheduler.set_queues(&self.queues, self.now).unwrap();
    }

    fn recreate(&mut self, pods: Vec<PodKey>) {
        for pod in pods {
            let now = self.tick();
            self.scheduler.replace_pod(pod, now);
        }
    }

    fn release(&mut self) {
        let mut pods = std::mem::take(&mut self.leaving);
        if self.on_eviction == "restart_job" {
            for victim in std::mem::take(&mut pods) {
                if let Some(job) = self.scheduler.job(victim.job).filter(|_| !pods.contains(&victim)) {
                    pods.extend(job.keyed_pods().map(|(key, _)| key));
                }
            }
        }
        self.recreate(pods);
    }

    fn settle(&mut self, then: &Value, explains: bool) -> Result<(), String> {
        let cycles = then["cycles"].as_u64().unwrap();
        let mut is_asleep = false;
        for cycle in 1..=cycles {
            if cycle == cycles {
                self.check_shares(&then["shares"])?;
            }
            let (recorded, mut hints) = self.recorded(then, cycle);
            if is_asleep && recorded != Cycle::default() {
                return Err(format!("cycle {cycle}: the scheduler didn't ask for it"));
            }
            let decisions =
                self.repeat(&recorded, &mut hints).map_err(|text| format!("cycle {cycle}: {text}"))?;
            if explains && decisions.iter().any(|decision| decision.steps.is_empty()) {
                return Err(format!("cycle {cycle}: a decision has no steps"));
            }
            self.leaving.extend(recorded.evicted.iter().map(|(pod, ..)| pod));
            if self.on_eviction != "wait" {
                self.release();
            }
            // Volcano repeats a failed search for victims every second, and may draw differently.
            is_asleep = self.scheduler.wake_at(self.now).is_none() && !hints.has_looked_for_victims;
        }
        for (name, phase) in then["phases"].as_object().into_iter().flatten() {
            let own = json!(self.scheduler.job(self.jobs[name]).unwrap().volcano.phase);
            if own != *phase {
                return Err(format!("{name} is {own}, but was recorded as {phase}"));
            }
        }
        self.check_pending(&then["pending"])
    }

    fn check_shares(&self, shares: &Value) -> Result<(), String> {
        for (name, share) in shares.as_object().into_iter().flatten() {
            let status = self.scheduler.status();
            let own = status.iter().find(|queue| *queue.name == *name).and_then(|queue| queue.quota);
            let recorded = share["deserved"]["gpus"].as_f64().unwrap();
            if own.is_none_or(|own| (own - recorded).abs() > 1e-3) {
                return Err(format!("{name} deserves {own:?} GPUs, but {recorded} were recorded"));
            }
        }
        Ok(())
    }

    fn check_pending(&self, pending: &Value) -> Result<(), String> {
        let Some(pending) = pending.as_object() else { return Ok(()) };
        let steps = self.scheduler.explain_pending(self.now, &mut stream(0, "explain"));
        let is_explained = |name: &String| {
            let last = steps.get(&self.jobs[name]).and_then(|steps| steps.last());
            // In a step that never settled, the next cycle may start the job.
            last.is_some_and(|step| !matches!(step.kind, StepKind::Check | StepKind::Evict | StepKind::Spare))
        };
        pending
            .keys()
            .find(|name| !is_explained(name))
            .map_or(Ok(()), |name| Err(format!("{name} has no reason to wait")))
    }

    fn recorded(&self, then: &Value, cycle: u64) -> (Cycle, Hints) {
        let entries = |kind: &str| items(&then[kind]).iter().filter(move |entry| entry["cycle"] == cycle);
        let pod = |entry: &Value| self.pod(&entry["job"], &entry["pod"]);
        let located = |entry: &Value| (pod(entry), self.node(&entry["node"]));
        let start = |entry: &Value| {
            let mut ties: Vec<u32> = items(&entry["best_nodes"]).iter().map(|name| self.node(name)).collect();
            ties.sort_unstable();
            (pod(entry), self.node(&entry["node"]), ties)
        };
        let eviction = |entry: &Value| {
            let cause = if entry["by"] == "reclaim" { Cause::Reclaim } else { Cause::Preempt };
            (pod(entry), cause, self.job(&entry["for_job"]))
        };
        let mut recorded = Cycle {
            started: entries("started").map(start).collect(),
            evicted: entries("evicted").map(eviction).collect(),
            nominated: entries("nominated").map(located).collect(),
            enqueued: entries("enqueued").map(|entry| self.job(&entry["job"])).collect(),
        };
        recorded.enqueued.sort_unstable();
        let victim = |entry: &Value| {
            (self.pod(&entry["for_job"], &entry["for_pod"]), self.node(&entry["node"]), pod(entry))
        };
        let hypernode = |entry: &Value| Some((pod(entry), entry["hypernode"].as_str()?.to_owned()));
        let hints = Hints {
            nodes: entries("nominated").chain(entries("started")).map(located).collect(),
            victims: entries("evicted").map(victim).collect(),
            hypernodes: entries("started").filter_map(hypernode).collect(),
            random: stream(cycle, "volcano"),
            patience: 0,
            chosen: Vec::new(),
            has_looked_for_victims: false,
        };
        (recorded, hints)
    }

    /// Runs a cycle on copies of the scheduler until one agrees, and continues from that one.
    fn repeat(&mut self, recorded: &Cycle, hints: &mut Hints) -> Result<Vec<Decision>, String> {
        let now = self.tick();
        let mut first = None;
        for attempt in 0..ATTEMPTS {
            let mut scheduler = self.scheduler.clone();
            hints.patience = [1000, 10, 3][attempt % 3];
            hints.chosen.clear();
            let decisions = scheduler.cycle(now, hints);
            let own = self.observed(&scheduler, &decisions, hints);
            if own == *recorded {
                self.scheduler = scheduler;
                return Ok(decisions);
            }
            first.get_or_insert(own);
        }
        Err(format!("recorded {recorded:?}, but got {:?}", first.unwrap()))
    }

    fn observed(&self, after: &QueueScheduler, decisions: &[Decision], hints: &Hints) -> Cycle {
        let mut cycle = Cycle::default();
        for decision in decisions {
            match &decision.action {
                Action::Bind(pods) => cycle.started.extend(pods.iter().map(|(pod, binding)| {
                    let choice =
                        hints.chosen.iter().rfind(|choice| (choice.0, choice.1) == (*pod, binding.node));
                    choice.unwrap().clone()
                })),
                Action::Evict(pods, cause) => {
                    cycle.evicted.extend(pods.iter().map(|&pod| (pod, *cause, decision.job)));
                }
                _ => {}
            }
        }
        for (old, new) in self.scheduler.jobs().zip(after.jobs()) {
            if (old.volcano.phase, new.volcano.phase) == (Phase::Pending, Phase::Inqueue) {
                cycle.enqueued.push(new.id);
            }
            for (index, node) in &new.volcano.nominated_nodes {
                if old.volcano.nominated_nodes.get(index) != Some(node) {
                    cycle.nominated.insert(PodKey { job: new.id, index: *index }, self.node_indexes[&**node]);
                }
            }
        }
        cycle
    }
}
