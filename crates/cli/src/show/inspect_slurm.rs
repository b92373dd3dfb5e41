//! What is in the files that Slurm has beside its `slurm.conf`.

use serde_json::{Value, json};
use switchyard_experiment::site_files::policy_of;
use switchyard_experiment::text::counted;
use switchyard_workload::SlurmConf;
use switchyard_workload::slurm_conf::{GpuLine, GresConf, Note, TopologyConf};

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
    let switch = |switch: &switchyard_workload::slurm_conf::Switch| json!({ "name": &*switch.name, "nodes": switch.nodes, "switches": switch.switches });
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
