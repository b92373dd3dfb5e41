//! Replays attempts, each distinct run only once.

use std::sync::Arc;

use switchyard_lessons::lab::{Grade, Lab, Move, Question, RunCache, Task, Transcript};
use switchyard_link::read_moves;

use crate::rubric::fingerprint;
use crate::submission::{Solution, Work};

/// Each script takes a replay, so a file can't ask for any number of them.
const MOST_SCRIPTS: usize = 200;

/// The labs that have been read, each with its replayed attempts.
#[derive(Default)]
pub struct Replays(Vec<KnownLab>);

struct KnownLab {
    file: String,
    fingerprint: String,
    cache: RunCache,
    transcripts: Vec<Transcript>,
    /// The attempts that failed, each with its number of valid moves. Finding that can take seconds.
    failed: Vec<(Vec<Move>, usize)>,
}

impl KnownLab {
    fn transcript(&mut self, moves: &[Move]) -> Result<Transcript, String> {
        if let Some(same) = self.transcripts.iter().find_map(|other| other.for_same_run(moves)) {
            return Ok(same);
        }
        let transcript = Transcript::replay_with(&mut self.cache, moves)?;
        self.transcripts.push(transcript.clone());
        Ok(transcript)
    }

    fn valid_moves(&mut self, written: &[String]) -> usize {
        let readable =
            Vec::from_iter(1..=written.len()).partition_point(|end| read_moves(&written[..*end]).is_ok());
        let moves = read_moves(&written[..readable]).unwrap_or_default();
        if let Some((_, valid)) = self.failed.iter().find(|(other, _)| *other == moves) {
            return *valid;
        }
        if self.transcript(&moves).is_ok() {
            return readable;
        }
        let valid = Transcript::valid_moves(&mut self.cache, &moves);
        self.failed.push((moves, valid));
        valid
    }
}

/// One student's attempts at one lab.
#[derive(Debug)]
pub(crate) struct Replayed {
    pub(crate) title: String,
    pub(crate) fingerprint: String,
    pub(crate) attempts: Vec<Transcript>,
    /// The graded questions in the whole lab.
    questions: usize,
    pub(crate) lab: Arc<Lab>,
    /// For each challenge that has scripts, the latest one that meets its goal, or else the latest one.
    pub(crate) best: Vec<(Solution, Grade)>,
}

impl Replays {
    fn lab(&mut self, file: &str) -> Result<&mut KnownLab, String> {
        let index = self.0.iter().position(|known| known.file == file).unwrap_or(self.0.len());
        if index == self.0.len() {
            let lab = Lab::read(file).map_err(|problem| format!("a lab is invalid: {problem}"))?;
            self.0.push(KnownLab {
                file: file.to_owned(),
                fingerprint: fingerprint(&lab),
                cache: RunCache::new(Arc::new(lab)),
                transcripts: Vec::new(),
                failed: Vec::new(),
            });
        }
        Ok(&mut self.0[index])
    }

    /// Cuts each attempt off before its first move that can't be replayed, so that the rest of the work still counts.
    pub(crate) fn salvage(&mut self, work: &mut Work) -> Result<Replayed, String> {
        let known = self.lab(&work.file)?;
        for moves in &mut work.attempts {
            moves.truncate(known.valid_moves(moves));
        }
        self.replay(work)
    }

    fn replay(&mut self, work: &Work) -> Result<Replayed, String> {
        let known = self.lab(&work.file)?;
        let lab = Arc::clone(known.cache.lab());
        if work.scripts.len() > MOST_SCRIPTS {
            return Err(format!("\"{}\" has more than {MOST_SCRIPTS} scripts", lab.title));
        }
        let mut attempts = Vec::new();
        for (number, moves) in work.attempts.iter().enumerate() {
            let failed =
                |why: &str| format!("attempt {} at \"{}\" can't be replayed: {why}", number + 1, lab.title);
            let moves = read_moves(moves)
                .map_err(|_| failed("its recorded actions are malformed, or there are too many"))?;
            attempts.push(known.transcript(&moves).map_err(|why| failed(&why))?);
        }
        Ok(Replayed {
            title: lab.title.clone(),
            fingerprint: known.fingerprint.clone(),
            attempts,
            questions: lab.graded_steps().count(),
            best: lab
                .challenge_steps()
                .filter_map(|step| best_script(&mut known.cache, step, &work.scripts))
                .collect(),
            lab: Arc::clone(&lab),
        })
    }

    /// How many attempts were replayed. The others repeated one of those runs.
    pub fn count(&self) -> usize {
        self.0.iter().map(|known| known.transcripts.len()).sum()
    }
}

fn best_script(cache: &mut RunCache, step: &str, scripts: &[Solution]) -> Option<(Solution, Grade)> {
    let mut latest_first = scripts.iter().rev().filter(|solution| solution.step == step);
    let met = latest_first.clone().filter(|solution| !solution.missed).find_map(|solution| {
        Some((solution.clone(), cache.grade(step, &solution.script).filter(|grade| grade.is_met)?))
    });
    let missed = Grade { text: "no script reached the goal".to_owned(), ..Grade::default() };
    met.or_else(|| Some((Solution { missed: true, ..latest_first.next()?.clone() }, missed)))
}

/// For version 1: the scripts that have been scored on hidden seeds, each with its lab. Students often hand in the same one.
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

    /// For version 1: the number of correct first answers, and of graded questions. A student who finished had only the questions on their
    /// way through the lab, and one who stopped early has missed the rest.
    pub(crate) fn score(&self) -> (usize, usize) {
        let graded = self.first_answers().into_iter().filter(|question| question.is_graded());
        let answers: Vec<_> = graded.map(Question::answer).collect();
        let correct = answers.iter().flatten().filter(|answer| answer.is_correct()).count();
        (correct, if self.is_finished() { answers.len() } else { self.questions.max(answers.len()) })
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.attempts.iter().any(|attempt| attempt.is_finished)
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

pub(crate) fn verdict(question: &Question, version: u64) -> &'static str {
    match question.answer() {
        None => "skipped",
        Some(_) if !question.is_graded() || version > 1 && !question.is_closing => "not graded",
        Some(answer) if answer.is_correct() => "correct",
        Some(_) => "incorrect",
    }
}
