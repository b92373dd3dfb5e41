//! Which command lines a program may give: a list of allowed shapes, with exact options. All else is refused, with the cause.

use thiserror::Error;

const MOST_CHARS: usize = 512;

/// A word in capitals is a value of that kind. Behind ` ; ` come the options, each with the kind of its value, if it has one.
const LOCAL: [&str; 16] = [
    "squeue ; -a -h -l --start -j=JOBS -u=NAMES -A=NAMES -p=NAMES -t=NAMES -w=NODES -o=FORMAT",
    "sinfo ; -N -R -h -l -s -n=NODES -p=NAMES -t=NAMES -o=FORMAT",
    "sacct ; -a -b -n -P -X -j=JOBS -u=NAMES -A=NAMES -s=NAMES -N=NODES -S=TIME -E=TIME -o=NAMES --format=NAMES",
    "sprio ; -l -w -j=JOBS -u=NAMES",
    "sshare ; -a -l -A=NAMES -u=NAMES",
    "sdiag",
    "scontrol ping",
    "scontrol show config",
    "scontrol show job JOBS",
    "scontrol show node NODES",
    "scontrol show partition",
    "sacctmgr show assoc",
    "ping HOST",
    "curl METRICS",
    "cat OUTPUT",
    "tail -n COUNT OUTPUT",
];
/// What may stand before a command of another host.
const HOPS: [&str; 3] = ["ssh HOST", "pdsh -a", "pdsh -w NODES"];
const REMOTE: [&str; 14] = [
    "nvidia-smi ; -q -L -d=NAMES -i=COUNT --query-gpu=NAMES --format=NAMES",
    "journalctl ; -k --list-boots -u=NAMES -n=COUNT -p=NAMES -S=TIME",
    "dmesg ; -T",
    "df ; -h",
    "ps",
    "uptime",
    "perfquery",
    "ibstat",
    "systemctl status UNIT",
    "systemctl is-active UNIT",
    "mysqladmin ping",
    "mysqladmin processlist",
    "sha256sum /etc/slurm/slurm.key",
    "ls -ld /var/spool/slurmctld",
];
/// What may follow one pipe.
const FILTERS: [&str; 5] =
    ["grep WORD", "grep -i WORD", "grep -v WORD", "head ; -n=COUNT", "tail ; -n=COUNT"];

#[derive(Debug, PartialEq, Eq, Error)]
pub(crate) enum Refusal {
    #[error("the command is empty")]
    Empty,
    #[error("a command can have at most {MOST_CHARS} characters")]
    TooLong,
    #[error("the character {0:?} is not allowed, because shell syntax and quoting are not supported")]
    Character(char),
    #[error("only one pipe is allowed")]
    Pipes,
    #[error("\"{0}\" is not an allowed command here")]
    Command(String),
    #[error("\"{word}\" can't follow \"{before}\"")]
    Word { before: String, word: String },
    #[error("missing argument after \"{0}\"")]
    Incomplete(String),
    #[error("the option {option} is not allowed for {command}; spell out each option separately")]
    Option { command: String, option: String },
    #[error("the option {0} is given twice")]
    Repeated(String),
    #[error("the option {0} needs a value")]
    NoValue(String),
    #[error("the option {0} takes no value")]
    Valued(String),
    #[error("\"{value}\" is not a valid {kind} value")]
    Value { kind: &'static str, value: String },
}

/// All shapes, for whoever has to keep to them.
pub(crate) fn shapes() -> Vec<String> {
    let shown = |shape: &str| match shape.split_once(" ; ") {
        Some((head, options)) => options
            .split(' ')
            .fold(head.to_owned(), |line, option| format!("{line} [{}]", option.replace('=', " "))),
        None => shape.to_owned(),
    };
    let remote = REMOTE.map(|shape| format!("{{{}}} {}", HOPS.join(" | "), shown(shape)));
    LOCAL
        .map(shown)
        .into_iter()
        .chain(remote)
        .chain(FILTERS.map(|filter| format!("... | {}", shown(filter))))
        .collect()
}

pub(crate) fn check(line: &str) -> Result<(), Refusal> {
    if line.len() > MOST_CHARS {
        return Err(Refusal::TooLong);
    }
    if let Some(odd) = line.chars().find(|c| !c.is_ascii_alphanumeric() && !" -_.,:=/%[]+|".contains(*c)) {
        return Err(Refusal::Character(odd));
    }
    let stages: Vec<Vec<&str>> = line.split('|').map(|stage| stage.split_whitespace().collect()).collect();
    let (command, filter) = match &*stages {
        [command] => (command, None),
        [command, filter] => (command, Some(filter)),
        _ => return Err(Refusal::Pipes),
    };
    if matches!(command.first(), Some(&("ssh" | "pdsh"))) {
        let (_, rest) = head(&HOPS, command)?;
        if rest.is_empty() {
            return Err(Refusal::Incomplete(command.join(" ")));
        }
        whole(&REMOTE, rest)?;
    } else {
        whole(&LOCAL, command)?;
    }
    filter.map_or(Ok(()), |filter| whole(&FILTERS, filter))
}

fn is_kind(word: &str) -> bool {
    word.bytes().all(|c| c.is_ascii_uppercase())
}

fn check_value(kind: &'static str, value: &str) -> Result<(), Refusal> {
    let made_of = |others: &str| {
        value.starts_with(|c: char| c.is_ascii_alphanumeric())
            && value.chars().all(|c| c.is_ascii_alphanumeric() || others.contains(c))
    };
    let is_number = |text: &str| (1..=9).contains(&text.len()) && text.bytes().all(|c| c.is_ascii_digit());
    let fits = match kind {
        "COUNT" => is_number(value),
        "JOBS" => value.split(',').all(is_number),
        "HOST" => made_of("-_"),
        "NODES" => made_of("-_,[]"),
        "TIME" => made_of("-:"),
        "WORD" => made_of("-_.:="),
        "FORMAT" => {
            value.starts_with('%') && value.chars().all(|c| c.is_ascii_alphanumeric() || "%.,:".contains(c))
        }
        "METRICS" => value.strip_suffix("/metrics").is_some_and(|host| check_value("HOST", host).is_ok()),
        "OUTPUT" => {
            value.strip_prefix("slurm-").and_then(|rest| rest.strip_suffix(".out")).is_some_and(is_number)
        }
        _ => made_of("-_.,"),
    };
    if fits { Ok(()) } else { Err(Refusal::Value { kind, value: value.to_owned() }) }
}

/// The options of the shape whose fixed words these begin with, and the words that are left. A refusal is that of the shape that fits longest.
fn head<'a, 'b>(
    shapes: &[&'static str],
    words: &'a [&'b str],
) -> Result<(&'static str, &'a [&'b str]), Refusal> {
    let mut best = (0, words.first().map_or(Refusal::Empty, |word| Refusal::Command((*word).to_owned())));
    for shape in shapes {
        let (fixed, options) = shape.split_once(" ; ").unwrap_or((shape, ""));
        let misfit = fixed.split(' ').enumerate().find_map(|(place, wanted)| {
            let before = || words[..place].join(" ");
            let refusal = match words.get(place) {
                None => Refusal::Incomplete(before()),
                Some(word) if is_kind(wanted) => check_value(wanted, word).err()?,
                Some(word) if *word == wanted => return None,
                Some(word) => Refusal::Word { before: before(), word: (*word).to_owned() },
            };
            Some((place, refusal))
        });
        match misfit {
            None => return Ok((options, &words[fixed.split(' ').count()..])),
            Some(misfit) if misfit.0 > best.0 => best = misfit,
            Some(_) => {}
        }
    }
    Err(best.1)
}

fn whole(shapes: &[&'static str], words: &[&str]) -> Result<(), Refusal> {
    let (options, rest) = head(shapes, words)?;
    let command = words[..words.len() - rest.len()].join(" ");
    let (mut rest, mut seen) = (rest.iter(), Vec::new());
    while let Some(word) = rest.next() {
        if !word.starts_with('-') {
            return Err(Refusal::Word { before: command, word: (*word).to_owned() });
        }
        let (name, glued) = word
            .split_once('=')
            .filter(|_| word.starts_with("--"))
            .map_or((*word, None), |(name, value)| (name, Some(value)));
        let known = options
            .split(' ')
            .map(|option| option.split_once('=').unwrap_or((option, "")))
            .find(|option| option.0 == name);
        let Some((_, kind)) = known else { return Err(Refusal::Option { command, option: name.to_owned() }) };
        if seen.contains(&name) {
            return Err(Refusal::Repeated(name.to_owned()));
        }
        seen.push(name);
        match (kind, glued) {
            ("", None) => {}
            ("", Some(_)) => return Err(Refusal::Valued(name.to_owned())),
            _ => check_value(
                kind,
                glued.or_else(|| rest.next().copied()).ok_or_else(|| Refusal::NoValue(name.to_owned()))?,
            )?,
        }
    }
    Ok(())
}
