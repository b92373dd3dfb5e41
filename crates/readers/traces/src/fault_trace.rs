//! Reads a table of recorded node faults.

use std::collections::BTreeMap;

use switchyard_format::shown;
use switchyard_model::{CollectTree, FailureCause, Fleet, NodeId, RecordedFault, Service, SimTime};
use switchyard_text::Source;
use switchyard_text::sheet::heading::{self, Unit, is_among};
use switchyard_text::sheet::{self, Cells, Dialect, Layout, Role, Sheet, number};

use crate::TableError;

const NODE: &str = "node nodeid nodename host hostname";
const START: &str = "start starttime startdate from down downat failedat";
const END: &str = "end endtime enddate to until up upat repairedat";
const DAY: Unit = Unit::Seconds(86_400.0);

fn place(names: &[String], wanted: &str) -> Option<usize> {
    let places = || (0..names.len()).filter(|&place| is_among(&heading::parse(&names[place]).0, wanted));
    places().find(|&place| heading::parse(&names[place]).1 == DAY).or_else(|| places().next())
}

/// The faults in a table with the columns `node`, `start_day` and `end_day`, and optionally `level` and `class`. Also returns
/// notes about how it was read. `name` is the file name used in messages.
///
/// A node is a number from 0, or the name of a node of `fleet`. Times count from the first submission, unless they are dates.
/// Those need [`first_submit`](switchyard_workload::Workload::first_submit) to be a date too.
///
/// # Errors
/// Names the column that is missing, or the line and the column of an invalid cell.
pub fn read(
    name: &str,
    text: &str,
    fleet: &Fleet,
    first_submit: SimTime,
) -> Result<(Vec<RecordedFault>, Vec<String>), TableError> {
    let mut source = Source::of_text(name, text)?.non_empty()?;
    let (layout, [node, start, end]) = columns(source.head())?;
    let is_in_days = |column| heading::parse(layout.name(column)).1 == DAY;
    let role = |column| match column {
        _ if column == node => Role::Id,
        // Days never have thousands separators, so they aren't left to the sheet's guess.
        _ if is_in_days(column) => Role::Text,
        _ if column == start => Role::Submit,
        _ if column == end => Role::End,
        _ => Role::Text,
    };
    let roles: Vec<Role> = (0..layout.names.len()).map(role).collect();
    let [level, class] = ["level", "class"].map(|wanted| place(&layout.names, wanted));
    let by_name: BTreeMap<&str, NodeId> =
        fleet.nodes().iter().map(|node| (&*node.name, node.id)).collect_tree();
    let mut sheet = Sheet::open(&mut source, &layout, &roles, Dialect::Any)?;
    let (mut faults, mut row, mut has_dates) = (Vec::new(), Cells::default(), false);
    while sheet.next(&mut row)? {
        if row.get(0).starts_with('#') && !sheet::cells::is_error(row.get(0)) {
            continue;
        } else if row.len() > roles.len() && roles.len() == 1 + node.max(start).max(end) {
            // A decimal comma may have split a time. After other columns, the extra cells are only more text.
            sheet.check(&row)?;
        }
        let wrong = |column: usize, expected: &str| {
            let (name, found) = (shown(layout.name(column)), shown(row.as_written(column)));
            format!("line {}: {name} must be {expected}, found \"{found}\"", row.line)
        };
        let time = |column: usize| {
            if is_in_days(column) {
                let days =
                    row.get(column).replace(',', ".").parse().ok().or_else(|| number::any(row.get(column)));
                let at = days.and_then(|days| SimTime::from_secs_f64(days * 86_400.0));
                return at
                    .map(|at| (at, false))
                    .ok_or_else(|| wrong(column, "a number of days since the first submission"));
            }
            let has_unit = heading::parse(layout.name(column)).1 != Unit::None;
            match sheet::moment(row.get(column)) {
                Some(at) if Service::is_date(at) && Service::is_date(first_submit) => Ok((at, true)),
                Some(at) if Service::is_date(at) => Err(format!(
                    "line {}: the faults have dates, but the jobs don't; instead of \"{}\", use the columns start_day and \
                     end_day, in days since the first submission",
                    row.line,
                    shown(row.as_written(column))
                )),
                Some(at) if has_unit => Ok((at, false)),
                _ => Err(wrong(
                    column,
                    "a date with a time, or have a unit in its name, as in start_day or start (h)",
                )),
            }
        };
        let id = row.get(node).parse().ok().map(NodeId).or_else(|| by_name.get(row.get(node)).copied());
        let id = id.or_else(|| Some(NodeId(number::whole(row.get(node), b',')?.try_into().ok()?)));
        let id = id.ok_or_else(|| {
            wrong(node, "a node number (starting at 0) or the name of a node in the cluster")
        })?;
        let times = [time(start)?, time(end)?];
        has_dates |= times.iter().any(|(_, is_date)| *is_date);
        let [from, to] =
            times.map(|(at, is_date)| if is_date { SimTime::ZERO + at.since(first_submit) } else { at });
        if to < from || times[0].1 == times[1].1 && times[1].0 < times[0].0 {
            return Err(wrong(end, &format!("at least {}", shown(layout.name(start)))).into());
        } else if times[1].1 && to == SimTime::ZERO {
            sheet.notes.add("ended before the first job was submitted; skipped", row.line, row.get(node));
            continue;
        }
        let [level, class] = [level, class].map(|column| column.map_or("", |column| row.get(column)));
        faults.push(RecordedFault::new(id, from, to, cause(level, class)));
    }
    if faults.is_empty() {
        let problem = if has_dates {
            "all faults ended before the first job was submitted"
        } else {
            "the fault trace has no rows"
        };
        return Err(problem.to_owned().into());
    }
    Ok((faults, sheet.into_notes()))
}

/// The header, and the columns of the node, the start and the end.
fn columns(head: &str) -> Result<(Layout, [usize; 3]), String> {
    let found = |names: &[String]| [NODE, START, END].map(|wanted| place(names, wanted));
    let with = |count| Layout::find(head, None, &|names| found(names).iter().flatten().count() >= count);
    let layout = with(3).or_else(|| with(1));
    let places = layout.as_ref().map(|layout| found(&layout.names)).unwrap_or_default();
    if let (Some(layout), [Some(node), Some(start), Some(end)]) = (layout, places) {
        return Ok((layout, [node, start, end]));
    }
    let missing = places.iter().zip(["node", "start_day", "end_day"]).find(|(place, _)| place.is_none());
    let missing = missing.map_or("node", |(_, name)| name);
    Err(format!("no column named {missing}; a fault trace needs node, start_day and end_day"))
}

/// The nearest of our causes to the InfiniteHBD trace's level and class.
fn cause(level: &str, class: &str) -> FailureCause {
    let (level, class) = (level.to_lowercase(), class.to_lowercase());
    let has = |words: &[&str]| class.split(|c: char| !c.is_alphanumeric()).any(|word| words.contains(&word));
    if has(&["hbm", "hbm3"]) {
        FailureCause::Hbm
    } else if has(&["nvlink", "nvswitch"]) {
        FailureCause::NvLink
    } else if has(&["gpu"]) {
        FailureCause::Gpu
    } else if has(&["nic"]) {
        FailureCause::Nic
    } else if has(&["cable", "switch", "network"]) {
        FailureCause::Network
    } else if level.starts_with("software") || has(&["software"]) {
        FailureCause::Software
    } else if level.starts_with("hardware") {
        FailureCause::Host
    } else {
        FailureCause::Other
    }
}
