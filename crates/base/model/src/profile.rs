//! How a job computes and communicates in each training step, and the text form of that profile.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::SimDuration;

const MAX_BYTES: u64 = 1 << 50;
const BYTE_UNITS: [(&str, u64); 9] = [
    ("TiB", 1 << 40),
    ("TB", 1_000_000_000_000),
    ("GiB", 1 << 30),
    ("GB", 1_000_000_000),
    ("MiB", 1 << 20),
    ("MB", 1_000_000),
    ("KiB", 1 << 10),
    ("kB", 1_000),
    ("B", 1),
];
const TIME_UNITS: [(&str, u64); 3] = [("s", 1_000_000), ("ms", 1_000), ("us", 1)];

/// How a job divides its work among its GPUs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Parallelism {
    /// The GPUs never communicate.
    None,
    /// Every GPU has a copy of the model, and the gradients are all-reduced once per step.
    Data,
    /// Groups of GPUs split each layer, and wait for an all-reduce after it.
    Tensor,
    /// Groups of GPUs hold different experts, and wait for all-to-alls that route the tokens.
    Expert,
}

impl Parallelism {
    /// The name in files and on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Parallelism::None => "none",
            Parallelism::Data => "data-parallel",
            Parallelism::Tensor => "tensor-parallel",
            Parallelism::Expert => "mixture-of-experts",
        }
    }

    /// The name on a label.
    pub const fn title(self) -> &'static str {
        match self {
            Parallelism::None => "No communication",
            Parallelism::Data => "Data parallel",
            Parallelism::Tensor => "Tensor parallel",
            Parallelism::Expert => "Mixture of experts",
        }
    }

    const fn defaults(self) -> Profile {
        match self {
            Parallelism::None => Profile::NONE,
            Parallelism::Data => Profile::DATA_PARALLEL,
            Parallelism::Tensor => Profile::TENSOR_PARALLEL,
            Parallelism::Expert => Profile::MIXTURE_OF_EXPERTS,
        }
    }

    const fn parameters(self) -> &'static [&'static str] {
        match self {
            Parallelism::None => &["compute"],
            Parallelism::Data => &["compute", "gradients"],
            Parallelism::Tensor | Parallelism::Expert => &["compute", "gradients", "group", "count", "bytes"],
        }
    }
}

/// What one training step of a job consists of. It decides how much placement and faults slow the job down.
///
/// ```
/// use switchyard_model::Profile;
///
/// let profile: Profile = "data-parallel:compute=5s".parse()?;
/// assert_eq!(profile.gradients(), 16_000_000_000);
/// # Ok::<(), switchyard_model::ProfileError>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Profile {
    parallelism: Parallelism,
    compute_us: u32,
    gradients: u64,
    group: u8,
    count: u16,
    bytes: u64,
}

impl Profile {
    /// No communication. Only a slow GPU slows the job down.
    pub const NONE: Profile = Profile {
        parallelism: Parallelism::None,
        compute_us: 1_000_000,
        gradients: 0,
        group: 1,
        count: 0,
        bytes: 0,
    };
    /// A model with 8 billion parameters, whose gradients have 2 bytes each.
    pub const DATA_PARALLEL: Profile = Profile {
        parallelism: Parallelism::Data,
        compute_us: 500_000,
        gradients: 16_000_000_000,
        ..Profile::NONE
    };
    /// 80 layers with four all-reduces each, of 8,192 tokens × 8,192 activations × 2 bytes.
    pub const TENSOR_PARALLEL: Profile = Profile {
        parallelism: Parallelism::Tensor,
        gradients: 4_000_000_000,
        group: 8,
        count: 320,
        bytes: 128 << 20,
        ..Profile::NONE
    };
    /// 50 layers with four all-to-alls each, among 64 GPUs.
    pub const MIXTURE_OF_EXPERTS: Profile = Profile {
        parallelism: Parallelism::Expert,
        gradients: 4_000_000_000,
        group: 64,
        count: 200,
        bytes: 256 << 20,
        ..Profile::NONE
    };

    /// How the job divides its work.
    pub const fn parallelism(&self) -> Parallelism {
        self.parallelism
    }

    /// The time that a healthy GPU spends computing in each step.
    pub fn compute(&self) -> SimDuration {
        SimDuration::from_micros(self.compute_us.into())
    }

    /// The bytes that each GPU all-reduces with its counterparts in the other groups. This overlaps with computing.
    pub const fn gradients(&self) -> u64 {
        self.gradients
    }

    /// The largest number of GPUs that share one copy of the model.
    pub const fn group(&self) -> u32 {
        self.group as u32
    }

    /// The number of collectives inside each group per step. The GPUs wait for these.
    pub const fn count(&self) -> u32 {
        self.count as u32
    }

    /// The size in bytes of each collective inside a group.
    pub const fn bytes(&self) -> u64 {
        self.bytes
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), ProfileError> {
        let invalid = |expected| ProfileError::Value { key: key.into(), value: excerpt(value), expected };
        let size = || parse_bytes(value).filter(|&bytes| bytes > 0).ok_or_else(|| invalid(SIZE));
        match key {
            "compute" => {
                let micros = parse_amount(value, &TIME_UNITS, 1_000_000);
                let micros = micros.filter(|micros| (1..=3_600_000_000).contains(micros));
                self.compute_us = micros.ok_or_else(|| invalid("a time from 1us to 3600s"))? as u32;
            }
            "gradients" => self.gradients = size()?,
            "bytes" => self.bytes = size()?,
            "group" => {
                let group = value.parse().ok().filter(|&group| group > 0);
                self.group = group.ok_or_else(|| invalid("a number of GPUs from 1 to 255"))?;
            }
            _ => {
                let count = value.parse().ok().filter(|&count| count > 0);
                self.count = count.ok_or_else(|| invalid("a whole number from 1 to 65535"))?;
            }
        }
        Ok(())
    }
}

const SIZE: &str = "a size from 1B to 1024TiB, such as 256MiB or 16GB";

/// Why some text is not a profile.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum ProfileError {
    #[error("unknown profile \"{0}\"; expected data-parallel, tensor-parallel, mixture-of-experts, or none")]
    Name(String),
    #[error("profile {} has no parameter \"{key}\"; valid parameters: {}", .profile.name(), .profile.parameters().join(", "))]
    Parameter { profile: Parallelism, key: String },
    #[error("profile parameter \"{0}\" is given twice")]
    Repeated(String),
    #[error("profile parameter \"{key}\" must be {expected}, but is \"{value}\"")]
    Value { key: String, value: String, expected: &'static str },
}

fn excerpt(text: &str) -> String {
    text.chars().take(40).flat_map(char::escape_debug).collect()
}

impl FromStr for Profile {
    type Err = ProfileError;

    fn from_str(text: &str) -> Result<Profile, ProfileError> {
        let mut parts = text.split(':').map(str::trim);
        let name = parts.next().unwrap_or_default();
        let mut profile = match name.to_ascii_lowercase().replace(['_', ' '], "-").as_str() {
            "none" | "no-communication" => Profile::NONE,
            "data-parallel" | "dp" => Profile::DATA_PARALLEL,
            "tensor-parallel" | "tp" => Profile::TENSOR_PARALLEL,
            "mixture-of-experts" | "moe" => Profile::MIXTURE_OF_EXPERTS,
            _ => return Err(ProfileError::Name(excerpt(name))),
        };
        let mut seen = Vec::new();
        for part in parts {
            let (key, value) = part.split_once('=').unwrap_or((part, ""));
            let known =
                profile.parallelism.parameters().iter().find(|own| own.eq_ignore_ascii_case(key.trim()));
            let Some(&key) = known else {
                return Err(ProfileError::Parameter { profile: profile.parallelism, key: excerpt(key) });
            };
            if seen.contains(&key) {
                return Err(ProfileError::Repeated(key.into()));
            }
            seen.push(key);
            profile.set(key, value.trim())?;
        }
        Ok(profile)
    }
}

impl fmt::Display for Profile {
    /// The name, followed by the parameters that differ from its defaults.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let defaults = self.parallelism.defaults();
        f.write_str(self.parallelism.name())?;
        if self.compute_us != defaults.compute_us {
            write!(f, ":compute={}", format_amount(self.compute_us.into(), &TIME_UNITS))?;
        }
        if self.gradients != defaults.gradients {
            write!(f, ":gradients={}", format_bytes(self.gradients))?;
        }
        if self.group != defaults.group {
            write!(f, ":group={}", self.group)?;
        }
        if self.count != defaults.count {
            write!(f, ":count={}", self.count)?;
        }
        if self.bytes != defaults.bytes {
            write!(f, ":bytes={}", format_bytes(self.bytes))?;
        }
        Ok(())
    }
}

impl TryFrom<String> for Profile {
    type Error = ProfileError;

    fn try_from(text: String) -> Result<Profile, ProfileError> {
        text.parse()
    }
}

impl From<Profile> for String {
    fn from(profile: Profile) -> String {
        profile.to_string()
    }
}

/// Reads a size of up to 1,024 TiB, such as `4096`, `16GB`, or `0.5 GiB`. As in nccl-tests, `8G` means 8 GiB.
pub fn parse_bytes(text: &str) -> Option<u64> {
    let short = [("T", 1 << 40), ("G", 1 << 30), ("M", 1 << 20), ("K", 1 << 10)];
    let bytes = parse_amount(text, &BYTE_UNITS, 1).or_else(|| parse_amount(text, &short, 1));
    bytes.filter(|&bytes| bytes <= MAX_BYTES)
}

/// Writes a size exactly, in the largest unit that divides it.
pub fn format_bytes(bytes: u64) -> String {
    format_amount(bytes, &BYTE_UNITS)
}

/// Parses a number followed by one of `units`. A number without a unit is multiplied by `bare`.
fn parse_amount(text: &str, units: &[(&str, u64)], bare: u64) -> Option<u64> {
    let text = text.trim();
    let number = text.trim_end_matches(|letter: char| letter.is_ascii_alphabetic());
    let factor = match &text[number.len()..] {
        "" => bare,
        unit => units.iter().find(|(name, _)| name.eq_ignore_ascii_case(unit))?.1,
    };
    let amount = number.trim().parse::<f64>().ok()? * factor as f64;
    (amount.is_finite() && amount >= 0.0).then(|| amount.round() as u64)
}

fn format_amount(amount: u64, units: &[(&str, u64)]) -> String {
    let fits = units.iter().find(|(_, factor)| amount >= *factor && amount.is_multiple_of(*factor));
    fits.map_or_else(|| amount.to_string(), |(name, factor)| format!("{}{name}", amount / factor))
}
