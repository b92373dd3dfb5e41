//! Programs written against `switchyard` at commit b4471711, which added no public name to it.

use switchyard::{Error, Simulation, Value};

#[test]
fn a_program_reads_response_times() -> Result<(), Error> {
    let jobs = include_bytes!("../../files/priorities.csv");
    let replay = Simulation::new()
        .file("jobs.csv", &jobs[..])
        .set("trace", "jobs.csv")
        .set("policy", "srtf")
        .replay()?;
    assert_eq!(replay.metric("mean_response_s"), Some(5.2));
    let last = replay.jobs().column("response_s").and_then(<[Value]>::last).and_then(Value::as_f64);
    assert_eq!(last, Some(1.0));
    Ok(())
}

#[test]
fn a_program_copies_a_cluster_during_an_election() -> Result<(), Error> {
    let scenario = include_bytes!("../../files/failover.json");
    let mut cluster = Simulation::new().file("a.json", &scenario[..]).set("scenario", "a.json").cluster()?;
    cluster.advance(66)?;
    assert_eq!(cluster.state().leader, None);
    for mut copy in [cluster.clone(), cluster] {
        copy.finish()?;
        assert_eq!(copy.state().digest, "b22fd86bd0fa3199");
    }
    Ok(())
}
