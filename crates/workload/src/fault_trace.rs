//! Reads a table of recorded node faults.

use std::collections::BTreeMap;

use switchyard_model::{FailureCause, Fleet, NodeId, RecordedFault, SimTime};

/// The faults in a CSV file with the columns `node`, `start_day` and `end_day`, and optionally `level` and `class`.
///
/// A node is a number from 0, or the name of a node of `fleet`. The error names the line and the column.
pub fn read(text: &str, fleet: &Fleet) -> Result<Vec<RecordedFault>, String> {
    let heading =
        text.lines().find(|line| !line.trim().is_empty() && !line.starts_with('#')).unwrap_or_default();
    let delimiter = [b'\t', b';', b'|'].into_iter().find(|c| heading.as_bytes().contains(c)).unwrap_or(b',');
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .comment(Some(b'#'))
        .flexible(true)
        .trim(csv::Trim::All)
        .from_reader(text.as_bytes());
    let names = reader.headers().map_err(|error| error.to_string())?;
    let names: Vec<String> = names.iter().map(|name| name.to_lowercase().replace([' ', '-'], "_")).collect();
    let column = |name: &str| names.iter().position(|own| own == name);
    if let Some(missing) = ["node", "start_day", "end_day"].into_iter().find(|name| column(name).is_none()) {
        return Err(format!("no column named {missing}; a fault trace needs node, start_day and end_day"));
    }
    let by_name: BTreeMap<&str, NodeId> = fleet.nodes().iter().map(|node| (&*node.name, node.id)).collect();
    let mut faults = Vec::new();
    for record in reader.records() {
        let record = record.map_err(|error| error.to_string())?;
        if record.iter().all(str::is_empty) {
            continue;
        }
        let line = record.position().map_or(0, csv::Position::line);
        let cell = |name: &str| column(name).and_then(|place| record.get(place)).unwrap_or_default();
        let wrong = |name: &str, expected: &str| {
            format!("line {line}: {name} must be {expected}, found \"{}\"", cell(name))
        };
        let day = |name: &str| {
            // Spreadsheets in many languages write a decimal comma.
            let days = cell(name).replace(',', ".").parse::<f64>().ok();
            days.and_then(|days| SimTime::from_secs_f64(days * 86_400.0))
                .ok_or_else(|| wrong(name, "a number of days since the first submission"))
        };
        let node = cell("node").parse().ok().map(NodeId).or_else(|| by_name.get(cell("node")).copied());
        let node = node.ok_or_else(|| {
            wrong("node", "a node number (starting at 0) or the name of a node in the cluster")
        })?;
        let (start, end) = (day("start_day")?, day("end_day")?);
        if end < start {
            return Err(wrong("end_day", "at least start_day"));
        }
        faults.push(RecordedFault::new(node, start, end, cause(cell("level"), cell("class"))));
    }
    if faults.is_empty() {
        return Err("the fault trace has no rows".to_owned());
    }
    Ok(faults)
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
