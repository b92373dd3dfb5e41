//! What has to hold for whatever a parser makes of any bytes. Shared with the targets in `fuzz/`, which are guided by coverage.
#![allow(dead_code)] // each target there uses one of them

use switchyard_json::plain_json;
use switchyard_model::{FleetSpec, Resources, Service, SimTime};
use switchyard_site::kubernetes::read_scheduler_configuration;
use switchyard_site::read_fleet_yaml;
use switchyard_site::slurm_conf::{GresConf, SlurmConf, TopologyConf};
use switchyard_site::snapshot::ClusterSnapshot;
use switchyard_text::{Source, text_of};
use switchyard_traces::demand::Demand;
use switchyard_traces::downtime::Downtime;
use switchyard_traces::kubernetes::Dump;
use switchyard_traces::openb::{read_nodes, read_pods};
use switchyard_traces::{ReadOptions, WriteFormat, fault_trace, kind_of, read, write};
use switchyard_workload::{Format, LimitModel, LoadScale, Profile, Recipe, Shake, Slice, fleet_for};

/// Reads the bytes as jobs in this format, and checks the result.
pub(crate) fn jobs(bytes: &[u8], format: Format) {
    // Read with format detection first, and then with the given format.
    let _ = kind_of("f", bytes);
    let _ = read("f", bytes, &ReadOptions { skip_damaged: true, ..ReadOptions::default() });
    if let Ok(text) = text_of("f", bytes) {
        assert_eq!(plain_json(&text).matches('\n').count(), text.matches('\n').count());
    }
    let options = ReadOptions { format: Some(format), keep_running: true, ..ReadOptions::default() };
    let Ok((workload, report)) = read("f", bytes, &options) else { return };
    let _ = report.to_string();
    assert_eq!(report.jobs, workload.jobs.len() as u64);
    assert!(workload.jobs.windows(2).all(|pair| pair[0].spec.submit <= pair[1].spec.submit));
    let mut ids: Vec<_> = workload.jobs.iter().map(|job| job.spec.id).collect();
    ids.sort_unstable();
    ids.dedup();
    assert_eq!(ids.len(), workload.jobs.len());
    let _ = fleet_for(&workload).build();
    let _ = Profile::of(&workload, workload.declared_procs.unwrap_or(8));
    for format in WriteFormat::ALL {
        let mut out = Vec::new();
        write(&workload, format, &mut out).expect("memory takes everything");
        assert!(std::str::from_utf8(&out).is_ok());
    }
    let _ = Slice::Jobs { from: 1, to: 2 }.apply(&mut workload.clone());
    let _ = LoadScale::Percent(90.0).apply(&mut workload.clone(), 4);
}

/// A table of jobs, also with a mapping that makes nearly any table one.
pub(crate) fn table(bytes: &[u8]) {
    jobs(bytes, Format::Csv);
    let columns = Some(vec!["submit=0".to_owned(), "procs=1".to_owned()]);
    drop(read("f", bytes, &ReadOptions { columns, skip_damaged: true, ..ReadOptions::default() }));
    demand_and_events(bytes);
}

/// The tables that hold no jobs. A curve must survive its text form, which is how links and scenarios store it.
fn demand_and_events(bytes: &[u8]) {
    let text = &String::from_utf8_lossy(bytes);
    if let Ok(demand) = Demand::read("f", text) {
        let mut service: Service = "chat:gpus=1,peak=4".parse().expect("it is right");
        demand.apply_to(&mut service).expect("a peak scales any demand");
        service.to_string().parse::<Service>().expect("the curve is valid");
    }
    let fleet = FleetSpec::uniform("n", 4, Resources::cpus(8)).build().expect("it is right");
    drop(fault_trace::read("f", text, &fleet, SimTime::from_secs(1_773_100_800)));
    drop(Downtime::read("f", text));
}

/// Reads the bytes as a `slurm.conf`.
pub(crate) fn slurm_conf(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    if let Ok(conf) = SlurmConf::read("f", &text, &mut |_| Ok("PriorityWeightAge=1\n".to_owned())) {
        cluster(&conf);
    }
}

/// The `slurm.conf` that fuzzed `topology.conf` and `gres.conf` files are read with.
const MACHINES: &str = "TopologyPlugin=topology/tree\nNodeName=a[1-4] CPUs=8 Gres=gpu:2\nNodeName=b[1-4] CPUs=8 Gres=gpu\nNodeName=c CPUs=1\n";

fn machines() -> SlurmConf {
    SlurmConf::read("f", MACHINES, &mut |_| Err("no".to_owned())).expect("it is right")
}

/// Reads the bytes as a `topology.conf`.
pub(crate) fn topology_conf(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    if let Ok(topology) = TopologyConf::read("f", &text, &mut |_| Ok("SwitchName=x Nodes=c".to_owned())) {
        let mut conf = machines();
        conf.set_topology(topology);
        cluster(&conf);
        assert_eq!(conf.fleet().map(|fleet| fleet.build().map(|fleet| fleet.nodes().len())), Some(Ok(9)));
    }
}

/// Reads the bytes as a `gres.conf`.
pub(crate) fn gres_conf(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    if let Ok(gres) = GresConf::read("f", &text, &mut |_| Ok("Name=gpu".to_owned())) {
        let mut conf = machines();
        conf.complete_gres(&gres);
        cluster(&conf);
        assert_eq!(conf.fleet().map(|fleet| fleet.classes.iter().map(|class| class.count).sum()), Some(9u32));
    }
}

fn cluster(conf: &SlurmConf) {
    let _ = conf.notes();
    if let Some(Ok(fleet)) = conf.fleet().map(|spec| spec.build()) {
        let _ = conf.site(&fleet);
    }
}

/// A dump of `kubectl`, as a trace and as a snapshot, and a scheduler's configuration.
pub(crate) fn kubernetes(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    drop(read_scheduler_configuration("f", &text, ""));
    if let Some(state) = ClusterSnapshot::read(&[("f", &text)], None).ok().and_then(|snapshot| snapshot.pods)
    {
        for pod in &state.pods {
            assert!(
                pod.spec < state.specs.len()
                    && pod.node.is_none_or(|node| (node as usize) < state.nodes.len())
            );
        }
    }
    let mut dump = Dump::default();
    if Source::open("f", bytes).is_ok_and(|mut source| dump.add(&mut source).is_ok()) {
        drop((dump.summary(), dump.cautions()));
        let nodes = dump.nodes();
        drop(dump.trace(nodes));
    }
}

/// Tables of pods.
pub(crate) fn pods(bytes: &[u8]) {
    drop(read_pods("f", &String::from_utf8_lossy(bytes)));
}

/// Tables of GPU nodes.
pub(crate) fn nodes(bytes: &[u8]) {
    drop(read_nodes("f", &String::from_utf8_lossy(bytes)));
}

pub(crate) fn fleet_yaml(bytes: &[u8]) {
    if let Ok(spec) = read_fleet_yaml("f", &String::from_utf8_lossy(bytes)) {
        let _ = spec.build();
    }
}

/// Parses the bytes as each kind of command-line value.
pub(crate) fn words(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let _ = text.parse::<LimitModel>();
    let _ = text.parse::<LoadScale>();
    let _ = text.parse::<Shake>();
    let _ = text.parse::<Slice>();
    if let Ok(recipe) = text.parse::<Recipe>()
        && recipe.jobs < 1_000
    {
        let _ = recipe.generate(Some(64));
    }
}
