//! Rules that give profiles to the jobs of a workload.
//!
//! # The mixed rule
//!
//! `mixed` is an assumed mix that depends only on a job's ID and size:
//!
//! | GPUs | none | data parallel | tensor parallel | mixture of experts |
//! |---|---|---|---|---|
//! | 1 | 100% | | | |
//! | 2 to 7 | | 100% | | |
//! | 8 to 15 | | 70% | 30% | |
//! | 16 or more | | 50% | 30% | 20% |

use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use switchyard_model::{Job, JobSpec, Oracle, Profile, ProfileError, Truth};
use thiserror::Error;

use crate::document::{self, Field, Invalid, excerpt};

const MAX_RULES: usize = 1024;
const CONDITIONS: [&str; 4] = ["account", "user", "partition", "gpus"];

/// Decides the profile of each job. A job's own profile comes first, and then the first rule that matches.
///
/// The default has no rules. The text form is `off`, `trace`, or rules separated by commas, such as
/// `account=vision:data-parallel,gpus=64-:moe,mixed`. JSON may hold that text, or a list of objects with the same keys.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Profiles {
    off: bool,
    rules: Vec<ProfileRule>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ProfileRule {
    account: Option<String>,
    user: Option<String>,
    partition: Option<String>,
    gpus: Option<RangeInclusive<u32>>,
    /// `None` stands for the default mix.
    profile: Option<Profile>,
}

/// Why some rules for profiles are invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum ProfilesError {
    #[error("invalid profiles: {0}")]
    Syntax(String),
    #[error("invalid profiles: \"{field}\" {problem}")]
    Field { field: String, problem: String },
    #[error("{0}{hint}", hint = if matches!(.0, ProfileError::Name(_)) { " (or mixed, trace, or off)" } else { "" })]
    Profile(ProfileError),
}

impl From<Invalid> for ProfilesError {
    fn from(Invalid { field, problem }: Invalid) -> Self {
        ProfilesError::Field { field, problem }
    }
}

impl Profiles {
    /// The default mix, in which a job's profile follows from its ID and size.
    pub fn mixed() -> Profiles {
        Profiles { off: false, rules: vec![ProfileRule::default()] }
    }

    /// No job has a profile, even if its trace gives it one.
    pub const fn off() -> Profiles {
        Profiles { off: true, rules: Vec::new() }
    }

    /// Whether jobs just keep their own profiles.
    pub fn is_default(&self) -> bool {
        *self == Profiles::default()
    }

    /// The profile of a job.
    pub fn of(&self, job: &Job) -> Option<Profile> {
        self.choose(&job.spec, &job.truth)
    }

    /// The profile of a job. Jobs without GPUs match no rule.
    pub fn choose(&self, spec: &JobSpec, truth: &Truth) -> Option<Profile> {
        if self.off {
            return None;
        }
        Oracle::new().profile(truth).or_else(|| {
            let gpus = spec.shape.total().gpus;
            let rule = self.rules.iter().find(|rule| gpus > 0 && rule.matches(spec, gpus))?;
            Some(rule.profile.unwrap_or_else(|| default_mix(spec, gpus)))
        })
    }

    /// Stores each job's profile in its [`Truth`].
    pub fn apply(&self, jobs: &mut [Job]) {
        for job in jobs {
            job.truth = job.truth.with_profile(self.of(job));
        }
    }

    fn from_value(value: &Value) -> Result<Profiles, ProfilesError> {
        match value {
            Value::String(text) => Self::from_text(text),
            _ => {
                let rules = Field::new("profiles", value).list(MAX_RULES, |rule| ProfileRule::read(&rule))?;
                Ok(Profiles { off: false, rules })
            }
        }
    }

    fn from_text(text: &str) -> Result<Profiles, ProfilesError> {
        match text.trim().to_ascii_lowercase().as_str() {
            "off" => return Ok(Profiles::off()),
            "trace" => return Ok(Profiles::default()),
            _ => {}
        }
        let rules: Vec<&str> =
            text.trim().split([',', '\n']).filter(|rule| !rule.trim().is_empty()).collect();
        if !(1..=MAX_RULES).contains(&rules.len()) {
            return Err(ProfilesError::Syntax(format!("expected 1 to {MAX_RULES} rules, such as \"mixed\"")));
        }
        Ok(Profiles {
            off: false,
            rules: rules.into_iter().map(ProfileRule::parse).collect::<Result<_, _>>()?,
        })
    }
}

/// Single GPUs don't communicate, and small jobs are data parallel. Of the larger jobs, 30% are tensor parallel, and from
/// 16 GPUs up, 20% are mixtures of experts. These shares are assumed.
fn default_mix(spec: &JobSpec, gpus: u32) -> Profile {
    // Fibonacci hashing spreads consecutive IDs evenly.
    let tenth = ((spec.id.0.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) * 10) >> 32;
    match (gpus, tenth) {
        (1, _) => Profile::NONE,
        (8.., 0..3) => Profile::TENSOR_PARALLEL,
        (16.., 3..5) => Profile::MIXTURE_OF_EXPERTS,
        _ => Profile::DATA_PARALLEL,
    }
}

impl ProfileRule {
    fn matches(&self, spec: &JobSpec, gpus: u32) -> bool {
        let is = |wanted: &Option<String>, name: &str| wanted.as_ref().is_none_or(|wanted| wanted == name);
        is(&self.account, &spec.account)
            && is(&self.user, &spec.user)
            && is(&self.partition, spec.terms.partition.as_deref().unwrap_or_default())
            && self.gpus.as_ref().is_none_or(|range| range.contains(&gpus))
    }

    fn parse(mut text: &str) -> Result<ProfileRule, ProfilesError> {
        let mut rule = ProfileRule::default();
        loop {
            let (first, rest) = text.split_once(':').unwrap_or((text, ""));
            let Some((key, value)) = first.split_once('=') else { break };
            let key = key.trim().to_ascii_lowercase();
            let invalid = |problem| ProfilesError::Field { field: excerpt(&key), problem };
            rule.set(&key, value.trim()).map_err(invalid)?;
            if rest.trim().is_empty() {
                return Err(invalid("must be followed by a profile, as in gpus=8-:data-parallel".into()));
            }
            text = rest;
        }
        rule.profile = profile_or_mix(text).map_err(ProfilesError::Profile)?;
        Ok(rule)
    }

    fn read(object: &Field<'_>) -> Result<ProfileRule, Invalid> {
        object.object(&[&CONDITIONS[..], &["profile"]].concat())?;
        let mut rule = ProfileRule::default();
        for key in CONDITIONS {
            if let Some(field) = object.get(key).optional() {
                let value = field.count(1..=u32::MAX).map(|count| count.to_string());
                let value = value.or_else(|error| match field.text() {
                    Err(_) if key == "gpus" => Err(error),
                    text => text.map(str::to_owned),
                })?;
                rule.set(key, &value).map_err(|problem| field.invalid(problem))?;
            }
        }
        let field = object.get("profile");
        rule.profile =
            profile_or_mix(field.text()?).map_err(|error| field.invalid(format!("is invalid: {error}")))?;
        Ok(rule)
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        let repeated = match key {
            "gpus" => {
                let invalid = || {
                    format!(
                        "must be a count or a range, such as 8, 2-8, or 64-, but is \"{}\"",
                        excerpt(value)
                    )
                };
                self.gpus.replace(parse_range(value).ok_or_else(invalid)?).is_some()
            }
            _ if !CONDITIONS.contains(&key) => {
                return Err(format!("is not a known condition; expected {}", CONDITIONS.join(", ")));
            }
            _ if value.is_empty() || value.contains([':', ',']) || value.trim() != value => {
                return Err("must be one name, without colons or commas".into());
            }
            "account" => self.account.replace(value.into()).is_some(),
            "user" => self.user.replace(value.into()).is_some(),
            _ => self.partition.replace(value.into()).is_some(),
        };
        if repeated { Err("is given twice in one rule".into()) } else { Ok(()) }
    }
}

fn profile_or_mix(text: &str) -> Result<Option<Profile>, ProfileError> {
    if text.trim().eq_ignore_ascii_case("mixed") { Ok(None) } else { text.parse().map(Some) }
}

fn parse_range(text: &str) -> Option<RangeInclusive<u32>> {
    let (least, most) = text.split_once('-').unwrap_or((text, text));
    let most = if most.trim().is_empty() { u32::MAX } else { most.trim().parse().ok()? };
    least.trim().parse().ok().filter(|least| (1..=most).contains(least)).map(|least| least..=most)
}

impl fmt::Display for ProfileRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (key, name) in CONDITIONS.iter().zip([&self.account, &self.user, &self.partition]) {
            if let Some(name) = name {
                write!(f, "{key}={name}:")?;
            }
        }
        match self.gpus.clone().map(RangeInclusive::into_inner) {
            Some((least, u32::MAX)) => write!(f, "gpus={least}-:")?,
            Some((least, most)) if least == most => write!(f, "gpus={least}:")?,
            Some((least, most)) => write!(f, "gpus={least}-{most}:")?,
            None => {}
        }
        match self.profile {
            Some(profile) => profile.fmt(f),
            None => f.write_str("mixed"),
        }
    }
}

impl fmt::Display for Profiles {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.rules[..] {
            [] => f.write_str(if self.off { "off" } else { "trace" }),
            rules => f.write_str(&rules.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")),
        }
    }
}

impl From<Profile> for Profiles {
    /// The same profile for every GPU job that has none of its own.
    fn from(profile: Profile) -> Profiles {
        Profiles { off: false, rules: vec![ProfileRule { profile: Some(profile), ..ProfileRule::default() }] }
    }
}

impl FromStr for Profiles {
    type Err = ProfilesError;

    /// Reads the text form, or JSON.
    fn from_str(text: &str) -> Result<Profiles, ProfilesError> {
        if text.trim_start().starts_with(['[', '{', '"']) {
            Self::from_value(&document::parse_json(text).map_err(ProfilesError::Syntax)?)
        } else {
            Self::from_text(text)
        }
    }
}

impl Serialize for Profiles {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        document::serialize(&self.to_string().into(), serializer)
    }
}

impl<'de> Deserialize<'de> for Profiles {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::from_value(&document::deserialize(deserializer)?).map_err(serde::de::Error::custom)
    }
}
