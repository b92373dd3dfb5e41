//! A custom scheduler whose functions are written in Python.

use std::sync::{Arc, Weak};

use pyo3::exceptions::PyTypeError;
use pyo3::prelude::*;
use pyo3::types::{PyList, PyString, PyTuple};
use switchyard::{CustomError, CustomScheduler, Hooks, JobView, NodeView};

use crate::caller::Caller;
use crate::views::{ClusterView, Job, Node};

/// The attributes of a `switchyard.Scheduler`.
#[derive(FromPyObject)]
pub(crate) struct Functions {
    pub(crate) name: String,
    priority: Option<Py<PyAny>>,
    node_score: Option<Py<PyAny>>,
    schedule: Option<Py<PyAny>>,
    priority_is_fixed: bool,
    #[pyo3(default)]
    begin_replay: Option<Py<PyAny>>,
}

pub(crate) struct Scheduler {
    /// A result keeps its policy, where Python's garbage collector can't see it. With a strong reference, a scheduler that
    /// stores its own result would never be freed.
    functions: Weak<Functions>,
    hooks: Hooks,
    caller: Caller,
}

impl Scheduler {
    pub(crate) fn new(functions: &Arc<Functions>, caller: &Caller) -> Scheduler {
        let hooks = Hooks {
            priority: functions.priority.is_some(),
            priority_is_fixed: functions.priority_is_fixed,
            node_score: functions.node_score.is_some(),
            schedule: functions.schedule.is_some(),
        };
        Scheduler { functions: Arc::downgrade(functions), hooks, caller: caller.clone() }
    }

    fn functions(&self) -> Result<Arc<Functions>, CustomError> {
        self.functions
            .upgrade()
            .ok_or_else(|| CustomError::new("the scheduler was called after its run had ended"))
    }

    /// Calls one of the functions, if there is one. Its exception ends the run, and is raised again afterward.
    fn call<T: Default>(
        &self,
        function: Option<&Py<PyAny>>,
        call: impl FnOnce(&Bound<'_, PyAny>) -> PyResult<T>,
    ) -> Result<T, CustomError> {
        let Some(function) = function else { return Ok(T::default()) };
        Python::attach(|py| call(function.bind(py))).map_err(|exception| {
            let error = CustomError::new(exception.to_string());
            self.caller.raise_later(exception);
            error
        })
    }
}

impl CustomScheduler for Scheduler {
    fn hooks(&self) -> Hooks {
        self.hooks
    }

    fn begin_replay(&self) -> Result<(), CustomError> {
        self.call(self.functions()?.begin_replay.as_ref(), |begin| begin.call0().map(drop))
    }

    fn compound_priority(&self, job: &JobView) -> Result<Vec<f64>, CustomError> {
        self.call(self.functions()?.priority.as_ref(), |priority| {
            let (result, mut numbers) = (priority.call1((Job(job.clone()),))?, Vec::new());
            if !result.is_instance_of::<PyTuple>() && !result.is_instance_of::<PyList>() {
                return Ok(vec![number("priority", &result)?]);
            }
            for item in result.try_iter()? {
                let item = item?;
                if item.is_instance_of::<PyString>() {
                    // Code points compare as strings do, and the terminator puts a prefix first.
                    numbers.extend(item.to_string().chars().map(|c| f64::from(u32::from(c))).chain([-1.0]));
                } else {
                    numbers.push(number("priority", &item)?);
                }
            }
            Ok(numbers)
        })
    }

    fn node_score(&self, job: &JobView, node: &NodeView) -> Result<f64, CustomError> {
        self.call(self.functions()?.node_score.as_ref(), |score| {
            number("node_score", &score.call1((Job(job.clone()), Node(*node)))?)
        })
    }

    fn schedule(&self, cluster: &mut switchyard::ClusterView) -> Result<(), CustomError> {
        self.call(self.functions()?.schedule.as_ref(), |schedule| {
            let lent = Bound::new(schedule.py(), ClusterView::lend(cluster))?;
            let result = schedule.call1((&lent,));
            *cluster = lent.try_borrow_mut()?.take_back();
            result.map(drop)
        })
    }
}

fn number(function: &str, value: &Bound<'_, PyAny>) -> PyResult<f64> {
    value
        .extract()
        .map_err(|_| PyTypeError::new_err(format!("{function} must return a number, but returned {value:?}")))
}
