//! The course: the labs that a site lists in `labs/index.json`, their chapters, and which of them are finished.

use serde::Deserialize;
use switchyard_controls::intent::LabIntent;

use super::view::{Control, LabView};

/// Each chapter's title and subtitle, in the order of the course.
pub const CHAPTERS: [(&str, &str); 5] = [
    ("Scheduling", "Which job runs next, and why"),
    ("Hardware", "How GPUs connect and fail"),
    ("Raft", "How replicas stay in agreement"),
    ("Kubernetes", "How pods get their GPUs"),
    ("Operations", "How to find the real cause"),
];

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListEntry {
    /// The file's name without `.json`.
    pub name: String,
    pub title: String,
    /// The question that the lab answers.
    pub about: String,
    /// The title of one of the [`CHAPTERS`]. A lab without one only opens from links.
    pub chapter: Option<String>,
    /// Whether its chapter lists it apart from the course.
    #[serde(default)]
    pub elective: bool,
    /// Its latest edition, if it has several.
    pub edition: Option<u8>,
    #[serde(skip)]
    pub stage: LearnStage,
}

/// How far the visitor has come in a lab, or in the incidents.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum LearnStage {
    #[default]
    New,
    Started,
    Done,
}

impl LearnStage {
    /// Both lists are names, separated by spaces.
    pub fn of(name: &str, started: &str, done: &str) -> Self {
        match [started, done].map(|names| names.split(' ').any(|other| other == name)) {
            [_, true] => LearnStage::Done,
            [true, _] => LearnStage::Started,
            _ => LearnStage::New,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabList(pub Vec<ListEntry>);

/// The site's `labs/glossary.json`: each term with its meaning and the name of the lab that shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Glossary(pub Vec<(String, String, String)>);

impl Glossary {
    /// # Errors
    /// When the JSON is invalid. The message locates the first problem.
    pub fn read(bytes: &[u8]) -> Result<Self, String> {
        serde_json::from_str(&String::from_utf8_lossy(bytes)).map(Glossary).map_err(|error| error.to_string())
    }
}

impl LabList {
    /// # Errors
    /// When the JSON is invalid, or names an unknown chapter.
    pub fn read(bytes: &[u8]) -> Result<Self, String> {
        let list: Vec<ListEntry> =
            serde_json::from_str(&String::from_utf8_lossy(bytes)).map_err(|error| error.to_string())?;
        let titles = CHAPTERS.map(|(title, _)| title);
        match list.iter().filter_map(|entry| entry.chapter.as_deref()).find(|one| !titles.contains(one)) {
            Some(chapter) => {
                Err(format!("unknown chapter \"{chapter}\"; choose one of {}", titles.join(", ")))
            }
            None => Ok(LabList(list)),
        }
    }

    /// The path to fetch a lab from. Embedding pages can supply the name, so it must not escape the folder.
    ///
    /// # Errors
    /// When the name is empty, too long or has special characters.
    pub fn path_of(name: &str) -> Result<String, String> {
        let base = super::base_name(name);
        if (1..=64).contains(&base.len())
            && base.bytes().all(|c| c.is_ascii_alphanumeric() || b"-_".contains(&c))
        {
            return Ok(format!("labs/{name}.json"));
        }
        Err("A lab name can contain up to 64 letters, digits, hyphens and underscores. Choose a lab from the list.".to_owned())
    }

    pub fn find(&self, name: &str) -> Option<&ListEntry> {
        self.0.iter().find(|entry| entry.name == name)
    }

    pub fn chapter(&self, title: &str) -> Vec<&ListEntry> {
        self.0.iter().filter(|entry| entry.chapter.as_deref() == Some(title)).collect()
    }

    /// The labs of the course, in order.
    pub fn course(&self) -> Vec<&ListEntry> {
        self.in_order(false)
    }

    fn in_order(&self, elective: bool) -> Vec<&ListEntry> {
        CHAPTERS
            .iter()
            .flat_map(|(title, _)| self.chapter(title))
            .filter(|entry| entry.elective == elective)
            .collect()
    }

    /// Marks the visitor's progress. Both arguments are lab names, separated by spaces.
    pub fn set_progress(&mut self, started: &str, done: &str) {
        for entry in &mut self.0 {
            entry.stage = LearnStage::of(&entry.name, started, done);
        }
    }

    /// Marks a listed lab and, on the last step, adds the buttons that lead to other labs.
    pub fn place(&self, name: &str, is_loading: bool, view: &mut LabView) {
        let course = self.in_order(self.find(name).is_some_and(|entry| entry.elective));
        let index = course.iter().position(|entry| entry.name == name);
        view.is_listed = index.is_some();
        if view.is_last {
            let words = if is_loading { "Loading\u{2026}" } else { "Next lab" };
            let next = index.and_then(|index| course.get(index + 1));
            view.buttons.extend(next.map(|next| Control {
                is_main: true,
                ..Control::new(words, LabIntent::Open(super::latest_edition(&next.name)))
            }));
            view.buttons
                .extend(view.needs_terminal.then(|| Control::new("Try an incident", LabIntent::Incident)));
            view.buttons.push(Control::saying(super::Phrase::AllLabs, LabIntent::ShowList));
        }
    }
}
