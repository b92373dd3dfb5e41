//! Every command recognizes and decodes a file in the same way.

use std::io::Write as _;

use flate2::Compression;
use flate2::write::GzEncoder;

use crate::common::{error_in, figures, file, scratch, sentences_with, switchyard};

const NODES: &str =
    "Fri Mar 13 12:00:00 2026\nNodeName=n1 CPUAlloc=32 CPUTot=32 State=ALLOCATED Partitions=main\n";
const QUEUE: &str = "JOBID,PARTITION,USER,STATE,TIME,TIME_LIMIT,NODES,CPUS,NODELIST(REASON)\n\
    61,main,maria,RUNNING,2:00:00,5:00:00,1,32,n1\n63,main,chen,PENDING,0:00,2:00:00,1,32,(Resources)\n";

fn saved(name: &str, bytes: &[u8]) -> String {
    let path = scratch(name);
    std::fs::write(&path, bytes).unwrap();
    path.to_str().unwrap().to_owned()
}

fn answer(files: &[&str], job: &str) -> String {
    let said = switchyard(&[&["now", "--job", job], files].concat());
    assert_eq!(said.code, 0, "{}", said.err);
    said.out.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn an_ended_job_is_found_in_a_history_however_that_was_saved() {
    let history = "JobID|User|Submit|Start|Elapsed|Timelimit|NNodes|NCPUS|State\n\
        50|ann|2026-03-12T08:00:00|2026-03-12T08:00:00|01:00:00|02:00:00|1|32|FAILED\n";
    let mut packed = GzEncoder::new(Vec::new(), Compression::fast());
    packed.write_all(history.as_bytes()).unwrap();
    let wide: Vec<u8> = format!("\u{feff}{history}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let (queue, nodes) = (file("ended_queue.csv", QUEUE), file("ended_nodes.txt", NODES));
    let answers = [history.as_bytes(), &packed.finish().unwrap(), &wide]
        .map(|bytes| answer(&[&queue, &nodes, &saved("ended_history.txt", bytes)], "50"));
    assert!(
        answers[0].contains("Job 50 failed") && answers.iter().all(|one| *one == answers[0]),
        "{answers:?}"
    );
}

#[test]
fn a_queue_is_read_with_lowercase_headings() {
    let (header, rows) = QUEUE.split_once('\n').unwrap();
    let nodes = file("case_nodes.txt", NODES);
    let answers = [header.to_owned(), header.to_lowercase()]
        .map(|header| answer(&[&file("case_queue.csv", &format!("{header}\n{rows}")), &nodes], "63"));
    assert_eq!(answers[0], answers[1]);
}

#[test]
fn squeue_rows_need_no_header() {
    let standard = "63 main plot chen PD 0:00 1 (Resources)\n61 main train maria R 2:00:00 1 n1\n";
    let custom =
        "$ squeue -h -o '%i %P %u %T %R'\n63 main chen PENDING (Resources)\n61 main maria RUNNING n1\n";
    for paste in [standard, custom, &format!("Why is my job stuck?\n```\n{standard}```\n")] {
        let path = file("bare_rows.txt", paste);
        assert!(answer(&[&path], "63").contains("Resources"), "{paste}");
        insta::allow_duplicates! {
            insta::assert_snapshot!(error_in(&switchyard(&["inspect", &path]).err), @"error: bare_rows.txt is a job queue; pass it to `switchyard now`");
        }
    }
}

#[test]
fn a_reason_is_explained_although_running_jobs_have_no_nodes() {
    let paste = "JOBID PARTITION USER STATE REASON TIME_LIMIT\n42 short ines PENDING PartitionTimeLimit 3:00:00\n\
        38 main lena RUNNING None 4:00:00\n37 main lena RUNNING None 4:00:00\n\
        PARTITION AVAIL TIMELIMIT NODES STATE NODELIST\nmain* up 1-00:00:00 1 mix w1\nshort up 45:00 1 idle w4\n";
    let said = answer(&[&file("no_node_list.txt", paste)], "42");
    insta::assert_snapshot!(sentences_with(&said, "\"short\""), @r#"
    Requests 3 h, over the time limit of partition "short".
    Why it is pending - Requests 3 h, over the time limit of partition "short".
    "#);
    assert!(said.contains("%R"), "{said}");
}

/// With a quantum of 1, the jobs end at 9, 8 and 6, so they wait 5, 5 and 4.
#[test]
fn jobs_with_only_a_length_arrive_at_once() {
    let jobs = file("lengths.csv", "Job,Length\n0,4\n1,3\n2,2\n");
    let wait = &figures(&["replay", &jobs, "--policy", "rr", "--param", "quantum=1"])["mean_wait_s"];
    assert!((wait.as_f64().unwrap() - 14.0 / 3.0).abs() < 0.01, "{wait}");
}

#[test]
fn invalid_bytes_are_reported_in_every_kind_of_file() {
    let kinds: [(&str, &[u8]); 4] = [
        ("inspect", b"submit,runtime,cpus,user\n0,1,1,J\xf6rg\n"),
        ("inspect", b"NodeName=n1 CPUs=4\n# J\xf6rg\n"),
        ("run", b"{\"version\": 1, \"until\": \"1 s\",\n\"name\": \"J\xf6rg\"}"),
        ("now", b"JOBID PARTITION USER ST NODES NODELIST(REASON)\n1 main J\xf6rg PD 1 (Priority)\n"),
    ];
    for (command, bytes) in kinds {
        let said = switchyard(&[command, &saved("latin_1.txt", bytes)]);
        let all = (said.out + &said.err).split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(said.code == 0 && all.contains("invalid UTF-8") && all.contains("line 2"), "{all}");
    }
}

#[test]
fn a_damaged_unit_or_number_is_refused_with_its_cause() {
    for bytes in [&b"submit,runtime (\xb5s),procs\n0,500000,1\n"[..], b"submit;runtime;procs\n0;3\xa0600;1\n"]
    {
        let said = switchyard(&["inspect", &saved("damaged_unit.csv", bytes)]);
        assert!(said.code == 3 && said.err.contains("as UTF-8"), "{}", said.err);
    }
}

#[test]
fn an_option_says_what_kind_of_file_it_got() {
    let (jobs, lab) =
        (file("kind_jobs.csv", "submit,runtime,cpus\n0,1,1\n"), file("kind_lab.json", "{\"lab\": 1}"));
    for option in ["--fleet", "--site", "--hardware", "--slurm-conf"] {
        let error = switchyard(&["replay", &jobs, option, &lab]).err;
        assert!(error.contains("is a lab"), "{option}: {error}");
    }
}

#[test]
fn a_missing_column_gets_the_option_that_supplies_it() {
    for (table, option) in [("submit,runtime\n0,60\n", "procs=1"), ("runtime,cpus\n60,2\n", "submit=0")] {
        let error = switchyard(&["inspect", &file("missing_column.csv", table)]).err;
        assert!(error.contains("--columns") && error.contains(option), "{error}");
    }
}

#[test]
fn no_command_suggests_an_option_that_it_lacks() {
    let texts = [
        "submit,cpus,other\n0,1,2\n",
        "a,b,c\n1,2,3\n",
        "1|2|3\n",
        "NodeName=n1 CPUs=4\n",
        "SwitchName=s0 Nodes=n1\n",
        "{\"qos\": []}",
        "apiVersion: v1\nkind: KubeSchedulerConfiguration\n",
    ];
    for command in ["now", "run", "lab", "inspect", "convert", "replay"] {
        let help = switchyard(&[command, "--help"]).out;
        for text in texts {
            let error = switchyard(&[command, &file("suggestions.txt", text)]).err;
            // What is in backticks names its own command, and sacct's options follow its name.
            let own = error.split('`').step_by(2).collect::<String>();
            let options = own.split([' ', ',', '\n']).filter(|word| word.starts_with("--"));
            for option in options
                .filter(|option| !["--parsable2", "--noheader"].contains(&option.trim_end_matches('.')))
            {
                assert!(help.contains(option.trim_end_matches('.')), "{command}: {error}");
            }
        }
    }
}
