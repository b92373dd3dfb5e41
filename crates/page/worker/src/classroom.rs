//! The worker behind the classroom's dialogs. Replaying labs can take seconds, so it stays out of the frame.

use serde::Deserialize;
use serde_json::{Value, json};
use switchyard_classroom::{
    Assignment, COLUMNS, Checked, Checker, Class, Column, DISCLAIMER, Format, Gradebook, HandIn, Handout,
    Recording, Row, Rubric, Work, check_start, lab_link, work_in_link, work_link,
};
use switchyard_lessons::lab::{Lab, PHRASES, TableSpec};

pub(crate) const NAME: &str = "classroom";

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Request {
    Assign(Assignment),
    /// Reads an assignment's link.
    Open(String),
    /// Reads the lab file that is attached.
    ReadLab,
    /// Reads the lab file that is attached, for the editor. The flag says whether to click through it too.
    CheckLab(bool),
    /// Lists warnings about the experiments of the lab file that is attached.
    TryExperiments,
    /// Makes a board from a link to a scene.
    Handout(String),
    MeanWaits(TableSpec),
    /// Checks that a recording can start at this link.
    CheckStart(String),
    Record(Recording),
    /// Lists the phrases that a lab can replace.
    Phrases,
    /// Scores a lab by the rules of this version.
    Score(Work, u64),
    PackWork(Vec<Work>),
    UnpackWork(String),
    HandIn(HandIn),
    /// Reads the submission that is attached, so that its student can resume.
    ReadHandIn,
    /// Checks the file that is attached, unless the page has a problem with it.
    Check {
        name: String,
        problem: Option<String>,
    },
    /// The assignment has the text of each lab.
    Rubric(Assignment),
    Summarize(Vec<Checked>, Vec<Rubric>),
    /// Exports a class of the last summary. The flag says whether a roster is attached, and the column gets the grades.
    Export(usize, Format, bool, Option<Column>),
}

/// What the worker keeps between requests.
#[derive(Default)]
pub(crate) struct State {
    checker: Checker,
    classes: Vec<Class>,
}

/// Answers a request with `{"Ok": …}` or `{"Err": "…"}`.
pub(crate) fn reply(state: &mut State, request: &str, file: Option<&[u8]>) -> String {
    let request = serde_json::from_str(request).map_err(|error| error.to_string());
    match request.and_then(|request| answer(state, request, file)) {
        Ok(value) => json!({ "Ok": value }),
        Err(problem) => json!({ "Err": problem }),
    }
    .to_string()
}

fn answer(
    State { checker, classes }: &mut State,
    request: Request,
    file: Option<&[u8]>,
) -> Result<Value, String> {
    let file = file.ok_or_else(|| "The browser can't read the file.".to_owned());
    Ok(match request {
        Request::Assign(assignment) => assignment.link()?.into(),
        Request::Open(fragment) => json!(Assignment::of_link(&fragment)?),
        Request::ReadLab => lab(file?)?,
        Request::CheckLab(rehearses) => {
            let refusal =
                |problem: String| format!("This can't be saved: {}.", problem.trim_end_matches('.'));
            let lab = Lab::read_generated(&text(file?)?).map_err(refusal)?;
            if rehearses {
                lab.rehearse().map_err(|error| refusal(error.into()))?;
            }
            Value::Null
        }
        Request::TryExperiments => Lab::read_generated(&text(file?)?)?.try_experiments()?.into(),
        Request::Handout(link) => json!(Handout::of_link(&link)?),
        Request::MeanWaits(table) => json!(table.mean_waits()?),
        Request::CheckStart(link) => check_start(&link)?.into(),
        Request::Record(recording) => json!(recording.build()?),
        Request::Phrases => PHRASES
            .iter()
            .map(|(phrase, key, english)| {
                json!([key, english, phrase.is_for_assignments(), phrase.is_retired()])
            })
            .collect(),
        Request::Score(work, version) => json!(checker.replays.standing(work, version)?),
        Request::PackWork(labs) => work_link(labs)?.into(),
        Request::UnpackWork(link) => json!(work_in_link(&link)?),
        Request::HandIn(mut hand_in) => {
            let page = hand_in.write(&mut checker.replays)?;
            json!({ "page": page, "text": hand_in.as_text() })
        }
        Request::ReadHandIn => match HandIn::read(file?)? {
            (hand_in, true) => json!(hand_in),
            (_, false) => return Err("The file was changed after it was saved.".to_owned()),
        },
        Request::Check { name, problem } => json!(checker.check(&name, problem.map_or(file, Err))),
        Request::Rubric(assignment) => json!(Rubric::of_assignment(&assignment)?),
        Request::Summarize(files, assigned) => {
            let mut book = Gradebook::new(assigned);
            files.into_iter().for_each(|file| book.add(file));
            *classes = book.classes();
            let rows: Vec<_> = book.rows().iter().map(Row::cells).collect();
            let summary = format!("{} {DISCLAIMER}", book.summary());
            json!({ "classes": classes, "problems": book.problems(), "missing": book.missing_assignments(),
                "summary": summary, "columns": COLUMNS, "rows": rows, "csv": book.csv() })
        }
        Request::Export(class, format, has_roster, column) => {
            let class = classes.get(class).ok_or("Add the submissions again.")?;
            let roster = has_roster.then_some(file).transpose()?;
            json!(match format {
                Format::Canvas => class.export_to_canvas(roster, column)?,
                Format::Moodle =>
                    class.export_to_moodle(roster, column.map(|column| column.points.unwrap_or(0.0)))?,
                Format::Csv => class.export(format, roster)?,
            })
        }
    })
}

fn text(bytes: &[u8]) -> Result<String, String> {
    switchyard_text::text_of("the file", bytes).map_err(|error| error.to_string())
}

/// The link is null for a lab that is too large for one.
fn lab(bytes: &[u8]) -> Result<Value, String> {
    let lab = text(bytes)
        .and_then(|text| Lab::read(&text))
        .map_err(|problem| format!("The lab can't be opened: {problem}."))?;
    Ok(
        json!({ "title": lab.title, "file": lab.text, "link": lab_link(&lab.text).ok().map(|(_, link)| link) }),
    )
}
