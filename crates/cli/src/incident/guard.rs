//! Decides which command lines an agent may run: the terminal's read-only commands, in any spelling that it understands.
//!
//! The terminal's own parser splits each line, so the guard and the terminal can't read one differently.

use switchyard_terminal::syntax::{self, Place};
use thiserror::Error;

const MAX_CHARS: usize = 512;

/// A command with its operands, and a line that uses it. `a|b` offers a choice, `...` stands for any further operands, and
/// a word in capitals is a value.
type Pattern = (&'static str, &'static str);

const LOCAL: [Pattern; 16] = [
    ("squeue", "squeue -t pending -o '%i %u %r'"),
    ("sinfo", "sinfo -Nl"),
    ("sacct", "sacct -X --starttime now-1hour --format JobID,State,NodeList"),
    ("sprio", "sprio -l"),
    ("sshare", "sshare -a"),
    ("sdiag", "sdiag"),
    ("scontrol ping", "scontrol ping"),
    ("scontrol show ...", "scontrol show node n14"),
    ("sacctmgr show|list ...", "sacctmgr show assoc"),
    ("date", "date"),
    ("ping HOST", "ping -c 3 n14"),
    ("curl METRICS", "curl http://n14:9400/metrics"),
    ("cat OUTPUT", "cat slurm-7.out"),
    ("head OUTPUT", "head slurm-7.out"),
    ("tail OUTPUT", "tail -n 20 slurm-7.out"),
    ("grep PATTERN OUTPUT", "grep -i error slurm-7.out"),
];
const SSH: Pattern = ("ssh HOST", "ssh n14 uptime");
const PDSH: Pattern = ("pdsh -a|-w NODES", "pdsh -w n[01-04] uptime");
/// The commands that may follow `ssh` or `pdsh`.
const REMOTE: [Pattern; 15] = [
    ("journalctl ...", "ssh n14 journalctl -u slurmd -n 20"),
    ("nvidia-smi", "ssh n14 nvidia-smi -q -d ECC"),
    ("dmesg", "ssh n14 dmesg -T"),
    ("df ...", "ssh ctl df -h"),
    ("ps ...", "ssh dbd ps aux"),
    ("uptime", "pdsh -a uptime"),
    ("date", "pdsh -w n[01-04] date"),
    ("hostname", "ssh ctl hostname"),
    ("last ...", "ssh n14 last reboot"),
    ("perfquery", "ssh n14 perfquery"),
    ("ibstat ...", "ssh n14 ibstat"),
    ("systemctl status|is-active UNIT", "ssh n14 systemctl status slurmd"),
    ("mysqladmin ping|processlist", "ssh dbd mysqladmin processlist"),
    ("sha256sum /etc/slurm/slurm.key", "ssh n14 sha256sum /etc/slurm/slurm.key"),
    ("ls /var/spool/slurmctld", "ssh ctl ls -ld /var/spool/slurmctld"),
];
/// The commands that may follow a pipe.
const FILTERS: [Pattern; 8] = [
    ("grep ...", "sinfo -N | grep -iE 'down|drain'"),
    ("head", "squeue | head -5"),
    ("tail", "ssh ctl journalctl | tail -n 20"),
    ("wc", "squeue -h | wc -l"),
    ("sort", "squeue -h -o %u | sort -u"),
    ("uniq", "squeue -h -o %r | sort | uniq -c"),
    ("cut", "sacct -P | cut -d '|' -f 1"),
    ("awk PROGRAM", "sinfo | awk '{print $1}'"),
];
/// The only option of the allowed commands that changes anything.
const GPU_RESET: (&str, &str) = ("nvidia-smi", "-r");

#[derive(Debug, PartialEq, Eq, Error)]
pub(crate) enum Cause {
    #[error("the command is empty")]
    Empty,
    #[error("a command can have at most {MAX_CHARS} characters")]
    TooLong,
    #[error("the character {0:?} is not allowed")]
    Character(char),
    /// The first line of the terminal's message.
    #[error("{0}")]
    Syntax(String),
    #[error("\"{0}\" is not an allowed command here")]
    Command(String),
    #[error("\"{0}\" only runs on another host")]
    OnlyRemote(String),
    #[error("resetting a GPU is not allowed")]
    Reset,
    #[error("the allowed form is \"{0}\"")]
    Operands(String),
}

#[derive(Debug, PartialEq, Eq, Error)]
#[error("{cause}. A valid example is: {example}")]
pub(crate) struct Refusal {
    pub(super) cause: Cause,
    pub(super) example: &'static str,
}

/// Refuses a line that names no command to take an example from.
fn refuse<T>(cause: Cause) -> Result<T, Refusal> {
    Err(Refusal { cause, example: "sinfo -R" })
}

fn syntax_error(message: &str) -> Cause {
    Cause::Syntax(message.lines().next().unwrap_or_default().trim_end_matches('.').to_owned())
}

fn name_of(pattern: &Pattern) -> &'static str {
    pattern.0.split(' ').next().unwrap_or_default()
}

/// Every allowed command with its options, and an example.
pub(crate) fn allowed() -> Vec<(String, &'static str)> {
    let groups = [
        ("", Place::LoginHost, &LOCAL[..]),
        ("{ssh HOST | pdsh -a | pdsh -w NODES} ", Place::OtherHost, &REMOTE),
        ("... | ", Place::LoginHost, &FILTERS),
    ];
    let mut all = Vec::new();
    for (prefix, place, patterns) in groups {
        for pattern in patterns {
            let name = name_of(pattern);
            let mut usage = format!("{prefix}{name}");
            for entry in syntax::options_of(name, place) {
                let key = entry.split([' ', '=']).next().unwrap_or_default();
                let value = entry.split_once('=').map(|(_, value)| format!(" {value}")).unwrap_or_default();
                if (name, key) != GPU_RESET {
                    usage += &format!(" [{key}{value}]");
                }
            }
            all.push((usage + &pattern.0[name.len()..], pattern.1));
        }
    }
    all
}

pub(crate) fn check(line: &str) -> Result<(), Refusal> {
    if line.len() > MAX_CHARS {
        return refuse(Cause::TooLong);
    }
    match line.trim().chars().find(|letter| !matches!(letter, ' '..='~')) {
        Some(letter) => refuse(Cause::Character(letter)),
        None => check_pipeline(line, Place::LoginHost),
    }
}

fn check_pipeline(line: &str, place: Place) -> Result<(), Refusal> {
    let commands = syntax::pipeline(line).or_else(|message| refuse(syntax_error(&message)))?;
    if commands.is_empty() {
        return refuse(Cause::Empty);
    }
    for (index, words) in commands.iter().enumerate() {
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        match (words.strip_prefix(&["sudo"]).unwrap_or(&words), place) {
            (words, _) if index > 0 => check_command(&FILTERS, words, Place::LoginHost)?,
            (words, Place::OtherHost) => check_command(&REMOTE, words, place)?,
            (["ssh", host, rest @ ..], _)
                if is_host(host.trim_start_matches("root@")) && !rest.is_empty() =>
            {
                check_pipeline(&rest.join(" "), Place::OtherHost)?;
            }
            (["pdsh", "-a", rest @ ..] | ["pdsh", "-w", _, rest @ ..], _) if !rest.is_empty() => {
                check_pipeline(&rest.join(" "), Place::OtherHost)?;
            }
            ([name @ ("ssh" | "pdsh"), ..], _) => {
                let (form, example) = if *name == "ssh" { SSH } else { PDSH };
                return Err(Refusal { cause: Cause::Operands(format!("{form} COMMAND")), example });
            }
            (words, _) => check_command(&LOCAL, words, place)?,
        }
    }
    Ok(())
}

fn check_command(patterns: &[Pattern], words: &[&str], place: Place) -> Result<(), Refusal> {
    let Some((&typed, rest)) = words.split_first() else { return refuse(Cause::Empty) };
    let name = if typed == "egrep" { "grep" } else { typed };
    let own: Vec<&Pattern> = patterns.iter().filter(|pattern| name_of(pattern) == name).collect();
    let Some(&&(_, example)) = own.last() else {
        return Err(match REMOTE.iter().find(|pattern| name_of(pattern) == name) {
            Some(&(_, example)) => Refusal { cause: Cause::OnlyRemote(name.to_owned()), example },
            None => Refusal { cause: Cause::Command(name.to_owned()), example: patterns[0].1 },
        });
    };
    let cause = match syntax::arguments(name, rest, place) {
        _ if rest == ["--help"] && place == Place::LoginHost => return Ok(()),
        Err(message) => syntax_error(&message),
        Ok(given) if given.options.iter().any(|key| (name, *key) == GPU_RESET) => Cause::Reset,
        Ok(given) if own.iter().any(|pattern| fits(pattern, &given.operands)) => return Ok(()),
        Ok(_) => Cause::Operands(own.iter().map(|pattern| pattern.0).collect::<Vec<_>>().join("\" or \"")),
    };
    Err(Refusal { cause, example })
}

fn fits(pattern: &Pattern, operands: &[&str]) -> bool {
    let mut operands = operands.iter();
    for wanted in pattern.0.split(' ').skip(1) {
        if wanted == "..." {
            return true;
        }
        if !operands.next().is_some_and(|operand| is_value(wanted, operand)) {
            return false;
        }
    }
    operands.next().is_none()
}

fn is_value(wanted: &str, operand: &str) -> bool {
    let is_number = |text: &str| text.parse::<u32>().is_ok();
    match wanted {
        "HOST" => is_host(operand),
        "METRICS" => operand.trim_start_matches("http://").strip_suffix("/metrics").is_some_and(|address| {
            let (host, port) = address.split_once(':').unwrap_or((address, "9400"));
            is_host(host) && is_number(port)
        }),
        "OUTPUT" => {
            operand.strip_prefix("slurm-").and_then(|rest| rest.strip_suffix(".out")).is_some_and(is_number)
        }
        "PATTERN" | "PROGRAM" | "UNIT" => true,
        choices => choices.split('|').any(|choice| choice == operand),
    }
}

fn is_host(name: &str) -> bool {
    name.starts_with(|letter: char| letter.is_ascii_alphanumeric())
        && name.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_".contains(letter))
}
