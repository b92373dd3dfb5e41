//! The request that the New cluster form or a link makes.

use serde::{Deserialize, Serialize};
use switchyard_model::FleetSpec;
use switchyard_scheduler::Conditions;
use switchyard_settings::cluster_plan::{ClusterPlan, DEFAULT_NODES, DEFAULT_POLICY};
use switchyard_settings::{Defaults, Group, OF_CONF, PolicySpec, table};
use switchyard_workload::LoadScale;

use crate::RunRequest;
use crate::fleet::YARD;
use crate::given::Given;
use crate::run_source::RunSource;
use crate::source_request::FLEET_FILE;

/// What a plan's request needs to know about the visitor's files.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PlanFiles {
    /// The trace's name, and the nodes and GPUs of the cluster that fits it.
    trace: Option<(String, u32, u32)>,
    /// The flag and the name of each file that describes the cluster.
    cluster: Vec<(String, String)>,
    queues: Option<Vec<String>>,
    /// Whether any file lists the nodes.
    pub lists_nodes: bool,
    /// The nodes of a snapshot, which the command reads from a file of their own.
    pub snapshot_nodes: Option<FleetSpec>,
    /// The policy of a plan that names none.
    policy: String,
}

impl PlanFiles {
    pub fn of(given: &Given) -> PlanFiles {
        let (site, live) = (given.site.as_ref(), given.snapshot.as_ref().and_then(RunSource::live));
        let policy = if site.is_some_and(|site| site.policy.is_some()) {
            OF_CONF
        } else if live.is_some_and(|live| live.policy.discipline.binds_pods()) {
            "kubernetes"
        } else {
            DEFAULT_POLICY
        };
        let flags = site.into_iter().flat_map(switchyard_inputs::slurm_conf::SiteImport::flags);
        PlanFiles {
            trace: given.trace.as_ref().map(|(file, fleet)| {
                let (nodes, gpus) =
                    fleet.build().map_or((0, 0), |fleet| (fleet.nodes().len() as u32, fleet.capacity().gpus));
                (file.name.to_string(), nodes, gpus)
            }),
            cluster: flags.map(|(flag, file)| (flag.to_owned(), file.name.to_string())).collect(),
            queues: given
                .queues
                .as_ref()
                .map(|queues| queues.files.iter().map(|file| file.name.to_string()).collect()),
            lists_nodes: given.fleet().is_some(),
            snapshot_nodes: given.fleet().filter(|_| site.is_none_or(|site| site.fleet.is_none())).cloned(),
            policy: policy.to_owned(),
        }
    }

    /// The plan as a request. It spells out every value that the command wouldn't assume by itself.
    pub fn request(&self, plan: &ClusterPlan) -> RunRequest {
        let mut request =
            RunRequest { spec: plan.spec.clone(), defaults: Defaults::LinkV1, ..RunRequest::default() };
        self.cluster.iter().for_each(|(flag, name)| request.set_file(flag, name));
        let RunRequest { spec, input, .. } = &mut request;
        spec.clear_if(|setting| {
            setting.default_in(Defaults::Command).is_some_and(|default| plan.get(setting) == default)
        });
        spec.policy.get_or_insert_with(|| PolicySpec::named(&self.policy));

        if let Some((name, ..)) = &self.trace {
            (input.trace, input.format.skip_damaged) = (vec![name.into()], true);
            spec.clear_if(|setting| {
                [&table::MIX, &table::LOAD, &table::RUN_NODES, &table::RUN_DAYS].contains(&setting)
            });
        } else {
            spec.load = Some(LoadScale::GpuPercent(plan.mix().load.into()));
        }

        spec.profiles = plan.hardware().map(|_| plan.profiles());
        match (plan.hardware(), &self.trace) {
            _ if self.lists_nodes => input.resize = spec.nodes.take(),
            (Some(hardware), Some((_, _, gpus @ 1..))) => {
                spec.nodes = spec.nodes.or(Some(gpus.div_ceil(hardware.node.gpus)));
            }
            (Some(_), _) => spec.nodes = spec.nodes.or(Some(DEFAULT_NODES)),
            // The command would add the spares to a cluster that it sizes itself.
            (None, Some((_, nodes, _))) => input.resize = spec.nodes.take().or(spec.spares.map(|_| *nodes)),
            (None, None) => {
                (spec.fleet, spec.nodes) = (Some(YARD.to_owned()), spec.nodes.or(Some(DEFAULT_NODES)));
            }
        }
        if self.snapshot_nodes.is_some() {
            spec.fleet = Some(FLEET_FILE.to_owned());
        }

        // The form keeps its teams while the visitor tries their own manifests.
        spec.queues.clone_from(&self.queues);
        spec.teams.take_if(|_| self.queues.is_some());
        if spec.queues.is_none() && spec.teams.is_none() && spec.grace.is_none() {
            spec.reclaim = None;
        }
        request
    }
}

impl RunRequest {
    /// The request as the scene runs it. The form keeps the times of checkpoints, restarts and repairs while those are off,
    /// because What if can turn them on. Unlike a replay, the scene never assumes that repairs are immediate.
    #[must_use]
    pub fn for_scene(mut self) -> RunRequest {
        let mut conditions = Conditions::default();
        self.spec.apply_to_conditions(&mut conditions);
        let reliability = conditions.reliability;
        if !reliability.has_failures() && reliability.checkpoint.is_none() && reliability.spares == 0 {
            self.spec.clear_if(|setting| setting.group == Group::Failures && *setting != table::STOP_AFTER);
        } else if reliability.has_failures() {
            self.spec.repair = Some(reliability.repair);
        }
        self
    }
}
