//! The table of processes in an operating systems course: arrival and burst times for a single CPU.

use super::names::{Meaning, meaning_of};
use switchyard_text::sheet::heading::{self, Unit, is_among};

const IDS: &str =
    "pid process processes processid processname processno processnumber pno proc procid task taskid name p";
const ARRIVALS: &str = "arrival arrivaltime arrivaltimes arrive arrives arrivetime arrivingtime arrtime arr at timeofarrival release releasetime";
const BURSTS: &str =
    "burst bursttime bursttimes bt cpuburst cpubursttime burstlength cpuburstlength burstduration cpubursts";
/// Column names that mean the burst time, but only if all other columns are typical of a textbook.
const LENGTHS: &str = "service servicetime cputime cpu processingtime processtime executetime execution exec length joblength \
    cycles cpucycle cpucycles timerequired";
/// Other inputs of an exercise, and its solution.
const OTHERS: &str = "no sno prio pr deadline quantum timequantum io iotime completion ct turnaround turnaroundtime tat \
    waiting wt response responsetime rt";

/// The column indexes of a textbook's table of processes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Textbook {
    pub(super) id: Option<usize>,
    /// The column of arrival times. Without it, all processes arrive at once.
    pub(super) arrival: Option<usize>,
    pub(super) burst: usize,
}

impl Textbook {
    pub(super) fn of(names: &[String]) -> Option<Textbook> {
        let headings: Vec<(String, Unit)> = names.iter().map(|name| heading::parse(name)).collect();
        let find =
            |keys| headings.iter().position(|(key, unit)| is_among(key, keys) && *unit != Unit::Unknown);
        let meanings: Vec<_> = names.iter().map(|name| Some(meaning_of(name)?.0)).collect();
        let with_meaning = |wanted| meanings.iter().position(|meaning| *meaning == Some(wanted));
        let is_familiar = |((key, _), meaning): (&(String, Unit), &Option<Meaning>)| {
            key.is_empty()
                || [IDS, ARRIVALS, LENGTHS, OTHERS].iter().any(|keys| is_among(key, keys))
                || meaning.is_some_and(|meaning| {
                    meaning.role().is_moment()
                        || meaning.role().is_duration()
                        || matches!(meaning, Meaning::Id | Meaning::Priority)
                })
        };
        let are_all_familiar = headings.iter().zip(&meanings).all(is_familiar);
        let (id, arrival) = (find(IDS).or(with_meaning(Meaning::Id)), find(ARRIVALS));
        let length = || with_meaning(Meaning::Runtime).or_else(|| find(LENGTHS));
        // A table with other times, or with sacct's `Elapsed`, is a log of jobs that lacks columns.
        let lists_lengths = id.is_some()
            && find("elapsed elapsedraw").is_none()
            && !meanings.iter().flatten().any(|meaning| meaning.role().is_moment());
        let burst = find(BURSTS)
            .or_else(|| length().filter(|_| (arrival.is_some() || lists_lengths) && are_all_familiar))?;
        let arrival = arrival.or(with_meaning(Meaning::Submit));
        // An unknown column, or a start, may be the arrival under another name.
        let is_known = |(place, pair)| place == burst || is_familiar(pair);
        let arrive_at_once = headings.iter().zip(&meanings).enumerate().all(is_known)
            && with_meaning(Meaning::Start).is_none();
        (arrival.is_some() || arrive_at_once).then_some(Textbook { id, arrival, burst })
    }
}

/// The number of a process that is called `P3`.
pub(super) fn process_number(id: &str) -> &str {
    id.trim_matches('*').trim_start_matches(['P', 'p', 'J', 'T'])
}

/// The note for a priority that was read [`without_remark`].
pub(super) const REMARK_NOTE: &str = "the remark next to the priority is ignored; the priority policy runs the lowest number first, \
    unless you set first=highest";

/// The number in a priority such as `1 (highest)`, `5 - low` or `**2**`. `None` if the cell has no remark, or a second number.
pub(super) fn without_remark(cell: &str) -> Option<&str> {
    let start = cell.find(|letter: char| letter.is_ascii_digit())?;
    let end = cell.rfind(|letter: char| letter.is_ascii_digit())? + 1;
    let before = cell[..start].strip_suffix('-').unwrap_or(&cell[..start]);
    let (number, after) = (&cell[before.len()..end], &cell[end..]);
    // A letter that touches the number may be a mistyped digit.
    let is_apart = (before.is_empty() || before.ends_with([' ', '(', '[', '*']))
        && (after.is_empty() || after.starts_with([' ', '(', ')', '[', ']', '*', '-', '=', ':']));
    (is_apart && number != cell && number.parse::<f64>().is_ok()).then_some(number)
}
