//! The card beside the scene: the one act that is asked for, the switches, and what can be mended.

use egui::{Align2, Area, Context, Id, LayerId, Order, Pos2, RichText, Stroke, Ui, UiBuilder, vec2};
use switchyard_view::card::CardView;
use switchyard_view::intent::{CutDirection, Intent};
use switchyard_view::lab::LabIntent;
use switchyard_view::mark::Mark;

use crate::access::Accessible;
use crate::baseline::{buttons_ui, table_ui};
use crate::marks::mark_ui;
use crate::outbox::Outbox;
use crate::policy::{policy_ui, switch_ui, systems_ui};
use crate::ui_colours::UiColours;
use crate::widgets::{gold_button, intent_button, medium_font, muted, rule, strong};

/// From this width on all buttons of the strip fit into one row.
const ONE_ROW: f32 = 600.0;
/// How far the coach mark floats above the crown.
const COACH_ABOVE: f32 = 22.0;

/// The card of a wide page. While the coach mark at the crown asks for the first act (`coached`), nothing else does.
pub(crate) fn card_ui(ui: &mut Ui, (view, coached): (&CardView, bool), policies: bool, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 6.0;
    if let Some(baseline) = view.main_baseline() {
        ui.label(strong(&baseline.headline, 15.5)).heading();
        ui.label(muted(ui, &baseline.intro));
        table_ui(ui, baseline);
        if view.stranded.is_none() {
            ui.label(muted(ui, &baseline.winners));
        }
    } else {
        ui.label(RichText::new(&view.headline).size(14.5)).heading();
        ui.label(muted(ui, &view.hint));
        if let Some(baseline) = &view.baseline {
            ui.label(RichText::new(&baseline.sentence).color(UiColours::of(ui).info));
        }
    }
    stranded_ui(ui, view);
    if view.baseline.is_some() || view.progress.is_some() {
        section(ui, "baseline", |ui| {
            ui.horizontal(|ui| buttons_ui(ui, view.baseline.as_ref(), view.progress, out));
        });
    }
    // What mends comes first, and explanations make room for it: the card may be longer than the page is high.
    if view.cut.is_some() || !view.down.is_empty() {
        rule(ui);
        section(ui, "broken", |ui| {
            cut(ui, view, out);
            down(ui, view, out);
        });
    }
    rule(ui);
    section(ui, "scheduler", |ui| {
        systems_ui(ui, &view.policy, out);
        switch_ui(ui, &view.backfill, out);
        if view.baseline.is_none() && view.down.is_empty() || view.backfill.asked.is_some() {
            ui.label(muted(ui, &view.backfill.words));
        }
    });
    section(ui, "policy", |ui| {
        ui.horizontal(|ui| {
            ui.label(RichText::new("Policy").font(medium_font(13.0))).explained(&view.policy.words());
            policy_ui(ui, &view.policy, policies, ui.available_width(), out);
        });
    });
    rule(ui);
    section(ui, "faults", |ui| {
        ui.spacing_mut().item_spacing.x = 4.0;
        ui.spacing_mut().button_padding.x = 6.0;
        ui.horizontal(|ui| cutters(ui, if view.cut.is_some() { "Cut more" } else { "Cut the network" }, out));
        if !coached {
            kill(ui, view, out);
        }
    });
    if !view.touched && ui.link("Or take a lab: one idea in three minutes").clicked() {
        out.send(Intent::Lab(LabIntent::ShowList));
    }
}

/// Controls keep their ids, and so the keyboard's focus, when text above them comes and goes.
fn section(ui: &mut Ui, name: &str, add: impl FnOnce(&mut Ui)) {
    ui.scope_builder(UiBuilder::new().id(Id::new(("card", name))), add);
}

/// The card of a small page, below the scene. Its first buttons stay where they are, whatever the text says.
pub(crate) fn strip_ui(ui: &mut Ui, (view, coached): (&CardView, bool), policies: bool, out: &mut Outbox) {
    ui.spacing_mut().item_spacing = vec2(6.0, 5.0);
    ui.spacing_mut().button_padding.x = 8.0;
    let one_row = ui.available_width() >= ONE_ROW;
    let more = |ui: &mut Ui, out: &mut Outbox| {
        policy_ui(ui, &view.policy, policies, 128.0, out);
        if let Some(first) = view.down.first()
            && ui.button(format!("Restart {}", first.name)).explained(&first.words).clicked()
        {
            out.send(first.mend.clone());
        }
        buttons_ui(ui, view.baseline.as_ref(), view.progress, out);
    };
    ui.horizontal_wrapped(|ui| {
        intent_button(ui, &view.backfill.act, view.backfill.intent.clone(), out)
            .explained(&view.backfill.words);
        if !coached {
            kill(ui, view, out);
        }
        match view.cut {
            None => intent_button(ui, "Cut network", Intent::CutSelected, out),
            Some(_) => intent_button(ui, "Heal", Intent::Heal, out),
        };
        if one_row {
            more(ui, out);
        }
    });
    if let Some(baseline) = view.main_baseline() {
        ui.label(format!("{} {}", baseline.sentence, view.stranded.as_ref().unwrap_or(&baseline.winners)));
    } else {
        let sentence = view.baseline.as_ref().map(|baseline| &baseline.sentence).or(view.stranded.as_ref());
        let sentence = sentence.map_or("", String::as_str);
        ui.label(format!("{} {sentence}", view.text()).trim_end());
    }
    if !one_row {
        section(ui, "more", |ui| drop(ui.horizontal_wrapped(|ui| more(ui, out))));
    }
}

fn stranded_ui(ui: &mut Ui, view: &CardView) {
    let Some(words) = &view.stranded else { return };
    section(ui, "stranded", |ui| {
        ui.horizontal_top(|ui| {
            mark_ui(ui, Mark::HalfStarted);
            ui.add(egui::Label::new(RichText::new(words).font(medium_font(13.0))).wrap())
                .explained("A pod holds its GPUs from its binding on, but its job only works once all its pods are bound.");
        });
    });
}

/// The one act that the first screen asks for, at the crown that it is about.
pub(crate) fn coach_ui(ctx: &Context, crown: Pos2, out: &mut Outbox) {
    let foot = crown - vec2(0.0, COACH_ABOVE);
    let line = ctx.layer_painter(LayerId::background());
    line.line_segment([foot, crown], Stroke::new(1.5, UiColours::of_context(ctx).accent));
    let mark = Area::new(Id::new("coach")).order(Order::Middle).pivot(Align2::CENTER_BOTTOM).fixed_pos(foot);
    mark.fade_in(false).show(ctx, |ui| gold_button(ui, "Kill the leader", Intent::KillLeader, out));
}

/// Without a leader the button stays, and its answer says why there is nobody to kill.
fn kill(ui: &mut Ui, view: &CardView, out: &mut Outbox) {
    let button = if view.asks() { gold_button } else { intent_button };
    button(ui, "Kill the leader", Intent::KillLeader, out);
}

fn cut(ui: &mut Ui, view: &CardView, out: &mut Outbox) {
    let Some(cut) = &view.cut else { return };
    ui.horizontal(|ui| {
        mark_ui(ui, Mark::Cut);
        ui.add(
            egui::Label::new(RichText::new(cut).font(medium_font(13.0)).color(UiColours::of(ui).bad)).wrap(),
        );
    });
    intent_button(ui, "Heal", Intent::Heal, out);
}

/// Two ways to cut: at once, or by hand.
fn cutters(ui: &mut Ui, words: &str, out: &mut Outbox) {
    intent_button(ui, words, Intent::CutSelected, out)
        .explained("Cuts off what is selected; without a selection, the leader with a minority and rack R1.");
    intent_button(ui, "Draw a cut", Intent::TakePen(Some(CutDirection::Both)), out)
        .explained("Draw a line between hosts, or a ring round some: they are parted from the others.");
}

fn down(ui: &mut Ui, view: &CardView, out: &mut Outbox) {
    for down in &view.down {
        ui.horizontal(|ui| {
            mark_ui(ui, Mark::Cross);
            if ui.link(&down.words).clicked() {
                out.send(Intent::Select(Some(down.thing)));
            }
            ui.with_layout(egui::Layout::right_to_left(egui::Align::Center), |ui| {
                if ui.button("Restart").named(|| format!("Restart {}", down.name)).clicked() {
                    out.send(down.mend.clone());
                }
            });
        });
    }
    if view.more_down > 0 {
        ui.label(muted(ui, format!("and {} more", view.more_down)));
    }
}
