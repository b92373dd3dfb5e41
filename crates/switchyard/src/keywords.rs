//! Respells the flags in the engine's messages for callers that pass keywords.
//!
//! This goes by syntax, and never by the words around a flag. A message must join a plain word to its flag, as in
//! `--overrun=extend`. It must put another program's flag in backticks if a keyword has the same name.

use std::sync::OnceLock;

use switchyard_settings::Setting;

/// The library's keywords that aren't in the table of settings, as flags.
const OPTIONS: &str = "generate overrun scenario resize events reservations scheduler-config slurm-conf topology-conf gres-conf \
    partitions slice demand last-days from columns delimiter seeds slices repeats policies slowdown bsld-threshold what-if \
    utc-offset draws effort drain resume cancel hold release top time-limit move jobs";
/// The keywords that take no value.
const SWITCHES: &str = "scale calibrate keep-running skip-damaged no-remedies";

static TRUE: OnceLock<&str> = OnceLock::new();

/// Sets how messages spell `true`, for a binding whose language doesn't spell it that way.
#[doc(hidden)]
pub fn spell_true_as(word: &'static str) {
    TRUE.get_or_init(|| word);
}

fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|known| known == word)
}

/// Rewrites flags as keywords in the first line of each note. Any other lines quote what a script printed.
pub(crate) fn in_notes(notes: impl IntoIterator<Item = String>) -> Vec<String> {
    let respell = |note: String| {
        let (ours, quoted) = note.split_at(note.find('\n').unwrap_or(note.len()));
        in_message(ours) + quoted
    };
    notes.into_iter().map(respell).collect()
}

/// Turns `--nodes 16` into `nodes=16`, and `--slurm-conf` into `slurm_conf`. Quoted text and unknown flags stay.
pub(crate) fn in_message(message: &str) -> String {
    let (mut done, mut rest) = (String::new(), message);
    while let Some(at) = rest.find("--") {
        done += &rest[..at];
        rest = &rest[at + 2..];
        let (flag, after) = rest.split_at(rest.find(|c: char| !is_in_name(c)).unwrap_or(rest.len()));
        if !is_keyword(flag) || !is_ours(&done) {
            done += "--";
            continue;
        }
        done += &if flag == "from" { "format".to_owned() } else { flag.replace('-', "_") };
        rest = after;
        if is_among(flag, SWITCHES) && !rest.starts_with([':', '=']) {
            done.extend(["=", TRUE.get().unwrap_or(&"true")]);
        } else if let Some((value, after)) = value_at(rest).filter(|_| flag != "what-if") {
            let is_number = value.parse::<f64>().is_ok();
            done += &if is_number { format!("={value}") } else { format!("=\"{value}\"") };
            done += if after.starts_with(" --") { "," } else { "" };
            rest = after;
        }
    }
    done + rest
}

const fn is_in_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_')
}

fn is_keyword(flag: &str) -> bool {
    is_among(flag, OPTIONS) || is_among(flag, SWITCHES) || !flag.is_empty() && Setting::resolve(flag).is_ok()
}

/// Whether a flag that follows this text is one of Switchyard's.
fn is_ours(before: &str) -> bool {
    let line = before.rsplit('\n').next().unwrap_or("");
    let is_quoted = ['"', '`'].iter().any(|quote| line.matches(*quote).count() % 2 == 1);
    (line.is_empty() || line.ends_with([' ', '('])) && !is_quoted
}

/// The value that follows a flag, if any does, and the text after it.
fn value_at(text: &str) -> Option<(&str, &str)> {
    let is_joined = text.starts_with('=');
    let text = text.strip_prefix([' ', '='])?;
    if let Some(quoted) = text.strip_prefix('\'') {
        return quoted.split_once('\'');
    }
    let word = text.split(char::is_whitespace).next()?.trim_end_matches(['.', ',', ';', ':', ')']);
    let is_value = word.contains(|c: char| c.is_ascii_digit() || matches!(c, '=' | ','))
        || word.len() > 1 && word.bytes().all(|byte| byte.is_ascii_uppercase())
        || is_joined;
    (is_value && !word.starts_with(['(', '"']) && !word.starts_with("--")).then(|| text.split_at(word.len()))
}

#[cfg(test)]
mod tests {
    use super::in_message;

    #[test]
    fn flags_become_keywords() {
        for (message, expected) in [
            (
                "--nodes requires --cpus, as in --nodes 16 --cpus 8.",
                "nodes requires cpus, as in nodes=16, cpus=8.",
            ),
            (
                "Use --scale, or --slurm-conf FILE (--repair 0)",
                "Use scale=true, or slurm_conf=\"FILE\" (repair=0)",
            ),
            (
                "use --overrun=extend to go on, or --seeds 0..9.",
                "use overrun=\"extend\" to go on, or seeds=\"0..9\".",
            ),
            ("Use --partitions '*=NAME' or --load 90%gpu", "Use partitions=\"*=NAME\" or load=\"90%gpu\""),
            (
                "invalid value \"a --nodes\" for --failure_rate: no",
                "invalid value \"a --nodes\" for failure_rate: no",
            ),
            ("Use --load on a trace, or --reclaim=on.", "Use load on a trace, or reclaim=\"on\"."),
            ("sacct --parsable2, or set it with --delimiter", "sacct --parsable2, or set it with delimiter"),
        ] {
            assert_eq!(in_message(message), expected);
        }
    }

    #[test]
    fn what_a_script_printed_stays() {
        assert_eq!(super::in_notes(["With --nodes 2:\n--nodes 2".to_owned()]), ["With nodes=2:\n--nodes 2"]);
    }

    #[test]
    fn other_flags_stay() {
        for message in [
            "export it with sacct --allusers --parsable2 --format=ALL, or `sacct --delimiter=,`",
            "squeue --json, qhist --csv or kube-scheduler --config",
            "With --switches=2, it would fit. Or change --segment.",
            "can't read my--nodes.csv; use `switchyard sweep --vary --nodes` -- or ---",
        ] {
            assert_eq!(in_message(message), message);
        }
    }
}
