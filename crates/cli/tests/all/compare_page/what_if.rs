//! The New cluster form and the command line that it offers give the same answer, to the last digit.

use switchyard_engine::what_if::Answer;
use switchyard_runs::import::Import;
use switchyard_runs::recorded::{Check, Fit, Missing};
use switchyard_view::cluster_builder::{ClusterBuilder, answer};

use super::*;

const CONF: &str = "ClusterName=c\nSchedulerType=sched/builtin\nNodeName=gpu[1-4] CPUs=32 Gres=gpu:4\nPartitionName=batch Nodes=gpu[1-4]\n";
const TRACE: &str = "submit,runtime,limit,nodes,gpus\n0,90000,99000,2,4\n10,50000,60000,3,4\n20,7000,9000,1,2\n30,80000,90000,4,4\n";

fn assert_agree(
    test: &str,
    files: &[(&str, &str)],
    fields: &[(&str, &str)],
    question: &str,
) -> Option<Check> {
    let mut import = Import::default();
    import.add(files.iter().map(|(name, text)| InputFile::new(name, text.as_bytes())).collect());
    import.read_at_once();
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 32, &import);
    fields.iter().for_each(|(key, text)| builder.set(key, text).unwrap());
    builder.ask(question);
    let (source, question) = builder.work().unwrap();
    let mut on_page = answer(&source, &question).unwrap();
    assert!(on_page.bars[0].values[0] > 0.0, "{on_page}");

    let folder = crate::common::scratch(test);
    fs::create_dir_all(&folder).unwrap();
    let saved = builder.command_files();
    for (name, text) in files.iter().copied().chain(saved.iter().map(|(name, text)| (*name, text.as_str()))) {
        fs::write(folder.join(name), text).unwrap();
    }
    let printed = shell(&folder, &format!("{} --json", builder.command().unwrap()));
    // Both go through JSON, whose reader may round a last digit.
    let parsed = |text: &str| serde_json::from_str::<Value>(text).unwrap();
    let check = on_page.check.take();
    assert_eq!(
        parsed(&printed).get("recorded"),
        check.as_ref().map(|check| parsed(&check.json().to_string())).as_ref()
    );
    let on_page: Answer = serde_json::from_str(&serde_json::to_string(&on_page).unwrap()).unwrap();
    assert_eq!(serde_json::from_str::<Answer>(&printed).unwrap(), on_page);
    check
}

#[test]
fn a_training_run_with_failures() {
    let fields = [
        ("nodes", "8"),
        ("workload", "training"),
        ("run_nodes", "5"),
        ("run_days", "2"),
        ("load", "80"),
        ("failure_rate", "200"),
        ("checkpoint", "90 min"),
        ("repair", "2 h"),
        ("spares", "1"),
        ("policy", "seed-lab-easy"),
        ("weight_age", "5000"),
    ];
    assert_agree("what-if-training", &[], &fields, "failure-rate=0");
    let other =
        [&fields[..], &[("other", "placement=best-fit lemons=50% speedup=dgx-b200:1.5 limits=exact")]]
            .concat();
    assert_agree("what-if-other", &[], &other, "hardware=dgx-b200");
    assert_agree(
        "what-if-hardware",
        &[],
        &[&fields[..7], &[("speedup", "gb200-nvl72:2")]].concat(),
        "hardware=gb200-nvl72",
    );
    assert_agree("what-if-generic", &[], &[&fields[..7], &[("hardware", "none")]].concat(), "nodes=+2");
}

#[test]
fn a_training_run_on_every_node() {
    let fields = [
        ("nodes", "8"),
        ("workload", "training"),
        ("load", "100"),
        ("run_nodes", "8"),
        ("failure_rate", "200"),
        ("checkpoint", "1 h"),
    ];
    assert_agree("what-if-every-node", &[], &fields, "failure-rate=0");
}

#[test]
fn generated_jobs_on_a_resized_slurm_conf() {
    let fields = [("nodes", "6"), ("workload", "training"), ("run_days", "1")];
    assert_agree("what-if-conf", &[("slurm.conf", CONF)], &fields, "nodes=+2");
}

#[test]
fn the_compare_tab_keeps_a_planned_clusters_hardware_and_failures() {
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 32, &Import::default());
    for (test, nodes) in [("planned-first", "32"), ("planned-small", "4")] {
        for (key, text) in [("nodes", nodes), ("failure_rate", "100"), ("checkpoint", "15min")] {
            builder.set(key, text).unwrap();
        }
        let saved =
            Saved::of(test, &builder.source().unwrap(), &[CompareIntent::Workloads(1), CompareIntent::Run]);
        assert!(saved.finished.command.contains("--hardware dgx-h100"), "{}", saved.finished.command);
        saved.assert_same_figures();
    }
    let intents = [
        CompareIntent::TogglePolicy("first-fit-fifo".into()),
        CompareIntent::Workloads(1),
        CompareIntent::Run,
    ];
    let per_pod = Saved::of("planned-pods", &RunSource::small_cluster(), &intents);
    assert!(per_pod.finished.command.contains("--hardware"), "{}", per_pod.finished.command);
    per_pod.assert_same_figures();
}

#[test]
fn searches_on_a_trace() {
    let files = [("jobs.csv", TRACE), ("slurm.conf", CONF)];
    assert_agree("what-if-nodes", &files, &[], "p95-wait=1h");
    assert_agree(
        "what-if-derived",
        &files[..1],
        &[("nodes", "4"), ("failure_rate", "300")],
        "checkpoint=best",
    );
    let own = [files[0], ("ours.json", r#"{"base": "pcie", "title": "Ours"}"#)];
    assert_agree("what-if-own", &own, &[("nodes", "4")], "policy=kubernetes");
}

/// Two one-hour jobs fill the cluster on each of ten days, and it was down for 20 hours of the fifth. The first arrives at 1,000 s.
#[test]
fn a_trace_with_recorded_waits() {
    let row = |job: u64| {
        let (submit, wait) =
            (1_000 + job / 2 * 86_400, 3_600 * (job % 2 + if job / 2 == 4 { 20 } else { 0 }));
        format!("{} {submit} {wait} 3600 8 -1 -1 8 3600 -1 1 1 1 -1 -1 -1 -1 -1\n", job + 1)
    };
    let guessed: String = (0..20).map(row).collect();
    let declared = format!("; MaxProcs: 8\n{guessed}");
    let check = |trace: &str, fields: &[(&str, &str)]| {
        assert_agree("what-if-recorded", &[("log.swf", trace)], fields, "load=1.3")
    };
    let calibrated = check(&declared, &[]).unwrap();
    assert_eq!((calibrated.fit, calibrated.overall.replayed_s), (Fit::Good, Some(9_000.0)));
    assert_eq!(check(&declared, &[("calibrate", "off")]).unwrap().missing, Some(Missing::Outages));
    assert!(check(&guessed, &[]).unwrap().is_guess);
    assert!(!check(&guessed, &[("nodes", "1")]).unwrap().is_guess);
    assert_eq!(check(&declared, &[("other", "stop-after=5d")]), None);
}

#[test]
fn the_compare_tab_splits_a_mix_as_the_command_does() {
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 32, &Import::default());
    for (key, text) in [("hardware", "none"), ("nodes", "6"), ("load", "70"), ("placement", "topology")] {
        builder.set(key, text).unwrap();
    }
    Saved::of(
        "planned-parts",
        &builder.source().unwrap(),
        &[CompareIntent::Workloads(5), CompareIntent::Run],
    )
    .assert_same_report();
}

/// The form fills in every field, but someone who types the command only gives the few that they have chosen.
#[test]
fn a_command_with_only_the_chosen_options_agrees_with_the_form() {
    let folder = crate::common::scratch("few-options");
    fs::create_dir_all(&folder).unwrap();
    for (hardware, mix, question) in [
        ("gb200-nvl72", "distributed", "placement=block"),
        ("dgx-h100", "research", "limits=exact"),
        ("pcie", "small", "nodes=+2"),
    ] {
        let mut builder =
            ClusterBuilder::for_new_cluster(&RunSource::small_cluster(), 32, &Import::default());
        for (key, text) in [("hardware", hardware), ("nodes", "4"), ("workload", mix)] {
            builder.set(key, text).unwrap();
        }
        builder.ask(question);
        let typed =
            format!("switchyard compare --hardware {hardware} --nodes 4 --mix {mix} --what-if {question}");
        let [typed, copied] =
            [typed, builder.command().unwrap()].map(|line| shell(&folder, &format!("{line} --json")));
        assert!(typed == copied, "{}", builder.command().unwrap());
    }
}

#[test]
fn an_option_that_only_has_one_use_gets_it() {
    let ask = |speedup| {
        let cluster =
            "--hardware dgx-h100 --generate yard:30:1 --nodes 8 --what-if hardware=pcie --json --speedup";
        crate::common::switchyard(
            &[&["compare"], &Vec::from_iter(cluster.split(' '))[..], &[speedup]].concat(),
        )
        .out
    };
    assert!(ask("0.5").contains("headline") && ask("0.5") == ask("pcie:0.5"));
}
