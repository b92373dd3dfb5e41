//! Small hand-checked histories. All times are on 2026-03-01, and the first job is submitted at 10:00.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use switchyard_model::{FleetSpec, Resources};
use switchyard_runs::replicate::Replicate;
use switchyard_scheduler::{Policy, ReplayOptions, replay};
use switchyard_settings::job_changes::JobChanges;
use switchyard_traces::{ReadOptions, read};

use super::*;

const POLICIES: [&str; 5] = ["fcfs", "easy", "conservative", "conservative-replan", "slurm"];

/// Writes `@10:00` as a full timestamp.
fn dated(text: &str) -> String {
    let mut parts = text.split('@');
    let first = parts.next().unwrap().to_owned();
    parts.fold(first, |all, part| format!("{all}2026-03-01T{}:00{}", &part[..5], &part[5..]))
}

/// Each row is `SUBMIT|START|MINUTES|LIMIT|NODES|RESERVATION`, and a job uses all 4 CPUs of its nodes.
fn trace(rows: &[&str]) -> Workload {
    let row = |(id, row): (u32, &&str)| {
        let cells: Vec<&str> = row.split('|').collect();
        let [secs, cpus] = [(2, 60), (4, 4)].map(|(cell, times)| cells[cell].parse::<u32>().unwrap() * times);
        format!("{id}|ada|lab|COMPLETED|{}|{}|{secs}|{}|{cpus}\n", cells[0], cells[1], cells[3..].join("|"))
    };
    let header = "JobID|User|Account|State|Submit|Start|ElapsedRaw|TimelimitRaw|NNodes|Reservation|NCPUS\n";
    let text = dated(&(header.to_owned() + &(1..).zip(rows).map(row).collect::<String>()));
    read("jobs.txt", text.as_bytes(), &ReadOptions::default()).unwrap().0
}

/// The nodes are named n1, n2 and so on.
fn fleet(nodes: u32) -> Fleet {
    FleetSpec::uniform("test", nodes, Resources::cpus(4)).build().unwrap()
}

fn site(table: &str, trace: &Workload, nodes: u32) -> (Site, String) {
    let (mut site, file) = (Site::default(), Downtime::read("t.txt", &dated(table)).unwrap());
    let notes = add_downtime(&mut site, &[file], trace, &fleet(nodes), false, Some("C")).unwrap();
    (site, notes.join("\n"))
}

/// Each reservation's start and end in minutes, and its nodes.
fn windows(site: &Site) -> Vec<(u64, u64, Vec<u32>)> {
    let window = |one: &AdvanceReservation| {
        (minutes(one.start), minutes(one.end), one.nodes.iter().map(|node| node.0).collect())
    };
    site.reservations.iter().map(window).collect()
}

const fn minutes(at: SimTime) -> u64 {
    at.as_micros() / 60_000_000
}

/// The minute in which each job starts. Every job must run exactly once.
fn starts(trace: &Workload, site: &Site, nodes: u32, policy: &str) -> Vec<u64> {
    let jobs = JobChanges::default().apply(trace.clone(), &fleet(nodes), site).unwrap().0.jobs;
    let options = ReplayOptions { site: Arc::new(site.clone()), ..ReplayOptions::default() };
    let mut spans =
        replay(Arc::new(fleet(nodes)), &jobs, &Policy::named(policy).unwrap(), options).unwrap().spans;
    spans.sort_by_key(|span| span.job);
    assert_eq!(spans.len(), jobs.len(), "{policy}");
    spans.iter().map(|span| minutes(span.start)).collect()
}

/// Job 1 starts although its limit reaches into the outage, and isn't killed. Job 2 waits for the node to return.
#[test]
fn an_outage_comes_unannounced_and_kills_no_job() {
    let trace = trace(&["@10:00|@10:00|60|120|1|", "@10:10|@12:00|10|10|1|"]);
    let (site, _) = site("NodeName|Start|End\nn1|@10:30|@11:30\nn1|@11:15|@12:00\n", &trace, 1);
    assert!(site.reservations.iter().all(AdvanceReservation::is_outage));
    for policy in POLICIES {
        assert_eq!(starts(&trace, &site, 1, policy), [0, 120], "{policy}");
    }
}

/// Job 1 can't end before the reservation begins. Jobs 2 and 3 ran in it: the limit of job 2 reaches past its end, and job 3
/// is so late that it runs afterward.
#[test]
fn jobs_run_in_their_reservation_and_others_keep_out() {
    let trace =
        trace(&["@10:00|@13:00|10|90|1|", "@10:05|@11:00|70|600|1|course", "@10:06|@11:30|5|5|1|course"]);
    let (site, _) = site("Name|Start|End|NodeName\ncourse|@11:00|@12:00|n1\n", &trace, 1);
    for policy in POLICIES {
        let starts = starts(&trace, &site, 1, policy);
        assert!(starts[0] >= 120 && starts[1].min(starts[2]) == 60, "{policy}: {starts:?}");
    }
}

#[test]
fn a_changed_reservation_follows_its_rows() {
    let trace =
        trace(&["@10:00|@12:30|300|300|2|a_long_reservation", "@10:00|@11:00|9|9|2|a_long_reservation"]);
    let rows = "Name|TimeStart|TimeEnd|NodeName\na_long_reserva+|@12:00|@14:00|n[1-2]\n\
        a_long_reserva+|@11:00|@11:30|n1\na_long_reserva+|@11:30|@15:00|n1\n";
    let (site, _) = site(rows, &trace, 3);
    assert_eq!(windows(&site), [(60, 120, vec![0]), (120, 240, vec![0, 1])]);
    // Job 2 doesn't fit on the one node that the reservation had when it started.
    let (jobs, notes) = JobChanges::default().apply(trace, &fleet(3), &site).unwrap();
    let requests: Vec<_> = jobs.jobs.iter().map(|job| job.spec.terms.reservation.as_deref()).collect();
    assert_eq!((requests, notes.len()), (vec![Some("recorded:a_long_reservation#2"), None], 1));
}

#[test]
fn accounts_tell_the_jobs_of_a_reservation_if_the_trace_does_not() {
    let trace = trace(&["@10:00|@11:00|10|90|1|"]);
    let with = |accounts| {
        site(&format!("Name|Start|End|NodeName|Assocs\nr|@11:00|@12:00|n1|{accounts}\n"), &trace, 1)
    };
    assert_eq!(starts(&trace, &with("lab").0, 1, "easy"), [60]);
    let (site, notes) = with("17,18");
    assert_eq!(starts(&trace, &site, 1, "easy"), [120]);
    assert!(notes.contains("sacct's Reservation column"), "{notes}");
}

#[test]
fn periods_are_cut_to_the_trace_and_the_rest_is_reported() {
    let trace = trace(&["@10:00|@10:00|240|240|1|"]);
    let rows = "NodeName|Start|End\nn1|@08:00|@09:00\nn1|@09:00|@10:30\nn2|@13:00|Unknown\n\
        login|@11:00|@12:00\nn2|@15:00|@16:00\n";
    let (site, notes) = site(rows, &trace, 2);
    assert_eq!(windows(&site), [(0, 30, vec![0]), (180, 240, vec![1])]);
    insta::assert_snapshot!(notes, @"
    t.txt: Using 2 node events, for 1.5 node-hours (18.8% of the cluster during the trace).
    t.txt: 2 rows: outside the period of the trace; skipped (first: line 2).
    t.txt: 1 row: names nodes that the simulated cluster doesn't have; those are skipped (first: line 5).
    t.txt: 1 row: not over at the time of the export; lasts until the trace ends (first: line 4).
    ");
}

#[test]
fn unknown_names_take_out_as_many_nodes_or_the_same_share() {
    let trace = trace(&["@10:00|@10:00|240|240|1|"]);
    let rows = "NodeName|Start|End|TRES\n|@08:00|Unknown|cpu=32,node=8\ngpu[1-4]|@11:00|@12:00|\n";
    let [(large, same_number), (small, same_share)] = [10, 4].map(|nodes| site(rows, &trace, nodes));
    assert_eq!(
        (windows(&large), windows(&small)),
        (vec![(60, 120, vec![0, 1, 2, 3])], vec![(60, 120, vec![0, 1])])
    );
    assert!(same_number.contains("the same number of nodes") && same_share.contains("the same share"));
}

#[test]
fn a_reservation_without_node_names_takes_its_cpus() {
    let trace = trace(&["@10:00|@10:00|240|240|1|"]);
    let rows = "Cluster|Name|TRES|TimeStart|TimeEnd\nc|a|cpu=6|@11:00|@12:00\nc|b|cpu=4|@11:30|@13:00\n";
    assert_eq!(windows(&site(rows, &trace, 4).0), [(60, 120, vec![0, 1]), (90, 180, vec![2])]);
}

#[test]
fn the_reservations_of_another_cluster_are_skipped() {
    let trace = trace(&["@10:00|@10:00|240|240|1|"]);
    for (rows, note) in [
        (
            "Name|Start|End|NodeName\ncourse|@09:00|@13:00|b[1-4]\n",
            "export it with sacctmgr --parsable2 show reservation Clusters=NAME",
        ),
        (
            "Cluster|Name|Start|End|NodeName\nbeta|course|@09:00|@13:00|n[1-4]\n",
            "it is from cluster \"beta\"",
        ),
    ] {
        let (site, notes) = site(rows, &trace, 4);
        assert!(site.reservations.is_empty() && notes.contains(note), "{notes}");
    }
}

#[test]
fn a_slice_has_the_downtime_of_its_own_period() {
    let trace = trace(&["@10:00|@10:00|10|10|1|", "@12:00|@13:00|10|10|1|"]);
    let (site, _) = site("NodeName|Start|End\nn1|@10:30|@11:00\nn1|@11:50|@13:00\n", &trace, 1);
    assert_eq!(windows(&Replicate::nth_slice(2, 2, 2).site(&site, Some(&trace))), [(0, 60, vec![0])]);
}

#[test]
fn a_trace_without_dates_is_refused() {
    let trace = read("jobs.csv", b"submit,runtime,procs\n0,5,1\n", &ReadOptions::default()).unwrap().0;
    let file = Downtime::read("events.txt", "NodeName|Start|End\n").unwrap();
    let error = add_downtime(&mut Site::default(), &[file], &trace, &fleet(1), true, None).unwrap_err();
    assert!(error.to_string().starts_with("events.txt: its times can't be matched"), "{error}");
}
