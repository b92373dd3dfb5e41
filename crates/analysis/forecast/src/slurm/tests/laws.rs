//! Laws that hold for every snapshot.
//!
//! No law says that a change helps, because freeing nodes or shortening a job can delay others under backfill.

use std::collections::BTreeMap;

use rand::Rng;
use switchyard_model::stream;

use super::random::{Snapshot, pick};
use super::{ask, read};
use crate::{Change, ChangeKind, Start};

fn cases(law: &str, count: u32) -> impl Iterator<Item = (Snapshot, impl Rng)> {
    switchyard_test_data::seeds(count).map(move |seed| {
        let mut rng = stream(seed, law);
        (Snapshot::draw(&mut rng), rng)
    })
}

/// Each pending job's start after the changes. Asserts that no job vanishes.
fn starts(snapshot: &Snapshot, changes: &[Change]) -> BTreeMap<String, Start> {
    let live = read(&snapshot.text());
    let rows = ask(&live, "", Some(changes)).rows;
    assert_eq!(rows.len(), snapshot.pending().len(), "{}", snapshot.text());
    for job in &snapshot.jobs {
        assert!(live.find(&job.label).len() == 1 || live.ended_job(&job.label).is_some());
    }
    rows.iter().map(|row| (live.label(row.job), row.beside[0].0.by_limits)).collect()
}

fn policy(rng: &mut impl Rng) -> Vec<Change> {
    let name = pick(rng, &["slurm-conf", "slurm-conf", "backfill=off", "easy", "fcfs", "conservative"]);
    vec![Change(ChangeKind::Policy, name.into())]
}

#[test]
fn a_what_if_equals_the_edited_snapshot() {
    for (snapshot, mut rng) in cases("what-if", 120) {
        let changes: Vec<Change> =
            (0..pick(&mut rng, &[1, 2, 3])).map(|_| snapshot.draw_change(&mut rng)).collect();
        // Other policies ignore the reported priorities.
        let has_top = changes.iter().any(|change| change.0 == ChangeKind::Top);
        let (policy, mut edited) = (if has_top { Vec::new() } else { policy(&mut rng) }, snapshot.clone());
        changes.iter().for_each(|change| edited.edit(change));
        let expected = starts(&edited, &policy);
        let changes = [changes, policy].concat();
        for (job, start) in starts(&snapshot, &changes) {
            let expected = expected.get(&job).copied().unwrap_or(Start::Never);
            assert_eq!(start, expected, "job {job} with {changes:?}\n{}", snapshot.text());
        }
    }
}

#[test]
fn a_no_op_changes_nothing() {
    for (mut snapshot, mut rng) in cases("no-op", 50) {
        for job in snapshot.jobs.iter_mut().filter(|job| job.fields.contains_key("Reason")) {
            let reasons = [
                "None",
                "Priority",
                "Resources",
                "JobHeldUser",
                "AccountNotAllowed",
                "PartitionTimeLimit",
                "PartitionNodeLimit",
                "QOSMaxWallDurationPerJobLimit",
                "AssocGrpCpuLimit",
            ];
            job.fields.insert("Reason", pick(&mut rng, &reasons).into());
        }
        let job = pick(&mut rng, &snapshot.pending());
        let same = |kind, key| Change(kind, format!("{}={}", job.label, job.fields[key]));
        let hold = if job.fields["Reason"] == "JobHeldUser" { ChangeKind::Hold } else { ChangeKind::Release };
        let drain =
            if snapshot.drained.contains(&"n2".into()) { ChangeKind::Drain } else { ChangeKind::Resume };
        let mut changes = vec![
            same(ChangeKind::Limit, "TimeLimit"),
            Change(hold, job.label.clone()),
            Change(drain, "n2".into()),
        ];
        changes.extend((!job.fields["Partition"].contains(',')).then(|| same(ChangeKind::Move, "Partition")));
        let policy = policy(&mut rng);
        changes.extend(policy.clone());
        assert_eq!(
            starts(&snapshot, &changes),
            starts(&snapshot, &policy),
            "{changes:?}\n{}",
            snapshot.text()
        );
    }
}

#[test]
fn a_remedy_does_what_it_promises() {
    let mut followed = 0;
    for (snapshot, mut rng) in cases("remedy", 50) {
        let (live, id) = (read(&snapshot.text()), &pick(&mut rng, &snapshot.pending()).label);
        let answer = ask(&live, id, None);
        for (line, change) in answer.remedies.iter().filter_map(|line| Some((line, line.change.as_ref()?))) {
            let mut edited = snapshot.clone();
            edited.edit(change);
            let start = ask(&read(&edited.text()), id, Some(&[])).rows[0].start;
            let is_kept = line.words.contains(&start.sentence(&live))
                && start.about.bound() < answer.rows[0].start.about.bound();
            assert!(is_kept, "job {id}: {} {start:?}\n{}", line.words, snapshot.text());
            followed += 1;
        }
    }
    assert!(switchyard_test_data::is_short() || followed >= 15, "{followed}");
}
