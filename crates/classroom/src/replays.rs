//! Replays attempts, each distinct run only once.

use std::sync::Arc;

use switchyard_lessons::lab::{Grade, Lab, Question, Task, Transcript};
use switchyard_link::read_moves;

use crate::hand_in::Work;

/// The labs that have been read, each with its replayed attempts.
#[derive(Debug, Default)]
pub(crate) struct Replays(Vec<(String, Arc<Lab>, Vec<Transcript>)>);

/// One student's attempts at one lab.
#[derive(Debug)]
pub(crate) struct Replayed {
    pub(crate) title: String,
    pub(crate) attempts: Vec<Transcript>,
    /// The graded questions in the whole lab.
    questions: usize,
    pub(crate) lab: Arc<Lab>,
}

impl Replays {
    pub(crate) fn replay(&mut self, work: &Work) -> Result<Replayed, String> {
        let index = self.0.iter().position(|(file, ..)| *file == work.file).unwrap_or(self.0.len());
        if index == self.0.len() {
            let lab =
                Lab::read(work.file.as_bytes()).map_err(|problem| format!("a lab is invalid: {problem}"))?;
            self.0.push((work.file.clone(), Arc::new(lab), Vec::new()));
        }
        let (_, lab, known) = &mut self.0[index];
        let mut attempts = Vec::new();
        for (number, moves) in work.attempts.iter().enumerate() {
            let failed =
                |why: &str| format!("attempt {} at \"{}\" can't be replayed: {why}", number + 1, lab.title);
            let moves = read_moves(moves)
                .map_err(|_| failed("its recorded actions are malformed, or there are too many"))?;
            attempts.push(if let Some(same) = known.iter().find_map(|other| other.for_same_run(&moves)) {
                same
            } else {
                let transcript = Transcript::replay(Arc::clone(lab), &moves).map_err(|why| failed(&why))?;
                known.push(transcript.clone());
                transcript
            });
        }
        Ok(Replayed {
            title: lab.title.clone(),
            attempts,
            questions: lab.graded_steps().count(),
            lab: Arc::clone(lab),
        })
    }

    pub(crate) fn count(&self) -> usize {
        self.0.iter().map(|(.., known)| known.len()).sum()
    }
}

/// The scripts that have been scored on hidden seeds, each with its lab. Students often hand in the same one.
#[derive(Debug, Default)]
pub(crate) struct Grades(Vec<(Arc<Lab>, Task, Grade)>);

impl Grades {
    pub(crate) fn of(&mut self, lab: &Arc<Lab>, task: &Task) -> Grade {
        if let Some((.., grade)) = self.0.iter().find(|(own, other, _)| own == lab && other == task) {
            return grade.clone();
        }
        let grade = task.grade_on_hidden_seeds(lab);
        self.0.push((Arc::clone(lab), task.clone(), grade.clone()));
        grade
    }
}

impl Replayed {
    /// Each question as the student first met it. Later attempts don't count, because the lab has given the answer by then.
    pub(crate) fn first_answers(&self) -> Vec<&Question> {
        let mut first: Vec<&Question> = Vec::new();
        for question in self.attempts.iter().flat_map(|attempt| &attempt.questions) {
            if first.iter().all(|earlier| earlier.step != question.step) {
                first.push(question);
            }
        }
        first
    }

    /// The number of correct first answers, and of graded questions. A student who finished had only the questions on their
    /// way through the lab, and one who stopped early has missed the rest.
    pub(crate) fn score(&self) -> (usize, usize) {
        let graded = self.first_answers().into_iter().filter(|question| question.is_graded());
        let verdicts: Vec<&str> = graded.map(verdict).collect();
        let correct = verdicts.iter().filter(|verdict| **verdict == "correct").count();
        let is_finished = self.attempts.iter().any(|attempt| attempt.is_finished);
        (correct, if is_finished { verdicts.len() } else { self.questions.max(verdicts.len()) })
    }

    /// Each challenge of the lab, with the student's script from the latest attempt that has one.
    pub(crate) fn scripts(&self) -> Vec<(&str, Option<&Task>)> {
        let latest =
            |step| self.attempts.iter().flat_map(|attempt| &attempt.scripts).rfind(|task| task.step == step);
        self.lab.challenge_steps().map(|step| (step, latest(step))).collect()
    }

    pub(crate) fn progress(&self) -> &'static str {
        match self.attempts.iter().map(|attempt| attempt.is_finished).max() {
            Some(true) => "finished",
            Some(false) => "started",
            None => "not started",
        }
    }
}

pub(crate) fn verdict(question: &Question) -> &'static str {
    match question.answer() {
        None => "skipped",
        Some(_) if !question.is_graded() => "not graded",
        Some(answer) if answer.is_correct() => "correct",
        Some(_) => "incorrect",
    }
}
