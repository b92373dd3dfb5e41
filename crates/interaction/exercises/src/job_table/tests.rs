//! Tables against schedules worked out by hand, against the live cluster, and as text.
#![allow(clippy::unwrap_used)]

use switchyard_model::{JobId, Outcome};
use switchyard_sim::JobState;

use super::*;

fn table(keys: &str) -> JobTable {
    JobTable::from_keys(keys).unwrap()
}

#[test]
fn the_first_table_has_the_waits_that_were_worked_out_by_hand() {
    for (policy, waits) in [
        ("fcfs", [0, 35, 60, 55, 50, 60]),
        ("easy", [0, 35, 0, 55, 0, 45]),
        ("sjf", [0, 50, 0, 0, 20, 5]),
        ("rr", [50, 45, 30, 35, 30, 25]),
    ] {
        let schedule = table(&format!("policy={policy}")).schedule().unwrap();
        assert_eq!(schedule.waits, waits.map(|wait| Minutes(100 * wait)), "{policy}");
    }
}

/// Operating System Concepts, 10th edition, sections 5.3.1 to 5.3.4. The book cuts 17/3 off at 5.66.
#[test]
fn the_textbook_examples_have_the_books_mean_waits() {
    let means = EXAMPLES.map(|(_, keys)| table(keys).schedule().unwrap().mean_wait().to_string());
    assert_eq!(means[2..], ["17", "7", "6.5", "5.67", "8.2"]);
}

/// A pseudorandom job table. Times are multiples of 0.33 minutes, so that they are not whole seconds and events often coincide.
fn scrambled(seed: u32) -> JobTable {
    let mut state = seed;
    let mut below = |end: u32| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (state >> 12) % end
    };
    let nodes = [1, 2, 4, 16][below(4) as usize];
    let rows = (0..=below(12)).map(|_| {
        let runtime = 33 * (1 + below(9));
        Row {
            arrival: Minutes(33 * below(12)),
            nodes: 1 + below(nodes),
            runtime: Minutes(runtime),
            limit: Minutes(runtime + 33 * below(3)),
            priority: below(4) as u16,
        }
    });
    JobTable {
        rows: rows.collect(),
        names: Names::LETTERS,
        nodes,
        rule: Rule::ALL[seed as usize % 6],
        quantum: Minutes(33 * (1 + below(3))),
        highest_first: below(2) == 0,
        preemptive: below(3) > 0,
        hides_answers: below(2) == 0,
        conservative: below(2) == 0,
    }
}

#[test]
fn the_live_cluster_follows_the_schedule() {
    for table in (0..600).map(scrambled) {
        let (source, schedule) = (table.source().unwrap(), table.schedule().unwrap());
        assert_eq!(JobTable::of(&source).as_ref(), Some(&table));
        assert!(schedule.turns.iter().all(|turn| turn.start < turn.end), "{:?}", table.entries());
        let mut world = source.loaded_world().unwrap();
        for &now in &schedule.events {
            world.run_until(now.moment(), u64::MAX);
            for (job, end) in schedule.ends.iter().enumerate() {
                let turn = schedule
                    .turns
                    .iter()
                    .find(|turn| turn.job == job && (turn.start..turn.end).contains(&now));
                let in_state =
                    |state| world.cluster_state().job(JobId(job as u64 + 1)).filter(|job| job.state == state);
                let nodes =
                    in_state(JobState::Running).map(|job| job.placement.nodes().map(|node| node.0).collect());
                assert_eq!(
                    (nodes, in_state(JobState::Finished(Outcome::Completed)).is_some()),
                    (turn.map(|turn| turn.nodes.clone()), *end <= now),
                    "job {} at {now} in {:?}",
                    letter(job),
                    table.entries()
                );
            }
        }
    }
}

#[test]
fn invalid_values_say_why() {
    for (key, value, reason) in [
        ("B.nodes", "5", "the cluster has 4"),
        ("B.limit", "29", "would kill it"),
        ("A.runtime", "0", "from 0.01 to 999"),
        ("A.arrival", "", "from 0 to 999"),
        ("A.arrival", "-1", "from 0 to 999"),
        ("A.arrival", "1.234", "two decimals"),
        ("G.arrival", "1", "no setting"),
        ("quantum", "0.1", "at least 0.26"),
        ("names", "P1,P2", "6 different names"),
        ("nodes", "17", "1 to 16"),
        ("jobs", &["0:1:1"; 27].join(","), "1 to 26"),
    ] {
        let error = table("policy=rr").with(key, value).unwrap_err();
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn pasted_rows_can_have_many_shapes() {
    let paste = |field, text| table("").with_pasted(field, text).map(|(table, _)| table);
    for (text, names) in [
        ("Process,Arrival Time,Burst Time\r\nP1,0,9\r\nP2,1,2.5\r\n", "P1,P2"),
        ("Process ID Burst Time (ms) Arrival Time\n1 9 0\n2 2.5 1", "#1,#2"),
        ("| Job | AT | BT | Wait |\n|---|---|---|---|\n| A | 0 | 9 | 0 |\n| B | 1 | 2.5 | 8 |", "A,B"),
        ("0\t9\n1\t2,5", "A,B"),
        ("Job,Note,Arrival,Burst\nP1,\"5,6,7\",0,9\nP2,\"a; b\",1,\"2,5\"", "P1,P2"),
        ("sep=;\rWeek 3;;;\rJob;Arrival;Priority;Burst\rP1;0;1,0;9\rP2;1;1.0;2,5\rTotal;1;2;11,5", "P1,P2"),
        ("\"P1,0,9\"\n\"P2,1,2.5\"", "P1,P2"),
        ("Proceso,Llegada,Ráfaga\nP1,0,9\nP2,1,2.5", "P1,P2"),
        ("进程\t到达时间\t运行时间\nP1\t0\t9\nP2\t1\t2.5", "P1,P2"),
        ("P1 0 9 1\nP2 1 2.5 1", "P1,P2"),
        ("same 0 9\nsame 1 2.5", "A,B"),
        ("R&D 0 9\n进程 1 2.5", "RD,进程"),
    ] {
        let expected = table(&format!("nodes=1&policy=fcfs&jobs=0:1:9,1:1:2.5&names={names}"));
        assert_eq!(paste("", text), Ok(expected), "{text}");
    }
    assert_eq!(paste("", "A 0 8 10 20"), Ok(table("nodes=8&jobs=0:8:10:20")));
    assert_eq!(paste("B.arrival", "7\n8"), table("").with("B.arrival", "7").unwrap().with("C.arrival", "8"));
    for text in ["", "hello", "Job,Arrival\n1,2", "0 9\n1", "0 9\n1 x", &"0 1\n".repeat(27)] {
        assert!(table("").with_pasted("", text).is_err(), "{text}");
    }
}

#[test]
fn names_stay_with_their_jobs() {
    let named = table("jobs=0:1:1,0:1:2,0:1:3&names=P1,P2,Process 3");
    let edited = named.without(0).unwrap().with_another_job().unwrap();
    assert_eq!([0, 1, 2].map(|row| edited.names.short(row)), ["P2", "P3", "P4"]);
    assert_eq!(JobTable::of(&edited.source().unwrap()).as_ref(), Some(&edited));
    assert!(edited.with("A.runtime", "x").unwrap_err().starts_with("job P2's"));
}

#[test]
fn conservative_backfill_also_protects_the_second_pending_job() {
    for (conservative, waits) in [(0, [0, 10, 30, 0]), (1, [0, 10, 20, 30])] {
        let jobs = table(&format!("jobs=0:3:10,0:2:10,0:4:10,0:1:30&conservative={conservative}"));
        assert_eq!(jobs.schedule().unwrap().waits, waits.map(|wait| Minutes(100 * wait)));
    }
}
