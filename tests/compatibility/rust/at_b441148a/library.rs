//! The public names of `switchyard` at commit b441148a that the earlier lists don't have.

use switchyard::*;

use switchyard::{
    ClusterView as _, CustomError as _, CustomScheduler as _, Hooks as _, JobId as _, JobView as _, Map as _,
    NodeId as _, NodeView as _, VERSION as _, Value as _, json as _,
};

types! {
    Cluster: items(jobs nodes events finish state notes) traits(Clone Debug);
    Comparison: fields(summary runs notes) traits(Clone Debug Serialize);
    Error: items(kind) traits(Clone Eq Error);
    ErrorKind: variants(Setting, Io(_), Input, Scheduler, Interrupted, NoReaders, Internal) traits(Copy Debug
        Eq);
    Forecast: fields(jobs details notes) traits(Clone Debug Serialize);
    Jobs: fields(table notes) traits(Clone Debug Serialize);
    Replay: items(policy metrics metric notes jobs never_started) traits(Debug);
    Simulation: items(cluster compare forecast jobs replay new) traits(Clone Debug Default);
    State: fields(simulated_s policy leader pending running finished requeued backfilled mean_wait_per_start_s
        served_share done violations digest) traits(Clone Debug PartialEq Serialize);
    Table: items(len is_empty column columns to_csv) traits(Clone Debug Default Eq Serialize);
}

struct ShortestFirst;

impl CustomScheduler for ShortestFirst {
    fn hooks(&self) -> Hooks {
        Hooks::PRIORITY
    }

    fn priority(&self, job: &JobView) -> Result<f64, CustomError> {
        Ok(-job.limit_minutes)
    }
}

/// Calls the generic methods, which the list can't name.
#[test]
fn a_program_replays_its_own_scheduler_and_steps_a_cluster() -> Result<(), Error> {
    let jobs = b"submit,runtime,limit,cpus\n0,100,100,1\n10,50,50,1\n20,30,30,1\n";
    let simulation = Simulation::new().file("jobs.csv", &jobs[..]).set("trace", "jobs.csv").set("procs", 1);
    let replay = simulation.clone().scheduler("shortest", ShortestFirst).stop_if(|| false).replay()?;
    assert_eq!(
        (replay.policy(), replay.metric("mean_to_last_start_s").map(f64::round)),
        ("easy+shortest", Some(67.0))
    );

    let mut cluster = simulation.cluster()?;
    cluster.advance("1min")?;
    cluster.inject(json!({"crash_replica": cluster.state().leader}))?;
    cluster.finish()?;
    assert_eq!(cluster.state().finished, 3);
    Ok(())
}
