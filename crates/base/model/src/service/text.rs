//! Reads and prints a service as `NAME:FIELD=VALUE,...`.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::clock::{parse_date, print_date};
use super::demand::{parse_amount, parse_offset, print_amount};
use super::{Service, ServiceError};
use crate::{SimDuration, duration};

const FIELDS: &str = "gpus, min, max, load, delay, early, target, demand, date, start, peak, capacity, until, priority, queue, partition and qos";
const MAX_REPLICAS: u32 = 100_000;
const MAX_GPUS: u32 = 4_096;
const MAX_NAME: usize = 40;

/// The name and the fields of a service's text.
pub(super) fn split(text: &str) -> Result<(&str, &str), ServiceError> {
    let (name, fields) = text.split_once(':').unwrap_or((text, ""));
    let name = name.trim();
    let is_allowed = |letter: char| letter.is_alphanumeric() || "-_.".contains(letter);
    if !(1..=MAX_NAME).contains(&name.chars().count()) || !name.chars().all(is_allowed) {
        return Err(ServiceError(format!(
            "a service starts with a name of up to {MAX_NAME} letters, digits, dots, dashes or underscores, as in chat:gpus=8,min=4,max=20"
        )));
    }
    Ok((name, fields))
}

impl Service {
    pub(super) fn set_fields(&mut self, fields: &str) -> Result<(), ServiceError> {
        for field in fields.split(',').map(str::trim).filter(|field| !field.is_empty()) {
            let Some((key, value)) = field.split_once('=') else {
                return Err(self.error(&format!("expected FIELD=VALUE, but found \"{field}\"")));
            };
            let key = key.trim().to_ascii_lowercase();
            self.set(&key, value.trim()).map_err(|problem| self.error(&format!("{key}: {problem}")))?;
        }
        Ok(())
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        match key {
            "gpus" => self.gpus = whole(value, 1, MAX_GPUS)?,
            "min" => self.min = whole(value, 0, MAX_REPLICAS)?,
            "max" => self.max = whole(value, 1, MAX_REPLICAS)?,
            "load" => self.load = days_at_most(value, 1)?,
            "delay" => self.delay = days_at_most(value, 7)?,
            "early" => self.early = days_at_most(value, 7)?,
            "target" => self.target = percentage(value)?,
            "demand" => self.demand = value.parse()?,
            "date" => self.date = Some(parse_date(value)?),
            "start" if value.contains(':') => self.start = Some(parse_offset(value)?),
            "start" => self.start = Some(days_at_most(value, 1_001)?),
            "peak" => self.peak = Some(whole(value, 1, MAX_REPLICAS)?),
            "capacity" => match parse_amount(value)? {
                0 => return Err("must be at least 0.001".to_owned()),
                requests => self.capacity = Some(requests),
            },
            "until" => match days_at_most(value, 1_000)? {
                SimDuration::ZERO => return Err("must be more than zero".to_owned()),
                until => self.until = Some(until),
            },
            "priority" => self.priority = whole(value, 0, 1_000)? as u16,
            "queue" => self.queue = Some(name(value)?),
            "partition" => self.partition = Some(name(value)?),
            "qos" => self.qos = Some(name(value)?),
            _ => return Err(format!("there is no such field; the fields are {FIELDS}")),
        }
        Ok(())
    }
}

fn whole(text: &str, least: u32, most: u32) -> Result<u32, String> {
    let number = text.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| format!("expected a whole number from {least} to {most}, but found \"{text}\""))
}

/// Reads `70%`, `70` or `0.7`.
fn percentage(text: &str) -> Result<u8, String> {
    let fraction =
        text.parse::<f64>().ok().filter(|share| *share <= 1.0).map(|share| (100.0 * share).round() as u8);
    let percent = fraction.or_else(|| text.trim_end_matches('%').trim_end().parse().ok());
    percent
        .filter(|percent| (1..=100).contains(percent))
        .ok_or_else(|| format!("expected a utilization from 1% to 100%, but found \"{text}\""))
}

fn days_at_most(text: &str, days: u64) -> Result<SimDuration, String> {
    // Elsewhere a bare number means seconds, but `load=25` is far more likely to mean minutes.
    if text.parse::<f64>().is_ok_and(|number| number > 0.0) {
        return Err(format!("add a unit, as in {text}min or {text}s"));
    }
    let (length, most) = (duration::parse(text)?, SimDuration::from_secs(days * 86_400));
    if length > most { Err(format!("must be at most {}", duration::print(most))) } else { Ok(length) }
}

fn name(text: &str) -> Result<Arc<str>, String> {
    if text.is_empty() || text.contains(|letter: char| letter == ';' || letter.is_control()) {
        return Err("expected a name".to_owned());
    }
    Ok(text.into())
}

impl FromStr for Service {
    type Err = ServiceError;

    fn from_str(text: &str) -> Result<Service, ServiceError> {
        let (name, fields) = split(text)?;
        let mut service = Service::new(name);
        service.set_fields(fields)?;
        service.check()?;
        Ok(service)
    }
}

/// The size, load time and demand are always printed, and the other fields if they differ from their defaults.
impl fmt::Display for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Service { name, gpus, min, max, demand, .. }, default) = (self, Service::new(""));
        write!(f, "{name}:gpus={gpus},min={min},max={max},load={}", duration::print(self.load))?;
        let optional = [
            ("delay", (self.delay != default.delay).then(|| duration::print(self.delay))),
            ("early", (self.early != default.early).then(|| duration::print(self.early))),
            ("target", (self.target != default.target).then(|| format!("{}%", self.target))),
            ("date", self.date.map(print_date)),
            ("start", self.start.map(duration::print)),
            ("peak", self.peak.map(|peak| peak.to_string())),
            ("capacity", self.capacity.map(print_amount)),
            ("until", self.until.map(duration::print)),
            ("priority", (self.priority != default.priority).then(|| self.priority.to_string())),
            ("queue", self.queue.as_deref().map(str::to_owned)),
            ("partition", self.partition.as_deref().map(str::to_owned)),
            ("qos", self.qos.as_deref().map(str::to_owned)),
        ];
        for (key, value) in optional {
            if let Some(value) = value {
                write!(f, ",{key}={value}")?;
            }
        }
        write!(f, ",demand={demand}")
    }
}

impl Serialize for Service {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Service {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Service, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}
