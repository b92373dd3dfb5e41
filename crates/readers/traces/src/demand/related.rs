//! Tells the series of one metric, which add up to the demand, from columns that only share a table.
//!
//! A series is named after its source, such as a pod or a region, while an unrelated column is named after a quantity. If the
//! names could be either, the columns are added up unless one of them is a flag.

use std::collections::BTreeMap;

use super::Sample;
use super::names::{self, words};
use switchyard_text::sheet::heading::is_among;

/// Words for what a forecasting model gets or gives besides its target.
const FEATURES: &str = "is has flag holiday weekend weekday workday workingday promo promotion season quarter dayofyear \
    weekofyear restart restarts anomaly outlier lag rolling smoothed ewma diff std stddev sin cos trend yhat pred lower upper";
/// Singular words for quantities. Plurals are recognized by their ending.
const QUANTITIES: &str = "load volume throughput concurrency temp humidity rain wind windspeed pressure price revenue spend \
    discount power energy mem ram disk network bandwidth age uptime time delay wait depth backlog score weight id version \
    status level amount num number pct ms mb gb kw";
/// Words for regions, endpoints, tiers and models.
const SOURCES: &str = "us eu uk emea apac asia europe america americas east west north south central aws gcp azure prod staging dev \
    canary stable blue green web mobile ios android api free paid pro enterprise other others chat code search embed embedding \
    embeddings completion completions responses images rerank vision audio llama mistral qwen gemma deepseek whisper";
/// Words for two views of the same requests.
const VIEWS: &str = "in out inbound outbound incoming outgoing rx tx sent received";
const WINDOW_UNITS: &str = "s sec m min h d";

/// What the cells of a metric are like.
#[derive(Clone, Copy, Default)]
pub(super) struct Values {
    peak: f64,
    /// Whether any value is neither 0 nor 1.
    has_amounts: bool,
    /// Whether the cells have a unit such as `req/s`.
    are_rates: bool,
}

impl Values {
    pub(super) fn add(&mut self, samples: &[Sample], are_rates: bool) {
        self.are_rates |= are_rates;
        for (_, value) in samples {
            self.peak = self.peak.max(*value);
            self.has_amounts |= *value > 1.0 || value.fract() > 0.0;
        }
    }
}

/// Drops the features among `metrics`, and refuses the rest unless they are series of one metric.
pub(super) fn series_among<'a>(
    metrics: &[&'a str],
    values: &BTreeMap<&str, Values>,
) -> Result<Vec<&'a str>, String> {
    let values = |name: &str| values.get(name).copied().unwrap_or_default();
    if overlap(metrics) {
        return Err(names::differing(metrics));
    }
    if names::are_finish_reasons(metrics) || metrics.iter().all(|name| values(name).are_rates) {
        return Ok(metrics.to_vec());
    }
    let mut shared = metrics.first().map(|name| stems(name)).unwrap_or_default();
    shared.retain(|word| metrics.iter().all(|name| stems(name).contains(word)));
    let has = |name: &str, is: &dyn Fn(&str) -> bool| {
        !is_instance(name) && stems(name).iter().any(|word| !shared.contains(word) && is(word))
    };
    let mut kept = metrics.to_vec();
    kept.retain(|name| !has(name, &|word| is_among(word, FEATURES)));

    let is_source =
        |name: &&str| name.contains('-') || is_instance(name) || has(name, &|word| is_among(word, SOURCES));
    let have_no_flags = || {
        let used = || kept.iter().map(|name| values(name)).filter(|one| one.peak > 0.0);
        let highest = used().map(|one| one.peak).fold(0.0, f64::max);
        used().all(|one| one.has_amounts || highest <= 1.0)
    };
    let are_series = match kept.len() {
        0 => return Err(names::differing(metrics)),
        1 => true,
        _ if kept.iter().all(|name| names::is_demand(name)) => true,
        _ if kept.iter().any(|name| has(name, &is_quantity)) => false,
        count => {
            !shared.is_empty() || kept.iter().all(is_source) || count == metrics.len() && have_no_flags()
        }
    };
    if are_series { Ok(kept) } else { Err(names::differing(&kept)) }
}

/// Whether the columns count the same requests in different ways, as `rps_1m` and `rps_5m` do, or in different years.
fn overlap(metrics: &[&str]) -> bool {
    let is_view = |word: &String| {
        let unit = word.trim_start_matches(|letter: char| letter.is_ascii_digit());
        is_among(word, VIEWS)
            || unit.len() < word.len() && !unit.is_empty() && is_among(unit, WINDOW_UNITS)
            || word.parse().is_ok_and(|year: u32| (2_000..2_100).contains(&year))
    };
    let without_views =
        |name: &str| -> Vec<String> { words(name).into_iter().filter(|word| !is_view(word)).collect() };
    let are_views = |[one, other]: &[&str; 2]| {
        !is_instance(one) && words(one) != words(other) && without_views(one) == without_views(other)
    };
    metrics.array_windows().any(are_views)
        || metrics.len() > 1 && metrics.iter().all(|name| is_among(name, "load1 load5 load15"))
}

/// The words of a name without their trailing numbers, so that `pod1` and `pod2` share one.
fn stems(name: &str) -> Vec<String> {
    let stem = |word: &String| word.trim_end_matches(char::is_numeric).to_owned();
    words(name).iter().map(stem).filter(|word| !word.is_empty()).collect()
}

/// Whether a name is that of a pod, a service, an address or a path, whose words can be anything.
fn is_instance(name: &str) -> bool {
    name.starts_with(|letter: char| letter.is_ascii_digit() || "/{".contains(letter))
        || name.contains(" /")
        || name.contains('-')
            && (name.contains(char::is_numeric) || names::has_word(name, "api svc service server app"))
}

fn is_quantity(word: &str) -> bool {
    let is_plural = word.len() > 3
        && word.ends_with('s')
        && !["ss", "us", "is", "as"].iter().any(|end| word.ends_with(end));
    is_among(word, QUANTITIES) || is_plural && !is_among(word, SOURCES)
}
