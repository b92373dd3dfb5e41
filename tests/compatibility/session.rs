//! Runs the recorded sessions of `sessions/`, each in a copy of `files/`.
//!
//! In a session `$ ` begins a command for `sh`, `? ` gives its exit code where that is not 0, and `# ` begins a
//! comment. All other lines are standard output.
#![cfg(unix)]

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use super::compare::difference;

#[derive(Default)]
struct Case<'a> {
    line: usize,
    command: &'a str,
    code: i32,
    output: String,
}

fn cases(session: &str) -> Vec<Case<'_>> {
    let mut cases = Vec::new();
    for (line, text) in (1..).zip(session.lines()) {
        if let Some(command) = text.strip_prefix("$ ") {
            cases.push(Case { line, command, ..Case::default() });
        } else if let Some(code) = text.strip_prefix("? ") {
            cases.last_mut().unwrap().code = code.parse().unwrap();
        } else if !text.is_empty() && !text.starts_with("# ") {
            cases.last_mut().unwrap().output.extend([text, "\n"]);
        }
    }
    assert!(!cases.is_empty());
    cases
}

fn failure(case: &Case<'_>, folder: &Path) -> Option<String> {
    let programs = Path::new(env!("CARGO_BIN_EXE_switchyard")).parent().unwrap();
    let path = format!("{}:{}", programs.display(), env::var("PATH").unwrap());
    let ran = Command::new("sh")
        .args(["-ec", case.command])
        .env("PATH", path)
        .current_dir(folder)
        .output()
        .unwrap();
    if ran.status.code() != Some(case.code) {
        return Some(format!("{}, not {}\n{}", ran.status, case.code, String::from_utf8_lossy(&ran.stderr)));
    }
    difference(&case.output, &String::from_utf8_lossy(&ran.stdout))
}

fn run(name: &str) {
    let here = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compatibility");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("compatibility").join(name);
    if folder.exists() {
        fs::remove_dir_all(&folder).unwrap();
    }
    fs::create_dir_all(&folder).unwrap();
    for file in fs::read_dir(here.join("files")).unwrap().map(Result::unwrap) {
        fs::copy(file.path(), folder.join(file.file_name())).unwrap();
    }
    let session = fs::read_to_string(here.join(format!("sessions/{name}.txt"))).unwrap();
    let report = |case: &Case<'_>| {
        failure(case, &folder)
            .map(|why| format!("sessions/{name}.txt:{}: {}\n{why}", case.line, case.command))
    };
    let failures: Vec<_> = cases(&session).iter().filter_map(report).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

macro_rules! sessions {
    ($($name:ident)*) => {$(
        #[test]
        fn $name() {
            run(stringify!($name));
        }
    )*};
}

// Recorded from commit 6e177ac.
sessions!(flags exit_codes replay formats experiments scenarios);
// Recorded from commit ecea619.
sessions!(flags_0_2 replay_0_2 now lab_comparison lessons incidents);
// Recorded from commit 082562b9.
sessions!(flags_082562b9 failures queues what_if);
// Recorded from commit b441148a.
sessions!(settings_replay settings_compare settings_sweep settings_run settings_what_if);
// Recorded from commit 913973ea.
sessions!(results_913973ea formats_913973ea classroom);
// Recorded from commit e6a25588.
sessions!(results_e6a25588 formats_e6a25588 classroom_e6a25588);
// Recorded from commit b4471711.
sessions!(results_b4471711 failover_b4471711 classroom_b4471711);
// Recorded from 0.7.0.
sessions!(results_0_7 classroom_0_7);
// Recorded from commit 4271588e.
sessions!(old_spellings);
