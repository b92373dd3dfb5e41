//! The manual's tables of named policies, hardware presets, scenes and labs.

use serde_json::Value;
use switchyard_controls::scenes::Scene;
use switchyard_fabric::Hardware;
use switchyard_scheduler::NamedPolicy;

use super::{assert_current, table, text_of};
use crate::options::policy::{discipline_rows, order_rows, placement_rows};

#[test]
fn policies_and_their_parts() {
    let named = |entry: &NamedPolicy| {
        let policy = entry.policy();
        let aliases: String = entry.aliases.iter().map(|alias| format!("<br>`{alias}`")).collect();
        let parts = if policy.discipline.binds_pods() {
            String::new()
        } else {
            format!(
                "<br>*{}, {}, {}*",
                policy.order.name(),
                policy.discipline.name(),
                policy.placement.name()
            )
        };
        [format!("**`{}`**{aliases}", entry.name), format!("{}{parts}", entry.sentence)]
    };
    let named = table(["name and aliases", "rule and parts"], NamedPolicy::all().map(named));
    let row = |(name, rule): (&str, &str)| [format!("`{name}`"), rule.into()];
    let tables = [
        table(["`--order`", "which job is next"], order_rows().map(row)),
        table(["`--discipline`", "backfill rule"], discipline_rows().map(row)),
        table(["`--placement`", "which nodes a job gets"], placement_rows().map(row)),
    ];
    assert_current("reference/settings.md", &[("named", named), ("parts", tables.join("\n"))]);
}

/// The label and the value of each row in a preset's column.
fn facts(preset: &Hardware) -> [(&'static str, String); 10] {
    let (node, links, network) = (&preset.node, &preset.interconnect, &preset.network);
    let with_nvlink = |count: u32| if preset.has_nvlink() { count.to_string() } else { "none".to_owned() };
    let bandwidth = f64::from(preset.nvlinks().max(1)) * links.link_gb_per_s;
    [
        ("GPU", format!("{}, {} GB", preset.gpu.model, preset.gpu.memory_gb)),
        ("GPUs per node", node.gpus.to_string()),
        ("GPUs per NVLink domain", with_nvlink(links.nodes * node.gpus)),
        ("NVSwitch chips per domain", with_nvlink(preset.nvswitches())),
        ("NVLink or PCIe per GPU, GB/s", bandwidth.to_string()),
        ("fitted ring rate, GB/s", links.ring_gb_per_s.to_string()),
        ("fitted NVLS rate, GB/s", links.nvls_gb_per_s.map_or("none".to_owned(), |rate| rate.to_string())),
        ("NICs per node × Gb/s", format!("{} × {}", network.nics, network.nic_gbit_per_s)),
        ("nodes per leaf; spines", format!("{}; {}", network.nodes_per_leaf, network.spines)),
        ("node at full load, kW", format!("{:.1}", node.watts / 1000.0)),
    ]
}

#[test]
fn hardware_presets() {
    let columns = Hardware::PRESETS.map(|name| facts(&Hardware::preset(name).unwrap()));
    let mut text =
        format!("| | `{}` |\n|---{}|\n", Hardware::PRESETS.join("` | `"), "|---".repeat(columns.len()));
    for (row, (label, _)) in columns[0].iter().enumerate() {
        let cells = columns.each_ref().map(|column| column[row].1.as_str());
        text += &format!("| {label} | {} |\n", cells.join(" | "));
    }
    assert_current("models/hardware.md", &[("presets", text)]);
}

#[test]
fn every_scene_is_listed() {
    let page = text_of("docs/open/page.md");
    for scene in Scene::ALL {
        let link = format!("[{}](../../index.html#{})", scene.title(), scene.link());
        assert!(page.contains(&link), "add {link} to docs/open/page.md");
    }
}

#[test]
fn the_course_and_its_electives() {
    let labs: Vec<Value> = serde_json::from_str(&text_of("traces/labs/index.json")).unwrap();
    let (page, mut electives) = (text_of("docs/teach/course.md"), Vec::new());
    for lab in labs.iter().filter(|lab| lab["chapter"].is_string()) {
        let [name, title, chapter, about] =
            ["name", "title", "chapter", "about"].map(|key| lab[key].as_str().unwrap());
        let edition = lab.get("edition").map(|edition| format!(".{edition}")).unwrap_or_default();
        let link = format!("[{title}](../../index.html#v=2&lab={name}{edition})");
        if lab["elective"] == true {
            electives.push([chapter.to_owned(), link, about.to_owned()]);
        } else {
            assert!(page.contains(&link), "add {link} to docs/teach/course.md");
        }
    }
    assert_current("teach/course.md", &[("electives", table(["Chapter", "Lab", "Question"], electives))]);
}
