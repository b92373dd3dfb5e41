//! The caption band at the top: a title, a supporting line, and up to three buttons.

use egui::{Color32, Context, FontId, Id, Rangef, Rect, Ui, vec2};
use switchyard_controls::intent::Intent;
use switchyard_view::captions::{Caption, LabLink, Topic};
use switchyard_view::embed::Controls;

use crate::control::SMALLEST_TEXT;
use crate::header::HeaderPlaces;
use crate::html::{self, Element, Menu, group, text};
use crate::icons::Icon;
use crate::page::PageView;
use crate::panel_layout::{LayoutKind, PanelLayout};
use crate::widgets::strong_font;

const LAB_LINK: &str = "Try the lab";
const ABOUT: &str = "About this model";
/// The width of the button that opens that note.
const ABOUT_WIDTH: f32 = 32.0;

/// Where the parts of a caption may go.
#[derive(Clone, Copy)]
pub(crate) struct CaptionRoom {
    pub(crate) rect: Rect,
    /// The horizontal range for the title, which may share its row with the header.
    pub(crate) title: Rangef,
    /// The supporting line begins no higher than this, so that it stays clear of the header.
    pub(crate) body_top: f32,
    pub(crate) largest_title: f32,
    pub(crate) button_height: f32,
    /// Whether the text is aligned left with the buttons below it, rather than centered with the buttons beside it.
    pub(crate) is_stacked: bool,
    /// Whether the caption has to lead out of a close-up, because there is no breadcrumb.
    offers_zoom_out: bool,
}

fn is_stacked(kind: LayoutKind, width: f32) -> bool {
    kind == LayoutKind::Phone || width < 600.0
}

const fn button_height(kind: LayoutKind) -> f32 {
    if matches!(kind, LayoutKind::Phone) { 36.0 } else { 30.0 }
}

/// A lab aims the camera by itself, so only an open node counts there.
fn offers_zoom_out(view: &PageView) -> bool {
    let is_close_up = view.location.is_close_up() || view.cards.step.is_some();
    let is_covered = view.lab.as_ref().is_some_and(|lab| lab.quiz.is_some());
    view.options.controls == Controls::Minimal
        && !is_covered
        && (view.location.open_node().is_some() || is_close_up && view.lab.is_none())
}

/// The note belongs to the scene's story, so it waits until that has begun, and makes way for a lab, a selection or a reply.
fn has_about(view: &PageView, caption: &Caption) -> bool {
    !view.scene.about.is_empty()
        && view.options.controls != Controls::None
        && view.lab.is_none()
        && caption.topic.follows_run()
}

fn about_button(ctx: &Context, about: &str, band: Rect) -> Element {
    let button = group("button.about", [Icon::Info.html()]).set("aria-label", ABOUT).set("title", ABOUT);
    let card = Menu { name: ABOUT, width: 420.0, items: &mut || vec![text("h3", ABOUT), text("p", about)] };
    card.card_opened_by(ctx, button, band.with_min_x(band.center().x - 210.0))
}

pub(crate) fn caption_room(ctx: &Context, view: &PageView, band: Rect, layout: &PanelLayout) -> CaptionRoom {
    let (top, largest_title) = match layout.kind {
        LayoutKind::Desktop => (13.0, 26.0),
        LayoutKind::Tablet => (0.0, 26.0),
        LayoutKind::Phone => (0.0, 22.0),
        LayoutKind::Compact => (if layout.header.is_some() { 0.0 } else { 8.0 }, 20.0),
    };
    let rect = Rect::from_min_max(band.min + vec2(16.0, top), band.max - vec2(16.0, 3.0));
    let header = (layout.kind == LayoutKind::Desktop).then(|| HeaderPlaces::of(ctx));
    CaptionRoom {
        rect,
        title: header.map_or(rect.x_range(), |header| header.headline_range(ctx, view)),
        body_top: header.map_or(0.0, |header| header.buttons.bottom() + 7.0),
        largest_title,
        button_height: button_height(layout.kind),
        is_stacked: is_stacked(layout.kind, band.width()),
        offers_zoom_out: offers_zoom_out(view),
    }
}

/// The height that a small page's caption needs at its smallest size. It only shrinks when the story is over, so that the
/// scene doesn't move with each sentence.
pub(crate) fn caption_height(ctx: &Context, view: &PageView, caption: &Caption) -> f32 {
    let page = ctx.content_rect();
    let kind = LayoutKind::of(page, view.options.controls);
    if kind == LayoutKind::Desktop {
        return 0.0;
    }
    let lines = |text: &str, font, width: f32| {
        let galley = ctx.fonts_mut(|fonts| fonts.layout(text.to_owned(), font, Color32::PLACEHOLDER, width));
        if text.is_empty() { 0.0 } else { galley.rows.len() as f32 }
    };
    let (width, font) = (page.width() - 40.0, FontId::proportional(SMALLEST_TEXT));
    let has_link = caption.lab.is_some() && view.options.controls == Controls::Full;
    let buttons = caption.offers.len() + usize::from(offers_zoom_out(view));
    let about = if has_about(view, caption) { ABOUT_WIDTH } else { 0.0 };
    let body = if !is_stacked(kind, page.width()) {
        let taken = 120.0 * (buttons + usize::from(has_link)) as f32 + about;
        17.5 * lines(&caption.body, font, (width - taken).max(0.4 * width))
    } else if buttons > 0 {
        17.5 * lines(&caption.body, font, width - about) + button_height(kind) + 6.0
    } else {
        17.5 * lines(
            &format!("{} {}", caption.body, if has_link { LAB_LINK } else { "" }),
            font,
            width - about,
        )
    };
    let margins = if view.options.controls == Controls::Full { 6.0 } else { 14.0 };
    let needed = 22.0 * lines(&caption.title, strong_font(18.0), width) + body + margins;
    let story = Id::new((view.location.run_name(), view.lab.as_ref().map(|lab| &lab.step), width as u32));
    ctx.data_mut(|data| {
        let kept = data.get_temp_mut_or(Id::new("caption height"), (story, needed));
        let continues = kept.0 == story && caption.topic != Topic::Headline;
        *kept = (story, if continues { needed.max(kept.1) } else { needed });
        kept.1
    })
}

pub(crate) fn caption_ui(
    ui: &Ui,
    view: &PageView,
    caption: &Caption,
    lab: Option<LabLink>,
    room: CaptionRoom,
) {
    let buttons = caption.offers.iter().map(|offer| {
        let button = text(if offer.is_main { "button.gold" } else { "button" }, &offer.label);
        // The key keeps a button that is pressed or focused from turning into another one.
        let button = button.sends(&offer.intent).set("data-key", &offer.label);
        if offer.intent == Intent::Undo { button.repeats() } else { button }
    });
    let has_way_out = caption.offers.iter().any(|offer| offer.intent == Intent::OpenNode(None));
    let zoom_out = (room.offers_zoom_out && !has_way_out)
        .then(|| text("button", "Zoom out").sends_all(&[Intent::Select(None), Intent::Home]));
    let offers = group("div.offers", zoom_out).with(buttons).with(lab.map(|lab| {
        text("a", LAB_LINK).set("title", format!("{}: {}", lab.title, lab.question)).lab_link(lab.name)
    }));
    let heading = text("h2", &caption.title).set_some("data-goal-met", caption.goal_met);
    let title = group("div.title", (!caption.title.is_empty()).then_some(heading));
    let about = has_about(view, caption).then(|| about_button(ui.ctx(), &view.scene.about, room.rect));
    let body = group("div.body", [text("p", &caption.body)]).with(about).with([offers]);
    let mut content =
        group(if room.is_stacked { "div.caption.stacked" } else { "div.caption" }, [title, body]);
    for (name, length) in [
        ("--left", room.title.min - room.rect.left()),
        ("--right", room.rect.right() - room.title.max),
        ("--title-height", room.body_top - room.rect.top()),
        ("--title-size", room.largest_title),
        ("--button-height", room.button_height),
    ] {
        content = content.set(name, format!("{}px", length.max(0.0)));
    }
    if let Some(lab) = view.lab.as_ref().filter(|_| caption.topic == Topic::LabStep) {
        content = content.in_language_of(lab);
    }
    html::show(ui, "caption", room.rect, content);
}
