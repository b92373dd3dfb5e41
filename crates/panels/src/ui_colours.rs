//! Colours of panels, text and marks. Those of jobs and terms are in `colours.rs`.

use egui::{Color32, Theme};
use switchyard_actions::accounts::INFERENCE;
use switchyard_actions::intent::Palette;
use switchyard_view::captions::Tone;

use crate::colours;

/// The flat colours of a theme.
#[derive(Debug)]
pub struct UiColours {
    theme: Theme,
    /// Behind the caption: the color that the scene fades to.
    pub backdrop: Color32,
    pub panel: Color32,
    /// Rows and wells on panels.
    pub panel_alt: Color32,
    /// Buttons.
    pub raised: Color32,
    /// Edges and rules.
    pub line: Color32,
    /// Edges of what can be pressed.
    pub line_strong: Color32,
    /// Words.
    pub text: Color32,
    /// Words that matter less.
    pub muted: Color32,
    /// Lines and marks that matter less; too weak for words.
    pub faint: Color32,
    /// Gold: the leader, now, the one act that is asked for.
    pub accent: Color32,
    /// Gold that can be read as text.
    pub leader_text: Color32,
    /// Words on gold.
    pub on_accent: Color32,
    /// Curves and links.
    pub info: Color32,
    /// What holds.
    pub ok: Color32,
    /// What is unknown.
    pub warn: Color32,
    /// What is broken.
    pub bad: Color32,
    /// The soft shadow under cards.
    pub shadow: Color32,
    /// Words on the colour of a term.
    pub on_term: Color32,
    pub swatch_edge: Color32,
}

const fn rgb(hex: u32) -> Color32 {
    let [_, r, g, b] = hex.to_be_bytes();
    Color32::from_rgb(r, g, b)
}

/// The fill of the suggested button, in both themes.
pub(crate) const GOLD: Color32 = rgb(0xF4_C550);

static DARK: UiColours = UiColours {
    theme: Theme::Dark,
    backdrop: rgb(0x09_0C13),
    panel: rgb(0x11_1622),
    panel_alt: rgb(0x18_2233),
    raised: rgb(0x1F_2B3F),
    line: rgb(0x2A_374D),
    line_strong: rgb(0x3B_4B66),
    text: rgb(0xE9_EEF6),
    muted: rgb(0xA2_AFC4),
    faint: rgb(0x71_809A),
    accent: rgb(0xF4_C550),
    leader_text: rgb(0xF4_C550),
    on_accent: rgb(0x1B_1503),
    info: rgb(0x8E_C3FF),
    ok: rgb(0x7F_E0B0),
    warn: rgb(0xFF_B65C),
    bad: rgb(0xFF_7A66),
    shadow: Color32::from_black_alpha(0x73),
    on_term: rgb(0x10_151D),
    swatch_edge: Color32::TRANSPARENT,
};

static LIGHT: UiColours = UiColours {
    theme: Theme::Light,
    backdrop: rgb(0xF6_F7F9),
    panel: rgb(0xFF_FFFF),
    panel_alt: rgb(0xF3_F5F8),
    raised: rgb(0xEC_EFF4),
    line: rgb(0xD9_DDE5),
    line_strong: rgb(0xB4_BCCA),
    text: rgb(0x1A_2230),
    muted: rgb(0x56_5F6E),
    faint: rgb(0x85_8B95),
    accent: rgb(0xE0_A310),
    leader_text: rgb(0x7D_5700),
    on_accent: rgb(0x1B_1503),
    info: rgb(0x1F_5FBF),
    ok: rgb(0x16_7A4F),
    warn: rgb(0xA8_5B00),
    bad: rgb(0xBE_2F1A),
    shadow: Color32::from_rgba_premultiplied(10, 8, 5, 41),
    on_term: rgb(0x10_151D),
    // Ink at 28 %, so that pale swatches stand out from paper.
    swatch_edge: Color32::from_rgba_premultiplied(7, 10, 13, 71),
};

/// Black or white, whichever reads better on a job's color.
pub(crate) fn ink_on(color: Color32) -> Color32 {
    if color.intensity() > 0.53 { Color32::BLACK } else { Color32::WHITE }
}

impl UiColours {
    pub fn of_theme(theme: Theme) -> &'static UiColours {
        match theme {
            Theme::Dark => &DARK,
            Theme::Light => &LIGHT,
        }
    }

    /// The colours that fit the style of this page.
    pub fn of(ui: &egui::Ui) -> &'static UiColours {
        if ui.visuals().dark_mode { &DARK } else { &LIGHT }
    }

    /// The same where there is no `Ui` yet.
    pub fn of_context(ctx: &egui::Context) -> &'static UiColours {
        Self::of_theme(ctx.theme())
    }

    pub const fn tone(&self, tone: Tone) -> Color32 {
        match tone {
            Tone::Plain => self.text,
            Tone::Good => self.ok,
            Tone::Bad => self.bad,
        }
    }

    pub fn account(&self, number: u8) -> Color32 {
        self.job(Palette::Kinds, number)
    }

    /// The colour of a job in the picture, by its number.
    pub fn job(&self, palette: Palette, number: u8) -> Color32 {
        if number == INFERENCE {
            return self.text;
        }
        rgb(colours::jobs(palette)[usize::from(number) % colours::ACCOUNTS])
    }

    pub fn term(&self, term: u64) -> Color32 {
        // Ivory and slate are too pale for an outline on a white panel.
        let colors = if self.theme == Theme::Dark { colours::TERM_COLORS } else { [0xCD_B26E, 0x8E_9CB8] };
        rgb(colors[(term % colours::TERMS as u64) as usize])
    }
}
