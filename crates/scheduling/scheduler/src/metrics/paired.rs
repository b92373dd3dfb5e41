//! Paired comparison of two policies on the same workloads.
//!
//! A metric varies far more between workloads than between policies on one workload, so a single workload proves
//! little. The comparison therefore uses the difference within each pair, and counts how often each sign occurs.

use std::f64::consts::FRAC_PI_2;

/// The confidence level of the interval.
const CONFIDENCE: f64 = 0.95;

/// The method for the confidence interval, stated because tools differ.
pub const INTERVAL_RULE: &str = "approximate 95% paired t interval: the mean of the n differences, plus or minus their standard error times the 97.5th percentile of Student's t distribution with n - 1 degrees of freedom";

/// The method for the sign test's p-value.
pub const SIGN_TEST_RULE: &str = "exact two-sided sign test: the probability of a split at least this uneven if better and worse were equally likely, ignoring ties";

/// Summary statistics of one metric, with one value per workload.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Sample {
    /// The number of values.
    pub n: u64,
    /// The mean, or 0 for an empty sample.
    pub mean: f64,
    /// The sample standard deviation, with n - 1 in the denominator. `None` for fewer than two values.
    pub sd: Option<f64>,
}

impl Sample {
    /// Summarizes `values`.
    pub fn of(values: &[f64]) -> Sample {
        let n = values.len() as u64;
        let mean = mean(values);
        let squares: f64 = values.iter().map(|value| (value - mean) * (value - mean)).sum();
        let sd = (n > 1).then(|| libm::sqrt(squares / (n - 1) as f64));
        Sample { n, mean, sd }
    }
}

/// The direction in which a metric improves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Better {
    /// Lower is better, as for wait time and slowdown.
    Lower,
    /// Higher is better, as for utilization.
    Higher,
}

impl Better {
    /// The direction as one word.
    pub const fn name(self) -> &'static str {
        match self {
            Better::Lower => "lower",
            Better::Higher => "higher",
        }
    }

    /// Whether `difference` is an improvement, a regression or no change.
    pub fn judge(self, difference: f64) -> Verdict {
        let gain = match self {
            Better::Lower => -difference,
            Better::Higher => difference,
        };
        if gain > 0.0 {
            Verdict::Better
        } else if gain < 0.0 {
            Verdict::Worse
        } else {
            Verdict::Equal
        }
    }
}

/// How a metric changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The metric improved.
    Better,
    /// The metric got worse.
    Worse,
    /// The metric didn't change.
    Equal,
}

/// An interval of values, such as a confidence interval.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Interval {
    /// The lower end.
    pub low: f64,
    /// The upper end.
    pub high: f64,
}

impl Interval {
    /// Whether `value` lies outside the interval.
    pub fn excludes(&self, value: f64) -> bool {
        value < self.low || value > self.high
    }
}

/// A paired comparison of one metric between a policy and a baseline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Paired {
    /// The differences, policy - baseline.
    pub difference: Sample,
    /// Pairs in which the policy did better.
    pub better: u64,
    /// Pairs in which the policy did worse.
    pub worse: u64,
    /// Pairs without a difference.
    pub equal: u64,
    /// The confidence interval of the mean difference, by [`INTERVAL_RULE`]. `None` for fewer than two pairs. If all
    /// differences are the same, both ends are that difference.
    pub interval: Option<Interval>,
    /// The p-value by [`SIGN_TEST_RULE`]. `None` if no pair differs.
    pub sign_p: Option<f64>,
}

impl Paired {
    /// Compares `values` with `baseline`, pairing them by position and ignoring unpaired values. The last argument has
    /// no effect, and remains so that existing callers compile.
    pub fn of(baseline: &[f64], values: &[f64], better: Better, _figure: &str) -> Paired {
        let differences: Vec<f64> = values.iter().zip(baseline).map(|(value, base)| value - base).collect();
        let count = |change| {
            let same = differences.iter().filter(|difference| better.judge(**difference) == change);
            same.count() as u64
        };
        let (better, worse) = (count(Verdict::Better), count(Verdict::Worse));
        Paired {
            difference: Sample::of(&differences),
            better,
            worse,
            equal: count(Verdict::Equal),
            interval: t_interval(&differences),
            sign_p: sign_test(better, worse),
        }
    }
}

fn mean(values: &[f64]) -> f64 {
    if values.is_empty() { 0.0 } else { values.iter().sum::<f64>() / values.len() as f64 }
}

fn t_interval(differences: &[f64]) -> Option<Interval> {
    let Sample { n, mean, sd } = Sample::of(differences);
    let error = sd? / libm::sqrt(n as f64);
    // Rounding in the mean can give identical values a tiny standard deviation.
    let varies = differences.iter().any(|difference| Some(difference) != differences.first());
    let margin = if varies { t_critical(n - 1) * error } else { 0.0 };
    Some(Interval { low: mean - margin, high: mean + margin })
}

/// The t for which Student's distribution has [`CONFIDENCE`] of its mass between -t and t.
fn t_critical(degrees: u64) -> f64 {
    let (mut low, mut high) = (0.0, FRAC_PI_2);
    for _ in 0..f64::MANTISSA_DIGITS {
        let middle = f64::midpoint(low, high);
        if t_mass(middle, degrees) < CONFIDENCE {
            low = middle;
        } else {
            high = middle;
        }
    }
    libm::sqrt(degrees as f64) * libm::sin(high) / libm::cos(high)
}

/// The mass of Student's distribution between -t and t, where t = sqrt(degrees) tan(angle). For whole degrees of
/// freedom it is a finite sum (Abramowitz and Stegun, Handbook of Mathematical Functions, 26.7.3 and 26.7.4).
fn t_mass(angle: f64, degrees: u64) -> f64 {
    let (sin, cos) = (libm::sin(angle), libm::cos(angle));
    let is_odd = degrees % 2 == 1;
    let (mut sum, mut term) = (0.0, if is_odd { cos } else { 1.0 });
    for power in (degrees % 2..degrees).step_by(2) {
        sum += term;
        term *= cos * cos * (power + 1) as f64 / (power + 2) as f64;
    }
    if is_odd { (angle + sin * sum) / FRAC_PI_2 } else { sin * sum }
}

/// The two-sided sign test: twice the probability of at most min(better, worse) heads in better + worse
/// tosses.
fn sign_test(better: u64, worse: u64) -> Option<f64> {
    let throws = better + worse;
    if throws == 0 {
        return None;
    }
    // Use logarithms, because 2^-n underflows for long series.
    let ln_choose = |k: u64| {
        libm::lgamma(throws as f64 + 1.0)
            - libm::lgamma(k as f64 + 1.0)
            - libm::lgamma((throws - k) as f64 + 1.0)
    };
    let tail: f64 = (0..=better.min(worse))
        .map(|k| libm::exp(ln_choose(k) - throws as f64 * std::f64::consts::LN_2))
        .sum();
    Some((2.0 * tail).min(1.0))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::super::testing::near;
    use super::*;
    use proptest::prelude::{prop_assert, prop_assert_eq, proptest};
    use rand::RngExt as _;
    use switchyard_model::{Stream, stream};

    /// 2, 4, 4, 4, 5, 5, 7, 9: the squared deviations from 5 add up to 32.
    #[test]
    fn the_standard_deviation_is_that_of_a_sample() {
        let sample = Sample::of(&[2.0, 4.0, 4.0, 4.0, 5.0, 5.0, 7.0, 9.0]);
        assert_eq!(sample.n, 8);
        near(sample.mean, 5.0);
        near(sample.sd.unwrap(), libm::sqrt(32.0 / 7.0));
        assert_eq!((Sample::of(&[3.0]).sd, Sample::of(&[])), (None, Sample::default()));
    }

    #[test]
    fn signs_are_counted_in_the_direction_that_is_better() {
        let (base, policy) = ([10.0, 10.0, 10.0, 10.0], [7.0, 10.0, 12.0, 9.0]);
        let waits = Paired::of(&base, &policy, Better::Lower, "wait");
        assert_eq!((waits.better, waits.worse, waits.equal), (2, 1, 1));
        near(waits.difference.mean, -0.5);
        let shares = Paired::of(&base, &policy, Better::Higher, "share");
        assert_eq!((shares.better, shares.worse, shares.equal), (1, 2, 1));
    }

    /// By hand: 10 of 10 gives 2 / 1024; 9 of 10 gives 2 (1 + 10) / 1024; 1 of 1 and 5 of 10 are not significant.
    #[test]
    fn the_sign_test_is_the_binomial_tail() {
        for (better, worse, p) in [(10, 0, 2.0 / 1024.0), (1, 9, 22.0 / 1024.0), (1, 0, 1.0), (5, 5, 1.0)] {
            near(sign_test(better, worse).unwrap(), p);
        }
        assert_eq!(sign_test(0, 0), None);
        assert!(sign_test(5000, 4000).unwrap() < 1e-20);
    }

    #[test]
    fn one_pair_has_no_interval_and_equal_differences_have_a_negligible_one() {
        assert_eq!(Paired::of(&[1.0], &[2.0], Better::Lower, "x").interval, None);
        let shifted = Paired::of(&[1.0, 5.0, 9.0], &[3.0, 7.0, 11.0], Better::Lower, "x");
        assert_eq!(shifted.interval, Some(Interval { low: 2.0, high: 2.0 }));
        let same = Paired::of(&[0.1; 3], &[0.1; 3], Better::Lower, "x");
        assert!(!same.interval.unwrap().excludes(0.0));
    }

    /// The 0.975 column of the NIST/SEMATECH e-Handbook of Statistical Methods, table 1.3.6.7.2.
    #[test]
    fn critical_values_match_the_published_table() {
        let degrees = [1, 2, 3, 4, 5, 9, 10, 19, 29, 30, 60, 100];
        let table = [12.706, 4.303, 3.182, 2.776, 2.571, 2.262, 2.228, 2.093, 2.045, 2.042, 2.000, 1.984];
        for (degrees, t) in degrees.into_iter().zip(table).chain([(100_000, 1.960)]) {
            assert!((t_critical(degrees) - t).abs() < 0.0005, "{degrees}: {}", t_critical(degrees));
        }
    }

    /// Student's sleep data, for which R's `t.test(paired = TRUE)` prints -2.4598858 and -0.7001142.
    #[test]
    fn the_interval_matches_r() {
        let first = [0.7, -1.6, -0.2, -1.2, -0.1, 3.4, 3.7, 0.8, 0.0, 2.0];
        let second = [1.9, 0.8, 1.1, 0.1, -0.1, 4.4, 5.5, 1.6, 4.6, 3.4];
        let Interval { low, high } = Paired::of(&second, &first, Better::Lower, "").interval.unwrap();
        assert!((low + 2.459_885_8).abs() < 1e-7 && (high + 0.700_114_2).abs() < 1e-7, "{low} {high}");
    }

    /// Both sides draw from one distribution, so every clear difference is a false alarm.
    #[test]
    fn at_most_7_percent_of_pure_noise_is_called_clear() {
        const TRIALS: usize = 4000;
        fn exponential(random: &mut Stream) -> f64 {
            -libm::log(1.0 - random.random::<f64>())
        }
        fn normal(random: &mut Stream) -> f64 {
            libm::sqrt(2.0 * exponential(random)) * libm::cos(std::f64::consts::TAU * random.random::<f64>())
        }
        fn lognormal(random: &mut Stream) -> f64 {
            libm::exp(normal(random))
        }
        let normal: fn(&mut Stream) -> f64 = normal;
        for (name, noise) in [("normal", normal), ("exponential", exponential), ("lognormal", lognormal)] {
            for runs in [2, 3, 5, 10, 30] {
                let mut random = stream(runs, name);
                let mut side = || (0..runs).map(|_| noise(&mut random)).collect::<Vec<_>>();
                let trials = (0..TRIALS).map(|_| Paired::of(&side(), &side(), Better::Lower, ""));
                let clear = trials.filter(|paired| paired.interval.unwrap().excludes(0.0)).count();
                let share = clear as f64 / TRIALS as f64;
                assert!((0.015..=0.07).contains(&share), "{name} noise, {runs} runs: {share}");
            }
        }
    }

    proptest! {
        #[test]
        fn swapping_the_pair_flips_the_signs(pairs in proptest::collection::vec((0u32..9, 0u32..9), 0..30)) {
            let (a, b): (Vec<f64>, Vec<f64>) = pairs.iter().map(|(a, b)| (f64::from(*a), f64::from(*b))).unzip();
            let (there, back) = (Paired::of(&a, &b, Better::Lower, "x"), Paired::of(&b, &a, Better::Lower, "x"));
            prop_assert_eq!((there.better, there.worse, there.equal), (back.worse, back.better, back.equal));
            prop_assert_eq!(there.better + there.worse + there.equal, pairs.len() as u64);
            prop_assert_eq!(there.sign_p, back.sign_p);
            if let Some(interval) = there.interval {
                let mirrored = Interval { low: -interval.high, high: -interval.low };
                prop_assert_eq!(back.interval, Some(mirrored));
                prop_assert!(!interval.excludes(there.difference.mean));
            }
        }
    }
}
