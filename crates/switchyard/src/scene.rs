//! Links and scenario files that open a run on the page, in 3D.
//!
//! # Limits
//!
//! The page plays the run as a live cluster, so failures cost slightly more than in the replay. A link renumbers
//! the jobs from 1. It holds about 1,000 listed jobs, but none that fail, form arrays or hold licenses. Neither a
//! link nor a scenario can hold a comparison, a scheduler in Python, a script that reads your own columns, a trace
//! of pods, or `overrun`.

use std::sync::Arc;

use switchyard_inputs::options::OverrunArg;
use switchyard_link::{Base, Link, LinkError, Writer};
use switchyard_model::SimTime;
use switchyard_runs::portable::Portable;
use switchyard_sim::Scenario;

use crate::{Cluster, Error, Replay, show};

/// Where `cargo xtask serve` serves the page.
pub const LOCAL_PAGE: &str = "http://127.0.0.1:8080/";

/// A run that the page can play. [`Replay::scene`] and [`Cluster::scene`] create one.
pub struct Scene {
    run: Portable,
    /// The moment that a link opens at.
    at: Option<SimTime>,
}

fn refusal(reason: impl std::fmt::Display) -> Error {
    Error::setting(format!("this run can't be opened in 3D: {reason}"))
}

impl Scene {
    fn new(run: Portable, at: Option<SimTime>) -> Result<Scene, Error> {
        run.check_policies().map_err(refusal)?;
        Ok(Scene { run, at })
    }

    /// A link to the run on the page at this address, such as [`LOCAL_PAGE`]. It contains the jobs,
    /// with pseudonyms for users, accounts, partitions and nodes.
    ///
    /// # Errors
    /// When the run doesn't fit in a link. It may still fit in [`files`](Self::files).
    pub fn link(&self, page: &str) -> Result<String, Error> {
        let refusal = |reason: String| {
            Error::setting(format!(
                "this run doesn't fit in a link: {reason}. Save it as a scenario file instead."
            ))
        };
        let mut link = Link::default();
        link.origin.base = Base::Scenario(Arc::new(self.run.with_pseudonyms().map_err(refusal)?));
        (link.moment.at, link.paused) = (self.at, self.at.map(|_| true));
        let fragment = Writer::default().write(&link).map_err(|error| match error {
            LinkError::Limit(what) => refusal(format!("links don't support {what}")),
            other => refusal(other.to_string()),
        })?;
        Ok(format!("{}#{fragment}", page.split('#').next().unwrap_or_default()))
    }

    /// The text of a scenario file, and that of a second file if the jobs need one. The scenario calls that one `jobs_file`.
    ///
    /// # Errors
    /// When a scenario can't describe the run.
    pub fn files(&self, jobs_file: &str) -> Result<(String, Option<String>), Error> {
        if let Ok(scenario) = self.run.self_contained(false) {
            return Ok((scenario.to_json(), None));
        }
        let (scenario, jobs) = self.run.with_jobs_file(jobs_file).map_err(refusal)?;
        Ok((scenario.to_json(), Some(jobs)))
    }
}

impl std::fmt::Debug for Scene {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Scene").field("name", &self.run.scenario.name).finish_non_exhaustive()
    }
}

impl Replay {
    /// The same jobs, nodes and policy as a live cluster.
    ///
    /// # Errors
    /// When the page can't play the run, for example because it has a [custom scheduler](crate::CustomScheduler).
    pub fn scene(&self) -> Result<Scene, Error> {
        let run = &self.single.run;
        if run.pods().is_some() {
            return Err(refusal(
                "a scenario can't hold a trace of pods; drop the trace's own files on the page instead",
            ));
        } else if run.request.input.overrun != OverrunArg::Kill {
            return Err(refusal(
                "a live cluster always kills jobs at their time limit, so it has no overrun setting",
            ));
        }
        let live = self.single.live().map_err(refusal)?;
        let scenario = Scenario { until: run.cluster.conditions.until, ..live.scenario };
        let names = show::job_names(&self.single.names, &self.single.instance.workload);
        Scene::new(Portable { scenario, start: live.world, names }, None)
    }
}

impl Cluster {
    /// The run with everything that has been injected. A link opens it at the present moment.
    ///
    /// # Errors
    /// When it has a [custom scheduler](crate::CustomScheduler).
    pub fn scene(&self) -> Result<Scene, Error> {
        let (mut run, world) = (Portable::clone(&self.start), &self.world);
        let scenario = &mut run.scenario;
        scenario.interventions = world.interventions().iter().chain(world.planned()).cloned().collect();
        // The expectations were written for the run without the injected actions.
        (scenario.expect, scenario.without) = (Vec::new(), None);
        scenario.until = self.until.map(|until| until.max(world.now()));
        Scene::new(run, Some(world.now()).filter(|now| *now > world.began()))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_link::{Files, Opening};

    use super::*;
    use crate::{Simulation, json};

    #[test]
    fn the_page_opens_a_link_to_the_same_moment() {
        let jobs = json!({"submit": [0, 10, 20], "runtime": [100, 50, 30], "nodes": [1, 2, 1], "gpus_per_node": [4, 8, 2]});
        let simulation = Simulation::new().set("trace", jobs).set("hardware", "dgx-h100").set("nodes", 2);
        let mut cluster = simulation.set("script", "fn priority(job) { job.gpus }").cluster().unwrap();
        cluster.advance(15).unwrap();
        cluster.inject(json!({"crash_node": "n1"})).unwrap();
        cluster.advance(60).unwrap();

        let link = Link::read(&cluster.scene().unwrap().link(LOCAL_PAGE).unwrap()).unwrap();
        let source = link.origin.source(Files::default()).unwrap();
        let mut opening = Opening::new(link, source, Files::default()).unwrap();
        while !opening.advance().unwrap() {}
        let opened = opening.time.world();
        assert_eq!((opened.fleet(), opened.policy()), (cluster.world.fleet(), cluster.world.policy()));
        assert_eq!((opened.now(), opened.digest()), (SimTime::from_secs(75), cluster.world.digest()));
    }
}
