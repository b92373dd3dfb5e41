//! The labs that a site offers, as its `labs/index.json` lists them.

use serde::Deserialize;
use switchyard_actions::intent::LabIntent;

use super::view::{Control, LabView};

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListEntry {
    /// The file's name without `.json`.
    pub name: String,
    pub title: String,
    /// The question that it answers.
    pub about: String,
    /// Whether it was played to its end during this visit.
    #[serde(skip)]
    pub is_done: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabList(pub Vec<ListEntry>);

impl LabList {
    /// # Errors
    /// With the place of the first mistake.
    pub fn read(bytes: &[u8]) -> Result<Self, String> {
        serde_json::from_str(&String::from_utf8_lossy(bytes)).map(LabList).map_err(|error| error.to_string())
    }

    /// Where a lab is fetched from. Names come from host pages too, and stay within the folder.
    ///
    /// # Errors
    /// When it is no plain name.
    pub fn path_of(name: &str) -> Result<String, String> {
        if (1..=64).contains(&name.len())
            && name.bytes().all(|c| c.is_ascii_alphanumeric() || b"-_".contains(&c))
        {
            return Ok(format!("labs/{name}.json"));
        }
        Err("A lab name can contain up to 64 letters, digits, hyphens and underscores. Choose a lab from the list.".to_owned())
    }

    /// Adds the lab's position in the list to its view and, on the last step, the buttons that lead to other labs.
    pub fn place(&mut self, name: &str, is_loading: bool, view: &mut LabView) {
        let index = self.0.iter().position(|entry| entry.name == name);
        if let Some(index) = index {
            view.position = Some((index + 1, self.0.len()));
            self.0[index].is_done |= view.is_last;
        }
        if view.is_last {
            let words = if is_loading { "Loading\u{2026}" } else { "Next lab" };
            let next = index.and_then(|index| self.0.get(index + 1));
            view.buttons.extend(next.map(|next| Control {
                is_main: true,
                ..Control::new(words, LabIntent::Open(next.name.clone()))
            }));
            view.buttons
                .extend(view.needs_terminal.then(|| Control::new("Try an incident", LabIntent::Incident)));
            view.buttons.push(Control::new("All labs", LabIntent::ShowList));
        }
    }
}
