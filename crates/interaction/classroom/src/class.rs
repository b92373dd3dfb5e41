//! The class summary of one assignment: a score for each student, and how the class answered each question.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::Serialize;
use switchyard_actions::words::counted;
use switchyard_model::SharedSort;

use crate::check::Checked;
use crate::gradebook::Grade;
use crate::score::{Kind, LabScore, Response};
use crate::submission::Author;

#[derive(Debug, Serialize)]
pub struct Class {
    pub title: String,
    pub version: u64,
    pub headline: String,
    pub possible: usize,
    /// The number of submitted files. A file shared by two partners counts once.
    pub files: usize,
    pub students: Vec<Student>,
    pub labs: Vec<LabSummary>,
    /// The index of the lab that the headline suggests reviewing.
    pub review: Option<usize>,
    /// What the teacher should look at before using the grades.
    pub warnings: Vec<String>,
}

#[derive(Debug, Serialize)]
pub struct Student {
    /// The student's ID. Empty in version 1 of the format.
    pub id: String,
    pub name: String,
    /// The name of the latest partner, if any.
    pub partner: Option<String>,
    pub files: usize,
    /// The date of the student's latest file.
    pub date: String,
    /// The points for each lab. None if the student did none of its graded work.
    pub points: Vec<Option<usize>>,
    /// For each lab, how many different tries the student made at its goals, up to the ones that met them.
    pub tries: Vec<usize>,
    pub score: usize,
    /// The maximum score. In version 1, this depends on the student's path through each lab.
    pub possible: usize,
    /// What the student did in each lab.
    pub details: Vec<Vec<Detail>>,
    #[serde(skip)]
    labs: Vec<LabScore>,
    /// The gradebook's index of each of the student's files.
    #[serde(skip)]
    pub(crate) sources: Vec<usize>,
}

/// One student's work on a question or a goal.
#[derive(Debug, Serialize)]
pub struct Detail {
    pub kind: Kind,
    pub text: String,
    /// The first answer or the goal's result, with whether it is correct.
    pub answer: Option<(String, bool)>,
    /// Each try at a board or a round, with whether it won.
    pub tries: Vec<(String, bool)>,
}

impl Detail {
    fn all(lab: &LabScore) -> Vec<Detail> {
        let unreached =
            lab.closing.iter().filter(|closing| !lab.responses.iter().any(|one| one.is_to_same(closing)));
        // Some questions only ask what to try next.
        let responses = lab
            .responses
            .iter()
            .chain(unreached)
            .filter(|one| one.options.iter().any(|(_, is_correct)| *is_correct));
        responses
            .map(|one| Detail {
                kind: one.kind,
                text: one.text.clone(),
                answer: one.answer().cloned(),
                tries: one.tries.clone(),
            })
            .collect()
    }
}

#[derive(Debug, Serialize)]
pub struct LabSummary {
    pub title: String,
    pub possible: usize,
    /// How many students earned every point.
    pub perfect: usize,
    pub charts: Vec<Chart>,
}

#[derive(Debug, Serialize)]
pub struct Chart {
    pub kind: Kind,
    pub text: String,
    pub bars: Vec<Bar>,
    pub has_rounds: bool,
    /// The most common wrong boards, or kinds of mistakes in rounds.
    pub mistakes: Vec<Bar>,
    /// The indexes of the students who didn't answer.
    pub missing: Vec<usize>,
}

#[derive(Debug, Serialize)]
pub struct Bar {
    pub text: String,
    pub is_correct: bool,
    /// The indexes of the students who chose this answer.
    pub students: Vec<usize>,
}

/// The form in which IDs and names are compared.
pub(crate) fn folded(text: &str) -> String {
    // Chinese and Japanese input methods type the full-width forms of ASCII characters.
    let narrow = |wide: char| match wide {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(wide) - 0xfee0).unwrap_or(wide),
        _ => wide,
    };
    text.trim().chars().map(narrow).collect::<String>().to_lowercase()
}

fn grouped<'a, Key: Ord>(
    files: impl Iterator<Item = &'a Checked>,
    key: impl Fn(&'a Checked) -> Key,
) -> Vec<Vec<&'a Checked>> {
    let mut groups = BTreeMap::<Key, Vec<&Checked>>::new();
    for file in files {
        groups.entry(key(file)).or_default().push(file);
    }
    groups.into_values().collect()
}

impl Class {
    /// Files belong together if they have the same rubric, and each lab is worth the same.
    pub(crate) fn all(files: &[Checked]) -> Vec<Class> {
        let assignments = grouped(files.iter().filter(|file| file.rubric.is_some()), |file| {
            let possible = file.labs.iter().map(|lab| (file.version > 1).then_some(lab.possible));
            (&file.rubric, possible.collect::<Vec<_>>())
        });
        let mut classes: Vec<Class> = assignments.into_iter().map(Class::of).collect();
        classes.shared_sort_by_key(|class| Reverse(class.students.len()));
        classes
    }

    fn of(mut files: Vec<&Checked>) -> Class {
        files.shared_sort_by_key(|file| (&file.date, &file.rows[0].file));
        let first = files[0];
        // Each student of a pair gets a copy of the file, as its first author.
        let copies: Vec<Checked> = files
            .iter()
            .flat_map(|&file| {
                (0..file.authors.len()).map(move |author| {
                    let mut copy = file.clone();
                    copy.authors.swap(0, author);
                    copy
                })
            })
            .collect();
        let owners = grouped(copies.iter(), |file| {
            folded(if file.version > 1 { &file.authors[0].id } else { &file.authors[0].name })
        });
        let students: Vec<Student> = owners.iter().map(|files| Student::of(files)).collect();
        // The charts take their wording and correct answers from the most common lab files.
        let mut wordings = grouped(files.into_iter(), |file| &file.rows[0].labs_id);
        wordings.shared_sort_by_key(|files| Reverse(files.len()));
        let files = wordings.concat();
        let labs: Vec<LabSummary> =
            (0..first.labs.len()).map(|index| LabSummary::of(index, &files, &students)).collect();
        let (review, headline) = headline(&labs, students.len());
        Class {
            title: first.rows[0].assignment.clone(),
            version: first.version,
            files: files.len(),
            possible: labs.iter().map(|lab| lab.possible).sum(),
            warnings: owners
                .iter()
                .filter_map(|files| warning(files))
                .chain(files.iter().flat_map(|file| file.warnings.clone()))
                .collect(),
            headline,
            students,
            labs,
            review,
        }
    }
}

/// A warning if files that are counted as one student's may come from two different students.
fn warning(files: &[&Checked]) -> Option<String> {
    let Author { id, name } = &files[0].authors[0];
    if files[0].version == 1 && files.len() > 1 {
        return Some(format!(
            "{} files have the name {name} and no ID or date. They count as one student, in order of file name.",
            files.len()
        ));
    }
    let other = files.iter().map(|file| &file.authors[0].name).find(|other| folded(other) != folded(name))?;
    Some(format!("{name} and {other} both entered the ID {id}, so they count as one student."))
}

impl Student {
    /// Combines one student's files, which must be sorted by date.
    fn of(files: &[&Checked]) -> Student {
        let (mut labs, last) = (files[0].labs.clone(), files[files.len() - 1]);
        for file in &files[1..] {
            labs.iter_mut().zip(&file.labs).for_each(|(own, later)| own.merge(later));
        }
        let is_tried = |lab: &LabScore| {
            lab.responses.iter().any(|one| one.kind != Kind::Prediction && one.chosen.is_some())
        };
        Student {
            id: last.authors[0].id.trim().to_owned(),
            name: last.authors[0].name.clone(),
            partner: files.iter().rev().find_map(|file| Some(file.authors.get(1)?.name.clone())),
            files: files.len(),
            date: last.date.clone(),
            points: labs.iter().map(|lab| is_tried(lab).then(|| lab.points())).collect(),
            tries: labs.iter().map(|lab| lab.responses.iter().map(|one| one.tries.len()).sum()).collect(),
            sources: files.iter().map(|file| file.index).collect(),
            possible: labs.iter().map(|lab| lab.possible).sum(),
            score: labs.iter().map(LabScore::points).sum(),
            details: labs.iter().map(Detail::all).collect(),
            labs,
        }
    }

    /// Empty if the student skipped the lab.
    pub(crate) fn points_cell(&self, lab: usize) -> String {
        self.points[lab].map(|points| points.to_string()).unwrap_or_default()
    }

    /// Empty if there were no tries to count.
    pub(crate) fn tries_cell(&self, lab: usize) -> String {
        if self.tries[lab] == 0 { String::new() } else { self.tries[lab].to_string() }
    }

    /// The last columns of the table of all files.
    pub(crate) fn grade(&self, lab: usize) -> Grade {
        let [lab_possible, score, possible] =
            [self.labs[lab].possible, self.score, self.possible].map(|number| number.to_string());
        [self.id.clone(), self.points_cell(lab), lab_possible, self.tries_cell(lab), score, possible]
    }
}

impl LabSummary {
    fn of(index: usize, files: &[&Checked], students: &[Student]) -> LabSummary {
        let mut asked: Vec<&Response> = Vec::new();
        for response in
            files.iter().flat_map(|file| &file.labs[index].responses).chain(&files[0].labs[index].closing)
        {
            if !asked.iter().any(|known| known.is_to_same(response)) {
                asked.push(response);
            }
        }
        let scores: Vec<&LabScore> = students.iter().map(|student| &student.labs[index]).collect();
        LabSummary {
            title: files[0].labs[index].title.clone(),
            possible: scores.iter().map(|score| score.possible).max().unwrap_or(0),
            perfect: scores.iter().filter(|score| score.points() == score.possible).count(),
            charts: asked.into_iter().map(|question| Chart::of(question, &scores)).collect(),
        }
    }
}

impl Chart {
    fn of(question: &Response, scores: &[&LabScore]) -> Chart {
        let who_chose = |option: Option<usize>| {
            let chosen =
                |score: &LabScore| score.responses.iter().find(|one| one.is_to_same(question))?.chosen;
            (0..scores.len()).filter(|student| chosen(scores[*student]) == option).collect()
        };
        let options = question.options.iter().cloned().enumerate();
        let mut bars: Vec<Bar> = options
            .map(|(index, (text, is_correct))| Bar { text, is_correct, students: who_chose(Some(index)) })
            .collect();
        bars.shared_sort_by_key(|bar| Reverse((bar.is_correct, bar.students.len())));
        Chart {
            kind: question.kind,
            text: question.text.clone(),
            bars,
            has_rounds: question.has_rounds,
            mistakes: common_mistakes(question, scores),
            missing: who_chose(None),
        }
    }
}

fn common_mistakes(goal: &Response, scores: &[&LabScore]) -> Vec<Bar> {
    const SHOWN: usize = 3;
    let mut mistakes = BTreeMap::<String, Vec<usize>>::new();
    for (student, score) in scores.iter().enumerate() {
        for mistake in score.responses.iter().filter(|one| one.is_to_same(goal)).flat_map(|one| &one.mistakes)
        {
            mistakes.entry(mistake.clone()).or_default().push(student);
        }
    }
    let mut bars: Vec<Bar> =
        mistakes.into_iter().map(|(text, students)| Bar { text, is_correct: false, students }).collect();
    bars.shared_sort_by_key(|bar| Reverse(bar.students.len()));
    bars.truncate(SHOWN);
    bars
}

/// Names the most common mistake, if at least a quarter of the class made it.
fn headline(labs: &[LabSummary], students: usize) -> (Option<usize>, String) {
    let charts =
        labs.iter().enumerate().flat_map(|(index, lab)| lab.charts.iter().map(move |chart| (index, chart)));
    let mistakes = charts.filter(|(_, chart)| chart.kind != Kind::Prediction).filter_map(|(index, chart)| {
        Some((chart.bars.iter().find(|bar| !bar.is_correct)?.students.len(), index, chart.kind))
    });
    let all = counted(students as u64, "student");
    match mistakes.min_by_key(|(count, ..)| Reverse(*count)) {
        Some((count, index, kind)) if count > 1 && 4 * count >= students => {
            let what = if kind == Kind::Goal { "missed the same goal" } else { "made the same mistake" };
            (Some(index), format!("Review “{}”: {count} of {all} {what}.", labs[index].title))
        }
        _ => {
            let hardest = labs.iter().filter(|lab| lab.perfect < students).min_by_key(|lab| lab.perfect);
            let sentence = |lab: &LabSummary| {
                format!("{} of {all} earned full credit for “{}”.", lab.perfect, lab.title)
            };
            (None, hardest.map_or_else(|| "Every student earned full credit.".to_owned(), sentence))
        }
    }
}
