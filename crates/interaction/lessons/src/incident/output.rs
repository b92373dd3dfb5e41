//! A command's output as a card: its lines, with their timestamps apart and their repeats collapsed.

use switchyard_model::SimTime;
use switchyard_sim::World;

use super::tools;

/// A card shows at most this many lines, and this many characters of each.
pub(super) const MOST_LINES: usize = 120;
const LONGEST_LINE: usize = 400;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// Unique within an investigation.
    pub id: usize,
    /// The name of the check. A typed command may have none.
    pub name: Option<String>,
    pub command: String,
    pub ran_at: SimTime,
    /// The whole output, as it was printed.
    pub output: String,
    pub hangs: bool,
    /// The output's lines. Never empty: a hang or a lack of output is a line too, because it can be a clue.
    pub lines: Vec<Line>,
    /// How many lines were left out because they didn't fit.
    pub omitted: usize,
    /// Whether it has columns, and so probably starts with their headings.
    pub(super) is_table: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub printed: String,
    /// The line without its timestamp, and without the host that the command already names.
    pub text: String,
    /// One timestamp for each time that it was printed. They are empty if it has none.
    pub times: Vec<String>,
}

impl Card {
    pub(super) fn run(world: &World, command: &str) -> Self {
        let answer = switchyard_terminal::answer(world, command);
        let output = match answer.text {
            _ if answer.hangs => "(The command hangs.)".to_owned(),
            text if text.trim().is_empty() => "(The command produced no output.)".to_owned(),
            text => text,
        };
        Card::new(command, output, answer.hangs, world.now())
    }

    pub(super) fn new(command: &str, output: String, hangs: bool, ran_at: SimTime) -> Self {
        let (lines, omitted) = collapse(&output, host_and_program(command).0);
        Card {
            id: 0,
            name: tools::name_of(command),
            command: shortened(command),
            ran_at,
            hangs,
            is_table: lines.iter().all(|line| line.times[0].is_empty())
                && lines.iter().any(|line| line.text.trim().contains("   ")),
            output,
            lines,
            omitted,
        }
    }

    pub fn title(&self) -> &str {
        self.name.as_ref().unwrap_or(&self.command)
    }
}

/// The one host that a command is about, if there is one, and the program that it runs.
pub(super) fn host_and_program(command: &str) -> (Option<&str>, &str) {
    let words: Vec<_> =
        command.split([' ', '\'', '"']).filter(|word| !matches!(*word, "" | "sudo")).collect();
    match words[..] {
        ["ssh", host, program, ..] | [program @ "ping", .., host] => (Some(host), program),
        ["pdsh", "-w", _, program, ..] | ["pdsh", _, program, ..] | [program, ..] => (None, program),
        [] => (None, ""),
    }
}

fn shortened(text: &str) -> String {
    text.char_indices()
        .nth(LONGEST_LINE)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

/// Returns the lines, and how many didn't fit.
fn collapse(output: &str, host: Option<&str>) -> (Vec<Line>, usize) {
    let (mut lines, mut omitted) = (Vec::<Line>::new(), 0);
    // A table's borders say nothing, and take several rows when they wrap.
    let is_border = |line: &str| line.bytes().all(|c| b"+-=| ".contains(&c));
    let has_content = output.lines().any(|line| !is_border(line.trim()));
    let all = output
        .lines()
        .filter(|line| if has_content { !is_border(line.trim()) } else { !line.trim().is_empty() });
    let indent = all.clone().map(|line| line.len() - line.trim_start_matches(' ').len()).min().unwrap_or(0);
    for printed in all {
        let (time, text) = split_time(&shortened(printed[indent..].trim_end_matches(" |").trim_end()), host);
        // A log message may recur between others. In a table or a series of measurements, the order matters.
        let reach =
            if !time.is_empty() && text.contains(": ") { MOST_LINES } else { usize::from(omitted == 0) };
        if let Some(same) = lines.iter_mut().rev().take(reach).find(|line| line.text == text) {
            same.times.push(time);
        } else if lines.len() < MOST_LINES {
            lines.push(Line { printed: shortened(printed), text, times: vec![time] });
        } else {
            omitted += 1;
        }
    }
    (lines, omitted)
}

/// Splits `00:16:00 n12 text`, `[00:16:00] text` or `n12: [00:16:00] text` into the time and the rest.
fn split_time(line: &str, host: Option<&str>) -> (String, String) {
    let (prefix, rest) =
        line.split_at(line.find(' ').filter(|at| line[..*at].ends_with(':')).map_or(0, |at| at + 1));
    let (first, text) = rest.split_once(' ').unwrap_or_default();
    let time = first.trim_matches(['[', ']']);
    if time.split(':').count() != 3 || !time.bytes().all(|c| c.is_ascii_digit() || b":-".contains(&c)) {
        return (String::new(), line.to_owned());
    }
    let text = host.and_then(|host| text.strip_prefix(host)?.strip_prefix(' ')).unwrap_or(text);
    (time.to_owned(), format!("{prefix}{text}"))
}
