//! The card beside the scene: the one act that is asked for, the switches, and what can be mended.

use egui::{Align2, Area, Context, Id, LayerId, Order, Pos2, RichText, Stroke, Ui, vec2};
use switchyard_view::card::CardView;
use switchyard_view::intent::{CutDirection, Intent};
use switchyard_view::mark::Mark;

use crate::marks::mark_ui;
use crate::outbox::Outbox;
use crate::policy::{policy_ui, switch_ui};
use crate::ui_colours::UiColours;
use crate::widgets::{gold_button, intent_button, medium_font, muted, rule};

/// From this width on the strip has room for the backfill switch; below, it stands above the list of policies.
const ROOM_FOR_THE_SWITCH: f32 = 770.0;
/// How far the coach mark floats above the crown.
const COACH_ABOVE: f32 = 22.0;

/// The card of a wide page. While the coach mark at the crown asks for the first act (`coached`), nothing else does.
pub(crate) fn card_ui(ui: &mut Ui, (view, coached): (&CardView, bool), policies: bool, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 8.0;
    ui.label(RichText::new(&view.headline).size(14.5));
    ui.label(muted(ui, &view.hint));
    if !coached {
        kill(ui, view, out);
    }
    // What mends comes first, and explanations make room for it: the card may be longer than the page is high.
    let explains = view.cut.is_none() && view.down.is_empty();
    if view.cut.is_some() {
        rule(ui);
        network(ui, view, out);
    }
    if !view.down.is_empty() {
        rule(ui);
        down(ui, view, out);
    }
    rule(ui);
    ui.horizontal(|ui| {
        ui.label(RichText::new("Policy").font(medium_font(13.0)));
        policy_ui(ui, (&view.policy, None), policies, ui.available_width(), out);
    });
    if explains {
        ui.label(muted(ui, view.policy.words()));
        rule(ui);
    }
    switch_ui(ui, &view.backfill, out);
    if explains {
        ui.label(muted(ui, &view.backfill.words));
    }
    if view.cut.is_none() {
        rule(ui);
        network(ui, view, out);
    }
}

/// The acts of a page that has no room for the card.
pub(crate) fn strip_ui(ui: &mut Ui, (view, coached): (&CardView, bool), policies: bool, out: &mut Outbox) {
    ui.horizontal_wrapped(|ui| {
        if !coached {
            kill(ui, view, out);
        }
        match view.cut {
            None => intent_button(ui, "Cut network", Intent::CutSelected, out),
            Some(_) => intent_button(ui, "Heal", Intent::Heal, out),
        };
        let roomy = ui.max_rect().width() >= ROOM_FOR_THE_SWITCH;
        if roomy {
            let backfill = &view.backfill;
            intent_button(ui, &backfill.act, Intent::ToggleBackfill, out).on_hover_text(&backfill.words);
        }
        let backfill = (!roomy).then_some(&view.backfill);
        let width = if roomy { 124.0 } else { 138.0 };
        policy_ui(ui, (&view.policy, backfill), policies, width, out);
        if let Some(first) = view.down.first()
            && ui.button(format!("Restart {}", first.name)).on_hover_text(&first.words).clicked()
        {
            out.send(first.mend.clone());
        }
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

fn kill(ui: &mut Ui, view: &CardView, out: &mut Outbox) {
    match (view.can_kill, view.killed_before) {
        (true, false) => gold_button(ui, "Kill the leader", Intent::KillLeader, out),
        (true, true) => intent_button(ui, "Kill the leader", Intent::KillLeader, out),
        (false, _) => {
            ui.horizontal(|ui| {
                mark_ui(ui, Mark::Election);
                ui.label("No leader now.");
            })
            .response
        }
    };
}

fn network(ui: &mut Ui, view: &CardView, out: &mut Outbox) {
    let Some(cut) = &view.cut else {
        ui.horizontal(|ui| cutters(ui, "Cut the network", out));
        return;
    };
    ui.horizontal(|ui| {
        mark_ui(ui, Mark::Cut);
        ui.add(
            egui::Label::new(RichText::new(cut).font(medium_font(13.0)).color(UiColours::of(ui).bad)).wrap(),
        );
    });
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 4.0;
        ui.spacing_mut().button_padding.x = 8.0;
        intent_button(ui, "Heal", Intent::Heal, out);
        cutters(ui, "Cut more", out);
    });
}

/// Two ways to cut: at once, or by hand.
fn cutters(ui: &mut Ui, words: &str, out: &mut Outbox) {
    intent_button(ui, words, Intent::CutSelected, out).on_hover_text(
        "Cuts off what is selected; without a selection, the leader with a minority and rack R1.",
    );
    intent_button(ui, "Draw", Intent::TakePen(Some(CutDirection::Both)), out)
        .on_hover_text("Draw a line between hosts, or a ring round some: they are parted from the others.");
}

fn down(ui: &mut Ui, view: &CardView, out: &mut Outbox) {
    for down in &view.down {
        ui.horizontal(|ui| {
            mark_ui(ui, Mark::Cross);
            if ui.link(&down.words).clicked() {
                out.send(Intent::Select(Some(down.thing)));
            }
            ui.with_layout(egui::Layout::right_to_left(egui::Align::Center), |ui| {
                if ui.button("Restart").clicked() {
                    out.send(down.mend.clone());
                }
            });
        });
    }
    if view.more_down > 0 {
        ui.label(muted(ui, format!("and {} more", view.more_down)));
    }
}
