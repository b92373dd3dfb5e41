//! What a student's work on one lab is worth.
//!
//! In version 2, the closing question and each challenge are worth a point, and a lab with neither is worth one for finishing.
//! Version 3 adds a point for each goal on a board or in rounds.
//! Version 4 grades no first tries, because a student can erase them: rounds take a streak, and the closing question has no point.
//! Version 1 also grades predictions, and scores the latest script on hidden seeds.

use serde::{Deserialize, Serialize};
use switchyard_lessons::lab::{GoalResult, Phrase, Phrases, Question, RoundRule, Transcript};

use crate::replays::{Grades, Replayed, Replays};
use crate::submission::{Solution, Work};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Never graded.
    Prediction,
    /// The first answer counts.
    Question,
    /// The closing question since version 4. The teacher sees the first answer, but it earns no point.
    Closing,
    /// A challenge, a board, a set of rounds, or finishing the lab. The best try counts, except in the rounds of version 3.
    Goal,
}

impl Kind {
    pub(crate) const fn is_graded(self) -> bool {
        matches!(self, Kind::Question | Kind::Goal)
    }
}

/// Whether this version grades the first answer to a closing question, and the first try at a round.
pub(crate) const fn grades_first_tries(version: u64) -> bool {
    version < 4
}

/// A student's response to one question or goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Response {
    pub kind: Kind,
    pub step: String,
    pub text: String,
    /// Each with whether it is correct.
    pub options: Vec<(String, bool)>,
    /// None if it was skipped.
    pub chosen: Option<usize>,
    /// The student's first wrong board, or each kind of mistake in their rounds.
    pub mistakes: Vec<String>,
    /// Each try at a board or a round, with whether it won.
    pub tries: Vec<(String, bool)>,
    pub has_rounds: bool,
    /// Whether the student has used up their tries at this goal without meeting it.
    pub is_lost: bool,
}

impl Response {
    fn for_question(question: &Question, version: u64) -> Response {
        Response {
            kind: match question.is_closing {
                _ if version == 1 && question.is_graded() => Kind::Question,
                true if grades_first_tries(version) => Kind::Question,
                true => Kind::Closing,
                false => Kind::Prediction,
            },
            step: question.step.clone(),
            text: question.text.clone(),
            options: question
                .answers
                .iter()
                .map(|answer| (answer.text.clone(), answer.is_correct()))
                .collect(),
            chosen: question.chosen,
            is_lost: false,
            mistakes: Vec::new(),
            tries: Vec::new(),
            has_rounds: false,
        }
    }

    fn for_goal(step: &str, text: String, is_met: Option<bool>) -> Response {
        let options = vec![("met".to_owned(), true), ("not met".to_owned(), false)];
        Response {
            kind: Kind::Goal,
            step: step.to_owned(),
            text,
            options,
            chosen: is_met.map(|met| usize::from(!met)),
            is_lost: false,
            mistakes: Vec::new(),
            tries: Vec::new(),
            has_rounds: false,
        }
    }

    /// Whether both respond to the same question or goal.
    pub(crate) fn is_to_same(&self, other: &Response) -> bool {
        (self.kind, &self.step) == (other.kind, &other.step)
    }

    pub(crate) fn answer(&self) -> Option<&(String, bool)> {
        self.options.get(self.chosen?)
    }

    pub(crate) fn is_correct(&self) -> bool {
        self.answer().is_some_and(|(_, is_correct)| *is_correct)
    }

    pub(crate) fn earns_point(&self) -> bool {
        self.kind.is_graded() && self.is_correct()
    }

    /// Adds the tries at the same goal from a later file, which usually begins with the same ones.
    fn add_tries(&mut self, later: &Response) {
        let shared = self.tries.iter().zip(&later.tries).take_while(|(own, other)| own == other).count();
        self.tries.extend_from_slice(&later.tries[shared..]);
        for mistake in &later.mistakes {
            if self.mistakes.is_empty() || self.has_rounds && !self.mistakes.contains(mistake) {
                self.mistakes.push(mistake.clone());
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LabScore {
    pub title: String,
    pub responses: Vec<Response>,
    /// The closing question without an answer, so that it can be listed even if no student reached it.
    pub closing: Option<Response>,
    /// The result of each board and set of rounds, in words.
    #[serde(skip)]
    pub goals: Vec<String>,
    pub possible: usize,
    pub is_finished: bool,
}

impl LabScore {
    pub(crate) fn of(lab: &Replayed, version: u64) -> LabScore {
        let best = |step: &str| lab.best.iter().find(|(solution, _)| solution.step == step);
        let mut responses = challenges(
            lab.lab.challenge_steps().map(|step| (step, best(step).map(|(_, grade)| grade.is_met))),
        );
        let mut goals = Vec::new();
        for goal in graded_goals(lab, version) {
            let text = goal.name.clone();
            let is_met = goal.is_tried.then_some(goal.met_in.is_some());
            goals.push(format!(
                "{text}: {}",
                is_met.map_or("not tried", |met| if met { "met" } else { "not met" })
            ));
            responses.push(Response {
                mistakes: goal.mistakes.iter().map(ToString::to_string).collect(),
                tries: goal.tries(),
                has_rounds: goal.has_rounds,
                is_lost: goal.is_lost(),
                ..Response::for_goal(goal.step, text, is_met)
            });
        }
        let possible =
            responses.len() + usize::from(lab.lab.has_closing_question() && grades_first_tries(version));
        let is_complete = |attempt: &Transcript| {
            // Where finishing earns the point, it takes an answer to every question.
            let mut required =
                attempt.questions.iter().filter(|question| question.is_closing || possible == 0);
            // A graded goal may have been met in another attempt.
            let has_skipped = attempt.skips_goal && goals.is_empty();
            attempt.is_finished && !has_skipped && required.all(|question| question.chosen.is_some())
        };
        let is_finished = responses.iter().all(|goal| goal.earns_point() || goal.is_lost)
            && lab.attempts.iter().any(is_complete);
        responses
            .extend(lab.first_answers().iter().map(|question| Response::for_question(question, version)));
        if possible == 0 {
            let result = (!lab.attempts.is_empty()).then_some(is_finished);
            responses.push(Response::for_goal("", "Finish the lab".to_owned(), result));
        }
        let closing = lab.lab.closing_question().map(|question| Response::for_question(&question, version));
        LabScore {
            title: lab.title.clone(),
            responses,
            closing,
            goals,
            possible: possible.max(1),
            is_finished,
        }
    }

    pub(crate) fn of_version_1(lab: &Replayed, grades: &mut Grades) -> LabScore {
        let scripts = lab.scripts().into_iter();
        let mut responses =
            challenges(scripts.map(|(step, task)| (step, task.map(|task| grades.of(&lab.lab, task).is_met))));
        let possible = responses.len() + lab.score().1;
        responses.extend(lab.first_answers().iter().map(|question| Response::for_question(question, 1)));
        LabScore {
            title: lab.title.clone(),
            responses,
            closing: None,
            goals: Vec::new(),
            possible,
            is_finished: lab.is_finished(),
        }
    }

    /// The score of a student who hasn't opened this lab.
    pub(crate) fn untried(&self) -> LabScore {
        LabScore { responses: Vec::new(), goals: Vec::new(), is_finished: false, ..self.clone() }
    }

    pub(crate) fn points(&self) -> usize {
        self.responses.iter().filter(|response| response.earns_point()).count().min(self.possible)
    }

    /// Adds the same student's work from a later file.
    pub(crate) fn merge(&mut self, later: &LabScore) {
        for response in &later.responses {
            match self.responses.iter_mut().find(|own| own.is_to_same(response)) {
                None => self.responses.push(response.clone()),
                Some(own) if own.kind == Kind::Goal && !own.earns_point() && !own.is_lost => {
                    own.is_lost = response.is_lost;
                    own.chosen = response.chosen.or(own.chosen);
                    own.add_tries(response);
                }
                Some(_) => {}
            }
        }
        self.is_finished |= later.is_finished;
    }

    pub(crate) const fn progress(&self, attempts: usize) -> &'static str {
        match (self.is_finished, attempts) {
            (true, _) => "finished",
            (false, 0) => "not started",
            (false, _) => "started",
        }
    }

    /// Tells the student where points were lost.
    fn remark(&self, phrases: &Phrases) -> String {
        let missed = self.responses.iter().filter(|response| !response.earns_point());
        let remarks = missed.filter_map(|response| {
            let phrase = match (response.kind, response.chosen) {
                (Kind::Question, None) => Phrase::QuestionSkipped,
                (Kind::Question, Some(_)) => Phrase::QuestionMissed,
                (Kind::Goal, _) if response.is_lost => Phrase::RoundsMissed,
                (Kind::Goal, _) if !response.step.is_empty() => Phrase::GoalOpen,
                _ => return None,
            };
            Some(phrases.get(phrase).replace("{goal}", &response.text))
        });
        remarks.collect::<Vec<_>>().join(" ")
    }
}

fn graded_goals(lab: &Replayed, version: u64) -> Vec<GoalResult<'_>> {
    let rule = if grades_first_tries(version) { RoundRule::FirstTries } else { RoundRule::Streak };
    if version > 2 { lab.lab.goal_results(&lab.attempts, rule) } else { Vec::new() }
}

fn challenges<'a>(results: impl Iterator<Item = (&'a str, Option<bool>)>) -> Vec<Response> {
    results
        .zip(1..)
        .map(|((step, is_met), number)| Response::for_goal(step, format!("Challenge {number}"), is_met))
        .collect()
}

/// What a student sees of one lab before submitting, by the rules of version 2 or later.
#[derive(Debug, Serialize)]
pub struct Standing {
    pub points: usize,
    pub possible: usize,
    pub is_finished: bool,
    pub remark: String,
    /// For each attempt, whether it reached the last step.
    pub ended: Vec<bool>,
    /// For each attempt, how many of its moves can be replayed. The others don't count.
    pub valid_moves: Vec<usize>,
    /// The indexes of the attempts that decided a goal's point.
    pub winners: Vec<usize>,
    /// The steps that are worth a point.
    pub graded: Vec<GradedStep>,
    /// The best script for each challenge.
    pub scripts: Vec<Solution>,
}

#[derive(Debug, Serialize)]
pub struct GradedStep {
    step: String,
    /// The key of the phrase that says how it is graded.
    phrase: &'static str,
    /// These two count its graded rounds, if it has any.
    won: usize,
    missed: usize,
}

impl Replays {
    /// # Errors
    /// When the lab is invalid.
    pub fn standing(&mut self, mut work: Work, version: u64) -> Result<Standing, String> {
        let lab = self
            .salvage(&mut work)
            .map_err(|problem| format!("The work can't be scored because {problem}."))?;
        let score = LabScore::of(&lab, version);
        let goals = score
            .responses
            .iter()
            .filter(|response| response.kind == Kind::Goal && !response.step.is_empty());
        let question = lab
            .lab
            .graded_steps()
            .last()
            .filter(|_| lab.lab.has_closing_question() && grades_first_tries(version));
        let results = graded_goals(&lab, version);
        let goals = goals.map(|goal| {
            let rounds = results.iter().find(|result| result.step == goal.step && result.has_rounds);
            let phrase = match rounds {
                _ if goal.earns_point() => Phrase::PointEarned,
                Some(_) if goal.is_lost => Phrase::RoundsOver,
                Some(_) if grades_first_tries(version) => Phrase::GradedRounds,
                Some(rounds) if rounds.has_sets => Phrase::GradedSets,
                Some(_) => Phrase::GradedStreak,
                None => Phrase::GradedGoal,
            };
            (goal.step.as_str(), phrase, rounds.map_or([0, 0], GoalResult::tally))
        });
        let graded = goals
            .chain(question.map(|step| (step, Phrase::GradedQuestion, [0, 0])))
            .map(|(step, phrase, [won, missed])| GradedStep {
                step: step.to_owned(),
                phrase: phrase.key(),
                won,
                missed,
            })
            .collect();
        Ok(Standing {
            points: score.points(),
            possible: score.possible,
            is_finished: score.is_finished,
            remark: match score.remark(&lab.lab.phrases) {
                _ if lab.attempts.is_empty() => String::new(),
                remark
                    if remark.is_empty()
                        && !score.is_finished
                        && lab.attempts.iter().any(|attempt| attempt.is_finished) =>
                {
                    lab.lab.phrases.get(Phrase::StepSkipped).to_owned()
                }
                remark => remark,
            },
            ended: lab.attempts.iter().map(|attempt| attempt.is_finished).collect(),
            valid_moves: work.attempts.iter().map(Vec::len).collect(),
            winners: results.iter().flat_map(GoalResult::deciding_attempts).collect(),
            graded,
            scripts: lab.best.into_iter().map(|(solution, _)| solution).collect(),
        })
    }
}
