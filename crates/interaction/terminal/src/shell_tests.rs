//! Quoting, options, pipes and patterns.
#![allow(clippy::unwrap_used)]

use proptest::prelude::*;

use super::commands::{self, PROGRAMS};
use super::context::Context;
use super::tests::{busy, said};
use super::{Session, answer, shell};

const INPUT: &str = " 10 gpu R 2G\n  9 gpu2 PD 512M\n  9 gpu2 PD 512M\n100 CPU pd 1T\n";

#[test]
fn filters_match_the_gnu_tools() {
    let world = busy();
    let context = Context::new(&world, None, None);
    for (line, expected) in [
        ("grep -c PD", "2\n"),
        ("grep -ic pd", "3\n"),
        ("grep -vn gpu", "4:100 CPU pd 1T\n"),
        ("grep -w gpu", " 10 gpu R 2G\n"),
        ("grep -c 'R\\|CPU'", "2\n"),
        ("grep -c 'R|CPU'", "0\n"),
        ("grep -Ec '^ +(9|10) '", "3\n"),
        ("grep -Eo '[0-9]{2,3}M?'", "10\n512M\n512M\n100\n"),
        ("grep -Eo 'g|gpu|gp'", "gpu\ngpu\ngpu\n"),
        ("grep -o '[[:upper:]]*$'", "G\nM\nM\nT\n"),
        ("grep -o '\\<[^ 0-9]\\+\\>'", "gpu\nR\nPD\nPD\nCPU\npd\n"),
        ("grep -Ec '(.*)*x'", "0\n"),
        ("grep -Fc .", "0\n"),
        ("grep -c '^*'", "0\n"),
        ("grep -Eo '(g|gp|gpu)2?'", "gpu\ngpu2\ngpu2\n"),
        ("grep -o '51\\{,2\\}2[]M\\]'", "512M\n512M\n"),
        ("grep -c '*\\|a^\\|$a\\|(1)'", "0\n"),
        ("grep -Ec 'R[0-9]+?'", "1\n"),
        ("grep -xc '.*G'", "1\n"),
        ("grep -n -A1 -e R -e CPU | cut -c-2", "1:\n2-\n--\n4:\n"),
        ("grep -m1 -B1 PD", " 10 gpu R 2G\n  9 gpu2 PD 512M\n"),
        ("head -1", " 10 gpu R 2G\n"),
        ("head -n -3", " 10 gpu R 2G\n"),
        ("tail -n+4", "100 CPU pd 1T\n"),
        ("tail -2 | wc", "      2       8      31\n"),
        ("sort -rn | cut -c1-3", "100\n 10\n  9\n  9\n"),
        ("sort -k2,2 -u | cut -c1-3", "100\n 10\n  9\n"),
        ("sort -k4h | cut -c1-3", "  9\n  9\n 10\n100\n"),
        ("sort -k3,3r -k1n | cut -c1-3", "100\n 10\n  9\n  9\n"),
        ("sort -t u -k2 | cut -c1-3", "100\n 10\n  9\n  9\n"),
        (
            "awk '{print $2, $NF}' | sort | uniq -c | sort -nr",
            "      2 gpu2 512M\n      1 gpu 2G\n      1 CPU 1T\n",
        ),
        ("uniq -d", "  9 gpu2 PD 512M\n"),
        ("cut -d' ' -f2,4-", "10 R 2G\n gpu2 PD 512M\n gpu2 PD 512M\nCPU 1T\n"),
    ] {
        let found =
            shell::pipeline(line, &String::new).unwrap().iter().fold(INPUT.to_owned(), |text, words| {
                commands::run(&context, &words.iter().map(String::as_str).collect::<Vec<_>>(), Some(&text))
                    .unwrap()
            });
        assert_eq!(found, expected, "{line}");
    }
}

#[test]
fn an_option_has_many_spellings() {
    let world = busy();
    for options in [
        "-h -t R -o '%i | %u'",
        "-htR -o\"%i | %u\"",
        r"--noheader --states=running --format=%i\ \|\ %u",
        "--noh --state r --form “%i | %u” # a comment",
        "-hw n[2-4] -O 'jobid:0 | ,username:'",
    ] {
        assert_eq!(said(&world, &format!("squeue {options}")), "7 | kaya\n", "{options}");
    }
}

#[test]
fn unsupported_input_is_reported_and_has_no_effect() {
    let world = busy();
    for (line, part) in [
        ("squeue --json | wc -l", "'--json' is not supported"),
        ("squeue -hi 5", "'-i' is not supported"),
        ("squeue --sta", "'--sta' is not supported"),
        ("squeue --me=1", "doesn't allow"),
        ("squeue kaya", "Unrecognized option: kaya"),
        ("squeue -u who", "Invalid user: who"),
        ("squeue -t soon", "Invalid job state specified: soon"),
        ("squeue -S '?'", "Invalid sort"),
        ("squeue -O nothing", "Invalid job format specification: nothing"),
        ("squeue -o %99999999i", "Invalid width"),
        ("squeue -o '%i", "unexpected EOF"),
        ("squeue |", "syntax error"),
        ("squeue -u $ME", "only $USER"),
        ("sacct -o jobid,maxrss | wc -l", "5\n(Not simulated: MaxRSS.)"),
        ("sacct -S 2026-01-05", "this run has no calendar dates"),
        ("sinfo -t busy", "Invalid node state"),
        ("sdiag -r", "not supported"),
        ("squeue | grep -E '(a{99}){99}'", "too big"),
        ("squeue | grep '[a'", "Unmatched"),
        ("scancel 7; ls", "';' is not supported"),
        ("scancel 7 -s USR1", "'-s' is not supported"),
        ("scancel 7 x", "Invalid job id"),
        ("scancel 7 | nothing", "not found"),
        ("scancel -u ''", "No active jobs"),
        ("scontrol hold ,", "Invalid job id"),
        ("squeue -h -t CG -o %i | xargs scancel", "No job identification"),
        ("scontrol update nodename=n[4-5] state=drain reason=x", "Invalid node name specified: n5"),
        ("scontrol update nodename=n4 state=drain reason=bad fan", "Invalid input: fan"),
        ("scontrol update nodename=n4 state=drain weight=1", "not supported: weight=1"),
    ] {
        let answer = answer(&world, line);
        assert!(answer.text.contains(part) && answer.intents.is_empty(), "{line}: {answer:?}");
    }
}

#[test]
fn a_pipe_gets_the_rows_that_the_screen_leaves_out() {
    let (world, mut session) = (busy(), Session::default());
    session.enter(&world, "scontrol show hostnames n[1-3000]");
    assert!(session.view().transcript.contains("\nn980\n(2000 lines are not shown."));
    session.enter(&world, "clear");
    session.enter(&world, "scontrol show hostnames n[1-3000] | wc -l");
    assert_eq!(session.view().transcript.lines().nth(1), Some("3000"));
}

#[test]
fn no_value_of_any_option_panics() {
    let world = busy();
    proptest!(ProptestConfig::with_cases(8), |(value in r"[-%.,:_()|*+{}^$\[\]\\0-2inPé ]{0,8}")| {
        for program in PROGRAMS {
            for name in program.options.split(", ").filter_map(|entry| super::options::names(entry).next()) {
                let line = format!("sinfo | {} {name} '{value}'", program.name);
                answer(&world, &line);
                Session::default().complete(&world, &line);
            }
        }
    });
}
