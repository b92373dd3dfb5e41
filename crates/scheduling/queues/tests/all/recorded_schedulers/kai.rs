//! Plays KAI's recordings cycle by cycle.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use switchyard_kube::Node;
use switchyard_model::{JobId, SimDuration, SimTime, Stream, stream};
use switchyard_queues::kai::{self, JobOptions};
use switchyard_queues::{
    Action, Cause, Decision, Draws, Job, Kind, Pod, PodKey, QueueScheduler, Queues, StepKind, Subject,
};

use crate::recorded_schedulers::case::{self, items};
use crate::recorded_schedulers::recordings::Recordings;

/// The driver cut a step off after this many cycles.
const MAX_CYCLES: u64 = 10;

/// How many sets of draws to try for a cycle whose draws the recording doesn't show.
const ATTEMPTS: u64 = 200;

/// KAI logs shares with three decimals.
const SHARE_TOLERANCE: f64 = 0.002;

#[test]
fn recorded_schedulers_kai() {
    let Some(recordings) = Recordings::of("kai") else { return };
    if let Some(file) = recordings.json("random/shares.json") {
        let trees = items(&file["trees"]);
        let differences: Vec<String> = trees.iter().filter_map(|tree| check_share_tree(tree).err()).collect();
        println!("{} of {} share trees agree.", trees.len() - differences.len(), trees.len());
        assert_eq!(differences, [""; 0]);
    }
    recordings.check(&[], |case| play(case, recordings.config(case["config"].as_str().unwrap())));
}

fn play(case: &Value, mut config: Value) -> Result<(), String> {
    config["apiVersion"] = "config.run.ai/v1".into();
    config["kind"] = "SchedulerConfiguration".into();
    config["args"] = case["flags"].clone();
    let mut objects = items(&case["objects"]).to_vec();
    objects.push(config);
    let mut player = Player::new(objects, items(&case["nodes"]).iter().map(node).collect());
    for (index, step) in items(&case["steps"]).iter().enumerate() {
        if case["real_time"] == true {
            player.now = SimTime::from_secs_f64(step["time"].as_f64().unwrap()).unwrap();
        }
        items(&step["do"]).iter().for_each(|action| player.act(action));
        // In a trace, a step ended with the first cycle that evicted nothing.
        let ends_quietly = !text(&case["about"]).contains("whole trace");
        player.settle(&step["then"], ends_quietly).map_err(|problem| format!("step {index}, {problem}"))?;
    }
    Ok(())
}

fn node(recorded: &Value) -> Node {
    let mut node = case::node(recorded);
    if recorded["dra"] == true {
        node.labels.0.push((kai::DRA_LABEL.into(), "true".into()));
    }
    node
}

/// A queue's demand was a gang that waits for a second pod, so it never starts.
fn check_share_tree(tree: &Value) -> Result<(), String> {
    let queues = items(&tree["queues"]);
    let object = |queue: &Value| {
        let unlimited = json!({"quota": -1, "limit": -1, "overQuotaWeight": 1});
        let gpu =
            json!({"quota": queue["quota"], "limit": queue["limit"], "overQuotaWeight": queue["weight"]});
        json!({"apiVersion": "scheduling.run.ai/v2", "kind": "Queue", "metadata": {"name": queue["name"]}, "spec": {
            "parentQueue": queue["parent"], "priority": queue["priority"],
            "resources": {"gpu": gpu, "cpu": unlimited, "memory": unlimited}}})
    };
    let nodes = vec![node(&json!({"name": "n0", "gpus": tree["gpus"], "cpus": 96, "memory_gib": 1024}))];
    let mut player = Player::new(queues.iter().map(object).collect(), nodes);
    let mut shares = json!({});
    for queue in queues {
        let (name, demand) = (queue["name"].as_str().unwrap(), queue["demand"].as_f64().unwrap_or(0.0));
        for (key, amount) in [("gpus", demand.floor()), ("gpu_fraction", demand.fract())] {
            if amount > 0.0 {
                let job = format!("{name}-{key}");
                player.submit(
                    &json!({"job": job, "queue": name, "pods": 1, "min_pods": 2, "cpus": 1, key: amount}),
                );
            }
        }
        shares[name] = json!({"fair_share": queue["fair_share"]});
    }
    player.check_shares(&shares).map_err(|problem| format!("share tree {}: {problem}", tree["seed"]))
}

/// The starts of a cycle in order, and its evictions sorted by pod.
#[derive(Debug, Default, PartialEq)]
struct Outcome {
    /// The job, pod and node.
    started: Vec<(String, u64, String)>,
    /// The job, pod, action and asking job.
    evicted: Vec<(String, u64, String, String)>,
}

/// The events of one kind in one recorded cycle.
fn events<'a>(then: &'a Value, kind: &str, cycle: u64) -> Vec<&'a Value> {
    items(&then[kind]).iter().filter(|event| event["cycle"] == cycle).collect()
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

impl Outcome {
    fn recorded(then: &Value, cycle: u64) -> Outcome {
        let pod = |event: &Value| event["pod"].as_u64().unwrap();
        let start = |event: &Value| (text(&event["job"]), pod(event), text(&event["node"]));
        let eviction =
            |event: &Value| (text(&event["job"]), pod(event), text(&event["by"]), text(&event["for"]));
        let mut evicted: Vec<_> = events(then, "evicted", cycle).into_iter().map(eviction).collect();
        evicted.sort();
        Outcome { started: events(then, "started", cycle).into_iter().map(start).collect(), evicted }
    }

    fn of(decisions: &[Decision], scheduler: &QueueScheduler) -> Outcome {
        let name = |job: JobId| scheduler.job(job).unwrap().name.to_string();
        let mut outcome = Outcome::default();
        for decision in decisions {
            match &decision.action {
                Action::Bind(pods) => outcome.started.extend(pods.iter().map(|(pod, binding)| {
                    (name(pod.job), pod.index.into(), scheduler.node(binding.node).unwrap().name.to_string())
                })),
                Action::Evict(pods, cause) => {
                    let (action, asker) = match cause {
                        Cause::Timeout => ("stalegangeviction".to_owned(), String::new()),
                        cause => (format!("{cause:?}").to_lowercase(), name(decision.job)),
                    };
                    let eviction =
                        |pod: &PodKey| (name(pod.job), pod.index.into(), action.clone(), asker.clone());
                    outcome.evicted.extend(pods.iter().map(eviction));
                }
                other => panic!("KAI doesn't decide {other:?}"),
            }
        }
        outcome.evicted.sort();
        outcome
    }
}

/// The draws of one recorded cycle, as far as its starts and evictions show them. The rest are tried at random.
struct RecordedDraws<'a> {
    /// The shared GPUs that each pod started on, if they were already in use.
    shared_gpus: &'a BTreeMap<PodKey, Vec<u32>>,
    victims: &'a [JobId],
    /// The random stream for draws that the recording doesn't show. Without one, the first option is taken.
    others: Option<Stream>,
    had_choice: bool,
}

impl Draws for RecordedDraws<'_> {
    fn pick(&mut self, subject: Subject<'_>, count: usize) -> usize {
        self.had_choice |= count > 1;
        let recorded = match subject {
            Subject::SharedGpu(pod, _, gpus) => {
                self.shared_gpus.get(&pod).and_then(|used| gpus.iter().position(|gpu| used.contains(gpu)))
            }
            Subject::Job(jobs) => jobs.iter().position(|job| self.victims.contains(job)),
            _ => None,
        };
        recorded.or_else(|| Some(self.others.as_mut()?.pick(subject, count))).unwrap_or(0)
    }
}

/// Replays a case in place of the driver that recorded it.
struct Player {
    scheduler: QueueScheduler,
    queues: Queues,
    nodes: Vec<Node>,
    now: SimTime,
    ids: BTreeMap<String, JobId>,
    submitted: u64,
    /// The recording's name for the GPU with this number on this node.
    gpu_names: BTreeMap<(u32, u32), String>,
    /// Jobs whose grace period is 0 for one cycle.
    expired: Vec<JobId>,
}

impl Player {
    fn new(objects: Vec<Value>, nodes: Vec<Node>) -> Player {
        let queues = Queues { objects, ..Queues::default() };
        let mut scheduler = QueueScheduler::new(Kind::Kai, &queues, nodes.clone(), SimTime::ZERO).unwrap();
        assert_eq!(scheduler.unmodeled(), [""; 0]);
        scheduler.set_explains(true);
        let (ids, gpu_names, expired) = Default::default();
        Player { scheduler, queues, nodes, now: SimTime::ZERO, ids, submitted: 0, gpu_names, expired }
    }

    fn act(&mut self, action: &Value) {
        let (kind, argument) = action.as_object().unwrap().iter().next().unwrap();
        let now = self.now;
        match kind.as_str() {
            "submit" => self.submit(argument),
            "finish" => self.scheduler.remove_job(self.id(argument), now),
            "terminate" => {
                let job = self.scheduler.job(self.id(argument)).unwrap().clone();
                for (key, pod) in job.keyed_pods() {
                    match pod.bound {
                        Some(_) => self.scheduler.terminate_pod(key, now),
                        None => self.scheduler.end_pod(key, now),
                    }
                }
            }
            "lose_pod" | "finish_pod" => self.scheduler.end_pod(self.pod(argument), now),
            "grace_expired" => {
                self.expired.push(self.id(argument));
                self.set_grace_period(self.id(argument), SimDuration::ZERO);
            }
            "add_node" => {
                self.scheduler.set_node(self.nodes.len() as u32, node(argument), now);
                self.nodes.push(node(argument));
            }
            "remove_node" => self.remove_node(argument.as_str().unwrap()),
            "apply" => {
                self.queues.objects.push(argument.clone());
                self.restart();
            }
            other => panic!("unknown action {other}"),
        }
    }

    fn submit(&mut self, submit: &Value) {
        self.submitted += 1;
        let mut job = case::job(JobId(self.submitted), submit, self.now);
        let is_its_class = |object: &&Value| {
            object["kind"] == "PriorityClass" && object["metadata"]["name"] == submit["priority_class"]
        };
        if let Some(class) = self.queues.objects.iter().rfind(is_its_class) {
            job.priority = class["value"].as_i64().unwrap() as i32;
        }
        let group = json!({"spec": {
            "priorityClassName": submit["priority_class"], "preemptibility": submit["preemptibility"],
            "preemptionDelay": submit["preemption_delay"], "stalenessGracePeriod": submit["staleness_grace_period"],
            "topologyConstraint": submit["topology"]}});
        let annotation = |key: &str| submit.get(key).map(Value::to_string);
        let pod = json!({
            "metadata": {"annotations": {
                "gpu-fraction": annotation("gpu_fraction"), "gpu-memory": annotation("gpu_memory_mib"),
                "gpu-fraction-num-devices": annotation("gpu_devices")}},
            "spec": {"resourceClaims": (submit["dra"] == true).then(|| json!([{"name": "gpu"}]))}});
        job.kai = JobOptions::read(&group, &pod).unwrap();
        self.ids.insert(job.name.to_string(), job.id);
        self.scheduler.add_job(job, self.now).unwrap();
    }

    fn id(&self, name: &Value) -> JobId {
        self.ids[name.as_str().unwrap()]
    }

    fn pod(&self, event: &Value) -> PodKey {
        PodKey { job: self.id(&event["job"]), index: event["pod"].as_u64().unwrap() as u32 }
    }

    fn pods_on(&self, node: u32) -> Vec<PodKey> {
        let pods = self.scheduler.jobs().flat_map(Job::keyed_pods);
        let here = pods.filter(|(_, pod)| pod.bound.as_ref().is_some_and(|binding| binding.node == node));
        here.map(|(key, _)| key).collect()
    }

    fn set_grace_period(&mut self, id: JobId, period: SimDuration) {
        let mut job = self.scheduler.job(id).unwrap().clone();
        job.kai.staleness_grace_period = Some(period);
        self.scheduler.add_job(job, self.now).unwrap();
    }

    /// Nodes keep their indexes, so a removed one stays as a cordoned node without resources or labels.
    fn remove_node(&mut self, name: &str) {
        let index = self.nodes.iter().rposition(|node| &*node.name == name).unwrap();
        for pod in self.pods_on(index as u32) {
            self.scheduler.replace_pod(pod, self.now);
        }
        let mut removed = Node::new(name, Default::default());
        removed.labels.0.clear();
        removed.unschedulable = true;
        self.nodes[index] = removed.clone();
        self.scheduler.set_node(index as u32, removed, self.now);
    }

    /// Moves the jobs to a scheduler with the current objects.
    fn restart(&mut self) {
        let fresh = Player::new(self.queues.objects.clone(), self.nodes.clone()).scheduler;
        for job in std::mem::replace(&mut self.scheduler, fresh).jobs() {
            self.scheduler.add_job(job.clone(), self.now).unwrap();
        }
    }

    fn settle(&mut self, then: &Value, ends_quietly: bool) -> Result<(), String> {
        let all_events = items(&then["started"]).iter().chain(items(&then["evicted"]));
        let mut cycles: Vec<u64> = all_events.map(|event| event["cycle"].as_u64().unwrap()).collect();
        cycles.sort_unstable();
        cycles.dedup();
        let is_cut_off = then["settled"] == false;
        let last_evicts = cycles.last().is_none_or(|&last| !events(then, "evicted", last).is_empty());
        if !is_cut_off && (ends_quietly || last_evicts) {
            cycles.push(MAX_CYCLES + 1);
        }
        for (index, &cycle) in cycles.iter().enumerate() {
            if index + 1 == cycles.len() {
                self.check_shares(&then["shares"])?;
            }
            self.play_cycle(then, cycle).map_err(|problem| format!("cycle {}: {problem}", index + 1))?;
            while let Some(job) = self.expired.pop() {
                self.set_grace_period(job, SimDuration::MAX);
            }
        }
        if ends_quietly && !is_cut_off { self.check_pending(then) } else { Ok(()) }
    }

    /// Runs one cycle with draws that lead to the recorded outcome, if there are any.
    fn play_cycle(&mut self, then: &Value, cycle: u64) -> Result<(), String> {
        let recorded = Outcome::recorded(then, cycle);
        let (starts, evictions) = (events(then, "started", cycle), events(then, "evicted", cycle));
        if recorded != Outcome::default() && self.scheduler.wake_at(self.now).is_none() {
            return Err(format!("no cycle was due, but KAI did {recorded:?}"));
        }
        let victims: Vec<JobId> = evictions.iter().map(|event| self.id(&event["job"])).collect();
        let known_gpus = |start: &Value| {
            let named =
                self.gpu_names.iter().filter(|(_, name)| items(&start["gpu_groups"]).contains(&json!(name)));
            named.map(|(&(_, gpu), _)| gpu).collect()
        };
        let shared_gpus = starts.iter().map(|start| (self.pod(start), known_gpus(start))).collect();
        let mut first_difference = None;
        for attempt in 0..ATTEMPTS {
            let others = (attempt > 0).then(|| stream(attempt, "unrecorded draws"));
            let mut draws =
                RecordedDraws { shared_gpus: &shared_gpus, victims: &victims, others, had_choice: false };
            let mut scheduler = self.scheduler.clone();
            let decisions = scheduler.cycle(self.now, &mut draws);
            let outcome = Outcome::of(&decisions, &scheduler);
            let result = match outcome == recorded {
                true => self.name_gpus(&decisions, &starts),
                false => Err(format!("we did {outcome:?}, but KAI did {recorded:?}")),
            };
            match result {
                Ok(gpu_names) => {
                    assert!(decisions.iter().all(|decision| !decision.steps.is_empty()), "{decisions:?}");
                    (self.scheduler, self.gpu_names) = (scheduler, gpu_names);
                    evictions.iter().for_each(|event| self.scheduler.replace_pod(self.pod(event), self.now));
                    return Ok(());
                }
                Err(difference) => _ = first_difference.get_or_insert(difference),
            }
            if !draws.had_choice {
                break;
            }
        }
        Err(first_difference.unwrap())
    }

    /// The names of the shared GPUs after these starts, if the same pods share a GPU as in the recording.
    fn name_gpus(
        &self,
        decisions: &[Decision],
        starts: &[&Value],
    ) -> Result<BTreeMap<(u32, u32), String>, String> {
        let bindings =
            || self.scheduler.jobs().flat_map(|job| &job.pods).filter_map(|pod| pod.bound.as_ref());
        let mut names = self.gpu_names.clone();
        names.retain(|(node, gpu), _| {
            bindings().any(|bound| bound.node == *node && bound.shared_gpus.contains(gpu))
        });
        let started = decisions.iter().flat_map(|decision| match &decision.action {
            Action::Bind(pods) => pods.as_slice(),
            _ => &[],
        });
        for ((_, binding), start) in started.zip(starts) {
            let recorded: Vec<String> = items(&start["gpu_groups"]).iter().map(text).collect();
            let unseen: Vec<&String> =
                recorded.iter().filter(|name| !names.values().any(|seen| seen == *name)).collect();
            let mut unseen = unseen.into_iter();
            let mut agrees = binding.shared_gpus.len() == recorded.len();
            for &gpu in &binding.shared_gpus {
                let name = names
                    .entry((binding.node, gpu))
                    .or_insert_with(|| unseen.next().cloned().unwrap_or_default());
                agrees &= recorded.contains(name);
            }
            let charged = start["gpu_portion"].as_f64().unwrap_or(0.0) * recorded.len() as f64;
            if !agrees || (charged - f64::from(binding.shared_gpu_milli) / 1000.0).abs() > 0.01 {
                return Err(format!("we chose {binding:?}, but KAI did {start}"));
            }
        }
        Ok(names)
    }

    fn check_shares(&self, recorded: &Value) -> Result<(), String> {
        if recorded.is_null() {
            return Ok(());
        }
        for (queue, share) in self.scheduler.status().iter().zip(kai::queue_shares(&self.scheduler).unwrap())
        {
            let figures =
                [("fair_share", share.gpus), ("allocated", queue.used), ("cpu_fair_share", share.cpus)];
            for (key, ours) in figures {
                let theirs = recorded[&*queue.name][key].as_f64().unwrap_or(ours);
                if (ours - theirs).abs() > SHARE_TOLERANCE {
                    return Err(format!("{key} of {} is {ours}, but KAI had {theirs}", queue.name));
                }
            }
        }
        Ok(())
    }

    /// Every pending job has a verdict, which is to wait if KAI pipelined it.
    fn check_pending(&self, then: &Value) -> Result<(), String> {
        let mut draws =
            RecordedDraws { shared_gpus: &BTreeMap::new(), victims: &[], others: None, had_choice: false };
        let explanations = self.scheduler.explain_pending(self.now, &mut draws);
        for job in self.scheduler.jobs().filter(|job| job.pods.iter().any(Pod::is_pending)) {
            let verdict = explanations.get(&job.id).and_then(|steps| steps.last());
            let is_pipelined = items(&then["pipelined"]).iter().filter(|pod| pod["job"] == *job.name).count()
                == job.pods.iter().filter(|pod| pod.is_pending()).count();
            match verdict.map(|step| step.kind) {
                Some(StepKind::Wait) => {}
                Some(StepKind::NoQuota | StepKind::NoRoom) if !is_pipelined => {}
                _ if draws.had_choice => {}
                _ => return Err(format!("{} is pending with the verdict {verdict:?}", job.name)),
            }
        }
        Ok(())
    }
}
