//! egui's AccessKit tree as named regions, without the containers that only serve the layout.

use std::collections::HashMap;

use egui::accesskit::{Node, NodeId, TreeUpdate};
use egui::{Context, Id, LayerId, Order, Rect, WidgetRect};

use super::{Item, table};

/// The id of each area and the name of its region, in reading order. `OTHERS` are named by their first heading.
const REGIONS: [(&str, &str); 21] = [
    ("navigation", "Navigation"),
    ("caption", "What is happening"),
    ("files", "Your files"),
    ("forecast", "Forecast"),
    ("diagram", "Diagram"),
    ("verdict", "Your answer"),
    ("worksheet", "Lab"),
    ("evidence", "Evidence"),
    ("clues", "Your clues"),
    ("pen hint", "Draw a partition"),
    ("add job", "Queue"),
    ("camera", "View"),
    ("editor", "Editor"),
    ("jobs", "Job table"),
    ("strip", "Scene chart"),
    ("forecast card", "Scene chart"),
    ("metrics", "Metrics"),
    (OTHERS, "Note"),
    ("details", "Details"),
    ("timeline", "Timeline"),
    ("actions", "Actions"),
];
const OTHERS: &str = "";
/// Items are on the same line if their centers are within this many logical pixels vertically.
const SAME_LINE: f32 = 8.0;

/// Extracts the regions and dialogs from the tree of the egui pass that just ended.
pub fn regions(ctx: &Context, update: &TreeUpdate) -> Vec<Item> {
    let mut tree = Tree {
        nodes: update.nodes.iter().map(|(id, node)| (*id, (node, None))).collect(),
        popups: Vec::new(),
    };
    ctx.viewport(|viewport| {
        for (layer, widgets) in viewport.prev_pass.widgets.layers() {
            if layer.order == Order::Foreground && !widgets.is_empty() {
                tree.popups.push((layer.id, None));
            }
            for widget in widgets {
                if let Some((_, place)) = tree.nodes.get_mut(&widget.id.accesskit_id()) {
                    *place = Some(*widget);
                }
            }
        }
    });
    let Some(&(root, _)) = tree.nodes.get(&egui::accesskit_root_id().accesskit_id()) else {
        return Vec::new();
    };
    let mut layers: Vec<(LayerId, Vec<Item>)> = Vec::new();
    for child in root.children() {
        let Some(&(_, Some(WidgetRect { layer_id, .. }))) = tree.nodes.get(child) else { continue };
        let mut items = Vec::new();
        tree.collect(*child, &mut items);
        match layers.iter_mut().find(|(layer, _)| *layer == layer_id) {
            Some((_, earlier)) => earlier.append(&mut items),
            None if items.is_empty() || layer_id.order == Order::Tooltip => {}
            None => layers.push((layer_id, items)),
        }
    }
    let regions = layers.into_iter().map(|(layer, items)| tree.region(ctx, layer, items));
    // In its first pass a dialog is only measured, with all controls disabled.
    regions.filter(|region| region.role != "dialog" || region.children.iter().any(Item::is_usable)).collect()
}

fn rank(area: Id) -> Option<usize> {
    REGIONS.iter().position(|(name, _)| Id::new(name) == area)
}

impl Item {
    /// The empty region of a layer. The page sorts regions by their `data-rank`.
    pub(crate) fn region(ctx: &Context, layer: LayerId, heading: Option<&str>) -> Self {
        let listed = rank(layer.id);
        let rank = listed.or_else(|| rank(Id::new(OTHERS))).unwrap_or_default();
        let name = heading.filter(|_| listed.is_none()).unwrap_or(REGIONS[rank].1);
        let rect = ctx.memory(|memory| memory.area_rect(layer.id)).unwrap_or(Rect::ZERO);
        let mut region = Item::new(layer.id.with("region").value(), "region", name, rect);
        region.attributes.push(("data-rank", rank.to_string()));
        region
    }

    /// The empty region of the 3D scene. It has no rank, and so comes last.
    pub fn scene(rect: Rect) -> Self {
        Item::new(0, "region", "Scene", rect)
    }

    /// Notes whether a dialog is modal, or is behind one that is. Call it after the pass.
    pub(crate) fn set_modality(&mut self, ctx: &Context, layer: LayerId) {
        ctx.memory(|memory| {
            self.set("aria-modal", (memory.top_modal_layer() == Some(layer)).then_some("true"));
            self.set("inert", (self.role == "dialog" && !memory.allows_interaction(layer)).then_some(""));
        });
    }
}

struct Tree<'a> {
    nodes: HashMap<NodeId, (&'a Node, Option<WidgetRect>)>,
    /// Each area in the foreground, and the name of the button that opened it.
    popups: Vec<(Id, Option<String>)>,
}

impl Tree<'_> {
    fn collect(&mut self, id: NodeId, items: &mut Vec<Item>) {
        let Some(&(node, Some(widget))) = self.nodes.get(&id) else { return };
        let Some(mut item) = Item::of(id.0, node, widget.rect) else {
            return node.children().iter().for_each(|child| self.collect(*child, items));
        };
        if let Some((label, _)) = node.labelled_by().first().and_then(|label| self.nodes.get(label)) {
            item.name = label.value().unwrap_or(&item.name).to_owned();
        }
        if item.role == "group" {
            node.children().iter().for_each(|child| self.collect(*child, &mut item.children));
            item.children = table::gather(by_lines(item.children), &item.name);
        } else if !widget.interact_rect.shrink(2.0).contains(widget.rect.center()) {
            item.set("data-clipped", Some(""));
        }
        if let Some((_, opener)) = self.popups.iter_mut().find(|(popup, _)| *popup == widget.id.with("popup"))
        {
            *opener = Some(item.name.clone());
            item.set("aria-expanded", Some("true"));
        }
        items.push(item);
    }

    fn region(&self, ctx: &Context, layer: LayerId, items: Vec<Item>) -> Item {
        let children = by_lines(items);
        let heading = children.iter().find(|item| item.role == "heading").map(|item| item.name.as_str());
        let mut region = Item::region(ctx, layer, heading);
        if let Some((_, opener)) = self.popups.iter().find(|(popup, _)| *popup == layer.id)
            && rank(layer.id).is_none()
            && children.iter().any(|item| !item.is_text())
        {
            (region.role, region.name) =
                ("dialog", opener.as_deref().or(heading).unwrap_or("Menu").to_owned());
        }
        region.set_modality(ctx, layer);
        Item { children, ..region }
    }
}

/// Sorts each line left to right, even in right-to-left layouts, and joins its labels so that tables are read by row.
fn by_lines(items: Vec<Item>) -> Vec<Item> {
    let same_line = |a: &Item, b: &Item| (a.rect.center().y - b.rect.center().y).abs() < SAME_LINE;
    let mut ordered: Vec<Item> = Vec::with_capacity(items.len());
    for item in items {
        let is_right =
            |other: &&Item| same_line(other, &item) && other.rect.left() >= item.rect.right() - 1.0;
        let after = ordered.iter().rev().take_while(is_right).count();
        ordered.insert(ordered.len() - after, item);
    }
    ordered.dedup_by(|next, line| {
        let joins = line.role == "text" && next.role == "text" && same_line(line, next);
        if joins {
            line.name += if line.name.ends_with(['.', ',', ':', ';', '?']) { " " } else { ", " };
            line.name += &next.name;
            line.rect = line.rect.union(next.rect);
        }
        joins
    });
    ordered
}
