//! The header of `squeue` rows that were pasted without it, as after `squeue -h` or `squeue | grep`.

use super::columns::Header;
use super::paste;

/// The formats of `squeue`, `squeue --long` and `squeue --start`.
const STANDARD: [&str; 3] = [
    "JOBID PARTITION NAME USER ST TIME NODES NODELIST(REASON)",
    "JOBID PARTITION NAME USER STATE TIME TIME_LIMIT NODES NODELIST(REASON)",
    "JOBID PARTITION NAME USER ST START_TIME NODES SCHEDNODES NODELIST(REASON)",
];
/// Each field's letter in `--format`, its name in `--Format`, and its heading (squeue's manual page).
const FIELDS: [(char, &str, &str); 33] = [
    ('i', "jobarrayid", "JOBID"),
    ('A', "jobid", "JOBID"),
    ('F', "arrayjobid", "ARRAY_JOB_ID"),
    ('K', "arraytaskid", "ARRAY_TASK_ID"),
    ('P', "partition", "PARTITION"),
    ('j', "name", "NAME"),
    ('u', "username", "USER"),
    ('a', "account", "ACCOUNT"),
    ('q', "qos", "QOS"),
    ('t', "statecompact", "ST"),
    ('T', "state", "STATE"),
    ('M', "timeused", "TIME"),
    ('l', "timelimit", "TIME_LIMIT"),
    ('L', "timeleft", "TIME_LEFT"),
    ('V', "submittime", "SUBMIT_TIME"),
    ('S', "starttime", "START_TIME"),
    ('e', "endtime", "END_TIME"),
    ('D', "numnodes", "NODES"),
    ('C', "numcpus", "CPUS"),
    ('c', "mincpus", "MIN_CPUS"),
    ('m', "minmemory", "MIN_MEMORY"),
    ('R', "reasonlist", "NODELIST(REASON)"),
    ('N', "nodelist", "NODELIST"),
    ('r', "reason", "REASON"),
    ('Q', "prioritylong", "PRIORITY"),
    ('y', "nice", "NICE"),
    ('E', "dependency", "DEPENDENCY"),
    ('f', "feature", "FEATURES"),
    ('v', "reservation", "RESERVATION"),
    ('W', "licenses", "LICENSES"),
    ('n', "reqnodes", "REQ_NODES"),
    ('x', "excnodes", "EXC_NODES"),
    ('b', "tres-per-node", "TRES_PER_NODE"),
];
/// The heading of a field that isn't read.
const OTHER: &str = "OTHER";

/// The header of `row`, if `line` runs `squeue` and the row is in that command's format.
pub(super) fn after_command(line: &str, row: &str) -> Option<Header> {
    paste::command(line).filter(|name| *name == "squeue")?;
    let own = format_of(line).and_then(|header| Header::of(&header));
    own.filter(|header| header.fits(row.trim())).or_else(|| of_row(row))
}

/// The header of a row in one of squeue's standard formats.
pub(super) fn of_row(row: &str) -> Option<Header> {
    STANDARD.into_iter().filter_map(Header::of).find(|header| header.fits(row.trim()))
}

/// The header for the format that a command line asks for. Widths are dropped, since rows are split at their blanks.
fn format_of(line: &str) -> Option<String> {
    let words = shlex::split(line.get(line.find("squeue")?..)?)?;
    let words = Vec::from_iter(words.iter().map(String::as_str).take_while(|word| *word != "|"));
    words.iter().enumerate().find_map(|(place, word)| {
        let (is_letters, attached) = match word.split_once('=').unwrap_or((word, "")) {
            ("--format", value) => (true, value),
            ("--Format", value) => (false, value),
            // Flags can be combined, as in `-ho`.
            _ => {
                let flags = word.strip_prefix('-')?.trim_start_matches(['h', 'a', 'r']);
                flags
                    .strip_prefix('o')
                    .map(|value| (true, value))
                    .or_else(|| Some((false, flags.strip_prefix('O')?)))?
            }
        };
        let format = if attached.is_empty() { words.get(place + 1)? } else { attached };
        Some(if is_letters { by_letters(format) } else { by_names(format) })
    })
}

/// Translates a format such as `%.18i %P|%u`.
fn by_letters(format: &str) -> String {
    let column = |field: &str| {
        let mut rest =
            field.trim_start_matches(|letter: char| letter == '.' || letter.is_ascii_digit()).chars();
        let letter = rest.next();
        let heading = FIELDS.iter().find(|(own, ..)| Some(*own) == letter).map_or(OTHER, |field| field.2);
        format!("{heading}{}", if rest.as_str().is_empty() { " " } else { rest.as_str() })
    };
    format.split('%').skip(1).map(column).collect::<String>().trim_end().to_owned()
}

/// Translates a format such as `JobID,Partition:12,UserName`.
fn by_names(format: &str) -> String {
    let heading = |field: &str| {
        let name = field.split(':').next().unwrap_or(field);
        FIELDS.iter().find(|(_, own, _)| own.eq_ignore_ascii_case(name)).map_or(OTHER, |field| field.2)
    };
    format.split(',').map(heading).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_names_the_columns() {
        for (options, header) in [
            ("-h -o '%i %P %u %T %r %l'", "JOBID PARTITION USER STATE REASON TIME_LIMIT"),
            ("-ho\"%.18i|%Z|%2t\" | sort -o x", "JOBID|OTHER|ST"),
            ("--noheader --Format=JobID,State:12,NumNodes", "JOBID STATE NODES"),
        ] {
            assert_eq!(format_of(&format!("$ squeue {options}")).as_deref(), Some(header));
        }
        assert_eq!(format_of("squeue -u oscar"), None);
    }
}
