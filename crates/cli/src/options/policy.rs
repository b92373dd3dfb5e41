//! Options that choose a scheduling policy and change its parts.

use std::path::PathBuf;

use clap::ValueEnum;
use switchyard_scheduler::{Discipline, NamedPolicy, Order, PartError, PlacementRule, PodPolicy, Policy};

use crate::show;

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Policy")]
pub(crate) struct PolicyArgs {
    /// Scheduling policy (see `switchyard policies`)
    #[arg(long, value_name = "NAME", value_parser = policy, required_unless_present = "slurm_conf")]
    #[arg(long_help = list("Scheduling policy", NamedPolicy::all().map(|entry| (entry.name, entry.sentence))))]
    pub(crate) policy: Option<Policy>,

    #[command(flatten)]
    pub(crate) changes: PolicyChangeArgs,
}

/// What is changed in a policy.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Policy")]
pub(crate) struct PolicyChangeArgs {
    /// Override the policy's queue order
    #[arg(long, value_name = "NAME", value_parser = |name: &str| part(name, Policy::with_order))]
    #[arg(long_help = list("Override the policy's queue order", order_rows()))]
    pub(crate) order: Option<String>,

    /// Override the policy's backfill rule
    #[arg(long, value_name = "NAME", value_parser = |name: &str| part(name, Policy::with_discipline))]
    #[arg(long_help = list("Override the policy's backfill rule", discipline_rows()))]
    pub(crate) discipline: Option<String>,

    /// Override how the policy selects nodes
    #[arg(long, value_name = "NAME", value_parser = |name: &str| part(name, Policy::with_placement))]
    #[arg(long_help = list("Override how the policy selects nodes", placement_rows()))]
    pub(crate) placement: Option<String>,

    /// Set a policy parameter by its slurm.conf name (can be repeated)
    ///
    /// SchedulerParameters options such as bf_window=2880 need the slurm discipline. Priority options such as
    /// PriorityWeightAge=1000 need the multifactor order. Preemption options such as PreemptMode=CANCEL or
    /// GraceTime=300 need --preempt. kube-scheduler takes gangs=wait, preempt=never, queue=1.32, speed=N and attempt=MS.
    #[arg(long = "param", value_name = "KEY=VALUE", value_parser = parameter)]
    pub(crate) params: Vec<(String, String)>,

    /// Enable preemption (requires the slurm discipline)
    #[arg(long, value_enum, value_name = "TYPE")]
    pub(crate) preempt: Option<PreemptArg>,

    /// Define the kube-scheduler-own policy with this KubeSchedulerConfiguration (YAML)
    #[arg(long, value_name = "FILE")]
    pub(crate) scheduler_config: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum PreemptArg {
    /// By QOS. Without --site, a QOS can preempt any QOS with a lower priority
    Qos,
    /// By partition priority tier
    Partition,
}

impl PreemptArg {
    /// The value of Slurm's `PreemptType`.
    pub(crate) const fn type_name(self) -> &'static str {
        match self {
            PreemptArg::Qos => "preempt/qos",
            PreemptArg::Partition => "preempt/partition_prio",
        }
    }
}

pub(crate) fn policy(name: &str) -> Result<Policy, String> {
    if PodPolicy::named(name).is_ok() {
        return Err(format!("{name} is a policy for pods, not jobs; use `switchyard pods --policy {name}`"));
    }
    match name.split_once('+') {
        Some((base, changes)) => Err(format!(
            "this command takes policy changes as separate options: --policy {base} {}",
            changes.split('+').map(option).collect::<Vec<_>>().join(" ")
        )),
        None => crate::policy::named(name).map_err(|error| error.to_string()),
    }
}

/// The option that makes the change `order=shortest`.
fn option(change: &str) -> String {
    const OWN: [&str; 7] = ["order", "discipline", "placement", "preempt", "limits", "load", "shake"];
    match change.split_once('=') {
        Some((key, value)) if OWN.contains(&key) && value != "never" => format!("--{key} {value}"),
        _ => format!("--param {change}"),
    }
}

/// Any policy will do to see whether a part has that name.
fn part(name: &str, change: fn(Policy, &str) -> Result<Policy, PartError>) -> Result<String, String> {
    let any = Policy::named("fcfs").map_err(|error| error.to_string())?;
    change(any, name).map(|_| name.to_owned()).map_err(|error| error.to_string())
}

pub(crate) fn parameter(text: &str) -> Result<(String, String), String> {
    let (key, value) = text.split_once('=').unwrap_or((text, ""));
    let key = key.trim();
    if key.is_empty() || key.contains(char::is_whitespace) {
        return Err("expected KEY=VALUE, such as bf_window=2880".to_owned());
    }
    Ok((key.to_owned(), value.trim().to_owned()))
}

/// The long help of an option that takes a name. The descriptions would fill several screens, so it only points to them.
fn list(title: &str, rows: impl Iterator<Item = (&'static str, &'static str)>) -> String {
    let names: Vec<_> = rows.map(|(name, _)| name).collect();
    format!("{title}\n\nOne of {}. Run `switchyard policies` for descriptions.", names.join(", "))
}

/// Each policy: its name, its parts, what it does, and its aliases.
pub(crate) fn policy_entries(width: usize) -> String {
    let lines = |entry: &NamedPolicy| {
        let policy = entry.policy();
        let parts = [policy.order.name(), policy.discipline.name(), policy.placement.name()].join(" / ");
        let parts = (!policy.discipline.binds_pods()).then_some(parts);
        let aliases =
            (!entry.aliases.is_empty()).then(|| format!("Also called {}.", entry.aliases.join(" or ")));
        parts.into_iter().chain([entry.sentence.to_owned()]).chain(aliases).collect::<Vec<_>>()
    };
    let rows: Vec<_> = NamedPolicy::all().map(|entry| (entry.name, lines(entry))).collect();
    let rows: Vec<_> =
        rows.iter().map(|(name, lines)| (*name, lines.iter().map(String::as_str).collect())).collect();
    show::entries(&rows, width)
}

/// All orders with their sentences.
pub(crate) fn order_rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    let plain = Order::NAMES.into_iter().filter_map(Order::named);
    let lab = Policy::named("seed-lab-easy").ok().map(|policy| policy.order);
    plain.chain(lab).map(|order| (order.name(), order.sentence()))
}

/// All disciplines with their sentences.
pub(crate) fn discipline_rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    let named = Discipline::NAMES.into_iter().filter_map(Discipline::named);
    named.map(|discipline| (discipline.name(), discipline.sentence()))
}

/// All placements with their sentences.
pub(crate) fn placement_rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    PlacementRule::all().map(|rule| (rule.name(), rule.sentence()))
}
