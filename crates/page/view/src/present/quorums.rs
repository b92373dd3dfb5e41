//! The Quorums demonstration: what follows from counting a majority, for `docs/worksheet-raft.html`.

use std::ops::Range;

use switchyard_actions::words::counted;
use switchyard_sim::World;

use super::{Figure, Slide};

/// A group of replicas, some of which are marked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaRow {
    pub label: String,
    /// Each replica's letter, and whether it is marked.
    pub replicas: Vec<(char, bool)>,
    pub note: String,
}

fn row(label: &str, size: usize, marked: Range<usize>, note: &str) -> ReplicaRow {
    let replicas =
        ('A'..='Z').zip(0..size).map(|(letter, index)| (letter, marked.contains(&index))).collect();
    ReplicaRow { label: label.to_owned(), replicas, note: note.to_owned() }
}

pub(super) fn slides(world: &World) -> Vec<Slide> {
    let sizes = (3..=7).map(|size| {
        let quorum = size / 2 + 1;
        let note = format!("Quorum of {quorum}, survives {}", counted((size - quorum) as u64, "failure"));
        row(&format!("{size} replicas"), size, 0..quorum, &note)
    });
    let two_disks = || row("Job on disk", 5, 0..2, "2 of 5 is not a quorum");
    let three_disks = || row("Job on disk", 5, 0..3, "3 of 5 is a quorum");
    let in_memory = || row("Job in memory", 5, 0..5, "Lost if the power fails");
    let voters = |note| row("Next election", 5, 2..5, note);
    let slides = [
        ("Group size", "An even size survives no more failures than the odd size below it.", sizes.collect()),
        (
            "Two disks",
            "With the job on two disks, the leader can't accept it yet.",
            vec![in_memory(), two_disks()],
        ),
        (
            "Power failure",
            "After a power failure, C, D and E could elect a leader without the job.",
            vec![two_disks(), voters("No voter has the job")],
        ),
        (
            "Three disks",
            "One more disk write commits the job, and the leader accepts it.",
            vec![in_memory(), three_disks()],
        ),
        (
            "Overlap",
            "Two majorities always share a replica, so they can't disagree.",
            vec![three_disks(), voters("C only votes for a log with the job")],
        ),
    ];
    slides
        .map(|(phase, sentence, rows)| Slide::of_figure(world, phase, sentence, Figure::Replicas(rows)))
        .into()
}
