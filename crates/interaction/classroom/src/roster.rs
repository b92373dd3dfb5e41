//! Reads the gradebook that a teacher exported from Canvas or Moodle, and finds students in it.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use switchyard_model::CollectTree;
use switchyard_text::sheet::Split;
use switchyard_text::sheet::number;
use switchyard_text::text_of;

use crate::class::{Student, folded};
use crate::submission::MOST_BYTES;

/// Canvas takes any row whose first cell contains this for the assignments' maximum scores.
pub(crate) const POINTS_POSSIBLE: &str = "Points Possible";

#[derive(Debug)]
pub(crate) struct Roster {
    /// The headers of the columns that identify a student. The site's other columns are dropped.
    pub(crate) header: Vec<String>,
    /// The indexes of those that hold an ID or an email address.
    pub(crate) ids: Vec<usize>,
    pub(crate) people: Vec<Person>,
    /// Canvas's assignments.
    pub(crate) columns: Vec<Column>,
    /// The people that each ID or name can mean, in order of preference.
    lookups: Vec<BTreeMap<String, BTreeSet<usize>>>,
}

#[derive(Debug)]
pub(crate) struct Person {
    pub(crate) name: String,
    pub(crate) cells: Vec<String>,
}

/// An assignment in a Canvas gradebook.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Column {
    pub header: String,
    /// Its maximum score, if that is known.
    pub points: Option<f64>,
}

impl Column {
    /// Canvas adds its own number to an assignment's title, as in "Week 3 (1234)". Totals have none.
    pub(crate) fn title(&self) -> Option<&str> {
        let (title, number) = self.header.trim_end().strip_suffix(')')?.rsplit_once(" (")?;
        number.parse::<u64>().is_ok().then_some(title)
    }
}

/// The header, and the other rows.
fn table(bytes: &[u8]) -> Result<(Vec<String>, Vec<Vec<String>>), String> {
    if bytes.len() > MOST_BYTES {
        return Err(format!(
            "A roster can be at most {} MiB. Export it with fewer columns.",
            MOST_BYTES >> 20
        ));
    }
    let text = text_of("the roster", bytes).map_err(|_| "The roster must be a CSV file in UTF-8.")?;
    crate::submission::check_utf8("roster", &text)?;
    // A spreadsheet may have put `sep=;`, a title or empty rows above the header.
    let is_header =
        |line: &&str| Split::of_header(line).is_some_and(|split| split.cells(line).filled().count() > 1);
    let above: usize = text.split_inclusive('\n').take_while(|line| !is_header(line)).map(str::len).sum();
    let text = &text[if above < text.len() { above } else { 0 }..];
    let split = text.lines().next().and_then(Split::of_header);
    // The export has to repeat each cell exactly, but the table reader trims them.
    let reader = csv::ReaderBuilder::new()
        .delimiter(if let Some(Split::At(separator)) = split { separator } else { b',' })
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    // A flexible reader has no errors on valid UTF-8.
    let mut rows = reader.into_records().flatten().map(|row| row.iter().map(str::to_owned).collect());
    Ok((rows.next().ok_or("The roster is empty.")?, rows.collect()))
}

/// "Lovelace, Ada" and "Ada Lovelace" have the same key, which no trimmed ID can have.
fn name_key(name: &str) -> String {
    let words: BTreeSet<String> = name.replace(',', " ").split_whitespace().map(folded).collect_tree();
    words.iter().flat_map(|word| [" ", word]).collect()
}

impl Roster {
    pub(crate) fn of_canvas(bytes: &[u8]) -> Result<Roster, String> {
        let (header, mut rows) = table(bytes)?;
        let column = |name: &str| header.iter().position(|cell| cell.trim() == name);
        let Some((id @ 1..=2, section)) =
            column("ID").zip(column("Section")).filter(|(id, section)| id < section)
        else {
            return Err(
                "This isn't a Canvas gradebook, which starts with the columns Student, ID and Section."
                    .to_owned(),
            );
        };
        let points = rows.iter().find(|row| row[0].contains(POINTS_POSSIBLE));
        let most = |column: usize| number::any(points?.get(column)?.trim());
        let columns = header.iter().enumerate().skip(section + 1).map(|(index, header)| Column {
            header: header.clone(),
            points: most(index).filter(|most| most.is_finite() && *most > 0.0),
        });
        let columns = columns.filter(|column| column.title().is_some()).collect();
        rows.retain(|row| row.get(id).is_some_and(|cell| !cell.trim().is_empty()));
        // Students don't know Canvas's own ID, so a mistyped number must not match it while there are other IDs.
        let ids: Vec<usize> = if section > id + 1 { (id + 1..section).collect() } else { vec![id] };
        Ok(Roster { columns, ..Roster::new(&header[..=section], rows, &Vec::from_iter(0..id), &ids) })
    }

    /// Moodle translates its headers. By default, two names and the ID number come first, and the email address comes last.
    pub(crate) fn of_moodle(bytes: &[u8]) -> Result<Roster, String> {
        let (header, rows) = table(bytes)?;
        let named = |names: &[&str]| {
            Vec::from_iter((0..header.len()).filter(|column| names.contains(&&*folded(&header[*column]))))
        };
        let mut ids = named(&["id number", "username", "email address"]);
        if ids.is_empty() && named(&["section"]).is_empty() {
            let email = rows
                .iter()
                .find_map(|row| row.iter().take(header.len()).rposition(|cell| cell.contains('@')));
            ids.extend(email.into_iter().flat_map(|email| [email.min(2), email]));
        }
        let last = *ids.last().ok_or(
            "This isn't a Moodle gradebook, which has a column for the ID number, username or email address.",
        )?;
        let names = Some(named(&["first name", "last name", "surname", "full name"]))
            .filter(|names| !names.is_empty());
        Ok(Roster::new(&header[..=last], rows, &names.unwrap_or_else(|| vec![0, 1]), &ids))
    }

    fn new(header: &[String], rows: Vec<Vec<String>>, names: &[usize], ids: &[usize]) -> Roster {
        let (mut people, mut lookups) = (Vec::new(), vec![BTreeMap::<String, BTreeSet<usize>>::new(); 2]);
        for mut cells in rows.into_iter().filter(|row| row.len() >= header.len() && !row.concat().is_empty())
        {
            let name =
                names.iter().filter_map(|column| cells.get(*column).cloned()).collect::<Vec<_>>().join(" ");
            for key in ids.iter().map(|column| folded(&cells[*column])).chain([name_key(&name)]) {
                if let Some((user, _)) = key.split_once('@') {
                    lookups[1].entry(user.to_owned()).or_default().insert(people.len());
                }
                lookups[0].entry(key).or_default().insert(people.len());
            }
            cells.truncate(header.len());
            people.push(Person { name, cells });
        }
        Roster { header: header.to_vec(), ids: ids.to_vec(), people, columns: Vec::new(), lookups }
    }

    /// The index of a student, or why there is none. Only a submission without an ID is matched by name.
    pub(crate) fn find(&self, student: &Student) -> Result<usize, &'static str> {
        let key = if student.id.is_empty() { name_key(&student.name) } else { folded(&student.id) };
        let look_up = |key: &str| self.lookups.iter().find_map(|lookup| lookup.get(key));
        // A spreadsheet drops the leading zeros of a number.
        let found = look_up(&key)
            .or_else(|| look_up(&key.parse::<u64>().ok()?.to_string()))
            .ok_or("isn't in the roster")?;
        found.first().copied().filter(|_| found.len() == 1).ok_or("matches several people in the roster")
    }
}
