//! The model against published measurements, whose sources are listed in docs/evidence/sources.md.

use std::collections::BTreeMap;

use serde_json::json;
use switchyard_fabric::{Collective, Hardware, LlmRun};
use switchyard_test_data::trace_text;

fn rows(name: &str) -> Vec<BTreeMap<String, String>> {
    let text = trace_text(name);
    let mut lines = text.lines().map(|line| line.split(',').map(str::to_owned));
    let header = lines.next().unwrap();
    lines.map(|cells| header.clone().zip(cells).collect()).collect()
}

fn preset(gpu: &str) -> Hardware {
    let name = match gpu {
        "A100" => "dgx-a100",
        "H100" | "H200" => "dgx-h100",
        "B200" => "dgx-b200",
        "GB200" => "gb200-nvl72",
        "PCIe5" => "pcie",
        _ => panic!("no preset for {gpu}"),
    };
    name.parse().unwrap()
}

/// The number of errors, and their mean in percent.
fn summary(errors: &[f64]) -> (usize, String) {
    (errors.len(), format!("{:.1}", 100.0 * errors.iter().sum::<f64>() / errors.len() as f64))
}

#[test]
fn large_all_reduces_are_close_to_published_figures() {
    // Bus bandwidth from ml-engineering (A100, B200), dgxc-benchmarking (H100), and coreweave/nccl-tests (GB200).
    let cases = [
        ("A100", 1, 16, 235.0),
        ("H100", 1, 16, 480.0),
        ("B200", 1, 8, 838.0),
        ("GB200", 18, 8, 835.0),
        ("GB200", 36, 16, 811.0),
    ];
    for (gpu, nodes, gib, measured) in cases {
        let model = preset(gpu).collective(Collective::AllReduce, gib << 30, nodes, 8).busbw;
        assert!((model / measured - 1.0).abs() < 0.06, "{gpu}: {model} GB/s");
    }
}

#[test]
#[ignore = "needs fabric/collectives.csv"]
fn collectives_have_the_errors_that_the_manual_states() {
    let (mut all, mut large) = (Vec::new(), Vec::new());
    for row in rows("fabric/collectives.csv").iter().filter(|row| row["fitted"] == "1") {
        let number = |key: &str| row[key].parse::<f64>().unwrap();
        let mut overrides = json!({});
        if row["network"] != "none" {
            let hop_us = if row["network"] == "efa" { 45.0 } else { 2.7 };
            overrides["network"] = json!({ "nic_gbit_per_s": 8.0 * number("nic_gbytes"), "hop_us": hop_us });
        }
        if row["nvls"] == "0" {
            overrides["interconnect"] = json!({ "nvls_gb_per_s": null });
        }
        let hardware = preset(&row["hardware"]).with(&overrides).unwrap();
        let (bytes, nodes, gpus) = (number("bytes") as u64, number("nodes") as u32, number("gpus") as u32);
        let model = hardware.collective(row["collective"].parse().unwrap(), bytes, nodes, gpus / nodes);
        assert_eq!(model.domains.to_string(), row["domains"]);
        let error = (model.time_us / number("time_us") - 1.0).abs();
        all.push(error);
        large.extend((bytes >= 64 << 20).then_some(error));
    }
    // The targets are 25% and 12%.
    assert_eq!((summary(&all), summary(&large)), ((1027, "17.9".into()), (276, "9.8".into())));
}

#[test]
#[ignore = "needs fabric/llm_steps.csv"]
fn training_steps_have_the_errors_that_the_manual_states() {
    let (mut fitted, mut default) = (Vec::new(), Vec::new());
    for row in rows("fabric/llm_steps.csv") {
        let keys =
            "params layers hidden seq batch tp pp cp vp micro_batch recompute sharding flops_per_token";
        let given = keys.split(' ').filter(|&key| row[key] != "0");
        let text = given.map(|key| format!("{key}={},", row[key])).collect::<String>();
        let efficiency = match (&*row["source"], &*row["hardware"]) {
            ("megatron", _) => 0.55,
            ("dgxc", _) => 0.62,
            (_, "A100") => 0.65,
            _ => 0.47,
        };
        let error = |text: &str| {
            let run: LlmRun = text.parse().unwrap();
            let step = run.step(&preset(&row["hardware"]), row["gpus"].parse().unwrap()).unwrap();
            (step.total() / row["step_s"].parse::<f64>().unwrap() - 1.0).abs()
        };
        default.push(error(&text));
        fitted.push(error(&format!("{text}efficiency={efficiency}")));
    }
    // The target is 15%.
    assert_eq!((summary(&fitted), summary(&default)), ((84, "9.8".into()), (84, "13.3".into())));
}

#[test]
fn llama_70b_on_128_h100_is_close_to_its_published_step() {
    // dgxc-benchmarking v25.01 gives 14.73 s.
    let text = "params=70.6B,layers=80,hidden=8192,seq=8192,batch=256,tp=4,pp=4,cp=2,vp=5,efficiency=0.62";
    let run: LlmRun = text.parse().unwrap();
    assert_eq!(format!("{:.2}", run.step(&preset("H100"), 128).unwrap().total()), "15.01");
    let error = run.step(&preset("H100"), 48).unwrap_err().to_string();
    insta::assert_snapshot!(error, @r#"invalid training run: "tp" × pp × cp is 32, which must evenly divide the number of GPUs (48)"#);
    for (text, key) in
        [("params=NaN", "params"), ("params=8B,seq=1", "batch"), ("tp=0", "tp"), ("size=1", "size")]
    {
        assert!(text.parse::<LlmRun>().unwrap_err().to_string().contains(&format!("\"{key}\"")));
    }
}
