//! Appends each answer to the output file as it arrives, so that an interrupted `incident run` can resume.
//!
//! Until the run finishes, each line has the run's ID. A finished file is never resumed, since the agent may have changed.

use std::fs::File;
use std::io::{Read, Seek, SeekFrom, Write};

use switchyard_incident::Answer;

use super::Task;
use super::answers::{self, Line};
use crate::failure::{Failure, refuse};
use crate::output::{self, Output};
use crate::{interrupt, show};

pub(crate) struct Journal<'a> {
    output: &'a Output,
    file: File,
    run: String,
    /// The lines that an interrupted run left.
    earlier: Vec<Line>,
    /// How many bytes of the file belong to this run.
    length: u64,
}

impl<'a> Journal<'a> {
    /// `run` identifies the agent, its options and the tasks.
    pub(crate) fn open(output: &'a Output, run: String) -> Result<Self, Failure> {
        let (mut file, mut bytes, path) = (output.open_to_resume()?, Vec::new(), output.path().display());
        file.read_to_end(&mut bytes).map_err(|source| output.failed(source))?;
        let (whole, _) = output::split_torn_line(&bytes);
        let lines = String::from_utf8_lossy(whole);
        let lines = lines.lines().filter_map(|line| Line::parse(line).ok());
        let earlier: Vec<Line> = lines.filter(|line| line.unfinished_run.is_some()).collect();
        if earlier.iter().any(|line| line.unfinished_run.as_ref() != Some(&run)) {
            return refuse!(
                "{path} has the answers of an unfinished run with a different agent, options or tasks; choose a different name, or delete that file"
            );
        }
        if !earlier.is_empty() {
            show::say(&format!(
                "Resuming after {} in {path}.",
                switchyard_format::counted(earlier.len() as u64, "task")
            ));
        }
        interrupt::announce(format!(
            "Interrupted. The finished answers are in {path}. Run the same command to resume."
        ));
        let length = if earlier.is_empty() { 0 } else { whole.len() as u64 };
        Ok(Journal { output, file, run, earlier, length })
    }

    /// The task's answer from before the interruption, or else that of `ask`.
    pub(crate) fn answer(
        &mut self,
        task: Task<'_>,
        ask: &dyn Fn() -> Result<Option<Answer>, Failure>,
    ) -> Result<Option<Answer>, Failure> {
        if let Some(line) = self.earlier.iter().find(|line| line.is_for(task)) {
            return Ok(line.answer.clone());
        }
        let answer = ask()?;
        // An agent that can't even start must not erase an earlier run's answers.
        if answer.is_none() && self.length == 0 {
            return Ok(None);
        }
        let line = answers::line(task, answer.as_ref(), Some(&self.run));
        self.append(&line).map_err(|source| self.output.failed(source))?;
        Ok(answer)
    }

    /// An earlier run's answers stay until there is a new one.
    fn append(&mut self, line: &str) -> std::io::Result<()> {
        self.file.set_len(self.length)?;
        self.file.seek(SeekFrom::End(0))?;
        self.length += line.len() as u64;
        self.file.write_all(line.as_bytes())
    }
}
