//! A live run as a scenario that gives the same run elsewhere, without its input files. Each candidate is opened to check that.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_format::grouped;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{
    CollectTree, Dependency, Job, JobId, JobSpec, Names, Oracle, Outcome, Shape, SharedSort,
};
use switchyard_sim::{Command, ListedJob, Scenario, WorkloadSource, World};
use switchyard_traces::{Keep, read_text};
use switchyard_workload::Workload;

use crate::loaded::jobs_file;

/// More jobs than this go in a file of their own. It is also the limit for links.
const MOST_LISTED: usize = 5_000;

/// Maps each job's original ID to its ID in the scenario's job list.
type Numbers = BTreeMap<JobId, JobId>;

/// A run to write as a scenario. Errors are clauses that say why that is impossible.
#[derive(Clone)]
pub struct Portable {
    /// Everything but the jobs.
    pub scenario: Scenario,
    /// The world before anything has happened in it.
    pub start: World,
    pub names: Names,
}

/// The scripts of a scenario's policies and interventions.
pub(crate) fn scripts(scenario: &Scenario) -> impl Iterator<Item = &str> {
    let stored = scenario.policies.iter().filter_map(|policy| Some(policy.script()?.text()));
    stored.chain(scenario.interventions.iter().filter_map(|intervention| match &intervention.command {
        Command::SetScript(text) => Some(&**text),
        _ => None,
    }))
}

impl Portable {
    /// Fails if the run has a scheduler that no file can hold, or one that needs the input table.
    pub fn check_policies(&self) -> Result<(), String> {
        if let Some(column) = self.column_in_scripts() {
            return Err(format!(
                "its script uses the table's column \"{column}\", which a link or a scenario can't hold; drop the table on \
                 the page, and paste the script into the editor"
            ));
        }
        let columns = self.start.input_table().names();
        if let Some(column) = self.start.policy().textbook().and_then(|policy| policy.column(columns)) {
            return Err(format!(
                "its policy uses the table's column \"{column}\", which a link or a scenario can't hold"
            ));
        }
        let is_code = |policy: &&switchyard_scheduler::Policy| {
            policy.order.custom().is_some() && policy.script().is_none() && policy.textbook().is_none()
        };
        self.scenario.policies.iter().find(is_code).map_or(Ok(()), |policy| {
            Err(format!(
                "the policy {} calls your own code, which the page can't run; write the scheduler as a Rhai script instead",
                policy.name
            ))
        })
    }

    /// An extra column of the input table that one of the scripts may read.
    fn column_in_scripts(&self) -> Option<&str> {
        let scripts: Vec<&str> = scripts(&self.scenario).collect();
        let is_read = |name: &str| {
            let is_in_word = |letter: char| letter.is_alphanumeric() || letter == '_';
            let is_field = |text: &str| {
                text.split(&format!(".{name}")).skip(1).any(|rest| !rest.starts_with(is_in_word))
            };
            scripts.iter().any(|text| is_field(text) || text.contains(&format!("\"{name}\"")))
        };
        let mut names = self.start.input_table().names().iter().map(String::as_str);
        let id = self.start.input_table().id_column().map(|_| "input_id");
        names
            .clone()
            .chain(id)
            .find(|name| is_read(name))
            .or_else(|| names.next().filter(|_| is_read("columns")))
    }

    /// A scenario that generates or lists its jobs. Listed jobs count from 1, so other IDs need `may_renumber`, and become labels.
    pub fn self_contained(&self, may_renumber: bool) -> Result<Scenario, String> {
        let jobs = self.start.jobs();
        let is_trace = matches!(self.scenario.workload, WorkloadSource::Trace { .. });
        if !is_trace && self.check(&self.scenario, None, &Numbers::new()).is_ok() {
            return Ok(self.scenario.clone());
        } else if jobs.len() > MOST_LISTED {
            let [count, most] = [jobs.len(), MOST_LISTED].map(|count| grouped(count as u64));
            return Err(format!("it has {count} jobs, and a link can list at most {most}"));
        }
        let mut by_id: Vec<&Job> = jobs.iter().collect();
        by_id.shared_sort_by_key(|job| job.spec.id);
        let numbers: Numbers = by_id.iter().map(|job| job.spec.id).zip((1..).map(JobId)).collect_tree();
        if numbers.iter().any(|(id, number)| id != number) && (!may_renumber || self.depends_on_ids()) {
            return Err("a link numbers its jobs from 1, but this run depends on their own IDs".to_owned());
        }
        let mut scenario = self.scenario.clone();
        let listed = by_id.into_iter().map(|job| self.listed(job, &numbers));
        scenario.workload = WorkloadSource::Jobs(listed.collect());
        self.check(&scenario, None, &numbers).map(|()| scenario)
    }

    /// Like [`self_contained`](Self::self_contained), for a link. It has pseudonyms, and only numbers for the jobs' names.
    pub fn with_pseudonyms(&self) -> Result<Scenario, String> {
        let unnamed = Portable { names: Names::default(), ..self.clone() };
        crate::pseudonyms::apply(&unnamed.self_contained(true)?, self.start.jobs())
    }

    /// A scenario that reads its jobs from `file`, and the contents of that file.
    pub fn with_jobs_file(&self, file: &str) -> Result<(Scenario, String), String> {
        let mut scenario = self.scenario.clone();
        scenario.workload = WorkloadSource::Trace { file: file.into(), as_is: true };
        let text = jobs_file(&Workload::new(&scenario.name, self.start.jobs().to_vec()))
            .map_err(|error| error.to_string())?;
        let (trace, _) = read_text(file, &text, &InputFile::options(), Keep::Nothing)
            .map_err(|error| error.to_string())?;
        self.check(&scenario, Some(trace), &Numbers::new())?;
        Ok((scenario, text))
    }

    /// Whether the run may depend on the exact job IDs, rather than just their order.
    fn depends_on_ids(&self) -> bool {
        let scenario = &self.scenario;
        let mut scripts = scenario.policies.iter().filter_map(|policy| policy.script());
        !scenario.interventions.is_empty()
            || scenario.environment.initial.is_some()
            || !scenario.profiles.is_default()
            || scripts.any(|script| script.text().contains(".id"))
    }

    fn listed(&self, job: &Job, numbers: &Numbers) -> ListedJob {
        let (spec, oracle) = (renumbered(&job.spec, numbers), Oracle::new());
        let (terms, mut listed) = (&spec.terms, ListedJob::default());
        let each;
        (listed.nodes, listed.tasks, each) = match spec.shape {
            Shape::Nodes { nodes, per_node } => (nodes, 0, per_node),
            Shape::Tasks { tasks, per_task } => (0, tasks, per_task),
        };
        (listed.cpus, listed.gpus, listed.memory_mib) =
            (Some(each.cpus), Some(each.gpus), Some(each.memory_mib));
        (listed.at, listed.limit, listed.runs) = (spec.submit, spec.limit, oracle.runtime(&job.truth));
        (listed.user, listed.account) = (Arc::clone(&spec.user), Arc::clone(&spec.account));
        (listed.partition, listed.qos) = (terms.partition.clone(), terms.qos.clone());
        (listed.priority, listed.nice, listed.begin) = (spec.qos.0, terms.nice, terms.begin);
        (listed.after, listed.reservation) = (terms.after.clone(), terms.reservation.clone());
        (listed.exclusive, listed.gpu_model) = (terms.exclusive, terms.gpu_models.first().cloned());
        (listed.features, listed.resources) = (terms.features.clone(), terms.resources.clone());
        listed.outcome = Some(oracle.outcome(&job.truth)).filter(|outcome| *outcome != Outcome::Completed);
        listed.segment = terms.options.segment;
        listed.profile = oracle.profile(&job.truth).map(|profile| profile.to_string().into());
        let name = self.names.job(job.spec.id);
        listed.label = (name != spec.id.to_string())
            .then(|| format!("Job {name}").chars().take(40).collect::<String>().into());
        listed
    }

    /// Opens the scenario from its text, and compares the result with the run.
    fn check(&self, scenario: &Scenario, trace: Option<Workload>, numbers: &Numbers) -> Result<(), String> {
        let opened = Scenario::from_json(&scenario.to_json())
            .and_then(|scenario| World::from_scenario(&scenario, trace));
        let (start, (opened, _)) = (&self.start, opened.map_err(|error| error.to_string())?);
        let replicas = |world: &World| -> Vec<_> {
            let all = world.services().into_iter().flat_map(|plan| plan.replicas());
            all.map(|replica| (replica.job.spec.submit, replica.job.truth)).collect()
        };
        let differs = |(own, other): &(&Job, &Job)| {
            own.truth != other.truth || renumbered(&own.spec, numbers) != *other.spec
        };
        if let Some((job, _)) = start.jobs().iter().zip(opened.jobs()).find(differs) {
            Err(format!("job {} has an option that this format can't describe", self.names.job(job.spec.id)))
        } else if start.jobs().len() != opened.jobs().len() {
            Err("it would open with other jobs".to_owned())
        } else if start.fleet() != opened.fleet() || replicas(start) != replicas(&opened) {
            Err("it would open with other nodes or services".to_owned())
        } else {
            Ok(())
        }
    }
}

fn renumbered(spec: &JobSpec, numbers: &Numbers) -> JobSpec {
    // A job that isn't in the workload must not be taken for one that is.
    let missing = |id: JobId| if numbers.is_empty() { id } else { JobId(0) };
    let number = |id: JobId| numbers.get(&id).copied().unwrap_or_else(|| missing(id));
    let mut spec = JobSpec { id: number(spec.id), ..spec.clone() };
    spec.terms.after.iter_mut().for_each(|Dependency { job, .. }| *job = number(*job));
    spec
}
