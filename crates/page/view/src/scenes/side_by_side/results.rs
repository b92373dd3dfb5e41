//! The part of the scene that comes from whole replays: the leading number and the list of changes.

mod bars;
mod list;

use std::sync::Arc;

use switchyard_actions::baseline::visitor_acts;
use switchyard_controls::findings::{Findings, Row, Verdict, Waits};
use switchyard_controls::intent::{CompareIntent, Intent};
use switchyard_controls::scenes::side_by_side::{Kind, Pair, Proposal, SideName};
use switchyard_drawing::Color;

use self::bars::MeanWaits;
pub(super) use self::bars::durations;
pub use self::list::LIST_TITLE;
use self::list::ListStrip;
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
const DEPENDS_ON_JOBS: &str = "It depends on the jobs. With other jobs, exact limits can shorten the waits.";

/// What the workers have found out about a pair so far.
pub(super) struct Results<'a> {
    pub(super) pair: &'a Pair,
    has_failed: bool,
    /// The row that compares the two sides, and the findings that it is part of.
    pub(super) playing: Option<(&'a Findings, &'a Row)>,
    /// Whether the visitor has caused faults, which the replays leave out.
    pub(super) has_actions: bool,
}

impl<'a> Results<'a> {
    pub(super) fn of(run: Run<'a>, pair: &'a Pair) -> Results<'a> {
        let playing = run.surveys.and_then(|surveys| surveys.playing(pair));
        Results {
            pair,
            has_failed: matches!(playing, Some(Err(_))),
            playing: playing.and_then(Result::ok),
            has_actions: !visitor_acts(run.world(), &run.source.scenario).is_empty(),
        }
    }

    pub(super) fn add_to(&self, view: &mut SceneView, run: Run<'_>) {
        let Results { pair, has_failed, playing, has_actions } = *self;
        let mut lead = lead(pair, playing, &pair.names(run.source), has_actions);
        lead.pair = Some(LeadOfPair {
            action: has_failed.then(|| Offer::new("Try again", Intent::Compare(CompareIntent::Retry))),
            interval: playing.map(|(_, row)| row.interval.clone()).unwrap_or_default(),
        });
        view.lead = Some(lead);

        let findings = playing.map(|(findings, _)| findings);
        let mut note = (pair.example.map_or("", |run| run.example.credit).to_owned(), Color::Muted);
        if let Some(findings) = findings.filter(|findings| !findings.fit.is_empty()) {
            let color = if findings.caution.is_empty() { Color::Muted } else { Color::Warning };
            note = (findings.fit.clone(), color);
        }
        if has_actions {
            note.0.insert_str(0, "These replays leave out your faults. ");
        }
        let chart: Arc<dyn StripChart> = Arc::new(ListStrip::of(run, pair, note));
        view.slide = findings.map(|_| Arc::clone(&chart));
        view.strip = Some(Strip { chart, height: 256.0, period: None, steppers: Vec::new() });
    }
}

/// The number describes the workload that is playing.
fn lead(pair: &Pair, playing: Option<(&Findings, &Row)>, names: &[SideName; 2], has_actions: bool) -> Lead {
    let number = Cost {
        label: if has_actions { "Mean wait, no faults" } else { "Mean wait, all jobs" },
        value: "…".to_owned(),
        unit: String::new(),
        detail: String::new(),
        about: "The second side's mean wait compared with the first side's, when all jobs are replayed to the end",
        tone: Tone::Plain,
    };
    let mut lead = Lead::new(number, BACKFILL);
    let Some((findings, row)) = playing else { return lead };
    let Some(waits) = row.workloads.get(pair.workload as usize) else { return lead };
    let (value, unit, tone) = difference(waits, row.verdict);
    lead.number = Cost { value, unit: unit.to_owned(), tone, ..lead.number };
    lead.chart = Some(Arc::new(MeanWaits {
        names: names.each_ref().map(|name| name.short.clone()),
        secs: waits.secs,
    }));
    let proposal = Proposal::between(&pair.sides[0], &pair.sides[1]);
    let is_about_limits = proposal.is_some_and(|proposal| proposal.kind() == Kind::Users);
    lead.lab = match proposal {
        _ if is_about_limits => LIMITS,
        Some(Proposal::Setting(..)) if !pair.differs_only_in_backfill() => WEIGHTS,
        Some(Proposal::Scheduler(..)) => GANGS,
        _ => BACKFILL,
    };
    let is_surprising = is_about_limits && row.verdict == Some(Verdict::Worse) && !findings.is_sliced;
    let detail = waits.utilization_sentence();
    lead.explanation =
        [&*findings.caution, &detail, if is_surprising { DEPENDS_ON_JOBS } else { &row.mismatch }].join("\n");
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
