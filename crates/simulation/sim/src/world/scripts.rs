//! Schedulers that the operator writes during a run.

use std::sync::Arc;

use switchyard_scheduler::{CustomError, Policy};

use super::World;
use crate::cluster_state::Op;
use crate::command_error::CommandError;

impl World {
    /// Why the current policy's custom scheduler has failed, if it has under any leader. That leader went on without the function
    /// that failed.
    pub fn script_error(&self) -> Option<&CustomError> {
        let (order, error) = self.context.script_error.as_ref()?;
        (self.policy().order == *order).then_some(error)
    }

    pub(super) fn policy_for_script(&self, text: &str) -> Result<Policy, CommandError> {
        self.policies().for_script(text, self.asked_setting().backfill).map_err(CommandError::Policy)
    }

    pub(super) fn set_script(&mut self, text: &str) -> Result<(), CommandError> {
        let policy = self.policy_for_script(text)?;
        let name = Arc::clone(&policy.name);
        Arc::make_mut(&mut self.context.policies).add_scripted(policy);
        self.login.ask(Op::SetPolicy(name), &mut self.context);
        Ok(())
    }
}
