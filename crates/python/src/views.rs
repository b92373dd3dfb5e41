//! What a scheduler in Python sees. `_native.pyi` documents the attributes.

use pyo3::exceptions::PyValueError;
use pyo3::prelude::*;
use switchyard::{JobView, NodeView};

/// Defines a read-only class around a view, with a `repr` that lists its attributes.
macro_rules! view {
    ($(#[$doc:meta])* $class:ident($view:ty), |$own:ident| { $($name:ident: $type:ty = $value:expr,)* }) => {
        $(#[$doc])*
        #[pyclass(frozen, module = "switchyard")]
        pub(crate) struct $class(pub(crate) $view);

        #[pymethods]
        impl $class {
            $(
                #[getter]
                fn $name(&self) -> $type {
                    let $own = &self.0;
                    $value
                }
            )*

            fn __repr__(&self) -> String {
                let attributes = [$(format!("{}={:?}", stringify!($name), self.$name())),*];
                format!("{}({})", stringify!($class), attributes.join(", "))
            }
        }
    };
}

view! {
    /// A pending or running job. A scheduler never sees how long it will really run.
    Job(JobView), |job| {
        id: u64 = job.id.0,
        gpus: u32 = job.gpus,
        cpus: u32 = job.cpus,
        memory_gib: f64 = job.memory_gib,
        nodes: u32 = job.nodes,
        pending_minutes: f64 = job.pending_minutes,
        limit_minutes: f64 = job.limit_minutes,
        remaining_minutes: f64 = job.remaining_minutes,
        team: &str = &job.team,
        user: &str = &job.user,
        attempt: u32 = job.attempt,
    }
}

view! {
    /// A node that is in service.
    Node(NodeView), |node| {
        id: u32 = node.id.0,
        rack: u32 = node.rack,
        gpus: u32 = node.gpus,
        cpus: u32 = node.cpus,
        memory_gib: f64 = node.memory_gib,
        idle_gpus: u32 = node.idle_gpus,
        idle_cpus: u32 = node.idle_cpus,
        idle_memory_gib: f64 = node.idle_memory_gib,
    }
}

/// The queue, the running jobs and the nodes during one call of `schedule`. It is empty afterward.
#[pyclass(module = "switchyard")]
pub(crate) struct ClusterView(pub(crate) switchyard::ClusterView);

#[pymethods]
impl ClusterView {
    #[getter]
    fn pending(&self) -> Vec<Job> {
        self.0.pending().into_iter().map(Job).collect()
    }

    #[getter]
    fn running(&self) -> Vec<Job> {
        self.0.running().iter().cloned().map(Job).collect()
    }

    #[getter]
    fn nodes(&self) -> Vec<Node> {
        self.0.nodes().into_iter().map(Node).collect()
    }

    #[getter]
    fn idle_gpus(&self) -> u32 {
        self.0.idle_gpus()
    }

    #[getter]
    fn idle_cpus(&self) -> u32 {
        self.0.idle_cpus()
    }

    #[getter]
    fn idle_memory_gib(&self) -> f64 {
        self.0.idle_memory_gib()
    }

    /// Whether the job is pending, and the nodes have room for it now.
    fn fits(&self, job: &Job) -> bool {
        self.0.fits(job.0.id)
    }

    /// Starts a pending job. Raises `ValueError` if it doesn't fit.
    fn start(&mut self, job: &Job) -> PyResult<()> {
        self.0.start(job.0.id).map_err(|error| PyValueError::new_err(error.to_string()))
    }
}
