//! Tests that `switchyard merge` reproduces a local run byte for byte and rejects bad shards, and tests the
//! output of `--submit`.

#[cfg(unix)]
use std::process::Command;

use crate::common::{error_in, file, scratch, switchyard};

const SWEEP: [&str; 9] = [
    "sweep",
    "--generate",
    "seed-lab:40:0",
    "--seeds",
    "0..4",
    "--vary",
    "policy=fcfs,easy",
    "--overrun",
    "kill",
];

fn local() -> String {
    let said = switchyard(&SWEEP);
    assert_eq!(said.code, 0, "{}", said.err);
    said.out
}

fn shard(name: &str, which: &str) -> String {
    let path = scratch(name);
    let _ = std::fs::remove_file(&path);
    let path = path.to_str().unwrap().to_owned();
    let said = switchyard(&[&SWEEP[..], &["--shard", which, "-o", &path]].concat());
    assert_eq!(said.code, 0, "{}", said.err);
    path
}

fn refused(files: &[&str], code: i32) -> String {
    let said = switchyard(&[&["merge"], files].concat());
    assert_eq!((said.code, &*said.out), (code, ""), "{}", said.err);
    error_in(&said.err)
}

#[test]
fn the_merged_table_matches_a_local_run() {
    let shards = ["1/3", "2/3", "3/3"].map(|which| shard(&format!("merge_a{}.csv", &which[..1]), which));
    let [first, second, third] = &shards;
    assert_eq!(switchyard(&["merge", third, first, second]).out, local());
    assert_eq!(switchyard(&["merge", &first.replace("a1.csv", "a?.c*")]).out, local());
    let whole = scratch("merge_whole.csv");
    let said = switchyard(&["merge", first, second, third, "-o", whole.to_str().unwrap()]);
    assert_eq!((said.code, &*said.out), (0, ""));
    assert!(said.err.ends_with("merge_whole.csv: 10 runs.\n"), "{}", said.err);
    assert_eq!(std::fs::read_to_string(whole).unwrap(), local());
}

/// With more shards than runs, the empty shards have only a header.
#[test]
fn empty_shards_are_accepted() {
    let shards: Vec<String> =
        (1..=12).map(|index| shard(&format!("merge_b{index}.csv"), &format!("{index}/12"))).collect();
    let shards: Vec<&str> = shards.iter().map(String::as_str).collect();
    assert_eq!(switchyard(&[&["merge"], &shards[..]].concat()).out, local());
}

#[test]
fn missing_duplicate_and_foreign_shards_are_refused() {
    let [first, second, third] =
        ["1/3", "2/3", "3/3"].map(|which| shard(&format!("merge_c{}.csv", &which[..1]), which));
    let missing = refused(&[&first, &third], 3);
    insta::assert_snapshot!(missing, @"error: 3 of 10 runs are missing: shard 2/3; add the missing shards, or rerun them");
    insta::assert_snapshot!(refused(&[&first], 3), @"error: 6 of 10 runs are missing: shards 2/3, 3/3; add the missing shards, or rerun them");
    let double = refused(&[&first, &second, &first], 3);
    insta::assert_snapshot!(double, @"error: run 0 appears in both merge_c1.csv and merge_c1.csv; pass each shard only once");
    let foreign = scratch("merge_foreign.csv");
    let _ = std::fs::remove_file(&foreign);
    let foreign = foreign.to_str().unwrap();
    let mut other = SWEEP.to_vec();
    other[4] = "1..5";
    assert_eq!(switchyard(&[&other[..], &["--shard", "2/3", "-o", foreign]].concat()).code, 0);
    assert!(refused(&[&first, foreign, &third], 3).contains("merge_foreign.csv and "));
    let whole = file("merge_not.csv", &local());
    insta::assert_snapshot!(refused(&[&whole], 3), @"error: merge_not.csv is not a shard of a sweep: it has no shard column, so it is already a complete table; pass the files written by `sweep --shard`");
    let letter = file("merge_letter.csv", "a,b\n1,2\n");
    insta::assert_snapshot!(refused(&[&letter], 3), @"error: merge_letter.csv is not a shard of a sweep: its first columns are not experiment, run and runs; pass the files written by `sweep --shard`");
    assert!(refused(&["no such file.csv"], 3).contains("no such file.csv"));
}

#[test]
fn damaged_shards_are_refused_with_their_line() {
    let [first, second] = ["1/2", "2/2"].map(|which| shard(&format!("merge_d{}.csv", &which[..1]), which));
    let text = std::fs::read_to_string(&second).unwrap();
    let torn = file("merge_torn.csv", &text[..text.len() - 30]);
    let said = refused(&[&first, &torn], 3);
    insta::assert_snapshot!(said, @"error: merge_torn.csv, line 6: the row is incomplete; rerun this shard with the same output file");
    let wrong = file("merge_wrong.csv", &text.replace(",2/2\n", ",1/2\n"));
    insta::assert_snapshot!(refused(&[&first, &wrong], 3), @"error: merge_wrong.csv, line 2: run 1 is not in shard 1/2; rerun this shard with the same output file");
}

/// The script runs unchanged with the environment that Slurm gives each array task.
#[cfg(unix)]
#[test]
fn the_script_for_slurm_does_what_a_local_run_does() {
    let folder = scratch("slurm array");
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    let said = switchyard(&[&SWEEP[..], &["--submit", "slurm", "--shards", "3", "-o", "out.csv"]].concat());
    assert_eq!(said.code, 0, "{}", said.err);
    assert!(said.out.contains("#SBATCH --array=1-3\n"), "{}", said.out);
    std::fs::write(folder.join("sweep.sh"), said.out).unwrap();
    for task in ["1", "2", "3"] {
        let mut bash = Command::new("bash");
        bash.arg("sweep.sh").current_dir(&folder).env("SLURM_ARRAY_TASK_ID", task).env_remove("SWITCHYARD");
        assert!(bash.status().unwrap().success());
    }
    let shards: Vec<String> = (1..=3)
        .map(|index| folder.join(format!("out.shard-{index}-of-3.csv")).to_str().unwrap().to_owned())
        .collect();
    let shards: Vec<&str> = shards.iter().map(String::as_str).collect();
    assert_eq!(switchyard(&[&["merge"], &shards[..]].concat()).out, local());
}

/// Outside Slurm, the script submits itself and a merge job that runs once all tasks succeed. The test uses a
/// fake sbatch.
#[cfg(unix)]
#[test]
fn the_script_submits_itself_and_the_merge() {
    let folder = scratch("slurm submission");
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    let said = switchyard(&[&SWEEP[..], &["--submit", "slurm", "--shards", "2"]].concat());
    std::fs::write(folder.join("sweep.sh"), said.out).unwrap();
    let sbatch = folder.join("sbatch");
    std::fs::write(
        &sbatch,
        "#!/bin/bash\nprintf '%s\\n' \"$*\" >> calls\necho \"$((100 + $(wc -l < calls)));cluster\"\n",
    )
    .unwrap();
    assert!(Command::new("chmod").arg("+x").arg(&sbatch).status().unwrap().success());
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap());
    let mut bash = Command::new("bash");
    bash.arg("sweep.sh").current_dir(&folder).env("PATH", path).env_remove("SLURM_ARRAY_TASK_ID");
    let output = bash.output().unwrap();
    insta::assert_snapshot!(String::from_utf8(output.stdout).unwrap(), @"array 101, then merge 102: results.csv");
    let calls = std::fs::read_to_string(folder.join("calls")).unwrap();
    let [array, merge] = calls.lines().collect::<Vec<_>>()[..] else { panic!("{calls}") };
    assert_eq!(array, "--parsable sweep.sh");
    assert!(
        merge.starts_with(
            "--parsable --dependency=afterok:101 --kill-on-invalid-dep=yes --job-name=switchyard-merge"
        ),
        "{merge}"
    );
    assert!(merge.ends_with("merge results.shard-*-of-2.csv --output results.csv"), "{merge}");
}

/// Runs the command of each pod in the Indexed Job. A pod's log is its shard.
#[cfg(unix)]
#[test]
fn the_pods_of_the_job_do_what_a_local_run_does() {
    let said =
        switchyard(&[&SWEEP[..], &["--submit", "k8s", "--shards", "3", "--image", "registry/x:1"]].concat());
    assert_eq!(said.code, 0, "{}", said.err);
    let manifest = said.out;
    for line in [
        "apiVersion: batch/v1",
        "kind: Job",
        "  completionMode: Indexed",
        "  completions: 3",
        "  parallelism: 3",
    ] {
        assert!(manifest.lines().any(|found| found == line), "{line}: {manifest}");
    }
    assert!(manifest.contains("image: \"registry/x:1\"") && manifest.contains("restartPolicy: Never"));
    let (_, script) = manifest.split_once("- |\n").unwrap();
    let (script, _) = script.split_once("\n          resources:").unwrap();
    let program = std::path::Path::new(env!("CARGO_BIN_EXE_switchyard")).parent().unwrap().to_owned();
    let path = format!("{}:{}", program.display(), std::env::var("PATH").unwrap());
    let logs: Vec<String> = (0..3)
        .map(|index| {
            let mut shell = Command::new("/bin/sh");
            shell.args(["-c", script]).env("PATH", &path).env("JOB_COMPLETION_INDEX", index.to_string());
            let output = shell.output().unwrap();
            assert!(output.status.success() && output.stderr.is_empty());
            file(&format!("merge_pod{index}.csv"), &String::from_utf8(output.stdout).unwrap())
        })
        .collect();
    let logs: Vec<&str> = logs.iter().map(String::as_str).collect();
    assert_eq!(switchyard(&[&["merge"], &logs[..]].concat()).out, local());
}

#[test]
fn sweeps_that_cannot_run_remotely_are_refused() {
    let said = |args: &[&str]| {
        let said = switchyard(args);
        assert_eq!((said.code, &*said.out), (2, ""), "{}", said.err);
        error_in(&said.err)
    };
    let trace = file("submit.swf", "1 0 -1 5 1 -1 -1 1 60 -1 1 1 1 -1 -1 -1 -1 -1\n");
    let sweep = ["sweep", &trace, "--policy", "easy", "--submit", "k8s"];
    insta::assert_snapshot!(said(&sweep), @"error: the pods need the file submit.swf; put it on a PersistentVolumeClaim and pass the claim's name with --claim");
    insta::assert_snapshot!(said(&["sweep", "-", "--policy", "easy", "--submit", "slurm"]), @"error: standard input is not available on other nodes; save the trace to a file first");
    let image = [&SWEEP[..], &["--submit", "slurm", "--image", "x"]].concat();
    insta::assert_snapshot!(said(&image), @"error: --image requires --submit k8s");
}
