//! Paints the charts and diagrams of `switchyard-drawing` in the page's fonts and colors.

mod screen;

use egui::{Color32, FontFamily, Rect, Theme, Ui};
use screen::Fonts;
use switchyard_actions::coloring::Palette;
use switchyard_drawing::{Canvas, Color};

use crate::control::SMALLEST_TEXT;
use crate::fonts::{MEDIUM, STRONG};
use crate::html::Painting;
use crate::ui_colors::{UiColors, ink_on};

fn fonts() -> Fonts {
    Fonts { plain: FontFamily::Name(MEDIUM.into()), bold: FontFamily::Name(STRONG.into()), smallest: 0.0 }
}

/// An empty canvas that covers `rect`.
pub(crate) fn canvas(ui: &Ui, rect: Rect) -> Canvas {
    screen::canvas(ui.painter(), rect, fonts())
}

pub(crate) fn paint(ui: &Ui, canvas: Canvas) {
    screen::paint(ui.painter(), canvas, &fonts(), &|role| color(ui, role));
}

/// Like `paint`, with its text as the labels of a `painting`. Use it wherever the drawing doesn't scroll.
pub(crate) fn add(painting: &mut Painting<'_>, canvas: Canvas) {
    let ui = painting.ui;
    screen::show(painting, canvas, &fonts(), &|role| color(ui, role));
}

/// Paints a canvas, using a job's own color for [`Color::Running`].
pub(crate) fn paint_job(ui: &Ui, canvas: Canvas, job: Color32) {
    screen::paint(ui.painter(), canvas, &fonts(), &|role| {
        if role == Color::Running { job } else { color(ui, role) }
    });
}

/// Draws and paints a strip's chart, with text as large as the page's, and with jobs in the colors of `palette`.
pub(crate) fn strip_chart<T>(
    ui: &Ui,
    rect: Rect,
    palette: Palette,
    draw: impl FnOnce(&mut Canvas) -> T,
) -> T {
    let mut canvas = screen::canvas(ui.painter(), rect, large_fonts());
    let result = draw(&mut canvas);
    screen::paint(ui.painter(), canvas, &large_fonts(), &|role| job_color(ui, palette, role));
    result
}

/// Like `strip_chart`, with its text as the labels of a `painting`.
pub(crate) fn add_strip_chart<T>(
    painting: &mut Painting<'_>,
    rect: Rect,
    palette: Palette,
    draw: impl FnOnce(&mut Canvas) -> T,
) -> T {
    let ui = painting.ui;
    let mut canvas = screen::canvas(ui.painter(), rect, large_fonts());
    let result = draw(&mut canvas);
    screen::show(painting, canvas, &large_fonts(), &|role| job_color(ui, palette, role));
    result
}

fn large_fonts() -> Fonts {
    Fonts { smallest: SMALLEST_TEXT, ..fonts() }
}

fn job_color(ui: &Ui, palette: Palette, role: Color) -> Color32 {
    match role {
        Color::Account(number) => UiColors::of(ui).job(palette, number),
        Color::OnAccount(number) => ink_on(UiColors::of(ui).job(palette, number)),
        _ => color(ui, role),
    }
}

/// The value of a color in the current theme.
pub(crate) fn color(ui: &Ui, role: Color) -> Color32 {
    themed_color(Theme::from_dark_mode(ui.visuals().dark_mode), role)
}

pub(crate) fn themed_color(theme: Theme, role: Color) -> Color32 {
    let colors = UiColors::of_theme(theme);
    match role {
        Color::Ink => colors.text,
        Color::Muted => colors.muted,
        Color::Surface => colors.panel,
        Color::Backdrop => colors.backdrop,
        Color::Divider => colors.line,
        Color::Border => colors.line_strong,
        Color::Faint => colors.faint,
        Color::Baseline => colors.info,
        Color::Now => colors.accent,
        Color::Leader => colors.leader_text,
        Color::Good => colors.ok,
        Color::Warning => colors.warn,
        Color::Failed => colors.bad,
        Color::Account(number) => colors.account(number),
        Color::OnAccount(number) => ink_on(colors.account(number)),
        Color::Term(term) => colors.term(term),
        Color::OnTerm => colors.on_term,
        Color::Yours | Color::Running | Color::Reserved | Color::Backfilled | Color::Series(_) => {
            Color32::from_hex(&role.hex(theme == Theme::Dark)).unwrap_or(colors.text)
        }
    }
}
