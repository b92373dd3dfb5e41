//! What each kind of result shows.

use std::borrow::Cow;
use std::fmt;
use std::path::Path;
use std::sync::OnceLock;

use serde_json::Value;
use switchyard_engine::compare::{Keep, Runs};
use switchyard_engine::comparison::{self, Design};
use switchyard_engine::trial::Trial;
use switchyard_engine::what_if::{self, Answer};
use switchyard_format::{count, described, percent, span};
use switchyard_inputs::Session;
use switchyard_inputs::input_file::with_base_names;
use switchyard_inputs::pool::Pool;
use switchyard_model::{ColumnValue, Job, Names, Resources, SimTime};
use switchyard_report::brief::{self, Brief, Headings};
use switchyard_report::notebook::{Plots, Side};
use switchyard_report::report;
use switchyard_scheduler::metrics::{Curves, Series};
use switchyard_sim::Sample;
use switchyard_workload::Workload;

use super::sealed::Parts;
use crate::table::text;
use crate::{Cluster, Comparison, Error, Forecast, Jobs, Replay, Simulation, Table, WhatIf};

/// How many rows of a long table are shown.
const FIRST_ROWS: usize = 8;
/// Neither a chart nor a link has room for the names of more jobs.
const MOST_NAMED: usize = 5_000;

/// A call with its settings, for a report to say how to reproduce it.
pub(crate) fn call(name: &str, simulation: &Simulation, changes: &[String]) -> report::Source {
    let is_table = |key: &str, value: &Value| key == "trace" && (value.is_object() || value[0].is_object());
    let changes = (!changes.is_empty()).then(|| ("changes".to_owned(), Value::from(changes)));
    let (mut settings, mut paths) = (Vec::new(), Vec::new());
    for (key, value) in simulation.settings.iter().chain(&changes) {
        let shown = if is_table(key, value) {
            "<table>".to_owned()
        } else {
            without_directories(value, &simulation.session, &mut paths).to_string()
        };
        settings.push(format!("{key}={shown}"));
    }
    settings.extend(simulation.schedulers.iter().map(|own| format!("scheduler=<{}>", own.name)));
    report::Source { command: format!("switchyard.{name}({})", settings.join(", ")), paths }
}

/// A setting with the base names of its files, whose paths are added to `paths`.
fn without_directories(value: &Value, session: &Session, paths: &mut Vec<String>) -> Value {
    match value {
        Value::String(text) => {
            // A path can be part of a value, as in a service's `demand=FILE`.
            let candidates = text.split(['=', ',']).chain([&**text]);
            paths.extend(candidates.filter(|path| session.is_file(Path::new(path))).map(str::to_owned));
            with_base_names(text, paths).into()
        }
        Value::Array(items) => items.iter().map(|item| without_directories(item, session, paths)).collect(),
        Value::Object(items) => {
            items.iter().map(|(key, item)| (key.clone(), without_directories(item, session, paths))).collect()
        }
        other => other.clone(),
    }
}

/// What to call the jobs: their names in a dump, or else their IDs in the input table.
pub(crate) fn job_names(names: &Names, workload: &Workload) -> Names {
    let table = &workload.input_table;
    if names.jobs().next().is_some() || table.id_column().is_none() || workload.jobs.len() > MOST_NAMED {
        return names.clone();
    }
    let name = |job: &Job| match table.id(job.spec.id) {
        ColumnValue::Text(id) => Some((job.spec.id, id.into())),
        ColumnValue::Integer(id) => Some((job.spec.id, id.to_string().into())),
        _ => None,
    };
    Names::new(workload.jobs.iter().filter_map(name), None)
}

impl Parts for Replay {
    fn brief(&self) -> Brief {
        let brief = brief::replay(&self.single, &self.trial, self.recorded.as_ref());
        Brief { cautions: self.notes().to_vec(), ..brief }
    }

    fn plots(&self) -> Result<Plots<'_>, Error> {
        let (single, replayed) = (&self.single, &self.replayed);
        let side = Side {
            name: self.policy().to_owned(),
            curves: Cow::Borrowed(
                self.curves.get_or_init(|| replayed.curves(&single.instance.workload.jobs)),
            ),
            capacity: single.run.fleet.capacity(),
            schedule: Some([&replayed.run, replayed.occupancy()]),
        };
        Ok(Plots {
            sides: vec![side],
            origin: single.instance.workload.origin,
            fleet: Some(&single.run.fleet),
            names: job_names(&single.names, &single.instance.workload),
            ..Plots::default()
        })
    }

    fn page(&self) -> Result<String, Error> {
        let results = (&self.single, &self.trial, self.recorded.as_ref());
        Ok(report::replay_page(results, self.notes(), super::without_repeats, self.plots()?, &self.call))
    }
}

/// What a [`Comparison`] keeps to show itself.
pub(crate) struct ComparedRuns {
    pub(crate) runs: Runs,
    pub(crate) names: Names,
    pub(crate) call: report::Source,
    pub(crate) with_curves: OnceLock<Vec<Vec<Trial>>>,
}

impl ComparedRuns {
    /// Curves can take almost as long as the replay, so they are left until something is drawn.
    pub(crate) const KEEP: Keep = Keep { curves: false, metrics: false, replays: true };

    fn trials_with_curves(&self) -> &[Vec<Trial>] {
        self.with_curves.get_or_init(|| {
            let mut trials = self.runs.trials.clone();
            for trial in trials.iter_mut().flatten() {
                trial.curves =
                    trial.replay.as_deref().map(|(workload, replayed)| replayed.curves(&workload.jobs));
            }
            trials
        })
    }

    fn comparison<'a>(&'a self, trials: &'a [Vec<Trial>]) -> comparison::Comparison<'a> {
        let Runs { design, recorded, .. } = &self.runs;
        comparison::Comparison { recorded: recorded.as_ref(), ..comparison::Comparison::new(design, trials) }
    }
}

impl fmt::Debug for ComparedRuns {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.call.command)
    }
}

fn first_workload(design: &Design) -> Option<String> {
    design.replicates.first().filter(|_| design.replicates.len() > 1).map(ToString::to_string)
}

fn first_curves(trials: &[Trial]) -> Cow<'_, Curves> {
    trials.first().and_then(|trial| trial.curves.as_ref()).map(Cow::Borrowed).unwrap_or_default()
}

impl Parts for Comparison {
    fn brief(&self) -> Brief {
        Brief {
            cautions: self.notes.clone(),
            ..brief::comparison(&self.kept.comparison(&self.kept.runs.trials))
        }
    }

    fn plots(&self) -> Result<Plots<'_>, Error> {
        let (design, trials) = (&self.kept.runs.design, self.kept.trials_with_curves());
        let first = |index: usize| trials.get(index)?.first()?.replay.as_deref();
        let side = |index: usize| Side {
            name: design.policies[index].name.to_string(),
            curves: first_curves(&trials[index]),
            capacity: design.fleet.capacity(),
            schedule: first(index).map(|(_, replayed)| [&replayed.run, replayed.occupancy()]),
        };
        Ok(Plots {
            sides: (0..trials.len()).map(side).collect(),
            workload: first_workload(design),
            origin: first(0).map_or(SimTime::ZERO, |(workload, _)| workload.origin),
            fleet: Some(&design.fleet),
            names: first(0).map(|(workload, _)| job_names(&self.kept.names, workload)).unwrap_or_default(),
            ..Plots::default()
        })
    }

    fn page(&self) -> Result<String, Error> {
        Ok(report::page(&self.kept.comparison(self.kept.trials_with_curves()), &self.kept.call))
    }
}

type BothSides = Option<(Design, Vec<Vec<Trial>>)>;

/// What a [`WhatIf`] keeps to show itself.
pub(crate) struct AskedRuns {
    pub(crate) asked: what_if::WhatIf,
    pub(crate) answer: Answer,
    pub(crate) pool: Pool,
    pub(crate) call: report::Source,
    pub(crate) sides: OnceLock<BothSides>,
}

impl AskedRuns {
    /// The first workload on both sides, unless a search found nothing.
    fn sides(&self) -> Result<&BothSides, Error> {
        if let Some(sides) = self.sides.get() {
            return Ok(sides);
        }
        let keep = Keep { curves: true, ..Keep::default() };
        let sides =
            self.asked.comparison(&self.answer, keep, &mut |count, task| self.pool.run(count, task))?;
        Ok(self.sides.get_or_init(|| sides))
    }
}

impl fmt::Debug for AskedRuns {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.call.command)
    }
}

impl Parts for WhatIf {
    fn brief(&self) -> Brief {
        Brief { cautions: self.notes.clone(), ..brief::what_if(&self.kept.answer) }
    }

    fn plots(&self) -> Result<Plots<'_>, Error> {
        let AskedRuns { asked, answer, .. } = &*self.kept;
        let mut plots = Plots { search: answer.curve.as_ref(), ..Plots::default() };
        let clusters = asked.study.sides(&asked.question, answer);
        if let Some(((design, trials), clusters)) = self.kept.sides()?.as_ref().zip(clusters) {
            for ((name, trials), cluster) in answer.titles().into_iter().zip(trials).zip(clusters) {
                let capacity = cluster.build()?.capacity();
                plots.sides.push(Side { name, curves: first_curves(trials), capacity, schedule: None });
            }
            plots.workload = first_workload(design).map(|_| "first run".to_owned());
            plots.origin = design.trace.as_ref().map_or(SimTime::ZERO, |trace| trace.origin);
        }
        Ok(plots)
    }

    fn page(&self) -> Result<String, Error> {
        let sides = self.kept.sides()?.as_ref();
        let comparison = sides.map(|(design, trials)| comparison::Comparison::new(design, trials));
        let AskedRuns { asked, answer, call, .. } = &*self.kept;
        Ok(report::what_if_page(&asked.anonymized(answer)?, comparison.as_ref(), call))
    }
}

impl Parts for Cluster {
    fn brief(&self) -> Brief {
        let (world, state) = (&self.world, self.state());
        let sentence = format!(
            "After {} under {}, {} running, {} pending and {} finished.",
            span(world.now().since(SimTime::ZERO)),
            state.policy,
            count(state.running, "job") + if state.running == 1 { " is" } else { " are" },
            state.pending,
            state.finished,
        );
        let rows = [
            ("Utilization", percent(world.busy_units().into(), world.units().into())),
            ("Mean wait per start", world.mean_wait_per_start().map_or_else(|| "none yet".to_owned(), span)),
            ("Backfilled", state.backfilled.to_string()),
            ("Requeued", state.requeued.to_string()),
            ("Leader", state.leader.unwrap_or_else(|| "none".to_owned())),
            ("Digest", state.digest),
        ];
        Brief {
            above: [vec![sentence], state.violations].concat(),
            rows: rows.map(|(label, value)| vec![label.to_owned(), value]).into(),
            below: vec![format!("A live cluster of {}.", described(world.fleet()))],
            cautions: self.notes().to_vec(),
            ..Brief::default()
        }
    }

    fn plots(&self) -> Result<Plots<'_>, Error> {
        let world = &self.world;
        let samples: Vec<Sample> = world.samples().iter().copied().chain([world.figures()]).collect();
        let series = |value: fn(&Sample) -> u32| {
            let mut last = 0;
            let change = |sample: &Sample| {
                let now = i64::from(value(sample));
                (sample.at, now - std::mem::replace(&mut last, now))
            };
            Series::of_changes(samples.iter().map(change).collect())
        };
        let (pending, running) = (series(|sample| sample.pending), series(|sample| sample.running));
        let mut curves = Curves { pending, running, ..Curves::default() };
        // The samples only have the main resource.
        let mut capacity = Resources::default();
        if world.fleet().has_gpus() {
            (curves.gpus, capacity.gpus) = (series(|sample| sample.busy), world.units());
        } else {
            (curves.cpus, capacity.cpus) = (series(|sample| sample.busy), world.units());
        }
        let name = world.policy().name.to_string();
        let sides = vec![Side { name, curves: Cow::Owned(curves), capacity, schedule: None }];
        Ok(Plots { sides, now: Some(world.now()), ..Plots::default() })
    }
}

/// The first rows of those of the `columns` that have any values.
fn first_rows(sentence: String, table: &Table, columns: &[&str], notes: &[String]) -> Brief {
    let shown = table.len().min(FIRST_ROWS);
    let columns = columns.iter().filter_map(|name| Some((*name, &table.column(name)?[..shown])));
    let columns: Vec<_> = columns.filter(|(_, values)| !values.iter().all(Value::is_null)).collect();
    let mut rows = vec![columns.iter().map(|(name, _)| (*name).to_owned()).collect()];
    rows.extend((0..shown).map(|row| columns.iter().map(|(_, values)| text(&values[row])).collect()));
    Brief {
        above: vec![sentence],
        rows,
        headings: Headings::Columns,
        below: Vec::from_iter((table.len() > shown).then(|| format!("These are the first {shown} rows."))),
        cautions: notes.to_vec(),
    }
}

impl Parts for Jobs {
    fn brief(&self) -> Brief {
        let sentence = format!("{}, with times in seconds.", count(self.table.len() as u64, "job"));
        let columns = ["job_id", "submit", "runtime", "limit", "nodes", "cpus", "gpus", "user", "account"];
        first_rows(sentence, &self.table, &columns, &self.notes)
    }
}

impl Parts for Forecast {
    fn brief(&self) -> Brief {
        let sentence = format!("The likely start times of {}.", count(self.jobs.len() as u64, "pending job"));
        first_rows(sentence, &self.jobs, &["job_id", "user", "about", "reason"], &self.notes)
    }
}
