//! A custom scheduler whose functions are written in JavaScript. Jobs and nodes are passed as JSON.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use switchyard::{
    ColumnValue, CustomError, CustomScheduler, Hooks, JobId, JobView, NodeId, NodeView, Value, json,
};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use crate::simulation::with_kind;

#[wasm_bindgen]
extern "C" {
    /// The adapter of `web/engine/scheduler.js`.
    pub type Functions;

    #[wasm_bindgen(method)]
    fn has(this: &Functions, name: &str) -> bool;

    #[wasm_bindgen(method, catch, js_name = beginReplay)]
    fn begin_replay(this: &Functions) -> Result<(), JsValue>;

    #[wasm_bindgen(method, catch)]
    fn priority(this: &Functions, job: &str) -> Result<Vec<f64>, JsValue>;

    #[wasm_bindgen(method, catch, js_name = nodeScore)]
    fn node_score(this: &Functions, job: &str, node: &str) -> Result<f64, JsValue>;

    #[wasm_bindgen(method, catch)]
    fn schedule(this: &Functions, cluster: ClusterView) -> Result<(), JsValue>;
}

pub(crate) struct Scheduler {
    functions: Functions,
    hooks: Hooks,
}

impl Scheduler {
    pub(crate) fn new(functions: Functions) -> Scheduler {
        let hooks = Hooks {
            priority: functions.has("priority"),
            priority_is_fixed: functions.has("priorityIsFixed"),
            node_score: functions.has("nodeScore"),
            schedule: functions.has("schedule"),
        };
        Scheduler { functions, hooks }
    }
}

impl CustomScheduler for Scheduler {
    fn hooks(&self) -> Hooks {
        self.hooks
    }

    fn begin_replay(&self) -> Result<(), CustomError> {
        self.functions.begin_replay().map_err(thrown)
    }

    fn compound_priority(&self, job: &JobView) -> Result<Vec<f64>, CustomError> {
        self.functions.priority(&job_json(job).to_string()).map_err(thrown)
    }

    fn node_score(&self, job: &JobView, node: &NodeView) -> Result<f64, CustomError> {
        self.functions.node_score(&job_json(job).to_string(), &node_json(node).to_string()).map_err(thrown)
    }

    fn schedule(&self, cluster: &mut switchyard::ClusterView) -> Result<(), CustomError> {
        let lent = ClusterView(Arc::new(Mutex::new(std::mem::take(cluster))));
        let result = self.functions.schedule(lent.clone());
        *cluster = std::mem::take(&mut lent.get());
        result.map_err(thrown)
    }
}

/// The error for a JavaScript exception. The adapter keeps the exception, and throws it again when the run has ended.
fn thrown(_: JsValue) -> CustomError {
    CustomError::new("the function threw an exception")
}

/// See [`switchyard::ClusterView`]. It is empty after the call of `schedule`.
#[wasm_bindgen]
#[derive(Clone)]
pub struct ClusterView(Arc<Mutex<switchyard::ClusterView>>);

#[wasm_bindgen]
#[allow(missing_docs, reason = "each method is that of the wrapped type")]
impl ClusterView {
    pub fn pending(&self) -> String {
        self.get().pending().iter().map(job_json).collect::<Value>().to_string()
    }

    pub fn running(&self) -> String {
        self.get().running().iter().map(job_json).collect::<Value>().to_string()
    }

    pub fn nodes(&self) -> String {
        self.get().nodes().iter().map(node_json).collect::<Value>().to_string()
    }

    pub fn idle_gpus(&self) -> u32 {
        self.get().idle_gpus()
    }

    pub fn idle_cpus(&self) -> u32 {
        self.get().idle_cpus()
    }

    pub fn idle_memory_gib(&self) -> f64 {
        self.get().idle_memory_gib()
    }

    pub fn now_minutes(&self) -> f64 {
        self.get().now_minutes()
    }

    pub fn nodes_of(&self, job: u64) -> String {
        self.get().nodes_of(JobId(job)).iter().map(node_json).collect::<Value>().to_string()
    }

    pub fn fits(&self, job: u64, nodes: Option<Vec<u32>>) -> bool {
        match nodes {
            Some(nodes) => self.get().fits_on(JobId(job), &node_ids(nodes)),
            None => self.get().fits(JobId(job)),
        }
    }

    pub fn start(&self, job: u64, nodes: Option<Vec<u32>>) -> Result<(), JsValue> {
        throw(match nodes {
            Some(nodes) => self.get().start_on(JobId(job), &node_ids(nodes)),
            None => self.get().start(JobId(job)),
        })
    }

    pub fn preempt(&self, job: u64) -> Result<(), JsValue> {
        throw(self.get().preempt(JobId(job)))
    }

    pub fn suspend(&self, job: u64) -> Result<(), JsValue> {
        throw(self.get().suspend(JobId(job)))
    }

    pub fn wake_in(&self, minutes: f64) -> Result<(), JsValue> {
        throw(self.get().wake_in(minutes))
    }
}

fn throw(result: Result<(), CustomError>) -> Result<(), JsValue> {
    result.map_err(|error| with_kind("scheduler", &error.to_string()))
}

fn node_ids(nodes: Vec<u32>) -> Vec<NodeId> {
    nodes.into_iter().map(NodeId).collect()
}

impl ClusterView {
    fn get(&self) -> MutexGuard<'_, switchyard::ClusterView> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn job_json(job: &JobView) -> Value {
    json!({
        "id": job.id.0,
        "gpus": job.gpus,
        "cpus": job.cpus,
        "memory_gib": job.memory_gib,
        "nodes": job.nodes,
        "pending_minutes": job.pending_minutes,
        "limit_minutes": job.limit_minutes,
        "remaining_minutes": job.remaining_minutes,
        "team": *job.team,
        "user": *job.user,
        "attempt": job.attempt,
        "submit_minutes": job.submit_minutes,
        "is_running": job.is_running,
        "running_minutes": job.running_minutes,
        "attained_minutes": job.attained_minutes,
        "attained_gpu_minutes": job.attained_gpu_minutes,
        "qos": *job.qos,
        "partition": *job.partition,
        "input_id": cell_json(job.input_id()),
        "columns": job.columns.iter().map(|(name, cell)| (name, cell_json(cell))).collect::<Value>(),
        "hidden": job.columns.hidden(),
    })
}

fn cell_json(cell: ColumnValue<'_>) -> Value {
    match cell {
        ColumnValue::Bool(value) => value.into(),
        ColumnValue::Text(value) => value.into(),
        // JSON has no infinity.
        other => other.as_f64().map(|number| number.clamp(f64::MIN, f64::MAX)).into(),
    }
}

fn node_json(node: &NodeView) -> Value {
    json!({
        "id": node.id.0,
        "rack": node.rack,
        "gpus": node.gpus,
        "cpus": node.cpus,
        "memory_gib": node.memory_gib,
        "idle_gpus": node.idle_gpus,
        "idle_cpus": node.idle_cpus,
        "idle_memory_gib": node.idle_memory_gib,
    })
}
