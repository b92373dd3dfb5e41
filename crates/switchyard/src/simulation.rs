//! The description of a run.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;

use serde_json::Value;
use switchyard_inputs::{Error as SetupError, Session};
use switchyard_scheduler::{CustomScheduler, Policy};

/// The jobs, the cluster and the policy of a run. Nothing is read or checked until one of its methods runs it.
#[derive(Clone, Default)]
#[must_use]
pub struct Simulation {
    pub(crate) settings: Vec<(String, Value)>,
    pub(crate) schedulers: Vec<Named>,
    pub(crate) session: Session,
}

impl Simulation {
    /// A simulation without any settings.
    pub fn new() -> Simulation {
        Simulation::default()
    }

    /// Sets an option of the `switchyard` command, such as `policy`, `nodes` or `failure-rate`, and replaces its earlier value.
    ///
    /// The key is the flag without its dashes, and `_` can stand for `-`. The value is what would follow the flag, or else a
    /// number, a boolean, a list, or a map of `KEY=VALUE` items. [`Value::Null`] removes the setting. In addition:
    ///
    /// - `trace` is the path of a job trace, a list of paths, or a table of jobs as columns or rows.
    /// - `snapshot` is the path or paths that [`forecast`](Self::forecast) reads.
    /// - `scenario` is the path or the JSON of a scenario for [`cluster`](Self::cluster).
    /// - `script` is the path or the text of a Rhai script.
    /// - `hardware`, `fleet`, `site` and `queues` also take the JSON that their files would contain.
    ///
    /// The policy is `easy-machine` unless a setting, a `slurm.conf` or a scenario says otherwise.
    pub fn set(mut self, key: &str, value: impl Into<Value>) -> Simulation {
        let same = |other: &str| other.replace('_', "-") == key.replace('_', "-");
        self.settings.retain(|(other, _)| !same(other));
        self.settings.extend(Some((key.to_owned(), value.into())).filter(|(_, value)| !value.is_null()));
        self
    }

    /// Provides a file's contents, which settings can then refer to by `path`. It hides a file with that path on the disk.
    pub fn file(mut self, path: impl Into<PathBuf>, contents: impl Into<Arc<[u8]>>) -> Simulation {
        self.session.add_file(path.into(), contents.into());
        self
    }

    /// Schedules with your own code, in place of the parts of the policy that it has functions for. Results call the
    /// combination `POLICY+NAME`.
    ///
    /// [`compare`](Self::compare) runs each policy with and without it, and is the only method that accepts several. A name
    /// that is taken gets a number, as in `custom-2`.
    pub fn scheduler(mut self, name: &str, scheduler: impl CustomScheduler + 'static) -> Simulation {
        self.session.expect_schedulers(true);
        let (mut unique, mut number) = (name.to_owned(), 1);
        while self.schedulers.iter().any(|other| other.name == unique) {
            number += 1;
            unique = format!("{name}-{number}");
        }
        self.schedulers.push(Named { name: unique, scheduler: Arc::new(scheduler) });
        self
    }

    /// Calls `should_stop` often during a run, and fails with [`Interrupted`](crate::ErrorKind::Interrupted) if it returns true.
    /// Only the thread that started the run calls it.
    pub fn stop_if(mut self, should_stop: impl Fn() -> bool + Send + Sync + 'static) -> Simulation {
        self.session.set_stop_check(Arc::new(should_stop));
        self
    }

    /// Adds the custom scheduler of a single run to its policy.
    pub(crate) fn customize(&self, policy: Policy) -> Result<Policy, SetupError> {
        match &self.schedulers[..] {
            [] => Ok(policy),
            [only] => only.add_to(policy),
            _ => Err(SetupError::Usage("only compare can run more than one scheduler".to_owned())),
        }
    }
}

impl fmt::Debug for Simulation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Simulation").field("settings", &self.settings).finish_non_exhaustive()
    }
}

/// A custom scheduler, and what results call it.
#[derive(Clone)]
pub(crate) struct Named {
    pub(crate) name: String,
    scheduler: Arc<dyn CustomScheduler>,
}

impl Named {
    pub(crate) fn add_to(&self, policy: Policy) -> Result<Policy, SetupError> {
        if policy.script().is_some() {
            return Err(SetupError::Usage("a run can have a script or a scheduler, but not both".to_owned()));
        }
        let policy = self.replace_in(policy);
        policy.check()?;
        Ok(policy)
    }

    /// Like [`add_to`](Self::add_to), without checking the result.
    pub(crate) fn replace_in(&self, policy: Policy) -> Policy {
        let name = format!("{}+{}", policy.name, self.name).into();
        Policy { name, ..policy.with_custom(Arc::clone(&self.scheduler)) }
    }
}
