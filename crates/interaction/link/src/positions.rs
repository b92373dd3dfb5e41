//! Keeps the names in a user's files out of links, by writing their positions instead.
//!
//! `file-account-3` is the run's third account in alphabetical order. The recipient needs the same files anyway, and
//! finds the name again in them.

use std::sync::Arc;

use switchyard_forecast::{ChangeKind, LiveCluster};
use switchyard_queues::Queues;
use switchyard_runs::cluster_builder::PlanFiles;
use switchyard_runs::file_names::{FileNames, queue_names, rename_parts};
use switchyard_runs::question::{Change, Question};
use switchyard_runs::run_source::RunSource;
use switchyard_scheduler::Script;
use switchyard_settings::RunSpec;
use switchyard_sim::{Command, Intervention, ListedJob};
use switchyard_terminal::hostlist;

use super::{Base, Files, Link, Machines, Origin};

/// Stands for the run's own queue manifests, in a command that replaces the queues.
const OWN_QUEUES: &str = "file-queues";
/// A drain reason is free text, which often names a person or a ticket.
const PRIVATE_REASON: &str = "not shared";

/// The names in a run's files. It is empty for a run without files, and for the samples.
#[derive(Clone, Debug, Default)]
pub struct Positions {
    /// The lists that are known before the jobs are loaded, since building the run can depend on them.
    early: FileNames,
    /// Those, and the lists of the loaded run.
    all: FileNames,
    snapshot: Option<Arc<LiveCluster>>,
    queues: Option<Arc<Queues>>,
}

/// Positions follow from the files, which an origin already compares by checksum.
impl PartialEq for Positions {
    fn eq(&self, _: &Positions) -> bool {
        true
    }
}

fn early_names(base: &Base, files: Files<'_>) -> FileNames {
    let mut names = FileNames::default();
    match base {
        Base::Plan(planned) => {
            let given = files.import.and_then(|import| import.given().matching(planned.files).ok());
            let PlanFiles { accounts, queues, snapshot, .. } = given.unwrap_or_default();
            let of_dump = snapshot.as_ref().and_then(|source| source.live()?.queues());
            let queues = queues.as_ref().map(|files| &*files.queues).into_iter().chain(of_dump);
            names.add("team", &mut accounts.iter().map(|name| &**name).chain(queues.flat_map(queue_names)));
        }
        Base::Trace(_, Machines::Scenario(_)) => {
            let policies = files.scenario.iter().flat_map(|(_, scenario)| &scenario.policies);
            names.add("policy", &mut policies.map(|policy| &*policy.name));
        }
        _ => {}
    }
    names
}

fn run_names(source: &RunSource) -> FileNames {
    let (prepared, scenario) = (source.prepared.as_deref(), &source.scenario);
    let queues = scenario.queues.as_ref().map(Arc::as_ref);
    if let Some(live) = source.live() {
        let mut names = FileNames::of(&live.jobs, &live.site, Some(&live.fleet_spec), live.queues());
        names.add("job", &mut live.job_names());
        return names;
    }
    let site =
        &prepared.and_then(|prepared| prepared.environment.as_ref()).unwrap_or(&scenario.environment).site;
    let fleet = prepared.map(|prepared| &prepared.fleet).or(scenario.fleet.as_ref());
    FileNames::of(prepared.map_or(&[], |prepared| &prepared.jobs), site, fleet, queues)
}

impl Positions {
    pub(super) fn of(origin: &Origin, files: Files<'_>, source: Option<&RunSource>) -> Arc<Positions> {
        if !origin.has_own_files() {
            return Arc::default();
        }
        let early = early_names(&origin.base, files);
        Arc::new(Positions {
            all: early.clone().merged(&source.map(run_names).unwrap_or_default()),
            early,
            snapshot: source.and_then(RunSource::live).cloned(),
            queues: source.and_then(|source| source.scenario.queues.as_ref()).cloned(),
        })
    }

    /// The link as it is written.
    pub(super) fn hide(&self, link: &Link) -> Link {
        let mut link = link.clone();
        if self.all.is_empty() {
            return link;
        }
        if let Some(live) = &self.snapshot {
            link.forecast.changes.iter_mut().for_each(|change| *change = change.spelled_out(live));
        }
        Renamer::hiding(&self.early).origin(&mut link.origin);
        Renamer::hiding(&self.all).link(&mut link);
        link.acts = link.acts.map(|acts| acts.iter().map(|act| self.hide_in(act)).collect());
        link
    }

    pub(super) fn hide_in(&self, act: &Intervention) -> Intervention {
        let mut act = act.clone();
        Renamer::hiding(&self.all).command(&mut act.command);
        match (&mut act.command, &self.queues) {
            (Command::Drain { reason, .. }, _) if !self.all.is_empty() => *reason = PRIVATE_REASON.into(),
            (Command::SetQueues(new), Some(own))
                if (&new.objects, &new.dump) == (&own.objects, &own.dump) =>
            {
                let new = Arc::make_mut(new);
                (new.objects, new.dump) = (vec![OWN_QUEUES.into()], None);
            }
            _ => {}
        }
        act
    }

    /// The names from the files that occur in a text.
    pub fn names_in(&self, text: &str) -> Vec<&str> {
        self.all.found_in(text)
    }

    pub(super) fn hide_policy(&self, name: &str) -> String {
        Renamer::hiding(&self.early).parts(name, &['+'])
    }

    /// Restores the names that are needed to build the run.
    pub(super) fn reveal_origin(&self, origin: &mut Origin) {
        Renamer::revealing(&self.early).origin(origin);
    }

    /// The reverse of [`hide`](Self::hide), for everything but the actions.
    pub(super) fn reveal(&self, link: &mut Link) {
        if self.all.is_empty() {
            return;
        }
        let renamer = Renamer::revealing(&self.all);
        renamer.origin(&mut link.origin);
        renamer.link(link);
        for change in link.forecast.changes.iter_mut().filter(|_| self.snapshot.is_some()) {
            if matches!(change.0, ChangeKind::Drain | ChangeKind::Resume) && !change.1.contains('[') {
                change.1 = hostlist(&change.1.split(',').collect::<Vec<_>>());
            }
        }
    }

    pub(super) fn reveal_in(&self, act: &Intervention) -> Intervention {
        let mut act = act.clone();
        Renamer::revealing(&self.all).command(&mut act.command);
        if let (Command::SetQueues(new), Some(own)) = (&mut act.command, &self.queues)
            && new.objects == [OWN_QUEUES]
        {
            let new = Arc::make_mut(new);
            (new.objects, new.dump) = (own.objects.clone(), own.dump.clone());
        }
        act
    }
}

/// Visits each place in a link that can hold a name.
struct Renamer<'a> {
    rename: Box<Rename<'a>>,
    is_revealing: bool,
}

type Rename<'a> = dyn Fn(&str) -> Option<String> + 'a;

impl<'a> Renamer<'a> {
    fn hiding(names: &'a FileNames) -> Self {
        let rename = |name: &str| names.position(name).map(|(kind, number)| format!("file-{kind}-{number}"));
        Renamer { rename: Box::new(rename), is_revealing: false }
    }

    fn revealing(names: &'a FileNames) -> Self {
        let rename = |position: &str| {
            let (kind, number) = position.strip_prefix("file-")?.split_once('-')?;
            names.name(kind, number.parse().ok()?).map(str::to_owned)
        };
        Renamer { rename: Box::new(rename), is_revealing: true }
    }

    fn name<T: AsRef<str> + From<String>>(&self, name: &mut T) {
        if let Some(other) = (self.rename)(name.as_ref()) {
            *name = other.into();
        }
    }

    fn parts(&self, text: &str, separators: &[char]) -> String {
        rename_parts(text, separators, &self.rename)
    }

    /// A script is written as it is or not at all, but those in links of format 1 may have positions.
    fn script(&self, text: &str) -> String {
        match self.is_revealing {
            true => self.parts(text, &['"', '`', '/', ' ', ',', '.', ':', '\'', '\n']),
            false => text.to_owned(),
        }
    }

    fn origin(&self, origin: &mut Origin) {
        origin.policy.iter_mut().for_each(|name| self.name(name));
        if let Base::Plan(planned) = &mut origin.base {
            self.settings(&mut Arc::make_mut(planned).plan.spec);
        }
    }

    fn settings(&self, spec: &mut RunSpec) {
        spec.teams.iter_mut().flatten().for_each(|team| self.name(&mut team.name));
        spec.quotas.iter_mut().flatten().for_each(|(team, _)| self.name(team));
        spec.borrowing.iter_mut().flatten().for_each(|(team, _)| self.name(team));
        spec.services.iter_mut().flatten().for_each(|service| *service = self.parts(service, &[':']));
        let script = spec.script.as_ref().map(Script::text);
        if let Some(renamed) = script.map(|text| self.script(text)).filter(|text| Some(&**text) != script) {
            spec.script = Script::compile(&renamed).ok();
        }
    }

    /// Everything but the origin's settings and the actions.
    fn link(&self, link: &mut Link) {
        if let Some(Question::Change(change)) = &mut link.what_if {
            self.change(change);
        }
        link.origin.scene.iter_mut().for_each(|scene| scene.edit_changes(&mut |change| self.change(change)));
        link.draft = link.draft.as_deref().map(|text| self.script(text));
        let policies = link.compared.iter_mut().flat_map(|compared| &mut compared.plan.policies);
        policies.for_each(|policy| *policy = self.parts(policy, &['+']));
        link.forecast
            .changes
            .iter_mut()
            .for_each(|change| change.1 = self.parts(&change.1, &[',', '=', '+']));
    }

    fn change(&self, change: &mut Change) {
        match change {
            Change::Quota(team, _) | Change::Borrow(team, _) => self.name(team),
            Change::Setting(spec) => self.settings(spec),
            Change::Several(all) => all.iter_mut().for_each(|change| self.change(change)),
            _ => {}
        }
    }

    fn command(&self, command: &mut Command) {
        match command {
            Command::SubmitJob(job) => self.job(job),
            Command::CreateReservation(new) => {
                new.users
                    .iter_mut()
                    .chain(&mut new.accounts)
                    .chain([&mut new.name])
                    .for_each(|name| self.name(name));
            }
            Command::DeleteReservation(name) | Command::SetPolicy(name) => self.name(name),
            Command::SetQueues(queues) => {
                Arc::make_mut(queues).teams.iter_mut().for_each(|team| self.name(&mut team.name));
            }
            Command::SetScript(script) => *script = self.script(script).into(),
            _ => {}
        }
    }

    fn job(&self, job: &mut ListedJob) {
        let optional = [&mut job.partition, &mut job.qos, &mut job.reservation, &mut job.gpu_model];
        optional
            .into_iter()
            .flatten()
            .chain([&mut job.user, &mut job.account])
            .for_each(|name| self.name(name));
        job.features.iter_mut().for_each(|feature| *feature = self.parts(feature, &['|']).into());
        job.resources = job.resources.iter().map(|(name, count)| (self.parts(name, &[':']), count)).collect();
    }
}
