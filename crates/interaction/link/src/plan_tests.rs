//! Links to clusters that the New cluster form describes.
#![allow(clippy::unwrap_used)]

use switchyard_inputs::input_file::InputFile;
use switchyard_runs::import::Import;
use switchyard_runs::run_source::RunSource;
use switchyard_view::cluster_builder::ClusterBuilder;

use super::tests::open;
use super::*;

fn link_to(source: &RunSource, files: Files<'_>) -> String {
    Writer::default().write(&Link { origin: Origin::of(source, files).unwrap(), ..Link::default() }).unwrap()
}

#[test]
fn a_new_visit_names_its_hardware_and_an_earlier_link_has_none() {
    assert_eq!(
        link_to(&RunSource::small_cluster(), Files::default()),
        "v=2&hardware=dgx-h100&nic_failover=off"
    );
    assert_eq!(
        open("v=1&hardware=dgx-h100&nic_failover=off&t=0").unwrap().source.scenario,
        RunSource::small_cluster().scenario
    );
    assert!(open("v=1&hardware=dgx-h100&t=0").unwrap().source.scenario.nic_failover);
    assert!(open("v=1&nodes=8&seed=3&policy=fcfs&t=0").unwrap().time.world().fabric().is_none());
}

/// A link stores only the name of a mix, so these digests hold its jobs in place.
#[test]
fn released_plans_keep_their_digests() {
    let links = [
        "v=1&hardware=dgx-h100",
        "v=1&hardware=gb200-nvl72&nodes=18&workload=distributed&load=80&seed=3",
        "v=1&hardware=none&nodes=3&policy=seed-lab&weight_age=5&workload=small",
        "v=1&hardware=dgx-b200&nodes=8&workload=training&run_days=2&failure_rate=900&checkpoint=5min&repair=1h&spares=1",
    ];
    let digests = links.map(|link| {
        let opened = open(link).unwrap();
        assert_eq!(link_to(&opened.source, Files::default()), link.replace("v=1", "v=2"));
        opened.time.world().digest().to_string()
    });
    assert_eq!(digests, ["db2ad3d090a7ef7f", "ddc27cf0fa8c0edf", "5b9bbdeef976051d", "22e01062154501b8"]);
}

#[test]
fn a_question_is_kept_and_an_impossible_plan_is_refused() {
    let text = "v=2&hardware=pcie&what_if=more-nodes:8";
    assert_eq!(Writer::default().write(&Link::read(text).unwrap()).unwrap(), text);
    let refusal = |text| Link::read(text).unwrap_err().to_string();
    assert!(refusal("v=1&nodes=4&spares=4").contains("spares is invalid"));
    assert!(refusal("v=1&hardware=dgx-h100&nodes=99999").contains("from 1 to 2,048"));
}

#[test]
fn a_link_to_a_slurm_conf_has_only_its_checksum_and_asks_for_the_file() {
    let mut import = Import::default();
    import
        .add(vec![InputFile::new("slurm.conf", b"ClusterName=c\nNodeName=secret[1-4] CPUs=8 Gres=gpu:2\n")]);
    import.read_at_once();
    let source = ClusterBuilder::new(&RunSource::small_cluster(), 32, &import).source().unwrap();
    let text = link_to(&source, Files::of(&import, None));
    assert!(text.starts_with("v=2&hardware=none&nic_failover=off&trace_conf=") && text.len() < 60, "{text}");
    let origin = Link::read(&text).unwrap().origin;
    assert!(origin.source(Files::default()).unwrap_err().contains("slurm.conf"));
    assert_eq!(origin.source(Files::of(&import, None)).unwrap().scenario, source.scenario);
}

#[test]
fn a_link_carries_teams_and_reclaim() {
    let text = "v=2&hardware=none&nodes=4&policy=volcano&teams=a:16,b:8:4&reclaim=on";
    let opened = open(text).unwrap();
    assert_eq!(link_to(&opened.source, Files::default()), text);
    let queues = opened.time.world().queues();
    assert_eq!((queues.teams[1].borrow, queues.reclaim), (Some(4), Some(true)));
}

#[test]
fn a_link_to_queue_manifests_has_only_their_checksum() {
    let manifest = "apiVersion: scheduling.volcano.sh/v1beta1\nkind: Queue\nmetadata:\n  name: secret\nspec:\n  weight: 1\n";
    let trace = "job_id,submit,runtime,limit,gpus,account\n1,0,60,120,1,secret\n";
    let (traces, mut import) = (vec![InputFile::new("jobs.csv", trace.as_bytes())], Import::default());
    import.add([traces.clone(), vec![InputFile::new("queues.yaml", manifest.as_bytes())]].concat());
    import.read_at_once();
    let plain = import.source(switchyard_controls::intent::FleetChoice::Derived, 56).unwrap();
    for source in [plain, ClusterBuilder::new(&RunSource::small_cluster(), 32, &import).source().unwrap()] {
        assert_eq!(&*source.world().unwrap().policy().name, "volcano");
        let text = link_to(&source, Files::of(&import, None));
        assert!(text.contains("trace_queues=") && !text.contains("secret"), "{text}");
        let origin = Link::read(&text).unwrap().origin;
        assert!(origin.source(Files { traces: &traces, ..Files::default() }).is_err());
        assert_eq!(origin.source(Files::of(&import, None)).unwrap().scenario, source.scenario);
    }
}

#[test]
fn a_link_carries_the_real_size_of_a_guessed_cluster() {
    use switchyard_controls::intent::{FleetChoice, ImportIntent};
    let mut import = Import::default();
    import.add(vec![InputFile::new("jobs.csv", b"submit,runtime,nodes,gpus\n0,60,2,16\n")]);
    import.read_at_once();
    import.apply(&ImportIntent::SetNodes(Some(12)));
    let source = import.source(FleetChoice::Derived, 56).unwrap();
    let text = link_to(&source, Files::of(&import, None));
    assert!(text.contains("&trace_nodes=12"), "{text}");
    import.apply(&ImportIntent::SetNodes(None));
    let opened = Link::read(&text).unwrap().origin.source(Files::of(&import, None)).unwrap();
    assert_eq!(opened.world().unwrap().fleet().nodes().len(), 12);
}

#[test]
fn a_link_takes_a_modified_policy_and_any_duration() {
    let opened = open("v=1&nodes=4&policy=easy+order=shortest&t=1:00:00&lease=2min").unwrap();
    let world = opened.time.world();
    assert_eq!((&*world.policy().name, world.now()), ("easy+order=shortest", SimTime::from_secs(3_600)));
    assert_eq!(world.timing().lease_micros, 120_000_000);
    let again = open(&link_to(&opened.source, Files::default())).unwrap();
    assert_eq!(again.source.scenario, opened.source.scenario);
    let read = |text| Link::read(text).unwrap();
    assert_eq!(read("v=1&checkpoint=1:30:00"), read("v=1&checkpoint=90min"));
    assert_eq!(read("v=1&what_if=policy:easy+order=f1").what_if, "policy=easy+order=f1".parse().ok());
}
