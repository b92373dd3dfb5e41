//! The part of the scene that comes from whole replays: the leading number and the strip.

mod bars;
mod strip;

use std::sync::Arc;

use switchyard_actions::baseline::visitor_acts;
use switchyard_controls::findings::{Findings, Group, Question, Row, Verdict, Waits};
use switchyard_controls::intent::{CompareIntent, Intent};
use switchyard_controls::scenes::side_by_side::{Pair, SideName};
use switchyard_drawing::Color;

pub(super) use self::bars::durations;
use self::bars::{MeanWaits, duration};
use self::strip::ResultStrip;
use super::{Answer, Surveys};
use crate::captions::{LabLink, Offer, Tone};
use crate::cost::Cost;
use crate::scenes::{Lead, LeadOfPair, Run, SceneView, Strip, StripChart};

const BACKFILL: LabLink =
    LabLink { name: "backfill", title: "Backfill", question: "Which jobs can skip ahead?" };
const LIMITS: LabLink =
    LabLink { name: "time-limits", title: "Time limits", question: "What do time limits change?" };
const WEIGHTS: LabLink =
    LabLink { name: "fair-share", title: "Fair share", question: "Whose job goes first?" };
const GANGS: LabLink =
    LabLink { name: "gangs", title: "Gangs and fragmentation", question: "Why start all pods at once?" };
const ON_KTH: &str = "It depends on the jobs. On a real trace (KTH), exact limits make waits shorter.";

/// What the workers have found out about a pair so far.
pub(super) struct Results<'a> {
    pub(super) pair: &'a Pair,
    /// The answer that the strip is about.
    shown: Option<&'a Answer>,
    /// The row that compares the two sides, and the findings that it is part of.
    pub(super) playing: Option<(&'a Findings, &'a Row)>,
    /// Whether the visitor has caused faults, which the replays leave out.
    pub(super) has_actions: bool,
}

impl<'a> Results<'a> {
    pub(super) fn of(run: Run<'a>, pair: &'a Pair) -> Results<'a> {
        let answer = |question: Question| run.surveys?.answer(&question);
        let shown = answer(Surveys::shown(pair, run.source));
        let answers = [shown, answer(Question::pair(&pair.sides))].into_iter().flatten().flatten();
        let rows =
            answers.filter_map(|findings| Some((&**findings, &findings.rows[findings.row_of(&pair.sides)?])));
        Results {
            pair,
            shown,
            playing: rows.min_by_key(|(findings, _)| !findings.is_done),
            has_actions: !visitor_acts(run.world(), &run.source.scenario).is_empty(),
        }
    }

    /// The findings that the strip shows.
    pub(super) fn findings(&self) -> Option<&'a Findings> {
        self.shown?.as_deref().ok()
    }

    pub(super) fn add_to(&self, view: &mut SceneView, run: Run<'_>) {
        let Results { pair, shown, playing, has_actions } = *self;
        let (findings, names) = (self.findings(), pair.names(run.source));
        let mut lead = lead(pair, playing, &names, has_actions);
        let levers = findings.filter(|_| pair.shows_levers);
        lead.pair = Some(LeadOfPair {
            action: matches!(shown, Some(Err(_)))
                .then(|| Offer::new("Try again", Intent::Compare(CompareIntent::Retry))),
            sample: levers.map(Findings::sample),
            interval: playing.map(|(_, row)| row.interval.clone()).unwrap_or_default(),
        });
        if let Some(levers) = levers {
            lead.explanation += &format!("\n{}", levers.assumptions);
        }
        view.lead = Some(lead);

        let mut note = (pair.example.map_or("", |run| run.example.credit).to_owned(), Color::Muted);
        if let Some(findings) = findings.filter(|findings| !findings.fit.is_empty()) {
            let color = if findings.caution.is_empty() { Color::Muted } else { Color::Warning };
            note = (findings.fit.clone(), color);
        }
        if has_actions {
            note.0.insert_str(0, "These replays leave out your faults. ");
        }
        let height = if pair.shows_levers { 256.0 } else { 176.0 };
        let chart: Arc<dyn StripChart> =
            Arc::new(ResultStrip { answer: shown.cloned(), pair: pair.clone(), names, note });
        view.slide = findings.map(|_| Arc::clone(&chart));
        view.strip = Some(Strip { chart, height, period: None, steppers: Vec::new() });
    }
}

/// The number describes the workload that is playing. Beside the levers, it describes all workloads, as their bars do.
fn lead(pair: &Pair, playing: Option<(&Findings, &Row)>, names: &[SideName; 2], has_actions: bool) -> Lead {
    let label = match playing {
        _ if has_actions => "Mean wait, no faults",
        _ if !pair.shows_levers => "Mean wait, all jobs",
        Some((findings, _)) if findings.is_sliced => "Mean wait, all slices",
        _ => "Mean wait, all workloads",
    };
    let number = Cost {
        label,
        value: "…".to_owned(),
        unit: String::new(),
        detail: String::new(),
        about: "The second side's mean wait compared with the first side's, when all jobs are replayed to the end",
        tone: Tone::Plain,
    };
    let mut lead = Lead::new(number, BACKFILL);
    let Some((findings, row)) = playing else { return lead };
    let waits =
        if pair.shows_levers { row.total.as_ref() } else { row.workloads.get(pair.workload as usize) };
    let Some(waits) = waits else { return lead };
    let (value, unit, tone) = difference(waits, row.verdict);
    lead.number = Cost { value, unit: unit.to_owned(), tone, ..lead.number };
    lead.chart = Some(Arc::new(MeanWaits {
        names: names.each_ref().map(|name| name.short.clone()),
        secs: waits.secs,
    }));
    lead.lab = match row.group {
        Some(Group::Limits) => LIMITS,
        Some(Group::Weights) => WEIGHTS,
        Some(Group::Scheduler | Group::Scoring | Group::Preemption) => GANGS,
        Some(Group::Backfill) | None => BACKFILL,
    };
    let is_surprising =
        row.group == Some(Group::Limits) && row.verdict == Some(Verdict::Worse) && !findings.is_sliced;
    let detail =
        if pair.shows_levers && waits.is_comparable { by_size(waits) } else { waits.utilization_sentence() };
    lead.explanation =
        [&*findings.caution, &detail, if is_surprising { ON_KTH } else { &row.mismatch }].join("\n");
    // A phone has no room for the cautions themselves.
    if !findings.caution.is_empty() {
        lead.footnote = "A real cluster may behave differently.";
    }
    lead
}

/// The size, direction and tone of a difference. It is only colored if the other workloads agree with it.
fn difference(waits: &Waits, verdict: Option<Verdict>) -> (String, &'static str, Tone) {
    let [left, right] = waits.secs;
    let value = match waits.change() {
        _ if !waits.is_comparable => return ("No verdict".to_owned(), "", Tone::Plain),
        Some(change) if change.abs() < 0.005 => return ("Same".to_owned(), "", Tone::Plain),
        // Rounding to 100% would claim that no job waits.
        Some(..-0.99) if right > 0.0 => "99%".to_owned(),
        Some(change @ ..10.0) => format!("{:.0}%", 100.0 * change.abs()),
        _ => switchyard_format::rounded(right - left),
    };
    let (unit, tone) = match (right < left, verdict) {
        (true, Some(Verdict::Better)) => ("shorter", Tone::Good),
        (false, Some(Verdict::Worse)) => ("longer", Tone::Bad),
        (true, Some(Verdict::NoClearDifference)) => ("shorter, but unclear", Tone::Plain),
        (false, Some(Verdict::NoClearDifference)) => ("longer, but unclear", Tone::Plain),
        (true, _) => ("shorter", Tone::Plain),
        (false, _) => ("longer", Tone::Plain),
    };
    (value, unit, tone)
}

fn by_size(waits: &Waits) -> String {
    let sentences = waits.sizes.iter().map(|size| match size.secs[1] - size.secs[0] {
        -0.5..0.5 => format!("{} wait just as long.", size.name),
        less @ ..0.0 => format!("{} wait {} less.", size.name, duration(-less, -less, 0)),
        more => format!("{} wait {} longer.", size.name, duration(more, more, 0)),
    });
    sentences.collect::<Vec<_>>().join(" ")
}
