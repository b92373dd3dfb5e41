//! Arrays and jobs that were held back, from sacct dumps by hand.

use crate::common::read_text;
use switchyard_model::{ArrayTask, JobId, SimTime};
use switchyard_workload::{ChangeKind, Workload};

const HEADER: &str = "JobID|JobIDRaw|Cluster|State|Submit|Eligible|Start|Elapsed|NCPUS|SubmitLine\n";

/// A job that was submitted at 01:00 and was eligible at `eligible`.
fn row(id: &str, raw: u64, state: &str, eligible: &str, command: &str) -> String {
    let day = "2020-01-01T";
    format!("{id}|{raw}|c|{state}|{day}01:00:00|{day}{eligible}:00|{day}09:00:00|00:10:00|1|{command}\n")
}

fn tasks(workload: &Workload) -> Vec<(u64, u32, u32)> {
    let task = |task: ArrayTask| (task.array.0, task.index, task.throttle);
    workload.jobs.iter().filter_map(|job| job.spec.terms.array.map(task)).collect()
}

/// The pending tasks of a running array share one row, and only that row has the throttle.
#[test]
fn the_pending_row_sets_the_throttle_for_the_whole_array() {
    let waiting = row("100_[3-9%2]", 100, "PENDING", "01:00", "sbatch job.sh");
    let text = [
        HEADER,
        &row("100_1", 101, "COMPLETED", "01:00", "sbatch job.sh"),
        &waiting,
        &row("100_2", 102, "COMPLETED", "05:00", "sbatch job.sh"),
        &row("100", 100, "COMPLETED", "01:00", "no array"),
        &row("200_1", 201, "COMPLETED", "01:00", "sbatch job.sh"),
    ];
    let (workload, report) = read_text(&text.concat()).unwrap();
    assert_eq!(tasks(&workload), [(100, 1, 2), (100, 2, 2), (200, 1, 0)]);
    // Only the throttle held the second task back, and it will do so again.
    assert!(workload.jobs.iter().all(|job| job.spec.terms.begin == SimTime::ZERO));
    assert_eq!(report.changed.count(ChangeKind::HeldBack), 0);
}

#[test]
fn the_submit_line_gives_the_throttle_of_a_finished_array() {
    let of = |command| {
        let text = [HEADER, &row("100_7", 108, "COMPLETED", "01:00", command)].concat();
        tasks(&read_text(&text).unwrap().0)
    };
    assert_eq!(of("sbatch --array=1-9%3 job.sh"), [(100, 7, 3)]);
    assert_eq!(of("sbatch --array=1-9 job.sh"), [(100, 7, 0)]);
}

#[test]
fn each_task_of_a_range_has_its_index() {
    let text = [HEADER, &row("100_[1-2,9%2]", 100, "COMPLETED", "01:00", "")].concat();
    let (workload, report) = read_text(&text).unwrap();
    assert_eq!(tasks(&workload), [(100, 1, 2), (100, 2, 2), (100, 9, 2)]);
    assert_eq!(report.changed.count(ChangeKind::ArrayRange), 3);
}

#[test]
fn a_job_does_not_start_before_its_eligible_time() {
    let text = [
        HEADER,
        &row("1", 1, "COMPLETED", "01:00", ""),
        &row("2", 2, "COMPLETED", "03:00", "sbatch --begin=03:00 job.sh"),
    ];
    let (workload, report) = read_text(&text.concat()).unwrap();
    assert_eq!(workload.jobs[0].spec.id, JobId(1));
    let begins: Vec<SimTime> = workload.jobs.iter().map(|job| job.spec.terms.begin).collect();
    assert_eq!(begins, [SimTime::ZERO, SimTime::from_secs(2 * 3600)]); // from the first submission
    assert_eq!(report.changed.count(ChangeKind::HeldBack), 1);
}

/// Dependencies on jobs in the dump are kept. Others are replaced by the recorded eligible time.
#[test]
fn dependencies_are_on_jobs_of_the_dump() {
    let text = [
        HEADER,
        &row("100", 100, "COMPLETED", "01:00", "sbatch job.sh"),
        &row("101", 101, "COMPLETED", "05:00", "sbatch --dependency=afterok:100 job.sh"),
        &row("102", 102, "COMPLETED", "05:00", "sbatch --dependency=afterok:100:99 job.sh"),
    ];
    let (workload, report) = read_text(&text.concat()).unwrap();
    let terms = |at: usize| &workload.jobs[at].spec.terms;
    assert_eq!((terms(1).after.len(), terms(1).begin), (1, SimTime::ZERO));
    assert_eq!((terms(2).after.len(), terms(2).begin), (1, SimTime::from_secs(4 * 3600)));
    assert_eq!(report.changed.count(ChangeKind::HeldBack), 1);
}
