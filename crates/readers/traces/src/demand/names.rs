//! What the name of a column or a series says about its values.

use std::collections::BTreeSet;

use switchyard_format::shown;
use switchyard_model::CollectTree;
use switchyard_text::sheet::heading::{is_among, key};

const DEMAND: &str =
    "request requests req reqs rps qps rpm queries invocations calls hits replicas traffic demand";
/// Words in the names of metrics that never measure demand.
const UNRELATED: &str = "p50 p75 p90 p95 p99 quantile percentile bucket error errors failed failures 4xx 5xx temperature cost memory";
/// Words in the names of metrics that measure demand only in the `_count` of their histogram.
const OBSERVED: &str = "latency duration ttft tpot bytes";
/// Why a request to a model has ended. Every request has exactly one of these reasons.
const FINISH_REASONS: &str = "stop length abort aborted error repetition timeout cancelled canceled toolcalls functioncall contentfilter";
/// Words in the names of metrics that may stand in for demand if there is nothing better.
const INDIRECT: &str =
    "utilization util usage cpu gpu gpus percent ratio size length queue waiting batch cache tokens users";
const STATISTICS: [&str; 5] =
    ["sum", "average avg mean", "maximum max", "minimum min", "samplecount sample median"];
/// Series that differ in one of these words are versions of the same thing, so their sum means nothing.
const VERSIONS: &str = "desired current ready available running success successful served spec status limit capacity \
                        forecast predicted actual previous yesterday ago offset sec second minute hour rate total count";
const TOTALS: &str = "total sum all overall global";

/// The words of a name in lower case, without the labels in braces that Prometheus adds.
pub(super) fn words(name: &str) -> Vec<String> {
    let (mut text, mut is_label, mut before) = (String::new(), false, ' ');
    for letter in name.chars() {
        is_label = letter == '{' || is_label && before != '}';
        if is_label || !letter.is_alphanumeric() || letter.is_uppercase() && before.is_lowercase() {
            text.push(' ');
        }
        if !is_label && letter.is_alphanumeric() {
            text.extend(letter.to_lowercase());
        }
        before = letter;
    }
    text.split_whitespace().map(str::to_owned).collect()
}

pub(super) fn has_word(name: &str, among: &str) -> bool {
    words(name).iter().any(|word| is_among(word, among))
}

/// The metric in a query, if it is the `_count` of a histogram, which counts requests whatever it observes about them.
fn histogram_count(name: &str) -> Option<&str> {
    let is_in_metric = |letter: char| letter.is_alphanumeric() || "_:.".contains(letter);
    let mut metrics = name
        .split(|letter| !is_in_metric(letter))
        .filter(|word| has_word(word, OBSERVED) || has_word(word, "seconds"));
    // Next to its `_sum`, it is part of an average.
    metrics.next().filter(|first| {
        first.rsplit(['_', '.']).next() == Some("count") && metrics.all(|other| other == *first)
    })
}

fn is_unrelated(name: &str) -> bool {
    has_word(name, UNRELATED) || has_word(name, OBSERVED) && histogram_count(name).is_none()
}

/// Whether CloudWatch leaves out the periods in which this metric is zero. A gauge has a value in every period.
pub(super) fn is_cloudwatch_count(name: &str, is_from_cloudwatch: bool) -> bool {
    name.contains("RequestCount")
        || name.contains("Invocations")
        || is_from_cloudwatch
            && !has_word(name, "utilization usage percent host instance instances task capacity")
}

pub(super) fn is_demand(name: &str) -> bool {
    has_word(name, DEMAND) && !is_unrelated(name) && !describes_a_request(name)
}

pub(super) fn counts_replicas(name: &str) -> bool {
    has_word(name, "replicas pods") && !has_word(name, "per request requests rate")
}

pub(super) fn is_rate(name: &str) -> bool {
    name.contains('/') || has_word(name, "rate irate increase delta per rps qps rpm")
}

/// Whether the name is that of a Prometheus counter, which ends in `_total` or `_count`.
pub(super) fn is_counter(name: &str) -> bool {
    let has_suffix = name.contains("_total")
        || name.contains("_count") && name.contains(':')
        || histogram_count(name).is_some();
    (has_suffix || has_word(name, "cumulative counter")) && !is_rate(name)
}

/// Whether the column tells series apart, even if it holds numbers.
pub(super) fn is_label(name: &str) -> bool {
    let labels = "pod podname instance host hostname node container replica endpoint deployment service model modelname \
                  region zone cluster namespace job code statuscode engine shard table group scope tags labels le quantile";
    is_among(&key(name), labels) || names_metrics(name)
}

/// Whether the column says what the value in each row measures.
pub(super) fn names_metrics(name: &str) -> bool {
    is_among(
        &key(name),
        "name metric metricname field measurement statistic stat series label query variable measure kpi",
    )
}

/// Whether only a log with one row per request has such a column.
pub(super) fn describes_a_request(name: &str) -> bool {
    let columns = "requestid reqid traceid contexttokens generatedtokens requesttokens responsetokens inputlength \
                   outputlength requestlength requesttime requestsize hashids prompt numprefilltokens numdecodetokens";
    is_among(&key(name), columns)
}

/// Whether both logs and monitoring exports have such columns.
pub(super) fn may_describe_a_request(name: &str) -> bool {
    has_word(
        name,
        "tokens token input output length len latency duration elapsed ms ttft status code bytes size id user cost",
    )
}

/// Whether it is a name from the `usage` of an API response. Usage reports have these too, but by the hour or the day.
pub(super) fn counts_tokens(name: &str) -> bool {
    is_among(&key(name), "prompttokens completiontokens inputtokens outputtokens")
}

pub(super) fn is_total(label: &str) -> bool {
    is_among(label, TOTALS)
}

/// Whether the series are one metric, split by the reason for which its requests ended.
pub(super) fn are_finish_reasons(metrics: &[&str]) -> bool {
    let all: Vec<Vec<String>> = metrics.iter().map(|name| words(name)).collect();
    let is_shared = |word: &&String| all.iter().all(|words| words.contains(word));
    let own = |words: &Vec<String>| words.iter().filter(|word| !is_shared(word)).cloned().collect::<String>();
    all.iter().all(|words| is_among(&own(words), FINISH_REASONS))
        && all.iter().zip(metrics).any(|(words, name)| own(words) == "stop" && !is_unrelated(name))
}

/// Whether words such as "max" name statistics here. They don't in `qwen-max`, unless there is also a `qwen` or a `qwen-avg`.
fn have_statistics(metrics: &[&str]) -> bool {
    let is_statistic = |text: &str| STATISTICS.iter().any(|list| has_word(text, list));
    let mut parts = metrics.iter().flat_map(|name| name.split([' ', '(']));
    let names: BTreeSet<Vec<String>> = metrics.iter().map(|name| words(name)).collect_tree();
    let subjects: BTreeSet<Vec<&String>> =
        names.iter().map(|words| words.iter().filter(|word| !is_statistic(word)).collect()).collect_tree();
    subjects.len() < names.len() || parts.any(|part| is_statistic(part) && !part.contains('-'))
}

/// The metrics that add up to the demand.
pub(super) fn choose<'a>(metrics: &[&'a str]) -> Result<Vec<&'a str>, String> {
    let mut chosen = metrics.to_vec();
    if are_finish_reasons(metrics) {
        return Ok(chosen);
    }
    let statistics: &[&str] = if have_statistics(metrics) { &STATISTICS } else { &[] };
    let mut prefer = |is_wanted: &dyn Fn(&str) -> bool| {
        if chosen.iter().any(|name| is_wanted(name)) {
            chosen.retain(|name| is_wanted(name));
        }
    };
    // A label with one value comes before the name of every column.
    let label = metrics.first().and_then(|name| name.split_inclusive(' ').next()).unwrap_or_default();
    let label = if metrics.iter().all(|name| name.starts_with(label)) { label } else { "" };
    for exact in ["replicas", "requests", "value"] {
        prefer(&|name| key(name) == exact || key(&name[label.len()..]) == exact);
    }
    prefer(&|name| !is_unrelated(name));
    prefer(&|name| is_demand(name) && histogram_count(name).is_none());
    prefer(&is_demand);
    // Forecasting libraries call their target `y`.
    if !metrics.contains(&"x") {
        prefer(&|name| name == "y");
    }
    if metrics.iter().filter(|name| statistics.iter().any(|words| has_word(name, words))).count() > 1 {
        statistics.iter().for_each(|words| prefer(&|name| has_word(name, words)));
    }
    prefer(&|name| {
        let words = words(name);
        let is_plain = words.iter().all(|word| is_among(word, TOTALS) || is_among(word, DEMAND));
        words.first().is_some_and(|first| is_among(first, "total sum") || is_plain && is_among(first, TOTALS))
    });
    if let Some(name) = chosen.iter().find(|name| is_unrelated(name)) {
        return Err(format!(
            "{} doesn't look like demand; export the request rate or the number of replicas instead, or rename it to requests",
            listed(&[name])
        ));
    }
    let markers = |name: &&str| -> BTreeSet<String> {
        let lists = || [DEMAND, INDIRECT, VERSIONS].into_iter().chain(statistics.iter().copied());
        words(name)
            .into_iter()
            .filter(|word| lists().any(|list| is_among(word, list)))
            .chain(histogram_count(name).map(str::to_owned))
            .collect_tree()
    };
    if chosen.iter().map(markers).collect_tree::<BTreeSet<_>>().len() > 1 {
        return Err(differing(&chosen));
    }
    Ok(chosen)
}

/// The error for metrics that can't be added up.
pub(super) fn differing(metrics: &[&str]) -> String {
    format!(
        "{} seem to measure different things; keep only the one to use, or rename it to requests or replicas (series with the \
         same name are added up)",
        listed(metrics)
    )
}

/// Formats a shortened list, such as `"a", "b", "c" and 2 more`.
pub(super) fn listed(names: &[&str]) -> String {
    switchyard_format::listed(names.iter().map(|name| format!("\"{}\"", shown(name))).collect(), "and")
}
