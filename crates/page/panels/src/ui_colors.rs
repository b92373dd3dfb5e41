//! Colors for panels, text and icons. Job and term colors are in `colors.rs`.

use std::cell::Cell;

use egui::{Color32, Theme};
use switchyard_actions::accounts::{ADDED, INFERENCE};
use switchyard_actions::coloring::Palette;
use switchyard_view::captions::Tone;

use crate::colors::{self, palette};

/// A theme's UI colors.
#[derive(Debug, PartialEq, Eq)]
pub struct UiColors {
    theme: Theme,
    accounts: [u32; colors::ACCOUNTS],
    /// Behind the caption: the color that the scene fades to.
    pub backdrop: Color32,
    pub panel: Color32,
    /// The background of rows and inset areas.
    pub panel_alt: Color32,
    /// The background color of buttons.
    pub raised: Color32,
    /// Borders and dividers.
    pub line: Color32,
    /// Control borders.
    pub line_strong: Color32,
    /// The color of primary text.
    pub text: Color32,
    /// Secondary text.
    pub muted: Color32,
    /// Secondary lines and icons. The contrast is too low for text.
    pub faint: Color32,
    /// Gold, for the leader, the current time and the primary action.
    pub accent: Color32,
    /// Gold that can be read as text.
    pub leader_text: Color32,
    /// The color of text on a gold background.
    pub on_accent: Color32,
    /// The color of chart curves and hyperlinks.
    pub info: Color32,
    /// The color of healthy states, and of invariants that hold.
    pub ok: Color32,
    /// Warnings and unknown states.
    pub warn: Color32,
    /// The color of failures and errors.
    pub bad: Color32,
    /// The soft shadow under cards.
    pub shadow: Color32,
    /// Text on a term's color.
    pub on_term: Color32,
    pub swatch_edge: Color32,
}

const fn rgb(hex: u32) -> Color32 {
    let [_, r, g, b] = hex.to_be_bytes();
    Color32::from_rgb(r, g, b)
}

/// The fill of the suggested button, in both themes.
pub(crate) const GOLD: Color32 = rgb(palette::ACCENT.dark);

static DARK: UiColors = themed(true);
static LIGHT: UiColors = themed(false);

thread_local! {
    /// Both themes as the host page has changed them, with the dark one first.
    static CURRENT: Cell<[&'static UiColors; 2]> = const { Cell::new([&DARK, &LIGHT]) };
}

const fn themed(is_dark: bool) -> UiColors {
    UiColors {
        theme: if is_dark { Theme::Dark } else { Theme::Light },
        accounts: palette::ACCOUNTS,
        backdrop: rgb(palette::BACKGROUND.rgb(is_dark)),
        panel: rgb(palette::PANEL.rgb(is_dark)),
        panel_alt: rgb(palette::WELL.rgb(is_dark)),
        raised: rgb(palette::RAISED.rgb(is_dark)),
        line: rgb(palette::LINE.rgb(is_dark)),
        line_strong: rgb(palette::STRONG_LINE.rgb(is_dark)),
        text: rgb(palette::INK.rgb(is_dark)),
        muted: rgb(palette::MUTED.rgb(is_dark)),
        faint: rgb(palette::FAINT.rgb(is_dark)),
        accent: rgb(palette::ACCENT.rgb(is_dark)),
        leader_text: rgb(palette::ACCENT_TEXT.rgb(is_dark)),
        on_accent: rgb(palette::ON_ACCENT.rgb(is_dark)),
        info: rgb(palette::INFO.rgb(is_dark)),
        ok: rgb(palette::GOOD.rgb(is_dark)),
        warn: rgb(palette::WARNING.rgb(is_dark)),
        bad: rgb(palette::BAD.rgb(is_dark)),
        shadow: if is_dark {
            Color32::from_black_alpha(0x73)
        } else {
            Color32::from_rgba_premultiplied(10, 8, 5, 41)
        },
        on_term: rgb(palette::ON_TERM.rgb(is_dark)),
        // Ink at 28%, so that pale swatches stand out from paper.
        swatch_edge: if is_dark {
            Color32::TRANSPARENT
        } else {
            Color32::from_rgba_premultiplied(7, 10, 13, 71)
        },
    }
}

/// Black or white, whichever reads better on a job's color.
pub(crate) fn ink_on(color: Color32) -> Color32 {
    if color.intensity() > 0.53 { Color32::BLACK } else { Color32::WHITE }
}

impl UiColors {
    pub fn of_theme(theme: Theme) -> &'static UiColors {
        CURRENT.get()[usize::from(theme == Theme::Light)]
    }

    /// Takes the colors of a host page, in the order of `web/shell/host-colors.mjs`. An empty list restores the defaults.
    pub fn set_host_colors(theme: Theme, interface: &[u32], accounts: &[u32]) {
        let mut both = [themed(true), themed(false)];
        for colors in &mut both {
            colors.accounts = accounts.try_into().unwrap_or(palette::ACCOUNTS);
        }
        let UiColors {
            backdrop,
            panel,
            panel_alt,
            raised,
            line,
            line_strong,
            text,
            muted,
            info,
            ok,
            warn,
            bad,
            leader_text,
            ..
        } = &mut both[usize::from(theme == Theme::Light)];
        let fields = [
            backdrop,
            panel,
            panel_alt,
            raised,
            line,
            line_strong,
            text,
            muted,
            info,
            ok,
            warn,
            bad,
            leader_text,
        ];
        fields.into_iter().zip(interface).for_each(|(field, hex)| *field = rgb(*hex));
        // Panels hold static references. This costs about 200 bytes each time that the host changes its colors.
        CURRENT.set(Box::leak(Box::new(both)).each_ref());
    }

    /// The colors of the current theme.
    pub fn of(ui: &egui::Ui) -> &'static UiColors {
        Self::of_theme(Theme::from_dark_mode(ui.visuals().dark_mode))
    }

    /// Like `of`, for use without a `Ui`.
    pub fn of_context(ctx: &egui::Context) -> &'static UiColors {
        Self::of_theme(ctx.theme())
    }

    pub const fn tone(&self, tone: Tone) -> Color32 {
        match tone {
            Tone::Plain => self.text,
            Tone::Info => self.info,
            Tone::Good => self.ok,
            Tone::Bad => self.bad,
        }
    }

    pub fn account(&self, number: u8) -> Color32 {
        self.job(Palette::Kinds, number)
    }

    /// The job color at this palette index.
    pub fn job(&self, palette: Palette, number: u8) -> Color32 {
        if number == INFERENCE || number == ADDED {
            return self.text;
        }
        rgb(self.jobs(palette)[usize::from(number) % colors::ACCOUNTS])
    }

    /// A host page only changes the colors that tell jobs apart, and not those of a scale.
    pub fn jobs(&self, palette: Palette) -> [u32; colors::ACCOUNTS] {
        if palette == Palette::Kinds { self.accounts } else { colors::jobs(palette) }
    }

    pub fn term(&self, term: u64) -> Color32 {
        let index = term.saturating_sub(1) % palette::TERMS.len() as u64;
        rgb(palette::TERMS[index as usize].rgb(self.theme == Theme::Dark))
    }
}
