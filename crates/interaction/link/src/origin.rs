//! The inputs of a link's run. For a trace and its related files, a link contains only checksums.

use std::sync::Arc;

use switchyard_actions::fragment::{SEED, YARD_OPENS_AT};
use switchyard_controls::intent::FleetChoice;
use switchyard_controls::scenes::{OpenScene, SceneKeys, SceneRun};
use switchyard_engine::compare::Subject;
use switchyard_inputs::input_file::{InputFile, joint_checksum};
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_lessons::incident::Ticket;
use switchyard_lessons::lab::Lab;
use switchyard_model::{Price, SimTime};
use switchyard_runs::cluster_builder::Planned;
use switchyard_runs::import::{Import, QueueFiles};
use switchyard_runs::run_source::{BrowserClock, CalibrationChoice, JobSource, RunSource};
use switchyard_sim::{Command, Scenario, WorkloadSource};
use switchyard_workload::LimitModel;

use super::Positions;
use super::released::is_shorthand;

// The link format's defaults for the sample cluster and traces. They must not change with the first screen.
pub(super) const NODES: u32 = 32;
const LEASE_SECS: u64 = 300;
const POLICY: &str = "easy-machine";

#[derive(Clone, Debug)]
pub enum Base {
    /// The sample cluster with this many nodes.
    Yard(u32),
    /// What the New cluster form describes.
    Plan(Arc<Planned>),
    /// The run that [`Origin::scene`] builds from its own keys.
    Scene,
    /// A lab on the website, by name.
    Lab(Arc<str>),
    LabFile(Arc<Lab>),
    Scenario(Arc<Scenario>),
    Trace(u32, Machines),
    Incident(Ticket),
}

/// Compares pointers first, because links are compared every frame and a scenario may list thousands of jobs.
impl PartialEq for Base {
    fn eq(&self, other: &Base) -> bool {
        match (self, other) {
            (Base::Yard(a), Base::Yard(b)) => a == b,
            (Base::Plan(a), Base::Plan(b)) => Arc::ptr_eq(a, b) || a == b,
            (Base::Scene, Base::Scene) => true,
            (Base::Lab(a), Base::Lab(b)) => a == b,
            (Base::LabFile(a), Base::LabFile(b)) => a == b,
            (Base::Scenario(a), Base::Scenario(b)) => Arc::ptr_eq(a, b) || a == b,
            (Base::Trace(a, on_a), Base::Trace(b, on_b)) => (a, on_a) == (b, on_b),
            (Base::Incident(a), Base::Incident(b)) => a == b,
            _ => false,
        }
    }
}

impl Base {
    /// Whether a link to it contains a whole file.
    pub const fn is_file(&self) -> bool {
        matches!(self, Base::LabFile(_) | Base::Scenario(_))
    }

    /// Whether its recipient needs the sender's files.
    pub fn needs_files(&self) -> bool {
        match self {
            Base::Plan(planned) => !planned.files.is_empty(),
            base => matches!(base, Base::Trace(..)),
        }
    }

    /// Whether this equals `other`, ignoring `seed`, `policy`, `lease`, `price` and changes from the Inference view.
    pub fn is_variant_of(&self, other: &Base) -> bool {
        let (Base::Scenario(own), Base::Scenario(other)) = (self, other) else { return self == other };
        let mut plain = Scenario { price: other.price, ..Scenario::clone(own) };
        if own.services.len() == other.services.len() {
            let mut services = own.services.clone();
            services.iter_mut().zip(&other.services).for_each(|(own, other)| own.early = other.early);
            plain.services = services;
        }
        (plain.seed, plain.policy) = (other.seed, Arc::clone(&other.policy));
        plain.timing.lease_micros = other.timing.lease_micros;
        plain == **other
    }
}

impl Default for Base {
    fn default() -> Self {
        Base::Yard(NODES)
    }
}

/// The cluster that a trace runs on. Variants that refer to files hold their checksum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Machines {
    /// The cluster that is derived from the jobs when a scenario names none.
    Derived,
    /// The guessed cluster, where it differs from `Derived`.
    Guessed,
    /// The guessed cluster, with this many nodes.
    Sized(u32),
    Yard,
    /// The nodes and scheduler of one `slurm.conf`, without its site. Only links from earlier versions use
    /// this.
    SlurmConf(u32),
    /// All files that describe a cluster.
    Site(u32),
    Scenario(u32),
    /// A snapshot's cluster. The trace checksum then covers all of the snapshot's files.
    Snapshot,
}

/// A base run, and the settings that override it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Origin {
    pub base: Base,
    /// The scene that the link names, unless that name is only shorthand for the base.
    pub scene: Option<SceneKeys>,
    /// See [`RunSource::instant`].
    pub instant: bool,
    /// The sender's clock, for a snapshot.
    pub clock: Option<BrowserClock>,
    /// The checksum of the queue manifests that a trace runs with.
    pub queues: Option<u32>,
    /// See [`RunSource::calibration`].
    pub calibration: Option<CalibrationChoice>,
    pub seed: Option<u64>,
    pub policy: Option<Arc<str>>,
    pub lease_secs: Option<u64>,
    /// `Some(None)` removes the price that the base has.
    pub price: Option<Option<Price>>,
    /// The start time of a run that skips its beginning. `limits` is its time limit model.
    pub from: Option<SimTime>,
    pub limits: Option<LimitModel>,
    /// The names that are replaced when the link is written.
    pub positions: Arc<Positions>,
}

/// The files that the page was given.
#[derive(Clone, Copy, Debug, Default)]
pub struct Files<'a> {
    pub traces: &'a [InputFile],
    /// The cluster that the imported files describe together.
    pub site: Option<&'a SiteImport>,
    /// The clusters that single files describe.
    pub lone_sites: &'a [SiteImport],
    pub snapshot: Option<&'a RunSource>,
    pub scenario: Option<&'a (InputFile, Scenario)>,
    pub lab: Option<&'a (Base, Arc<Lab>)>,
    /// All imported files, for a planned cluster.
    pub import: Option<&'a Import>,
}

impl<'a> Files<'a> {
    /// The dropped files, and the lab that is loaded.
    pub fn of(import: &'a Import, lab: Option<&'a (Base, Arc<Lab>)>) -> Self {
        Files {
            traces: import.traces(),
            site: import.site(),
            lone_sites: import.sites().map_or(&[], |sites| &sites.alone),
            snapshot: import.read_snapshot(),
            scenario: import.scenario(),
            import: Some(import),
            lab,
        }
    }
}

fn with_defaults(mut source: RunSource) -> RunSource {
    source.scenario.timing.lease_micros = LEASE_SECS * 1_000_000;
    if source.scenario.policies.is_empty() && !source.is_snapshot() {
        source.scenario.policy = POLICY.into();
    }
    source
}

fn snapshot_checksum(source: &RunSource) -> Option<u32> {
    if let JobSource::Snapshot(files) = &source.jobs { Some(joint_checksum(files)) } else { None }
}

/// The cluster described by the file with this checksum, read by itself.
fn lone_site(files: Files<'_>, wanted: u32) -> Option<&SiteImport> {
    files.lone_sites.iter().find(|site| site.files.iter().any(|file| file.checksums.contains(wanted)))
}

fn trace_source(trace: u32, machines: Machines, files: Files<'_>) -> Result<RunSource, &'static str> {
    let file =
        files.traces.iter().rfind(|file| file.checksums.contains(trace)).cloned().ok_or(match files.traces {
            [] => "To see the same run, drop the same trace here or browse for it.",
            _ => "This is a different trace. Drop the same file that this run used.",
        });
    Ok(with_defaults(match machines {
        Machines::Derived => RunSource::imported(file?, FleetChoice::Derived, None, SEED),
        Machines::Guessed => {
            let file = file?;
            files.import.and_then(|import| import.guessed_source(file, SEED)).ok_or("Reading the trace…")?
        }
        Machines::Sized(nodes) => {
            let file = file?;
            let sized = files.import.and_then(|import| import.sized_source(file, nodes, SEED));
            sized
                .ok_or("The link sets the cluster's size, but this trace has its own. Ask for a new link.")?
        }
        Machines::Yard => RunSource::imported(file?, FleetChoice::Yard, None, SEED),
        Machines::SlurmConf(wanted) => {
            let site = lone_site(files, wanted)
                .ok_or("The trace matches. Now drop the slurm.conf that this run used.");
            let mut source = RunSource::imported(file?, FleetChoice::Described, Some(site?), SEED);
            source.scenario.policies.iter_mut().for_each(|policy| policy.preempt = None);
            RunSource::new(source.scenario, source.jobs)
        }
        Machines::Site(wanted) => {
            let all = files.site.filter(|site| joint_checksum(&site.files) == wanted);
            let site = all.or_else(|| lone_site(files, wanted));
            let site = site.ok_or("The trace matches. Now drop the slurm.conf that this run used, along with its related files.");
            RunSource::imported(file?, FleetChoice::Described, Some(site?), SEED)
        }
        Machines::Scenario(wanted) => {
            let (file, scenario) =
                (file?, files.scenario.filter(|(file, _)| file.checksums.contains(wanted)));
            let (_, scenario) =
                scenario.ok_or("The trace matches. Now drop the scenario file that this run used.")?;
            return Ok(RunSource::new(scenario.clone(), JobSource::File(file)));
        }
        Machines::Snapshot => {
            let source = files
                .snapshot
                .ok_or("Drop the same snapshot here, along with any other files that this run used.")?;
            if snapshot_checksum(source) != Some(trace) {
                return Err(
                    "This is a different snapshot, or this run used additional files, such as a slurm.conf or a job history.",
                );
            }
            RunSource { scenario: Scenario { seed: SEED, ..source.scenario.clone() }, ..source.clone() }
        }
    }))
}

impl Origin {
    pub(super) fn lab<'a>(&'a self, files: Files<'a>) -> Option<&'a Arc<Lab>> {
        match &self.base {
            Base::LabFile(lab) => Some(lab),
            base => files.lab.filter(|lab| lab.0 == *base).map(|lab| &lab.1),
        }
    }

    /// The time to open at if the link doesn't give one.
    pub(super) fn opens_at(&self, files: Files<'_>) -> SimTime {
        let own = match (&self.base, self.scene.as_ref().map(|scene| scene.id.definition().run)) {
            (_, Some(SceneRun::Custom { opens_at })) => Some(opens_at),
            (Base::Plan(planned), _) if planned.files.trace.is_none() => Some(YARD_OPENS_AT),
            (Base::Yard(_), _) => Some(YARD_OPENS_AT),
            _ => None,
        };
        self.from.or(own).or_else(|| self.lab(files)?.first_moment()).unwrap_or_default()
    }

    /// Whether the page's card should describe the run as a scenario, rather than as the sample cluster or a
    /// trace.
    pub fn is_scenario(&self) -> bool {
        self.from.is_none()
            && match self.base {
                Base::Plan(_) | Base::Yard(_) | Base::Scene | Base::Incident(_) => false,
                Base::Trace(_, machines) => matches!(machines, Machines::Scenario(_)),
                _ => true,
            }
    }

    /// # Errors
    /// When a file is missing or doesn't match. The message says which.
    pub fn source(&self, files: Files<'_>) -> Result<RunSource, &'static str> {
        let mut named = self.clone();
        Positions::of(self, files, None).reveal_origin(&mut named);
        named.build_source(files)
    }

    fn build_source(&self, files: Files<'_>) -> Result<RunSource, &'static str> {
        let mut source = match &self.base {
            &Base::Yard(nodes) => {
                with_defaults(RunSource::yard((nodes != NODES).then_some(nodes), self.seed.unwrap_or(SEED)))
            }
            Base::Plan(planned) => {
                let at_hand = files.import.filter(|_| !planned.files.is_empty()).map(Import::given);
                let given = at_hand.unwrap_or_default().matching(planned.files)?;
                let mut source = RunSource::planned(&planned.plan, &given).map_err(
                    |_| "The link's settings don't work with these files. Ask the sender for a new link.",
                )?;
                source.scenario.timing.lease_micros = LEASE_SECS * 1_000_000;
                source
            }
            Base::Lab(_) | Base::LabFile(_) => self.lab(files).ok_or("Loading the lab…")?.source(),
            Base::Scene => {
                let source = self.scene.as_ref().and_then(|scene| scene.open()?.session?.source());
                source.ok_or("This scene could not be loaded.")?
            }
            Base::Incident(_) => return Err("Loading the incidents…"),
            Base::Scenario(scenario) => RunSource::new(Scenario::clone(scenario), JobSource::Scenario),
            &Base::Trace(trace, machines) => {
                RunSource { instant: self.instant, ..trace_source(trace, machines, files)? }
            }
        };
        if let Some(wanted) = self.queues {
            let queues = files.import.and_then(Import::queues).filter(|queues| queues.checksum() == wanted);
            source = queues
                .ok_or("The trace matches. Now drop the queue manifests that this run used.")?
                .applied_to(source);
        }
        if source.clock != self.clock {
            (source.clock, source.prepared) = (self.clock, None);
        }
        if let Some(price) = self.price {
            source.scenario.price = price;
        }
        let Scenario { seed, policy, timing, .. } = &mut source.scenario;
        *seed = self.seed.unwrap_or(*seed);
        *policy = Arc::clone(self.policy.as_ref().unwrap_or(policy));
        timing.lease_micros = self.lease_secs.map_or(timing.lease_micros, |secs| secs * 1_000_000);
        if let Some(from) = self.from {
            let limits = self.limits.unwrap_or(LimitModel::AsGiven);
            source = Subject::of(&source).opened_at(&source.scenario.policy, limits, from);
        }
        Ok(source.calibrated(self.calibration.clone()))
    }

    /// The origin of a form that hasn't been started.
    pub fn of_plan(source: &RunSource, files: Files<'_>) -> Option<Origin> {
        let base = Base::Plan(Arc::new(source.plan()?));
        let origin = Origin { base, calibration: source.calibration.clone(), ..Origin::default() };
        Some(Origin { positions: Positions::of(&origin, files, None), ..origin })
    }

    /// Like [`Origin::of`], for a run that may be in a scene.
    pub fn in_scene(scene: Option<&OpenScene>, source: &RunSource, files: Files<'_>) -> Option<Origin> {
        let has_own_run = scene.is_some_and(OpenScene::has_own_run);
        let scene = scene.filter(|scene| !is_shorthand(scene.id)).map(OpenScene::keys);
        if has_own_run {
            return Origin::varied(Base::Scene, scene, source, files).or_else(|| Origin::of(source, files));
        }
        Some(Origin { scene, ..Origin::of(source, files)? })
    }

    /// The first origin that reproduces this run exactly, or `None` if its files have since been replaced.
    pub fn of(source: &RunSource, files: Files<'_>) -> Option<Origin> {
        if let Some(planned) = source.plan() {
            return Origin::varied(Base::Plan(Arc::new(planned)), None, source, files);
        }
        let trace = if let JobSource::File(file) = &source.jobs { Some(file) } else { None };
        let mut bases = Vec::new();
        match source.jobs {
            JobSource::Yard { nodes } => {
                bases.push(Base::Yard(nodes.unwrap_or(NODES).clamp(1, super::limits::MOST_NODES as u32)));
            }
            JobSource::Incident(ticket, _) if source.from.is_none() => {
                return Some(Origin { base: Base::Incident(ticket), ..Origin::default() });
            }
            JobSource::Scenario if source.from.is_some() => bases.push(Base::default()),
            _ => {}
        }
        bases.extend(files.lab.map(|lab| lab.0.clone()));
        if let Some(checksum) = snapshot_checksum(source) {
            bases.push(Base::Trace(checksum, Machines::Snapshot));
        } else if let Some(trace) = trace {
            let mut all = vec![Machines::Derived, Machines::Guessed, Machines::Yard];
            let class = source.scenario.fleet.as_ref().and_then(|fleet| fleet.classes.first());
            all.extend(class.map(|class| Machines::Sized(class.count)));
            all.extend(source.site.as_ref().map(|site| Machines::Site(joint_checksum(&site.files))));
            all.extend(files.scenario.map(|(file, _)| Machines::Scenario(file.checksums.exact)));
            let lone_files = files.lone_sites.iter().flat_map(|site| &site.files);
            all.extend(lone_files.map(|file| Machines::SlurmConf(file.checksums.exact)));
            bases.extend(all.into_iter().map(|machines| Base::Trace(trace.checksums.exact, machines)));
        } else if !matches!(source.scenario.workload, WorkloadSource::Trace { .. }) {
            bases.push(Base::Scenario(Arc::new(source.scenario.clone())));
        }
        let snapshot = source.prepared.clone().filter(|_| source.is_snapshot());
        let snapshot =
            snapshot.map(|read| RunSource::snapshot(source.files().cloned().collect(), SEED).with(read));
        let files = Files {
            traces: trace.map(std::slice::from_ref).unwrap_or_default(),
            site: source.site.as_deref().or(files.site),
            snapshot: snapshot.as_ref(),
            ..files
        };
        bases.into_iter().find_map(|base| Origin::varied(base, None, source, files))
    }

    fn varied(base: Base, scene: Option<SceneKeys>, source: &RunSource, files: Files<'_>) -> Option<Origin> {
        let has_manifests = source.scenario.queues.is_some()
            && matches!(
                base,
                Base::Trace(
                    _,
                    Machines::Derived
                        | Machines::Guessed
                        | Machines::Sized(_)
                        | Machines::Yard
                        | Machines::Site(_)
                )
            );
        let queues = files.import.and_then(Import::queues).filter(|_| has_manifests);
        let (mut origin, own) = (
            Origin {
                queues: queues.map(QueueFiles::checksum),
                base,
                scene,
                instant: source.instant,
                clock: source.clock,
                calibration: source.calibration.clone(),
                from: source.from,
                ..Origin::default()
            },
            &source.scenario,
        );
        let plain = origin.build_source(files).ok()?.scenario;
        origin.seed = (own.seed != plain.seed).then_some(own.seed);
        origin.policy = (own.policy != plain.policy).then(|| Arc::clone(&own.policy));
        origin.price = (own.price != plain.price).then_some(own.price);
        origin.lease_secs = (own.timing != plain.timing).then_some(own.timing.lease_micros / 1_000_000);
        if let (Some(_), Some(Command::SetLimits(model))) =
            (source.from, own.interventions.first().map(|act| &act.command))
        {
            origin.limits = model.parse().ok();
        }
        let made = origin.build_source(files).ok()?;
        let has_same_jobs = match &made.jobs {
            JobSource::File(file) => source.files().next().is_some_and(|own| own.checksums == file.checksums),
            _ => true,
        };
        (has_same_jobs && made.site_files().len() == source.site_files().len() && made.scenario == *own)
            .then(|| Origin { positions: Positions::of(&origin, files, Some(source)), ..origin })
    }
}
