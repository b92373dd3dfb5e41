//! Reads Kueue's `Configuration`, in v1beta2 or v1beta1.

use std::borrow::Cow;

use serde_json::Value;
use switchyard_model::{NamedResources, SimDuration};

use super::required;
use crate::QueueError;
use crate::kueue::{API_GROUP, PodSet};
use crate::manifest::{Field, go_seconds};

const DISABLE_PODS_READY: &str = "DisableWaitForPodsReady";

/// Fields that change decisions if they are set.
const UNMODELED: [&str; 3] =
    ["admissionFairSharing", "resources.deviceClassMappings", "waitForPodsReady.recoveryTimeout"];

/// When fair sharing lets one borrower preempt another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::kueue) enum Strategy {
    LessThanOrEqualToFinalShare,
    LessThanInitialShare,
}

/// `waitForPodsReady`.
#[derive(Clone, Copy, Debug)]
pub(in crate::kueue) struct PodsReady {
    pub(in crate::kueue) timeout: SimDuration,
    pub(in crate::kueue) blocks_admission: bool,
    /// Whether a job that timed out is still ordered by its creation time.
    pub(in crate::kueue) keeps_position: bool,
    pub(in crate::kueue) max_requeues: u32,
    backoff_base: SimDuration,
    backoff_max: SimDuration,
}

impl PodsReady {
    pub(in crate::kueue) fn backoff(&self, timeouts: u32) -> SimDuration {
        self.backoff_base.saturating_mul(1 << timeouts.saturating_sub(1).min(62)).min(self.backoff_max)
    }

    /// `field` may be missing, which gives the defaults.
    fn read(field: &Field<'_>, is_v1beta1: bool) -> Result<PodsReady, QueueError> {
        let requeuing = field.key("requeuingStrategy");
        let whole = |key: &str, default: u32| {
            requeuing.key(key).non_negative().map(|number| number.map_or(default, |number| number as u32))
        };
        let timeout = field.key("timeout");
        let invalid = || timeout.error("expected a duration of at least 1s, such as 30m or 1h30m");
        let given = timeout.text()?.map(|text| duration(text).ok_or_else(invalid)).transpose()?;
        let timestamps = [("Eviction", false), ("Creation", true)];
        Ok(PodsReady {
            timeout: given.unwrap_or(SimDuration::from_secs(if is_v1beta1 { 300 } else { 1800 })),
            blocks_admission: field.key("blockAdmission").flag()?.unwrap_or(is_v1beta1),
            keeps_position: requeuing.key("timestamp").choice(&timestamps)?.unwrap_or(false),
            max_requeues: whole("backoffLimitCount", u32::MAX)?,
            backoff_base: SimDuration::from_secs(whole("backoffBaseSeconds", 60)?.into()),
            backoff_max: SimDuration::from_secs(whole("backoffMaxSeconds", 3600)?.into()),
        })
    }
}

/// The settings that apply to all queues.
#[derive(Debug)]
pub(in crate::kueue) struct Settings {
    /// The preemption strategies of fair sharing. Empty if fair sharing is off.
    pub(in crate::kueue) strategies: Vec<Strategy>,
    pub(in crate::kueue) pods_ready: Option<PodsReady>,
    /// Resources whose names start like this need no quota.
    pub(in crate::kueue) excluded: Vec<String>,
    /// Whether a resource that a queue doesn't cover needs no quota there.
    pub(in crate::kueue) ignores_undeclared: bool,
    transformations: Vec<Transformation>,
}

/// An entry of `resources.transformations`, which charges other resources for the one that a pod requests.
#[derive(Debug)]
struct Transformation {
    input: String,
    replaces: bool,
    multiply_by: Option<String>,
    /// The resources and amounts to charge for each unit of the input resource.
    outputs: Vec<(String, f64)>,
}

impl Transformation {
    fn read(field: &Field<'_>) -> Result<Transformation, QueueError> {
        let mut outputs = Vec::new();
        for (name, amount) in field.key("outputs").members()? {
            outputs.push((name.to_owned(), amount.non_negative()?.unwrap_or(0.0)));
        }
        Ok(Transformation {
            input: required(&field.key("input"))?.to_owned(),
            replaces: field.key("strategy").choice(&[("Retain", false), ("Replace", true)])? == Some(true),
            multiply_by: field.key("multiplyBy").text()?.map(str::to_owned),
            outputs,
        })
    }
}

impl Settings {
    pub(in crate::kueue) fn is_fair(&self) -> bool {
        !self.strategies.is_empty()
    }

    /// What each pod of a pod set requests after the transformations.
    pub(super) fn transformed<'a>(&self, set: &'a PodSet) -> Cow<'a, NamedResources> {
        if set.is_reported || self.transformations.is_empty() {
            return Cow::Borrowed(&set.requests);
        }
        let unit = |name: &str| if name == "cpu" { 1000.0 } else { 1.0 };
        let quantity = |name: &str| set.requests.get(name) as f64 / unit(name);
        let mut result = NamedResources::new();
        for (name, count) in set.requests.iter() {
            let rule = self.transformations.iter().find(|rule| rule.input == **name);
            if rule.is_none_or(|rule| !rule.replaces) {
                result.add(name, count);
            }
            let Some(rule) = rule else { continue };
            let factor = rule.multiply_by.as_deref().map(quantity).filter(|factor| *factor > 0.0);
            for (output, each) in &rule.outputs {
                let amount = quantity(name) * factor.unwrap_or(1.0) * each * unit(output);
                result.add(output, amount.ceil() as u64);
            }
        }
        Cow::Owned(result)
    }

    pub(super) fn read(objects: &[Value], unmodeled: &mut Vec<String>) -> Result<Settings, QueueError> {
        let missing = Field::of(&Value::Null);
        let config =
            Field::objects(objects, API_GROUP, "Configuration").pop().unwrap_or_else(|| missing.clone());
        let is_v1beta1 =
            config.key("apiVersion").text()?.is_some_and(|version| version.ends_with("/v1beta1"));
        let section = |key: &str| -> Result<Field<'_>, QueueError> {
            let field = config.key(key);
            field.members()?;
            let is_dropped = is_v1beta1 && field.key("enable").flag()? != Some(true);
            Ok(if is_dropped { missing.clone() } else { field })
        };
        let waiting = section("waitForPodsReady")?;
        let strategies = [("BlockUndeclared", false), ("IgnoreUndeclared", true)];
        let mut settings = Settings {
            strategies: read_strategies(&section("fairSharing")?)?,
            // A v1beta1 file most likely belongs to a release before 0.19, in which the timeout was off by default.
            pods_ready: (!is_v1beta1 || waiting.is_set()).then_some(PodsReady::read(&waiting, is_v1beta1)?),
            excluded: Vec::new(),
            ignores_undeclared: config.get("resources.quotaCheckStrategy").choice(&strategies)? == Some(true),
            transformations: Vec::new(),
        };
        for prefix in config.get("resources.excludeResourcePrefixes").items()? {
            settings.excluded.push(required(&prefix)?.to_owned());
        }
        for transformation in config.get("resources.transformations").items()? {
            settings.transformations.push(Transformation::read(&transformation)?);
        }
        for (gate, value) in config.key("featureGates").members()? {
            if gate == "QuotaCheckStrategy" {
                settings.ignores_undeclared &= value.flag()? != Some(false);
            } else if gate != DISABLE_PODS_READY {
                unmodeled.push(format!("the feature gate {gate} in Kueue's Configuration"));
            } else if value.flag()? == Some(true) {
                settings.pods_ready = None;
            }
        }
        for path in UNMODELED.into_iter().filter(|path| config.get(path).is_set()) {
            unmodeled.push(format!("{path} in Kueue's Configuration"));
        }
        let schedulers = Field::objects(objects, "kubescheduler.config.k8s.io", "KubeSchedulerConfiguration");
        if schedulers.iter().any(|scheduler| scheduler.key("profiles").is_set()) {
            unmodeled.push("profiles in the KubeSchedulerConfiguration".to_owned());
        }
        Ok(settings)
    }
}

fn read_strategies(fair_sharing: &Field<'_>) -> Result<Vec<Strategy>, QueueError> {
    let (by_final, by_initial) = (Strategy::LessThanOrEqualToFinalShare, Strategy::LessThanInitialShare);
    let field = fair_sharing.key("preemptionStrategies");
    let mut strategies = Vec::new();
    for item in field.items()? {
        strategies.extend(
            item.choice(&[("LessThanOrEqualToFinalShare", by_final), ("LessThanInitialShare", by_initial)])?,
        );
    }
    if strategies.is_empty() && fair_sharing.is_set() {
        strategies = vec![by_final, by_initial];
    }
    if strategies.len() > 1 && strategies != [by_final, by_initial] {
        return Err(field
            .error("expected one strategy, or LessThanOrEqualToFinalShare and then LessThanInitialShare"));
    }
    Ok(strategies)
}

/// Parses a Go duration of at least a second, such as `1h30m`.
fn duration(text: &str) -> Option<SimDuration> {
    let seconds = go_seconds(text, |unit| matches!(unit, "ms" | "s" | "m" | "h"))?;
    SimDuration::from_secs_f64(seconds).filter(|_| seconds >= 1.0)
}
