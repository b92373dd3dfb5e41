//! Parses Slurm's priority parameters.

use std::sync::Arc;

use super::{SettingError, SettingNote, items};
use crate::order::{Amounts, ByResource, Flag};
use crate::{FairShare, Multifactor, PriorityOptions, UsageReset};

const BILLING: &str = "TRESBillingWeights";
const DAMPENING: &str = "FairShareDampeningFactor";
/// The largest allowed weight, which keeps every usage total finite.
const WEIGHT_MAX: f64 = 1e18;

/// Whether `key` is a priority parameter.
pub(super) fn is_ours(key: &str) -> bool {
    let mut known = Multifactor::KEYS.iter().chain([&DAMPENING]);
    known.any(|known| known.eq_ignore_ascii_case(key)) || billed_partition(key).is_some()
}

/// The partition that a billing key names: `gpu` for `TRESBillingWeights.gpu`, or an empty string for plain
/// `TRESBillingWeights`.
fn billed_partition(key: &str) -> Option<&str> {
    let (key, partition) = key.split_once('.').unwrap_or((key, ""));
    key.eq_ignore_ascii_case(BILLING).then_some(partition)
}

impl Multifactor {
    /// Sets any priority parameter, including those in its [`options`](Self::options).
    pub(super) fn set_parameter(&mut self, key: &str, value: &str) -> Result<Vec<SettingNote>, SettingError> {
        let wrong = |key, expected| SettingError::Value { key, expected, found: value.to_owned() };
        let mut notes = Vec::new();
        match key.trim().to_ascii_lowercase().as_str() {
            _ if let Some(partition) = billed_partition(key) => {
                let weights = weights(BILLING, value, &mut notes);
                let weights =
                    weights.ok_or_else(|| wrong(BILLING, "a list such as CPU=1.0,Mem=0.25G,GRES/gpu=8"))?;
                match value.trim() {
                    "" => self.options_mut().billing.remove(partition),
                    _ => self.options_mut().billing.insert(partition.to_owned(), weights),
                };
            }
            "priorityweighttres" => {
                let (key, expected) =
                    ("PriorityWeightTRES", "a list such as CPU=1000,Mem=2000,GRES/gpu=3000");
                self.set_tres_weights(weights(key, value, &mut notes).ok_or_else(|| wrong(key, expected))?);
            }
            "fairsharedampeningfactor" => {
                let factor = value.trim().parse().ok().filter(|factor| *factor > 0);
                let factor = factor.ok_or_else(|| wrong(DAMPENING, "a positive integer"))?;
                self.options_mut().dampening = (factor > 1).then_some(factor);
            }
            "priorityusageresetperiod" => {
                let periods = [("MONTHLY", 1), ("QUARTERLY", 3), ("YEARLY", 12)];
                let period = periods.iter().find(|(word, _)| word.eq_ignore_ascii_case(value.trim()));
                self.options_mut().reset_months = period.map_or(0, |(_, months)| *months);
                self.usage_reset = UsageReset::None;
                if period.is_none() {
                    let expected = "NONE, NOW, DAILY, WEEKLY, MONTHLY, QUARTERLY or YEARLY";
                    return self.set(key, value).map_err(|_| wrong("PriorityUsageResetPeriod", expected));
                }
            }
            "priorityflags" => {
                for word in value.split(',') {
                    match flags(word) {
                        [] => notes.extend(self.set(key, word)?),
                        flags => {
                            self.options_mut().flags.retain(|flag| !flags.contains(flag));
                            self.options_mut().flags.extend(flags);
                            if flags == [Flag::DepthOblivious] {
                                self.fair_share = FairShare::Classic;
                            }
                        }
                    }
                }
            }
            _ => return self.set(key, value),
        }
        Ok(notes)
    }

    pub(super) fn options_mut(&mut self) -> &mut PriorityOptions {
        Arc::make_mut(&mut self.options)
    }

    fn set_tres_weights(&mut self, weights: ByResource) {
        let others = &mut Arc::make_mut(&mut self.options).tres;
        others.extend(weights);
        let plain = &mut self.weights.tres;
        for (name, field) in
            [("cpu", &mut plain.cpus), ("mem", &mut plain.memory), ("gres/gpu", &mut plain.gpus)]
        {
            let Some(&weight) = others.get(name) else { continue };
            *field = 0;
            if f64::from(weight as u32).total_cmp(&weight).is_eq() {
                *field = weight as u32;
                others.remove(name);
            }
        }
    }
}

fn flags(word: &str) -> &'static [Flag] {
    match word.trim().to_ascii_uppercase().as_str() {
        "ACCRUE_ALWAYS" => &[Flag::AccrueAlways],
        "DEPTH_OBLIVIOUS" => &[Flag::DepthOblivious],
        "MAX_TRES" => &[Flag::MaxTres],
        "MAX_TRES_GRES" => &[Flag::MaxTresGres],
        "NO_NORMAL_ALL" => &[Flag::NoNormalPart, Flag::NoNormalQos, Flag::NoNormalTres],
        "NO_NORMAL_PART" => &[Flag::NoNormalPart],
        "NO_NORMAL_QOS" => &[Flag::NoNormalQos],
        "NO_NORMAL_TRES" => &[Flag::NoNormalTres],
        _ => &[],
    }
}

/// Parses `CPU=1.0,Mem=0.25G`. A suffix gives the weight's unit, here 0.25 per GiB (`slurm_protocol_api.c`).
fn weights(key: &'static str, list: &str, notes: &mut Vec<SettingNote>) -> Option<ByResource> {
    let mut weights = ByResource::new();
    for item in items(&list.to_ascii_lowercase()) {
        let (name, text) = item.split_once('=').map(|(name, text)| (name.trim(), text.trim()))?;
        let (number, unit) = text.split_at(text.trim_end_matches(char::is_alphabetic).len());
        let weight = number.parse().ok().filter(|weight: &f64| weight.abs() <= WEIGHT_MAX)?;
        let steps = unit.chars().next().map_or(Some(0), |unit| " kmgtp".find(unit))?;
        let steps = steps.saturating_sub(if name == "mem" { 2 } else { 0 });
        if Amounts::default().get(name).is_some() {
            weights.insert(name.to_owned(), weight / (1_u64 << (10 * steps)) as f64);
        } else {
            notes.push(SettingNote::NotModelled { key, value: name.to_owned() });
        }
    }
    Some(weights)
}
