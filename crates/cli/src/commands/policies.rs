//! `switchyard policies`: lists the available policies.

use switchyard_model::FleetSpec;
use switchyard_scheduler::PodPolicy;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::policy::{discipline_rows, order_rows, placement_rows, policy_entries};
use crate::show::{self, WIDTH, entries};

pub(crate) fn run() -> Result<Exit, Failure> {
    let mut blocks =
        vec![format!("Policies (--policy): order / discipline / placement{}", policy_entries(WIDTH)), pods()];
    blocks.push(rows("Orders (--order)", order_rows()));
    blocks.push(rows("Disciplines (--discipline)", discipline_rows()));
    blocks.push(rows("Placements (--placement)", placement_rows()));
    blocks.push(rows("Clusters (--fleet)", fleets()));
    show::result(&blocks.join("\n\n"))?;
    Ok(Exit::Ok)
}

fn fleets() -> impl Iterator<Item = (&'static str, &'static str)> {
    FleetSpec::NAMES.into_iter().filter_map(|name| Some((name, FleetSpec::about(name)?)))
}

fn pods() -> String {
    format!("Policies for pods (switchyard pods --policy)\n  {}", PodPolicy::NAMES.join(", "))
}

fn rows(title: &str, rows: impl Iterator<Item = (&'static str, &'static str)>) -> String {
    let rows: Vec<_> = rows.map(|(name, sentence)| (name, vec![sentence])).collect();
    format!("{title}{}", entries(&rows, WIDTH))
}
