//! `PreemptMode` as text: one mode, and flags.

use std::str::FromStr;

use switchyard_model::PreemptMode;
use thiserror::Error;

/// A parsed `PreemptMode` value, such as `REQUEUE,WITHIN`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PreemptSetting {
    /// What happens to victims; `None` for `OFF` and for its other name `CLUSTER`.
    pub base: Option<PreemptMode>,
    /// `WITHIN`: jobs may also preempt within their own QOS.
    pub within: bool,
    /// `PRIORITY`: a job must have a higher priority than its victim.
    pub priority: bool,
    /// `GANG`: jobs take turns on the same nodes. It is read, but not modeled.
    pub gang: bool,
}

/// The reason that a `PreemptMode` value is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum PreemptSettingError {
    /// More than one mode.
    #[error("PreemptMode={text} sets two modes, {first} and {second}; keep one of them")]
    TwoModes {
        /// The value that was given.
        text: String,
        first: String,
        /// The second mode.
        second: String,
    },
    /// `GANG` is combined with a flag that excludes it.
    #[error("PreemptMode={text} combines GANG with {flag}; keep one of them")]
    GangWith {
        /// The value that was given.
        text: String,
        /// `WITHIN` or `PRIORITY`.
        flag: &'static str,
    },
    /// Jobs would be suspended, which isn't modeled.
    #[error("PreemptMode={text} suspends jobs, which is not modeled; use REQUEUE or CANCEL")]
    Suspends {
        /// The value that was given.
        text: String,
    },
    /// An unknown mode or flag.
    #[error(
        "PreemptMode={text}: unknown mode \"{word}\"; use OFF, CANCEL or REQUEUE, optionally with WITHIN or PRIORITY"
    )]
    Unknown {
        /// The value that was given.
        text: String,
        word: String,
    },
}

impl PreemptSetting {
    /// The mode for jobs of a QOS that has this setting, or `None` if nothing is set. A flag without a mode counts as
    /// set, and protects the jobs from preemption.
    pub const fn of_qos(&self) -> Option<PreemptMode> {
        match self.base {
            Some(mode) => Some(mode),
            None if self.within || self.priority || self.gang => Some(PreemptMode::Off),
            None => None,
        }
    }
}

impl FromStr for PreemptSetting {
    type Err = PreemptSettingError;

    fn from_str(text: &str) -> Result<Self, PreemptSettingError> {
        let mut setting = PreemptSetting::default();
        let mut base: Option<String> = None;
        for word in text.split(',').map(str::trim).filter(|word| !word.is_empty()) {
            let upper = word.to_ascii_uppercase();
            let mode = match upper.as_str() {
                "OFF" | "CLUSTER" => None,
                "CANCEL" => Some(PreemptMode::Cancel),
                "REQUEUE" => Some(PreemptMode::Requeue),
                "WITHIN" | "PRIORITY" | "GANG" => {
                    setting.within |= upper == "WITHIN";
                    setting.priority |= upper == "PRIORITY";
                    setting.gang |= upper == "GANG";
                    continue;
                }
                "SUSPEND" | "ON" => return Err(PreemptSettingError::Suspends { text: text.to_owned() }),
                _ => {
                    return Err(PreemptSettingError::Unknown {
                        text: text.to_owned(),
                        word: word.to_owned(),
                    });
                }
            };
            if let Some(first) = base {
                return Err(PreemptSettingError::TwoModes { text: text.to_owned(), first, second: upper });
            }
            setting.base = mode;
            base = Some(upper);
        }
        match (setting.gang, setting.within, setting.priority) {
            (true, true, _) => Err(PreemptSettingError::GangWith { text: text.to_owned(), flag: "WITHIN" }),
            (true, _, true) => Err(PreemptSettingError::GangWith { text: text.to_owned(), flag: "PRIORITY" }),
            _ => Ok(setting),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_mode_and_flags_in_any_case() {
        let read = |text: &str| text.parse::<PreemptSetting>().unwrap();
        let within = PreemptSetting { base: Some(PreemptMode::Requeue), within: true, ..Default::default() };
        assert_eq!(read("requeue,Within"), within);
        assert_eq!(
            read("PRIORITY, cancel,"),
            PreemptSetting { base: Some(PreemptMode::Cancel), priority: true, ..Default::default() }
        );
        assert_eq!(read("off"), PreemptSetting::default());
        assert_eq!(read("CLUSTER,GANG"), PreemptSetting { gang: true, ..Default::default() });
        assert_eq!(read(""), PreemptSetting::default());
    }

    #[test]
    fn a_qos_with_a_flag_alone_is_protected() {
        let of = |text: &str| text.parse::<PreemptSetting>().unwrap().of_qos();
        assert_eq!(of(""), None);
        assert_eq!(of("OFF"), None);
        assert_eq!(of("WITHIN"), Some(PreemptMode::Off));
        assert_eq!(of("CANCEL,WITHIN"), Some(PreemptMode::Cancel));
    }

    #[test]
    fn refusals_say_what_to_do() {
        let said = |text: &str| text.parse::<PreemptSetting>().unwrap_err().to_string();
        insta::assert_snapshot!(said("CANCEL,REQUEUE"), @"PreemptMode=CANCEL,REQUEUE sets two modes, CANCEL and REQUEUE; keep one of them");
        insta::assert_snapshot!(said("off,cancel"), @"PreemptMode=off,cancel sets two modes, OFF and CANCEL; keep one of them");
        insta::assert_snapshot!(said("GANG,WITHIN"), @"PreemptMode=GANG,WITHIN combines GANG with WITHIN; keep one of them");
        insta::assert_snapshot!(said("on"), @"PreemptMode=on suspends jobs, which is not modeled; use REQUEUE or CANCEL");
        insta::assert_snapshot!(said("kill"), @r#"PreemptMode=kill: unknown mode "kill"; use OFF, CANCEL or REQUEUE, optionally with WITHIN or PRIORITY"#);
    }
}
