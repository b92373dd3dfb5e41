//! Sets up an egui context: fonts, themes and preloaded digit glyphs.

use egui::{Color32, Context, Theme};
use switchyard_view::embed::{Controls, Surroundings};

use crate::page::MIDDLE;
use crate::widgets::medium_font;
use crate::{UiColors, fonts, style};

/// The last applied colors, touch spacing and reduced motion settings, if any.
#[derive(Debug, Default, PartialEq, Eq, Clone, Copy)]
pub struct SetUp(Option<(&'static UiColors, bool, bool)>);

impl SetUp {
    /// Applies fonts and styles. Returns whether text can be drawn yet, since fonts take effect on the next pass.
    pub fn follow(&mut self, ctx: &Context, theme: Theme, around: Surroundings) -> bool {
        // An embed is often narrow without being on a phone.
        let roomy =
            ctx.content_rect().width() < if around.controls == Controls::Full { MIDDLE } else { 560.0 };
        let now = SetUp(Some((UiColors::of_theme(theme), roomy, around.reduced_motion)));
        let first = self.0.is_none();
        if first {
            ctx.set_fonts(fonts::definitions());
        }
        if *self != now {
            ctx.set_style_of(Theme::Dark, style::style(Theme::Dark, roomy, around.reduced_motion));
            ctx.set_style_of(Theme::Light, style::style(Theme::Light, roomy, around.reduced_motion));
            ctx.set_theme(theme);
            *self = now;
        }
        !first
    }
}

/// Preloads the digits of live counters. A new glyph appears one frame late, and egui rasterizes it for each
/// subpixel offset. Digits have equal widths, so one sample per digit is enough.
pub fn draw_digits(ctx: &Context) {
    let fonts = [medium_font(40.0), medium_font(26.0), medium_font(24.0), egui::FontId::proportional(15.0)];
    ctx.fonts_mut(|all| {
        for (font, d) in fonts.iter().flat_map(|font| ('0'..='9').map(move |digit| (font, digit))) {
            let texts = [format!("{d}{d}:{d}{d}:{d}{d}"), format!("{d}{d}{d}%")];
            for text in texts {
                all.layout_no_wrap(text, font.clone(), Color32::WHITE);
            }
        }
    });
}
