//! What limits an answer: the sentences that must follow its headline, and the period and load that it holds for.

use switchyard_format::counted;
use switchyard_runs::cluster::Jobs;
use switchyard_runs::load::{OVERHEADS, OVERLOAD};

use super::Study;
use super::answer::{Answer, mean};
use super::measure::price_of;
use super::words::{amount, rounded};
use crate::metric::Metric;
use crate::trial::Trial;

/// How many of the runs were given up on.
pub(super) fn stopped(runs: &[Trial]) -> usize {
    runs.iter().filter(|run| run.is_given_up()).count()
}

/// The mean on each side of the one of [the loads](crate::trial::Context::load) that `pick` chooses.
fn load(sides: [&[Trial]; 2], pick: fn([f64; 2]) -> f64) -> Option<[f64; 2]> {
    let is_known = sides.into_iter().flatten().all(|run| run.context.load.is_some());
    is_known.then(|| sides.map(|runs| mean(runs, |run| pick(run.context.load.unwrap_or_default()))))
}

fn percent(share: f64) -> String {
    format!("{}%", amount((share * 100.0).round()))
}

/// `2 days`, or `2 days before the change and 3 days after`.
fn both([before, after]: [String; 2]) -> String {
    if before == after { before } else { format!("{before} before the change and {after} after") }
}

/// A phrase that says whether something holds before the change, after it, or both.
const fn when(sides: [bool; 2]) -> Option<&'static str> {
    match sides {
        [true, true] => Some("Before and after the change"),
        [true, false] => Some("Before the change"),
        [false, true] => Some("After the change"),
        [false, false] => None,
    }
}

impl Answer {
    /// An answer without a headline, which says what the runs covered and how far they can be trusted.
    pub(super) fn about(study: &Study, runs: [&[Trial]; 2]) -> Answer {
        let mut answer = Answer {
            period_s: runs.map(|runs| mean(runs, Trial::period_secs)),
            load: load(runs, |[offered, _]| offered),
            effective_load: load(runs, |[_, effective]| effective),
            down_share: runs.map(|runs| mean(runs, |run| run.value(Metric::Down))),
            price_usd: price_of(runs[0]),
            stopped_runs: runs.map(stopped),
            never_started: runs.map(|runs| runs.iter().map(Trial::unschedulable).max().unwrap_or(0)),
            ..Answer::default()
        };
        answer.method = answer.method_of(study, runs);
        answer.caveats = answer.caveats_of(runs);
        answer
    }

    /// Sets the headline, which always ends with the caveats.
    pub(super) fn with_headline(self, finding: String) -> Answer {
        Answer { headline: [&[finding][..], &self.caveats].concat().join(" "), ..self }
    }

    /// The headline without its caveats.
    pub fn finding(&self) -> &str {
        self.headline.strip_suffix(&self.caveats.join(" ")).unwrap_or(&self.headline).trim_end()
    }

    fn caveats_of(&self, runs: [&[Trial]; 2]) -> Vec<String> {
        let mut caveats = Vec::new();
        if let Some(when) = when(self.stopped_runs.map(|count| count > 0)) {
            let count: usize = self.stopped_runs.iter().sum();
            let all = runs[0].len() * self.stopped_runs.iter().filter(|count| **count > 0).count();
            let which = match count {
                _ if all == 1 => "the run was".to_owned(),
                1 => format!("1 of {all} runs was"),
                _ if count == all => "every run was".to_owned(),
                _ => format!("{count} of {all} runs were"),
            };
            caveats.push(format!("{when}, {which} stopped early, so those results are incomplete."));
        } else if let Some(run) = runs.into_iter().flatten().find(|run| run.is_cut_off()) {
            let period = rounded(run.period_secs());
            caveats.push(format!("Runs were stopped after {period}, before all jobs had finished."));
        }
        // If a run's only job is stopped, or the change keeps every job from starting, the finding says so already.
        let is_news = |run: &Trial| {
            run.unschedulable() < run.context.jobs && (run.context.jobs > 1 || !run.is_given_up())
        };
        let finishes_none = |runs: &[Trial]| {
            runs.iter().all(|run| run.completion.is_none())
                && (runs.iter().any(is_news) || self.never_started[0] > 0)
        };
        caveats.extend(when(runs.map(finishes_none)).map(|when| format!("{when}, no job finished.")));
        let loads = self.effective_load.unwrap_or_default();
        let is_overloaded = loads.map(|load| load >= OVERLOAD);
        if let Some(when) = when(is_overloaded) {
            let mut shown: Vec<String> =
                loads.into_iter().filter(|load| *load >= OVERLOAD).map(percent).collect();
            shown.dedup();
            caveats.push(format!(
                "{when}, the cluster is overloaded ({} load), so waits keep growing the longer it runs.",
                shown.join(" and ")
            ));
        }
        caveats.extend(runs.into_iter().flatten().find_map(|run| run.queue_notes.not_modeled()));
        caveats
    }

    fn method_of(&self, study: &Study, sides: [&[Trial]; 2]) -> String {
        let jobs = match mean(sides[0], |run| run.context.jobs as f64).round() {
            ..1.5 => "job".to_owned(),
            jobs => counted(amount(jobs), "job"),
        };
        let failures = if sides.into_iter().flatten().all(|run| run.context.has_failures) {
            " and failures"
        } else {
            ""
        };
        let (runs, period) = (counted(study.seeds.len(), "run"), both(self.period_s.map(rounded)));
        let mut method = match study.jobs {
            _ if study.seeds.len() == 1 => {
                format!("One run, with the same {jobs}{failures} on both sides. It covers {period}.")
            }
            Jobs::Trace(_) => format!(
                "Mean of {runs} with submit times varied, and the same {jobs}{failures} on both sides. Each covers {period}."
            ),
            _ => format!(
                "Mean of {runs} with different seeds, and the same {jobs}{failures} on both sides. Each covers {period}."
            ),
        };
        if let Some((offered, effective)) = self.load.zip(self.effective_load) {
            let [offered, effective] = [offered, effective].map(|load| both(load.map(percent)));
            method += &if offered == effective {
                format!(" The load is {offered}.")
            } else {
                format!(" The load is {effective}. Without {OVERHEADS}, it would be {offered}.")
            };
        }
        if self.down_share.iter().any(|share| *share > 0.0) && self.period_s.iter().all(|secs| *secs > 0.0) {
            let shares = both(self.down_share.map(|share| Metric::Down.text(share)));
            method += &format!(" The share of capacity that is under repair or held as spares is {shares}.");
        }
        let daily = sides.map(|runs| {
            let gpus =
                mean(runs, |run| run.capacity_hours * 3_600.0 / run.period_secs().max(f64::MIN_POSITIVE));
            price_of(runs).map(|price| (price, format!("{} a day", price.cost_text(24.0 * gpus))))
        });
        if let [Some((price, before)), Some((new_price, after))] = daily {
            let other = if new_price == price { String::new() } else { format!(" and ${new_price}") };
            method +=
                &format!(" At ${price}{other} per GPU-hour, the cluster costs {}.", both([before, after]));
        }
        method
    }
}
