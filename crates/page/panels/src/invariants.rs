//! The invariants in the Raft tab: each invariant, its violations, and switches to break the rules that protect it.

use egui::{Label, RichText, Sense, Ui};
use switchyard_actions::mark::Mark;
use switchyard_controls::intent::Intent;
use switchyard_sim::Sabotage;
use switchyard_view::invariants::{InvariantRow, InvariantsView};

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::icons::mark_ui;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;
use crate::widgets::{muted, rule, strong_font, toggle};

pub(crate) fn invariants_ui(ui: &mut Ui, view: &InvariantsView, out: &mut Outbox) {
    scrolling(ui, &mut |ui| {
        if view.rows.iter().all(|row| row.broke.is_none()) {
            ui.label(muted(
                ui,
                "Each switch is a rule that protects an invariant. Turn one off to see what breaks.",
            ));
        }
        for row in &view.rows {
            rule(ui);
            invariant(ui, row, out);
            rules(ui, row, out);
            ui.add_space(2.0);
        }
        rule(ui);
        ui.label(muted(ui, &view.summary));
    });
}

fn invariant(ui: &mut Ui, row: &InvariantRow, out: &mut Outbox) {
    ui.horizontal(|ui| {
        mark_ui(ui, if row.broke.is_none() { Mark::Check } else { Mark::Cross })
            .reads(|| if row.broke.is_none() { "Holds:" } else { "Violated:" }.to_owned());
        ui.add(Label::new(RichText::new(row.name).font(strong_font(15.0))).wrap());
    });
    ui.label(row.statement);
    if let Some(broke) = &row.broke {
        let bad = UiColors::of(ui).bad;
        ui.vertical(|ui| {
            let words = format!("Violated at {}", broke.clock);
            if Control::new(&words, Look::Outlined).size(14.0).add(ui).tooltip("Jump to this time").clicked()
            {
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
        if response.inner.tooltip(hint).clicked() {
            out.push(intent);
        }
    }
}

fn sentence(ui: &mut Ui, rule: Sabotage, broken: bool) -> egui::Response {
    let words = match broken {
        true => RichText::new(format!("Disabled: {}", rule.rule())).color(UiColors::of(ui).bad),
        false => muted(ui, rule.rule()),
    };
    ui.add(Label::new(words).wrap().sense(Sense::CLICK))
}
