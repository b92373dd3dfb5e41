//! Which column of a table means what.

use switchyard_format::{is_whole, shown};
use switchyard_model::{Profile, ProfileError, SharedSort};
use switchyard_text::error::ReadError;
use switchyard_text::sheet::heading::{self, Unit};
use switchyard_text::sheet::{Dialect, Layout, Role, date, number};

use super::names::{self, Fit, MEANINGS, Meaning, has_all, meaning_of};
use super::scope::{AMOUNTS, Scope};
use super::textbook::Textbook;
use super::{pbs, slurm, values};

const SIMULATOR: &str = "submit=dt id=job_id runtime=wall_time limit_minutes=wall_limit tasks=n_tasks user=user account=account partition=partition";

/// `bjobs -o` prints this limit in minutes.
const LSF: &str = "limit_minutes=RUNTIMELIMIT";

/// The MIT Supercloud data set is Slurm's job table with a `job_type`. Its `tres-mapping.txt` lists two GPU models.
const SUPERCLOUD: &str = "id_job time_submit kill_requid nodelist tres_alloc job_type";
const SUPERCLOUD_GPUS: [u64; 2] = [1001, 1002];
/// Among the named columns, `gpu_tres=1001+1002` says which TRES IDs are GPUs.
pub(super) const GPU_TRES: &str = "gpu_tres";

/// The columns of a table.
#[derive(Clone, Debug)]
pub(super) struct Columns<'l> {
    pub(super) layout: &'l Layout,
    places: [Option<usize>; MEANINGS.len()],
    /// Meanings whose column the user has named.
    named: Vec<Meaning>,
    /// Values that all jobs have, for meanings without a column.
    constants: Vec<(Meaning, String)>,
    /// Columns with a recognized name that were ignored, as `MEANING=COLUMN`.
    passed_over: Vec<String>,
    /// The indexes of the ignored start and end columns, if there are any.
    unused_times: [Option<usize>; 2],
    /// The numbers under which a TRES list counts GPUs.
    pub(super) gpu_ids: Vec<u64>,
    /// Whether a column is called `profile` but holds something else.
    has_foreign_profiles: bool,
    /// The scopes of the CPU, GPU and memory columns.
    pub(super) scopes: [Scope; 3],
    /// Whether the GPU column lists Slurm's generic resources.
    pub(super) has_gres: bool,
    /// The column that is empty only for job steps, if this is the output of `sacct`.
    pub(super) step_marker: Option<Meaning>,
    /// Whether this is the job table of Slurm's database, where limits are minutes and states are numbers.
    pub(super) is_slurm_database: bool,
    /// Whether it is a [`Textbook`]'s table.
    pub(super) is_textbook: bool,
}

/// The meaning and the column of `MEANING=COLUMN`.
pub(super) fn pair(item: &str) -> (&str, &str) {
    let (meaning, column) = item.split_once('=').unwrap_or((item, item));
    (meaning.trim(), column.trim())
}

/// The meaning and the value of `procs=1` or `submit=0`, which apply to every job.
pub(super) fn constant(item: &str) -> Option<(Meaning, &str)> {
    let (name, value) = pair(item);
    let meaning = Meaning::all().find(|meaning| meaning.name().eq_ignore_ascii_case(name))?;
    let can_be_constant = meaning == Meaning::Submit || meaning.role() == Role::Count;
    (can_be_constant && !value.is_empty() && number::is_digits(value)).then_some((meaning, value))
}

/// Whether the text is a profile, or a misspelled one that deserves an error.
fn resembles_profile(text: &str) -> bool {
    let has_name = !matches!(text.parse::<Profile>(), Err(ProfileError::Name(_)));
    has_name || ["-paral", "-expert"].iter().any(|part| text.to_lowercase().replace('_', "-").contains(part))
}

/// Whether the user means this column, with its unit or without.
pub(super) fn is_called(name: &str, wanted: &str) -> bool {
    name.strip_prefix(wanted).is_some_and(|rest| rest.is_empty() || rest.starts_with(" ("))
}

impl<'l> Columns<'l> {
    pub(super) fn of(file: &str, layout: &'l Layout, named: &[String]) -> Result<Self, ReadError> {
        let mut columns = Columns {
            layout,
            places: [None; MEANINGS.len()],
            named: Vec::new(),
            constants: Vec::new(),
            is_textbook: false,
            passed_over: Vec::new(),
            unused_times: [None; 2],
            gpu_ids: if has_all(&layout.names, SUPERCLOUD) { SUPERCLOUD_GPUS.into() } else { Vec::new() },
            has_foreign_profiles: false,
            scopes: [Scope::Part; 3],
            has_gres: false,
            step_marker: None,
            is_slurm_database: has_all(&layout.names, "id_job time_submit"),
        };
        let (file, line) = (file.to_owned(), layout.line);
        for item in named {
            let refused =
                |problem| ReadError::ColumnMeaning { file: file.clone(), found: shown(item), problem };
            if let (GPU_TRES, ids) = pair(item) {
                let ids: Option<_> = ids.split('+').filter(|id| !id.is_empty()).map(values::count).collect();
                columns.gpu_ids =
                    ids.ok_or_else(|| refused("expected TRES IDs, as in gpu_tres=1001+1002".to_owned()))?;
                continue;
            }
            if let Some((meaning, value)) = constant(item).filter(|_| columns.look_up(item).is_err()) {
                columns.constants.push((meaning, value.to_owned()));
                columns.named.push(meaning);
                continue;
            }
            let (meaning, place) = columns.look_up(item).map_err(refused)?;
            columns.places[meaning as usize] = place;
            columns.named.push(meaning);
        }
        columns.find();
        if let Some(column) = columns.repeated() {
            return Err(ReadError::RepeatedColumn { file, line, column: shown(column) });
        }
        if let Some(meaning) = names::missing(&|meaning| columns.has(meaning)) {
            return Err(ReadError::NoMeaning {
                file,
                line,
                meaning: meaning.name(),
                found: shown(&layout.header),
            });
        }
        columns.step_marker = columns.find_step_marker();
        columns.has_gres = slurm::gres_scope(columns.column_name(Meaning::Gpus)).is_some();
        columns.scopes = AMOUNTS.map(|meaning| columns.scope(meaning));
        if let Some(place) = columns.place(Meaning::Procs).filter(|&place| columns.may_be_cpu_time(place)) {
            let (why, names) =
                ("could be a number of CPUs or CPU time", ["procs", "cpu_time"].map(str::to_owned));
            return Err(ReadError::two_readings(&file, layout.name(place), why, names));
        }
        columns.check_scopes(&file)?;
        Ok(columns)
    }

    /// Resolves a `MEANING=COLUMN` item. An empty column, as in `nodes=`, turns the meaning off.
    fn look_up(&self, item: &str) -> Result<(Meaning, Option<usize>), String> {
        let ((name, column), names) = (pair(item), &self.layout.names);
        let Some(meaning) = Meaning::all().find(|meaning| meaning.name().eq_ignore_ascii_case(name)) else {
            let all: Vec<_> = Meaning::all().map(Meaning::name).collect();
            return Err(format!("the field must be one of {}", all.join(", ")));
        };
        let exact = names.iter().position(|name| name == column);
        match exact.or_else(|| names.iter().position(|name| is_called(name, column))) {
            place if column.is_empty() => Ok((meaning, place.filter(|_| meaning == Meaning::Id))),
            None => Err(format!("the columns are {}", shown(&names.join(", ")))),
            place => Ok((meaning, place)),
        }
    }

    /// Matches columns by name to the meanings that the user didn't map.
    fn find(&mut self) {
        if names::is_simulators(&self.layout.names) {
            return self.take_known(SIMULATOR);
        }
        if self.is_slurm_database {
            self.take_known("limit_minutes=timelimit");
        }
        self.take_known(LSF);
        if has_all(&self.layout.names, "ClusterId QDate") {
            self.take_known("id=ClusterId");
        }
        let textbook = Textbook::of(&self.layout.names).filter(|_| !names::is_complete(&self.layout.names));
        if let Some(textbook) = textbook {
            self.take_textbook(textbook);
        }
        self.find_by_name();
        if self.is_textbook {
            if !self.has(Meaning::Submit) {
                self.constants.push((Meaning::Submit, "0".to_owned()));
            }
            if !Meaning::all().any(|meaning| meaning.is_size() && self.has(meaning)) {
                self.constants.push((Meaning::Procs, "1".to_owned()));
            }
        }
    }

    fn take_textbook(&mut self, Textbook { id, arrival, burst }: Textbook) {
        self.is_textbook = true;
        for (meaning, place) in
            [(Meaning::Id, id), (Meaning::Submit, arrival), (Meaning::Runtime, Some(burst))]
        {
            if place.is_some_and(|place| self.is_open(meaning, place)) {
                self.places[meaning as usize] = place;
            }
        }
    }

    fn find_by_name(&mut self) {
        let mut found = Vec::new();
        for (place, name) in self.layout.names.iter().enumerate() {
            let Some((mut meaning, fit)) = meaning_of(name) else { continue };
            // In an exercise, these are the solution for some other scheduler.
            if self.is_textbook && matches!(meaning, Meaning::Start | Meaning::End | Meaning::Wait) {
                continue;
            }
            if meaning == Meaning::Nodes && self.layout.values(place).any(pbs::is_request) {
                meaning = Meaning::Tres;
            }
            let is_implausible = !self.is_plausible(meaning, place);
            if is_implausible && matches!(meaning, Meaning::Profile | Meaning::Segment | Meaning::Switches) {
                // Batsim's results, among others, have columns of these names that mean something else.
                if meaning == Meaning::Profile {
                    self.has_foreign_profiles = true;
                } else {
                    self.passed_over.push(format!("{}={}", meaning.name(), shown(name)));
                }
                continue;
            }
            if !is_implausible || matches!(fit, Fit::Standard(_)) && self.named.is_empty() {
                found.push((is_implausible, fit, place, meaning));
            }
        }
        let has_standard = |wanted| {
            found.iter().any(|one| matches!(*one, (false, Fit::Standard(_), _, meaning) if meaning == wanted))
        };
        let is_standard = names::missing(&has_standard).is_none();
        found.shared_sort_by_key(|&(is_implausible, fit, place, _)| (is_implausible, fit, place));
        for (_, fit, place, meaning) in found {
            let is_usual = matches!(fit, Fit::Usual(_));
            let has_cpus = self.has(Meaning::Cpus) || self.has(Meaning::Procs);
            if !self.is_open(meaning, place)
                || is_usual && has_cpus && matches!(meaning, Meaning::Cpus | Meaning::Procs)
            {
                continue;
            }
            // A table with standard column names ignores alias columns, unless that would lose resources.
            if is_usual && (is_standard && !self.adds_resources(meaning, place) || self.has_gpu_models(place))
            {
                if matches!(meaning, Meaning::Start | Meaning::End) {
                    self.unused_times[usize::from(meaning == Meaning::End)].get_or_insert(place);
                }
                self.passed_over.push(format!("{}={}", meaning.name(), shown(self.layout.name(place))));
            } else {
                self.places[meaning as usize] = Some(place);
            }
        }
    }

    /// Whether the column clearly adds resources. A bare `cpu` or `gpu` could also be a load or a model.
    fn adds_resources(&self, meaning: Meaning, place: usize) -> bool {
        (meaning == Meaning::Procs || AMOUNTS.contains(&meaning))
            && !heading::is_among(&heading::key(self.layout.name(place)), "cpu gpu")
    }

    /// Whether this is a `gpu` column whose numbers look like model names, such as 3090.
    fn has_gpu_models(&self, place: usize) -> bool {
        let numbers = self.layout.values(place).filter_map(number::any).filter(|number| *number > 0.0);
        heading::key(self.layout.name(place)) == "gpu"
            && numbers.reduce(f64::min).is_some_and(|least| least >= 1000.0)
    }

    /// Whether it is a bare `cpu` with numbers that are large for a count, as in Grid Engine's accounting.
    fn may_be_cpu_time(&self, place: usize) -> bool {
        heading::key(self.layout.name(place)) == "cpu"
            && !self.is_named(Meaning::Procs)
            && self.layout.values(place).filter_map(number::any).any(|number| number > 1024.0)
    }

    fn take_known(&mut self, pairs: &str) {
        for item in pairs.split(' ') {
            if let Ok((meaning, Some(place))) = self.look_up(item)
                && self.is_open(meaning, place)
            {
                self.places[meaning as usize] = Some(place);
            }
        }
    }

    /// Whether the column and the meaning are both unassigned, and no mapping from the user overrides them.
    fn is_open(&self, meaning: Meaning, place: usize) -> bool {
        let overrules = |&named: &Meaning| {
            named == meaning
                || self.has(named) && named.counts_cpus() && meaning.counts_cpus()
                || matches!(
                    (named, meaning),
                    (Meaning::LimitMinutes, Meaning::Limit)
                        | (Meaning::Cpus | Meaning::Tasks, Meaning::Nodes)
                )
        };
        !self.has(meaning) && !self.places.contains(&Some(place)) && !self.named.iter().any(overrules)
    }

    /// Whether the first values fit: `nodes` may list hosts, `queue` may be a wait, and `mem` of any unit.
    fn is_plausible(&self, meaning: Meaning, place: usize) -> bool {
        let (key, unit) = heading::parse(self.layout.name(place));
        let fits = |text: &str| match meaning {
            // HTCondor's `RequestMemory` is in MiB.
            Meaning::MemoryMib => {
                unit != Unit::None
                    || key == "requestmemory"
                    || number::memory(text).is_some()
                    || slurm::scoped_memory(text).is_some()
                    || self.layout.name(place) == "ReqMem"
            }
            Meaning::Partition => key != "queue" || number::any(text).is_none(),
            Meaning::Profile => resembles_profile(text),
            Meaning::Segment => values::count(text).is_some(),
            Meaning::Switches => values::switches(text).is_some(),
            Meaning::Gpus if text.starts_with("gpu:") => true,
            // Some releases print a number in place of the name, as in `7696487:2`.
            Meaning::Gpus if slurm::gres_scope(&key).is_some() => {
                !text.split_once(':').is_some_and(|(name, _)| number::is_digits(name))
            }
            Meaning::Tres => key.contains("tres") || pbs::is_request(text) || text.contains("cpu="),
            // It may also be the time that a job spent in the queue.
            Meaning::Submit if key == "queued" => {
                date::parse(text).is_some() || number::any(text).is_some_and(|secs| secs > 1e8)
            }
            // PBS's `stime` is a start, but elsewhere it is the system CPU time.
            Meaning::Start if key == "stime" => number::any(text).is_none_or(|secs| secs > 1e8),
            Meaning::Start | Meaning::End => {
                key.contains("time")
                    || heading::is_among(&key, "start begin end ended")
                    || text.len() > 1 && text.contains(|c: char| c.is_ascii_digit())
            }
            _ if meaning.role() == Role::Count => number::readings(text).into_iter().flatten().any(is_whole),
            _ => true,
        };
        self.layout.values(place).next().is_none() || self.layout.values(place).any(fits)
    }

    /// The name of a used column that occurs twice.
    fn repeated(&self) -> Option<&str> {
        Meaning::all().filter(|&meaning| self.place(meaning).is_some()).find_map(|meaning| {
            let (name, is_named) = (self.column_name(meaning), self.named.contains(&meaning));
            let is_same = |other: &&String| *other == name || !is_named && other.eq_ignore_ascii_case(name);
            (self.layout.names.iter().filter(is_same).count() > 1).then_some(name)
        })
    }

    pub(super) fn has(&self, meaning: Meaning) -> bool {
        self.place(meaning).is_some() || self.constant(meaning).is_some()
    }

    pub(super) fn is_named(&self, meaning: Meaning) -> bool {
        self.named.contains(&meaning)
    }

    /// The value that every job has for a meaning without a column.
    pub(super) fn constant(&self, meaning: Meaning) -> Option<&str> {
        self.constants.iter().find(|(known, _)| *known == meaning).map(|(_, value)| value.as_str())
    }

    /// The index of the column with this meaning.
    pub(super) fn place(&self, meaning: Meaning) -> Option<usize> {
        self.places[meaning as usize]
    }

    pub(super) fn column_name(&self, meaning: Meaning) -> &str {
        self.place(meaning).map_or("", |place| self.layout.name(place))
    }

    pub(super) fn roles(&self) -> Vec<Role> {
        let role = |place| {
            let unused = match self.unused_times {
                [start, _] if start == Some(place) => Role::UnusedStart,
                [_, end] if end == Some(place) => Role::UnusedEnd,
                _ => Role::Text,
            };
            Meaning::all().find(|&meaning| self.place(meaning) == Some(place)).map_or(unused, Meaning::role)
        };
        (0..self.layout.names.len()).map(role).collect()
    }

    /// How the table writes times. Tables that [`write`](crate::write) made are in seconds.
    pub(super) fn dialect(&self) -> Dialect {
        let is_own = has_all(&self.layout.names, "job_id submit nodes tasks qos_factor wait");
        let is_standard = |meaning| {
            self.has(meaning) && self.named.contains(&meaning)
                || matches!(meaning_of(self.column_name(meaning)), Some((_, Fit::Standard(_))))
        };
        if is_own {
            Dialect::Seconds
        } else if self.is_textbook || is_standard(Meaning::Runtime) && names::missing(&is_standard).is_none()
        {
            Dialect::Standard
        } else {
            Dialect::Any
        }
    }

    /// The unused columns, with their indexes.
    pub(super) fn unused(&self) -> impl Iterator<Item = (usize, &str)> {
        let moments = Meaning::all().filter(|meaning| meaning.role().is_moment());
        let pairs = moments.filter_map(|meaning| self.layout.day_and_time(self.place(meaning)?));
        let mut used: Vec<usize> = pairs.flatten().chain(self.places.into_iter().flatten()).collect();
        // Only gangs of pods have a priority.
        if !self.has(Meaning::Gang) {
            used.retain(|place| Some(*place) != self.place(Meaning::Priority));
        }
        self.layout
            .names
            .iter()
            .map(String::as_str)
            .enumerate()
            .filter(move |(place, _)| !used.contains(place))
    }

    /// Notes on how columns were interpreted, where their names don't make it obvious.
    pub(super) fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        let is_found = |meaning: &Meaning| {
            self.place(*meaning).is_some()
                && !self.named.contains(meaning)
                && self.column_name(*meaning) != meaning.name()
        };
        let pair = |meaning: Meaning| format!("{}={}", meaning.name(), shown(self.column_name(meaning)));
        let pairs: Vec<String> = Meaning::all().filter(is_found).map(pair).collect();
        if !pairs.is_empty() {
            notes.push(format!(
                "Columns matched by name: {}. To choose others, rename them in the file, or convert it with the --columns option.",
                pairs.join(",")
            ));
        }
        for (meaning, _) in self.constants.iter().filter(|(meaning, _)| !self.is_named(*meaning)) {
            notes.push(match meaning {
                Meaning::Submit => {
                    "There are no arrival times, so every process arrives at time 0.".to_owned()
                }
                _ => {
                    "There is no size column, so each process uses one CPU. Times without a unit are seconds."
                        .to_owned()
                }
            });
        }
        if self.place(Meaning::Tres).is_some_and(|place| self.layout.values(place).any(pbs::is_request)) {
            notes.push("Each chunk of a PBS resource request is read as one node.".to_owned());
        }
        if self.is_sacct_without_ids() && self.step_marker.is_none() {
            notes.push("There are no job IDs, so job steps may be counted as jobs. To avoid that, export with sacct -X.".to_owned());
        }
        if !self.gpu_ids.is_empty() {
            let ids: Vec<String> = self.gpu_ids.iter().map(u64::to_string).collect();
            notes.push(match self.has(Meaning::Tres) {
                true => format!("TRES IDs that are read as GPUs: {}.", ids.join(", ")),
                false => format!("{GPU_TRES} has no effect, because no TRES column is used."),
            });
        }
        if !self.passed_over.is_empty() {
            notes.push(format!(
                "To use more columns, rename each to the name before its equals sign, or convert the file with --columns {}.",
                self.passed_over.join(",")
            ));
        }
        if self.has_foreign_profiles && !self.named.contains(&Meaning::Profile) {
            notes.push(
                "The profile column is ignored because it has no job profiles (data-parallel, tensor-parallel, \
                 mixture-of-experts, or none)."
                    .to_owned(),
            );
        }
        notes.extend(self.scope_notes());
        notes
    }
}
