//! An incident's page: checks, their output and a command line, next to a picture of the cluster and the student's clues.

mod cards;
mod clues;
mod panel;

use egui::{Align2, Context, FontId, Id, Rect, Stroke, StrokeKind, Ui, UiBuilder, vec2};
use switchyard_actions::words::counted;
use switchyard_controls::intent::{Intent, InvestigateIntent, LabIntent};
use switchyard_lessons::incident::{InvestigationView, Panel, Place};
use switchyard_lessons::lab::LabView;
use switchyard_terminal::{PROMPT, Session, TerminalView};
use switchyard_view::action_bar::ActionBarView;
use switchyard_view::clues::CluePlaces;

use self::cards::Cards;
use crate::html::{self, Element, Region, Slot, group, room, text};
use crate::outbox::Outbox;
use crate::terminal::{LineStyle, line_ui};
use crate::ui_colors::UiColors;

/// What an incident's page keeps from one frame to the next.
#[derive(Debug, Default)]
pub struct IncidentUi {
    places: CluePlaces,
    /// The command line shares the terminal's history and completion. The number counts the terminal's changes.
    terminal: (u32, TerminalView),
    /// The card that was copied last, and when.
    copied: Option<(usize, f64)>,
}

const fn investigate(intent: InvestigateIntent) -> Intent {
    Intent::Lab(LabIntent::Investigate(intent))
}

impl IncidentUi {
    /// Takes what only the app knows. Call it before the page is drawn.
    pub fn follow(&mut self, places: CluePlaces, terminal: &Session) {
        self.places = places;
        if self.terminal.0 != terminal.changes() {
            self.terminal = (terminal.changes(), terminal.view());
        }
    }

    /// Returns the room of the cluster's picture, once the browser has reported it.
    pub(crate) fn ui(
        &mut self,
        ctx: &Context,
        lab: &LabView,
        view: &InvestigationView,
        out: &mut Outbox,
    ) -> Option<Rect> {
        let picture = room(ctx, clues::PICTURE);
        // A chain of services needs a wider picture than the cluster alone.
        html::arrange(ctx, "data-incident", if lab.chain.is_some() { "services" } else { "cluster" });
        Region::Clear.show(ctx, "evidence", Slot::Start, |ui| {
            // The scene is drawn all over the canvas, so everything but the picture has to cover it.
            if let Some((picture, all)) = picture.zip(room(ctx, "middle")) {
                for cover in [
                    all.with_max_x(picture.left()),
                    all.with_min_x(picture.right()),
                    all.with_max_y(picture.top()),
                    all.with_min_y(picture.bottom()),
                ] {
                    ctx.layer_painter(ui.layer_id()).rect_filled(cover, 0.0, UiColors::of(ui).backdrop);
                }
            }
            self.evidence_ui(ui, lab, view);
            if !view.checks.is_empty() {
                html::show(ui, "command line", text("div", "").reported_as("command line"));
            }
            if let Some(line) = room(ctx, "command line") {
                self.command_ui(ui, line, out);
            }
        });
        Region::SeeThrough.show(ctx, "clues", Slot::Scene, |ui| {
            let content = clues::side(view, &self.places, picture.unwrap_or(Rect::ZERO));
            html::show(ui, "clues", content.set("data-focus-group", "evidence"));
        });
        picture
    }

    fn evidence_ui(&mut self, ui: &Ui, lab: &LabView, view: &InvestigationView) {
        let checks = panel::starting_checks(view);
        let mut cards = Cards { ctx: ui.ctx(), view, copied: &mut self.copied };
        let top = panel::panel(&mut cards).set_some("data-reveal", cards.reveal_mark(Place::Top));
        let mut list = group("div.scroller", [top]);
        for card in &view.notebook.cards {
            list.children.push(cards.card(card));
        }
        if view.notebook.cards.is_empty() && view.panel == Panel::None {
            list.children.push(text("p.empty", "Run a check, and its output will appear here."));
        }
        let content =
            group("div.evidence", [checks, list, text("p.unseen", &view.news).set("role", "status")])
                .with(advice(lab, view))
                .set("data-focus-group", "evidence");
        html::show_keyed(ui, "evidence", Id::new(("evidence", &lab.title)), content);
    }

    fn command_ui(&self, ui: &mut Ui, rect: Rect, out: &mut Outbox) {
        let (colors, font) = (UiColors::of(ui), FontId::monospace(13.0));
        ui.painter().rect_stroke(rect, 8.0, Stroke::new(1.0, colors.line_strong), StrokeKind::Inside);
        let start = rect.left_center() + vec2(16.0, 0.0);
        let prompt = ui.painter().text(start, Align2::LEFT_CENTER, PROMPT, font.clone(), colors.muted);
        let field = rect.shrink2(vec2(8.0, 0.0)).with_min_x(prompt.right());
        let clicked = ui.rect_contains_pointer(rect) && ui.input(|input| input.pointer.primary_clicked());
        let style = LineStyle {
            font,
            height: rect.height(),
            placeholder: "Or type a command, such as help",
            takes_focus: false,
        };
        line_ui(&mut ui.new_child(UiBuilder::new().max_rect(field)), &self.terminal.1, style, clicked, out);
    }
}

/// The note that the clock is before the report, or else the hint.
fn advice(lab: &LabView, view: &InvestigationView) -> Option<Element> {
    if let Some((note, back)) = &lab.note {
        return Some(group("div.hint", [text("p", note), text("button", &back.text).sends(&back.intent)]));
    }
    let hint = view.hint.as_ref()?;
    let check = hint.check.as_ref().map(|check| text("button", &check.name).sends(&check.intent()));
    let close = text("button.quiet", "Close").sends(&investigate(InvestigateIntent::CloseHint));
    Some(
        group("div.hint", [text("p", &hint.text)])
            .with(check)
            .with([close.set("aria-label", "Close the hint")]),
    )
}

/// What a desktop's action bar says in place of the speed and the clock, while the student runs checks.
pub(crate) fn status(lab: &LabView, bar: &ActionBarView) -> Option<String> {
    let view = lab.investigation.as_ref().filter(|view| !view.checks.is_empty())?;
    let time = format!("{} {}.", if bar.pace.playing { "It is" } else { "Paused at" }, bar.clock);
    Some(match view.checks_run {
        0 => time,
        count => format!("{time} You have run {}.", counted(count as u64, "check")),
    })
}
