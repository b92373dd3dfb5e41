//! The submission format: a readable HTML page that ends with the data to replay it, and a checksum.

use serde::{Deserialize, Serialize};
use switchyard_inputs::input_file::checksum;
use switchyard_workload::text_of;

use crate::assignment::{MOST_LABS, check_name};
use crate::replays::{Replayed, Replays};
use crate::report;

const VERSION: u64 = 1;
pub const MOST_BYTES: usize = 4 << 20;
const MOST_ATTEMPTS: usize = 50;
const HEAD: &str = "<!doctype html>\n<html lang=\"en\" data-switchyard-hand-in=\"";
const DATA: &str = "<script type=\"application/json\">";
const CHECKSUM: &str = "</script>\n<!-- checksum ";

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandIn {
    pub name: String,
    /// The assignment's title.
    pub title: String,
    pub labs: Vec<Work>,
}

/// A student's attempts at one lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Work {
    /// The whole lab file, so that the submission can be replayed after the site's labs have changed.
    pub file: String,
    /// The moves of each attempt, as a link's `path` spells them.
    pub attempts: Vec<Vec<String>>,
    /// For each attempt, the digest of its run and its number of correct answers. [`HandIn::write`] fills them in.
    #[serde(default)]
    pub outcomes: Vec<String>,
}

/// Whether a file begins like a submission, in UTF-8 or UTF-16.
pub fn is_hand_in(head: &[u8]) -> bool {
    let text: Vec<u8> = head.iter().take(512).copied().filter(|byte| *byte != 0).collect();
    String::from_utf8_lossy(&text).contains("data-switchyard-hand-in")
}

pub(crate) fn outcomes(replayed: &Replayed) -> Vec<String> {
    let outcomes = replayed.attempts.iter().map(|attempt| {
        let answers = attempt.questions.iter().filter_map(|question| question.answer());
        format!("{} {}", attempt.digest, answers.filter(|answer| answer.is_correct()).count())
    });
    outcomes.collect()
}

impl HandIn {
    /// Replays the attempts, and returns the page.
    ///
    /// # Errors
    /// When the name is missing, or an attempt can't be replayed.
    pub fn write(mut self) -> Result<String, String> {
        self.check()?;
        let (mut replays, mut replayed) = (Replays::default(), Vec::new());
        for work in &mut self.labs {
            let lab = replays
                .replay(work)
                .map_err(|problem| format!("The submission can't be written because {problem}."))?;
            work.outcomes = outcomes(&lab);
            replayed.push(lab);
        }
        // Without a <, no text can end the script element.
        let data = serde_json::to_string(&self).map_err(|error| error.to_string())?.replace('<', "\\u003c");
        let page = format!("{HEAD}{VERSION}\">\n{}{DATA}{data}", report::page(&self, &replayed));
        Ok(format!("{page}{CHECKSUM}{:08x} -->\n", checksum(page.as_bytes())))
    }

    /// Returns the submission, and whether its checksum is right. Line endings and the encoding may have changed.
    pub(crate) fn read(bytes: &[u8]) -> Result<(Self, bool), String> {
        if !is_hand_in(bytes) {
            return Err("This file isn't a submission.".to_owned());
        }
        if bytes.len() > MOST_BYTES {
            return Err(format!(
                "The file is larger than {} MiB, the limit for a submission.",
                MOST_BYTES >> 20
            ));
        }
        let text = text_of("the file", bytes).map_err(|error| error.to_string())?;
        let version =
            text.split_once("hand-in=\"").and_then(|(_, rest)| rest.split('"').next()?.parse::<u64>().ok());
        if let Some(version) = version.filter(|version| *version > VERSION) {
            return Err(format!(
                "The file uses format version {version}, but this program only reads version {VERSION}."
            ));
        }
        let data = text.split_once(DATA).and_then(|(_, rest)| rest.split_once("</script>"));
        let hand_in: Self = serde_json::from_str(data.ok_or("The file is incomplete.")?.0)
            .map_err(|error| format!("The file's data is invalid: {error}."))?;
        hand_in.check()?;
        let is_intact = text
            .split_once(CHECKSUM)
            .is_some_and(|(page, rest)| rest.trim_end() == format!("{:08x} -->", checksum(page.as_bytes())));
        Ok((hand_in, is_intact))
    }

    fn check(&self) -> Result<(), String> {
        check_name("name", &self.name)?;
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

    /// Identifies the assignment's lab files, so that a submission with an edited lab stands out.
    pub fn labs_id(&self) -> String {
        let files = self.labs.iter().flat_map(|work| work.file.lines()).collect::<Vec<_>>().join("\n");
        format!("labs-{:08x}", checksum(files.as_bytes()))
    }
}
