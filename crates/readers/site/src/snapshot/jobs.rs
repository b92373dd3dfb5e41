//! Makes the jobs of a run from the rows of the queue: their times, limits and terms on this cluster.

use std::sync::Arc;

use switchyard_format::shown;
use switchyard_model::{JobId, JobSpec, Partition, PerMille, Placement, Shape, SimDuration, Site};

use super::assumptions::Assumptions;
use super::clock::Clock;
use super::dependencies::Planned;
use super::gaps::{Affects, GapKind};
use super::gres::Ledger;
use super::input::Input;
use super::nodes::Nodes;
use super::options::{self, Options};
use super::queue::{Entry, Row, State};
use super::reason_codes::ReasonKind;
use super::request::{CPUS, GPUS, MEMORY, amounts, resources};
use super::running::UNACCOUNTED;
use super::values::{DAY, UNLIMITED, YEAR};
use super::waiting::{Choice, Offers, Pools};
use super::{Result, cautions};

/// The seconds that an overdue job keeps running. Slurm looks for jobs past their limit every 30 s, and then waits `KillWait`.
const OVERDUE: u64 = 60;

pub(super) struct Planner<'a> {
    pub(super) input: &'a Input,
    pub(super) clock: Clock,
    pub(super) site: &'a Site,
    pub(super) nodes: &'a mut Nodes,
    pub(super) pools: Pools<'a>,
    pub(super) offers: Offers,
    pub(super) options: Options<'a>,
    pub(super) gres: Ledger,
    pub(super) assumptions: &'a mut Assumptions,
}

fn secs(length: Option<SimDuration>) -> Option<u64> {
    length.map(|length| length.as_micros() / 1_000_000)
}

/// A job's shape from its mean share per node, rounded down so that it would fit its nodes again.
fn shape_of(placement: &Placement) -> Shape {
    let nodes = placement.0.len().max(1) as u64;
    Shape::Nodes {
        nodes: nodes as u32,
        per_node: resources(amounts(&placement.total()).map(|total| total / nodes)),
    }
}

fn holds(partition: &Partition, placement: &Placement) -> bool {
    partition.nodes.as_ref().is_none_or(|all| placement.nodes().all(|node| all.binary_search(&node).is_ok()))
}

impl Planner<'_> {
    fn spec(&mut self, row: &Row<'_>) -> Result<JobSpec> {
        let mut spec = row.spec(self.assumptions);
        spec.submit = self.clock.simulated(self.clock.submit_and_start(row)?.0);
        if !row.record.has("SubmitTime") && !self.input.kubernetes {
            self.assumptions.say(cautions::NO_SUBMIT_TIMES);
        }
        if !row.record.has("Partition") && self.site.partitions.len() > 1 {
            self.assumptions.say("Job partitions aren't listed, so jobs can run in any partition");
        }
        if row.record.has("MinMemory") && !row.record.has("TRES") {
            self.assumptions.say(
                "MIN_MEMORY is read as memory per node, although squeue prints memory per CPU the same way",
            );
        }
        self.offers.fit(&mut spec, &row.label, &self.nodes.all, self.assumptions);
        let (site, terms) = (self.site, &mut spec.terms);
        if let Some(name) =
            terms.reservation.take_if(|name| site.reservations.iter().all(|one| one.name != *name))
        {
            self.assumptions.about("Jobs in unknown reservations are scheduled like any other job", &name);
            let sentence = format!("The job's reservation \"{}\" isn't in these files", shown(&name));
            self.assumptions.missing(Affects::Job(&row.label), &sentence, "scontrol show reservation");
        }
        terms.licences.retain(|ask| {
            let known = site.licences.contains_key(&ask.name);
            if !known {
                self.assumptions.about("Licenses with an unknown count are treated as unlimited", &ask.name);
                let sentence =
                    format!("The files don't say how many \"{}\" licenses exist", shown(&ask.name));
                self.assumptions.missing(Affects::Job(&row.label), &sentence, "scontrol show licenses");
            }
            known
        });
        if let Some(own) = terms.qos.as_ref().and_then(|name| site.find_qos(name)) {
            let highest = site.qos.iter().map(|qos| qos.priority).max().unwrap_or(0).max(1);
            spec.qos = PerMille((u64::from(own.priority) * 1000 / u64::from(highest)) as u16);
        }
        Ok(spec)
    }

    /// The job's limit, or what stands in for it.
    fn limit(&mut self, row: &Row<'_>, own: Option<u64>, elapsed: u64, partition: Option<&Partition>) -> u64 {
        match own {
            Some(UNLIMITED) => {
                self.assumptions
                    .about_job("Jobs without a time limit are assumed to run for another year", &row.label);
                elapsed + YEAR
            }
            Some(limit) => limit,
            None => {
                let of_partition = partition.into_iter().flat_map(|one| [one.default_time, one.max_time]);
                let limit = of_partition.filter_map(secs).find(|&limit| limit > elapsed);
                let sentence = match limit {
                    Some(_) => cautions::PARTITION_LIMITS,
                    None => cautions::GUESSED_LIMITS,
                };
                self.assumptions.about_job(sentence, &row.label);
                limit.unwrap_or(DAY.max(2 * elapsed))
            }
        }
    }

    pub(super) fn running(&mut self, row: &Row<'_>, entry: &Entry, placement: &Placement) -> Result<Planned> {
        let mut spec = JobSpec { id: entry.id, shape: shape_of(placement), ..self.spec(row)? };
        let pools = self.pools.named(row);
        let has_it = |&pool: &usize| self.site.partitions.get(pool).is_some_and(|one| holds(one, placement));
        let pool = pools.iter().copied().find(has_it).unwrap_or(pools[0]);
        let partition = self.site.partitions.get(pool);
        let start = self.clock.submit_and_start(row)?.1;
        let elapsed = self.clock.now - start;
        let own =
            row.limit.or(self.clock.moment(row.record, "EndTime")?.map(|end| end.saturating_sub(start)));
        let mut limit = self.limit(row, own, elapsed, partition);
        if limit <= elapsed {
            self.assumptions.about_job(
                "Jobs that are past their time limit end in one minute, or when OverTimeLimit expires",
                &row.label,
            );
            limit = (elapsed + OVERDUE)
                .max(limit + self.input.settings.seconds("OverTimeLimit")?.unwrap_or(0).min(YEAR));
        }
        if row.elapsed.is_none() && !row.record.has("StartTime") && !self.input.kubernetes {
            self.assumptions.about_job(cautions::NO_START_TIMES, &row.label);
        }
        spec.limit = SimDuration::from_secs(limit);
        spec.terms.array = entry.array;
        spec.terms.partition = partition.map(|partition| Arc::clone(&partition.name));
        let node = |share: &switchyard_model::NodeShare| &self.nodes.all[share.node.index()];
        spec.terms.exclusive &=
            placement.0.iter().all(|share| node(share).size[CPUS] == Some(share.cpus.into()));
        if placement.0.iter().any(|share| node(share).models.len() != 1) {
            spec.terms.gpu_models.clear();
        }
        let left_out = placement.0.is_empty();
        if left_out && !row.record.has("NodeList") {
            let sentence = "Running jobs that show Prolog in place of their nodes are left out";
            self.assumptions.about_job(sentence, &row.label);
            self.assumptions.missing(Affects::All, sentence, "scontrol show job");
        } else if left_out {
            self.assumptions
                .about_job("Running jobs are skipped if their nodes have no CPUs left for them", &row.label);
        } else {
            self.gres.give((row, placement), &mut spec, &self.nodes.all, self.assumptions);
            self.options.set_lasting(row, &mut spec);
            let left = if entry.is_canceled { 0 } else { limit - elapsed };
            self.pools.add_running(pool, &spec, SimDuration::from_secs(left));
        }
        Ok(Planned {
            spec,
            start: Some(self.clock.simulated(start)),
            held: false,
            limit_given: own == Some(limit),
            left_out: left_out || entry.is_canceled,
            partition_limit: None,
        })
    }

    /// A placeholder job for the resources in use on a node that no listed job accounts for.
    pub(super) fn hidden(&mut self, id: JobId, placement: &Placement) -> Planned {
        let has_it = |one: &&Partition| holds(one, placement);
        let partition = self
            .site
            .partitions
            .iter()
            .filter(has_it)
            .max_by_key(|one| one.max_time.unwrap_or(SimDuration::MAX));
        let limit =
            SimDuration::from_secs(secs(partition.and_then(|one| one.max_time)).unwrap_or(DAY).max(OVERDUE));
        let now = self.clock.simulated(self.clock.now);
        let mut spec = JobSpec {
            user: "(hidden)".into(),
            account: "(hidden)".into(),
            ..JobSpec::new(id, now, limit, shape_of(placement))
        };
        spec.terms.partition = partition.map(|one| Arc::clone(&one.name));
        for node in placement.nodes() {
            self.assumptions.gap(
                GapKind::Allocation,
                Affects::Node(&self.nodes.all[node.index()].name),
                UNACCOUNTED,
                if self.input.kubernetes {
                    "kubectl get nodes,pods -A -o json"
                } else {
                    "scontrol -a -d show job"
                },
            );
            self.assumptions.about(
                "Some nodes are running jobs that are not in the queue listing. These jobs are assumed to \
                 run for their partition's maximum time from now, or for one day",
                &self.nodes.all[node.index()].name,
            );
        }
        if self.input.has_queue {
            self.assumptions.say(
                "If PrivateData or a filter hides running jobs, it also hides pending jobs, \
                 so real start times will be later",
            );
        }
        Planned {
            spec,
            start: Some(now),
            held: false,
            limit_given: false,
            left_out: false,
            partition_limit: None,
        }
    }

    /// The jobs of one row that waits or is suspended.
    pub(super) fn waiting(&mut self, row: &Row<'_>, entries: &[Entry]) -> Result<Vec<Planned>> {
        let mut spec = self.spec(row)?;
        let record = row.record;
        self.offers.restrict(&mut spec, row, &self.input.node_sets, self.nodes, self.assumptions)?;
        let key = if record.get("Reason") == "BeginTime" {
            record.first(&["EligibleTime", "StartTime"])
        } else {
            "EligibleTime"
        };
        let begin = self.clock.moment(record, key)?.map(|begin| self.clock.simulated(begin));
        spec.terms.begin = begin.filter(|&begin| begin > spec.submit).unwrap_or_default();
        if row.state == State::Suspended && row.priority != Some(0) {
            let what = "how a suspended job resumes on its own nodes";
            self.assumptions.unmodeled(Affects::Job(&row.label), what);
            for node in self.nodes.named(record.get("NodeList"), record)? {
                self.assumptions.unmodeled(Affects::Node(&self.nodes.all[node].name), what);
            }
        }
        let held = self.is_held(row, &spec, begin.is_some());
        let mut choices = self.choices(row, &spec)?;
        let partition_limit = self.apply_partition_limits(row, &mut choices).filter(|_| !held);
        let mut jobs = Vec::with_capacity(entries.len());
        for entry in entries {
            let open = if entry.is_canceled { &[] } else { &choices[..] };
            let chosen = self.pools.choose(open).map_or(&spec, |chosen| &chosen.spec);
            let mut spec = JobSpec { id: entry.id, ..chosen.clone() };
            spec.terms.array = entry.array;
            if record.has("Partition") && choices.len() > 1 {
                let others = choices
                    .iter()
                    .filter(|one| one.possible)
                    .filter_map(|one| one.spec.terms.partition.as_deref());
                let others: Vec<&str> =
                    others.filter(|name| Some(*name) != spec.terms.partition.as_deref()).collect();
                let others = others.into_iter().map(Arc::from).collect();
                spec.terms.options.more_partitions = others;
            }
            let limit_given = secs(Some(spec.limit)) == row.limit;
            jobs.push(Planned {
                spec,
                start: None,
                held: held && !entry.is_canceled,
                limit_given,
                left_out: entry.is_canceled,
                partition_limit: partition_limit.clone(),
            });
        }
        let total = jobs.first().map(|job| amounts(&job.spec.shape.total())).unwrap_or_default();
        let asked = row.request.total;
        for (applies, sentence) in [
            (
                choices.len() > 1 && !record.has("Partition"),
                "Pending jobs whose partition isn't listed are assigned to the least busy partition".into(),
            ),
            (asked[CPUS].is_none() || asked[GPUS].is_none() && total[GPUS] > 0, cautions::NO_SIZES),
            (
                asked[GPUS].is_some_and(|gpus| gpus < total[GPUS]),
                "GPU counts that don't divide evenly among a job's nodes are rounded up".into(),
            ),
            (
                matches!(spec.shape, Shape::Tasks { .. }) && row.request.per_node[MEMORY].is_some(),
                "For jobs that can run on any number of nodes, memory per node is divided among the tasks"
                    .into(),
            ),
        ] {
            if applies {
                self.assumptions.about_job(sentence, &row.label);
            }
        }
        if asked[GPUS].is_none() && record.has("TellsSomeGpus") {
            self.assumptions
                .say("GPU requests of pending jobs are ignored if they don't appear in the listed columns");
        }
        Ok(jobs)
    }

    fn is_held(&mut self, row: &Row<'_>, spec: &JobSpec, has_begin: bool) -> bool {
        let reason = row.record.get("Reason").to_ascii_lowercase();
        let by_priority = row.priority == Some(0)
            && !self.input.kubernetes
            && reason != "priority"
            && reason != "resources";
        let sentence = match () {
            // The job's own answer says what blocks it, so there is nothing to assume.
            () if row.record.get("Blocked") == "1" => return true,
            // Suspending by hand sets the priority to 0; preemption doesn't.
            () if row.state == State::Suspended
                && row.priority.map_or_else(|| self.input.suspends_jobs(), |priority| priority > 0) =>
            {
                self.assumptions.about_job(
                    "Jobs suspended by preemption can resume on any nodes, with their remaining time limit",
                    &row.label,
                );
                return false;
            }
            () if row.state == State::Suspended => "Suspended jobs hold no resources and stay suspended",
            () if reason.starts_with("dependencyn") => {
                "Jobs whose dependency can never be satisfied stay held"
            }
            () if by_priority
                || ReasonKind::of(row.record.get("Reason")) == ReasonKind::Hold
                || row.record.get("Hold") == "1"
                || matches!(row.state_name, "REQUEUE_HOLD" | "RESV_DEL_HOLD" | "SPECIAL_EXIT") =>
            {
                "Held jobs stay held"
            }
            () if reason == "dependency" && !row.record.has("Dependency")
                || reason == "begintime" && !has_begin =>
            {
                let sentence = "These files don't list the job's dependency or begin time";
                self.assumptions.gap(
                    GapKind::Incomplete,
                    Affects::Job(&row.label),
                    sentence,
                    "scontrol show job",
                );
                "Jobs whose dependency or begin time isn't listed are treated as held"
            }
            () if self.offers.refuses_all(spec) => {
                "Jobs that can't run on any of the nodes are treated as held"
            }
            () => return false,
        };
        self.assumptions.about_job(sentence, &row.label);
        true
    }

    fn choices(&mut self, row: &Row<'_>, spec: &JobSpec) -> Result<Vec<Choice>> {
        let (record, pools) = (row.record, self.pools.named(row));
        let several = pools.len() > 1;
        // `SchedNodeList` is only a hint, and a narrow column may have truncated it.
        let planned = self
            .nodes
            .named(if several { record.get("SchedNodeList") } else { "" }, record)
            .unwrap_or_default();
        let used = row.elapsed.or(record.count("SecsPreSuspend")?).filter(|_| row.state == State::Suspended);
        let mut choices = Vec::new();
        for pool in pools {
            let partition = self.site.partitions.get(pool);
            let mut limit = self.limit(row, row.limit, 0, partition).saturating_sub(used.unwrap_or(0)).max(1);
            let most = secs(partition.and_then(|one| one.max_time)).unwrap_or(UNLIMITED).max(1);
            if options::time_min(record).is_some_and(|least| least <= most) {
                limit = limit.min(most);
            }
            let is_exempt = !several
                && !record.has("IsExtended")
                && matches!(record.get("Reason"), "Priority" | "Resources")
                || self.has_qos_flag(row, "PartitionTimeLimit");
            if limit > most && is_exempt {
                self.assumptions.about_job(
                    "Jobs that Slurm allows to exceed their partition's time limit are capped at that limit",
                    &row.label,
                );
                limit = most;
            }
            let mut spec = JobSpec { limit: SimDuration::from_secs(limit), ..spec.clone() };
            let possible = self.pools.fit(pool, row, &mut spec, self.options.one_task_per_core)
                && (!several || self.offers.within(&spec, partition));
            if self.pools.could_split_unevenly(pool, row, &spec) {
                let what = "an uneven split of the job across nodes, which could let it start sooner";
                self.assumptions.unmodeled(Affects::Job(&row.label), what);
            }
            self.gres.request(row, &mut spec, self.assumptions);
            self.options.set_pending(row, &mut spec, self.assumptions);
            let members = partition.and_then(|one| one.nodes.as_ref());
            let is_member = |node: &usize| {
                members.is_none_or(|all| all.binary_search_by_key(node, |one| one.index()).is_ok())
            };
            let tier = partition.filter(|_| record.has("Partition")).map_or(0, |one| one.tier);
            choices.push(Choice { pool, spec, possible, tier, planned: planned.iter().all(is_member) });
        }
        // Slurm accepts a job if any of its partitions allows it, and never starts it in the others.
        let is_allowed = |one: &Choice| !self.options.is_denied(row, &one.spec);
        if several && choices.iter().any(is_allowed) {
            choices.retain(is_allowed);
        }
        Ok(choices)
    }
}
