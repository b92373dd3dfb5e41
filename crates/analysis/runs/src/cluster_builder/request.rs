//! The request that the New cluster form or a link makes.

use switchyard_scheduler::Conditions;
use switchyard_settings::cluster_plan::{ClusterPlan, DEFAULT_NODES};
use switchyard_settings::{DEFAULT_POLICY, Defaults, Group, OF_CONF, PolicySpec, table};
use switchyard_workload::LoadScale;

use super::PlanFiles;
use crate::RunRequest;
use crate::fleet::YARD;
use crate::run_source::RunSource;
use crate::source_request::FLEET_FILE;

/// The policy of a plan that names none.
fn default_policy(given: &PlanFiles) -> &'static str {
    let live = given.snapshot.as_ref().and_then(RunSource::live);
    if given.conf_policy().is_some() {
        OF_CONF
    } else if live.is_some_and(|live| live.policy.discipline.binds_pods()) {
        "kubernetes"
    } else {
        DEFAULT_POLICY
    }
}

/// The plan as a request. It spells out every value that the command wouldn't assume by itself.
pub fn request(plan: &ClusterPlan, given: &PlanFiles) -> RunRequest {
    let mut request =
        RunRequest { spec: plan.spec.clone(), defaults: Defaults::LinkV1, ..RunRequest::default() };
    given.site.iter().for_each(|site| request.set_site_files(site));
    let RunRequest { spec, input, .. } = &mut request;
    spec.clear_if(|setting| {
        setting.default_in(Defaults::Command).is_some_and(|default| plan.get(setting) == default)
    });
    spec.policy.get_or_insert_with(|| PolicySpec::named(default_policy(given)));

    if let Some((file, _)) = &given.trace {
        (input.trace, input.format.skip_damaged) = (vec![(*file.name).into()], true);
        spec.clear_if(|setting| {
            [&table::MIX, &table::LOAD, &table::RUN_NODES, &table::RUN_DAYS].contains(&setting)
        });
    } else {
        spec.load = Some(LoadScale::GpuPercent(plan.mix().load.into()));
    }

    spec.profiles.take_if(|_| plan.hardware().is_none());
    let trace_size = given.trace.as_ref().map(|(_, fleet)| {
        fleet.build().map_or((0, 0), |fleet| (fleet.nodes().len() as u32, fleet.capacity().gpus))
    });
    match (plan.hardware(), trace_size) {
        _ if given.fleet().is_some() => input.resize = spec.nodes.take(),
        (Some(hardware), Some((_, gpus @ 1..))) => {
            spec.nodes = spec.nodes.or(Some(gpus.div_ceil(hardware.node.gpus)));
        }
        (Some(_), _) => spec.nodes = spec.nodes.or(Some(DEFAULT_NODES)),
        // The command would add the spares to a cluster that it sizes itself.
        (None, Some((nodes, _))) => input.resize = spec.nodes.take().or(spec.spares.map(|_| nodes)),
        (None, None) => {
            (spec.fleet, spec.nodes) = (Some(YARD.to_owned()), spec.nodes.or(Some(DEFAULT_NODES)));
        }
    }
    // The command reads the nodes of a snapshot from a file of their own.
    if given.fleet().is_some() && given.site.as_ref().is_none_or(|site| site.fleet.is_none()) {
        spec.fleet = Some(FLEET_FILE.to_owned());
    }

    // The form keeps its teams while the visitor tries their own manifests.
    spec.queues =
        given.queues.as_ref().map(|queues| queues.files.iter().map(|file| file.name.to_string()).collect());
    spec.teams.take_if(|_| given.queues.is_some());
    if spec.queues.is_none() && spec.teams.is_none() && spec.grace.is_none() {
        spec.reclaim = None;
    }
    request
}

impl RunRequest {
    /// The request as the scene runs it. The form keeps the times of checkpoints, restarts and repairs while those are off,
    /// because What if can turn them on. Unlike a replay, the scene never assumes that repairs are immediate.
    #[must_use]
    pub fn for_scene(mut self) -> RunRequest {
        let mut conditions = Conditions::default();
        self.spec.apply_to_conditions(&mut conditions);
        let reliability = conditions.reliability;
        if !reliability.has_restarts() {
            self.spec.clear_if(|setting| setting.group == Group::Failures && *setting != table::STOP_AFTER);
        } else if reliability.has_failures() {
            self.spec.repair = Some(reliability.repair);
        }
        self
    }
}
