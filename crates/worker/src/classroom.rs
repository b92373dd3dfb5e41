//! The worker behind the classroom's dialogs. Replaying labs can take seconds, so it stays out of the frame.

use serde::Deserialize;
use serde_json::{Value, json};
use switchyard_classroom::{Assignment, COLUMNS, DISCLAIMER, Gradebook, HandIn, Row, Stop, lab_link, record};
use switchyard_lessons::lab::Lab;

pub(crate) const NAME: &str = "classroom";

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Request {
    Assign(Assignment),
    /// Reads an assignment's link.
    Open(String),
    /// Reads the lab file that is attached.
    ReadLab,
    Record(String, Vec<Stop>),
    HandIn(HandIn),
    /// Adds the file that is attached, which has this name, to the gradebook.
    Check(String),
    /// Returns the gradebook, and starts a new one.
    Finish,
}

/// Answers a request with `{"Ok": …}` or `{"Err": "…"}`.
pub(crate) fn reply(book: &mut Gradebook, request: &str, file: Option<&[u8]>) -> String {
    let request = serde_json::from_str(request).map_err(|error| error.to_string());
    match request.and_then(|request| answer(book, request, file)) {
        Ok(value) => json!({ "Ok": value }),
        Err(problem) => json!({ "Err": problem }),
    }
    .to_string()
}

fn answer(book: &mut Gradebook, request: Request, file: Option<&[u8]>) -> Result<Value, String> {
    let file = file.ok_or_else(|| "The browser can't read the file.".to_owned());
    Ok(match request {
        Request::Assign(assignment) => assignment.link()?.into(),
        Request::Open(fragment) => json!(Assignment::of_link(&fragment)?),
        Request::ReadLab => lab(file?)?,
        Request::Record(title, stops) => lab(record(&title, &stops)?.as_bytes())?,
        Request::HandIn(hand_in) => hand_in.write()?.into(),
        Request::Check(name) => {
            book.add(&name, file);
            Value::Null
        }
        Request::Finish => {
            let book = std::mem::take(book);
            let rows: Vec<_> = book.rows().iter().map(Row::cells).collect();
            json!({ "summary": format!("{} {DISCLAIMER}", book.summary()), "columns": COLUMNS, "rows": rows, "csv": book.csv() })
        }
    })
}

/// The link is null for a lab that is too large for one.
fn lab(bytes: &[u8]) -> Result<Value, String> {
    let lab = Lab::read(bytes).map_err(|problem| format!("The lab can't be opened: {problem}."))?;
    Ok(
        json!({ "title": lab.title, "file": lab.text, "link": lab_link(&lab.text).ok().map(|(_, link)| link) }),
    )
}
