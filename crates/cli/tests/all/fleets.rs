//! `switchyard sweep --vary` with cluster sizes and sites.

use crate::common::{error_in, figures, file, lines_with, switchyard};

/// Runs the command and returns a function that looks up a CSV column by name.
fn table(args: &[&str]) -> impl Fn(&str) -> Vec<String> + use<> {
    let said = switchyard(args);
    assert_eq!(said.code, 0, "{}", said.err);
    let mut reader = csv::Reader::from_reader(said.out.as_bytes());
    let heads = reader.headers().unwrap().clone();
    let rows: Vec<csv::StringRecord> = reader.records().map(Result::unwrap).collect();
    move |name| {
        let place = heads.iter().position(|head| head == name).unwrap_or_else(|| panic!("{name}: {heads:?}"));
        rows.iter().map(|row| row[place].to_owned()).collect()
    }
}

/// Asserts approximate equality, since parsing JSON can change a float's last digit.
fn near(cell: &str, alone: &serde_json::Value) {
    let (cell, alone) = (cell.parse::<f64>().unwrap(), alone.as_f64().unwrap());
    assert!((cell - alone).abs() <= 1e-9 * alone.abs(), "{cell} {alone}");
}

/// Each row is what `replay` says with the same options.
#[test]
fn clusters_vary_alone_and_together_with_policies() {
    let lab = ["--generate", "seed-lab:60:3", "--gpus", "2"];
    let vary = ["--vary", "nodes=8,16", "--vary", "policy=easy,seed-lab", "--vary", "cpus=8,16"];
    let of = table(&[&["sweep"], &lab[..], &vary, &["--metrics"]].concat());
    assert_eq!(of("nodes").join(" "), "8 8 8 8 16 16 16 16");
    assert_eq!(of("cpus").join(" "), "8 16 8 16 8 16 8 16");
    assert_eq!(of("policy")[1..3], ["easy", "seed-lab"]);
    assert_eq!(of("fleet")[5], "16 nodes, 256 CPUs, 32 GPUs");
    let digests = of("fleet_digest");
    assert!(digests[0] == digests[2] && digests[0] != digests[1] && digests[0] != digests[4], "{digests:?}");
    for row in 0..8 {
        let (nodes, cpus, policy) = (&of("nodes")[row], &of("cpus")[row], &of("policy")[row]);
        let alone = ["--nodes", nodes, "--cpus", cpus, "--policy", policy, "--metrics"];
        let alone = figures(&[&["replay"], &lab[..], &alone].concat());
        for figure in ["cpu_utilization", "gpu_utilization"] {
            near(&of(figure)[row], &alone[figure]);
        }
        match &*of("never_started")[row] {
            "0" => near(&of("mean_wait_s")[row], &alone["mean_wait_s"]),
            _ => assert_eq!(of("mean_wait_s")[row], ""),
        }
        near(&of("metric_idle_cpus")[row], &alone["metrics"]["idle_cpus"]["value"]);
    }
}

#[test]
fn clusters_are_given_by_name_or_file_and_sites_by_file() {
    let fleet = file(
        "fleets.json",
        r#"{"name":"two","classes":[{"name":"n","count":2,"node":{"cpus":8,"gpus":0,"memory_mib":1000},"nodes_per_rack":4}]}"#,
    );
    let jobs = "submit,runtime,limit,nodes,cpus,partition\n0,60,60,1,8,a\n0,60,60,1,8,a\n";
    let jobs = file("fleets_jobs.csv", jobs);
    let wide = file("fleets_wide.json", r#"{"partitions":[{"name":"a"}]}"#);
    let narrow = file("fleets_narrow.json", r#"{"partitions":[{"name":"a","nodes":[0]}]}"#);
    let (fleets, sites) = (format!("fleet={fleet},yard"), format!("site={wide},{narrow}"));
    let of = table(&["sweep", &jobs, "--policy", "easy", "--vary", &fleets, "--vary", &sites]);
    assert_eq!(of("fleet_name"), [&*fleet, &*fleet, "yard", "yard"]);
    assert_eq!(of("site"), [&*wide, &*narrow, &*wide, &*narrow]);
    // The jobs run together on two nodes and sequentially on one. A node of the default cluster fits both.
    assert_eq!(of("mean_wait_s"), ["0", "30", "0", "0"]);
    let digests = of("site_digest");
    assert!(digests[0] != digests[1], "{digests:?}");
}

/// The poisson generator sizes its jobs relative to the cluster.
#[test]
fn generators_that_size_jobs_per_cluster_get_a_note() {
    let said =
        switchyard(&["sweep", "--generate", "poisson:50:1", "--policy", "easy", "--vary", "procs=64,128"]);
    assert_eq!(said.code, 0);
    let note = lines_with(&said.err, "poisson");
    insta::assert_snapshot!(note, @"poisson sizes its jobs for each cluster, so the jobs differ between runs. To use the same jobs everywhere, save them with `switchyard generate` and sweep that file.");
    let lab = ["sweep", "--generate", "seed-lab:50:1", "--policy", "easy", "--vary", "procs=64,128"];
    assert!(!switchyard(&lab).err.contains(note.split_once("poisson").unwrap().1));
}

#[test]
fn invalid_clusters_are_refused() {
    let refused = |more: &[&str]| {
        let said = switchyard(&[&["sweep", "--generate", "yard:9:1", "--policy", "easy"], more].concat());
        assert_eq!((said.code, &*said.out), (2, ""), "{more:?}: {}", said.err);
        error_in(&said.err)
    };
    insta::assert_snapshot!(refused(&["--vary", "nodes=2,4"]), @"error: --nodes requires --cpus, the number of CPUs per node, as in --nodes 16 --cpus 8, or a preset such as --hardware dgx-h100");
    insta::assert_snapshot!(refused(&["--vary", "cpus=2,4"]), @"error: --cpus and --gpus are per node, so they require --nodes");
    insta::assert_snapshot!(refused(&["--vary", "procs=2,4", "--nodes", "3", "--cpus", "1"]), @"error: --fleet, --procs and --nodes each describe the whole cluster; use only one of them");
    insta::assert_snapshot!(refused(&["--vary", "procs=0,4"]), @r#"error: invalid value "0" for --vary procs: enter a whole number of at least 1"#);
    insta::assert_snapshot!(refused(&["--vary", "procs=4,8", "--procs", "2"]), @"error: procs is set by both --vary and --procs; remove one of them");
    insta::assert_snapshot!(refused(&["--vary", "procs=100000..1000000:1000"]), @"error: the clusters in this sweep have 495550000 nodes in total, and the limit is 4194304; use fewer or smaller clusters");
    insta::assert_snapshot!(refused(&["--vary", "fleet=yard,yrd"]), @r#"error: unknown cluster "yrd"; use one of yard, seed-lab, k8s-lab, k8s-lab-homogeneous, or the path of a cluster description file"#);
}
