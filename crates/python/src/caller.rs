//! Runs the engine on behalf of Python: releases the GIL, notices Ctrl+C, and turns errors into exceptions.

use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use pyo3::exceptions::{PyRuntimeError, PyValueError};
use pyo3::prelude::*;
use switchyard::{Error, ErrorKind, WarningKind};

/// Checking for signals needs the GIL, which a busy thread gives up only after 5 ms.
const SIGNAL_INTERVAL: Duration = Duration::from_millis(100);

/// What the engine's callbacks share with the call that started the run.
#[derive(Clone)]
pub(crate) struct Caller {
    /// Whether runs hold the GIL. They do with a Python scheduler, which would otherwise wait for it on every call.
    pub(crate) keeps_gil: bool,
    /// What a scheduler or a signal handler raised.
    exception: Arc<Mutex<Option<PyErr>>>,
    /// The warnings of the call that is under way.
    warnings: Arc<Mutex<Vec<(WarningKind, String)>>>,
    is_stopping: Arc<AtomicBool>,
}

impl Caller {
    pub(crate) fn new(keeps_gil: bool) -> Caller {
        Caller { keeps_gil, exception: Arc::default(), warnings: Arc::default(), is_stopping: Arc::default() }
    }

    /// Makes the stop check end runs, or lets them go on again.
    pub(crate) fn set_stopping(&self, is_stopping: bool) {
        self.is_stopping.store(is_stopping, Ordering::Relaxed);
    }

    /// Keeps an exception, to be raised when the run has ended.
    pub(crate) fn raise_later(&self, exception: PyErr) {
        self.exception.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert(exception);
    }

    /// A listener that keeps each warning until the run has ended.
    pub(crate) fn warning_listener(&self) -> impl Fn(WarningKind, &str) + Send + Sync + use<> {
        let warnings = Arc::clone(&self.warnings);
        move |kind, message| {
            warnings.lock().unwrap_or_else(PoisonError::into_inner).push((kind, message.to_owned()));
        }
    }

    /// A stop check that runs Python's signal handlers now and then.
    pub(crate) fn stop_check(&self) -> impl Fn() -> bool + Send + Sync + use<> {
        let (caller, due) = (self.clone(), Mutex::new(Instant::now() + SIGNAL_INTERVAL));
        move || {
            if caller.is_stopping.load(Ordering::Relaxed) {
                return true;
            }
            let (now, mut due) = (Instant::now(), due.lock().unwrap_or_else(PoisonError::into_inner));
            if now < *due {
                return false;
            }
            *due = now + SIGNAL_INTERVAL;
            drop(due);
            #[allow(
                clippy::redundant_closure_for_method_calls,
                reason = "the method is not generic over the lifetime"
            )]
            let handled = Python::attach(|py| py.check_signals());
            handled.map_err(|exception| caller.raise_later(exception)).is_err()
        }
    }

    pub(crate) fn run<T: Send>(
        &self,
        py: Python<'_>,
        work: impl FnOnce() -> Result<T, Error> + Send,
    ) -> PyResult<T> {
        let result = if self.keeps_gil { work() } else { py.detach(work) };
        let raised = self.exception.lock().unwrap_or_else(PoisonError::into_inner).take();
        let warnings = std::mem::take(&mut *self.warnings.lock().unwrap_or_else(PoisonError::into_inner));
        let value = raised.map_or_else(|| result.map_err(|error| exception(&error)), Err)?;
        for (kind, message) in warnings {
            warn(py, class_of(kind), &message)?;
        }
        Ok(value)
    }
}

/// Issues a warning of a class in `_warnings.py`.
fn warn(py: Python<'_>, class: &str, message: &str) -> PyResult<()> {
    py.import("switchyard._warnings")?.call_method1("warn", (class, message)).map(drop)
}

/// The name of a class in `_warnings.py`.
const fn class_of(kind: WarningKind) -> &'static str {
    match kind {
        WarningKind::DroppedJobs => "DroppedJobsWarning",
        WarningKind::NeverStarted => "NeverStartedWarning",
        WarningKind::PoorFit => "PoorFitWarning",
        _ => "SwitchyardWarning",
    }
}

fn exception(error: &Error) -> PyErr {
    let message = error.to_string();
    match error.kind() {
        ErrorKind::Io(kind) => io::Error::new(kind, message).into(),
        ErrorKind::Setting | ErrorKind::Input => PyValueError::new_err(message),
        _ => PyRuntimeError::new_err(message),
    }
}
