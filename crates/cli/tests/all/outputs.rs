//! Tests that outputs don't damage other files, and that user text is escaped.
#![cfg(unix)]

use crate::common::lines_with;
use std::fs;
use std::path::Path;
use std::process::Command;

const FILES: &str = r"printf 'submit,runtime,procs\n0,60,1\n' > jobs.csv; switchyard convert jobs.csv -o out.csv
sweep='switchyard sweep --procs 1 --vary policy=easy'";

/// Runs a shell script in a fresh folder and returns its output.
fn shell(name: &str, script: &str) -> String {
    let folder = crate::common::scratch(&format!("outputs-{name}"));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    let program = Path::new(env!("CARGO_BIN_EXE_switchyard")).parent().unwrap();
    let path = format!("{}:.:{}", program.display(), std::env::var("PATH").unwrap());
    let mut bash = Command::new("bash");
    bash.arg("-c").arg(format!("{FILES}\n{script}")).current_dir(folder).env("PATH", path).env("LC_ALL", "C");
    String::from_utf8(bash.output().unwrap().stdout).unwrap()
}

/// Files as people keep them, which look a little like one of our outputs.
const FOREIGN: [&str; 8] = [
    "Notes\n",
    "job_id,submit,runtime,nodes\n1,0,60,1\n",
    "name,assignment,lab,grade\nAda,1,2,A\n",
    "; Version: 2.2\n; MaxJobs: 1\n1 0 0 60 1 -1 -1 1 60 -1 1 1 1 1 1 1 -1 -1\n",
    "{\"name\": \"mine\"}\n",
    "<!doctype html>\n<html lang=\"en\">\n<head>\n",
    "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"1\" height=\"1\"/>\n",
    "\u{89}PNG\r\n\u{1a}\n\0\0\0\rIHDR",
];

#[test]
fn every_output_replaces_only_its_own_kind_of_file() {
    let files = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compatibility/files");
    let article = "<switch-yard figure=gantt id=one jobs=\"nodes=1 runs=5min\"></switch-yard>";
    shell("kinds", &format!("cp '{}'/* .; mkdir out; echo '{article}' > article.html", files.display()));
    let folder = crate::common::scratch("outputs-kinds");
    let run = |call: &str| {
        Command::new(env!("CARGO_BIN_EXE_switchyard"))
            .args(call.split(' '))
            .current_dir(&folder)
            .output()
            .unwrap()
    };
    let rows = include_str!("outputs.txt").lines().filter(|line| !line.starts_with('#'));
    let rows: Vec<[&str; 4]> = rows.map(|row| Vec::from_iter(row.split(" | ")).try_into().unwrap()).collect();

    let mut samples: Vec<(&str, Vec<u8>)> =
        FOREIGN.iter().map(|text| ("", text.as_bytes().to_vec())).collect();
    samples.push(("shard", fs::read(files.join("shard-1.csv")).unwrap()));
    samples.push(("submission", fs::read(files.join("hand-in-1.html")).unwrap()));
    for [_, kind, file, call] in &rows {
        // The second call replaces the output of the first.
        for output in [run(call), run(call)] {
            assert!(output.status.success(), "{call}: {}", String::from_utf8_lossy(&output.stderr));
        }
        samples.push((kind, fs::read(folder.join(file)).unwrap()));
        fs::remove_file(folder.join(file)).unwrap();
    }
    for [_, kind, file, call] in &rows {
        for (other, bytes) in samples.iter().filter(|(other, _)| other != kind) {
            fs::write(folder.join(file), bytes).unwrap();
            let code = run(call).status.code();
            assert!(fs::read(folder.join(file)).unwrap() == *bytes, "{call} destroyed the {other} file");
            // A sweep has its own code for a table that it can't resume.
            assert_eq!(
                code,
                Some(if call.starts_with("sweep") { 4 } else { 2 }),
                "{call} over the {other} file"
            );
        }
        fs::remove_file(folder.join(file)).unwrap();
    }
}

#[test]
fn an_input_is_not_replaced_even_by_its_own_kind() {
    let script = r#"cp out.csv old.csv; touch empty.conf
        echo 'NodeName=n1' > slurm.conf; echo 'Include empty.conf' >> slurm.conf
        switchyard convert out.csv -o out.csv; echo $?
        switchyard convert - -o out.csv < out.csv; echo $?
        switchyard replay jobs.csv --slurm-conf slurm.conf --starts empty.conf; echo $? $(cat empty.conf)
        cmp out.csv old.csv"#;
    assert_eq!(shell("own-kind", script), "2\n2\n2\n");
}

#[test]
fn grades_can_be_written_again_among_the_submissions() {
    let submission = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/compatibility/files/hand-in-2.html");
    let script = format!(
        "mkdir in; cp '{submission}' in; for run in 1 2; do switchyard lab in/* -o in/all.csv > log; echo $?; done"
    );
    assert_eq!(shell("grades", &script), "0\n0\n");
}

#[test]
fn writing_to_standard_output_by_name_keeps_a_log() {
    let script = "echo first > log; switchyard convert jobs.csv --to csv -o /dev/stdout >> log; cut -c-5 log";
    assert_eq!(shell("log", script), "first\njob_i\n1,0,6\n");
}

#[test]
fn no_input_is_overwritten_under_any_name() {
    let script = "ln jobs.csv same.csv; echo 'Include nodes.conf' > slurm.conf
        echo 'NodeName=n1 Gres=gpu:1' > nodes.conf; echo 'Name=gpu Count=1' > gres.conf
        for out in same.csv nodes.conf gres.conf; do
          switchyard replay jobs.csv --slurm-conf slurm.conf --starts $out; echo $? $(head -c 4 $out)
        done";
    assert_eq!(shell("inputs", script), "2 subm\n2 Node\n2 Name\n");
}

#[test]
fn a_failed_write_or_an_empty_run_leaves_the_old_file_and_nothing_else() {
    let script = "(ulimit -f 1; switchyard generate yard:200:1 -o out.csv); echo $?
        switchyard replay --generate yard:1:1 --procs 1 --policy easy --starts new.csv > /dev/null; echo $?
        switchyard convert jobs.csv --to csv | cmp - out.csv; ls -A";
    assert_eq!(shell("failed", script), "4\n5\njobs.csv\nout.csv\n");
}

#[test]
fn a_new_file_keeps_the_permissions_and_the_neighbors_of_the_old() {
    let script = "echo notes > new.csv.part; $sweep jobs.csv -o new.csv; cat new.csv.part
        chmod 600 out.csv; switchyard convert jobs.csv -o out.csv; ls -l out.csv | head -c 10";
    assert_eq!(shell("neighbours", script), "notes\n-rw-------");
}

#[test]
fn extensions_ignore_case_and_an_unknown_one_is_reported() {
    let said = shell(
        "endings",
        "switchyard convert jobs.csv -o a.CSV; cat a.CSV; switchyard convert jobs.csv -o a.txt 2>&1",
    );
    assert!(said.starts_with("job_id,"), "{said}");
    insta::assert_snapshot!(lines_with(&said, ".txt"), @"Writing a.txt as JSON, because .txt is not a supported format. For a spreadsheet, use a .csv file name or --to csv.");
}

#[test]
fn no_name_promises_another_format() {
    let script = "for call in 'convert jobs.csv -o a.parquet' 'convert jobs.csv --to swf -o a.json' \\
            'compare jobs.csv --procs 1 --html a.pdf' 'replay jobs.csv --procs 1 --starts a.tsv' \\
            'incident run --answerer uniform -o a.csv'; do
          switchyard $call; echo $?
        done
        $sweep jobs.csv -o a.xlsx; echo $?; $sweep jobs.csv -o a.csv.2027-01 > /dev/null; ls a.*";
    assert_eq!(shell("formats", script), "2\n2\n2\n2\n2\n2\na.csv.2027-01\n");
}

#[test]
fn an_interrupted_agent_keeps_its_answers_and_resumes() {
    let script = r#"cat > agent.sh <<'END'
read -r task; echo >> calls
if [ "$(wc -l < calls)" = 2 ]; then kill -TERM $PPID; exec sleep 5; fi
echo '{"answer": {"component": "unknown", "confidence": 0.5}}'
END
        run='switchyard incident run --only S04 --seeds 3 -o a.jsonl'
        $run -- sh agent.sh > /dev/null; echo $? $(wc -l < a.jsonl)
        switchyard incident score a.jsonl --only S04 --seeds 3 > /dev/null; echo $?
        $run --config A -- sh agent.sh; echo $?
        $run -- sh agent.sh > /dev/null; echo $? $(wc -l < a.jsonl) $(wc -l < calls) $(grep -c unfinished a.jsonl)
        $run -- sh agent.sh > /dev/null; echo $(wc -l < calls)
        $run -- sh no-such-agent.sh > /dev/null || echo $(wc -l < a.jsonl)"#;
    assert_eq!(shell("resume", script), "130 1\n0\n2\n0 3 4 0\n7\n3\n");
}

#[test]
fn a_sweep_under_nohup_outlives_the_login() {
    let script = "nohup switchyard sweep --generate yard:20:0 --seeds 0..99999 --policy easy -j 1 -o new.csv > /dev/null &
        rows() { while kill -0 $! && ! [ \"$(wc -l < new.csv)\" -gt $1 ]; do sleep 0.01; done; }
        rows 2; kill -HUP $!; rows $(($(wc -l < new.csv) + 100)); kill -TERM $!; echo $?; wait $!; echo $?";
    assert_eq!(shell("nohup", script), "0\n130\n");
}

#[test]
fn formula_like_names_are_escaped_and_round_trip() {
    let script = r"printf 'submit,runtime,procs,user,account\n0,60,1,=1+2,-1\n' > =a.csv
        switchyard convert =a.csv -o out.csv; cut -d, -f10,11 out.csv; $sweep =a.csv | cut -d, -f5
        switchyard convert out.csv --to csv | cmp - out.csv";
    assert_eq!(shell("formula", script), "user,account\n'=1+2,-1\nworkload\n'=a.csv\n");
}

#[test]
fn names_cannot_inject_terminal_escapes() {
    let script = r"printf 'submit,runtime,procs,user\n0,60,1,\033[31mred\n' > a.csv; switchyard inspect a.csv; switchyard inspect $'\a' 2>&1";
    let said = shell("escapes", script);
    assert!(said.contains(r"\u001b[31mred") && !said.contains(['\x1b', '\x07']), "{said}");
}

#[test]
fn advice_can_be_pasted() {
    let script = r#"printf 'submit,runtime,procs,partition\n0,60,1,old lab\n' > a.csv; echo '{"partitions":[{"name":"new"}]}' > site.json
        exec 2>&1; switchyard replay a.csv --policy easy --site site.json; switchyard convert a.csv -o -x.csv"#;
    let said = shell("advice", script);
    assert!(said.contains("--partitions 'old lab=NAME' ") && said.contains("use -o=-x.csv"), "{said}");
}

#[test]
fn a_script_for_slurm_takes_odd_names_and_gives_the_merge_the_account() {
    let script = r#"printf '#!/bin/bash\nprintf "%%s\\n" "$@" > call; echo 7' > sbatch; chmod +x sbatch
        cp jobs.csv ./-jobs.csv; ln -s "$(command -v switchyard)" "it's"; export SWITCHYARD="./it's"; out=$'-ä\t\'$x.csv'
        $sweep --submit slurm -o="$out" -- -jobs.csv | sed 's/--nodes=1/--account="a b" # ours/' > sweep.sh
        SLURM_ARRAY_TASK_ID=1 bash sweep.sh; bash sweep.sh > /dev/null; grep -e account -e array -e ours call
        sh -c "$(tail -n 1 call)"; grep -c '' "./$out"
        $sweep jobs.csv --submit slurm -o $'a\nb.csv'; echo $?
        $sweep jobs.csv --submit slurm --shards 1001 2>&1 | grep -c MaxArraySize"#;
    assert_eq!(shell("slurm", script), "--account=a b\n2\n2\n1\n");
}

/// An array range and a recipe stand for many jobs, so nothing large has to be parsed.
#[cfg(target_os = "linux")]
#[test]
fn jobs_that_exceed_the_memory_limit_are_refused() {
    let script = "echo 'JobID|Submit|Elapsed|NCPUS' > many.txt
        seq 10 | sed 's/$/_[1-1000000]|2026-01-05T08:00:00|00:01:00|1/' >> many.txt; ulimit -v 2000000
        switchyard inspect many.txt 2>&1; echo $?; switchyard generate poisson:5000000:1 2>&1; echo $?";
    let said = shell("memory", script);
    // The number of jobs that fit, before the parenthesis, depends on the build.
    insta::assert_snapshot!(said.split_once('(').unwrap().1, @"
    the limit of 10000000 jobs needs about 6 GB of memory to read and 14 GB to replay); split the file, for example by month
    3
    error: can't generate 5000000 jobs; they need about 3 GB of memory, which is more than is available
    2
    ");
}
