//! The public names of `switchyard-sim` at commit 913973ea that the earlier lists don't have.

use switchyard_sim::*;

types! {
    Command: items(fault);
    DetailedJob: fields(label yours);
    HandJob: items(NODE);
    Invariant: items(violation);
    Overwrite: fields(at index term) traits(Copy Debug Eq);
    Preempted: items(is_suspension);
    Replica: items(last_overwrite);
    Scenario: items(with_input_table on_clock_of);
    Stall: fields(job attempt cause units) traits(Copy Debug Eq);
    StallCause: variants(Node(_), Fault, Restart) traits(Copy Debug Eq);
    StuckUnits: fields(all busy) traits(Copy Debug Default Eq);
    World: items(lost_in_attempt input_table stalls stuck_at);
}
