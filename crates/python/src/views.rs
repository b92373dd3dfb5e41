//! What a scheduler in Python sees. `_native.pyi` documents the attributes.

use pyo3::exceptions::{PyAttributeError, PyKeyError, PyTypeError, PyValueError};
use pyo3::prelude::*;
use pyo3::types::PyString;
use switchyard::{CustomError, JobView, NodeId, NodeView};

use crate::columns;

/// Defines a read-only class around a view, with a `repr` that lists its attributes.
macro_rules! view {
    ($(#[$doc:meta])* $class:ident($view:ty), |$own:ident| { $($name:ident: $type:ty = $value:expr,)* } $($method:tt)*) => {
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

            $($method)*

            fn __repr__(own: &Bound<'_, Self>) -> PyResult<String> {
                let attributes = [$(format!("{}={:?}", stringify!($name), own.getattr(stringify!($name))?)),*];
                Ok(format!("{}({})", stringify!($class), attributes.join(", ")))
            }

            // It is immutable, so a scheduler that holds one can be copied.
            #[pyo3(signature = (_memo, /))]
            fn __deepcopy__<'py>(own: Bound<'py, Self>, _memo: &Bound<'py, PyAny>) -> Bound<'py, Self> {
                own
            }

            // Each read of the cluster makes new objects, so `in`, sets and dicts have to go by ID.
            fn __eq__(&self, other: &Self) -> bool {
                self.0.id == other.0.id
            }

            fn __hash__(&self) -> u64 {
                self.id().into()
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
        submit_minutes: f64 = job.submit_minutes,
        is_running: bool = job.is_running,
        running_minutes: f64 = job.running_minutes,
        attained_minutes: f64 = job.attained_minutes,
        attained_gpu_minutes: f64 = job.attained_gpu_minutes,
        qos: &str = &job.qos,
        partition: &str = &job.partition,
    }

    #[getter]
    fn input_id(&self, py: Python<'_>) -> PyResult<Py<PyAny>> {
        columns::value(py, self.0.input_id())
    }

    #[getter]
    fn columns<'py>(slf: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        columns::all(slf)
    }

    fn __getattr__(slf: &Bound<'_, Self>, name: &str) -> PyResult<Py<PyAny>> {
        columns::one(slf, name, PyAttributeError::new_err)
    }

    fn __getitem__(slf: &Bound<'_, Self>, name: &str) -> PyResult<Py<PyAny>> {
        let is_field = !name.starts_with('_') && slf.get_type().hasattr(name)? && name != "mro";
        if is_field { Ok(slf.getattr(name)?.unbind()) } else { columns::one(slf, name, PyKeyError::new_err) }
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
pub(crate) struct ClusterView {
    inner: switchyard::ClusterView,
    has_expired: bool,
}

impl ClusterView {
    pub(crate) fn lend(cluster: &mut switchyard::ClusterView) -> ClusterView {
        ClusterView { inner: std::mem::take(cluster), has_expired: false }
    }

    pub(crate) fn take_back(&mut self) -> switchyard::ClusterView {
        self.has_expired = true;
        std::mem::take(&mut self.inner)
    }

    fn view(&self) -> PyResult<&switchyard::ClusterView> {
        if self.has_expired {
            let message = "this ClusterView can't be used after its call of schedule has returned; save the values that you need instead of the view";
            return Err(PyValueError::new_err(message));
        }
        Ok(&self.inner)
    }

    fn view_mut(&mut self) -> PyResult<&mut switchyard::ClusterView> {
        self.view()?;
        Ok(&mut self.inner)
    }
}

#[pymethods]
impl ClusterView {
    #[getter]
    fn pending(&self) -> PyResult<Vec<Job>> {
        Ok(self.view()?.pending().into_iter().map(Job).collect())
    }

    #[getter]
    fn running(&self) -> PyResult<Vec<Job>> {
        Ok(self.view()?.running().iter().cloned().map(Job).collect())
    }

    #[getter]
    fn nodes(&self) -> PyResult<Vec<Node>> {
        Ok(self.view()?.nodes().into_iter().map(Node).collect())
    }

    #[getter]
    fn idle_gpus(&self) -> PyResult<u32> {
        Ok(self.view()?.idle_gpus())
    }

    #[getter]
    fn idle_cpus(&self) -> PyResult<u32> {
        Ok(self.view()?.idle_cpus())
    }

    #[getter]
    fn idle_memory_gib(&self) -> PyResult<f64> {
        Ok(self.view()?.idle_memory_gib())
    }

    #[getter]
    fn now_minutes(&self) -> PyResult<f64> {
        Ok(self.view()?.now_minutes())
    }

    fn nodes_of(&self, job: &Job) -> PyResult<Vec<Node>> {
        Ok(self.view()?.nodes_of(job.0.id).into_iter().map(Node).collect())
    }

    #[pyo3(signature = (job, nodes=None))]
    fn fits(&self, job: &Job, nodes: Option<&Bound<'_, PyAny>>) -> PyResult<bool> {
        Ok(match nodes {
            Some(nodes) => self.view()?.fits_on(job.0.id, &node_ids(nodes)?),
            None => self.view()?.fits(job.0.id),
        })
    }

    #[pyo3(signature = (job, nodes=None))]
    fn start(&mut self, job: &Job, nodes: Option<&Bound<'_, PyAny>>) -> PyResult<()> {
        raise(match nodes {
            Some(nodes) => self.view_mut()?.start_on(job.0.id, &node_ids(nodes)?),
            None => self.view_mut()?.start(job.0.id),
        })
    }

    fn preempt(&mut self, job: &Job) -> PyResult<()> {
        raise(self.view_mut()?.preempt(job.0.id))
    }

    fn suspend(&mut self, job: &Job) -> PyResult<()> {
        raise(self.view_mut()?.suspend(job.0.id))
    }

    fn wake_in(&mut self, minutes: f64) -> PyResult<()> {
        raise(self.view_mut()?.wake_in(minutes))
    }
}

fn raise(result: Result<(), CustomError>) -> PyResult<()> {
    result.map_err(|error| PyValueError::new_err(error.to_string()))
}

/// The IDs in a node, a node's ID, or an iterable of those.
fn node_ids(nodes: &Bound<'_, PyAny>) -> PyResult<Vec<NodeId>> {
    let id = |node: &Bound<'_, PyAny>| match node.cast::<Node>() {
        Ok(node) => Ok(node.get().0.id),
        Err(_) => node.extract().map(NodeId).map_err(|_| {
            PyTypeError::new_err(format!("expected a node from cluster.nodes or its id, but got {node:?}"))
        }),
    };
    match nodes.try_iter() {
        Ok(each) if !nodes.is_instance_of::<PyString>() => each.map(|node| id(&node?)).collect(),
        _ => Ok(vec![id(nodes)?]),
    }
}
