//! A custom scheduler whose functions are written in JavaScript.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use switchyard::{CustomError, CustomScheduler, Hooks, JobId, JobView, NodeId, NodeView};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use crate::simulation::with_kind;
use crate::views::{Builders, Views};

#[wasm_bindgen]
extern "C" {
    /// The adapter of `web/engine/scheduler.js`.
    pub type Functions;

    #[wasm_bindgen(method, getter)]
    fn builders(this: &Functions) -> Builders;

    #[wasm_bindgen(method)]
    fn has(this: &Functions, name: &str) -> bool;

    #[wasm_bindgen(method, catch, js_name = beginReplay)]
    fn begin_replay(this: &Functions) -> Result<(), JsValue>;

    #[wasm_bindgen(method, catch)]
    fn priority(this: &Functions, job: JsValue) -> Result<Vec<f64>, JsValue>;

    #[wasm_bindgen(method, catch, js_name = nodeScore)]
    fn node_score(this: &Functions, job: JsValue, node: JsValue) -> Result<f64, JsValue>;

    #[wasm_bindgen(method, catch)]
    fn schedule(this: &Functions, cluster: ClusterView) -> Result<(), JsValue>;
}

pub(crate) struct Scheduler {
    functions: Functions,
    hooks: Hooks,
    views: Arc<Views>,
}

impl Scheduler {
    pub(crate) fn new(functions: Functions) -> Scheduler {
        let hooks = Hooks {
            priority: functions.has("priority"),
            priority_is_fixed: functions.has("priorityIsFixed"),
            node_score: functions.has("nodeScore"),
            schedule: functions.has("schedule"),
        };
        Scheduler { views: Arc::new(Views::new(functions.builders())), functions, hooks }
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
        self.functions.priority(self.views.job(job)).map_err(thrown)
    }

    fn node_score(&self, job: &JobView, node: &NodeView) -> Result<f64, CustomError> {
        self.functions.node_score(self.views.job(job), self.views.node(node)).map_err(thrown)
    }

    fn schedule(&self, cluster: &mut switchyard::ClusterView) -> Result<(), CustomError> {
        let lent = ClusterView {
            cluster: Arc::new(Mutex::new(std::mem::take(cluster))),
            views: Arc::clone(&self.views),
        };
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
pub struct ClusterView {
    cluster: Arc<Mutex<switchyard::ClusterView>>,
    views: Arc<Views>,
}

#[wasm_bindgen]
#[allow(missing_docs, reason = "each method is that of the wrapped type")]
impl ClusterView {
    pub fn pending(&self) -> Vec<JsValue> {
        self.get().pending().iter().map(|job| self.views.job(job)).collect()
    }

    pub fn running(&self) -> Vec<JsValue> {
        self.get().running().iter().map(|job| self.views.job(job)).collect()
    }

    pub fn nodes(&self) -> Vec<JsValue> {
        self.get().nodes().iter().map(|node| self.views.node(node)).collect()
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

    pub fn nodes_of(&self, job: u64) -> Vec<JsValue> {
        self.get().nodes_of(JobId(job)).iter().map(|node| self.views.node(node)).collect()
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
        self.cluster.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
