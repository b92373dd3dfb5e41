//! Reads each recorded `kubectl` dump with the product's reader, ends jobs as the recording did, and compares what follows.
#![allow(clippy::disallowed_methods)]

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_queues::{Action, Draws, PodKey, QueueScheduler, StepKind, Subject};
use switchyard_site::kubernetes::ClusterState;
use switchyard_site::snapshot::ClusterSnapshot;

use crate::recorded_schedulers::case::items;
use crate::recorded_schedulers::recordings::Recordings;

/// The recordings wait for a few seconds after each step, so later wake-ups are timeouts that they didn't see.
const SETTLING: SimDuration = SimDuration::from_secs(10);

#[test]
fn recorded_schedulers_dumps() {
    let mut differences = Vec::new();
    let mut count = 0;
    for recordings in ["kueue", "volcano", "kai"].into_iter().filter_map(Recordings::of) {
        for folder in recordings.list("dumps") {
            let Some(expected) = recordings.json(&format!("{folder}/expected.json")) else { continue };
            let text = |name: &str| recordings.text(&format!("{folder}/{name}"));
            let dumps: Vec<_> = ["cluster.yaml", "cluster.json"]
                .map(|name| Some((name, text(name)?)))
                .into_iter()
                .flatten()
                .collect();
            assert!(!dumps.is_empty(), "{folder} has neither cluster.yaml nor cluster.json");
            for (name, dump) in dumps {
                let configuration = text("configmap.yaml");
                let mut files = vec![(name, dump.as_str())];
                files.extend(configuration.as_deref().map(|text| ("configmap.yaml", text)));
                count += 1;
                differences.extend(
                    check(&files, &expected).err().map(|difference| format!("{folder}/{name}: {difference}")),
                );
            }
        }
    }
    println!("{} of {count} dumps agree.", count - differences.len());
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    assert!(count > 0 || std::env::var_os("SWITCHYARD_RECORDINGS").is_some(), "there are no dumps");
}

fn check(files: &[(&str, &str)], expected: &Value) -> Result<(), String> {
    let snapshot = ClusterSnapshot::read(files, None).map_err(|error| error.to_string())?;
    let state = snapshot.pods.as_ref().ok_or("it isn't a Kubernetes dump")?;
    let mut dumped = Cluster::load(state, SimTime::from_secs(snapshot.unix_start), snapshot.initial.at)?;
    dumped.compare_state(expected.get("in_the_dump").unwrap_or(expected))?;
    dumped.settle(&Value::Null).map_err(|difference| format!("before any job ends, {difference}"))?;
    // KAI's outcomes each start from the dump. The others' steps follow one another.
    let mut cluster = dumped.clone();
    let steps = items(&expected["steps"]).iter().chain(items(&expected["outcomes"]));
    for (number, step) in
        (1..).zip(steps).filter(|(_, step)| step["stable"].is_null() || step["stable"] == true)
    {
        if expected["outcomes"].is_array() {
            cluster = dumped.clone();
        }
        let actions = items(&step["do"]).iter().chain([step]);
        for name in actions.filter_map(|action| action["finish"].as_str()) {
            cluster.finish(name)?;
        }
        let then = step.get("then").unwrap_or(step);
        cluster
            .settle(then)
            .and_then(|()| cluster.compare_state(then))
            .map_err(|difference| format!("in step {number}, {difference}"))?;
    }
    Ok(())
}

#[derive(Clone)]
struct Cluster {
    state: ClusterState,
    scheduler: QueueScheduler,
    now: SimTime,
}

/// A name without its namespace.
fn short(label: &str) -> &str {
    label.split_once('/').map_or(label, |(_, name)| name)
}

fn same<T: PartialEq + std::fmt::Debug>(what: &str, found: &T, recorded: &T) -> Result<(), String> {
    if found == recorded { Ok(()) } else { Err(format!("{what}: found {found:?}, recorded {recorded:?}")) }
}

fn sorted<T: Ord>(mut all: Vec<T>) -> Vec<T> {
    all.sort();
    all
}

impl Cluster {
    fn load(state: &ClusterState, zero: SimTime, now: SimTime) -> Result<Cluster, String> {
        let queued = state.queued.as_ref().ok_or("no scheduler was detected")?;
        let nodes = state.nodes.iter().map(|listed| listed.node.clone()).collect();
        let scheduler = state.queue_scheduler(queued.kind, &queued.queues, nodes, now);
        let mut scheduler = scheduler.map_err(|error| error.to_string())?;
        for job in &queued.jobs {
            scheduler.add_job(job.job_at(zero, now), now).map_err(|error| error.to_string())?;
        }
        Ok(Cluster { state: state.clone(), scheduler, now })
    }

    fn name(&self, job: JobId) -> String {
        short(&self.scheduler.job(job).unwrap().name).to_owned()
    }

    fn node(&self, index: u32) -> String {
        self.scheduler.node(index).unwrap().name.to_string()
    }

    fn finish(&mut self, name: &str) -> Result<(), String> {
        self.now += SETTLING;
        let job = self.scheduler.jobs().find(|job| short(&job.name) == name).map(|job| job.id);
        if let Some(job) = job {
            self.scheduler.remove_job(job, self.now);
            return Ok(());
        }
        let place = self.state.pods.iter().position(|pod| pod.job.is_none() && short(&pod.label) == name);
        let node = place
            .and_then(|place| self.state.pods.remove(place).node)
            .ok_or(format!("there is no job {name}"))?;
        let others = self.state.pods.iter().filter(|pod| pod.job.is_none() && pod.node == Some(node));
        let specs = others.map(|pod| self.state.specs[pod.spec].clone()).collect();
        self.scheduler.set_other_pods(node, specs, self.now);
        Ok(())
    }

    /// Runs cycles until nothing changes, and compares the starts, evictions and admissions with those in `then`.
    fn settle(&mut self, then: &Value) -> Result<(), String> {
        let text = |entry: &Value, key: &str| entry[key].as_str().unwrap_or_default().to_owned();
        let recorded_starts: Vec<_> =
            items(&then["started"]).iter().map(|start| (text(start, "job"), text(start, "node"))).collect();
        let mut draws =
            RecordedDraws { cluster: self.clone(), starts: items(&then["started"]), taken: BTreeMap::new() };
        let (mut starts, mut victims, mut admissions) = (Vec::new(), Vec::new(), Vec::new());
        let (deadline, mut next) = (self.now + SETTLING, Some(self.now));
        for _ in 0..100 {
            let Some(now) = next.filter(|at| *at <= deadline) else { break };
            self.now = now;
            let mut evicted: Vec<PodKey> = Vec::new();
            for decision in self.scheduler.cycle(now, &mut draws) {
                let name = self.name(decision.job);
                match decision.action {
                    Action::Bind(pods) => {
                        starts
                            .extend(pods.iter().map(|(_, binding)| (name.clone(), self.node(binding.node))));
                    }
                    Action::Evict(pods, _) => evicted.extend(pods),
                    Action::Admit(admission) => {
                        let nodes = sorted(admission.nodes.iter().map(|&node| self.node(node)).collect());
                        admissions.push((
                            name,
                            admission.flavor.to_string(),
                            u64::from(admission.pods),
                            nodes,
                        ));
                    }
                    _ => {}
                }
            }
            victims.extend(evicted.iter().map(|pod| self.name(pod.job)));
            evicted.iter().for_each(|&pod| self.scheduler.replace_pod(pod, now));
            next = if evicted.is_empty() { self.scheduler.wake_at(now) } else { Some(now) };
        }
        // Kueue decides the order of admissions, but not the order in which kube-scheduler sees their pods.
        if then["admitted"].is_array() {
            same("started", &sorted(starts), &sorted(recorded_starts))?;
        } else {
            same("started", &starts, &recorded_starts)?;
        }
        let recorded_victims: BTreeSet<_> =
            items(&then["evicted"]).iter().map(|victim| text(victim, "job")).collect();
        same("evicted", &victims.iter().cloned().collect(), &recorded_victims)?;
        if items(&then["evicted"]).iter().all(|victim| !victim["pod"].is_null()) {
            same("evicted pods", &victims.len(), &items(&then["evicted"]).len())?;
        }
        let admission = |entry: &Value| {
            let flavors = entry["flavors"].as_object().unwrap();
            let flavor = flavors.get("nvidia.com/gpu").or(flavors.values().next()).unwrap().as_str().unwrap();
            let nodes = items(&entry["nodes"]).iter().map(|node| node.as_str().unwrap().to_owned()).collect();
            (text(entry, "job"), flavor.to_owned(), entry["pods"].as_u64().unwrap(), sorted(nodes))
        };
        same("admitted", &admissions, &items(&then["admitted"]).iter().map(admission).collect())
    }

    /// Compares whichever descriptions of the cluster the recording has at this point.
    fn compare_state(&self, recorded: &Value) -> Result<(), String> {
        let names = |keep: &dyn Fn(&switchyard_queues::Job) -> bool| -> BTreeSet<String> {
            self.scheduler.jobs().filter(|job| keep(job)).map(|job| short(&job.name).to_owned()).collect()
        };
        let holding = names(&|job| job.admission.is_some());
        let with_pending_pods = names(&|job| job.pods.iter().any(switchyard_queues::Pod::is_pending));
        let mut running = names(&|job| job.pods.iter().any(switchyard_queues::Pod::is_running));
        let others = self.state.pods.iter().filter(|pod| pod.job.is_none() && pod.node.is_some());
        running.extend(others.map(|pod| short(&pod.label).to_owned()));
        let lists = [
            ("holding_quota", &holding),
            ("running", &running),
            ("pending", &with_pending_pods),
            ("still_pending", &with_pending_pods),
            ("jobs_with_pending_pods", &with_pending_pods),
        ];
        for (key, found) in lists.into_iter().filter(|(key, _)| recorded[key].is_array()) {
            same(
                key,
                found,
                &items(&recorded[key]).iter().map(|name| name.as_str().unwrap().to_owned()).collect(),
            )?;
        }
        if let Some(messages) = recorded["pending"].as_object() {
            same("pending", &names(&|job| job.admission.is_none()), &messages.keys().cloned().collect())?;
            let mut draws = RecordedDraws { cluster: self.clone(), starts: &[], taken: BTreeMap::new() };
            for (job, steps) in self.scheduler.explain_pending(self.now, &mut draws) {
                let message = messages.get(&self.name(job)).and_then(Value::as_str).unwrap_or_default();
                if message.contains("insufficient unused quota") && !message.contains("topology") {
                    same(&self.name(job), &steps.last().map(|step| step.kind), &Some(StepKind::NoQuota))?;
                }
            }
        }
        for queue in self.scheduler.status() {
            if let Some(allocated) = recorded["shares"][&*queue.name]["allocated"].as_f64() {
                same(
                    &queue.name,
                    &((queue.used * 100.0).round() as i64),
                    &((allocated * 100.0).round() as i64),
                )?;
            }
        }
        Ok(())
    }
}

/// Among equally good nodes, picks one that the real scheduler gave to the same job.
struct RecordedDraws<'a> {
    cluster: Cluster,
    starts: &'a [Value],
    /// The recorded start that each pod has followed.
    taken: BTreeMap<PodKey, usize>,
}

impl Draws for RecordedDraws<'_> {
    fn pick(&mut self, subject: Subject<'_>, _: usize) -> usize {
        let Subject::Node(pod, nodes) = subject else { return 0 };
        let name = self.cluster.name(pod.job);
        let offered: BTreeSet<String> = nodes.iter().map(|&node| self.cluster.node(node)).collect();
        self.taken.remove(&pod);
        let is_same_draw = |(index, start): &(usize, &Value)| {
            let best: BTreeSet<String> =
                items(&start["best_nodes"]).iter().map(|node| node.as_str().unwrap().to_owned()).collect();
            start["job"] == name
                && (best.is_empty() || best == offered)
                && !self.taken.values().any(|taken| taken == index)
        };
        let Some((index, start)) = self.starts.iter().enumerate().find(is_same_draw) else { return 0 };
        self.taken.insert(pod, index);
        nodes.iter().position(|&node| start["node"] == self.cluster.node(node)).unwrap_or(0)
    }
}
