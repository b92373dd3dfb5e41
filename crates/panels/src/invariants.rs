//! The Invariants tab: each invariant, its violations, and switches to break the rules that protect it.

use egui::{Align, Label, Layout, RichText, ScrollArea, Sense, Ui, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::mark::Mark;
use switchyard_sim::Sabotage;
use switchyard_view::invariants::{InvariantRow, InvariantsView};

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::marks::mark_ui;
use crate::outbox::Outbox;
use crate::panel_layout::MIDDLE;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted, rule, toggle};

/// The fraction of the width used by the invariants column.
const INVARIANTS: f32 = 0.5;

pub(crate) fn invariants_ui(ui: &mut Ui, view: &InvariantsView, out: &mut Outbox) {
    let wide = ui.available_width() >= MIDDLE;
    ui.spacing_mut().item_spacing.y = 4.0;
    if wide {
        ui.horizontal_top(|ui| {
            column(ui, INVARIANTS, |ui| drop(ui.label(muted(ui, "Invariant"))));
            let words = "Rules that protect it. Turn one off to see what happens.";
            column(ui, 1.0 - INVARIANTS, |ui| drop(ui.label(muted(ui, words))));
        });
        rule(ui);
    }
    ScrollArea::vertical().auto_shrink(false).show_with_keys(ui, |ui| {
        for row in &view.rows {
            if wide {
                ui.horizontal_top(|ui| {
                    column(ui, INVARIANTS, |ui| invariant(ui, row, out));
                    column(ui, 1.0 - INVARIANTS, |ui| rules(ui, row, out));
                });
            } else {
                invariant(ui, row, out);
                if !row.rules.is_empty() {
                    ui.label(muted(ui, "Rules that protect it. Turn one off to see what happens."));
                }
                rules(ui, row, out);
            }
            rule(ui);
        }
        ui.label(muted(ui, &view.summary));
    });
}

/// One of two columns beside each other.
fn column(ui: &mut Ui, share: f32, add: impl FnOnce(&mut Ui)) {
    let width = (ui.max_rect().width() - 24.0) * share;
    ui.allocate_ui_with_layout(vec2(width, 0.0), Layout::top_down(Align::Min), |ui| {
        ui.set_width(width);
        add(ui);
    });
}

fn invariant(ui: &mut Ui, row: &InvariantRow, out: &mut Outbox) {
    ui.horizontal(|ui| {
        mark_ui(ui, if row.broke.is_none() { Mark::Check } else { Mark::Cross })
            .reads(|| if row.broke.is_none() { "Holds:" } else { "Violated:" }.to_owned());
        ui.add(Label::new(RichText::new(row.name).font(medium_font(14.0))).wrap());
    });
    ui.label(row.statement);
    if let Some(broke) = &row.broke {
        let bad = UiColours::of(ui).bad;
        ui.vertical(|ui| {
            let words = RichText::new(format!("Violated at {}", broke.clock)).color(bad);
            if ui.button(words).on_hover_text("Jump to this time").clicked() {
                out.push(Intent::Pause);
                out.push(Intent::Seek { secs: broke.secs });
            }
            ui.label(RichText::new(&broke.seen).color(bad));
        });
    }
}

fn rules(ui: &mut Ui, row: &InvariantRow, out: &mut Outbox) {
    for &(rule, broken) in &row.rules {
        let response = ui.horizontal(|ui| {
            let switch = toggle(ui, !broken, rule.word()).with_node(|node| node.set_description(rule.rule()));
            switch.union(sentence(ui, rule, broken))
        });
        let (hint, intent) = match broken {
            true => ("Re-enable this rule. Any damage already done remains.", Intent::MendRule(rule)),
            false => ("Disable this rule from now on", Intent::BreakRule(rule)),
        };
        if response.inner.on_hover_text(hint).clicked() {
            out.push(intent);
        }
    }
}

fn sentence(ui: &mut Ui, rule: Sabotage, broken: bool) -> egui::Response {
    let words = match broken {
        true => RichText::new(format!("Disabled: {}", rule.rule())).color(UiColours::of(ui).bad),
        false => muted(ui, rule.rule()),
    };
    ui.add(Label::new(words).wrap().sense(Sense::CLICK))
}
