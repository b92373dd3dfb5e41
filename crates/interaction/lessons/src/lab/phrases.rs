//! The words that the page adds to labs and assignments. A lab can replace them, so that it can be written in any language.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Deserialize;

macro_rules! phrases {
    ($($name:ident: $key:literal, $english:literal;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Phrase { $($name),* }

        /// Each phrase, its key in a lab file, and its English.
        pub const PHRASES: &[(Phrase, &str, &str)] = &[$((Phrase::$name, $key, $english)),*];
    };
}

phrases! {
    Next: "next", "Next";
    Back: "back", "Back";
    Continue: "continue", "Continue";
    Play: "play", "Play";
    Pause: "pause", "Pause";
    SkipAhead: "skip_ahead", "Skip ahead";
    SkipQuestion: "skip_question", "Skip the question";
    SkipChallenge: "skip_challenge", "Skip the challenge";
    TestYourself: "test_yourself", "Test yourself";
    YourAnswer: "your_answer", "Your answer";
    CorrectAnswer: "correct_answer", "Correct answer";
    ShowAnswer: "show_answer", "Show the answer";
    Tried: "tried", "tried";
    Undo: "undo", "Undo";
    CheckAnswer: "check_answer", "Check my answer";
    StartOver: "start_over", "Start over";
    FurtherReading: "further_reading", "Further reading";
    Measured: "measured", "Measured";
    ShowCommand: "show_command", "Show the command";
    LeftLab: "left_lab", "You have left the lab's scenario. Feel free to explore.";
    ReturnToLab: "return_to_lab", "Return to the lab";
    AllLabs: "all_labs", "All labs";
    Exit: "exit", "Exit lab";
    GoalMet: "goal_met", "Goal met.";
    StartClock: "start_clock", "Start the clock";
    RunIt: "run_it", "Run it";
    NextRound: "next_round", "Next round";
    NewNumbers: "new_numbers", "Practice on new numbers";
    NextProblem: "next_problem", "Next problem";
    StartRounds: "start_rounds", "Start the rounds";
    SkipPractice: "skip_practice", "Skip the practice";

    // The rest are for an assignment's bar and dialogs. `web/shell/classroom/` looks them up by key.
    LabsFinished: "labs_finished", "{count} of {total} finished";
    GradedQuestion: "graded_question", "Graded: first answer counts.";
    GradedGoal: "graded_goal", "Graded: best try counts.";
    GradedRounds: "graded_rounds", "Graded: first try at each round ({won} won, {missed} missed).";
    RoundsOver: "rounds_over", "Your graded rounds are over. You can keep practicing.";
    GradedStreak: "graded_streak", "Graded: 4 wins in a row, at any time.";
    GradedSets: "graded_sets", "Graded: 4 wins in a row, not 2 of 3. Your streak continues on new numbers.";
    BestTryRules: "best_try_rules", "Each goal is worth a point, and you can try as often as you like. A lab without goals earns a point when you finish it. Answer the questions too: a wrong answer costs nothing.";
    PointEarned: "point_earned", "You earned this point.";
    QuestionRules: "question_rules", "Predictions aren’t graded. Your first answer to each closing question counts.";
    GoalRules: "goal_rules", "Each goal is also worth a point. Your best try counts, except that each round is graded on your first try.";
    Points: "points", "{points} of {possible}";
    YourScore: "your_score", "Your score: {points} of {possible}";
    GoalOpen: "goal_open", "Not met yet: {goal}.";
    RoundsMissed: "rounds_missed", "You needed to win two of the three graded rounds.";
    QuestionMissed: "question_missed", "Your first answer to the closing question was incorrect.";
    QuestionSkipped: "question_skipped", "You skipped the closing question the first time.";
    StepSkipped: "step_skipped", "You skipped a challenge or a question.";
    LastWorked: "last_worked", "Last worked {date}";
    ContinueAs: "continue_as", "Continue as {name}";
    Unfinished: "unfinished", "You haven’t finished: {labs}.";
    SendFile: "send_file", "Send the downloaded file to your teacher without changing it. If no file was saved, use Show as text.";
    DownloadBlocked: "download_blocked", "If a file was downloaded, send it to your teacher. If not, this course page blocks downloads, so use this text instead.";
    SendText: "send_text", "Paste the whole text into your course site’s text box or an email.";
    Cancel: "cancel", "Cancel";
    Copied: "copied", "Copied.";
    NameNeeded: "name_needed", "Enter your name and your student ID.";
    ShowAssignment: "show_assignment", "Show assignment";
    ChooseNextLab: "choose_next_lab", "Choose the next lab";
    SubmitWork: "submit_work", "Submit work";
    CloseAssignment: "close_assignment", "Close assignment";
    NotSaved: "not_saved", "Not saved";
    Start: "start", "Start";
    TryAgain: "try_again", "Try again";
    Started: "started", "Started";
    Finished: "finished", "Finished";
    NotFinished: "not_finished", "Not finished";
    YourName: "your_name", "Your name";
    StudentId: "student_id", "Student ID";
    AddPartner: "add_partner", "Add a partner";
    PartnerName: "partner_name", "Partner’s name";
    PartnerId: "partner_id", "Partner’s ID";
    FixTypo: "fix_typo", "Fix a typo";
    DownloadSubmission: "download_submission", "Download submission";
    CopyAsText: "copy_as_text", "Show as text";
    Replaying: "replaying", "Replaying your attempts…";
    SubmitTitle: "submit_title", "Submit your work";
    Submission: "submission", "Submission";
    CopyText: "copy_text", "Copy text";
    SavedHere: "saved_here", "Your work is saved in this browser, which may clear it. To be safe, download your submission when you stop, and resume from it later.";
    StorageBlocked: "storage_blocked", "Your work can’t be saved here, because storage is blocked. Before you close or reload this page, click Link to my work.";
    FrameWarning: "frame_warning", "Safari and all iPhone and iPad browsers erase the work in this frame when you quit them. Use a separate tab, or download a backup when you stop.";
    SeparateTab: "separate_tab", "Use a separate tab";
    DownloadBackup: "download_backup", "Download a backup";
    WorkLink: "work_link", "Link to my work";
    WorkLinkHelp: "work_link_help", "This link opens the assignment with your work so far, in any browser. It contains your answers, so don’t share it.";
    Link: "link", "Link";
    CopyLink: "copy_link", "Copy link";
    NewTab: "new_tab", "Open in a new tab";
    ResumeFromFile: "resume_from_file", "Resume from a file";
    ResumeTitle: "resume_title", "Resume your work";
    ResumeHelp: "resume_help", "Choose or drop the submission that you downloaded earlier. It is added to the work that you have here.";
    ChooseFile: "choose_file", "Choose file";
    PasteText: "paste_text", "Or paste its text";
    UseText: "use_text", "Use pasted text";
    Reading: "reading", "Reading your submission…";
    Resumed: "resumed", "Your earlier work was added.";
    EraseWork: "erase_work", "Erase my work";
    EraseTitle: "erase_title", "Erase your work?";
    EraseHelp: "erase_help", "This removes your name, your ID and your progress in this assignment. Scripts stay in the editor’s list of attempts.";
    Erase: "erase", "Erase";
    SwitchStudent: "switch_student", "Switch student";
    ChooseStudent: "choose_student", "Choose student";
    StudentTitle: "student_title", "Who is working?";
    StudentHelp: "student_help", "This browser keeps each student’s work separately.";
    NoName: "no_name", "No name yet";
    NewStudent: "new_student", "Start as someone else";
    OtherStudent: "other_student", "That attempt belongs to another student. Start your own from Show assignment.";
    NotCounted: "not_counted", "This run doesn’t count. To get credit, start the lab from your assignment.";
    DamagedAttempt: "damaged_attempt", "Part of an attempt can’t be replayed, and is left out. The rest of your work counts.";
    AnswersTitle: "answers_title", "Are these your answers?";
    AnswersHelp: "answers_help", "This link leads to the end of a lab. If you add its answers to your work, they will be graded as yours.";
    AddAnswers: "add_answers", "Add to my work";
}

impl Phrase {
    pub(super) fn with_key(key: &str) -> Option<Phrase> {
        PHRASES.iter().find(|row| row.1 == key).map(|row| row.0)
    }

    pub const fn key(self) -> &'static str {
        PHRASES[self as usize].1
    }

    pub const fn is_for_assignments(self) -> bool {
        self as usize >= Phrase::LabsFinished as usize
    }

    /// Whether only assignments before version 4 show it.
    pub const fn is_retired(self) -> bool {
        matches!(
            self,
            Self::GradedQuestion
                | Self::GradedRounds
                | Self::RoundsOver
                | Self::QuestionRules
                | Self::GoalRules
                | Self::RoundsMissed
                | Self::QuestionMissed
                | Self::QuestionSkipped
        )
    }

    pub const fn english(self) -> &'static str {
        PHRASES[self as usize].2
    }
}

const MOST_CHARACTERS: usize = 300;

/// A language tag, such as `pt-BR`. Only its form is checked.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline, with = "String", extend("examples" = ["de"])))]
#[serde(try_from = "String")]
pub struct Language(Arc<str>);

impl TryFrom<String> for Language {
    type Error = String;

    fn try_from(tag: String) -> Result<Self, String> {
        let mut parts = tag.split('-');
        let is_language =
            |part: &str| (2..=3).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphabetic());
        let is_subtag = |part: &str| {
            (1..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
        };
        if parts.next().is_some_and(is_language) && parts.all(is_subtag) {
            Ok(Language(tag.into()))
        } else {
            Err(format!("the language must be a tag such as \"de\" or \"zh-Hans\", not \"{tag}\""))
        }
    }
}

impl Language {
    pub fn tag(&self) -> &str {
        &self.0
    }
}

/// Pairs of a phrase and its replacement.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(
    feature = "schemars",
    derive(schemars::JsonSchema),
    schemars(inline, with = "BTreeMap<String, String>")
)]
#[serde(try_from = "BTreeMap<String, String>")]
pub struct Phrases(Arc<[(Phrase, String)]>);

impl TryFrom<BTreeMap<String, String>> for Phrases {
    type Error = String;

    fn try_from(written: BTreeMap<String, String>) -> Result<Self, String> {
        let check = |(key, text): (String, String)| {
            let Some(phrase) = Phrase::with_key(&key) else {
                return Err(format!(
                    "unknown phrase \"{key}\"; to see the keys, choose Translate in the lab editor"
                ));
            };
            if text.trim().is_empty() || text.chars().count() > MOST_CHARACTERS {
                return Err(format!("the phrase \"{key}\" must have 1 to {MOST_CHARACTERS} characters"));
            }
            let mut values =
                phrase.english().split_inclusive('}').filter_map(|part| part.get(part.find('{')?..));
            if let Some(missing) = values.find(|value| !text.contains(value)) {
                return Err(format!("the phrase \"{key}\" must contain {missing}"));
            }
            Ok((phrase, text))
        };
        written.into_iter().map(check).collect::<Result<_, _>>().map(Phrases)
    }
}

impl Phrases {
    fn replacement(&self, phrase: Phrase) -> Option<&str> {
        self.0.iter().find(|(known, _)| *known == phrase).map(|(_, own)| own.as_str())
    }

    /// The phrase in the lab's language.
    pub fn get(&self, phrase: Phrase) -> &str {
        self.replacement(phrase).unwrap_or(phrase.english())
    }

    /// A control's text in the lab's language.
    pub fn label<'a>(&'a self, control: &'a super::Control) -> &'a str {
        control.phrase.and_then(|phrase| self.replacement(phrase)).unwrap_or(&control.text)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
