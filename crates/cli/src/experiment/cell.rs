//! One combination of what is compared or varied: a policy, time limits, a load.

use switchyard_experiment::form::Form;
use switchyard_scheduler::Policy;
use switchyard_workload::SlurmConf;

use crate::failure::{Failure, refuse};
use crate::options::policy::PolicyChangeArgs;
use crate::policy;

/// What is run on each of the workloads.
#[derive(Clone, Debug)]
pub(crate) struct Cell {
    pub(crate) policy: Policy,
    /// Whether preemption was asked for by an option, which gives rights where the site lists none.
    pub(crate) rights: bool,
    /// What is made of the jobs.
    pub(crate) form: Form,
    /// Remarks about its parameters.
    pub(crate) notes: Vec<String>,
    /// The parts and parameters that have been set, in small letters.
    given: Vec<String>,
}

impl Cell {
    pub(crate) fn new(policy: Policy, form: Form) -> Cell {
        Cell { policy, rights: false, form, notes: Vec::new(), given: Vec::new() }
    }

    /// The policy that is written as `easy+order=shortest+placement=best-fit`, before any other change.
    pub(crate) fn written(text: &str, form: Form, conf: Option<&SlurmConf>) -> Result<Cell, Failure> {
        let mut parts = text.split('+');
        let name = parts.next().unwrap_or_default();
        let (base, notes) = match (name, conf) {
            (policy::OF_CONF, Some(conf)) => policy::of_conf(conf)?,
            (policy::OF_CONF, None) => return refuse!("the slurm-conf policy requires --slurm-conf FILE"),
            _ => (policy::named(name)?, Vec::new()),
        };
        let mut cell = Cell { notes, ..Cell::new(base, form) };
        for part in parts {
            let Some((key, value)) = part.split_once('=') else {
                return refuse!(
                    "invalid modifier \"{part}\" in the policy \"{text}\"; expected NAME+KEY=VALUE, such as easy+order=shortest"
                );
            };
            cell.set(key.trim(), value.trim(), conf)?;
        }
        cell.policy.check()?;
        Ok(cell)
    }

    /// Changes one thing. `policy` begins anew, so it comes first.
    pub(crate) fn set(&mut self, key: &str, value: &str, conf: Option<&SlurmConf>) -> Result<(), Failure> {
        let policy = self.policy.clone();
        if ["order", "discipline", "placement", "limits", "load", "shake"].contains(&key) {
            self.once(key)?;
        }
        match key {
            "policy" => *self = Cell::written(value, self.form.clone(), conf)?,
            "order" => self.policy = policy.with_order(value)?,
            "discipline" => self.policy = policy.with_discipline(value)?,
            "placement" => self.policy = policy.with_placement(value)?,
            "limits" => self.form.limits = value.parse()?,
            "load" => self.form.load = Some(value.parse()?),
            "shake" => self.form.shake = Some(value.parse()?),
            "preempt" if !(value == "never" && policy.discipline.binds_pods()) => {
                let right = match value {
                    "qos" => "preempt/qos",
                    "partition" => "preempt/partition_prio",
                    "none" => "preempt/none",
                    _ => return refuse!("unknown preemption type \"{value}\"; use qos, partition or none"),
                };
                self.rights = value != "none";
                self.set_parameter("PreemptType", right)?;
            }
            _ => self.set_parameter(key, value)?,
        }
        Ok(())
    }

    /// What the options change in every policy.
    pub(crate) fn change(&mut self, args: &PolicyChangeArgs) -> Result<(), Failure> {
        self.set_parts(args)?;
        self.set_parameters(args)?;
        Ok(self.policy.check()?)
    }

    /// The part of it that gives the policy other parts.
    pub(crate) fn set_parts(&mut self, args: &PolicyChangeArgs) -> Result<(), Failure> {
        let parts =
            [("order", &args.order), ("discipline", &args.discipline), ("placement", &args.placement)];
        for (key, name) in parts {
            name.iter().try_for_each(|name| self.set(key, name, None))?;
        }
        Ok(())
    }

    /// The part of it that needs parts of the policy.
    pub(crate) fn set_parameters(&mut self, args: &PolicyChangeArgs) -> Result<(), Failure> {
        if let Some(right) = args.preempt {
            self.set_parameter("PreemptType", right.type_name())?;
            self.rights = true;
        }
        for (key, value) in &args.params {
            self.set_parameter(key, value)?;
        }
        self.notes.extend(policy::configure(&mut self.policy, args)?);
        Ok(())
    }

    /// Refuses a parameter that has been set before.
    fn once(&mut self, key: &str) -> Result<(), Failure> {
        let key = key.to_ascii_lowercase();
        if self.given.contains(&key) {
            return refuse!("the parameter {key} is set more than once");
        }
        self.given.push(key);
        Ok(())
    }

    fn set_parameter(&mut self, key: &str, value: &str) -> Result<(), Failure> {
        self.once(key)?;
        let notes = self.policy.set(key, value)?;
        self.notes.extend(notes.iter().map(|note| format!("{note}.")));
        Ok(())
    }
}
