//! Help, completions and the manual: everything can be found from the command itself.

use std::process::Command;

use crate::common::{scratch, switchyard};

const COMMANDS: [&str; 19] = [
    "replay",
    "explain",
    "now",
    "compare",
    "sweep",
    "merge",
    "policies",
    "run",
    "check",
    "lab",
    "incident",
    "mcp",
    "inspect",
    "convert",
    "generate",
    "pods",
    "figure",
    "completions",
    "man",
];

#[test]
fn every_command_has_help_with_exit_codes_and_examples() {
    let all = switchyard(&["--help"]).out;
    for command in COMMANDS {
        assert!(all.contains(&format!("  {command} ")), "{command}: {all}");
        let help = switchyard(&[command, "--help"]).out;
        assert!(help.contains("Exit codes:"), "{command}");
        let plain = command == "policies";
        assert!(plain || help.contains("Example"), "{command}");
    }
}

#[test]
fn short_help_fits_on_one_screen() {
    let incident = ["list", "show", "run", "score", "check"].map(|command| vec!["incident", command]);
    for words in COMMANDS.map(|command| vec![command]).into_iter().chain(incident).chain([vec![]]) {
        let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
        let help = command.args(&words).arg("-h").env("COLUMNS", "100").output().unwrap().stdout;
        let help = String::from_utf8(help).unwrap();
        assert!(help.contains("Usage: switchyard"), "{words:?}");
        assert!(help.lines().count() <= 30 && help.lines().all(|line| line.chars().count() <= 100), "{help}");
    }
}

#[test]
fn the_help_lists_each_command_once_under_a_heading() {
    let help = switchyard(&["-h"]).out;
    assert!(help.contains("\nAsk about a job:\n  now          Forecast"), "{help}");
    for command in COMMANDS {
        assert_eq!(help.matches(&format!("\n  {command} ")).count(), 1, "{command}");
    }
}

#[test]
fn long_help_groups_the_options_that_short_help_leaves_out() {
    let [short, long] = ["-h", "--help"].map(|flag| switchyard(&["replay", flag]).out);
    for (heading, option) in [
        ("Workload", "--shake"),
        ("Input format", "--delimiter"),
        ("Cluster", "--gres-conf"),
        ("Metrics", "--horizon"),
    ] {
        let section = long.split_once(&format!("\n{heading}:\n")).unwrap().1;
        let mut lines = section.lines().take_while(|line| line.is_empty() || line.starts_with(' '));
        assert!(lines.any(|line| line.trim().starts_with(option)) && !short.contains(option), "{option}");
    }
}

/// The help's examples run unchanged, except those that need the user's own files.
#[test]
fn examples_work_as_they_are() {
    let mut tried = 0;
    for command in ["replay", "explain", "compare", "sweep"] {
        let help = switchyard(&[command, "--help"]).out.replace("\\\n", " ");
        let examples = help.lines().map(str::trim).filter(|line| line.starts_with("switchyard "));
        let alone = |line: &&str| {
            line.contains("--generate ") && !line.contains(['>', '<']) && !line.contains("--html")
        };
        for example in examples.filter(alone) {
            let words: Vec<&str> = example.split_whitespace().skip(1).collect();
            // Drop `-o`, so that the test doesn't write to the working directory.
            let words: Vec<&str> = match words.iter().position(|word| *word == "-o") {
                Some(at) => [&words[..at], &words[at + 2..]].concat(),
                None => words,
            };
            let said = switchyard(&words);
            assert_eq!(said.code, 0, "{example}: {}", said.err);
            tried += 1;
        }
    }
    assert!(tried >= 9, "{tried}");
}

#[test]
fn completion_scripts_are_generated() {
    for (shell, mark) in [
        ("bash", "complete -F _switchyard"),
        ("zsh", "#compdef switchyard"),
        ("fish", "complete -c switchyard"),
    ] {
        let said = switchyard(&["completions", shell]);
        assert_eq!((said.code, &*said.err), (0, ""));
        assert!(said.out.contains(mark) && said.out.contains("compare"), "{shell}");
    }
}

#[cfg(unix)]
#[test]
fn bash_completes_a_command() {
    let script = scratch("switchyard.bash");
    std::fs::write(&script, switchyard(&["completions", "bash"]).out).unwrap();
    let asks = "source \"$0\"; COMP_WORDS=(switchyard comp); COMP_CWORD=1; _switchyard switchyard comp switchyard; echo \"${COMPREPLY[*]}\"";
    let output = Command::new("bash").args(["-c", asks]).arg(&script).output().unwrap();
    assert_eq!(String::from_utf8(output.stdout).unwrap().trim(), "compare completions");
}

#[test]
fn the_manual_has_a_page_for_each_command() {
    let folder = scratch("man pages");
    let _ = std::fs::remove_dir_all(&folder);
    assert_eq!(switchyard(&["man", folder.to_str().unwrap()]).code, 0);
    let page = |name: &str| std::fs::read_to_string(folder.join(name)).unwrap();
    assert!(page("switchyard.1").starts_with(".ie"), "{}", page("switchyard.1"));
    for command in COMMANDS {
        assert!(page(&format!("switchyard-{command}.1")).contains("Exit codes:"), "{command}");
    }
}
