//! Fault traces as spreadsheets save them.

use switchyard_model::{FleetSpec, Resources, SimTime};
use switchyard_traces::fault_trace;

/// 2026-03-10 00:00 UTC.
const FIRST_SUBMIT: SimTime = SimTime::from_secs(1_773_100_800);

/// The node of each fault, and the hours at which it starts and ends.
fn hours(text: &str, first_submit: SimTime) -> Result<Vec<[u64; 3]>, String> {
    let fleet = FleetSpec::uniform("lab", 4, Resources::cpus(8)).build().unwrap();
    let read = fault_trace::read("faults.csv", text, &fleet, first_submit);
    let hour = |at: SimTime| at.as_micros() / 3_600_000_000;
    let (faults, _) = read.map_err(|error| error.to_string())?;
    Ok(faults.iter().map(|fault| [fault.node.0.into(), hour(fault.start), hour(fault.end)]).collect())
}

#[test]
fn one_fault_is_written_in_many_ways() {
    for text in [
        "node,start_day,end_day,level,class\n#1,0,1\n3,0.5,2.125\n",
        "Faults in March\n\nNode;Start day;End day\n3;0,500;2,125\n",
        "node,start_day,end_day\n3.0,0.5,2.125\n",
        "host,start (h),end (h)\n3,12,51\n",
        "node,start,end\n0,1 Mar 2026 00:00,2 Mar 2026 00:00\n3,10 Mar 2026 12:00,12 Mar 2026 03:00\n",
    ] {
        assert_eq!(hours(text, FIRST_SUBMIT), Ok(vec![[3, 12, 51]]), "{text}");
    }
}

#[test]
fn times_that_cannot_be_placed_are_refused() {
    for (text, advice) in [
        ("node,start,end\n3,1,2\n", "have a unit in its name"),
        ("node,start,end\n3,2026-03-10 12:00,2026-03-11 12:00\n", "the jobs don't"),
        ("node,start_day,end_day\n#REF!,1,2\n3,1,2\n", "found \"#REF!\""),
        ("node,start_day\n3,1\n", "no column named end_day"),
        ("node,start_day,end_day\n3,2,1\n", "line 2: end_day must be at least start_day"),
    ] {
        let error = hours(text, SimTime::ZERO).unwrap_err();
        assert!(error.contains(advice), "{text}\n{error}");
    }
}
