//! The submission format: a readable HTML page that ends with the data to replay it, and a checksum.

use serde::{Deserialize, Serialize};
use switchyard_inputs::input_file::checksum;
use switchyard_link::{LinkError, pack, unpack};
use switchyard_text::{InvalidLines, ReadError, text_of};
use switchyard_traces::{FileKind, SUBMISSION_PAGE_MARK, classify};

use crate::assignment::{MOST_LABS, VERSION, check_name, first_version, is_first_version};
use crate::class::folded;
use crate::replays::{Replayed, Replays};
use crate::{pasted, report};

pub const MOST_BYTES: usize = 4 << 20;
const MOST_ATTEMPTS: usize = 50;
const HEAD: &str = "<!doctype html>\n<html lang=\"en\" data-switchyard-hand-in=\"";
const DATA: &str = "<script type=\"application/json\">";
const CHECKSUM: &str = "</script>\n<!-- checksum ";

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandIn {
    #[serde(default = "first_version", skip_serializing_if = "is_first_version")]
    pub version: u64,
    /// The student's ID, since version 2.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub id: String,
    /// When it was saved, such as `2026-03-01T14:30:00Z`, since version 2.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub date: String,
    pub name: String,
    /// The other student of a pair, since version 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub partner: Option<Author>,
    /// The assignment's title.
    pub title: String,
    pub labs: Vec<Work>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Author {
    pub name: String,
    pub id: String,
}

/// A student's attempts at one lab.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Work {
    /// The whole lab file, so that the submission can be replayed after the site's labs have changed.
    pub file: String,
    /// The moves of each attempt, as a link's `path` spells them.
    pub attempts: Vec<Vec<String>>,
    /// For each attempt, the digest of its run and its number of correct answers. [`HandIn::write`] fills them in.
    #[serde(default)]
    pub outcomes: Vec<String>,
    /// When each attempt was last played, in milliseconds since 1970. The page uses them to merge work that is resumed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub times: Vec<u64>,
    /// The scripts that the student ran, oldest first. [`HandIn::write`] keeps the best one for each challenge.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub scripts: Vec<Solution>,
}

/// A script for the challenge of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Solution {
    pub step: String,
    pub script: String,
    /// When it was run, in milliseconds since 1970.
    pub time: u64,
    /// Whether it is known to miss the goal. It then earns nothing, so checking doesn't run it.
    #[serde(default)]
    pub missed: bool,
}

/// Refuses a text that had invalid bytes, because two students' names could have become one.
pub(crate) fn check_utf8(noun: &str, text: &str) -> Result<(), String> {
    InvalidLines::of(text).map_or(Ok(()), |lines| {
        Err(format!(
            "Line {} of the {noun} has a damaged character, so a name may be wrong. Save the original as UTF-8.",
            lines.first
        ))
    })
}

fn outcomes(replayed: &Replayed) -> Vec<String> {
    let outcomes = replayed.attempts.iter().map(|attempt| {
        let answers = attempt.questions.iter().filter_map(|question| question.answer());
        format!("{} {}", attempt.digest, answers.filter(|answer| answer.is_correct()).count())
    });
    outcomes.collect()
}

fn check_version(version: u64) -> Result<(), String> {
    if (1..=VERSION).contains(&version) {
        return Ok(());
    }
    Err(format!(
        "The file uses format version {version}, but this program only reads versions 1 to {VERSION}."
    ))
}

impl HandIn {
    /// Replays the attempts, and returns the page.
    ///
    /// # Errors
    /// When the name is missing, or a lab is invalid.
    pub fn write(&mut self, replays: &mut Replays) -> Result<String, String> {
        self.check()?;
        let mut replayed = Vec::new();
        for work in &mut self.labs {
            let lab = replays
                .salvage(work)
                .map_err(|problem| format!("The submission can't be written because {problem}."))?;
            work.outcomes = outcomes(&lab);
            work.scripts = lab.best.iter().map(|(solution, _)| solution.clone()).collect();
            replayed.push(lab);
        }
        // Without a <, no text can end the script element.
        let data = serde_json::to_string(&self).map_err(|error| error.to_string())?.replace('<', "\\u003c");
        let page = format!("{HEAD}{}\">\n{}{DATA}{data}", self.version, report::page(self, &replayed));
        Ok(format!("{page}{CHECKSUM}{:08x} -->\n", checksum(page.as_bytes())))
    }

    /// A submission that has been written, as text that can be pasted into a course site.
    pub fn as_text(&self) -> String {
        pasted::write(&serde_json::to_string(self).unwrap_or_default())
    }

    /// Returns the submission, and whether its checksum is right. Line endings and the encoding may have changed.
    ///
    /// # Errors
    /// When the file isn't a complete submission.
    pub fn read(bytes: &[u8]) -> Result<(Self, bool), String> {
        if bytes.len() > MOST_BYTES {
            return Err(format!(
                "The file is larger than {} MiB, the limit for a submission.",
                MOST_BYTES >> 20
            ));
        }
        let text = match text_of("The file", bytes) {
            Ok(text) if classify("", &text) == Ok(FileKind::Submission) => text,
            Ok(_) | Err(ReadError::OtherKind { .. }) => {
                return Err("This file isn't a submission.".to_owned());
            }
            Err(error) => return Err(format!("{error}.")),
        };
        let is_intact = text
            .split_once(CHECKSUM)
            .is_some_and(|(page, rest)| rest.trim_end() == format!("{:08x} -->", checksum(page.as_bytes())));
        // An intact page got its U+FFFD from the lab's own text.
        if !is_intact {
            check_utf8("file", &text)?;
        }
        if !text.contains(SUBMISSION_PAGE_MARK) {
            // The compressed data has a checksum of its own.
            return Ok((Self::from_json(&pasted::read(&text)?)?, true));
        }
        let version =
            text.split_once("hand-in=\"").and_then(|(_, rest)| rest.split('"').next()?.parse::<u64>().ok());
        version.map(check_version).transpose()?;
        let data = text.split_once(DATA).and_then(|(_, rest)| rest.split_once("</script>"));
        let hand_in = Self::from_json(data.ok_or("The file is incomplete.")?.0)?;
        Ok((hand_in, is_intact))
    }

    fn from_json(data: &str) -> Result<Self, String> {
        let hand_in: Self =
            serde_json::from_str(data).map_err(|error| format!("The file's data is invalid: {error}."))?;
        hand_in.check().map(|()| hand_in)
    }

    fn check(&self) -> Result<(), String> {
        check_version(self.version)?;
        if self.version > 1 {
            check_name("student ID", &self.id)?;
            if self.date.replace(|c: char| c.is_ascii_digit(), "0") != "0000-00-00T00:00:00Z" {
                return Err("The submission's date is invalid.".to_owned());
            }
        }
        check_name("name", &self.name)?;
        if let [own, partner] = &self.authors()[..] {
            check_name("partner's name", &partner.name)?;
            check_name("partner's ID", &partner.id)?;
            if folded(&own.id) == folded(&partner.id) {
                return Err("A student and their partner can't have the same ID.".to_owned());
            }
        }
        check_name("title", &self.title)?;
        if !(1..=MOST_LABS).contains(&self.labs.len())
            || self.labs.iter().any(|work| work.attempts.len() > MOST_ATTEMPTS)
        {
            return Err(format!(
                "A submission must have 1 to {MOST_LABS} labs, with up to {MOST_ATTEMPTS} attempts each."
            ));
        }
        Ok(())
    }

    pub(crate) fn authors(&self) -> Vec<Author> {
        let own = Author { name: self.name.clone(), id: self.id.clone() };
        [own].into_iter().chain(self.partner.clone().filter(|_| self.version > 2)).collect()
    }

    /// The student's name or ID, or both of a pair's.
    pub(crate) fn credit(&self, part: fn(Author) -> String) -> String {
        self.authors().into_iter().map(part).collect::<Vec<_>>().join(" and ")
    }

    /// Identifies the lab files, including their wording.
    pub fn labs_id(&self) -> String {
        let files = self.labs.iter().flat_map(|work| work.file.lines()).collect::<Vec<_>>().join("\n");
        format!("labs-{:08x}", checksum(files.as_bytes()))
    }
}

/// The fragment that carries a student's work to another tab. The lab files stay out, because the assignment has them.
///
/// # Errors
/// When the work is too large for a link.
pub fn work_link(mut labs: Vec<Work>) -> Result<String, String> {
    labs.iter_mut().for_each(|work| work.file.clear());
    pack("work", &serde_json::to_string(&labs).unwrap_or_default())
        .map_err(|_| "Your work is too large for a link. Use Show as text to keep it.".to_owned())
}

/// The reverse of [`work_link`].
///
/// # Errors
/// When the link is damaged.
pub fn work_in_link(fragment: &str) -> Result<Vec<Work>, String> {
    let text = unpack("work", fragment).map_err(|error| error.to_string())?;
    serde_json::from_str(&text).map_err(|_| LinkError::Damaged.to_string())
}
