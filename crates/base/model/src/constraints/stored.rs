//! How [`JobConstraints`] are stored: as flat keys in JSON, and as 13 fixed fields in the Raft log.
//!
//! Students' submissions contain digests of the log, so its bytes can't change. The log has no fields for options or named
//! resources, so it stores them as features: `option/KEY=VALUE` and `gres/NAME=COUNT`. The JSON reader accepts those too.

use std::sync::Arc;

use serde::de::{Error, Unexpected};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::{
    ArrayTask, Dependency, JobConstraints, JobOptions, LicenceAsk, NamedResources, SharedSort, SimDuration,
    SimTime,
};

/// Declares the key of each option, and what it is in JSON. The order is the one in which files list them.
macro_rules! options {
    ($($field:ident: $key:ident as $json:ty,)*) => {
        #[derive(Default, Serialize, Deserialize)]
        #[serde(default, deny_unknown_fields, expecting = "an object with a job's constraints")]
        struct JsonTerms {
            partition: Option<Arc<str>>,
            qos: Option<Arc<str>>,
            nice: i32,
            begin: SimTime,
            after: Vec<Dependency>,
            array: Option<ArrayTask>,
            #[serde(alias = "licenses")]
            licences: Vec<LicenceAsk>,
            exclusive: bool,
            features: Vec<Arc<str>>,
            gpu_models: Vec<Arc<str>>,
            one_domain: bool,
            reservation: Option<Arc<str>>,
            no_requeue: bool,
            #[serde(skip_serializing_if = "NamedResources::is_empty")]
            resources: NamedResources,
            $(#[serde(skip_serializing_if = "Option::is_none")] $key: Option<$json>,)*
        }

        impl JsonTerms {
            fn of_options(options: &JobOptions) -> JsonTerms {
                let JobOptions { $($field),* } = options;
                JsonTerms { $($key: $field.to_json(),)* ..JsonTerms::default() }
            }

            fn take_options(&mut self) -> JobOptions {
                JobOptions { $($field: self.$key.take().map(OptionValue::from_json).unwrap_or_default(),)* }
            }
        }

        fn option_features(options: &JobOptions) -> Vec<Arc<str>> {
            let feature = |key: &str, value: Option<String>| Some(format!("option/{key}={}", value?).into());
            [$(feature(stringify!($key), options.$field.to_text()),)*].into_iter().flatten().collect()
        }

        fn set_option(options: &mut JobOptions, key: &str, value: &str) {
            match key {
                $(stringify!($key) => options.$field = OptionValue::from_text(value),)*
                _ => {}
            }
        }
    };
}

options! {
    segment: segment as u32,
    spread_segments: spread_segments as bool,
    consolidate_segments: consolidate_segments as bool,
    exclusive_topology: exclusive_topology as bool,
    switches: switches as u32,
    switch_wait: switch_wait_s as Seconds,
    time_min: time_min_s as Seconds,
    exclusive_user: exclusive_user as bool,
    heterogeneous_job: heterogeneous_job as String,
    magnetic_reservation: magnetic_reservation as String,
    more_partitions: more_partitions as String,
    billing: billing as u32,
    fewest_nodes: fewest_nodes as bool,
}

/// The type of a field of [`JobOptions`]. `None` means that the option isn't set.
trait OptionValue {
    type Json;
    fn to_json(&self) -> Option<Self::Json>;
    fn from_json(value: Self::Json) -> Self;
    fn to_text(&self) -> Option<String>;
    fn from_text(text: &str) -> Self;
}

impl OptionValue for bool {
    type Json = bool;
    fn to_json(&self) -> Option<bool> {
        self.then_some(true)
    }
    fn from_json(value: bool) -> Self {
        value
    }
    fn to_text(&self) -> Option<String> {
        self.then(|| self.to_string())
    }
    fn from_text(text: &str) -> Self {
        text == "true"
    }
}

impl OptionValue for Option<u32> {
    type Json = u32;
    fn to_json(&self) -> Option<u32> {
        *self
    }
    fn from_json(value: u32) -> Self {
        Some(value)
    }
    fn to_text(&self) -> Option<String> {
        self.map(|count| count.to_string())
    }
    fn from_text(text: &str) -> Self {
        text.parse().ok()
    }
}

impl OptionValue for Option<SimDuration> {
    type Json = Seconds;
    fn to_json(&self) -> Option<Seconds> {
        self.map(Seconds)
    }
    fn from_json(value: Seconds) -> Self {
        Some(value.0)
    }
    fn to_text(&self) -> Option<String> {
        self.map(|duration| duration.as_micros().to_string())
    }
    fn from_text(text: &str) -> Self {
        text.parse().ok().map(SimDuration::from_micros)
    }
}

impl OptionValue for Option<Arc<str>> {
    type Json = String;
    fn to_json(&self) -> Option<String> {
        self.to_text()
    }
    fn from_json(value: String) -> Self {
        Self::from_text(&value)
    }
    fn to_text(&self) -> Option<String> {
        self.as_deref().map(str::to_owned)
    }
    fn from_text(text: &str) -> Self {
        (!text.is_empty()).then(|| text.into())
    }
}

impl OptionValue for Vec<Arc<str>> {
    type Json = String;
    fn to_json(&self) -> Option<String> {
        self.to_text()
    }
    fn from_json(value: String) -> Self {
        Self::from_text(&value)
    }
    fn to_text(&self) -> Option<String> {
        (!self.is_empty()).then(|| self.join(","))
    }
    fn from_text(text: &str) -> Self {
        text.split_terminator(',').map(|name| name.trim().into()).collect()
    }
}

/// A duration in seconds, which may have a fraction.
struct Seconds(SimDuration);

impl Serialize for Seconds {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.as_secs_f64().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Seconds {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let seconds = f64::deserialize(deserializer)?;
        let invalid = || Error::invalid_value(Unexpected::Float(seconds), &"0 or more seconds");
        SimDuration::from_secs_f64(seconds).map(Seconds).ok_or_else(invalid)
    }
}

/// The fields in the log, in their order.
#[derive(Serialize, Deserialize)]
#[serde(remote = "JobConstraints")]
struct LogTerms {
    partition: Option<Arc<str>>,
    qos: Option<Arc<str>>,
    nice: i32,
    begin: SimTime,
    after: Vec<Dependency>,
    array: Option<ArrayTask>,
    licences: Vec<LicenceAsk>,
    exclusive: bool,
    features: Vec<Arc<str>>,
    #[serde(skip)]
    resources: NamedResources,
    gpu_models: Vec<Arc<str>>,
    one_domain: bool,
    reservation: Option<Arc<str>>,
    no_requeue: bool,
    #[serde(skip)]
    options: crate::BoxedOptions,
}

/// Copies the fields that [`JobConstraints`] and [`JsonTerms`] share into a struct of the other type.
macro_rules! with_terms_of {
    ($from:ident, $to:ident { $($rest:tt)* }) => {
        $to {
            partition: $from.partition,
            qos: $from.qos,
            nice: $from.nice,
            begin: $from.begin,
            after: $from.after,
            array: $from.array,
            licences: $from.licences,
            exclusive: $from.exclusive,
            features: $from.features,
            resources: $from.resources,
            gpu_models: $from.gpu_models,
            one_domain: $from.one_domain,
            reservation: $from.reservation,
            no_requeue: $from.no_requeue,
            $($rest)*
        }
    };
}

impl JobConstraints {
    /// Whether a feature can have this name. Two forms are reserved for options and named resources.
    pub fn is_feature_name(name: &str) -> bool {
        option_in(name).is_none() && !NamedResources::new().add_feature(name)
    }
}

/// The key and value of a feature that stands for an option.
fn option_in(feature: &str) -> Option<(&str, &str)> {
    feature.strip_prefix("option/")?.split_once('=')
}

impl Serialize for JobConstraints {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            let terms = self.clone();
            return with_terms_of!(terms, JsonTerms { ..JsonTerms::of_options(&self.options) })
                .serialize(serializer);
        }
        if self.options.is_empty() && self.resources.is_empty() {
            return LogTerms::serialize(self, serializer);
        }
        let mut features = option_features(&self.options);
        features.shared_sort();
        features.extend_from_slice(&self.features);
        features.extend(self.resources.iter().map(|(name, count)| format!("gres/{name}={count}").into()));
        LogTerms::serialize(&JobConstraints { features, ..self.clone() }, serializer)
    }
}

impl<'de> Deserialize<'de> for JobConstraints {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut terms = if deserializer.is_human_readable() {
            let mut json = JsonTerms::deserialize(deserializer)?;
            let options = json.take_options().into();
            with_terms_of!(json, JobConstraints { options })
        } else {
            LogTerms::deserialize(deserializer)?
        };
        let JobConstraints { features, resources, options, .. } = &mut terms;
        features.retain(|feature| match option_in(feature) {
            Some((key, value)) => {
                set_option(options, key, value);
                false
            }
            None => !resources.add_feature(feature),
        });
        Ok(terms)
    }
}
