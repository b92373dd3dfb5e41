//! Plays a lab file without the page, and measures its metrics across seeds.

use std::path::PathBuf;
use std::sync::Arc;

use clap::Args;
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_lessons::lab::{
    BoardContent, BoardView, Control, Lab, LabView, Player, Stage, SweepRuns, Variable,
};

use crate::exit::Exit;
use crate::failure::Failure;
use crate::show;

/// A lab that takes more steps than this is assumed to be looping.
const MOST_STEPS: usize = 200;

#[derive(Args, Debug)]
#[command(next_help_heading = "Lab files")]
pub(crate) struct LessonArgs {
    /// Choose the answer or button with this label when it appears (can be repeated, in order)
    ///
    /// By default, the command advances the simulation if it can, and otherwise presses the last button.
    #[arg(long, value_name = "LABEL", requires = "files")]
    press: Vec<String>,
    /// Answer the next challenge with this scheduler script, and print its score (can be repeated, in order)
    #[arg(long, value_name = "FILE", requires = "files", conflicts_with = "measure")]
    script: Vec<PathBuf>,
    /// Instead of listing the steps, print a metric's distribution at the start of a step (can be repeated)
    #[arg(long, value_name = "STEP:METRIC", value_parser = measure, requires = "files")]
    measure: Vec<Measure>,
    /// Number of seeds for --measure, starting at 0
    #[arg(long, value_name = "N", default_value_t = 20, requires = "measure", value_parser = clap::value_parser!(u64).range(1..=10_000))]
    seeds: u64,
}

#[derive(Clone, Debug)]
struct Measure {
    words: String,
    step: String,
    variable: Variable,
}

fn measure(words: &str) -> Result<Measure, String> {
    let (step, variable) =
        words.split_once(':').ok_or("expected a step ID and a metric, such as see:mean_wait")?;
    Ok(Measure { words: words.to_owned(), step: step.to_owned(), variable: Variable::parse(variable)? })
}

impl LessonArgs {
    pub(crate) fn is_asked_for(&self) -> bool {
        !self.press.is_empty() || !self.script.is_empty() || !self.measure.is_empty()
    }
}

pub(crate) fn run(args: &LessonArgs, file: &str, text: &str) -> Result<Exit, Failure> {
    let refused = |problem| Failure::in_file(file, problem);
    let lab = Arc::new(Lab::read(text).map_err(refused)?);
    if !args.measure.is_empty() {
        show::result(&spreads(&lab, args).map_err(refused)?)?;
        return Ok(Exit::Ok);
    }
    let (mut lines, mut scripts) = (Vec::new(), Vec::new());
    for path in &args.script {
        scripts.push(Arc::from(crate::open::text_of(path)?));
    }
    let played = play(&lab, None, &args.press, &scripts, &mut |_, view| {
        describe(&lab, view, &mut lines);
        true
    });
    // Print the steps even on an error, since they help locate it.
    show::result(&lines.join("\n"))?;
    played.map(|()| Exit::Ok).map_err(refused)
}

/// Plays a lab, calling `goes_on` at each step until it returns false or the lab ends.
fn play(
    lab: &Arc<Lab>,
    seed: Option<u64>,
    presses: &[String],
    scripts: &[Arc<str>],
    goes_on: &mut dyn FnMut(&Player, &LabView) -> bool,
) -> Result<(), String> {
    let mut player = Player::new(Arc::clone(lab), seed)?;
    let (mut presses, mut scripts) = (presses.iter().peekable(), scripts.iter());
    let mut runs = SweepRuns::default();
    for _ in 0..MOST_STEPS {
        while !player.prepare()? {}
        let mut view = player.view();
        if let Some(script) = view.task.as_ref().and_then(|_| scripts.next()) {
            player.press(&LabIntent::Script(Arc::clone(script)))?;
            view = player.view();
        }
        // The next --press may be meant for a later try.
        if view.experiment.as_ref().is_some_and(|experiment| experiment.stage != Stage::Setup) {
            view.settings.clear();
        }
        // Only a listing of the steps shows the sweep, and measuring over seeds doesn't need it.
        while seed.is_none() && !player.advance_sweep(&mut runs)? {}
        view.sweep = player.sweep_view(&runs);
        if !goes_on(&player, &view) {
            return Ok(());
        }
        if view.is_last && scripts.len() > 0 {
            return Err(
                "there are more scripts than challenges; pass one --script for each challenge".to_owned()
            );
        }
        if view.is_last {
            return presses.next().map_or(Ok(()), |words| {
                Err(format!("the button \"{words}\" never appeared; pass button labels to --press in the order they appear"))
            });
        }
        let named = controls(&view)
            .find(|(words, _)| presses.next_if(|press| is_same_label(press, words)).is_some())
            .map(|(_, control)| control);
        match named.or(view.buttons.iter().rfind(|button| button.leads_on && view.progress.is_none())) {
            Some(Control { intent: Intent::Lab(intent), .. }) => player.press(intent)?,
            _ => player.press(&LabIntent::Next)?,
        }
    }
    Err(format!("the lab did not finish within {MOST_STEPS} steps; use --press to choose a path that ends"))
}

/// Ignores case and a final period, so that commands keep working when a label's punctuation changes.
fn is_same_label(one: &str, other: &str) -> bool {
    one.trim_end_matches('.').eq_ignore_ascii_case(other.trim_end_matches('.'))
}

fn controls(view: &LabView) -> impl Iterator<Item = (String, &Control)> {
    let options = view.settings.iter().flat_map(|(label, options)| {
        options.iter().map(move |option| (format!("{label}: {}", option.text), option))
    });
    options.chain(view.answers.iter().chain(&view.buttons).map(|control| (control.text.clone(), control)))
}

fn describe(lab: &Lab, view: &LabView, lines: &mut Vec<String>) {
    let mut view = view.clone();
    lines.push(format!("{}: {}", view.step, view.text));
    let mut add = |line: String| lines.extend((!line.is_empty()).then(|| format!("    {line}")));
    add(view.columns.join(" | "));
    view.rows.iter().for_each(|row| add(row.join(" | ")));
    view.goals
        .iter()
        .for_each(|(goal, is_met)| add(format!("{}: {goal}", if *is_met { "met" } else { "not met" })));
    for gauge in view.experiment.iter().flat_map(|one| &one.results) {
        let verdict = gauge.is_met.map_or("", |is_met| if is_met { "met: " } else { "not met: " });
        let separator = if gauge.value.is_empty() { "" } else { " | " };
        add(format!("{verdict}{}{separator}{}", gauge.label, gauge.value));
    }
    if let Some(sweep) = &view.sweep {
        add(format!("{} | {}", sweep.label, sweep.axis));
        for (index, point) in sweep.points.iter().enumerate() {
            let Some(result) = &point.result else { continue };
            let best = if sweep.best == Some(index) { " (best)" } else { "" };
            add(format!("{}{best} | {} | {}", point.label, sweep.summary(result), result.text));
        }
        sweep.answer.iter().cloned().for_each(&mut add);
    }
    if let Some(BoardView { content: BoardContent::Schedule(schedule), .. }) = &view.board {
        for chart in &schedule.charts {
            add(format!("{} | mean wait {} min | delay {} min", chart.name, chart.mean_wait, chart.delay));
        }
    }
    if let Some(task) = &view.task {
        let (grade, whose) =
            (task.grade(lab), if task.is_own { "your script" } else { "the starting script" });
        grade.notes.iter().for_each(|note| show::say(note));
        add(format!("{} by {whose}: {}", grade.verdict(), grade.text));
        task.challenge.hints.iter().filter(|_| !grade.is_met).for_each(|hint| add(format!("hint: {hint}")));
        if grade.is_met {
            view.meet_challenge();
        }
    }
    view.reply.iter().for_each(|(answer, reply)| add(format!("\"{answer}\" {reply}")));
    add(controls(&view).map(|(words, _)| format!("[{words}]")).collect::<Vec<_>>().join(" "));
}

/// Summarizes each measure across seeds, one per line. Only the first visit to a step counts.
fn spreads(lab: &Arc<Lab>, args: &LessonArgs) -> Result<String, String> {
    let mut values = vec![Vec::new(); args.measure.len()];
    for (round, seed) in (0..args.seeds).enumerate() {
        let mut note = |player: &Player, view: &LabView| {
            for (measure, values) in args.measure.iter().zip(&mut values) {
                if measure.step == view.step && values.len() == round {
                    values.extend(player.variable(&measure.variable));
                }
            }
            values.iter().any(|values| values.len() == round)
        };
        play(lab, Some(seed), &args.press, &[], &mut note)
            .map_err(|problem| format!("seed {seed}: {problem}"))?;
        if let Some((measure, _)) = args.measure.iter().zip(&values).find(|(_, values)| values.len() == round)
        {
            let steps = lab.step_ids().join(", ");
            return Err(format!(
                "seed {seed}: {} has no value; use --press to reach its step, or choose one of {steps}",
                measure.words
            ));
        }
    }
    let line = |(measure, mut values): (&Measure, Vec<u64>)| {
        values.sort_unstable();
        // Percentiles use the nearest-rank method.
        let [least, low, median, high, most] = [0, 5, 50, 95, 100].map(|percent: usize| {
            measure.variable.unit.words(values[(percent * values.len()).div_ceil(100).max(1) - 1])
        });
        format!(
            "{}: median {median}, middle 90% {low} to {high}, all {} seeds {least} to {most}",
            measure.words, args.seeds
        )
    };
    Ok(args.measure.iter().zip(values).map(line).collect::<Vec<_>>().join("\n"))
}
