//! Checks the manifests against the three groups of crates in ARCHITECTURE.md.

use super::Finding;
use super::files::File;

/// The groups from the bottom up. A crate may depend on those that are listed before it, except as [`ONLY`] and [`NEVER`] say.
/// Tests may depend on any crate.
const GROUPS: [(&str, &[&str]); 3] = [
    (
        "simulation",
        &[
            "model",
            "fabric",
            "kube",
            "pods",
            "queues",
            "site",
            "workload",
            "scheduler",
            "raft",
            "sim",
            "incident",
        ],
    ),
    ("engine", &["format", "drawing", "settings", "inputs", "forecast", "engine", "report"]),
    (
        "front ends",
        &[
            "actions",
            "cluster3d",
            "terminal",
            "lessons",
            "link",
            "switchyard",
            "classroom",
            "figure",
            "cli",
            "view",
            "hero",
            "panels",
            "worker",
            "js",
            "python",
        ],
    ),
];

/// Crates that may depend on no others of ours than these.
const ONLY: [(&str, &[&str]); 5] = [
    ("drawing", &["model", "format"]),
    ("scheduler", &["model", "fabric", "kube", "pods", "queues"]),
    ("raft", &[]),
    ("sim", &["model", "fabric", "queues", "workload", "scheduler", "raft"]),
    ("incident", &["model", "workload", "sim"]),
];

/// No crate depends on the command.
const NEVER: &str = "cli";

/// Third-party crates that only the app may use.
const DRAWING: [&str; 5] = ["bevy", "egui", "wasm-bindgen", "web-sys", "js-sys"];

/// The crates that may use one of those anyway.
const EXEMPT: [(&str, &str); 8] = [
    ("cluster3d", "bevy"),
    ("cluster3d", "web-sys"),
    ("hero", "bevy"),
    ("hero", "wasm-bindgen"),
    ("hero", "web-sys"),
    ("panels", "egui"),
    ("js", "wasm-bindgen"),
    ("js", "js-sys"),
];

pub(super) fn check(file: &File, findings: &mut Vec<Finding>) {
    if file.path == "ARCHITECTURE.md" {
        check_diagram(file, findings);
    }
    let Some(library) = file.library() else {
        return;
    };
    if !file.path.ends_with("/Cargo.toml") {
        return;
    }
    let layers = GROUPS.map(|(_, crates)| crates).concat();
    let Some(layer) = layers.iter().position(|name| *name == library) else {
        let says = "unknown crate; add it to a group in xtask/src/tidy/imports.rs";
        findings.push(Finding::new(file, 0, says));
        return;
    };
    let allowed = ONLY.iter().find(|(name, _)| *name == library).map_or(&layers[..layer], |(_, only)| only);
    for (line, dependency) in dependencies(&file.text) {
        let ours =
            dependency.strip_prefix("switchyard-").or((dependency == "switchyard").then_some(dependency));
        if ours.is_some_and(|name| name == NEVER || !allowed.contains(&name)) {
            let says = format!("{library} must not depend on {dependency}");
            findings.push(Finding::new(file, line, says));
        }
        let draws = DRAWING.iter().any(|name| dependency.starts_with(name));
        if draws && !EXEMPT.iter().any(|(user, name)| library == *user && dependency.starts_with(name)) {
            let says = format!("only the app may use {dependency}");
            findings.push(Finding::new(file, line, says));
        }
    }
}

/// The diagram has one line for each group, which lists its crates in order.
fn check_diagram(file: &File, findings: &mut Vec<Finding>) {
    for (group, crates) in GROUPS {
        let list = crates.join(" ");
        if !file.text.lines().any(|line| line.strip_prefix(group).is_some_and(|rest| rest.trim() == list)) {
            findings.push(Finding::new(file, 0, format!("the diagram needs the line \"{group}  {list}\"")));
        }
    }
}

/// The line number and name of each dependency, excluding `[dev-dependencies]`.
fn dependencies(manifest: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut counts = false;
    manifest.lines().enumerate().filter_map(move |(index, line)| {
        if line.starts_with('[') {
            let section = line.trim().trim_matches(['[', ']']);
            counts = section.ends_with("dependencies") && !section.ends_with("dev-dependencies");
            return None;
        }
        let name = line.split(['.', '=', ' ']).next().unwrap_or_default();
        (counts && !name.is_empty() && !name.starts_with('#')).then_some((index + 1, name))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(path: &str, text: &str) -> Vec<usize> {
        let mut findings = Vec::new();
        check(&File::new(path, text), &mut findings);
        findings.iter().map(|finding| finding.line).collect()
    }

    #[test]
    fn the_way_up_is_closed() {
        let text = "[dependencies]\nswitchyard-model.workspace = true\nswitchyard-sim.workspace = true\n";
        assert_eq!(found("crates/scheduler/Cargo.toml", text), [3]);
        assert_eq!(found("crates/view/Cargo.toml", text), [0; 0]);
        assert_eq!(found("Cargo.toml", text), [0; 0]);
    }

    #[test]
    fn the_command_does_not_depend_on_page_layout() {
        assert_eq!(found("crates/cli/Cargo.toml", "[dependencies]\nswitchyard-view.workspace = true\n"), [2]);
    }

    #[test]
    fn the_engine_does_not_depend_on_a_front_end() {
        assert_eq!(
            found("crates/engine/Cargo.toml", "[dependencies]\nswitchyard-actions.workspace = true\n"),
            [2]
        );
    }

    #[test]
    fn the_diagram_lists_every_crate() {
        let diagram = GROUPS.map(|(group, crates)| format!("{group}   {}\n", crates.join(" "))).concat();
        assert_eq!(found("ARCHITECTURE.md", &diagram), [0; 0]);
        assert_eq!(found("ARCHITECTURE.md", &diagram.replace(" inputs", "")), [0]);
    }

    #[test]
    fn tests_may_reach_wider() {
        let text = "[dev-dependencies]\nswitchyard-workload.workspace = true\n";
        assert_eq!(found("crates/scheduler/Cargo.toml", text), [0; 0]);
    }

    #[test]
    fn only_the_app_draws() {
        let text = "[target.'cfg(unix)'.dependencies]\nbevy_egui = \"0.42\"\n";
        assert_eq!(found("crates/cli/Cargo.toml", text), [2]);
    }
}
