//! The tables of `squeue`, `sinfo` and `sacctmgr`, by their headers.

mod rows;

use super::headings::{self, Heading, SINFO, SQUEUE};
use super::{Kind, cells, paste};
use crate::snapshot::assumptions::Assumptions;
use crate::snapshot::gaps::Affects;
use crate::snapshot::record::Record;
use crate::snapshot::{Result, queue, values};
use switchyard_text::sheet::cells::{Cells, Split, unwrapped};
use switchyard_text::sheet::number;

const COUNTS: &str = "CPUS(A/I/O/T) NODES(A/I/O/T) NODES(A/I)";
/// Headings, any of which identifies a table of associations.
const OF_ASSOCIATIONS: &str = "Share GrpTRES GrpJobs GrpTRESRunMins GrpWall GrpSubmit MaxJobs MaxSubmit MaxTRES MaxTRESMins \
    MaxTRESPerNode MaxWall ParentName";
const OF_QOS: &str = "GraceTime Preempt PreemptMode UsageFactor GrpTRES GrpTRESMins GrpTRESRunMins GrpJobs GrpSubmit GrpWall \
    MaxWall MinTRES MaxTRES MaxTRESMins MaxTRESPerNode MaxTRESPU MaxTRESPA MaxTRESPerUser MaxTRESPerAccount MaxJobsPU MaxJobsPA \
    MaxJobsPerUser MaxJobsPerAccount MaxSubmitPU MaxSubmitPA MaxTRESRunMinsPU MaxTRESRunMinsPA";
/// The headings that `sprio` has in common with `squeue`.
const OF_PRIORITIES: [&str; 7] = ["JOBID", "PARTITION", "USER", "ACCOUNT", "PRIORITY", "QOS", "NICE"];
/// The maximum number of separators inside a row's text fields.
const SURPLUS_MAX: usize = 40;
const HEADER_BYTES_MAX: usize = 8192;

struct Column {
    key: String,
    heading: String,
    /// Where its heading begins and ends.
    span: (usize, usize),
}

impl Column {
    /// Whether its values may contain the separator.
    fn may_hold(&self, separator: char) -> bool {
        match self.key.as_str() {
            "JobName" | "Reason" | "NodesOrReason" | "Text" => true,
            "Features" | "Licenses" => !separator.is_whitespace(),
            "Partition" | "NodeList" | "NodeName" | "Dependency" | "TRES" | "Gres" | "AvailableFeatures" => {
                separator == ','
            }
            _ => false,
        }
    }

    fn allows(&self, value: &str) -> bool {
        let numeric = value.starts_with(|letter: char| letter.is_ascii_digit());
        match self.key.as_str() {
            "JobId" | "NodeCounts" => numeric,
            "Available" => {
                ["up", "down", "drain", "inact", "n/a"].iter().any(|state| value.starts_with(state))
            }
            "JobState" => queue::state(value).is_some(),
            _ if matches!(value, "N/A" | "INVALID" | "NOT_SET" | "Unknown") => true,
            "NumNodes" | "NumCPUs" | "CPUTot" | "RealMemory" | "Priority" | "MinMemory" => numeric,
            "RunTime" | "TimeLimit" | "TimeLeft" => values::seconds(value).is_some(),
            // A narrow column cuts off the GPUs, which come last.
            "TRES" => {
                !value.starts_with("cpu=")
                    || value.contains("node=") && value.split(',').all(|item| item.contains('='))
            }
            "NodesOrReason" if value.starts_with('(') => true,
            // The end of an unquoted `9,000` isn't the name of a node.
            "NodesOrReason" | "NodeList" | "Reason"
                if value.split_once(',').is_some_and(|(first, _)| numeric && number::is_digits(first)) =>
            {
                false
            }
            "NodesOrReason" => !value.contains([' ', '\t']),
            _ => true,
        }
    }
}

pub(super) struct Header {
    pub(super) kind: Kind,
    separator: char,
    columns: Vec<Column>,
}

/// The words of a line, and where each begins.
fn words(line: &str) -> Vec<(usize, &str)> {
    line.split_ascii_whitespace().map(|word| (word.as_ptr().addr() - line.as_ptr().addr(), word)).collect()
}

fn is_ruler(line: &str) -> bool {
    line.contains("--") && line.bytes().all(|byte| b"-|+: \t".contains(&byte))
}

/// What a line has in a column of fixed width.
fn cell(line: &str, (from, to): (usize, usize)) -> &str {
    line.get(from..to.min(line.len())).unwrap_or_default()
}

impl Header {
    pub(super) fn of(line: &str) -> Option<Header> {
        if line.len() > HEADER_BYTES_MAX
            || line.contains(|letter: char| letter.is_ascii_digit() || letter == '=')
        {
            return None;
        }
        let line = &*unwrapped(line);
        // A spreadsheet or a script may have changed the case, but no other table has this heading.
        let capitals = line.to_ascii_uppercase();
        let line =
            if capitals.contains("NODELIST(REASON)") && !line.contains("JOBID") { &capitals } else { line };
        // Editors and web pages turn some of the spaces between aligned columns into tabs.
        let is_heading =
            |text: &str| !text.is_empty() && (!text.contains(' ') || text.contains(char::is_lowercase));
        let separator = match Split::of_header(line) {
            Some(Split::At(one)) if one != b'\t' || line.trim().split('\t').all(is_heading) => {
                char::from(one)
            }
            _ => ' ',
        };
        let expanded = paste::expand_tabs(line);
        let cells;
        let headings = match separator {
            ' ' => headings::separate(line, &words(&expanded)),
            _ => {
                cells = Cells::indented(line, separator as u8);
                cells.iter().map(|heading| (heading.trim(), (0, 0))).collect()
            }
        };
        let has = |any: &str| any.split(' ').any(|name| headings.iter().any(|&(heading, _)| heading == name));
        let of_queue = has("ST NODELIST(REASON) TIME_LEFT")
            || has("STATE")
                && (separator == ' '
                    || separator == '\t' && !has("END END_TIME")
                    || has("TIME REASON NODELIST"))
            || has("NODELIST") && has("TIME");
        let of_sprio = || {
            has("SITE AGE FAIRSHARE JOBSIZE")
                || headings.iter().all(|(heading, _)| OF_PRIORITIES.contains(heading))
        };
        let (kind, keys) = match () {
            () if has("JobID JobIDRaw SUBMIT ELAPSED ELAPSEDRAW RUNTIME RUN_TIME DURATION") => return None,
            () if has("JOBID") && of_queue => (Kind::Job, SQUEUE),
            () if has("JOBID") && has("PRIORITY") && of_sprio() => (Kind::Priority, SQUEUE),
            () if has("JOBID STEPID") => return None,
            () if has("NODELIST HOSTNAMES") && (has("STATE PARTITION CPUS GRES REASON") || has(COUNTS)) => {
                (Kind::Node, SINFO)
            }
            () if has("PARTITION") && (has("AVAIL") || has(COUNTS)) => (Kind::Partition, SINFO),
            () if has("Account") && has("User") && has(OF_ASSOCIATIONS) => (Kind::Association, ""),
            () if has("Name") && has(OF_QOS) => (Kind::Qos, ""),
            () => return None,
        };
        let column = |&(heading, span): &Heading<'_>| {
            let known = || keys.split(' ').filter_map(|pair| pair.split_once('='));
            let joined = heading.replace(' ', "_");
            // Someone may have retyped `PRIORITY` as `Priority`, unless the table has both.
            let is_retyped = |name: &str| name.eq_ignore_ascii_case(&joined) && !has(name);
            let whole = known().find(|(name, _)| *name == joined || is_retyped(name));
            let found =
                whole.or_else(|| known().find(|(name, _)| heading.len() > 2 && name.starts_with(heading)));
            let key = if keys.is_empty() { heading } else { found.unwrap_or_default().1 };
            Column { key: key.to_owned(), heading: heading.to_owned(), span }
        };
        Some(Header { kind, separator, columns: headings.iter().map(column).collect() })
    }

    /// Reads the column widths from `next`, the line of dashes that `sacctmgr` prints below its header without `-P`.
    pub(super) fn measure(&mut self, line: &str, next: &str, place: &Record) -> Result<()> {
        if !self.is_ruled() {
            return Ok(());
        }
        let (line, next) = (&*paste::expand_tabs(line), &*paste::expand_tabs(next));
        if !is_ruler(next) {
            return Err(place
                .error("the line of dashes under this header is missing; export the file with sacctmgr -P"));
        }
        let column = |&(from, dashes): &(usize, &str)| {
            let span = (from, from + dashes.len());
            let heading = cell(line, span).trim().to_owned();
            Column { key: heading.clone(), heading, span }
        };
        self.columns = words(next).iter().map(column).collect();
        Ok(())
    }

    pub(super) fn is_ruled(&self) -> bool {
        self.separator == ' ' && matches!(self.kind, Kind::Qos | Kind::Association)
    }

    /// A value that `sacctmgr` has truncated ends in `+`. It is left out, and the forecast says so.
    fn ruled_fields(&self, line: &str, assumptions: &mut Assumptions) -> Vec<String> {
        let mut field = |column: &Column| {
            let value = cell(line, column.span);
            let is_truncated = value.ends_with('+');
            if is_truncated && !["Cluster", "QOS", "Def QOS", "MinTRES"].contains(&&*column.key) {
                let command = if self.kind == Kind::Qos {
                    "sacctmgr -P show qos"
                } else {
                    "sacctmgr -P show assoc tree"
                };
                let sentence = "sacctmgr has truncated some values, so limits may be missing";
                assumptions.missing(Affects::All, sentence, command);
            }
            match () {
                // A shortened name matches nothing, but still keeps its row apart from the others.
                () if is_truncated
                    && !["Name", "Account", "User", "Partition", "Cluster"].contains(&&*column.key) =>
                {
                    ""
                }
                // Only a column that is aligned to the left shows the tree of accounts by indentation.
                () if value.len() < column.span.1 - column.span.0 || value.ends_with(' ') || is_truncated => {
                    value
                }
                () => value.trim_start(),
            }
        };
        self.columns.iter().map(|column| field(column).to_owned()).collect()
    }

    /// Whether the line can be a row of this table. Any line can be cut into the columns of `sacctmgr`, so none counts there.
    pub(super) fn fits(&self, line: &str) -> bool {
        !self.is_ruled() && self.fields(line).is_some()
    }

    pub(super) const fn is_aligned(&self) -> bool {
        self.separator == ' '
    }

    pub(super) const fn column_count(&self) -> usize {
        self.columns.len()
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = &str> {
        self.columns.iter().map(|column| &*column.key)
    }

    pub(super) fn has_touching_columns(&self) -> bool {
        self.columns.windows(2).any(|pair| pair[0].span.1 == pair[1].span.0)
    }

    pub(super) fn unknown_columns(&self) -> usize {
        self.columns.iter().filter(|column| column.key.is_empty()).count()
    }

    /// The cells of a row with separators, if it has one for each column and its quotes are those of CSV.
    fn cells(&self, line: &str) -> Option<Vec<String>> {
        let cells = (!self.is_aligned()).then(|| Cells::indented(line, self.separator as u8))?;
        let is_row = cells.len() == self.columns.len() && !cells.has_open_quote && !cells.has_stray_quote;
        is_row.then(|| cells.iter().map(str::to_owned).collect())
    }

    /// Whether the line is a row of a spreadsheet, even if its values are wrong.
    pub(super) fn has_all_cells(&self, line: &str) -> bool {
        self.is_spreadsheet() && self.cells(line).is_some()
    }

    const fn is_spreadsheet(&self) -> bool {
        matches!(self.separator, ',' | ';' | '\t')
    }

    /// One value for each column. Values may be empty, and texts may have separators in them.
    fn fields(&self, line: &str) -> Option<Vec<String>> {
        let line = &*unwrapped(line);
        if let Some(fields) = self.cells(line).and_then(|cells| self.checked(cells)) {
            return Some(fields);
        }
        let by_words = || self.joined(&line.split_ascii_whitespace().collect::<Vec<_>>());
        if self.separator != ' ' {
            let plain: Vec<&str> = line.split(self.separator).collect();
            let separated =
                || self.joined(&values::split_outside(line, self.separator)).or_else(|| self.joined(&plain));
            return match self.separator {
                '\t' if plain.len() != self.columns.len() => by_words().or_else(separated),
                '\t' => separated().or_else(by_words),
                _ => separated(),
            };
        }
        if line.contains('\t') {
            // The tab stops are unknown, so the alignment is only a last resort.
            let is_complete = line.split_ascii_whitespace().count() == self.columns.len();
            return by_words().filter(|_| is_complete).or_else(|| self.fields(&paste::expand_tabs(line)));
        }
        let words = words(line);
        let mut plain: Vec<&str> = words.iter().map(|&(_, word)| word).collect();
        // A row with a word for each column has only been pushed aside by a long value.
        let is_short = plain.iter().take_while(|word| !word.starts_with('(')).count()
            + usize::from(line.contains(" ("))
            < self.columns.len();
        let separated =
            || [false, true].into_iter().filter(|_| is_short).find_map(|right| self.separated(&words, right));
        let touching = self.sliced(line).or_else(separated);
        touching.or_else(|| self.aligned(&words)).or_else(|| self.joined(&plain)).or_else(|| {
            // Without widths, an empty value leaves two blanks, or nothing at the end.
            plain.push("");
            self.joined(&line.split(' ').collect::<Vec<_>>()).or_else(|| self.joined(&plain))
        })
    }

    /// The values of a row of `squeue -O` or `sinfo -O` in which one fills its column, so that no blank follows it.
    fn sliced(&self, line: &str) -> Option<Vec<String>> {
        let starts: Vec<usize> = self.columns.iter().map(|column| column.span.0).collect();
        let is_blank = |place: usize| line.as_bytes().get(place).is_none_or(u8::is_ascii_whitespace);
        let is_padded = self.columns.windows(2).any(|pair| pair[0].span.1 + 1 != pair[1].span.0);
        let runs_on = starts.iter().any(|&start| start > 0 && !is_blank(start - 1) && !is_blank(start));
        if starts.first() != Some(&0) || !is_padded || !runs_on {
            return None;
        }
        let ends = starts.iter().skip(1).copied().chain([line.len()]);
        let field = |(&start, end): (&usize, usize)| {
            let text = line.get(start.min(line.len())..end.min(line.len()))?;
            // A value that doesn't begin under its heading was pushed aside by a longer one.
            (!is_blank(start) || text.trim().is_empty()).then(|| text.to_owned())
        };
        let fields: Vec<String> = starts.iter().zip(ends).map(field).collect::<Option<_>>()?;
        let is_one_value = |(column, field): (&Column, &String)| {
            column.key.is_empty() || column.may_hold(' ') || !field.trim().contains(' ')
        };
        self.columns.iter().zip(&fields).all(is_one_value).then(|| self.checked(fields))?
    }

    /// Splits the words that reach under two headings, if every value then lines up with its own.
    fn separated(&self, words: &[(usize, &str)], is_right_aligned: bool) -> Option<Vec<String>> {
        let (mut words, mut rest, mut parts, mut has_cut) = (words.iter().copied(), None, Vec::new(), false);
        for (index, Column { span, .. }) in self.columns.iter().enumerate() {
            let (from, mut word) = rest.take().or_else(|| words.next())?;
            if let Some(next) = self.columns.get(index + 1).filter(|next| next.span.0 < from + word.len()) {
                let cut = if is_right_aligned { span.1 } else { next.span.0 };
                let (own, after) = word.split_at_checked(cut.checked_sub(from)?)?;
                (word, rest, has_cut) = (own, Some((cut, after)), true);
            }
            if from != span.0 && from + word.len() != span.1 {
                return None;
            }
            parts.push(word);
        }
        parts.extend(words.map(|(_, word)| word));
        has_cut.then(|| self.joined(&parts))?
    }

    /// Splits a row by aligning its words with the headings.
    fn aligned(&self, words: &[(usize, &str)]) -> Option<Vec<String>> {
        if self.columns.windows(2).all(|pair| pair[0].span.1 + 1 == pair[1].span.0) {
            return None;
        }
        let mut fields = vec![String::new(); self.columns.len()];
        for &(from, word) in words {
            let flush = |column: &Column| column.span.0 == from || column.span.1 == from + word.len();
            let place = self.columns.iter().position(flush).or_else(|| {
                let before = self.columns.iter().rposition(|column| column.span.0 <= from).unwrap_or(0);
                let is_text =
                    |&place: &usize| self.columns.get(place).is_some_and(|column| column.may_hold(' '));
                let in_gap = from > self.columns[before].span.1;
                Some(before).filter(is_text).or(Some(before + 1).filter(|place| in_gap && is_text(place)))
            })?;
            fields[place].extend([word, " "]);
        }
        // As many words as columns, yet one column empty: more likely a long value has pushed the others aside.
        let may_be_empty = |(column, field): (&Column, &String)| {
            !field.is_empty()
                || column.key.is_empty()
                || column.key.contains("Node")
                || column.key == "Dependency"
        };
        let sure = words.len() != fields.len() || self.columns.iter().zip(&fields).all(may_be_empty);
        self.checked(fields).filter(|_| sure)
    }

    /// Merges the surplus parts into one or two text columns, if that gives a valid row.
    fn joined(&self, parts: &[&str]) -> Option<Vec<String>> {
        let surplus =
            parts.len().checked_sub(self.columns.len()).filter(|&surplus| surplus <= SURPLUS_MAX)?;
        let separator = self.separator.to_string();
        let attempt = |one: usize, other: usize, of_one: usize| {
            let mut rest = parts;
            let mut fields = Vec::new();
            for place in 0..self.columns.len() {
                let more =
                    usize::from(place == one) * of_one + usize::from(place == other) * (surplus - of_one);
                let (own, after) = rest.split_at_checked(1 + more)?;
                fields.push(own.join(&separator));
                rest = after;
            }
            self.checked(fields)
        };
        if surplus == 0 {
            return attempt(0, 0, 0);
        }
        let texts =
            || (0..self.columns.len()).filter(|&place| self.columns[place].may_hold(self.separator)).take(8);
        texts().find_map(|one| attempt(one, one, 0)).or_else(|| {
            texts().find_map(|one| {
                let mut others = texts().filter(|&other| other > one);
                others.find_map(|other| (1..surplus).find_map(|of_one| attempt(one, other, of_one)))
            })
        })
    }

    fn allows(&self, column: &Column, value: &str) -> bool {
        let value = value.trim().trim_matches('"');
        // Between blanks, only Slurm's own forms show which column a word belongs to.
        column.allows(value)
            || !self.is_aligned()
                && cells::plain(&column.key, value, self.separator as u8)
                    .is_ok_and(|plain| column.allows(&plain))
    }

    fn checked(&self, fields: Vec<String>) -> Option<Vec<String>> {
        let allowed = |(column, value): (&Column, &String)| self.allows(column, value);
        let typed = matches!(self.kind, Kind::Job | Kind::Node | Kind::Partition);
        (!typed || self.columns.iter().zip(&fields).all(allowed)).then_some(fields)
    }
}
