//! Heterogeneous jobs: a backfill cycle starts all of their components together, or none.
//!
//! Each component is planned like a job of its own. One that could start now keeps its nodes reserved until the others can too.

use std::sync::Arc;

use switchyard_model::Placement;

use crate::cluster::Pending;
use crate::pass::Pass;
use crate::pass::ranking::Entry;

/// The other pending components of the same heterogeneous job.
pub(super) fn siblings<'a>(pass: &Pass<'a>, job: &Pending) -> Vec<&'a Pending> {
    let Some(name) = &job.options().heterogeneous else { return Vec::new() };
    let is_sibling = |other: &&Pending| {
        other.options().heterogeneous.as_ref() == Some(name) && other.spec.id != job.spec.id
    };
    pass.cluster.pending().filter(is_sibling).collect()
}

/// A job that can start now, with its placement.
pub(super) struct Ready<'a> {
    pub(super) entry: Entry,
    pub(super) job: &'a Pending,
    pub(super) placement: Placement,
}

/// The components of heterogeneous jobs that fit in this backfill cycle, and are waiting for their remaining components.
#[derive(Default)]
pub(super) struct Components<'a>(Vec<Ready<'a>>);

impl<'a> Components<'a> {
    /// Records that a job fits, and returns the jobs to start: an ordinary job itself, or all components of a
    /// heterogeneous job once they all fit.
    pub(super) fn complete(&mut self, pass: &Pass<'a>, ready: Ready<'a>) -> Vec<Ready<'a>> {
        let Some(name) = ready.job.options().heterogeneous.as_ref().map(Arc::clone) else {
            return vec![ready];
        };
        let siblings = siblings(pass, ready.job);
        self.0.retain(|other| other.job.spec.id != ready.job.spec.id);
        self.0.push(ready);
        let is_ours = |ready: &Ready<'_>| ready.job.options().heterogeneous.as_ref() == Some(&name);
        let mut licenses = pass.licenses();
        let with_licenses = self.0.iter().filter(|ready| is_ours(ready)).take_while(|ready| {
            let is_covered = licenses.covers(ready.job.licenses());
            licenses.take(ready.job.licenses());
            is_covered
        });
        if with_licenses.count() <= siblings.len() {
            return Vec::new();
        }
        self.0.extract_if(.., |ready| is_ours(ready)).collect()
    }
}
