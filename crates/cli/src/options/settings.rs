//! The flags for the settings of a run, generated from the settings table.

use std::marker::PhantomData;
use std::path::Path;

use clap::{Arg, ArgAction, ArgMatches, Command};
use switchyard_inputs::values::{assign, file_named};
use switchyard_settings::{FrontEnd, PolicySpec, RunSpec, Setting, table};

use crate::failure::Failure;
use crate::session;

/// Says which settings a command has flags for.
pub(crate) trait Scope {
    const FRONT_END: FrontEnd = FrontEnd::Replay;

    fn includes(_: &Setting) -> bool {
        true
    }
}

/// The commands that replay a workload.
#[derive(Debug)]
pub(crate) struct ForReplay;

/// The command that runs a scenario.
#[derive(Debug)]
pub(crate) struct ForScenario;

/// The commands that write a workload to a file.
#[derive(Debug)]
pub(crate) struct ForRewrite;

impl Scope for ForReplay {}

impl Scope for ForScenario {
    const FRONT_END: FrontEnd = FrontEnd::Run;
}

impl Scope for ForRewrite {
    fn includes(setting: &Setting) -> bool {
        [&table::LOAD, &table::SHAKE, &table::LIMITS].contains(&setting)
    }
}

/// The values as they were typed. They are parsed after the command line, because some of them name files.
#[derive(Debug)]
pub(crate) struct SettingArgs<S = ForReplay> {
    given: Vec<(&'static Setting, Vec<String>)>,
    scope: PhantomData<S>,
}

impl<S: Scope> SettingArgs<S> {
    pub(crate) fn spec(&self) -> Result<RunSpec, Failure> {
        self.spec_for(None)
    }

    /// With a scenario, `--policy` can also name one of that file's own policies.
    pub(crate) fn spec_for(&self, scenario: Option<&Path>) -> Result<RunSpec, Failure> {
        let mut spec = RunSpec::default();
        for (setting, values) in &self.given {
            let value = values.join(&setting.separator.map(String::from).unwrap_or_default());
            if scenario.is_some()
                && **setting == table::POLICY
                && let Ok(policy) = PolicySpec::with_any_name(&value)
            {
                spec.policy = Some(policy);
            } else {
                assign(&mut spec, S::FRONT_END, setting.key, &value, &session::new())?;
            }
        }
        Ok(spec)
    }

    /// The files that the flags name.
    pub(crate) fn files(&self) -> impl Iterator<Item = &Path> {
        self.given.iter().flat_map(|(setting, values)| {
            values.iter().filter_map(|value| file_named(setting, value, &session::new()))
        })
    }
}

fn flag(setting: &'static Setting) -> Arg {
    let mut arg = Arg::new(setting.key)
        .long(setting.key)
        .aliases(setting.aliases)
        .value_name(setting.value_name)
        .help_heading(setting.group.heading())
        .help(setting.summary())
        .allow_negative_numbers(true)
        .action(if setting.separator.is_some() { ArgAction::Append } else { ArgAction::Set });
    let choices = (setting.choices)();
    if !choices.is_empty() {
        // The descriptions would fill several screens, so the help only points to them.
        let names = choices.join(", ");
        arg = arg.long_help(format!(
            "{}\n\nOne of {names}. Run `switchyard policies` for descriptions.",
            setting.help
        ));
    } else if setting.help != setting.summary() {
        arg = arg.long_help(setting.help);
    }
    arg
}

impl<S: Scope> clap::Args for SettingArgs<S> {
    fn augment_args(command: Command) -> Command {
        // A setting that the command doesn't support keeps a hidden flag, so that the error can say why.
        let settings = Setting::all().filter(|setting| S::includes(setting));
        command.args(settings.map(|setting| flag(setting).hide(!setting.supports(S::FRONT_END))))
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl<S: Scope> clap::FromArgMatches for SettingArgs<S> {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let values =
            |setting: &'static Setting| Some((setting, matches.get_many(setting.key)?.cloned().collect()));
        let given = Setting::all().filter(|setting| S::includes(setting)).filter_map(values).collect();
        Ok(SettingArgs { given, scope: PhantomData })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}
