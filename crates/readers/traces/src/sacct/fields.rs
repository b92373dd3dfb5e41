//! The times and resources in the fields of one row.

use switchyard_model::{Resources, Shape, SimDuration, SimTime};
use switchyard_text::sheet::duration;
use switchyard_workload::{ChangeKind, LEAST_LIMIT};

use super::UNLIMITED;
use super::columns::{Column, Columns};
use super::row::{Fault, Remarks, has_gpu};
use super::values::{self, Memory, Per, Tres};

/// A duration in a column of raw numbers, as a DataFrame may have it.
fn with_own_unit(text: &str) -> Option<SimDuration> {
    SimDuration::from_secs_f64(duration::unambiguous(text)?)
}

pub(super) struct Fields<'f, 'r> {
    pub(super) fields: &'f [&'r str],
    pub(super) columns: &'f Columns,
}

impl<'r> Fields<'_, 'r> {
    /// The text in `column`, or `None` if the dump doesn't have it.
    pub(super) fn text(&self, column: Column) -> Option<&'r str> {
        self.fields.get(self.columns.index(column)?).map(|field| field.trim_ascii())
    }

    pub(super) fn fault(&self, column: usize, expected: &'static str, found: &str) -> Fault {
        Fault { column, expected, found: found.to_owned() }
    }

    /// Parses `column` with `reader`. Returns `None` if the column is missing or empty.
    fn read<T>(
        &self,
        column: Column,
        expected: &'static str,
        reader: impl Fn(&str) -> Option<T>,
    ) -> Result<Option<T>, Fault> {
        let (Some(index), Some(text)) = (self.columns.index(column), self.text(column)) else {
            return Ok(None);
        };
        if text.is_empty() {
            return Ok(None);
        }
        reader(text).map(Some).ok_or_else(|| self.fault(index, expected, text))
    }

    pub(super) fn moment(&self, column: Column) -> Result<Option<SimTime>, Fault> {
        if self.text(column).is_none_or(values::is_no_time) {
            return Ok(None);
        }
        self.read(column, "a time like 2016-12-22T07:15:12", values::stamp)
    }

    fn count(&self, column: Column) -> Result<Option<u64>, Fault> {
        self.read(column, "a whole number below 2^32", values::count)
    }

    pub(super) fn runtime(&self) -> Result<Option<SimDuration>, Fault> {
        let raw = self.read(Column::ElapsedRaw, "a whole number below 2^32", |text| {
            values::count(text).map(SimDuration::from_secs).or_else(|| with_own_unit(text))
        })?;
        if raw.is_some() {
            return Ok(raw);
        }
        if matches!(self.text(Column::Elapsed), Some("INVALID" | "Unknown")) {
            return Ok(None);
        }
        let duration =
            |column| self.read(column, "a duration like 1-02:03:04", |text| values::duration(text, false));
        if let Some(elapsed) = duration(Column::Elapsed)? {
            return Ok(Some(elapsed));
        }
        let (Some(start), Some(end)) = (self.moment(Column::Start)?, self.moment(Column::End)?) else {
            return Ok(None);
        };
        let suspended = duration(Column::Suspended)?.unwrap_or(SimDuration::ZERO);
        Ok((start <= end).then(|| end.since(start + suspended)))
    }

    pub(super) fn ended_in_queue(
        &self,
        state: &str,
        start: Option<SimTime>,
        runtime: Option<SimDuration>,
    ) -> bool {
        let no_start = start.is_none() && self.columns.index(Column::Start).is_some();
        let no_nodes = self.text(Column::NodeList) == Some("None assigned");
        let no_time = runtime.is_none_or(SimDuration::is_zero);
        no_start || no_nodes || (state.starts_with("CANCELLED") && no_time)
    }

    pub(super) fn limit(&self, runtime: SimDuration, remarks: &mut Remarks) -> Result<SimDuration, Fault> {
        let column = if self.text(Column::Timelimit).is_some_and(|text| !text.is_empty()) {
            Column::Timelimit
        } else {
            Column::TimelimitRaw
        };
        match self.text(column) {
            Some("UNLIMITED") => {
                remarks.push(ChangeKind::Unlimited);
                return Ok(UNLIMITED);
            }
            None | Some("" | "Partition_Limit" | "Partition+" | "Partition_L+" | "INVALID" | "Unknown") => {
                remarks.push(ChangeKind::NoLimit);
                return Ok(runtime.max(LEAST_LIMIT));
            }
            Some(_) => {}
        }
        let limit = if column == Column::Timelimit {
            let expected = "a duration like 1-02:03:04, UNLIMITED or Partition_Limit";
            self.read(column, expected, |text| values::duration(text, false))?
        } else {
            self.read(column, "a number of minutes", |text| match text.parse() {
                Ok(minutes) => Some(SimDuration::from_secs(60).saturating_mul(minutes)),
                Err(_) => with_own_unit(text),
            })?
        };
        Ok(limit.unwrap_or(runtime).max(LEAST_LIMIT))
    }

    /// The job's node count and resources, or `None` if it has no CPUs.
    pub(super) fn shape(&self, remarks: &mut Remarks) -> Result<Option<Shape>, Fault> {
        let tres = |column| self.read(column, "resources like cpu=8,mem=4000M,node=1", values::tres);
        let allocated: Tres = tres(Column::AllocTres)?.unwrap_or_default();
        let requested: Tres = tres(Column::ReqTres)?.unwrap_or_default();
        let cpus = first_positive([
            self.count(Column::AllocCpus)?,
            self.count(Column::NCpus)?,
            allocated.cpus,
            self.count(Column::ReqCpus)?,
            requested.cpus,
        ]);
        // With K or M a count may be rounded.
        let is_exact = |column| self.text(column).is_some_and(|text| !text.ends_with(['K', 'M']));
        let nodes = first_positive([
            self.count(Column::AllocNodes)?.filter(|_| is_exact(Column::AllocNodes)),
            self.count(Column::NNodes)?.filter(|_| is_exact(Column::NNodes)),
            allocated.nodes,
            self.count(Column::AllocNodes)?,
            self.count(Column::NNodes)?,
            requested.nodes,
            self.count(Column::ReqNodes)?,
        ]);
        let Some(cpus) = cpus else { return Ok(None) };
        let nodes = nodes.unwrap_or_else(|| {
            remarks.push(ChangeKind::NodesUnknown);
            1
        });
        let gres = self.read(Column::AllocGres, "GPUs like gpu:2", |text| Some(values::gres_gpus(text)))?;
        // `--gres` counts are per node.
        let asked =
            self.text(Column::ReqGres).and_then(values::gres_gpus).map(|each| each.saturating_mul(nodes));
        let gpus = first_positive([allocated.gpus, requested.gpus, gres.flatten(), asked]).unwrap_or(0);
        let lists_other = |column| self.text(column).is_some_and(values::has_other_gres);
        if allocated.has_other_gres || requested.has_other_gres || lists_other(Column::ReqGres) {
            remarks.push(ChangeKind::OtherGres);
        }
        if cpus % nodes > 0 || gpus % nodes > 0 {
            remarks.push(ChangeKind::UnevenNodes);
        }
        // TRES amounts always cover the whole job, unlike a `ReqMem` without a suffix.
        let sure =
            allocated.memory_mib.or(requested.memory_mib.filter(|&mib| mib < values::PER_CPU_FLAG_MIB));
        let memory_mib = self.memory_per_node(sure, cpus.div_ceil(nodes), nodes, remarks)?;
        let number = |count: u64| u32::try_from(count).unwrap_or(u32::MAX);
        let per_node =
            Resources { cpus: number(cpus.div_ceil(nodes)), gpus: number(gpus.div_ceil(nodes)), memory_mib };
        Ok(Some(Shape::Nodes { nodes: number(nodes), per_node }))
    }

    /// The field that lists the acceptable GPU models. The request is preferred, because an allocation also
    /// names models that the job didn't ask for.
    pub(super) fn models(&self, remarks: &mut Remarks) -> &'r str {
        let find = |columns: [Column; 2], says: fn(&str) -> bool| {
            columns.into_iter().filter_map(|column| self.text(column)).find(|text| says(text))
        };
        find([Column::ReqTres, Column::ReqGres], has_gpu).unwrap_or_else(|| {
            let given =
                find([Column::AllocTres, Column::AllocGres], |text| values::gpu_models(text).count() > 0);
            given.inspect(|_| remarks.push(ChangeKind::GpuModelGiven)).unwrap_or("")
        })
    }

    /// The allocated memory, else what was requested in one of the three meanings that Slurm's releases give it.
    fn memory_per_node(
        &self,
        of_job: Option<u64>,
        cpus: u64,
        nodes: u64,
        remarks: &mut Remarks,
    ) -> Result<u64, Fault> {
        let expected = "an amount of memory like 4000M, 3000Mc or 48000Mn";
        let requested: Option<Memory> = self.read(Column::ReqMem, expected, values::memory)?;
        if requested.is_some_and(|memory| memory.had_flag) {
            remarks.push(ChangeKind::LeakedMemoryFlag);
        }
        let per_job = of_job.map(|mib| mib.div_ceil(nodes));
        let unclear = requested.is_some_and(|memory| memory.per == Per::Job && memory.mib > 0);
        if per_job.is_none() && unclear && (nodes > 1 || cpus > 1) {
            remarks.push(ChangeKind::MemoryOfJob);
        }
        Ok(per_job.unwrap_or_else(|| match requested {
            Some(Memory { mib, per: Per::Cpu, .. }) => mib.saturating_mul(cpus),
            Some(Memory { mib, per: Per::Node, .. }) => mib,
            Some(Memory { mib, per: Per::Job, .. }) => mib.div_ceil(nodes),
            None => 0,
        }))
    }

    /// The raw id, which is the job's own number; else the number that its id begins with.
    pub(super) fn number_of(&self, id: &str) -> Result<u64, Fault> {
        let raw = self.text(Column::JobIdRaw).filter(|raw| values::is_job_id(raw)).unwrap_or(id);
        let end = raw.find(|c: char| !c.is_ascii_digit()).unwrap_or(raw.len());
        let number = raw.get(..end).and_then(|digits| digits.parse().ok());
        number.ok_or_else(|| self.fault(self.columns.id_index(), "a job ID below 2^64", raw))
    }

    pub(super) fn tasks(&self, id: &str) -> Result<u64, Fault> {
        let expected = "an array range like 123_[1-5,9]";
        values::tasks(id).ok_or_else(|| self.fault(self.columns.id_index(), expected, id))
    }
}

fn first_positive<const N: usize>(counts: [Option<u64>; N]) -> Option<u64> {
    counts.into_iter().flatten().find(|&count| count > 0)
}
