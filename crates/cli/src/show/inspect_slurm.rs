//! Describes Slurm's configuration files other than `slurm.conf`.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use switchyard_format::counted;
use switchyard_inputs::site_files::policy_of;
use switchyard_model::{SimTime, calendar};
use switchyard_site::slurm_conf::{GpuLine, GresConf, Note, SlurmConf, TopologyConf};
use switchyard_traces::downtime::{Downtime, Period, Table};

pub(crate) fn topology(name: &str, conf: &TopologyConf) -> String {
    let kind = if conf.blocks { "blocks" } else { "switches" };
    let mut page = format!(
        "{name}: Slurm topology ({kind}); --slurm-conf reads this file if it is next to slurm.conf\n"
    );
    for switch in &conf.switches {
        let below = match switch.switches.len() {
            0 => counted(switch.nodes.len(), "node"),
            1 => "1 switch".to_owned(),
            switches => format!("{switches} switches"),
        };
        page.push_str(&format!("\n{}: {below}", switch.name));
    }
    with_notes(page, &conf.notes())
}

pub(crate) fn topology_json(name: &str, conf: &TopologyConf) -> Value {
    let switch = |switch: &switchyard_site::slurm_conf::Switch| json!({ "name": &*switch.name, "nodes": switch.nodes, "switches": switch.switches });
    json!({
        "file": name, "kind": "topology_conf", "blocks": conf.blocks,
        "switches": conf.switches.iter().map(switch).collect::<Vec<_>>(), "notes": texts(&conf.notes()),
    })
}

pub(crate) fn gres(name: &str, conf: &GresConf) -> String {
    let mut page = format!(
        "{name}: Slurm GPU configuration (gres.conf); --slurm-conf reads this file if it is next to slurm.conf\n"
    );
    for line in &conf.gpus {
        let of = match &line.nodes {
            None => "each node with GPUs".to_owned(),
            Some(nodes) if nodes.len() == 1 => nodes.concat(),
            Some(nodes) => format!("each of {} nodes", nodes.len()),
        };
        let model = line.model.as_deref().map(|model| format!(" ({model})")).unwrap_or_default();
        page.push_str(&format!("\n{}: {of}: {}{model}", line.at, counted(line.count, "GPU")));
    }
    with_notes(page, &conf.notes())
}

pub(crate) fn gres_json(name: &str, conf: &GresConf) -> Value {
    let gpus = |line: &GpuLine| json!({ "line": line.at.line, "nodes": line.nodes, "model": line.model, "count": line.count });
    json!({
        "file": name, "kind": "gres_conf", "gpus": conf.gpus.iter().map(gpus).collect::<Vec<_>>(),
        "notes": texts(&conf.notes()),
    })
}

pub(crate) fn downtime(file: &Downtime) -> String {
    let (command, flag) = match file.table {
        Table::Events => ("event", "--events"),
        Table::Reservations => ("reservation", "--reservations"),
    };
    let day = |at: SimTime| {
        let (year, month, day) = calendar::date_of((at.as_micros() / 86_400_000_000) as i64);
        format!("{year}-{month:02}-{day:02}")
    };
    let periods = || file.periods.iter();
    let nodes = periods().flat_map(|period| &period.nodes).collect::<BTreeSet<_>>().len();
    let mut summary = counted(file.periods.len(), file.table.noun());
    if nodes > 0 {
        summary += &format!(" on {}", counted(nodes, "node"));
    }
    let last = periods().map(|period| period.end.unwrap_or(period.start)).max();
    if let Some((first, last)) = periods().map(|period| period.start).min().zip(last) {
        summary += &format!(", from {} to {}", day(first), day(last));
    }
    match periods().filter(|period| period.end.is_none()).count() {
        0 => {}
        open => summary += &format!(" ({open} not over yet)"),
    }
    let title = format!("{}: output of sacctmgr show {command}; pass it with {flag}\n", file.file);
    [&[title, summary + "."], &file.notes[..]].concat().join("\n")
}

pub(crate) fn downtime_json(file: &Downtime) -> Value {
    let period = |period: &Period| {
        json!({
            "line": period.line, "name": Some(&*period.name).filter(|name| !name.is_empty()),
            "start_unix_s": period.start.as_secs_f64(), "end_unix_s": period.end.map(SimTime::as_secs_f64),
            "nodes": period.nodes, "cpus": Some(period.cpus).filter(|cpus| *cpus > 0),
        })
    };
    json!({
        "file": file.file, "kind": if file.table == Table::Events { "events" } else { "reservations" },
        "periods": file.periods.iter().map(period).collect::<Vec<_>>(), "notes": file.notes,
    })
}

/// The notes of a `slurm.conf`, and then what a replay would say about the settings of its scheduler.
pub(crate) fn conf_notes(conf: &SlurmConf, notes: &[Note]) -> Vec<String> {
    let of_scheduler = policy_of(conf).map_or_else(|error| vec![format!("{error}.")], |(_, notes)| notes);
    [texts(notes), of_scheduler].concat()
}

fn with_notes(page: String, notes: &[Note]) -> String {
    notes.iter().fold(page, |page, note| format!("{page}\n{note}"))
}

fn texts(notes: &[Note]) -> Vec<String> {
    notes.iter().map(ToString::to_string).collect()
}
