//! External failures: signals, full disks, missing folders and names that aren't valid UTF-8.
#![cfg(unix)]

use std::io::{BufRead, BufReader, Read};
use std::process::{Command, Stdio};

use crate::common::{error_in, scratch, switchyard};

const LONG: [&str; 9] =
    ["sweep", "--generate", "yard:400:0", "--seeds", "0..99999", "--policy", "easy", "--jobs", "1"];

/// Interrupts a sweep once it has written rows, and checks that it keeps them and explains how to resume.
#[test]
fn an_interrupted_sweep_says_how_to_resume() {
    let path = scratch("interrupted.csv");
    let _ = std::fs::remove_file(&path);
    let mut child = Command::new(env!("CARGO_BIN_EXE_switchyard"))
        .args(LONG)
        .arg("-o")
        .arg(&path)
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let rows = || std::fs::read_to_string(&path).unwrap_or_default().lines().count();
    while rows() < 3 {
        assert!(child.try_wait().unwrap().is_none(), "it ended by itself");
        std::thread::yield_now();
    }
    assert!(Command::new("kill").args(["-INT", &child.id().to_string()]).status().unwrap().success());
    assert_eq!(child.wait().unwrap().code(), Some(130));
    let mut said = String::new();
    child.stderr.take().unwrap().read_to_string(&mut said).unwrap();
    insta::assert_snapshot!(said.split_once("interrupted.csv").unwrap().1, @"; run the same command again to resume.");
    assert!(rows() >= 3);
}

/// The command must not try to read a device as an existing table, which would never finish.
#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_reported() {
    let sweep = ["sweep", "--generate", "yard:20:0", "--policy", "easy", "-o", "/dev/full"];
    let compare = ["compare", "--generate", "yard:20:0", "--policies", "easy,fcfs", "--html", "/dev/full"];
    for args in [&sweep[..], &compare] {
        let said = switchyard(args);
        assert_eq!((said.code, &*said.out), (4, ""), "{}", said.err);
        insta::allow_duplicates! {
            insta::assert_snapshot!(error_in(&said.err), @"error: can't write /dev/full: No space left on device (os error 28)");
        }
    }
}

#[cfg(target_os = "linux")]
#[test]
fn help_that_cannot_be_written_is_an_output_error() {
    for args in [&["replay", "--help"][..], &["--version"]] {
        let full = std::fs::File::create("/dev/full").unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
        assert_eq!(command.args(args).stdout(full).output().unwrap().status.code(), Some(4));
    }
}

#[test]
fn a_missing_folder_is_reported_before_anything_runs() {
    let place = scratch("nowhere").join("results.csv");
    let said = switchyard(&[&LONG[..], &["-o", place.to_str().unwrap()]].concat());
    insta::assert_snapshot!(said.error(4), @"error: can't write nowhere/results.csv: the directory nowhere does not exist");
    let folder = scratch("a-folder");
    std::fs::create_dir_all(&folder).unwrap();
    let said = switchyard(&[&LONG[..], &["-o", folder.to_str().unwrap()]].concat());
    insta::assert_snapshot!(said.error(4), @"error: can't write a-folder: it is a directory, and --output needs a file name");
}

/// Linux takes any bytes for a name, but macOS requires UTF-8.
#[cfg(target_os = "linux")]
#[test]
fn non_utf8_names_work_or_are_refused() {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt;

    let trace = scratch("").join(OsStr::from_bytes(b"jobs \xff.csv"));
    std::fs::write(&trace, "submit,runtime,cpus,nodes\n0,9,1,1\n").unwrap();
    let run = |args: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
        let output = command.arg(args[0]).arg(&trace).args(&args[1..]).output().unwrap();
        (output.status.code(), String::from_utf8_lossy(&output.stderr).into_owned())
    };
    let report = scratch("no_text.html");
    let compare = ["compare", "--policies", "easy,fcfs", "--html", report.to_str().unwrap()];
    assert_eq!(run(&compare).0, Some(0));
    let (code, said) = run(&["sweep", "--policy", "easy", "--submit", "slurm"]);
    assert_eq!(code, Some(2));
    insta::assert_snapshot!(error_in(&said), @"error: an argument is not valid UTF-8, so it can't be written to a script: jobs �.csv; rename the file");
}

#[test]
fn a_closed_pipe_is_not_an_error() {
    let mut child = Command::new(env!("CARGO_BIN_EXE_switchyard"))
        .args(["generate", "poisson:100000:1", "--to", "csv"])
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let mut line = String::new();
    BufReader::new(child.stdout.take().unwrap()).read_line(&mut line).unwrap();
    assert!(line.starts_with("job_id,"), "{line}");
    assert_eq!(child.wait().unwrap().code(), Some(0));
}
