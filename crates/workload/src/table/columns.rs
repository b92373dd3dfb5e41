//! Which column of a table means what.

use switchyard_model::{Profile, ProfileError};

use super::names::{self, Fit, MEANINGS, Meaning, has_all, meaning_of};
use super::values;
use crate::error::{ReadError, shown};
use crate::sheet::heading::{self, Unit};
use crate::sheet::{Dialect, Layout, Role, number};

const SIMULATOR: &str = "submit=dt id=job_id runtime=wall_time limit_minutes=wall_limit tasks=n_tasks user=user account=account partition=partition";

/// The MIT Supercloud data set is Slurm's job table with a `job_type`. Its `tres-mapping.txt` lists two GPU models.
const SUPERCLOUD: &str = "id_job time_submit kill_requid nodelist tres_alloc job_type";
const SUPERCLOUD_GPUS: [u64; 2] = [1001, 1002];
/// Among the named columns, `gpu_tres=1001+1002` says which TRES IDs are GPUs.
pub(super) const GPU_TRES: &str = "gpu_tres";

/// What an amount is meant for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scope {
    /// Each node; each task where there are no nodes; else the job.
    Part,
    Task,
    Job,
}

/// The columns of a table.
#[derive(Clone, Debug)]
pub(super) struct Columns<'l> {
    layout: &'l Layout,
    places: [Option<usize>; MEANINGS.len()],
    /// Meanings whose column the user has named.
    named: Vec<Meaning>,
    /// Columns with a usual name that don't count, as `MEANING=COLUMN`.
    passed_over: Vec<String>,
    /// Those among them that are a start and an end.
    unused_times: [Option<usize>; 2],
    /// The numbers under which a TRES list counts GPUs.
    pub(super) gpu_ids: Vec<u64>,
    /// Whether a column is called `profile` but holds something else.
    has_foreign_profiles: bool,
    /// Of CPUs, GPUs and memory.
    pub(super) scopes: [Scope; 3],
    /// The job table of Slurm's database: limits are minutes, and states are numbers.
    pub(super) is_slurm_database: bool,
}

const AMOUNTS: [Meaning; 3] = [Meaning::Cpus, Meaning::Gpus, Meaning::MemoryMib];

/// The meaning and the column of `MEANING=COLUMN`.
pub(super) fn pair(item: &str) -> (&str, &str) {
    let (meaning, column) = item.split_once('=').unwrap_or((item, item));
    (meaning.trim(), column.trim())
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
            passed_over: Vec::new(),
            unused_times: [None; 2],
            gpu_ids: if has_all(&layout.names, SUPERCLOUD) { SUPERCLOUD_GPUS.into() } else { Vec::new() },
            has_foreign_profiles: false,
            scopes: [Scope::Part; 3],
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
        columns.scopes = AMOUNTS.map(|meaning| columns.scope(meaning));
        Ok(columns)
    }

    /// `nodes=` says that no column means that.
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

    /// Finds by their names the columns that weren't named.
    fn find(&mut self) {
        if names::is_simulators(&self.layout.names) {
            return self.take_known(SIMULATOR);
        }
        if self.is_slurm_database {
            self.take_known("limit_minutes=timelimit");
        }
        let mut found = Vec::new();
        for (place, name) in self.layout.names.iter().enumerate() {
            let Some((meaning, fit)) = meaning_of(name) else { continue };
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
        found.sort_by_key(|&(is_implausible, fit, place, _)| (is_implausible, fit, place));
        for (_, fit, place, meaning) in found {
            let is_usual = matches!(fit, Fit::Usual(_));
            let has_cpus = self.has(Meaning::Cpus) || self.has(Meaning::Procs);
            if !self.is_open(meaning, place)
                || is_usual && has_cpus && matches!(meaning, Meaning::Cpus | Meaning::Procs)
            {
                continue;
            }
            // A table in the standard names keeps its meaning, unless that would lose resources.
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

    /// A bare `cpu` or `gpu` may as well be a load or a model.
    fn adds_resources(&self, meaning: Meaning, place: usize) -> bool {
        (meaning == Meaning::Procs || AMOUNTS.contains(&meaning))
            && !heading::is_among(&heading::key(self.layout.name(place)), "cpu gpu")
    }

    /// Whether it is a bare `gpu` whose only numbers are like 3090.
    fn has_gpu_models(&self, place: usize) -> bool {
        let numbers = self.layout.values(place).filter_map(number::any).filter(|number| *number > 0.0);
        heading::key(self.layout.name(place)) == "gpu"
            && numbers.reduce(f64::min).is_some_and(|least| least >= 1000.0)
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

    /// Whether the column and the meaning are still free, and nothing that the user named says the same.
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
            Meaning::MemoryMib => unit != Unit::None || number::memory(text).is_some(),
            Meaning::Partition => key != "queue" || number::any(text).is_none(),
            Meaning::Profile => resembles_profile(text),
            Meaning::Segment => values::count(text).is_some(),
            Meaning::Switches => values::switches(text).is_some(),
            Meaning::Gpus if text.starts_with("gpu:") => true,
            Meaning::Start | Meaning::End => text.len() > 1 || key.len() <= 5 || key.contains("time"),
            _ if meaning.role() == Role::Count => {
                number::readings(text).into_iter().flatten().any(number::is_whole)
            }
            _ => true,
        };
        self.layout.values(place).next().is_none() || self.layout.values(place).any(fits)
    }

    fn scope(&self, meaning: Meaning) -> Scope {
        let is_usual = |meaning| matches!(meaning_of(self.column_name(meaning)), Some((_, Fit::Usual(_))));
        let is_named = |meaning| self.named.contains(&meaning);
        let parts = if self.has(Meaning::Nodes) { Meaning::Nodes } else { Meaning::Tasks };
        let key = heading::parse(self.column_name(meaning)).0;
        match meaning {
            _ if key.contains("pertask") => Scope::Task,
            _ if key.contains("pernode") || key == "ppn" => Scope::Part,
            _ if self.has(Meaning::Procs) && self.column_name(meaning) != meaning.name() => Scope::Job,
            _ if is_named(meaning) && is_named(parts) => Scope::Part,
            _ if is_usual(meaning) || !is_named(parts) && (is_usual(parts) || is_named(meaning)) => {
                Scope::Job
            }
            _ => Scope::Part,
        }
    }

    /// The name of a column that means something and is there twice.
    fn repeated(&self) -> Option<&str> {
        Meaning::all().filter(|&meaning| self.has(meaning)).find_map(|meaning| {
            let (name, is_named) = (self.column_name(meaning), self.named.contains(&meaning));
            let is_same = |other: &&String| *other == name || !is_named && other.eq_ignore_ascii_case(name);
            (self.layout.names.iter().filter(is_same).count() > 1).then_some(name)
        })
    }

    pub(super) fn has(&self, meaning: Meaning) -> bool {
        self.place(meaning).is_some()
    }

    /// Where the column with this meaning stands.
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

    /// Tables that [`write`](crate::write) made are in seconds.
    pub(super) fn dialect(&self) -> Dialect {
        let is_own = has_all(&self.layout.names, "job_id submit nodes tasks qos_factor wait");
        let is_standard = |meaning| {
            self.has(meaning) && self.named.contains(&meaning)
                || matches!(meaning_of(self.column_name(meaning)), Some((_, Fit::Standard(_))))
        };
        if is_own {
            Dialect::Seconds
        } else if is_standard(Meaning::Runtime) && names::missing(&is_standard).is_none() {
            Dialect::Standard
        } else {
            Dialect::Any
        }
    }

    /// Columns that mean nothing, with their places.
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

    /// What the columns were taken for, where their names don't say it.
    pub(super) fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        let is_found = |meaning: &Meaning| {
            self.has(*meaning)
                && !self.named.contains(meaning)
                && self.column_name(*meaning) != meaning.name()
        };
        let pair = |meaning: Meaning| format!("{}={}", meaning.name(), shown(self.column_name(meaning)));
        let pairs: Vec<String> = Meaning::all().filter(is_found).map(pair).collect();
        if !pairs.is_empty() {
            notes.push(format!(
                "Columns matched by name: {}. To choose others, rename them in the file, or use --columns on the command line.",
                pairs.join(",")
            ));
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
                "To use more columns, rename each to the name before its equals sign, or on the command line, pass --columns {}.",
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
        for (meaning, scope) in AMOUNTS.into_iter().zip(self.scopes) {
            let name = shown(self.column_name(meaning));
            let is_clear = name.is_empty() || name == "ppn" || heading::parse(&name).0.contains("per");
            if self.has(Meaning::Nodes) && self.dialect() != Dialect::Seconds && !is_clear {
                let (of, other) = if scope == Scope::Job {
                    ("for the whole job", "_per_node")
                } else {
                    ("per node", "_total")
                };
                let (amount, unit) = if meaning == Meaning::MemoryMib {
                    ("memory", " and include the unit")
                } else {
                    (meaning.name(), "")
                };
                notes.push(format!(
                    "The column {name} is read as the amount {of}; to change that, rename it to {amount}{other}{unit}."
                ));
            }
        }
        notes
    }
}
