//! The public names of `switchyard-scheduler` at commit b4471711 that the earlier lists don't have.

use switchyard_scheduler::*;

types! {
    Advice: fields(text changes) traits(Clone Debug);
    CustomError: fields(is_built_in);
    NamedPolicy: items(listed title summary);
    Policy: items(check_turns);
    Proposal: fields(job policy site) items(new) traits(Clone Debug);
    Run: items(response_times mean_response_secs);
    Snapshot: items(advice);
}
