//! Tables of jobs: a header, and one job in each row. Columns are found by their names, or named as `MEANING=COLUMN`.
//!
//! # Columns
//!
//! - Each field has standard names and common ones. If standard names cover the submit time, runtime and size,
//!   common names count only for processors, GPUs and memory. The report suggests the rest, including an ambiguous
//!   `cpu` or `gpu`.
//! - Next to a node count, an amount is per job if either name is a common one (`node_num,gpu_num`). So are `num_gpus`
//!   and `mem_gb` next to `procs`. `per_node`, `per_task` or `total` in a name overrides this.
//! - In a scheduler's export, `cpus` and `gpus` are totals too, unless their values rule that out. Such a table has a
//!   node list or an exit status, and doesn't use the standard names for both its submit time and runtime. Any other
//!   table is refused if its amounts could be either, and so is a `cpu` column that looks like CPU time.
//! - The report says when a runtime or wait contradicts the times by more than a minute. The column is used, unless the
//!   runtime is exactly the end minus the submit time: then it includes the wait, and the time from start to end
//!   replaces it.
//! - Rows can be in any order. Philly-style and slurm_sim_tools traces work. In k8s-gpu-scheduler-lab traces, the
//!   priority becomes a QOS, and the limit is the duration rounded up to a minute.
//!
//! # Units
//!
//! Numbers are seconds and MiB unless the column's name has a unit, as in `runtime_ms`, `limit (min)` or `mem_gb`, or
//! the table shows another one:
//!
//! - If a table has start and end times, as dates or Unix times, they determine the unit of its durations. This works
//!   even if those columns aren't otherwise used.
//! - If submit times are Unix milliseconds or finer, durations have the same unit if they are all whole seconds in it,
//!   and one would otherwise exceed 31 days. pandas writes JSON like this.
//! - If over a quarter of the jobs ran for more than twice their limits, the limits are read in the smallest unit in
//!   which 95% of the jobs fit. A table in the standard names is refused instead.
//! - A value with its own unit, such as `PT1H` or `01:00:00`, keeps it in any column.
//!
//! The report names each unit that it inferred. A column whose unit is in doubt is refused until you add the unit
//! to its name, as in `runtime (s)` or `runtime (h)`. That happens if runtimes look like `1:30` or don't fit
//! the table's times, or if values are implausible, such as a runtime over a year.
//!
//! # Implausible values
//!
//! | jobs | value |
//! |---|---|
//! | any | a runtime over a year, a wait over two years, or a submission over 25 years after the first |
//! | most | a time limit over two years, or over 31 days and 1,000 times the runtime; over 8 TiB of memory per node or task |
//! | most in a table | a runtime over two weeks (for at least three jobs, or for any if all runtimes are multiples of 1,000), or under a second in a trace of over ten minutes (under 32 seconds if it spans hours or has dates, and under 168 if it has dates, and either fractions or a span of days) |
//!
//! If the format or the column's name states the unit, the first two rows only get a warning.
//!
//! # Sizes, and Slurm's columns
//!
//! - Slurm's columns keep their meaning. `ReqGRES`, `GRES` and `TresPerNode` are per node, `AllocGRES` and
//!   `TresPerJob` are per job, and `16Gn` and `4Gc` are memory per node and per CPU. In `sacct` output without job
//!   IDs, a row without a user is skipped as a step.
//! - Slurm's database table (`id_job`, `time_submit`) has limits in minutes and numeric states. Its TRES lists have
//!   numeric IDs, and those of GPUs differ by site. Look them up with `sacctmgr show tres`, and pass them as
//!   `--columns gpu_tres=1001`. Several IDs, as in `1001+1002`, are added up, so name either `gres/gpu` or its
//!   models.
//! - A job with only a node count takes whole nodes. Any other job without a CPU count gets 1 CPU per node or task. If one of your Kueue, Volcano or KAI queues has quota
//!   for GPUs but none for CPUs, the GPU jobs request no CPUs instead.
//! - Without `nodes` or `tasks`, a job's GPUs go on the fewest nodes of its partition that hold them. Each node
//!   gets the same share, so 20 GPUs on three nodes become 21, with a note. `convert` writes such a job as one task
//!   per GPU, and sets the column `fewest_nodes` to `true`. To let a job use any free GPUs, give it `tasks`.

mod columns;
mod job;
mod names;
mod pbs;
mod scope;
mod size;
mod slurm;
mod textbook;
mod values;

use std::collections::BTreeMap;

use columns::Columns;
use job::{JobReader, TableRow};
use names::Meaning;
use switchyard_format::shown;
use switchyard_model::{Profile, ProfileError};
use switchyard_text::error::ReadError;
use switchyard_text::sheet::{Cells, Layout, Sheet, Split};
use switchyard_text::{Source, admit_one};
use switchyard_workload::{ChangeKind, Names, Place, Report, Row, Unmodelled, Workload};

use crate::assemble::{assemble_with, number_above_all, skip_if_damaged};
use crate::input_rows::Keeper;
use crate::plausible::{Oddity, Quantity};
use crate::{ReadOptions, plausible};

pub(crate) use names::{is_outcome, is_standard, recognises, resembles};

/// The note for a request like 0.25 GPUs.
pub(crate) const FRACTIONS: &str = "fractional GPUs and CPUs are rounded up to whole ones";

pub(crate) fn read(
    source: &mut Source<'_>,
    options: &ReadOptions,
    keep: crate::Keep,
    report: &mut Report,
) -> Result<Workload, ReadError> {
    let file = source.file().to_owned();
    let layout = layout(&file, source.head(), options)?;
    let columns = Columns::of(&file, &layout, options.columns.as_deref().unwrap_or_default())?;
    report.notes.extend(columns.notes());
    let roles = columns.roles();
    let names: Vec<&str> = layout.names.iter().map(String::as_str).collect();
    let unused: Vec<usize> = columns.unused().map(|(place, _)| place).collect();
    let keeper = Keeper::new(keep, &names, columns.place(Meaning::Id), &unused);
    let mut sheet = Sheet::open(source, &layout, &roles, columns.dialect())?;
    let mut table = Table { filled: vec![0; roles.len()], keeper, ..Table::default() };
    table.reader.keeps_running = options.keep_running;
    let mut row = Cells::default();
    while sheet.next(&mut row)? {
        report.rows += 1;
        let read = sheet.check(&row).and_then(|()| table.row(&file, &row, &columns, report));
        read.or_else(|error| skip_if_damaged(report, error, options.skip_damaged))?;
    }
    let has_dates = sheet.has_dates() && !sheet.lacks_year();
    let mut submitted = columns.place(Meaning::Submit).into_iter().flat_map(|place| layout.values(place));
    let has_offset =
        |text: &str| text.split_once(':').is_some_and(|(_, time)| time.contains(['+', '-', 'Z']));
    if has_dates && !submitted.all(has_offset) {
        report.notes.push("The times have no time zone and are read as UTC.".to_owned());
    }
    let is_recorded = sheet.has_dates();
    let without_unit = sheet.columns_without_unit().to_vec();
    report.notes.extend(sheet.finish());
    let workload = table.finish(&file, &columns, has_dates, report);
    let unlikely = plausible::unlikely_runtimes(&workload, is_recorded).filter(|_| !columns.is_textbook);
    for Oddity { quantity, finding, units } in plausible::impossible(&workload).into_iter().chain(unlikely) {
        let meaning = match quantity {
            Quantity::Submit => Meaning::Submit,
            Quantity::Runtime => Meaning::Runtime,
            Quantity::Limit => Meaning::Limit,
            Quantity::Wait => Meaning::Wait,
            Quantity::Memory => Meaning::MemoryMib,
        };
        if columns.place(meaning).is_some_and(|place| without_unit.contains(&place)) {
            let why = format!(
                "has no unit, and in {}, {finding}",
                if units[0] == "s" { "seconds" } else { units[0] }
            );
            return Err(ReadError::two_units(&file, columns.column_name(meaning), &why, units));
        }
    }
    Ok(workload)
}

/// What was expected of an invalid profile, and the part of its text that is at fault.
pub(crate) fn profile_problem(error: &ProfileError, text: &str) -> (&'static str, String) {
    match error {
        ProfileError::Value { key, value, expected } => (expected, format!("{key}={value}")),
        ProfileError::Parameter { key, .. } => (
            "a parameter of this profile (compute or gradients; for tensor-parallel and mixture-of-experts, also \
             group, count, or bytes)",
            key.clone(),
        ),
        ProfileError::Repeated(key) => ("each parameter at most once", key.clone()),
        _ => ("data-parallel, tensor-parallel, mixture-of-experts, or none", text.to_owned()),
    }
}

/// Finds the best header. Missing columns are reported later.
fn layout(file: &str, head: &str, options: &ReadOptions) -> Result<Layout, ReadError> {
    let separator = match options.delimiter.as_deref() {
        Some(text) if text.len() != 1 => {
            let problem = "the delimiter must be a single character".to_owned();
            return Err(ReadError::ColumnMeaning { file: file.to_owned(), found: shown(text), problem });
        }
        text => text.and_then(|text| text.bytes().next()),
    };
    let pairs = || {
        options
            .columns
            .iter()
            .flatten()
            .filter(|item| columns::constant(item).is_none())
            .map(|item| columns::pair(item))
    };
    let named = || {
        pairs().filter(|&(field, name)| field != columns::GPU_TRES && !name.is_empty()).map(|(_, name)| name)
    };
    let has_named = |names: &[String]| {
        named().next().is_some()
            && named().all(|wanted| names.iter().any(|name| columns::is_called(name, wanted)))
    };
    let find = |wanted: &dyn Fn(&[String]) -> bool| Layout::find(head, separator, wanted);
    let found = find(&has_named)
        .or_else(|| find(&recognises))
        .or_else(|| find(&resembles))
        .or_else(|| find(&|_| true));
    Ok(found.unwrap_or_else(|| Layout::new(head, 0, 1, Split::Blanks, Vec::new())))
}

#[derive(Default)]
struct Table {
    rows: Vec<Row>,
    names: Names,
    reader: JobReader,
    keeper: Keeper,
    /// Rows whose job has a name instead of a number.
    unnumbered: Vec<usize>,
    filled: Vec<u64>,
    /// The jobs' communication profiles, by line number.
    profiles: BTreeMap<u64, Profile>,
}

impl Table {
    fn row(
        &mut self,
        file: &str,
        fields: &Cells,
        columns: &Columns<'_>,
        report: &mut Report,
    ) -> Result<(), ReadError> {
        let line = fields.line;
        for (count, field) in self.filled.iter_mut().zip(fields.iter()) {
            *count += u64::from(!field.is_empty());
        }
        let row = TableRow { file, line, fields, columns };
        match self.reader.job(&row, &mut self.names, report)? {
            Err(reason) => {
                report.skipped.add_many(reason, 1, Place::Line(line), row.culprit(reason));
            }
            Ok((job, has_number)) => {
                admit_one(file, line, self.rows.len())?;
                if columns.has(Meaning::Profile) {
                    self.profiles.extend(row.profile()?.map(|profile| (line, profile)));
                }
                if !has_number {
                    self.unnumbered.push(self.rows.len());
                }
                self.keeper.look_at(columns.layout, fields, columns.place(Meaning::Submit));
                let priority = columns.place(Meaning::Priority).filter(|_| columns.is_textbook);
                let number = priority.and_then(|place| textbook::without_remark(fields.get(place)));
                if number.is_some() {
                    self.reader.notes.add(textbook::REMARK_NOTE, line, row.text(Meaning::Priority));
                }
                self.keeper.add(line, fields.position, |place| {
                    number.filter(|_| priority == Some(place)).unwrap_or_else(|| fields.as_written(place))
                });
                self.rows.push(job);
            }
        }
        Ok(())
    }

    fn finish(mut self, file: &str, columns: &Columns<'_>, has_dates: bool, report: &mut Report) -> Workload {
        number_above_all(&mut self.rows, self.unnumbered.iter().copied());
        for &index in self.unnumbered.iter().filter(|_| columns.has(Meaning::Id)) {
            report.changed.add(ChangeKind::IdNotANumber, self.rows[index].place);
        }
        let unused = columns.unused().filter_map(|(index, name)| Some((name, *self.filled.get(index)?)));
        let unused = unused.filter(|&(_, rows)| rows > 0);
        report.unmodelled = unused
            .map(|(field, rows)| Unmodelled {
                field: if field.is_empty() { "an unnamed column" } else { field }.to_owned(),
                rows,
            })
            .collect();
        report.notes.extend(self.reader.notes.sentences());
        let made_for = self.reader.fleet(&self.rows, file);
        let unix_start = has_dates.then_some(0);
        let workload = assemble_with(file, self.rows, &self.profiles, self.keeper, report);
        let declared_procs =
            (columns.is_textbook && columns.constant(Meaning::Procs) == Some("1")).then_some(1);
        Workload { made_for, unix_start, declared_procs, ..workload }
    }
}
