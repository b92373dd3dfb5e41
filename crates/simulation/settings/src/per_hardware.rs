//! Settings that can have a different value for each kind of hardware, as in `dgx-h100:2.50,dgx-b200:4`.

use std::fmt;
use std::str::FromStr;

use switchyard_fabric::Hardware;
use switchyard_model::{Price, PriceError};

use crate::RunSpec;
use crate::values::joined;

/// Each value with the name of its hardware. A value without a name applies to all other hardware.
#[derive(Clone, Debug, PartialEq)]
pub struct PerHardware<T>(Vec<(Option<String>, T)>);

/// How many times faster GPU jobs run than their recorded or generated runtimes, as the user measured it.
pub type Speedup = PerHardware<f64>;
/// What a GPU-hour costs.
pub type Prices = PerHardware<Price>;

impl<T> Default for PerHardware<T> {
    fn default() -> Self {
        PerHardware(Vec::new())
    }
}

impl<T: Copy> PerHardware<T> {
    /// The value that is listed under the name of this hardware.
    pub fn listed(&self, hardware: &Hardware) -> Option<T> {
        let is_named =
            |name: &String| name.replace('_', "-").eq_ignore_ascii_case(&hardware.name.replace('_', "-"));
        self.0.iter().find(|(name, _)| name.as_ref().is_some_and(is_named)).map(|(_, value)| *value)
    }

    /// The value that applies on a cluster with this hardware.
    pub fn on(&self, hardware: Option<&Hardware>) -> Option<T> {
        let unnamed = || self.0.iter().find(|(name, _)| name.is_none()).map(|(_, value)| *value);
        hardware.and_then(|hardware| self.listed(hardware)).or_else(unnamed)
    }

    /// Gives the value that has no name to this hardware.
    pub fn assign_to(&mut self, hardware: &Hardware) {
        for (name, _) in self.0.iter_mut().filter(|(name, _)| name.is_none()) {
            *name = Some(hardware.name.to_string());
        }
    }

    fn parse(text: &str, noun: &str, parse: fn(&str) -> Result<T, String>) -> Result<Self, String> {
        let mut values = Vec::new();
        for item in text.split(',') {
            let (name, value) = match item.rsplit_once([':', '=']) {
                Some((name, value)) => (Some(name.trim().to_owned()), parse(value)?),
                None => (None, parse(item)?),
            };
            if values.iter().any(|(other, _)| *other == name) {
                return Err(format!(
                    "give only one {noun} for each hardware name, and write decimals with a period"
                ));
            }
            values.push((name, value));
        }
        Ok(PerHardware(values))
    }
}

impl FromStr for Speedup {
    type Err = String;

    fn from_str(text: &str) -> Result<Speedup, String> {
        Self::parse(text, "factor", |factor| {
            let factor = factor.trim().trim_end_matches('x').parse().ok();
            let expected = "expected a factor from 0.01 to 100 with an optional hardware name, such as 1.8 or dgx-b200:1.8";
            factor.filter(|factor| (0.01..=100.0).contains(factor)).ok_or_else(|| expected.to_owned())
        })
    }
}

impl FromStr for Prices {
    type Err = String;

    fn from_str(text: &str) -> Result<Prices, String> {
        let prices =
            Self::parse(text, "price", |price| price.parse().map_err(|error: PriceError| error.to_string()))?;
        // Otherwise, dgx-b200:4,50 would be read as $4, and $50 for all other hardware.
        if prices.0.iter().skip(1).any(|(name, _)| name.is_none()) {
            return Err(
                "put the price without a hardware name first, and write decimals with a period".to_owned()
            );
        }
        Ok(prices)
    }
}

impl<T: fmt::Display> fmt::Display for PerHardware<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let item = |(name, value): &(Option<String>, T)| match name {
            Some(name) => format!("{name}:{value}"),
            None => value.to_string(),
        };
        f.write_str(&joined(&self.0, ",", item))
    }
}

impl RunSpec {
    /// Sets one price for all hardware, unless the spec's own hardware already has that price.
    pub fn set_price(&mut self, price: Option<Price>) {
        if self.price.as_ref().and_then(|prices| prices.on(self.hardware())) != price {
            self.price = price.map(|price| PerHardware(vec![(None, price)]));
        }
    }
}
