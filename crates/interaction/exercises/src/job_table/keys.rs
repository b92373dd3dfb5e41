//! A table as the keys of a link. This is a stored format, so neither the keys nor their defaults may change.

use super::row::whole;
use super::{Column, JobTable, Minutes, Row, Rule};
use crate::names::Names;

/// Each job is `arrival:nodes:runtime:limit:priority`, and may leave out the last two.
const DEFAULT_JOBS: &str = "0:2:40:40:3,5:4:30:40:4,10:1:20:25:2,15:1:15:45:5,20:1:15:20:1,25:2:10:20:3";

const DEFAULTS: JobTable = JobTable {
    rows: Vec::new(),
    names: Names::LETTERS,
    nodes: 4,
    rule: Rule::Backfill,
    quantum: Minutes(1_000),
    highest_first: false,
    preemptive: false,
    conservative: false,
    hides_answers: false,
};

impl JobTable {
    /// The keys of a link, in the order in which they are applied.
    pub const KEYS: [&str; 9] =
        ["nodes", "jobs", "names", "policy", "quantum", "first", "preemptive", "conservative", "answers"];

    /// Reads a table from the values of a link's keys.
    pub fn read<'a>(value_of: &dyn Fn(&str) -> Option<&'a str>) -> Result<JobTable, String> {
        let mut table = DEFAULTS;
        table.set("jobs", DEFAULT_JOBS)?;
        // A small cluster shrinks the default jobs, but not the link's own.
        for key in Self::KEYS {
            value_of(key).map_or(Ok(()), |value| table.set(key, value))?;
        }
        table.checked()
    }

    /// Reads keys that need no decoding, such as `nodes=1&policy=rr`.
    pub fn from_keys(keys: &str) -> Result<JobTable, String> {
        JobTable::read(&|key| keys.split('&').find_map(|pair| pair.strip_prefix(key)?.strip_prefix('=')))
    }

    /// The text that [`JobTable::from_keys`] reads.
    pub fn to_keys(&self) -> String {
        let keys: Vec<String> = self.entries().iter().map(|(key, value)| format!("{key}={value}")).collect();
        keys.join("&")
    }

    /// The keys and values that store the table in a link.
    pub fn entries(&self) -> Vec<(&'static str, String)> {
        let job = |row: &Row| {
            let count = if row.priority == Row::DEFAULT.priority {
                3 + usize::from(row.limit != row.runtime)
            } else {
                5
            };
            Column::ALL.map(|column| row.get(column))[..count].join(":")
        };
        let mut entries = vec![
            ("nodes", self.nodes.to_string()),
            ("jobs", self.rows.iter().map(job).collect::<Vec<_>>().join(",")),
            ("policy", self.rule.name().to_owned()),
        ];
        for (key, value, differs) in [
            ("quantum", &*self.quantum.to_string(), self.quantum != DEFAULTS.quantum),
            ("first", "highest", self.highest_first),
            ("preemptive", "1", self.preemptive),
            ("conservative", "1", self.conservative),
            ("answers", "0", self.hides_answers),
        ] {
            entries.extend(differs.then(|| (key, value.to_owned())));
        }
        entries.extend(self.names.to_link().map(|names| ("names", names)));
        entries
    }

    /// The table with another value for a key of its link, or for a [cell](Column::field). The error is a clause.
    pub fn with(mut self, key: &str, value: &str) -> Result<JobTable, String> {
        self.set(key, value)?;
        self.checked()
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        let invalid = |expected: &str| format!("{key} must be {expected}");
        let flag = || match value {
            "0" | "false" | "no" => Ok(false),
            "1" | "true" | "yes" => Ok(true),
            _ => Err(invalid("0 or 1")),
        };
        match key {
            "jobs" => self.rows = value.split(',').enumerate().map(read_job).collect::<Result<_, _>>()?,
            "names" => self.names = Names::from_link(value, self.rows.len())?,
            "nodes" => {
                self.nodes = whole(value, 1, Self::MOST_NODES).map_err(|expected| invalid(&expected))?;
                self.rows.iter_mut().for_each(|row| row.nodes = row.nodes.min(self.nodes));
            }
            "policy" => {
                let rule = Rule::ALL.into_iter().find(|rule| rule.name() == value);
                *self = self.under(
                    rule.ok_or_else(|| invalid("fcfs, easy, sjf, srtf, rr or priority in this scene"))?,
                );
            }
            "quantum" => {
                self.quantum = Minutes::parse(value, Minutes(1)).map_err(|expected| invalid(&expected))?;
            }
            "first" if matches!(value, "lowest" | "highest") => self.highest_first = value == "highest",
            "first" => return Err(invalid("lowest or highest")),
            "preemptive" => self.preemptive = flag()?,
            "conservative" => self.conservative = flag()?,
            "answers" => self.hides_answers = !flag()?,
            _ => {
                let cell = Column::of_field(key).filter(|(row, _)| *row < self.rows.len());
                let (row, column) = cell.ok_or_else(|| format!("this table has no setting named {key}"))?;
                self.rows[row].set(&self.names.get(row), column, value)?;
            }
        }
        Ok(())
    }
}

fn read_job((index, text): (usize, &str)) -> Result<Row, String> {
    if index >= JobTable::MOST_JOBS || !(3..=5).contains(&text.split(':').count()) {
        return Err("jobs must list 1 to 26 jobs as arrival:nodes:runtime, each with an optional :limit and :priority".to_owned());
    }
    let mut row = Row::DEFAULT;
    for (column, cell) in Column::ALL.into_iter().zip(text.split(':')) {
        row.set(&Names::LETTERS.get(index), column, cell)?;
    }
    Ok(row)
}
