//! `docs/reference/cli.md`, from clap's description of the command. Options that several commands share are described once.

use std::collections::{BTreeMap, BTreeSet};

use clap::{Arg, Command};

use super::{anchor, assert_current, table};
use crate::{exit, help};

const HEADS: [&str; 2] = ["argument", "meaning"];

/// Help that is longer than this many bytes is printed only once.
const LONG_HELP: usize = 50;

/// The help repeats this for every duration, and the page says it once at the top.
const BARE_NUMBER: &str = " A bare number means seconds.";

/// Options that another page explains, with a link to it. Their rows have only the first paragraph of their help.
const EXPLAINED: [(&str, &str); 14] = [
    ("calibrate", "[Calibration](../evidence/predictions.md#close-the-gap)"),
    ("columns", "[Tables](formats.md#tables)"),
    ("config", "[The protocol](../teach/agents.md#the-protocol)"),
    ("fault-trace", "[Recorded faults](../models/failures.md#recorded-faults)"),
    ("generate", "[Generating workloads](formats.md#generating-and-changing-workloads)"),
    ("limits", "[Time limits](settings.md#time-limits)"),
    ("llm", "[Language models](../models/hardware.md#language-models)"),
    ("param", "[Parameters](settings.md#parameters)"),
    ("policies", "[Policies](settings.md#policies)"),
    ("price", "[Price](settings.md#price)"),
    ("profiles", "[Assign profiles by rule](../models/hardware.md#assign-profiles-by-rule)"),
    ("script", "[The three functions](../teach/schedulers.md#the-three-functions)"),
    ("service", "[A service's fields](../cluster/inference.md#a-services-fields)"),
    ("speedup", "[Faster hardware](settings.md#faster-hardware)"),
];

fn arguments(command: &Command) -> impl Iterator<Item = &Arg> {
    command
        .get_positionals()
        .chain(command.get_arguments().filter(|arg| !arg.is_positional()))
        .filter(|arg| arg.get_id() != "help" && !arg.is_hide_set())
}

fn sentence(text: &str) -> String {
    let end = if text.ends_with(['.', '?']) { "" } else { "." };
    format!("{}{end}", text.replace('*', "\\*").replace('<', "&lt;").replace('\n', " "))
}

fn row(arg: &Arg) -> [String; 2] {
    let help = arg.get_long_help().or(arg.get_help()).unwrap().to_string();
    let mut text = help.split("\n\n").map(sentence).collect::<Vec<_>>().join(" ");
    text = text.replace(BARE_NUMBER, "");
    if let Some((before, _names)) = text.split_once(" One of ") {
        text = format!("{before} See [Policies](settings.md#policies).");
    }
    let explained = EXPLAINED.iter().find(|(long, _)| arg.get_long() == Some(*long));
    let has_details = help.contains("\n\n") || !arg.get_possible_values().is_empty();
    if let Some((_, link)) = explained.filter(|_| has_details && arg.get_action().takes_values()) {
        text = format!("{} See {link}.", sentence(help.split("\n\n").next().unwrap()));
    } else if arg.get_action().takes_values() {
        if let Some(default) = arg.get_default_values().first() {
            text += &format!(" Default: `{}`.", default.display());
        }
        for value in arg.get_possible_values().iter().filter(|_| !arg.is_hide_possible_values_set()) {
            text += &format!("<br>`{}`", value.get_name());
            text.extend(value.get_help().map(|help| format!(": {}", sentence(&help.to_string()))));
        }
    }
    let short = arg.get_short().map(|letter| format!("`-{letter}`, ")).unwrap_or_default();
    let aliases = arg.get_visible_aliases().unwrap_or_default();
    let aliases: String = aliases.iter().map(|alias| format!(", `--{alias}`")).collect();
    [format!("{short}`{arg}`{aliases}"), text]
}

/// `groups` has the names of all shared options under each heading, and `described` the command that first had each row.
fn section(
    command: &Command,
    groups: &BTreeMap<&str, BTreeSet<&str>>,
    described: &mut BTreeMap<[String; 2], String>,
    is_shared: impl Fn(&Arg) -> bool,
) -> String {
    let usage = command.clone().render_usage().to_string().replace("Usage: ", "");
    let about = command.get_long_about().or(command.get_about()).unwrap().to_string();
    let about = about.split("\n\n").map(sentence).collect::<Vec<_>>().join(" ");
    let name = command.get_bin_name().unwrap().trim_start_matches("switchyard ");
    let mut text = format!("### {name}\n\n{about}\n\n`{usage}`\n\n");
    let (shared, own): (Vec<_>, Vec<_>) = arguments(command).partition(|arg| is_shared(arg));
    let (mut rows, mut repeated) = (Vec::new(), BTreeMap::<_, Vec<_>>::new());
    for arg in own {
        let [usage, help] = row(arg);
        let first = described.entry(row(arg)).or_insert_with(|| name.to_owned());
        if first != name && help.len() > LONG_HELP {
            let label = arg.get_long().map_or(usage, |long| format!("`--{long}`"));
            repeated.entry(first.clone()).or_default().push(label);
        } else {
            rows.push([usage, help]);
        }
    }
    if !rows.is_empty() {
        text += &(table(HEADS, rows) + "\n");
    }
    for (first, labels) in repeated {
        text += &format!("As in [{first}](#{}): {}.\n\n", anchor(&first), labels.join(", "));
    }
    let headings: BTreeSet<_> = shared.iter().filter_map(|arg| arg.get_help_heading()).collect();
    let group = |heading: &str| {
        let own = shared.iter().filter(|arg| arg.get_help_heading() == Some(heading));
        let own: BTreeSet<_> = own.filter_map(|arg| arg.get_long()).collect();
        let missing = &groups[heading] - &own;
        let list = |names: &BTreeSet<&str>| Vec::from_iter(names.iter().copied()).join("` `--");
        let link = format!("[{heading}](#{})", anchor(heading));
        if missing.is_empty() {
            link
        } else if missing.len() < own.len() {
            format!("{link} except `--{}`", list(&missing))
        } else {
            format!("{link}, only `--{}`", list(&own))
        }
    };
    if !headings.is_empty() {
        text +=
            &format!("Shared options: {}.\n\n", Vec::from_iter(headings.into_iter().map(group)).join("; "));
    }
    text
}

#[test]
fn commands_options_and_exit_codes() {
    let mut program = help::command().disable_help_subcommand(true);
    program.build();
    let commands = || {
        program.get_subcommands().flat_map(|command| [command].into_iter().chain(command.get_subcommands()))
    };
    let all: Vec<_> = commands().flat_map(arguments).collect();
    let rows: Vec<_> = all.iter().copied().map(row).collect();
    let is_shared = |arg: &Arg| {
        let own = row(arg);
        // An option without a heading, such as --json, is easier to find with its command.
        arg.get_help_heading().is_some_and(|heading| heading != help::OUTPUT)
            && rows.iter().filter(|other| **other == own).count() > 2
    };
    let mut shared = BTreeMap::<_, Vec<_>>::new();
    let mut groups = BTreeMap::<_, BTreeSet<_>>::new();
    let mut seen = BTreeSet::new();
    for arg in all.iter().filter(|arg| is_shared(arg) && seen.insert(row(arg))) {
        shared.entry(arg.get_help_heading()).or_default().push(row(arg));
        groups.entry(arg.get_help_heading().unwrap()).or_default().extend(arg.get_long());
    }
    let shared = shared.into_iter().map(|(heading, rows)| {
        heading.map(|heading| format!("### {heading}\n\n")).unwrap_or_default() + &table(HEADS, rows) + "\n"
    });
    let codes = exit::MEANINGS.map(|(exit, meaning)| [(exit as u8).to_string(), meaning.into()]);
    let mut described = BTreeMap::new();
    let parts = [
        (
            "commands",
            commands().map(|command| section(command, &groups, &mut described, is_shared)).collect(),
        ),
        ("shared", shared.collect()),
        ("exit codes", table(["code", "meaning"], codes)),
    ];
    assert_current("reference/cli.md", &parts);
}
