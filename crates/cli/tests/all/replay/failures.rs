//! Hardware, failures and checkpoints on the command line, against published figures.

use serde_json::Value;
use switchyard_test_data::trace_path;

use crate::common::{figures, file, switchyard};

/// A trace with one job, as an engineer would write it.
fn one_job(name: &str, gpus: u32, days: u64) -> String {
    file(&format!("failures-{name}.csv"), &format!("id,submit,runtime,gpus\n1,0,{},{gpus}\n", days * 86_400))
}

fn args<'a>(command: &'a str, trace: &'a str, options: &'a str) -> Vec<&'a str> {
    [command, trace].into_iter().chain(options.split_whitespace()).collect()
}

fn replay(trace: &str, options: &str) -> Value {
    figures(&args("replay", trace, &format!("--policy easy-machine {options}")))
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap()
}

/// The columns of a sweep's table, by name.
fn column(table: &str, name: &str) -> Vec<String> {
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let place = reader.headers().unwrap().iter().position(|own| own == name).unwrap();
    reader.records().map(|row| row.unwrap()[place].to_owned()).collect()
}

/// The expected values follow from ETTR = τ / (M e^(R/M) (e^((τ + w)/M) − 1)), at the rate of Meta's RSC-1.
#[test]
fn ettr_matches_the_exact_formula() {
    let cases = [
        (1_024, "60m", "5m", "10m", 0.901),
        (16_384, "60m", "5m", "10m", 0.614),
        (16_384, "32.9m", "5m", "10m", 0.661),
        (16_384, "6m", "10s", "10m", 0.862),
        (16_384, "6m", "10s", "2m", 0.928),
    ];
    for (gpus, interval, write, restart, exact) in cases {
        let options = format!(
            "--hardware dgx-h100 --failure-rate 6.5 --checkpoint {interval} --checkpoint-write {write} --restart {restart}"
        );
        let run = replay(&one_job("formula", gpus, 365), &options);
        assert!((number(&run["ettr"]) - exact).abs() < 0.01, "{options}: {}", run["ettr"]);
        assert_eq!((number(&run["mean_wait_s"]), &run["usage"]["outcomes"]["completed"]), (0.0, &1.into()));
    }
}

#[test]
#[ignore = "needs fabric/faults.csv"]
fn the_public_fault_trace_gives_an_ettr_of_0_885() {
    let (trace, faults) = (one_job("recorded", 3_200, 308), trace_path("fabric/faults.csv"));
    let options = "--policy easy-machine --hardware dgx-h100 --checkpoint 60m --checkpoint-write 5m --restart 10m --fault-trace";
    let run = figures(&[&args("replay", &trace, options)[..], &[&faults]].concat());
    assert!((number(&run["ettr"]) - 0.885).abs() < 0.01, "{}", run["ettr"]);
}

/// Meta reports 419 interruptions in 54 days (arXiv 2407.21783). The tolerance is three standard errors of the mean of ten runs.
#[test]
fn llama_3s_rate_gives_419_interruptions_in_54_days() {
    let options = "--policy easy-machine --hardware dgx-h100 --failure-rate llama3 --checkpoint 10m --stop-after 54d --seeds 0..9";
    let counts =
        column(&switchyard(&args("sweep", &one_job("llama", 16_384, 60), options)).out, "interruptions");
    let mean = counts.iter().map(|count| count.parse::<f64>().unwrap()).sum::<f64>() / 10.0;
    assert!((mean - 419.0).abs() < 19.5 && counts[0] != counts[1], "{counts:?}");
}

#[test]
fn a_run_that_can_never_finish_says_why_and_exits_with_5() {
    let trace = one_job("hopeless", 1_024, 365);
    let stopped = |options: &str| {
        let options = format!("--policy slurm --hardware dgx-h100 --failure-rate 100 {options}");
        let said = switchyard(&args("replay", &trace, &options));
        assert_eq!(said.code, 5, "{}", said.err);
        said.err[said.err.rfind("Job 1").unwrap()..].to_owned()
    };
    insta::assert_snapshot!(stopped(""), @"
    Job 1 is unlikely to ever finish: after 1000 interruptions, it has checkpointed none of its 365 d runtime. The results only cover the run up to that point.
    With --checkpoint=15min, the run finishes.
    ");
    insta::assert_snapshot!(stopped("--checkpoint 1h --repair typical"), @"
    Job 1 is unlikely to ever finish: it waited 365 d for enough healthy nodes, with 64 still under repair. The results only cover the run up to that point.
    With --repair=0s, the run finishes.
    ");
}

#[test]
fn a_fault_trace_reads_the_same_however_it_was_saved() {
    let trace = one_job("spellings", 16, 2);
    let spellings = [
        "node,start_day,end_day,level,class,description\n1,0.5,0.75,Hardware Failure,NIC,\"slow, then down\"\n",
        "\u{feff}Class;Node;Start Day;End Day\r\nnic;n2;0,5;0,75\r\n;;;\r\n",
    ];
    for text in spellings {
        let faults = file("failures-faults.csv", text);
        let options = "--policy easy-machine --hardware dgx-h100 --repair typical --fault-trace";
        let run = figures(&[&args("replay", &trace, options)[..], &[&faults]].concat());
        assert_eq!(run["interruptions_by_cause"], serde_json::json!({ "nic": 1 }));
        assert_eq!((&run["lost_gpu_hours"], &run["mean_wait_s"]), (&192.0.into(), &21_600.0.into()));
    }
    let damaged = file("failures-damaged.csv", "node,start_day,end_day\n0,1,2\n0,soon,2\n");
    let said = switchyard(&["replay", &trace, "--policy", "easy-machine", "--fault-trace", &damaged]);
    assert!(said.code == 3 && said.err.contains("failures-damaged.csv: line 3: start_day"), "{}", said.err);
}

#[test]
fn replay_compare_and_sweep_report_the_same_run() {
    let common = "yard:60:3 --hardware dgx-h100 --nodes 16 --profiles mixed --failure-rate 2000 --repair 10m --checkpoint-write 0";
    let with = |more: &str| format!("{common} {more}");
    let run = figures(&args("replay", "--generate", &with("--policy easy-machine --checkpoint 10m")));
    let swept =
        switchyard(&args("sweep", "--generate", &with("--policy easy-machine --vary checkpoint=10m,none")));
    let ettr: Vec<f64> = column(&swept.out, "ettr").iter().map(|cell| cell.parse().unwrap()).collect();
    assert!((ettr[0] - number(&run["ettr"])).abs() < 1e-12 && ettr[1] < ettr[0], "{ettr:?}");
    let compared =
        switchyard(&args("compare", "--generate", &with("--policies easy-machine,slurm --checkpoint 10m")));
    assert!(
        compared.out.contains("ETTR") && compared.out.contains(&format!("{:.2}", ettr[0] * 100.0)),
        "{}",
        compared.out
    );
}

#[test]
fn impossible_options_are_refused_by_name() {
    let trace = one_job("refused", 16, 1);
    let refused = |options: &str| switchyard(&args("replay", &trace, options)).error(2);
    insta::assert_snapshot!(refused("--policy easy-machine --failure-rate -1"), @r#"error: invalid value "-1" for --failure-rate: expected failures per 1,000 node-days, such as 6.5, or llama3"#);
    insta::assert_snapshot!(refused("--policy easy-machine --checkpoint soon"), @r#"error: invalid value "soon" for --checkpoint: expected a duration such as 90s, 15min, 1.5h, 2d or 1:30:00, or off"#);
    insta::assert_snapshot!(refused("--policy easy-machine --hardware h200"), @r#"error: invalid value "h200" for --hardware: unknown hardware preset "h200"; expected one of dgx-a100, dgx-h100, dgx-b200, gb200-nvl72, pcie, or use the path of a file"#);
    insta::assert_snapshot!(refused("--policy easy-machine --hardware dgx-h100 --nodes 2 --spares 2"), @"error: --spares must be less than the number of nodes, which is 2");
    insta::assert_snapshot!(refused("--policy easy-machine --failure-rate 1 --lemons 200%"), @"error: the share in --lemons must be between 0 and 1 (0% to 100% of the nodes)");
}
