//! Turns the rows of a table into records, and says what is wrong with those that can't be read.

use switchyard_format::shown;
use switchyard_text::sheet::cells::{Split, is_total, unwrapped};
use switchyard_text::sheet::number;

use super::{Column, Header, is_ruler, words};
use crate::snapshot::Result;
use crate::snapshot::assumptions::Assumptions;
use crate::snapshot::input::text::IGNORED;
use crate::snapshot::input::{Input, Kind, cells, paste};
use crate::snapshot::record::Record;

impl Header {
    pub(in crate::snapshot::input) fn add_row(
        &self,
        line: &str,
        mut record: Record,
        input: &mut Input,
        assumptions: &mut Assumptions,
    ) -> Result<()> {
        if self.kind == Kind::Priority {
            return self.add_priority(line, record, input);
        }
        let fields = match self.is_ruled() {
            _ if is_ruler(line) => return Ok(()),
            true => Some(self.ruled_fields(&paste::expand_tabs(line), assumptions)),
            false => self.fields(line),
        };
        let is_totals = |fields: &Vec<String>| {
            self.kind == Kind::Node && fields.first().is_some_and(|label| is_total(label))
        };
        if fields.as_ref().map_or_else(|| self.is_remark(line), is_totals) {
            assumptions.about(IGNORED, &format!("{}:{}", record.file, record.line));
            return Ok(());
        }
        let fits = fields.is_some();
        let Some(fields) = fields.or_else(|| self.cells(&unwrapped(line))) else {
            let advice = if self.is_spreadsheet() && line.matches('"').count() % 2 == 1 {
                "remove the line breaks from its quoted cells"
            } else {
                "export the file again with wider columns, \"|\" separators or --json"
            };
            let problem = format!(
                "this row doesn't line up with the header; {advice}; found \"{}\"",
                shown(line.trim())
            );
            return self.reject(&problem, record, input);
        };
        for (column, value) in self.columns.iter().zip(&fields) {
            if self.kind == Kind::Association && column.key == "Account" {
                record.add("Depth", &(value.len() - value.trim_start().len()).to_string());
            }
            let problem = match self.add_cell(column, value, &mut record) {
                Ok(()) if fits || self.allows(column, value) => continue,
                Ok(()) if value.trim().is_empty() => format!("the {} cell is empty", column.heading),
                Ok(()) => format!("\"{}\" isn't a valid value for {}", shown(value.trim()), column.heading),
                Err(problem) => problem,
            };
            // Users can fix a spreadsheet, so a bad cell is an error. Slurm's own output may have values that we don't
            // know, so only that job is skipped.
            if self.is_spreadsheet() && column.key != "JobState" {
                return Err(record.error(&problem));
            }
            return self.reject(&problem, record, input);
        }
        if matches!(self.kind, Kind::Node | Kind::Partition) && record.has("Partitions") {
            let mut partition = Record::new(&record.file, record.line);
            partition.add("OmitsNodes", if self.kind == Kind::Partition { "1" } else { "" });
            partition.add("PartitionName", record.get("Partitions"));
            partition.add("State", record.get("Available"));
            for key in
                ["Default", "MaxTime", "DefaultTime", "PriorityTier", "PriorityJobFactor", "OverSubscribe"]
            {
                partition.add(key, record.get(key));
            }
            input.add(Kind::Partition, partition);
        }
        if self.kind != Kind::Partition {
            input.add(self.kind, record);
        }
        Ok(())
    }

    /// Whether the line is a title, a footnote, a row of totals or something else that a person added.
    fn is_remark(&self, line: &str) -> bool {
        let text = line.trim_matches([self.separator, '"', ' ']);
        let can_tell = self.separator.is_whitespace()
            || self.is_spreadsheet() && (self.columns[0].key == "JobId" || !text.contains(self.separator));
        can_tell && paste::is_remark(text.trim())
    }

    /// Reads a cell into the record, or says what is wrong with it.
    fn add_cell(&self, column: &Column, text: &str, record: &mut Record) -> std::result::Result<(), String> {
        let text = text.trim().trim_matches('"');
        let value = cells::plain(&column.key, text, self.separator as u8)
            .map_err(|problem| problem.message(&column.heading, text))?;
        add_field(&column.key, &value, record);
        Ok(())
    }

    /// A job that can't be read is left out, and every headline that it affects says so. Any other row is an error.
    fn reject(&self, problem: &str, mut record: Record, input: &mut Input) -> Result<()> {
        if self.kind != Kind::Job {
            return Err(record.error(problem));
        }
        record.add("Damage", problem);
        input.add(Kind::Job, record);
        Ok(())
    }

    /// Keeps only the job's ID, partition, user and priority. The other columns are factors, one of which is also
    /// called `PARTITION`.
    fn add_priority(&self, line: &str, mut record: Record, input: &mut Input) -> Result<()> {
        let split = if self.is_aligned() { Split::Blanks } else { Split::At(self.separator as u8) };
        let cells = split.cells(line);
        let row = || self.columns.iter().zip(cells.iter());
        let is_id = |text| number::whole(text, self.separator as u8).is_some_and(|id| id <= u32::MAX.into());
        let is_remark = self.is_aligned()
            && row().count() != self.columns.len()
            && row().skip(1).all(|(_, text)| text.starts_with(char::is_alphabetic));
        if is_remark || !row().any(|(column, text)| column.key == "JobId" && is_id(text)) {
            return Ok(());
        }
        let mut is_name = true;
        for (column, mut text) in row() {
            // A blank cell shifts the words after it, but `sprio` aligns the priority with the end of its heading.
            if column.key == "Priority" && self.is_aligned() && row().count() < self.columns.len() {
                let aligned =
                    words(line).into_iter().find(|(start, word)| start + word.len() == column.span.1);
                text = aligned.map_or(text, |(_, word)| word);
            }
            is_name &= ["JobId", "Partition", "UserId"].contains(&&*column.key);
            if is_name || ["JobId", "Priority"].contains(&&*column.key) {
                self.add_cell(column, text, &mut record).map_err(|problem| record.error(&problem))?;
            }
        }
        input.add(Kind::Priority, record);
        Ok(())
    }
}

fn add_field(key: &str, value: &str, record: &mut Record) {
    match key {
        "" | "Text" => {}
        "JobId" => match (value.split_once('_'), value.split_once('+')) {
            (Some((array, tasks)), _) => {
                let cut = if tasks.starts_with('[') && !tasks.ends_with(']') { "..." } else { "" };
                record.add("ArrayJobId", array);
                record.add("ArrayTaskId", &format!("{}{cut}", tasks.trim_matches(['[', ']'])));
            }
            (_, Some((leader, offset))) => {
                record.add("HetJobId", leader);
                record.add("HetJobOffset", offset);
            }
            _ => record.add(key, value),
        },
        "NodesOrReason" => match value.strip_prefix('(') {
            Some(reason) => record.add("Reason", reason.strip_suffix(')').unwrap_or(reason)),
            None => record.add("NodeList", value),
        },
        // Only a fraction still has a point here. It is the priority over 2^32 - 1.
        "Priority" if value.contains('.') => {
            let whole = value.parse::<f64>().map_or(0, |part| (part * f64::from(u32::MAX) + 0.5) as u32);
            record.add("RoundedPriority", &whole.to_string());
        }
        "Partitions" if value.ends_with('*') => {
            record.add(key, value.trim_end_matches('*'));
            record.add("Default", "YES");
        }
        "CPUStates" => {
            record.add("CPUAllocSum", value.split('/').next().unwrap_or_default());
            record.add("CPUOtherSum", value.split('/').nth(2).unwrap_or_default());
            record.add("CPUTotSum", value.split('/').nth(3).unwrap_or_default());
        }
        "Reason" if value == "none" => {}
        "OverSubscribe" if value == "NO" => {
            record.add(key, value);
            record.add("ColumnSaysNo", "1");
        }
        "Gres" if value == "(null)" => record.add(key, "gpu:0"),
        "TRES" | "TresPerNode" | "TresPerJob" => {
            record.add(key, value);
            record.add(if key == "TRES" { "TellsGpus" } else { "TellsSomeGpus" }, "1");
        }
        _ => record.add(key, value),
    }
}
