//! Embedded font subsets: IBM Plex Sans Condensed in three weights, and IBM Plex Mono.

use std::sync::Arc;

use egui::{FontData, FontDefinitions, FontFamily};

/// The font family for buttons, tabs and labels.
pub(crate) const MEDIUM: &str = "medium";
/// The font family for metrics, headings and reasons.
pub(crate) const STRONG: &str = "strong";

static REGULAR_FILE: &[u8] = include_bytes!("../fonts/sans-condensed-400.ttf");
static MEDIUM_FILE: &[u8] = include_bytes!("../fonts/sans-condensed-500.ttf");

/// The files that the page's HTML takes from the app instead of downloading them again, each with its weight.
pub fn shared_with_html() -> [(u16, &'static [u8]); 2] {
    [(400, REGULAR_FILE), (500, MEDIUM_FILE)]
}

/// The font definitions, which egui needs before it can draw text.
pub(crate) fn definitions() -> FontDefinitions {
    let fonts: [(&str, &'static [u8], FontFamily); 4] = [
        ("text", REGULAR_FILE, FontFamily::Proportional),
        ("medium", MEDIUM_FILE, FontFamily::Name(MEDIUM.into())),
        ("strong", include_bytes!("../fonts/sans-condensed-600.ttf"), FontFamily::Name(STRONG.into())),
        ("mono", include_bytes!("../fonts/mono-400.ttf"), FontFamily::Monospace),
    ];
    let mut all = FontDefinitions::empty();
    // This font only reserves room for all other characters, which `system_text` draws.
    all.font_data
        .insert("blank".to_owned(), Arc::new(FontData::from_static(include_bytes!("../fonts/blank.ttf"))));
    for (name, bytes, family) in fonts {
        all.font_data.insert(name.to_owned(), Arc::new(FontData::from_static(bytes)));
        all.families.insert(family, vec![name.to_owned(), "blank".to_owned()]);
    }
    all
}

/// Whether the fonts have a glyph for this character.
pub(crate) fn covers(character: char) -> bool {
    character <= '\u{ff}' || "–—‘’“”…↑↓−".contains(character)
}

#[cfg(test)]
mod tests {
    use egui::epaint::text::{Fonts, TextOptions};
    use egui::{Color32, FontId};

    fn width(text: &str) -> u32 {
        let mut fonts = Fonts::new(TextOptions::default(), super::definitions());
        let mut fonts = fonts.with_pixels_per_point(1.0);
        fonts.layout_no_wrap(text.to_owned(), FontId::proportional(100.0), Color32::WHITE).size().x.round()
            as u32
    }

    #[test]
    fn letters_are_kerned_and_marks_take_no_room() {
        assert_eq!(
            ["AVATAR", "To 7.", "Type, Yay", "a\u{ad}b", "مَرحبا"].map(width),
            [317, 196, 381, 101, 230]
        );
    }

    #[test]
    fn other_alphabets_get_room() {
        assert_eq!(["视觉", "Да", "ęł"].map(width), [200, 116, 96]);
    }
}
