//! Creates what the cluster's controllers would create from the manifests: Workloads, PodGroups and pods.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use switchyard_format::shown;
use switchyard_queues::Kind;

use super::super::workloads::holds;
use super::super::{Groups, Jobs, Key, Notes, TEMPLATE_PODS_MAX, in_field, known};
use super::kueue::{Scope, workload};
use super::misplaced::queue_without_scheduler;
use super::{KUEUE_QUEUE, Manifest, Operator, PodSet, given, is_applied, set, too_many_pods};
use crate::kubernetes::object::{gang_of, label};
use crate::kubernetes::queue_objects::{SCHEDULERS, scheduler_of};
use crate::kubernetes::{Caveat, KubernetesError, ListedPod, spec};
use crate::parse::json::{at, list, text};

/// Stands in for a scheduling gate on the pods of a suspended job, which don't exist yet.
pub const SUSPENDED: &str = "spec.suspend";
/// How many Workloads or PodGroups one manifest may have.
const GROUPS_MAX: u64 = 10_000;

impl Groups {
    /// Submits the manifests, now that all files have been read, and adds their pods unless a Workload or a Volcano Job
    /// describes those. Returns the scheduler to simulate, if the files have both its queues and its jobs.
    ///
    /// # Errors
    /// If a manifest is malformed, or they have too many pods.
    pub(crate) fn submit(&mut self, pods: &mut Vec<ListedPod>) -> Result<Option<Kind>, KubernetesError> {
        self.read_manifests(pods)?;
        for pod in pods.iter_mut().filter(|pod| pod.is_manifest()) {
            self.namespaces.apply_runtime_class(pod);
            let is_own = |sample: &&Value| at(sample, "metadata.name") == pod.name.as_str();
            if let Some(sample) = self.samples.get(&pod.group_key()).filter(is_own) {
                self.namespaces.admit(pod, sample)?;
            }
            // Without a queue, the pod gets no Workload whose headline would name these.
            if self.samples.get(&pod.group_key()).is_some_and(|sample| label(sample, KUEUE_QUEUE).is_none()) {
                let unknown = pod.membership.unknown.iter().filter(|(kind, _)| *kind == Kind::Kueue);
                pod.caveats.extend(unknown.map(|(_, what)| Caveat::unknown_setting(what.clone())));
            }
        }
        let simulated =
            self.scheduler(pods.iter()).and_then(|(kind, jobs)| (jobs == Jobs::Listed).then_some(kind));
        self.add_uncreated_pods(pods, simulated);
        pods.append(&mut self.apply_manifests(simulated)?);
        if let Some(class) = self.default_class() {
            let lacks_class = |pod: &&mut ListedPod| pod.priority_class.is_none() && pod.spec.priority == 0;
            for pod in pods.iter_mut().filter(|pod| pod.is_manifest()).filter(lacks_class) {
                pod.priority_class = Some(class.to_owned());
            }
        }
        Ok(simulated)
    }

    /// The priority class of pods that name none.
    pub(in crate::kubernetes::groups) fn default_class(&self) -> Option<&str> {
        self.manifests.default_class.as_ref().map(|(_, name)| name.as_str())
    }

    /// Parses the manifests, and applies the defaults of Kueue's webhooks.
    fn read_manifests(&mut self, pods: &mut [ListedPod]) -> Result<(), KubernetesError> {
        let objects = self.queues(Kind::Kueue).objects;
        let scope = Scope::of(&objects);
        for pod in pods.iter_mut().filter(|pod| pod.is_manifest() && pod.queue_manager.is_none()) {
            let sample = self.samples.get_mut(&pod.group_key());
            pod.caveats.extend(sample.as_deref().and_then(|sample| queue_without_scheduler(sample, sample)));
            if let Some(sample) = sample.filter(|sample| scope.has_default_queue(sample)) {
                set(sample, &["metadata", "labels", KUEUE_QUEUE], json!("default"));
                pod.queue_manager = Some(Kind::Kueue.project());
            }
        }
        if self.manifests.is_empty() {
            return Ok(());
        }
        let (active, all) = (self.owners(pods, false), self.owners(pods, true));
        let mut names = BTreeSet::new();
        for mut object in std::mem::take(&mut self.manifests.objects) {
            let key = (spec::namespace(&object), text(&object, "metadata.name"));
            // The dump already has this job. A manifest may reuse the name of one that has ended.
            let taken = if is_applied(&object) { &all } else { &active };
            if taken.contains(&key) {
                self.manifests
                    .repeated
                    .extend((!is_applied(&object)).then(|| format!("{}/{}", key.0, key.1)));
                continue;
            }
            if !names.insert(key.clone()) && scheduler_of(&object).is_none() {
                let name = format!("{}-{}", key.1, text(&object, "kind").to_lowercase());
                set(&mut object, &["metadata", "name"], json!(name));
            }
            let mut job = match self.manifests.read(&object) {
                Ok(job) => job,
                Err(_) if is_applied(&object) => {
                    self.manifests.unreadable.push(format!("{}/{}", key.0, key.1));
                    continue;
                }
                Err(error) => return Err(error),
            };
            if !job.is_for(Kind::Kueue) && job.operator != Operator::Volcano && !is_applied(&object) {
                if scope.has_default_queue(&job.object) {
                    set(&mut job.object, &["metadata", "labels", KUEUE_QUEUE], json!("default"));
                } else if scope.holds_without_queue(&job.object) {
                    set(&mut job.object, &["metadata", "labels", KUEUE_QUEUE], json!(""));
                }
            }
            self.manifests.jobs.extend((job.total() > 0).then_some(job));
        }
        Ok(())
    }

    /// The names of the jobs that have pods, a Workload or a PodGroup.
    pub(super) fn owners(&self, pods: &[ListedPod], includes_ended: bool) -> BTreeSet<Key> {
        let mut owners = BTreeSet::new();
        for ((_, key), group) in &self.groups {
            if includes_ended
                || (holds(group, "Finished").is_none() && at(group, "status.phase") != "Completed")
            {
                let names = list(group, "metadata.ownerReferences").iter().map(|owner| text(owner, "name"));
                owners.extend(names.map(|name| (key.0.clone(), name)));
            }
        }
        for pod in pods.iter().filter(|pod| !pod.is_manifest() && (includes_ended || pod.ended.is_none())) {
            let job = pod.group.as_deref().and_then(|group| Some(group.split_once('/')?.1));
            owners.extend(
                job.into_iter()
                    .chain([pod.controller_name(), &*pod.owner.1])
                    .map(|name| (pod.namespace.clone(), name.to_owned())),
            );
        }
        owners
    }

    /// Adds the Workloads or PodGroups of the manifests for the `simulated` scheduler. Returns the pods of the manifests,
    /// except for those that a Workload or a Volcano Job describes.
    fn apply_manifests(&mut self, simulated: Option<Kind>) -> Result<Vec<ListedPod>, KubernetesError> {
        let objects = self.queues(Kind::Kueue).objects;
        let (scope, mut pods, mut total) = (Scope::of(&objects), Vec::new(), 0u64);
        for (place, mut job) in std::mem::take(&mut self.manifests.jobs).into_iter().enumerate() {
            total = total.saturating_add(job.total().saturating_mul(job.groups));
            if total > TEMPLATE_PODS_MAX {
                return Err(too_many_pods(&job.object));
            }
            let kind = simulated.filter(|kind| job.is_for(*kind));
            let others = SCHEDULERS.into_iter().filter(|other| Some(*other) != kind && job.is_for(*other));
            let others: Vec<Kind> = others.collect();
            if kind != Some(Kind::Kueue) {
                job.caveats.extend(job.ordered_by.map(Caveat::unmodeled));
            }
            let (namespace, name) = job.key();
            let manifest = Some(format!("{namespace}/{name}"));
            let mut notes = Notes { place: place + 1, manifest, ..Notes::default() };
            job.caveats
                .extend(job.sets.iter().find_map(|set| queue_without_scheduler(&job.object, &set.template)));
            if let Some(simulated) = simulated {
                job.caveats.extend(job.misplaced(simulated));
            }
            if kind.is_some() {
                job.caveats.extend(others.iter().map(|other| Caveat::unmodeled(other.project())));
                notes.unknown = job.sets.iter().flat_map(|set| known::unknown_keys(&set.job)).collect();
                notes.unknown.extend(known::unknown_keys(&job.object));
            } else if others.is_empty() {
                // A mistyped key may be the very reason that the job has no queue.
                let parts = job.sets.iter().flat_map(|set| [&set.job, &set.template]).chain([&job.object]);
                let unknown = parts.flat_map(known::unknown_keys);
                job.caveats.extend(unknown.map(|(_, what)| Caveat::unknown_setting(what)));
            }
            let is_suspended = job.is_suspended() && !job.is_for(Kind::Kueue);
            notes.blocked =
                is_suspended.then(|| "It is suspended. Set suspend to false in its spec.".to_owned());
            let names_its_group = job.sets.iter().all(|set| gang_of(&set.template).is_some());
            match (kind, scope.exclusion(&job.object).filter(|_| kind == Some(Kind::Kueue))) {
                _ if simulated == Some(Kind::Volcano) && job.operator == Operator::Volcano => {
                    notes.caveats = job.caveats;
                    notes
                        .caveats
                        .extend(kind.is_none().then(|| Caveat::unmodeled("a scheduler other than Volcano")));
                    self.notes.insert((namespace, name), notes);
                }
                (Some(Kind::Kueue), None) => {
                    job.caveats.extend(scope.caveat());
                    self.add_workloads(&job, notes, &objects)?;
                }
                (Some(Kind::Kueue), Some(setting)) if job.is_suspended() => {
                    notes.blocked = Some(format!(
                        "It is suspended, and Kueue ignores it because of {setting} in Kueue's configuration."
                    ));
                    self.add_workloads(&job, notes, &objects)?;
                }
                (Some(kind @ (Kind::Volcano | Kind::Kai)), _) if !names_its_group => {
                    for one in &mut job.sets {
                        if given(at(&one.template, "spec.priorityClassName")).is_none() {
                            set(
                                &mut one.template,
                                &["spec", "priorityClassName"],
                                json!(self.default_class()),
                            );
                        }
                    }
                    self.add_pod_groups(kind, &mut job, &notes, &mut pods)?;
                }
                _ if is_applied(&job.object) && job.is_suspended() => {}
                _ => {
                    let first = pods.len();
                    for name in copies(&job.object, &name, job.groups)? {
                        self.add_pods(&job, &job.sets, &name, None, &mut pods)?;
                    }
                    if kind.is_none()
                        && !at(&job.object, "spec.runPolicy.schedulingPolicy.minAvailable").is_null()
                    {
                        job.caveats.push(Caveat::unmodeled("gang scheduling"));
                    }
                    for pod in &mut pods[first..] {
                        pod.caveats.extend(job.caveats.iter().cloned());
                        pod.membership.unknown.extend(notes.unknown.iter().cloned());
                        if is_suspended && kind.is_some() {
                            self.notes.insert(pod.group_key(), notes.clone());
                        }
                        pod.gates.extend(is_suspended.then(|| SUSPENDED.to_owned()));
                        pod.queue_manager = pod.queue_manager.or(others.first().map(|other| other.project()));
                    }
                }
            }
        }
        Ok(pods)
    }

    fn add_workloads(
        &mut self,
        job: &Manifest,
        mut notes: Notes,
        objects: &[Value],
    ) -> Result<(), KubernetesError> {
        let ((sets, groups), (namespace, name)) = (job.workload_sets(), job.key());
        notes.caveats.clone_from(&job.caveats);
        notes.caveats.extend(job.suspended_sets.first().map(|set| {
            Caveat::ignored(format!(
                "the suspended worker group {}, which Kueue still counts against quota. The forecast also looks for room for \
                 its pods",
                shown(&set.name)
            ))
        }));
        notes.blocked = notes.blocked.or_else(|| job.webhook_rejection().map(str::to_owned));
        if label(&job.object, KUEUE_QUEUE) == Some("") {
            notes.blocked = Some(format!(
                "It has no {KUEUE_QUEUE} label, and Kueue holds such jobs because manageJobsWithoutQueueName is on."
            ));
        }
        for name in copies(&job.object, &name, groups)? {
            let workload = workload(&job.object, &name, &sets, objects, self)?;
            let key = (namespace.clone(), name);
            self.groups.entry((Kind::Kueue.project(), key.clone())).or_insert(workload);
            self.notes.insert(key, notes.clone());
        }
        Ok(())
    }

    fn add_pod_groups(
        &mut self,
        kind: Kind,
        job: &mut Manifest,
        notes: &Notes,
        pods: &mut Vec<ListedPod>,
    ) -> Result<(), KubernetesError> {
        let (namespace, name) = job.key();
        for mut gang in job.gangs(kind)? {
            let (size, least) =
                (gang.sets.iter().map(PodSet::total).sum(), at(&gang.object, "spec.minMember"));
            let mut notes = Notes { caveats: job.caveats.clone(), awaits_pods: true, ..notes.clone() };
            if least.as_u64() > Some(size) {
                notes.blocked =
                    Some(format!("Its gang needs {least} pods, but the job only creates {size}."));
            }
            for name in copies(&job.object, &format!("{name}{}", gang.suffix), gang.copies)? {
                self.add_pods(job, &gang.sets, &name, Some(kind), pods)?;
                gang.object["metadata"]["name"] = json!(name);
                let key = (namespace.clone(), name);
                self.groups.entry((kind.project(), key.clone())).or_insert_with(|| gang.object.clone());
                self.notes.insert(key, notes.clone());
            }
        }
        Ok(())
    }

    /// Creates the pods of some sets. With a scheduler, they join its PodGroup of this name.
    fn add_pods(
        &mut self,
        job: &Manifest,
        sets: &[PodSet],
        name: &str,
        scheduler: Option<Kind>,
        pods: &mut Vec<ListedPod>,
    ) -> Result<(), KubernetesError> {
        for set in sets {
            let (mut pod, mut sample) = self.namespaces.create_pod(&job.object, &set.template)?;
            sample["kind"] = job.object["kind"].clone();
            pod.membership.manifest = Some(format!("{}/{}", pod.namespace, pod.owner.1));
            if let Some(kind) = scheduler {
                if pod.queue_manager != Some(kind.project()) {
                    pod.caveats.push(Caveat::unmodeled("different schedulers for its pods"));
                }
                (pod.queue_manager, pod.membership.group) = (Some(kind.project()), Some(name.to_owned()));
            }
            let prefix = if sets.len() > 1 { format!("{name}-{}", set.name) } else { name.to_owned() };
            for index in 0..set.total() {
                let mut pod = ListedPod { name: format!("{prefix}-{index}"), ..pod.clone() };
                pod.membership.is_optional = set.least.is_some_and(|least| index >= least);
                if pod.queue_manager.is_some() {
                    let known = self.samples.entry(pod.group_key()).or_insert_with(|| sample.clone());
                    // A group's share of a GPU is read from its sample.
                    if pod.has_gpu_fraction && index == 0 {
                        known.clone_from(&sample);
                    }
                }
                pods.push(pod);
            }
        }
        Ok(())
    }
}

/// The names of a job's groups: its own if there is only one.
fn copies(object: &Value, name: &str, count: u64) -> Result<Vec<String>, KubernetesError> {
    match count {
        1 => Ok(vec![name.to_owned()]),
        0..=GROUPS_MAX => Ok((0..count).map(|index| format!("{name}-{index}")).collect()),
        _ => Err(in_field(object, "spec", "expected at most 10,000 replicas")),
    }
}
