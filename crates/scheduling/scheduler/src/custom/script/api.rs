//! Jobs, nodes and the cluster as Rhai values.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use rhai::{Array, Dynamic, Module};
use switchyard_model::{JobId, NodeId};

use super::Fallible;
use super::columns::{Columns, dynamic};
use super::limits::{BOXED_ITEM, STOPS_PER_JOB, spend};
use super::math::number;
use crate::custom::{ClusterView, CustomError, JobView, NodeView};

type Field<T> = (&'static str, fn(&T) -> Dynamic);

const JOB_FIELDS: [Field<JobView>; 20] = [
    ("gpus", |job| int(job.gpus)),
    ("nodes", |job| int(job.nodes)),
    ("pending_minutes", |job| job.pending_minutes.into()),
    ("limit_minutes", |job| job.limit_minutes.into()),
    ("team", |job| (*job.team).into()),
    ("user", |job| (*job.user).into()),
    ("cpus", |job| int(job.cpus)),
    ("memory_gib", |job| job.memory_gib.into()),
    ("remaining_minutes", |job| job.remaining_minutes.into()),
    ("attempt", |job| int(job.attempt)),
    ("id", |job| job.id.0.cast_signed().into()),
    ("attained_minutes", |job| job.attained_minutes.into()),
    ("attained_gpu_minutes", |job| job.attained_gpu_minutes.into()),
    ("running_minutes", |job| job.running_minutes.into()),
    ("submit_minutes", |job| job.submit_minutes.into()),
    ("is_running", |job| job.is_running.into()),
    ("qos", |job| (*job.qos).into()),
    ("partition", |job| (*job.partition).into()),
    ("input_id", |job| dynamic(job.input_id())),
    ("columns", |job| Dynamic::from(Columns(job.clone()))),
];

const NODE_FIELDS: [Field<NodeView>; 8] = [
    ("idle_gpus", |node| int(node.idle_gpus)),
    ("idle_cpus", |node| int(node.idle_cpus)),
    ("idle_memory_gib", |node| node.idle_memory_gib.into()),
    ("gpus", |node| int(node.gpus)),
    ("cpus", |node| int(node.cpus)),
    ("memory_gib", |node| node.memory_gib.into()),
    ("rack", |node| int(node.rack)),
    ("id", |node| int(node.id.0)),
];

const CLUSTER_FIELDS: [Field<ClusterView>; 7] = [
    ("pending", |cluster| cluster.pending().into_iter().map(Dynamic::from).collect::<Array>().into()),
    ("running", |cluster| cluster.running().iter().cloned().map(Dynamic::from).collect::<Array>().into()),
    ("nodes", |cluster| cluster.nodes().into_iter().map(Dynamic::from).collect::<Array>().into()),
    ("idle_gpus", |cluster| int(cluster.idle_gpus())),
    ("idle_cpus", |cluster| int(cluster.idle_cpus())),
    ("idle_memory_gib", |cluster| cluster.idle_memory_gib().into()),
    ("now_minutes", |cluster| cluster.now_minutes().into()),
];

type Outcome = Result<Dynamic, CustomError>;
type JobMethod = (&'static str, fn(&mut ClusterView, JobId) -> Outcome);
type NodeMethod = (&'static str, fn(&mut ClusterView, JobId, &[NodeId]) -> Outcome);

const JOB_METHODS: [JobMethod; 5] = [
    ("fits", |cluster, job| Ok(cluster.fits(job).into())),
    ("start", |cluster, job| cluster.start(job).map(Dynamic::from)),
    ("preempt", |cluster, job| cluster.preempt(job).map(Dynamic::from)),
    ("suspend", |cluster, job| cluster.suspend(job).map(Dynamic::from)),
    ("nodes_of", |cluster, job| {
        Ok(cluster.nodes_of(job).into_iter().map(Dynamic::from).collect::<Array>().into())
    }),
];

const NODE_METHODS: [NodeMethod; 2] = [
    ("fits", |cluster, job, nodes| Ok(cluster.fits_on(job, nodes).into())),
    ("start", |cluster, job, nodes| cluster.start_on(job, nodes).map(Dynamic::from)),
];

/// Converts a script value to node IDs. The value can be a node, a node ID, or an array of either.
fn node_ids(nodes: &Dynamic) -> Fallible<Vec<NodeId>> {
    let id = |node: &Dynamic| {
        let number = || u32::try_from(node.as_int().ok()?).ok().map(NodeId);
        let id = node.read_lock::<NodeView>().map(|node| node.id).or_else(number);
        id.ok_or_else(|| "expected a node from cluster.nodes, its id, or an array of those".into())
    };
    match nodes.as_array_ref() {
        Ok(nodes) => nodes.iter().map(id).collect(),
        Err(_) => Ok(vec![id(nodes)?]),
    }
}

fn int(value: u32) -> Dynamic {
    i64::from(value).into()
}

pub(super) fn field_of_job(job: &JobView, name: &str) -> Option<Dynamic> {
    JOB_FIELDS.iter().find(|(own, _)| *own == name).map(|(_, get)| get(job))
}

/// The field names of the script type `job`, `node` or `cluster`.
pub(super) fn fields_of(type_name: &str) -> Option<Vec<&'static str>> {
    Some(match type_name {
        "job" => JOB_FIELDS.map(|(name, _)| name).to_vec(),
        "node" => NODE_FIELDS.map(|(name, _)| name).to_vec(),
        "cluster" => CLUSTER_FIELDS.map(|(name, _)| name).to_vec(),
        _ => return None,
    })
}

/// What a job, a node or the cluster is called in a script's output.
pub(super) fn name_of(value: &Dynamic) -> Option<String> {
    let job = value.read_lock::<JobView>().map(|job| format!("job {}", job.id));
    job.or_else(|| value.read_lock::<NodeView>().map(|node| format!("node {}", node.id.0)))
        .or_else(|| value.is::<SharedCluster>().then(|| "cluster".to_owned()))
}

/// The fields of a job, a node or the cluster, with their values.
pub(super) fn values_of(value: &Dynamic) -> Option<Vec<(&'static str, Dynamic)>> {
    fn values<T>(fields: &[Field<T>], owner: &T) -> Vec<(&'static str, Dynamic)> {
        fields.iter().map(|(name, get)| (*name, get(owner))).collect()
    }
    let job = value.read_lock::<JobView>().map(|job| values(&JOB_FIELDS, &job));
    job.or_else(|| value.read_lock::<NodeView>().map(|node| values(&NODE_FIELDS, &node))).or_else(|| {
        value.read_lock::<SharedCluster>().map(|cluster| values(&CLUSTER_FIELDS, &cluster.lock()))
    })
}

/// A shared handle to the cluster view. Rhai copies values, and every copy must see the jobs that the script has started.
#[derive(Clone)]
pub(super) struct SharedCluster(Arc<Mutex<ClusterView>>);

impl SharedCluster {
    pub(super) fn new(cluster: ClusterView) -> SharedCluster {
        SharedCluster(Arc::new(Mutex::new(cluster)))
    }

    pub(super) fn take(&self) -> ClusterView {
        std::mem::take(&mut self.lock())
    }

    /// Runs a cluster method, and charges the script's operation budget in proportion to the node count.
    fn call(&self, method: impl FnOnce(&mut ClusterView) -> Outcome) -> Fallible<Dynamic> {
        let mut cluster = self.lock();
        spend(cluster.size() as i64 / 16)?;
        cluster.check_stops(STOPS_PER_JOB).map_err(|error| error.message)?;
        method(&mut cluster).map_err(|error| error.message.into())
    }

    fn lock(&self) -> MutexGuard<'_, ClusterView> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(super) fn register(library: &mut Module) {
    library.set_custom_type::<JobView>("job");
    library.set_custom_type::<NodeView>("node");
    library.set_custom_type::<SharedCluster>("cluster");
    for (name, get) in JOB_FIELDS {
        library.set_getter_fn(name, move |job: &mut JobView| Ok(get(job)));
    }
    for (name, get) in NODE_FIELDS {
        library.set_getter_fn(name, move |node: &mut NodeView| Ok(get(node)));
    }
    for (name, get) in CLUSTER_FIELDS {
        library.set_getter_fn(name, move |cluster: &mut SharedCluster| {
            let value = get(&cluster.lock());
            spend(value.as_array_ref().map_or(0, |items| items.len() as i64 * BOXED_ITEM))?;
            Ok(value)
        });
    }
    for (name, act) in JOB_METHODS {
        library.set_native_fn(name, move |cluster: &mut SharedCluster, job: JobView| {
            cluster.call(|cluster| act(cluster, job.id))
        });
    }
    for (name, act) in NODE_METHODS {
        library.set_native_fn(name, move |cluster: &mut SharedCluster, job: JobView, nodes: Dynamic| {
            let nodes = node_ids(&nodes)?;
            cluster.call(|cluster| act(cluster, job.id, &nodes))
        });
    }
    library.set_native_fn("wake_in", |cluster: &mut SharedCluster, minutes: Dynamic| {
        cluster.lock().wake_in(number(&minutes)?).map_err(|error| error.message.into())
    });
    library.set_native_fn("==", |a: JobView, b: JobView| Ok(a.id == b.id));
    library.set_native_fn("!=", |a: JobView, b: JobView| Ok(a.id != b.id));
    library.set_native_fn("==", |a: NodeView, b: NodeView| Ok(a.id == b.id));
    library.set_native_fn("!=", |a: NodeView, b: NodeView| Ok(a.id != b.id));
}
