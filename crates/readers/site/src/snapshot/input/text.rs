//! Reads text input line by line: one command's output, several concatenated, or a bundle.

use std::sync::Arc;

use switchyard_model::calendar;

use super::columns::Header;
use super::{Input, Kind, implied, pairs, paste, settings, unread, wrapped};
use crate::snapshot::assumptions::Assumptions;
use crate::snapshot::cautions;
use crate::snapshot::record::Record;
use crate::snapshot::{Part, Result};
use switchyard_text::sheet::cells::is_error;

pub(super) const BUNDLE: &str = "# switchyard-snapshot ";
const CONFIGURATION: &str = "Configuration data as of ";
/// What `scontrol` prints in place of an empty list.
const EMPTY: [(&str, Part); 4] = [
    ("No nodes in the system", Part::Nodes),
    ("No jobs in the system", Part::Queue),
    ("No reservations in the system", Part::Reservations),
    ("No licenses configured", Part::Licences),
];

pub(super) const IGNORED: &str = "Lines that are not part of any list are ignored";
const UNUSED_OUTPUT: &str = "The output of some commands isn't used";
const SSHARE: &str = "The output of sshare isn't used, so the forecast can't tell whether a low fair share is why \
    other jobs are ahead. `sprio -l` shows how much it adds to each job's priority";
/// A file's first list begins within this many lines.
const FIRST_LINES: usize = 6;
/// In a paste, the first list begins within this many lines, since it may follow a script or other output.
const FIRST_LINES_OF_PASTE: usize = 500;

pub(super) fn part_of(head: &str) -> Option<Part> {
    let head = &*paste::with_plain_spaces(head);
    let head = &*wrapped::rejoin(head);
    let lines = head.lines().map(str::trim).filter(|line| !line.is_empty());
    let lines: Vec<&str> = lines.take(FIRST_LINES_OF_PASTE).collect();
    let command = |line: &str| paste::command(line).filter(|_| !line.starts_with('#'));
    let reach = if lines.iter().any(|line| command(line).is_some()) { lines.len() } else { FIRST_LINES };
    let is_queue = |(index, line): (usize, &&str)| {
        let next = lines.get(index + 1).copied().unwrap_or_default();
        Header::of(line)
            .or_else(|| implied::after_command(line, next))
            .is_some_and(|header| header.kind == Kind::Job)
            || line.starts_with("JobId=") && pairs::printed(line, head).is_some()
    };
    let first = lines.iter().take(reach).find_map(|line| {
        if line.starts_with(BUNDLE) {
            return Some(Part::Bundle);
        }
        if line.starts_with(CONFIGURATION) {
            return Some(Part::Configuration);
        }
        let kind = pairs::printed(line, head).or_else(|| Some(Header::of(line)?.kind));
        kind.map(Kind::part).or_else(|| empty(line))
    });
    let has_settings = lines.iter().take(reach).any(|line| settings::is_printed(line));
    // A queue further down matters more than the list that comes first.
    let may_have_queue = first.map_or(reach > FIRST_LINES || reach == lines.len() || has_settings, |part| {
        !matches!(part, Part::Bundle | Part::Queue | Part::Configuration)
    });
    // Any other line above the rows could be the header of a trace.
    let is_remark = |line: &&&str| line.starts_with("```") || line.ends_with(['.', '?', '!', ':']);
    let first_row = lines.iter().take(FIRST_LINES).find(|line| !is_remark(line));
    let has_bare_rows = first_row.is_some_and(|row| implied::of_row(row).is_some());
    let has_queue = has_bare_rows || may_have_queue && lines.iter().enumerate().any(is_queue);
    // Without their command, such lines could just as well be a `slurm.conf`.
    let is_grepped = has_settings && lines.iter().any(|line| command(line) == Some("scontrol"));
    if has_queue { Some(Part::Queue) } else { first.or(is_grepped.then_some(Part::Configuration)) }
}

fn empty(line: &str) -> Option<Part> {
    EMPTY.iter().find(|(words, _)| line.starts_with(words)).map(|&(_, part)| part)
}

/// What the next line may belong to.
enum Open {
    Nothing,
    Pairs(Kind, Record),
    Table(Header),
    Settings,
    History,
    TopologyYaml,
}

impl Open {
    /// Whether the line is a setting of the cluster that isn't part of this list.
    fn ends_at_setting(&self, line: &str) -> bool {
        match self {
            Open::Settings => false,
            Open::Pairs(..) => settings::is_printed(line),
            _ => settings::is_setting(line),
        }
    }

    /// Whether the list reads this line, or reports it as a damaged job.
    fn takes(&self, whole: &str) -> bool {
        let line = whole.trim();
        match self {
            Open::Table(header) if header.kind == Kind::Job => {
                line.starts_with(char::is_numeric) || header.fits(whole) || header.has_all_cells(whole)
            }
            Open::Table(header) => header.fits(whole),
            Open::Pairs(kind, _) => line.contains('=') && (*kind == Kind::Job || !line.contains("JobState=")),
            Open::Settings => line.contains('='),
            _ => false,
        }
    }
}

pub(super) fn read(
    file: &Arc<str>,
    text: &str,
    input: &mut Input,
    assumptions: &mut Assumptions,
) -> Result<()> {
    let mut unfinished = None;
    let mut cluster = None;
    // The Slurm command whose output follows, until a list begins.
    let (mut command, mut is_sshare) = (String::new(), false);
    let mut are_jobs_announced = false;
    let text = &*paste::with_plain_spaces(text);
    let text = &*wrapped::rejoin(text);
    let mut open = Open::Nothing;
    let mut lines = (1..).zip(text.lines()).peekable();
    while let Some((number, whole)) = lines.next() {
        let spaced = whole.contains('\t').then(|| whole.replace('\t', " "));
        let line = spaced.as_deref().unwrap_or(whole).trim();
        let mut record = Record::new(file, number);
        let following = lines.peek().map_or("", |(_, next)| next);
        input.empty_lists.extend(empty(line));
        let next = if let Some(rest) = line.strip_prefix(BUNDLE) {
            unfinished = Some(record.error("this snapshot is missing its last line, [end]; copy it again"));
            begin_bundle(rest, record, input)?;
            Open::Nothing
        } else if let Some(command) = line.strip_prefix("# failed: ") {
            assumptions.about(
                "Some commands failed when the snapshot was taken, so their output is missing",
                command,
            );
            continue;
        } else if line.trim_matches([',', ';', '"', ' ']).is_empty()
            || line.starts_with('#') && !is_error(line)
        {
            continue;
        } else if unfinished.is_some() && line.starts_with('[') && line != "[]" {
            unfinished = unfinished.filter(|_| line != "[end]");
            match line {
                "[configuration]" => Open::Settings,
                "[history]" => Open::History,
                "[topoconf]" => Open::TopologyYaml,
                _ => Open::Nothing,
            }
        } else if let Open::History = open {
            let (_, rows) = input.history.get_or_insert_with(|| (format!("{file} (history)"), String::new()));
            rows.extend([line, "\n"]);
            continue;
        } else if let Open::TopologyYaml = open {
            input.topology_yaml.extend([whole, "\n"]);
            continue;
        } else if paste::command(line).is_some() {
            implied::after_command(line, following).map_or(Open::Nothing, Open::Table)
        } else if empty(line) == Some(Part::Nodes) {
            // Like a row of `sinfo` for a partition without nodes.
            input.add(Kind::Node, record);
            continue;
        } else if let Some(stamp) = line.strip_prefix(CONFIGURATION) {
            record.add("NotBefore", stamp);
            input.add(Kind::Moment, record);
            Open::Settings
        } else if open.ends_at_setting(line) {
            input.add_setting(line, record);
            Open::Nothing
        } else if paste::is_sshare(line)
            || !matches!(open, Open::Settings) && settings::is_setting(following) && paste::is_prompt(line)
        {
            Open::Nothing
        } else if let Some(kind) = pairs::begins(line) {
            pairs::add(kind, line, &mut record)?;
            Open::Pairs(kind, record)
        } else if let Some(mut header) = Header::of(whole) {
            header.measure(whole, following, &record)?;
            input.has_queue |= header.kind == Kind::Job;
            // Without `-P`, sacctmgr truncates values.
            if header.kind.part() == Part::Limits && !header.is_ruled() {
                input.limit_columns.extend(header.keys().map(|key| (header.kind, key.to_owned())));
            }
            Open::Table(header)
        } else if let Some(stamp) = date(line) {
            record.add("Time", &stamp);
            input.add(Kind::Moment, record);
            continue;
        } else if line.starts_with("CLUSTER: ") {
            if *cluster.get_or_insert_with(|| line.to_owned()) != line {
                return Err(record.error("a second cluster starts here; select one with --clusters"));
            }
            continue;
        } else if matches!(open, Open::Nothing)
            && command.is_empty()
            && input.all(Kind::Job).is_empty()
            && let Some(header) = implied::of_row(whole)
        {
            header.add_row(whole, record, input, assumptions)?;
            Open::Table(header)
        } else if !open.takes(whole) && unread::is_like_job(line, are_jobs_announced) {
            input.add_unread(line, record);
            continue;
        } else if !open.takes(whole) && unread::announces_jobs(line) {
            Open::Nothing
        } else if let Open::Table(header) = &open
            && (paste::is_prompt(line) || paste::is_header(line, following) && !header.is_ruled())
            && !header.fits(whole)
            && !is_error(line)
        {
            Open::Nothing
        } else {
            match &mut open {
                Open::Pairs(kind, record) => pairs::add(*kind, line, record)?,
                _ if empty(line).is_some() => {}
                Open::Table(header) => header.add_row(whole, record, input, assumptions)?,
                _ if paste::is_prompt(line) => {
                    (are_jobs_announced, command, is_sshare) = (false, String::new(), false);
                }
                Open::Settings => input.add_setting(line, record),
                _ if is_sshare => assumptions.say(SSHARE),
                _ if !command.is_empty() => assumptions.about(UNUSED_OUTPUT, &command),
                _ => assumptions.about(IGNORED, &format!("{file}:{number}")),
            }
            continue;
        };
        are_jobs_announced = matches!(next, Open::Nothing) && unread::announces_jobs(line);
        let typed = paste::command(line).and_then(|name| line.get(line.find(name)?..));
        typed.unwrap_or_default().clone_into(&mut command);
        is_sshare = paste::is_sshare(line);
        if let Open::Pairs(kind, record) = std::mem::replace(&mut open, next) {
            input.add(kind, record);
        }
    }
    if let Open::Pairs(kind, record) = open {
        if pairs::is_cut_off(kind, text) {
            assumptions.about(cautions::TRUNCATED_LIST, file);
        }
        input.add(kind, record);
    }
    input.history.take_if(|(_, rows)| rows.lines().nth(1).is_none());
    unfinished.map_or(Ok(()), Err)
}

fn begin_bundle(rest: &str, mut record: Record, input: &mut Input) -> Result<()> {
    if rest.split(' ').next() != Some("1") {
        return Err(record.error(
            "this snapshot is from a newer version of Switchyard; take it again with this version's script",
        ));
    }
    if let Some(other) = input.bundle.replace(Arc::clone(&record.file)) {
        return Err(record.error(&format!("{other} is also a complete snapshot; provide only one")));
    }
    pairs::add(Kind::Moment, rest, &mut record)?;
    input.add(Kind::Moment, record);
    Ok(())
}

/// The line `Mon Jan  5 14:02:11 2026` of `squeue -l` or `date`, as a stamp.
fn date(line: &str) -> Option<String> {
    let words: Vec<&str> = line.split_whitespace().take(7).collect();
    let (&[_, month, day, time, year] | &[_, month, day, time, _, year]) = words.as_slice() else {
        return None;
    };
    let month = calendar::MONTHS.iter().position(|&name| name == month)?;
    let stamp = format!("{year}-{:02}-{day:0>2}T{time}", month + 1);
    switchyard_text::stamp(&stamp).map(|_| stamp)
}
