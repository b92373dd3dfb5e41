//! Gives Slurm's columns the same meaning in any table as in the output of `sacct`.

use super::columns::Columns;
use super::job::TableRow;
use super::names::Meaning;
use super::scope::Scope;
use crate::sacct::values::{Memory, Per, memory};
use switchyard_text::sheet::heading::{is_among, key};

/// The scope of a column of generic resources, such as `gpu:2`. `None` for any other column.
pub(super) fn gres_scope(name: &str) -> Option<Scope> {
    match &*key(name) {
        "allocgres" | "tresperjob" => Some(Scope::Job),
        "reqgres" | "gresreq" | "gres" | "trespernode" => Some(Scope::Part),
        _ => None,
    }
}

/// Memory with Slurm's suffix for "per node" or "per CPU", as in `16Gn` or `4000Mc`.
pub(super) fn scoped_memory(text: &str) -> Option<Memory> {
    memory(text).filter(|memory| memory.per != Per::Job)
}

impl Columns<'_> {
    /// Finds a column that is empty only for steps. `sacct` prints no user or partition for a step. A column that was
    /// cleared to anonymize the file doesn't count.
    pub(super) fn find_step_marker(&self) -> Option<Meaning> {
        let has_values = |place| self.layout.values(place).next().is_some();
        [Meaning::User, Meaning::Partition]
            .into_iter()
            .find(|meaning| self.place(*meaning).is_some_and(has_values))
    }

    /// Whether this is the output of `sacct`, but without the job IDs that tell jobs from their steps.
    pub(super) fn is_sacct_without_ids(&self) -> bool {
        let is_slurms = |meaning| {
            matches!(self.column_name(meaning), "NCPUS" | "AllocCPUS" | "ReqCPUS" | "AllocTRES" | "ReqTRES")
        };
        !self.has(Meaning::Id)
            && self.column_name(Meaning::Submit) == "Submit"
            && (is_slurms(Meaning::Procs) || is_slurms(Meaning::Tres))
    }
}

impl TableRow<'_> {
    /// Whether this is a step in a dump without job IDs.
    pub(super) fn is_unnumbered_step(&self) -> bool {
        if !self.columns.is_sacct_without_ids() {
            return false;
        }
        let name = self.columns.layout.names.iter().position(|name| name == "JobName");
        match self.columns.step_marker {
            Some(meaning) => self.text(meaning).is_empty(),
            None => name.is_some_and(|place| is_among(self.fields.get(place), "batch extern")),
        }
    }
}
