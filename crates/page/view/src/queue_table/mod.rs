//! The queue table: pending jobs in order, each with its reason.
//!
//! Rows hold data instead of text. Only visible rows are formatted, which keeps long queues cheap.

mod filter;
mod listing;
mod sort;

use std::ops::Range;
use std::sync::Arc;

use switchyard_actions::accounts::{Accounts, INFERENCE};
use switchyard_actions::policy::{Expected, start_label};
use switchyard_actions::queue::{QueueFilter, Waiter, Waiters, Why};
use switchyard_actions::words::{counted, span, unit};
pub use switchyard_cluster3d::words::score_text;
use switchyard_model::{JobId, JobSpec, Shape, SimDuration, SimTime};
use switchyard_scheduler::Reason;
use switchyard_sim::{JobState, World};

use listing::Listing;

pub use filter::{Group, Tally};
pub use sort::Sort;
pub(crate) use sort::compare_requests;

/// The row of a pending job.
#[derive(Clone, Debug, PartialEq)]
pub struct QueueRow {
    /// Its place in the queue, from 1.
    pub place: usize,
    /// The job's request.
    pub spec: Arc<JobSpec>,
    /// The account's color index.
    pub account: u8,
    /// The GPUs that it requests, or the CPUs on a cluster without GPUs.
    pub units: u32,
    /// When it was submitted, or last requeued.
    pub queued_at: SimTime,
    /// The job's name, pending reason and expected start.
    pub waiter: Waiter,
    /// Its priority, if the policy has priorities and has seen it.
    pub priority: Option<f64>,
}

impl QueueRow {
    /// Why it is pending, in a few words.
    pub fn short_reason(&self) -> String {
        let sentence = || self.waiter.reason().trim_end_matches('.').to_owned();
        let (Why::Reason(reason), None) = (&self.waiter.why, &self.waiter.assessment) else {
            return sentence();
        };
        match reason {
            Reason::Resources(shortage) | Reason::FragmentedResources(shortage) => match shortage.ask.shape {
                Shape::Nodes { nodes, .. } if nodes > shortage.fits => {
                    let (missing, more) =
                        (nodes - shortage.fits, if shortage.fits > 0 { "more " } else { "" });
                    match shortage.ask.whole_nodes {
                        true => format!("Needs {}", counted(missing.into(), &format!("{more}idle node"))),
                        false => format!("Needs room on {}", counted(missing.into(), &format!("{more}node"))),
                    }
                }
                _ => sentence(),
            },
            Reason::BehindHead { head, .. } => format!("Behind {}", self.waiter.names().job_phrase(*head)),
            Reason::WouldDelayReservation { head, .. } => {
                format!("Would delay {}", self.waiter.names().job_phrase(*head))
            }
            _ => sentence(),
        }
    }

    /// Its time limit. A model replica runs until its service scales down.
    pub fn limit(&self) -> String {
        if self.account == INFERENCE { "none".to_owned() } else { span(self.spec.limit) }
    }

    /// How long it has been pending, to the minute.
    pub fn waits(&self, now: SimTime) -> String {
        let secs = now.since(self.queued_at).as_micros() / 1_000_000;
        span(SimDuration::from_secs(if secs < 60 { secs } else { secs - secs % 60 }))
    }
}

/// The queue. Rows are looked up when they are drawn, so that a long one costs no more than a short one.
#[derive(Clone, Debug)]
pub struct QueueView {
    /// The time up to which waits are measured.
    pub now: SimTime,
    /// A one-sentence summary of the queue.
    pub summary: String,
    pub sort: Sort,
    /// Which jobs or groups are shown.
    pub filter: QueueFilter,
    start_label: &'static str,
    has_gpus: bool,
    /// The length of the highest job number.
    digits: usize,
    pub(crate) waiters: Waiters,
    pub(crate) accounts: Accounts,
    listing: Listing,
}

impl QueueView {
    /// Builds the view. Pass the previous view as `before` to avoid sorting an unchanged queue.
    pub fn of(
        world: &World,
        accounts: &Accounts,
        sort: Sort,
        filter: QueueFilter,
        before: Option<&QueueView>,
    ) -> Self {
        let waiters = Waiters::of(world);
        let before = before.map(|view| &view.listing);
        let listing = Listing::of(world, &waiters, accounts, (sort, filter), before);
        QueueView {
            now: world.now(),
            summary: summary(world, accounts, filter, listing.tally),
            sort,
            filter,
            start_label: start_label(waiters.starts_are_bounds()),
            has_gpus: world.fleet().has_gpus(),
            digits: world.cluster_state().newest().map_or(0, |job| job.to_string().len()),
            waiters,
            accounts: accounts.clone(),
            listing,
        }
    }

    /// How many rows there are for jobs.
    pub fn len(&self) -> usize {
        match &self.listing.order {
            Some(order) => order.len(),
            None if self.filter.groups() => 0,
            None => self.waiters.len(),
        }
    }

    /// The rows for groups of jobs, if the filter asks for them.
    pub fn groups(&self) -> &[Group] {
        &self.listing.groups
    }

    /// Whether the policy gives priorities.
    pub const fn has_priorities(&self) -> bool {
        self.listing.priorities.is_some()
    }

    /// Whether the priorities come from a script.
    pub const fn is_scripted(&self) -> bool {
        self.listing.is_scripted
    }

    /// The heading of the column of [`units`](QueueRow::units).
    pub const fn units_heading(&self) -> &'static str {
        if self.has_gpus { "GPUs" } else { "CPUs" }
    }

    /// The heading of the column of start times: "Starts by" only if they are all upper bounds.
    pub const fn start_heading(&self) -> &'static str {
        self.start_label
    }

    /// A start time as the column of start times shows it.
    pub fn start_words(&self, start: &Expected) -> String {
        start.short(self.waiters.names(), self.now)
    }

    /// The number of characters in the longest job name.
    pub fn longest_name(&self) -> usize {
        self.waiters.names().jobs().map(|(_, name)| name.len()).fold(self.digits, usize::max)
    }

    pub fn is_empty(&self) -> bool {
        self.waiters.is_empty()
    }

    /// The row at this index, counting from the top.
    pub fn row(&self, row: usize) -> Option<QueueRow> {
        self.row_at(self.place_at(row)?)
    }

    /// The queue position of the job in this row.
    pub(crate) fn place_at(&self, row: usize) -> Option<usize> {
        self.listing.order.as_ref().map_or(Some(row), |order| Some(*order.get(row)? as usize))
    }

    /// A pending job's row, whether or not it passes the filter.
    pub(crate) fn row_for(&self, job: JobId) -> Option<QueueRow> {
        self.waiters.record(job).filter(|record| record.state == JobState::Pending)?;
        self.row_at(self.waiters.place_of(job)?)
    }

    pub(crate) fn units_of(&self, spec: &JobSpec) -> u32 {
        if self.has_gpus { spec.shape.total().gpus } else { spec.shape.total().cpus }
    }

    fn row_at(&self, place: usize) -> Option<QueueRow> {
        let waiter = self.waiters.get(place)?;
        let record = self.waiters.record(waiter.job)?;
        Some(QueueRow {
            place: place + 1,
            spec: Arc::clone(&record.spec),
            account: self.accounts.color_of(&record.spec),
            units: self.units_of(&record.spec),
            queued_at: record.queued_at(),
            waiter,
            priority: self
                .listing
                .priorities
                .as_ref()
                .and_then(|all| all.get(place))
                .copied()
                .filter(|it| it.is_finite()),
        })
    }

    /// The rows in this range.
    pub fn rows(&self, rows: Range<usize>) -> impl Iterator<Item = QueueRow> {
        rows.filter_map(|row| self.row(row))
    }

    /// The row of a job.
    pub fn row_of(&self, job: JobId) -> Option<usize> {
        let place = self.waiters.place_of(job)?;
        match &self.listing.order {
            Some(order) => order.iter().position(|other| *other as usize == place),
            None => Some(place),
        }
    }
}

fn summary(world: &World, accounts: &Accounts, filter: QueueFilter, part: Option<Tally>) -> String {
    let line = world.pending_queue();
    let all =
        Tally { jobs: line.len(), gpus: line.gpus(), cpus: line.cpus(), oldest: line.oldest(), starts: None };
    let tally = part.unwrap_or(all);
    let of = match filter {
        QueueFilter::Account(place) => accounts.names().get(place).map(|name| format!("{name}: ")),
        QueueFilter::Cause(cause) => Some(format!("{}: ", cause.name())),
        _ => None,
    };
    let of = of.unwrap_or_default();
    let Some(oldest) = tally.oldest else {
        return format!("{of}{}", if of.is_empty() { "No pending jobs." } else { "no pending jobs" });
    };
    let units = if world.fleet().has_gpus() { tally.gpus } else { tally.cpus };
    format!(
        "{of}{} requesting {}; longest wait {}",
        counted(tally.jobs as u64, "pending job"),
        counted(units, unit(world.fleet())),
        span(world.now().since(oldest))
    )
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::panic)]
    use std::assert_matches;

    use super::*;
    use switchyard_actions::queue::{Cause, Column};
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_model::NodeId;
    use switchyard_sim::{Command, Order};

    fn view(world: &World) -> QueueView {
        shown(world, Sort::default(), QueueFilter::All)
    }

    fn shown(world: &World, sort: Sort, filter: QueueFilter) -> QueueView {
        QueueView::of(world, &Accounts::of(world.jobs()), sort, filter, None)
    }

    fn said(world: &World) -> Vec<(u64, String)> {
        let view = view(world);
        view.rows(0..view.len()).map(|row| (row.spec.id.0, row.waiter.reason())).collect()
    }

    #[test]
    fn each_job_waits_for_its_reason_in_queue_order() {
        let jobs = vec![job(1, "a", 1, 600, 3), job(2, "b", 2, 600, 4), job(3, "a", 3, 900, 1)];
        let world = world(4, jobs, 60);
        let view = view(&world);
        insta::assert_snapshot!(view.summary, @"2 pending jobs requesting 40 GPUs; longest wait 58 s");
        let rows: Vec<_> = view.rows(0..view.len()).collect();
        let [first, second] = rows.as_slice() else { panic!("{rows:?}") };
        assert_eq!((first.spec.id.0, first.account, first.place), (2, 5, 1));
        insta::assert_snapshot!(first.waiter.reason(), @"Needs 4 nodes; 1 is free.");
        assert_eq!(view.start_words(&first.waiter.expected()), "00:11", "job 1 ends by 00:10:03");
        assert_eq!(view.start_words(&second.waiter.expected()), "00:21", "job 2 ends by 00:20:03");
        assert_eq!((first.waiter.why.slurm(), first.waits(view.now).as_str()), ("Resources", "58 s"));
        assert_matches!(second.waiter.why, Why::Reason(Reason::WouldDelayReservation { head: JobId(2), .. }));
        assert_eq!(second.waiter.why.slurm(), "Priority");
    }

    #[test]
    fn every_job_reports_the_missing_leader() {
        let jobs = vec![job(1, "a", 1, 600, 3), job(3, "a", 3, 900, 4), job(2, "b", 4, 600, 4)];
        let mut world = world(4, jobs, 60);
        let leader = world.leader().map(|(leader, _)| leader.id()).unwrap();
        world.apply(Command::CrashReplica(leader)).unwrap();
        let no = || "No leader to schedule it.".to_owned();
        assert_eq!(said(&world), [(3, no()), (2, no())], "by submission");
        pass(&mut world, 30);
        insta::assert_snapshot!(said(&world).first().unwrap().1, @"Needs 4 nodes; 1 is free.");
    }

    #[test]
    fn a_requeued_job_is_pending_since_the_requeue() {
        let mut world = world(4, vec![job(1, "a", 1, 9_000, 4), job(2, "b", 2, 9_000, 4)], 1_200);
        world.apply(Command::Order(Order::Hold(JobId(2)))).unwrap();
        world.apply(Command::CrashNode(NodeId(0))).unwrap();
        // The job is requeued when the lease of 20 seconds has run out.
        pass(&mut world, 450);
        let view = shown(&world, Sort::default().after(Column::Wait), QueueFilter::All);
        let waits: Vec<_> = view.rows(0..2).map(|row| (row.spec.id.0, row.waits(view.now))).collect();
        assert_eq!(waits, [(2, "27 min".to_owned()), (1, "7 min".to_owned())]);
    }

    #[test]
    fn the_first_screen_has_short_reasons_and_its_reservation_is_in_the_gantt_chart() {
        let mut world = switchyard_runs::run_source::RunSource::small_cluster().world().unwrap();
        for minute in 10..=35 {
            world.run_until(SimTime::from_secs(60 * minute), u64::MAX);
            let view = view(&world);
            for reason in view.rows(0..view.len()).map(|row| row.short_reason()) {
                assert!(reason.len() <= 40, "{reason}");
            }
            let gantt = crate::gantt::GanttView::of(
                &world,
                &view.accounts,
                switchyard_controls::intent::LaneOf::Node,
            );
            assert!(gantt.shadow.unwrap().0 < gantt.window.1, "at minute {minute}");
        }
    }

    #[test]
    fn an_empty_queue_says_so() {
        let view = view(&world(2, vec![], 30));
        assert_eq!((view.len(), view.summary.as_str()), (0, "No pending jobs."));
    }

    #[test]
    fn columns_sort_the_rows_and_a_second_click_reverses_them() {
        let limits = [(2, 600, 4), (3, 900, 1), (4, 60, 2), (5, 900, 3)];
        let mut jobs = vec![job(1, "a", 1, 2_000, 4)];
        jobs.extend(limits.map(|(id, limit, nodes)| job(id, "a", id, limit, nodes)));
        let world = world(4, jobs, 60);
        let ids = |sort| -> Vec<u64> {
            let view = shown(&world, sort, QueueFilter::All);
            assert_eq!(view.row_of(JobId(4)).and_then(|row| view.row(row)).unwrap().spec.id, JobId(4));
            view.rows(0..view.len()).map(|row| row.spec.id.0).collect()
        };
        let by_limit = Sort::default().after(Column::Limit);
        assert_eq!(ids(Sort::default()), [2, 3, 4, 5]);
        assert_eq!(ids(by_limit), [3, 5, 2, 4], "the longest first");
        assert_eq!(ids(by_limit.after(Column::Limit)), [4, 2, 3, 5]);
        assert_eq!(ids(Sort::default().after(Column::Size)), [2, 5, 4, 3]);
        assert_eq!(ids(Sort::default().after(Column::Wait)), [2, 3, 4, 5]);
        assert_eq!(ids(Sort::default().after(Column::Place)), [5, 4, 3, 2]);
    }
    #[test]
    fn the_queue_is_counted_by_account_and_by_reason_and_each_group_shows_its_jobs() {
        let jobs = vec![
            job(1, "a", 1, 2_000, 4),
            job(2, "b", 2, 600, 4),
            job(3, "a", 3, 900, 1),
            job(4, "b", 4, 60, 2),
            job(5, "b", 5, 900, 3),
        ];
        let world = world(4, jobs, 60);
        let by_account = shown(&world, Sort::default(), QueueFilter::ByAccount);
        let told: Vec<_> = by_account
            .groups()
            .iter()
            .map(|group| (&*group.name, group.tally.jobs, group.tally.gpus))
            .collect();
        assert_eq!(told, [("b", 3, 72), ("a", 1, 8)], "the largest first");
        let of_b = shown(&world, Sort::default().after(Column::Limit), by_account.groups()[0].filter);
        assert_eq!(
            of_b.rows(0..of_b.len()).map(|row| row.spec.id.0).collect::<Vec<_>>(),
            [5, 2, 4],
            "sorted, too"
        );
        assert_eq!(of_b.summary, "b: 3 pending jobs requesting 72 GPUs; longest wait 58 s");
        let by_reason = shown(&world, Sort::default(), QueueFilter::ByReason);
        for group in by_reason.groups() {
            let its = shown(&world, Sort::default(), group.filter);
            assert_eq!(its.len(), group.tally.jobs, "{}", group.name);
            assert!(
                its.rows(0..its.len())
                    .all(|row| QueueFilter::Cause(Cause::of(&row.waiter.why)) == group.filter)
            );
        }
        assert_eq!(by_reason.groups().iter().map(|group| group.tally.jobs).sum::<usize>(), 4);
    }

    #[test]
    fn an_order_is_kept_until_the_queue_changes() {
        let jobs = (1..9).map(|id| job(id, "a", id, 600 + id, 4)).collect();
        let mut world = world(4, jobs, 60);
        let accounts = Accounts::of(world.jobs());
        let sort = Sort::default().after(Column::Limit);
        let first = QueueView::of(&world, &accounts, sort, QueueFilter::All, None);
        let order = |view: &QueueView| view.listing.order.clone().unwrap();
        let again = QueueView::of(&world, &accounts, sort, QueueFilter::All, Some(&first));
        assert!(Arc::ptr_eq(&order(&first), &order(&again)));
        let turned =
            QueueView::of(&world, &accounts, sort.after(Column::Limit), QueueFilter::All, Some(&first));
        assert_ne!(order(&first), order(&turned));
        pass(&mut world, 900);
        let later = QueueView::of(&world, &accounts, sort, QueueFilter::All, Some(&first));
        assert_eq!(later.len(), first.len() - 1, "one started");
    }

    #[test]
    fn priorities_are_shown_where_the_policy_has_some() {
        let jobs = (1..5).map(|id| job(id, "a", id, 600, 4)).collect();
        let mut world = world(4, jobs, 60);
        assert!(!view(&world).has_priorities());
        world.apply(Command::SetPolicy("seed-lab".into())).unwrap();
        pass(&mut world, 60);
        let view = view(&world);
        let all: Vec<f64> = view.rows(0..view.len()).filter_map(|row| row.priority).collect();
        assert_eq!(all.len(), 3);
        assert!(all.is_sorted_by(|one, next| one >= next), "{all:?}");
    }
}
