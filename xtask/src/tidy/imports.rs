//! Checks the manifests and the diagram in ARCHITECTURE.md against the layers, which are the folders in `crates/`.

use std::collections::BTreeSet;

use super::Finding;
use super::files::{Crate, File};

/// The layers from the bottom up. A crate may depend on its own layer and on those before it, except as [`PICTURES`] and
/// [`ONLY`] say. Tests may depend on any crate.
const LAYERS: [&str; 8] =
    ["base", "scheduling", "simulation", "scene", "readers", "analysis", "interaction", "page"];

/// The layers that draw. No other layer may use them, so the command doesn't compile them.
const PICTURES: [&str; 2] = ["scene", "page"];

/// The crates directly in `crates/`, where the install commands name them, each with the highest layer that it may use.
const PRODUCTS: [(&str, &str); 4] =
    [("cli", "interaction"), ("js", "page"), ("python", "interaction"), ("switchyard", "interaction")];

/// The only product that the other products may use.
const LIBRARY: &str = "switchyard";

/// Crates that may depend on no others of ours than these.
const ONLY: [(&str, &[&str]); 2] =
    [("raft", &[]), ("sim", &["model", "fabric", "queues", "scheduler", "json", "workload", "raft"])];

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

pub(super) fn check(files: &[File], findings: &mut Vec<Finding>) {
    let manifests: Vec<(&File, Crate<'_>)> = files
        .iter()
        .filter_map(|file| Some((file, file.library().filter(|owner| owner.path_inside == "Cargo.toml")?)))
        .collect();
    let crates: Vec<Crate<'_>> = manifests.iter().map(|(_, owner)| *owner).collect();
    for (file, user) in manifests {
        check_manifest(file, user, &crates, findings);
    }
    if let Some(file) = files.iter().find(|file| file.path == "ARCHITECTURE.md") {
        check_diagram(file, &crates, findings);
    }
}

pub(super) fn is_product(name: &str) -> bool {
    PRODUCTS.iter().any(|(product, _)| *product == name)
}

fn level(layer: &str) -> Option<usize> {
    LAYERS.iter().position(|name| *name == layer)
}

fn check_manifest(file: &File, user: Crate<'_>, crates: &[Crate<'_>], findings: &mut Vec<Finding>) {
    let name = user.name;
    let product = PRODUCTS.iter().find(|(product, _)| *product == name).map(|(_, highest)| *highest);
    let Some(highest) = user.layer.or(product).and_then(level) else {
        let says = format!("move this crate into one of the layers: {}", LAYERS.join(", "));
        findings.push(Finding::new(file, 0, says));
        return;
    };
    let only = ONLY.iter().find(|(limited, _)| *limited == name).map(|(_, only)| *only);
    let draws = |level: usize| PICTURES.contains(&LAYERS[level]);
    let may_use = |used: &Crate<'_>| match used.layer.and_then(level) {
        Some(level) => {
            level <= highest
                && (draws(highest) || !draws(level))
                && only.is_none_or(|only| only.contains(&used.name))
        }
        None => user.layer.is_none() && used.name == LIBRARY,
    };
    for (line, dependency) in dependencies(&file.text) {
        let ours = dependency.strip_prefix("switchyard-").or((dependency == LIBRARY).then_some(dependency));
        if crates.iter().any(|used| Some(used.name) == ours && !may_use(used)) {
            findings.push(Finding::new(file, line, format!("{name} must not depend on {dependency}")));
        }
        let is_graphics = DRAWING.iter().any(|prefix| dependency.starts_with(prefix));
        if is_graphics
            && !EXEMPT.iter().any(|(exempt, prefix)| name == *exempt && dependency.starts_with(prefix))
        {
            findings.push(Finding::new(file, line, format!("only the app may use {dependency}")));
        }
    }
}

/// The diagram has a line for each layer in order, such as `base/  model format`, which lists the crates in that folder.
fn check_diagram(file: &File, crates: &[Crate<'_>], findings: &mut Vec<Finding>) {
    let mut lines = file.text.lines();
    for layer in LAYERS {
        let inside: BTreeSet<&str> =
            crates.iter().filter(|owner| owner.layer == Some(layer)).map(|owner| owner.name).collect();
        let listed = lines.find_map(|line| line.trim().strip_prefix(layer)?.strip_prefix("/ "));
        if listed.is_none_or(|names| names.split_whitespace().collect::<BTreeSet<_>>() != inside) {
            let names = Vec::from_iter(inside).join(" ");
            findings.push(Finding::new(file, 0, format!("the diagram needs the line \"{layer}/  {names}\"")));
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

    const CRATES: [&str; 10] = [
        "base/model",
        "base/format",
        "scheduling/scheduler",
        "readers/inputs",
        "simulation/sim",
        "scene/cluster3d",
        "analysis/engine",
        "interaction/controls",
        "page/view",
        "switchyard",
    ];

    /// The lines of the findings in a file that is added to a small workspace.
    fn found(path: &str, text: &str) -> Vec<usize> {
        let mut files = Vec::from(CRATES.map(|folder| File::new(&format!("crates/{folder}/Cargo.toml"), "")));
        files.push(File::new(path, text));
        let mut findings = Vec::new();
        check(&files, &mut findings);
        findings.iter().map(|finding| finding.line).collect()
    }

    fn may_depend(folder: &str, dependency: &str) -> bool {
        let text = format!("[dependencies]\n{dependency}.workspace = true\n");
        found(&format!("crates/{folder}/Cargo.toml"), &text).is_empty()
    }

    #[test]
    fn a_layer_uses_itself_and_the_layers_before_it() {
        assert!(may_depend("base/drawing", "switchyard-format"));
        assert!(may_depend("analysis/report", "switchyard-sim"));
        assert!(!may_depend("analysis/report", "switchyard-controls"));
        assert!(!may_depend("page/worker", "switchyard"));
        assert!(!may_depend("simulation/raft", "switchyard-model"));
    }

    #[test]
    fn the_simulation_and_its_scene_use_no_readers() {
        assert!(!may_depend("simulation/actions", "switchyard-inputs"));
        assert!(
            !may_depend("scene/hero", "switchyard-inputs") && !may_depend("scene/hero", "switchyard-view")
        );
        assert!(
            may_depend("scene/hero", "switchyard-cluster3d") && may_depend("scene/hero", "switchyard-sim")
        );
    }

    #[test]
    fn the_command_does_not_depend_on_the_page() {
        assert!(may_depend("cli", "switchyard-controls") && !may_depend("cli", "switchyard-view"));
        assert!(
            !may_depend("cli", "switchyard-cluster3d") && !may_depend("readers/text", "switchyard-cluster3d")
        );
        assert!(may_depend("js", "switchyard-view") && may_depend("js", "switchyard"));
    }

    #[test]
    fn a_crate_outside_the_layers_is_found() {
        assert_eq!(found("crates/new/Cargo.toml", ""), [0]);
        assert_eq!(found("crates/other/new/Cargo.toml", ""), [0]);
    }

    #[test]
    fn the_diagram_is_the_folder_listing() {
        let diagram = "base/ model format\nscheduling/ scheduler\nsimulation/ sim\nscene/ cluster3d\n\
            readers/ inputs\nanalysis/ engine\ninteraction/ controls\npage/ view\n";
        assert_eq!(found("ARCHITECTURE.md", diagram), [0; 0]);
        assert_eq!(found("ARCHITECTURE.md", &diagram.replace(" format", "")), [0]);
        assert_eq!(found("ARCHITECTURE.md", &diagram.replace("sim\n", "sim gone\n")), [0]);
    }

    #[test]
    fn tests_may_reach_wider() {
        let text = "[dev-dependencies]\nswitchyard-view.workspace = true\n";
        assert_eq!(found("crates/base/drawing/Cargo.toml", text), [0; 0]);
    }

    #[test]
    fn only_the_app_draws() {
        let text = "[target.'cfg(unix)'.dependencies]\nbevy_egui = \"0.42\"\n";
        assert_eq!(found("crates/cli/Cargo.toml", text), [2]);
    }
}
