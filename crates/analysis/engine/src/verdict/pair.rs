//! The verdict on two policies' replays, for headlines and charts.

use switchyard_format::capital;
use switchyard_scheduler::metrics::Paired;

use super::{Side, Verdict, judge};
use crate::headline::mean;
use crate::metric::Metric;
use crate::quantity::Quantity;
use crate::trial::Trial;

/// One metric under two policies, with the verdict on the second.
pub struct Pair<'a> {
    pub metric: Metric,
    pub sides: [Side<'a>; 2],
    pub means: [f64; 2],
    pub paired: Paired,
    pub verdict: Verdict,
}

impl<'a> Pair<'a> {
    pub fn of(metric: Metric, trials: [&'a [Trial]; 2]) -> Self {
        let sides = trials.map(|own| Quantity::of_metric(metric).side(own));
        let (paired, verdict) = judge(&sides[0], &sides[1], Some(metric.better()));
        let means = trials.map(|own| mean(own, &|trial| metric.of(trial)).unwrap_or_default());
        Pair { metric, sides, means, paired, verdict }
    }

    /// The mean wait.
    pub fn of_waits(trials: [&'a [Trial]; 2]) -> Self {
        Pair::of(Metric::MeanWait, trials)
    }

    /// The verdict on the waits as a short label and as a title. `sample` names the runs, as in "10 workloads".
    pub fn wait_titles(&self, sample: &str) -> [String; 2] {
        let (shorter, longer, all) = (self.paired.better, self.paired.worse, self.paired.difference.n);
        let is_shorter =
            if self.verdict.is_clear() { self.verdict == Verdict::Better } else { shorter > longer };
        let (word, count) = if is_shorter { ("shorter", shorter) } else { ("longer", longer) };
        let tally = if count == all {
            format!("{} in all {all}", capital(word))
        } else {
            format!("{} in {count} of {all}", capital(word))
        };
        let (label, title) = match self.verdict {
            Verdict::Better | Verdict::Worse | Verdict::Different if count == all => {
                (&*tally, format!("Waits are {word} in all {sample}"))
            }
            Verdict::Better | Verdict::Worse | Verdict::Different => {
                (&*tally, format!("Waits are {word} in {count} of {sample}"))
            }
            Verdict::Uneven => (&*tally, format!("{tally}, but too uneven to be sure")),
            Verdict::Identical => ("No change", format!("No difference in any of the {sample}")),
            Verdict::NoClearDifference => ("No clear change", format!("No clear difference over {sample}")),
            Verdict::TooFewRuns if all == 1 => {
                ("One workload", "One workload can't show whether it holds".to_owned())
            }
            Verdict::TooFewRuns => (
                "Too few workloads",
                format!("Too few workloads to tell: shorter in {shorter}, and longer in {longer}"),
            ),
            Verdict::NotComparable(mismatch) => {
                ("Not comparable", format!("Not comparable: {}", mismatch.reason()))
            }
        };
        [label.to_owned(), title]
    }
}
