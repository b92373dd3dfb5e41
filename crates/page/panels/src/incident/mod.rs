//! An incident's page: checks, their output and a command line, next to a picture of the cluster and the student's clues.

mod cards;
mod clues;
mod panel;

use egui::{Align2, Context, FontId, Frame, Id, Rect, Stroke, StrokeKind, Ui, UiBuilder, vec2};
use switchyard_actions::words::counted;
use switchyard_controls::intent::{Intent, InvestigateIntent, LabIntent};
use switchyard_lessons::incident::{InvestigationView, Panel, Place};
use switchyard_lessons::lab::LabView;
use switchyard_terminal::{PROMPT, Session, TerminalView};
use switchyard_view::action_bar::ActionBarView;
use switchyard_view::clues::CluePlaces;

use self::cards::Cards;
use crate::control::{take_bottom, take_left, take_right, take_top};
use crate::html::{self, Element, group, text};
use crate::outbox::Outbox;
use crate::page::area;
use crate::terminal::{LineStyle, line_ui};
use crate::ui_colors::UiColors;

/// On a narrower page, the picture and the clues are above the evidence instead of beside it.
const SIDE_BY_SIDE: f32 = 600.0;

/// What an incident's page keeps from one frame to the next.
#[derive(Debug, Default)]
pub struct IncidentUi {
    places: CluePlaces,
    /// The command line shares the terminal's history and completion. The number counts the terminal's changes.
    terminal: (u32, TerminalView),
    /// The card that was copied last, and when.
    copied: Option<(usize, f64)>,
}

struct Layout {
    /// `main` and `list` include their margins. With the picture and its margins, they cover the whole room.
    main: Rect,
    list: Rect,
    evidence: Rect,
    /// The frame around the picture and the clues.
    side: Rect,
    picture: Rect,
}

impl Layout {
    /// A chain of services needs a wider picture than the cluster alone.
    fn of(room: Rect, has_chain: bool) -> Self {
        let (margin, gap) =
            if room.width() >= 1_000.0 && room.height() >= 400.0 { (24.0, 16.0) } else { (8.0, 8.0) };
        let mut evidence =
            Rect::from_min_max(room.min + vec2(margin, gap - 8.0), room.max - vec2(margin, gap));
        if room.width() >= SIDE_BY_SIDE {
            let (width, height) = if has_chain {
                ((room.width() * 0.46).max(350.0), 0.62)
            } else {
                ((room.width() * 0.24).max(190.0), 0.44)
            };
            let side = take_right(&mut evidence, width.round());
            evidence.max.x -= gap;
            let picture = side.with_max_y(side.top() + (side.height() * height).min(side.width()).round());
            let list = room.with_min_x(side.left()).with_min_y(picture.bottom());
            Layout { main: room.with_max_x(side.left()), list, evidence, side, picture }
        } else if has_chain && room.height() >= 420.0 {
            let side = take_top(&mut evidence, 250.0);
            evidence.min.y += gap;
            let mut list = side;
            let picture = take_top(&mut list, 170.0);
            Layout { main: room.with_min_y(side.bottom()), list, evidence, side, picture }
        } else {
            let side = take_top(&mut evidence, (room.height() * 0.22).clamp(56.0, 150.0).round());
            evidence.min.y += gap;
            let mut list = side;
            let picture = take_left(&mut list, (side.width() * 0.48).round());
            Layout { main: room.with_min_y(side.bottom()), list, evidence, side, picture }
        }
    }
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

    /// Fills `room`, and returns the part that is left to the scene.
    pub(crate) fn ui(
        &mut self,
        ctx: &Context,
        lab: &LabView,
        view: &InvestigationView,
        room: Rect,
        out: &mut Outbox,
    ) -> Rect {
        let (layout, colors) = (Layout::of(room, lab.chain.is_some()), UiColors::of_context(ctx));
        area(ctx, "evidence", layout.main, Frame::NONE, |ui| {
            // The scene is drawn all over the canvas, so everything but the picture has to cover it.
            let (painter, picture) = (ctx.layer_painter(ui.layer_id()), layout.picture);
            for cover in [
                room.with_max_x(picture.left()),
                room.with_min_x(picture.right()),
                room.with_max_y(picture.top()),
                room.with_min_y(picture.bottom()),
            ] {
                painter.rect_filled(cover, 0.0, colors.backdrop);
            }
            let mut rest = layout.evidence;
            let height = if rest.height() >= 360.0 { 48.0 } else { 38.0 };
            let line = (!view.checks.is_empty()).then(|| take_bottom(&mut rest, height));
            self.evidence_ui(ui, lab, view, rest);
            if let Some(line) = line {
                self.command_ui(ui, line.with_min_y(line.top() + 8.0), out);
            }
        });
        area(ctx, "clues", layout.list, Frame::NONE, |ui| {
            let content = clues::side(view, &self.places, &layout);
            html::show(ui, "clues", layout.side, content.set("data-focus-group", "evidence"));
        });
        layout.picture
    }

    fn evidence_ui(&mut self, ui: &Ui, lab: &LabView, view: &InvestigationView, rect: Rect) {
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
        html::show_keyed(ui, "evidence", Id::new(("evidence", &lab.title)), rect, content);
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
