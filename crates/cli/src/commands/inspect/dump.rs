//! `switchyard inspect` for a `kubectl` dump.

use serde_json::json;
use switchyard_text::Source;
use switchyard_traces::kubernetes::{Dump, DumpSummary};

use crate::failure::Failure;
use crate::show;

pub(super) fn page(source: &mut Source<'_>, as_json: bool) -> Result<String, Failure> {
    let mut dump = Dump::default();
    dump.add(source)?;
    let name = source.file();
    let (summary, notes) = (dump.summary(), dump.cautions());
    if as_json {
        let mut page = json!(summary);
        (page["file"], page["kind"], page["notes"]) = (json!(name), json!("kubernetes"), json!(notes));
        return Ok(show::json(&page));
    }
    let DumpSummary { nodes, nodes_out_of_service, running, pending, ended, services, .. } = summary;
    let schedulers: Vec<String> =
        summary.schedulers.iter().map(|(name, pods)| format!("{name} ({pods})")).collect();
    let head = show::table(&[
        ("file", name.to_owned()),
        ("format", "Kubernetes dump".to_owned()),
        ("nodes", format!("{nodes} ({nodes_out_of_service} cordoned or not ready)")),
        ("pods", format!("{running} running, {pending} pending, {ended} ended")),
        ("long-running pods", services.to_string()),
        ("gangs", summary.gangs.to_string()),
        ("namespaces", summary.namespaces.to_string()),
        ("schedulers", if schedulers.is_empty() { "none".to_owned() } else { schedulers.join(", ") }),
    ]);
    let mut parts = vec![head, resources(&summary)];
    parts.extend(notes.iter().map(|note| show::wrapped(&switchyard_format::capital(note))));
    parts.push(show::wrapped("Pass this file to `switchyard now` for a forecast, or to `switchyard compare` to compare schedulers."));
    Ok(parts.join("\n\n"))
}

fn resources(summary: &DumpSummary) -> String {
    let columns = [&summary.allocatable, &summary.requested, &summary.waiting];
    let mut all = summary.allocatable.clone();
    columns[1..].iter().for_each(|column| all.add_all(column));
    let width = all.iter().map(|(name, _)| name.chars().count()).fold("resource".len(), usize::max).min(44);
    let line = |name: &str, [a, b, c]: [String; 3]| format!("{name:width$}{a:>13}{b:>11}{c:>11}");
    let mut lines = vec![line("resource", ["allocatable", "running", "pending"].map(str::to_owned))];
    for (name, _) in all.iter().filter(|(name, _)| !name.starts_with(switchyard_kube::HOST_PORT_PREFIX)) {
        let is_bytes = matches!(&**name, "memory" | "ephemeral-storage") || name.starts_with("hugepages-");
        let amount = |count: u64| match &**name {
            "cpu" => (count as f64 / 1000.0).to_string(),
            _ if is_bytes => format!("{:.1}Gi", count as f64 / f64::from(1 << 30)),
            _ => count.to_string(),
        };
        lines.push(line(name, columns.map(|column| amount(column.get(name)))));
    }
    lines.join("\n")
}
