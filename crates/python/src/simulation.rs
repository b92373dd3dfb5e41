//! The classes of the `switchyard` crate, with JSON in place of its tables and values.

use std::sync::{Arc, Mutex, MutexGuard};

use pyo3::exceptions::{PyRuntimeError, PyValueError};
use pyo3::prelude::*;
use serde::Serialize;
use serde::de::DeserializeOwned;
use switchyard::{Map, Show, Value};

use crate::caller::Caller;
use crate::output::Output;
use crate::scheduler::{Functions, Scheduler};

#[pyclass(frozen, module = "switchyard._native")]
pub(crate) struct Simulation {
    inner: switchyard::Simulation,
    caller: Caller,
    /// Keeps the schedulers' functions alive.
    schedulers: Vec<Arc<Functions>>,
}

#[pymethods]
impl Simulation {
    #[new]
    fn new(settings: &str, schedulers: Vec<Functions>) -> PyResult<Simulation> {
        switchyard::spell_true_as("True");
        let caller = Caller::new(!schedulers.is_empty());
        let mut inner =
            switchyard::Simulation::new().stop_if(caller.stop_check()).on_warning(caller.warning_listener());
        for (key, value) in parse::<Map<String, Value>>(settings)? {
            inner = inner.set(&key, value);
        }
        let schedulers: Vec<_> = schedulers.into_iter().map(Arc::new).collect();
        for functions in &schedulers {
            inner = inner.scheduler(&functions.name, Scheduler::new(functions, &caller));
        }
        Ok(Simulation { inner, caller, schedulers })
    }

    fn jobs(&self, py: Python<'_>) -> PyResult<(String, Output)> {
        self.with_output(self.caller.run(py, || self.inner.jobs())?)
    }

    fn replay(&self, py: Python<'_>) -> PyResult<Replay> {
        Ok(Replay(Arc::new(self.caller.run(py, || self.inner.replay())?), self.caller.clone()))
    }

    fn what_if(&self, py: Python<'_>, changes: Vec<String>) -> PyResult<(String, Output)> {
        let answer = self.caller.run(py, || self.inner.what_if(changes))?;
        if self.caller.keeps_gil {
            // The charts need two more replays, and the scheduler's variables may have changed by the time they are drawn.
            self.caller.run(py, || answer.charts())?;
        }
        self.with_output(answer)
    }

    fn compare(&self, py: Python<'_>) -> PyResult<(String, Output)> {
        self.with_output(self.caller.run(py, || self.inner.compare())?)
    }

    fn forecast(&self, py: Python<'_>) -> PyResult<(String, Output)> {
        self.with_output(self.caller.run(py, || self.inner.forecast())?)
    }

    fn cluster(&self, py: Python<'_>) -> PyResult<Cluster> {
        let inner = Mutex::new(self.caller.run(py, || self.inner.cluster())?);
        Ok(Cluster { inner, caller: self.caller.clone(), schedulers: self.schedulers.clone() })
    }
}

impl Simulation {
    fn with_output(
        &self,
        result: impl Serialize + Show + Send + Sync + 'static,
    ) -> PyResult<(String, Output)> {
        Ok((json(&result)?, Output::new(result, &self.caller)))
    }
}

#[pyclass(frozen, module = "switchyard._native")]
pub(crate) struct Replay(Arc<switchyard::Replay>, Caller);

#[pymethods]
impl Replay {
    fn output(&self) -> Output {
        Output::of_run(Arc::clone(&self.0), switchyard::Replay::scene, &self.1)
    }

    fn policy(&self) -> &str {
        self.0.policy()
    }

    fn notes(&self) -> Vec<String> {
        self.0.notes().to_vec()
    }

    fn metrics(&self) -> PyResult<String> {
        json(self.0.metrics())
    }

    fn jobs(&self) -> PyResult<String> {
        json(&self.0.jobs())
    }

    fn never_started(&self) -> PyResult<String> {
        json(&self.0.never_started())
    }
}

#[pyclass(frozen, module = "switchyard._native")]
pub(crate) struct Cluster {
    inner: Mutex<switchyard::Cluster>,
    caller: Caller,
    /// Keeps the schedulers' functions alive.
    schedulers: Vec<Arc<Functions>>,
}

#[pymethods]
impl Cluster {
    fn advance(&self, py: Python<'_>, duration: &str) -> PyResult<()> {
        let (duration, cluster) = (parse::<Value>(duration)?, &mut *self.lock()?);
        self.caller.run(py, || cluster.advance(duration))
    }

    fn finish(&self, py: Python<'_>) -> PyResult<()> {
        let cluster = &mut *self.lock()?;
        self.caller.run(py, || cluster.finish())
    }

    fn step(&self, py: Python<'_>) -> PyResult<bool> {
        let cluster = &mut *self.lock()?;
        self.caller.run(py, || cluster.step())
    }

    /// While this is set, a run stops as soon as no scheduling pass is under way.
    fn set_stopping(&self, is_stopping: bool) {
        self.caller.set_stopping(is_stopping);
    }

    /// What the cluster shows at this moment.
    fn output(&self) -> PyResult<Output> {
        Ok(Output::of_run(Arc::new(self.lock()?.clone()), switchyard::Cluster::scene, &self.caller))
    }

    fn inject(&self, py: Python<'_>, action: &str) -> PyResult<()> {
        let (action, cluster) = (parse::<Value>(action)?, &mut *self.lock()?);
        self.caller.run(py, || cluster.inject(action))
    }

    fn copy(&self) -> PyResult<Cluster> {
        Ok(Cluster {
            inner: Mutex::new(self.lock()?.clone()),
            caller: self.caller.clone(),
            schedulers: self.schedulers.clone(),
        })
    }

    fn notes(&self) -> PyResult<Vec<String>> {
        Ok(self.lock()?.notes().to_vec())
    }

    fn state(&self) -> PyResult<String> {
        json(&self.lock()?.state())
    }

    fn jobs(&self, py: Python<'_>) -> PyResult<String> {
        // Explaining why jobs are pending can call the scheduler.
        let cluster = &mut *self.lock()?;
        json(&self.caller.run(py, move || Ok(cluster.jobs()))?)
    }

    fn nodes(&self) -> PyResult<String> {
        json(&self.lock()?.nodes())
    }

    fn events(&self) -> PyResult<String> {
        json(&self.lock()?.events())
    }
}

impl Cluster {
    /// Locks the cluster without waiting, since waiting would deadlock if the cluster's own scheduler is the caller.
    fn lock(&self) -> PyResult<MutexGuard<'_, switchyard::Cluster>> {
        let busy = "the cluster is running, so neither another thread nor its own scheduler can use it";
        self.inner.try_lock().map_err(|_| PyRuntimeError::new_err(busy))
    }
}

fn parse<T: DeserializeOwned>(text: &str) -> PyResult<T> {
    serde_json::from_str(text).map_err(|error| PyValueError::new_err(error.to_string()))
}

pub(crate) fn json(value: &impl Serialize) -> PyResult<String> {
    serde_json::to_string(value).map_err(|error| PyRuntimeError::new_err(error.to_string()))
}
