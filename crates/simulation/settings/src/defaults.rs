//! The named sets of defaults. Each setting's row holds its own values.

use crate::{RunSpec, Setting};

/// Which values a request gets for the settings that it leaves out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Defaults {
    /// The defaults of the command and the library. They are the simulation's own, so an input file can override them.
    #[default]
    Command,
    /// The defaults of version 1 of links and kept runs. Both formats leave these values out, so they must never change.
    LinkV1,
    /// The defaults of the cluster that a new visitor sees.
    NewVisit,
}

impl Setting {
    /// The value in this set of defaults. A set without its own value inherits that of the set before it.
    pub fn default_in(&self, defaults: Defaults) -> Option<&'static str> {
        self.defaults.iter().rfind(|(set, _)| *set as u8 <= defaults as u8).map(|(_, value)| *value)
    }
}

impl Defaults {
    /// A spec with every default of this set.
    pub fn spec(self) -> RunSpec {
        let mut spec = RunSpec::default();
        for setting in Setting::all() {
            let parsed = setting.default_in(self).map_or(Ok(()), |value| spec.set(setting, value));
            debug_assert!(parsed.is_ok(), "the default of {setting} is invalid: {parsed:?}");
        }
        spec
    }
}
