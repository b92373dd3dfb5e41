//! Takes scripts out of links. A script is free text, so the names in it can't be replaced reliably.

use switchyard_controls::intent::LabIntent;
use switchyard_lessons::lab::Move;
use switchyard_runs::question::{Change, Question};
use switchyard_sim::{Command, Intervention};

use super::{Base, Link, Nodes};

fn script_of_change(change: &Change) -> Option<String> {
    Some(change.spec().script?.text().to_owned())
}

fn script_of_act(act: &Intervention) -> Option<String> {
    if let Command::SetScript(text) = &act.command { Some(text.to_string()) } else { None }
}

fn script_of_move(one: &Move) -> Option<String> {
    if let Move::Press(LabIntent::Script(text)) = one { Some(text.to_string()) } else { None }
}

/// Removes the first item that has a script, and all that follow, since they may depend on what it did.
fn cut_at_script<T>(items: &mut Vec<T>, script_of: fn(&T) -> Option<String>) -> Vec<String> {
    let first = items.iter().position(|item| script_of(item).is_some()).unwrap_or(items.len());
    items.split_off(first).iter().filter_map(script_of).collect()
}

impl Link {
    /// The link without any script, and the scripts that it had.
    pub fn without_scripts(&self) -> (Link, Vec<String>) {
        let (mut link, mut scripts) = (self.clone(), Vec::new());
        if let Base::Plan(planned) = &mut link.origin.base
            && let Some(script) = &planned.plan.spec.script
        {
            scripts.push(script.text().to_owned());
            std::sync::Arc::make_mut(planned).plan.spec.script = None;
        }
        if let Some(scene) = &mut link.origin.scene {
            scene.edit_changes(&mut |change| {
                if let Some(script) = script_of_change(change) {
                    scripts.push(script);
                    *change = Change::MoreNodes(0);
                }
            });
        }
        let starts_with_script = !scripts.is_empty();
        let mut acts = link.acts.take().map(|acts| acts.to_vec());
        scripts.extend(acts.iter_mut().flat_map(|acts| cut_at_script(acts, script_of_act)));
        link.acts = acts.filter(|_| !starts_with_script).map(Into::into);
        scripts.extend(cut_at_script(&mut link.path, script_of_move));
        if link.path.len() < self.path.len() {
            link.step = None;
        }
        if !scripts.is_empty() {
            (link.compared, link.baseline, link.moment.event) = (None, false, None);
            // Unresolved text is written back unchanged, so it would still contain the script.
            if let Nodes::Unresolved { acts, path } = &mut link.nodes {
                (*acts, *path) = (None, None);
            }
        }
        if let Some(Question::Change(change)) = &self.what_if
            && let Some(script) = script_of_change(change)
        {
            scripts.push(script);
            link.what_if = None;
        }
        link.omits_script |= !scripts.is_empty();
        scripts.extend(link.draft.take());
        scripts.dedup();
        (link, scripts)
    }
}
