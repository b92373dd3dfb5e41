//! A trace in two equivalent forms: groups of pods on Kubernetes nodes, and the same jobs and nodes for Slurm.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{
    Amounts, DisruptionBudget, GPU_PRODUCT, Labels, Node, PodSpec, ZONE, extended_resources, job_pod,
    pod_sizes,
};
use switchyard_model::{
    CollectTree, Fleet, FleetSpec, Job, JobConstraints, JobId, JobSpec, NamedResources, NodeClass, NodeId,
    Oracle, Outcome, PerMille, PodNode, PodRecord, RackSpec, Resources, Shape, SharedSort, SimDuration,
    SimTime, Truth,
};
use switchyard_site::kubernetes::{DEFAULT_SCHEDULER, KubernetesError, add_to_class, add_to_job, gpu_model};
use switchyard_workload::{Workload, exact_limit};

/// The most pods that a trace may have.
pub const PODS_MAX: usize = 1_000_000;

const NODES_PER_RACK: usize = 4;
const DAY: SimDuration = SimDuration::from_secs(86_400);

/// A job made of one or more pods.
#[derive(Clone, Debug)]
pub struct PodJob {
    /// The same work as one job for Slurm. Its pods are created at its submission.
    pub job: Job,
    /// How long each pod runs.
    pub duration: SimDuration,
    /// The job's pods. There is at least one.
    pub pods: Vec<Arc<PodSpec>>,
}

/// A cluster and its jobs, in the forms that Kubernetes schedulers and Slurm need for a comparison.
#[derive(Clone, Debug)]
pub struct PodTrace {
    /// The file's or the generator's name.
    pub name: Arc<str>,
    /// The cluster's nodes and racks.
    pub fleet: Arc<Fleet>,
    /// The same nodes as Kubernetes objects, in the same order.
    pub nodes: Vec<Node>,
    /// The jobs, in order of submit time.
    pub jobs: Vec<PodJob>,
    /// The pod disruption budgets that preemption takes into account.
    pub budgets: Vec<DisruptionBudget>,
    /// The scheduler that most pods name.
    pub scheduler: String,
    /// What was assumed or left out, one sentence each.
    pub notes: Vec<String>,
}

/// The pods of one job, before they are converted to a Slurm job.
pub(super) struct Group {
    pub(super) account: Arc<str>,
    pub(super) submit: SimTime,
    pub(super) duration: SimDuration,
    pub(super) outcome: Outcome,
    pub(super) pods: Vec<Arc<PodSpec>>,
}

impl PodTrace {
    /// Converts jobs to pods, one for each requested node. A job's QOS becomes its priority class, which never
    /// preempts. Named resources become extended resources.
    ///
    /// # Errors
    /// With more than [`PODS_MAX`] pods.
    pub fn of_jobs(workload: &Workload, fleet: Fleet) -> Result<PodTrace, KubernetesError> {
        // Keep a small time offset, because the reference model's ticks count from the trace's zero.
        let offset =
            Some(workload.origin.since(SimTime::ZERO)).filter(|offset| *offset < DAY).unwrap_or_default();
        let kinds: Vec<(Resources, u32)> = fleet
            .nodes()
            .chunk_by(|a, b| a.capacity == b.capacity)
            .map(|run| (run[0].capacity, run.len() as u32))
            .collect();
        let (mut jobs, mut pods, mut with_terms, mut with_shards) = (Vec::new(), 0, 0, 0);
        let (mut by_models, has_mixed_nodes) =
            (BTreeMap::<Vec<Arc<str>>, Arc<[u32]>>::new(), has_mixed_nodes(&fleet));
        for job in &workload.jobs {
            let named = &job.spec.terms.resources;
            let mut terms = JobConstraints {
                qos: job.spec.terms.qos.clone(),
                resources: named.clone(),
                ..JobConstraints::default()
            };
            // As in a replay of whole jobs, a model that no node has is ignored.
            let of_models = by_models.entry(job.spec.terms.gpu_models.clone()).or_insert_with(|| {
                let count = |node: &switchyard_model::Node| {
                    fleet.gpus_of_models(node.id, &job.spec.terms.gpu_models).len()
                };
                let has_any = |(_, node): &(u32, &switchyard_model::Node)| count(node) > 0;
                (0..).zip(fleet.nodes()).filter(has_any).map(|(place, _)| place).collect()
            });
            if !of_models.is_empty() {
                terms.gpu_models.clone_from(&job.spec.terms.gpu_models);
            }
            with_shards += usize::from(named.get(NamedResources::SHARD) > 0);
            with_terms += usize::from(terms != job.spec.terms);
            let sizes: Vec<Resources> = pod_sizes(job.spec.shape, &kinds).take(PODS_MAX + 1).collect();
            pods += sizes.len();
            check_count(&workload.name, pods)?;
            let mut specs = Vec::new();
            for equal in sizes.chunk_by(|a, b| a == b) {
                let mut spec = PodSpec { priority: job.spec.qos.0.into(), ..job_pod(equal[0], named) };
                if !terms.gpu_models.is_empty() && equal[0].gpus > 0 {
                    spec.only_nodes = Some(Arc::clone(of_models));
                    if let [model] = &terms.gpu_models[..]
                        && has_mixed_nodes
                    {
                        spec.extended
                            .add_all(&[(model_resource(model), equal[0].gpus.into())].into_iter().collect());
                    }
                }
                specs.extend(std::iter::repeat_n(Arc::new(spec), equal.len()));
            }
            let spec = Arc::new(JobSpec { submit: job.spec.submit + offset, terms, ..(*job.spec).clone() });
            let duration = Oracle::new().runtime(&job.truth).min(spec.limit);
            jobs.extend((!specs.is_empty()).then(|| PodJob {
                job: Job {
                    spec,
                    truth: Truth::new(duration).with_outcome(Oracle::new().outcome(&job.truth)),
                },
                duration,
                pods: specs,
            }));
        }
        // Like the other policies, break ties by job ID instead of by the order of the rows.
        jobs.shared_sort_by_key(|one: &PodJob| (one.job.spec.submit, one.job.spec.id));
        let notes = [
            (
                with_terms,
                "Partitions, features, dependencies and similar constraints are ignored by all schedulers",
            ),
            (
                with_shards,
                "Kubernetes counts shards separately from GPUs, so the same GPU can be allocated whole and as shards at the same time",
            ),
        ]
        .into_iter();
        let mut nodes = Self::nodes_of(&fleet);
        let requested: BTreeSet<&Arc<str>> =
            by_models.keys().flatten().filter(|_| has_mixed_nodes).collect_tree();
        for (node, own) in nodes.iter_mut().zip(fleet.nodes()) {
            let count =
                |model: &Arc<str>| fleet.gpus_of_models(own.id, std::slice::from_ref(model)).len().into();
            node.extended
                .add_all(&requested.iter().map(|model| (model_resource(model), count(model))).collect());
        }
        Ok(PodTrace {
            name: Arc::clone(&workload.name),
            nodes,
            fleet: Arc::new(fleet),
            jobs,
            budgets: Vec::new(),
            scheduler: DEFAULT_SCHEDULER.to_owned(),
            notes: notes
                .filter(|(jobs, _)| *jobs > 0)
                .map(|(jobs, note)| format!("{note} (jobs affected: {jobs})."))
                .collect(),
        })
    }

    /// Converts a cluster's nodes to Kubernetes nodes.
    pub fn nodes_of(fleet: &Fleet) -> Vec<Node> {
        let node = |node: &switchyard_model::Node| {
            let mut converted =
                with_model(Node::new(&node.name, node.capacity.into()), node.gpu_model.as_ref());
            converted.extended.add_all(&extended_resources(fleet.resources(node.id)));
            converted
        };
        fleet.nodes().iter().map(node).collect()
    }

    /// Converts Kubernetes nodes to a cluster, dropping their taints and labels.
    ///
    /// # Errors
    /// When they don't form a valid cluster.
    pub fn fleet_of(nodes: &[Node]) -> Result<Fleet, KubernetesError> {
        fleet_of(nodes, vec![Vec::new(); nodes.len()])
            .build()
            .map_err(|error| KubernetesError::new(error.to_string()))
    }

    /// The nodes of the openb trace.
    pub fn nodes_of_openb(nodes: &[PodNode]) -> Vec<Node> {
        let node = |node: &PodNode| {
            let memory_bytes = node.memory_mib.saturating_mul(1 << 20);
            let all = Amounts { cpu_milli: node.cpu_milli, memory_bytes, gpus: node.usable_gpus().into() };
            with_model(Node::new(&node.name, all), Some(&node.model))
        };
        nodes.iter().map(node).collect()
    }

    /// Converts the pods of the openb trace to jobs with their recorded runtimes. A fraction of a GPU counts as a whole
    /// one. Pods are created `gap` apart if it is given, and otherwise at their recorded times.
    ///
    /// # Errors
    /// When the pods have no times, there are too many, or the nodes don't form a valid cluster.
    pub fn of_openb(
        name: &str,
        pods: &[PodRecord],
        nodes: Vec<Node>,
        gap: Option<SimDuration>,
    ) -> Result<PodTrace, KubernetesError> {
        let group = |(place, pod): (u64, &PodRecord)| {
            Some(Group {
                account: "".into(),
                submit: gap.map(|gap| SimTime::ZERO + gap.saturating_mul(place)).or(pod.created)?,
                duration: pod.deleted?.since(pod.scheduled.or(pod.created)?),
                outcome: Outcome::Completed,
                pods: vec![Arc::new(pod.into())],
            })
        };
        let groups: Option<Vec<Group>> = (0..).zip(pods).map(group).collect();
        let groups = groups.ok_or_else(|| {
            KubernetesError::new(format!(
                "{name}: every pod needs a creation_time and a deletion_time; use \
                 switchyard pods to place pods without them"
            ))
        })?;
        Self::of_groups(name, groups, nodes, &BTreeSet::new())
    }

    /// Slurm gets whole CPUs, a task for each of the job's largest pods, and the nodes that those accept as a feature.
    /// The node labels with `label_keys` become features of the form `KEY=VALUE`.
    pub(super) fn of_groups(
        name: &str,
        mut groups: Vec<Group>,
        nodes: Vec<Node>,
        label_keys: &BTreeSet<String>,
    ) -> Result<PodTrace, KubernetesError> {
        check_count(name, groups.iter().map(|group| group.pods.len()).sum())?;
        groups.shared_sort_by_key(|group| group.submit);
        let first = groups.first().map_or(SimTime::ZERO, |group| group.submit);
        let mut priorities: Vec<i32> =
            groups.iter().flat_map(|group| &group.pods).map(|pod| pod.priority).collect();
        priorities.shared_sort();
        priorities.dedup();
        let labels = |node: &Node| {
            label_keys
                .iter()
                .filter_map(|key| Some(format!("{key}={}", node.labels.get(key)?).into()))
                .collect()
        };
        let mut features: Vec<Vec<Arc<str>>> = nodes.iter().map(labels).collect();
        let mut sets: BTreeMap<String, Option<Arc<str>>> = BTreeMap::new();
        let mut jobs = Vec::new();
        for (number, Group { account, submit, duration, outcome, pods }) in (1..).zip(groups) {
            let Some(largest) = pods.iter().max_by_key(|pod| (pod.requests.gpus, pod.requests.cpu_milli))
            else {
                continue;
            };
            let key = format!(
                "{:?}",
                (
                    &largest.node_selector,
                    &largest.required_nodes,
                    &largest.volume_nodes,
                    &largest.tolerations
                )
            );
            let feature = sets.entry(key).or_insert_with(|| {
                let accepted: Vec<bool> =
                    (0..).zip(&nodes).map(|(place, node)| largest.accepts(place, node)).collect();
                let feature: Arc<str> = format!("nodes-of-job-{number}").into();
                accepted.contains(&false).then(|| {
                    features
                        .iter_mut()
                        .zip(accepted)
                        .filter(|(_, is)| *is)
                        .for_each(|(of_node, _)| of_node.push(Arc::clone(&feature)));
                    feature
                })
            });
            let gpus = pods.iter().fold(0u64, |sum, pod| sum.saturating_add(pod.requests.gpus));
            let count = if gpus > 0 { gpus.div_ceil(largest.requests.gpus) } else { pods.len() as u64 };
            let per_task = pods_per_task(count, largest, &nodes);
            let count = count / per_task;
            let Amounts { cpu_milli, memory_bytes, gpus } = largest.requests;
            let (cpu_milli, memory_bytes) = (cpu_milli * per_task, memory_bytes * per_task);
            // A job has to request something, and a pod without requests takes the least that it can.
            let cpu_milli = cpu_milli.max(u64::from(gpus == 0));
            // A job has one fraction for each node, which would be too little for pods that share one.
            let cpu_milli = if count > 1 { cpu_milli.next_multiple_of(1000) } else { cpu_milli };
            let per_task = Resources {
                cpus: narrow(cpu_milli / 1000),
                gpus: narrow(gpus),
                memory_mib: memory_bytes >> 20,
            };
            let rank = priorities.partition_point(|priority| *priority < largest.priority);
            let mut spec = JobSpec {
                user: Arc::clone(&account),
                account,
                qos: PerMille((rank * 1000 / (priorities.len() - 1).max(1)) as u16),
                terms: JobConstraints {
                    features: feature.iter().cloned().collect(),
                    ..JobConstraints::default()
                },
                ..JobSpec::new(
                    JobId(number),
                    SimTime::ZERO + submit.since(first),
                    exact_limit(duration),
                    Shape::Tasks { tasks: narrow(count), per_task },
                )
            };
            let mut named = largest.extended.clone();
            named.add(NamedResources::MILLICPU, cpu_milli % 1000);
            add_to_job(&mut spec, &named);
            jobs.push(PodJob {
                job: Job { spec: Arc::new(spec), truth: Truth::new(duration).with_outcome(outcome) },
                duration,
                pods,
            });
        }
        let fleet = fleet_of(&nodes, features)
            .build()
            .map_err(|error| KubernetesError::new(format!("{name}: {error}")))?;
        Ok(PodTrace {
            name: name.into(),
            fleet: Arc::new(fleet),
            nodes,
            jobs,
            budgets: Vec::new(),
            scheduler: DEFAULT_SCHEDULER.to_owned(),
            notes: Vec::new(),
        })
    }

    /// Those of a trace's notes that name something that isn't modeled, and so belong next to its results.
    pub fn cautions_among(notes: &[String]) -> impl Iterator<Item = &String> {
        notes.iter().filter(|note| note.contains(super::dump::NOT_MODELED))
    }

    /// How many pods there are.
    pub fn pods(&self) -> usize {
        self.jobs.iter().map(|job| job.pods.len()).sum()
    }
}

/// How many of a gang's `count` pods form one task. Several tasks each need whole CPUs, so small pods are combined until
/// nothing has to be rounded up. Pods with GPUs or devices stay separate, because their placement matters more.
fn pods_per_task(count: u64, pod: &PodSpec, nodes: &[Node]) -> u64 {
    let Amounts { cpu_milli, memory_bytes, gpus } = pod.requests;
    if gpus > 0 || !pod.extended.is_empty() {
        return 1;
    }
    let fits = |pods: &u64| {
        nodes.iter().any(|node| {
            cpu_milli.saturating_mul(*pods) <= node.allocatable.cpu_milli
                && memory_bytes.saturating_mul(*pods) <= node.allocatable.memory_bytes
        })
    };
    let sizes = (1..=count).filter(|pods| count.is_multiple_of(*pods)).take_while(fits);
    let rounding = |pods: &u64| match count / pods {
        1 => 0,
        tasks => tasks * ((cpu_milli * pods).next_multiple_of(1000) - cpu_milli * pods),
    };
    sizes.min_by_key(rounding).unwrap_or(1)
}

/// Whether some node has GPUs of several models, so that picking the node doesn't pick the model.
fn has_mixed_nodes(fleet: &Fleet) -> bool {
    fleet.nodes().iter().any(|node| {
        fleet.resources(node.id).gpu_models().any(|(_, count)| count < u64::from(node.capacity.gpus))
    })
}

fn model_resource(model: &str) -> String {
    format!("gpu-model/{model}")
}

fn check_count(name: &str, pods: usize) -> Result<(), KubernetesError> {
    if pods > PODS_MAX {
        return Err(KubernetesError::new(format!("{name} has more than {PODS_MAX} pods; use a subset")));
    }
    Ok(())
}

fn narrow(amount: u64) -> u32 {
    amount.try_into().unwrap_or(u32::MAX)
}

fn with_model(mut node: Node, model: Option<&Arc<str>>) -> Node {
    node.labels.0.extend(model.map(|model| (GPU_PRODUCT.into(), Arc::clone(model))));
    node
}

/// Builds a cluster with one switch per zone. Racks come from a label that ends in `rack`, or hold four
/// consecutive nodes.
fn fleet_of(nodes: &[Node], features: Vec<Vec<Arc<str>>>) -> FleetSpec {
    let rack_of = |Labels(labels): &Labels| {
        labels.iter().find(|(key, _)| key.ends_with("rack")).map(|(_, value)| Arc::clone(value))
    };
    let mut zones: BTreeMap<_, BTreeMap<_, Vec<NodeId>>> = BTreeMap::new();
    for (place, node) in (0..).zip(nodes) {
        zones
            .entry(node.labels.get(ZONE))
            .or_default()
            .entry(rack_of(&node.labels))
            .or_default()
            .push(NodeId(place));
    }
    let mut racks = Vec::new();
    for (switch, of_zone) in (0..).zip(zones.values()) {
        for (label, ids) in of_zone {
            let height = if label.is_some() { ids.len() } else { NODES_PER_RACK };
            racks.extend(ids.chunks(height).map(|ids| RackSpec { nodes: ids.to_vec(), switch }));
        }
    }
    let class = |(node, features): (&Node, Vec<Arc<str>>)| {
        let Amounts { cpu_milli, memory_bytes, gpus } = node.allocatable;
        let allocatable_millicpu = (cpu_milli % 1000 > 0).then_some(cpu_milli);
        let has = Resources {
            cpus: narrow(cpu_milli.div_ceil(1000)).max(1),
            gpus: narrow(gpus),
            memory_mib: memory_bytes >> 20,
        };
        let (names, gpu_model) = (vec![Arc::clone(&node.name)], gpu_model(node).map(Arc::from));
        let mut class = NodeClass {
            names,
            features,
            gpu_model,
            allocatable_millicpu,
            ..NodeClass::new(&node.name, 1, has)
        };
        add_to_class(&mut class, &node.extended);
        class
    };
    FleetSpec { racks, ..FleetSpec::of("nodes", nodes.iter().zip(features).map(class).collect()) }
}
