//! Alibaba's `pai_task_table.csv` (2020) and `job_info_df.csv` (spot GPUs, 2026). Both give amounts per worker.

use switchyard_model::{Resources, Shape, SimDuration, SimTime};
use switchyard_text::Source;
use switchyard_text::error::{ReadError, wrong_field};
use switchyard_text::sheet::Split;
use switchyard_workload::{SkipReason, Status};

use super::{Entry, Jobs, Outcome};
use crate::table::FRACTIONS;

/// The column names of the PAI task table, whose published file has no header.
const PAI_COLUMNS: [&str; 10] = [
    "job_name",
    "task_name",
    "inst_num",
    "status",
    "start_time",
    "end_time",
    "plan_cpu",
    "plan_mem",
    "plan_gpu",
    "gpu_type",
];
const PAI_STATES: [&str; 4] = ["Terminated", "Failed", "Running", "Waiting"];
const SPOT_COLUMNS: [&str; 5] = ["cpu_request", "gpu_request", "worker_num", "submit_time", "duration"];

pub(super) struct Layout {
    is_pai: bool,
    has_header: bool,
    separator: char,
    names: Vec<String>,
}

fn cells(line: &str, separator: char) -> Vec<&str> {
    line.split(separator).map(|cell| cell.trim().trim_matches('"')).collect()
}

impl Layout {
    pub(super) fn of(head: &str) -> Option<Layout> {
        let first = head.lines().find(|line| !line.trim().is_empty())?;
        let Split::At(separator) = Split::of_header(first)? else { return None };
        let separator = char::from(separator);
        let found = cells(first, separator);
        let has = |names: &[&str]| {
            names.iter().all(|name| found.iter().any(|cell| cell.eq_ignore_ascii_case(name)))
        };
        let is_pai_row = found.len() == PAI_COLUMNS.len()
            && PAI_STATES.contains(&found[3])
            && found[2].parse::<f64>().is_ok();
        let (is_pai, names) = match () {
            () if is_pai_row => (true, &PAI_COLUMNS[..]),
            () if has(&PAI_COLUMNS[2..9]) => (true, &found[..]),
            () if has(&SPOT_COLUMNS) => (false, &found[..]),
            () => return None,
        };
        let names = names.iter().map(|name| name.to_ascii_lowercase()).collect();
        Some(Layout { is_pai, has_header: !is_pai_row, separator, names })
    }
}

pub(super) fn read(source: &mut Source<'_>, layout: &Layout, jobs: &mut Jobs<'_>) -> Result<(), ReadError> {
    let mut is_header = layout.has_header;
    while let Some((line, text)) = source.next_line()? {
        let cells = cells(text, layout.separator);
        if cells.iter().all(|cell| cell.is_empty()) || std::mem::take(&mut is_header) {
            continue;
        }
        let row = Row { file: jobs.file, line, layout, cells };
        let outcome = match () {
            () if row.cells.len() < layout.names.len() => {
                Err(row.wrong(row.cells.len(), "a value in every column"))
            }
            () if layout.is_pai => row.pai_task(jobs),
            () => row.spot_job(jobs),
        };
        jobs.add(line, outcome)?;
    }
    let note = if layout.is_pai {
        "Read as Alibaba PAI's task table: each PAI task becomes a job, and its instances become the job's tasks. The table has no submit \
         times, so each job's start time is used as its submit time."
    } else {
        "Read as Alibaba's spot GPU trace: CPUs and GPUs are per worker, the organization is the user and account, and \
         job_type is the QOS."
    };
    jobs.report.notes.push(note.to_owned());
    Ok(())
}

struct Row<'a> {
    file: &'a str,
    line: u64,
    layout: &'a Layout,
    cells: Vec<&'a str>,
}

impl Row<'_> {
    fn place(&self, name: &str) -> Option<usize> {
        self.layout.names.iter().position(|own| own == name)
    }

    fn text(&self, name: &str) -> &str {
        self.place(name).and_then(|place| self.cells.get(place)).copied().unwrap_or_default()
    }

    fn wrong(&self, place: usize, expected: &'static str) -> ReadError {
        let name = self.layout.names.get(place).map_or("", String::as_str);
        let found = self.cells.get(place).copied().unwrap_or_default();
        wrong_field(self.file, self.line, place + 1, name, expected, found)
    }

    fn number(&self, name: &str) -> Result<Option<f64>, ReadError> {
        let text = self.text(name);
        // A cell can only have a comma if that isn't the separator, and then it is a decimal comma.
        match text.replace(',', ".").parse::<f64>() {
            _ if text.is_empty() => Ok(None),
            Ok(number) if (0.0..4e9).contains(&number) => Ok(Some(number)),
            _ => Err(self.wrong(self.place(name).unwrap_or(0), "a number from 0 to 4 billion")),
        }
    }

    fn moment(&self, name: &str) -> Result<Option<SimTime>, ReadError> {
        Ok(self.number(name)?.and_then(SimTime::from_secs_f64))
    }

    /// The whole CPUs or GPUs in a column that counts `per_unit` for each.
    fn whole(&self, name: &str, per_unit: f64, jobs: &mut Jobs<'_>) -> Result<u32, ReadError> {
        let amount = self.number(name)?.unwrap_or(0.0) / per_unit;
        if amount.ceil() > amount {
            jobs.notes.add(FRACTIONS, self.line, self.text(name));
        }
        Ok(amount.ceil() as u32)
    }

    fn pai_task(&self, jobs: &mut Jobs<'_>) -> Outcome {
        let (Some(start), Some(end)) = (self.moment("start_time")?, self.moment("end_time")?) else {
            return Ok(Err(SkipReason::NotEnded));
        };
        if end < start {
            return Ok(Err(SkipReason::NegativeRuntime));
        }
        let per_task = Resources {
            cpus: self.whole("plan_cpu", 100.0, jobs)?,
            gpus: self.whole("plan_gpu", 100.0, jobs)?,
            memory_mib: (self.number("plan_mem")?.unwrap_or(0.0) * 1024.0).ceil() as u64,
        };
        Ok(Ok(Entry {
            number: None,
            submit: start,
            start: None,
            runtime: end.since(start),
            wants_fewest_nodes: false,
            shape: Shape::Tasks { tasks: self.number("inst_num")?.unwrap_or(1.0) as u32, per_task },
            user: self.text("user").to_owned(),
            account: String::new(),
            qos: None,
            // `gpu_type` is what the task got, not what it asked for.
            gpu_model: None,
            status: match self.text("status") {
                "Terminated" => Status::Completed,
                "Failed" => Status::Failed,
                _ => Status::Unknown,
            },
        }))
    }

    fn spot_job(&self, jobs: &mut Jobs<'_>) -> Outcome {
        let Some(submit) = self.moment("submit_time")? else { return Ok(Err(SkipReason::NoSubmitTime)) };
        let Some(runtime) = self.number("duration")?.and_then(SimDuration::from_secs_f64) else {
            return Ok(Err(SkipReason::NoRuntime));
        };
        let (cpus, gpus) = (self.whole("cpu_request", 1.0, jobs)?, self.whole("gpu_request", 1.0, jobs)?);
        let named = |name| Some(self.text(name).to_owned()).filter(|text| !text.is_empty());
        Ok(Ok(Entry {
            number: self.text("job_name").parse().ok(),
            submit,
            start: None,
            runtime,
            wants_fewest_nodes: false,
            shape: Shape::Tasks {
                tasks: self.number("worker_num")?.unwrap_or(1.0) as u32,
                per_task: Resources { cpus, gpus, memory_mib: 0 },
            },
            user: self.text("organization").to_owned(),
            account: self.text("organization").to_owned(),
            qos: named("job_type"),
            gpu_model: named("gpu_model").filter(|_| gpus > 0),
            status: Status::Unknown,
        }))
    }
}
