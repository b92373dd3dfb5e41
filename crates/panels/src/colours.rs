//! The colours that things share wherever they are drawn: those of jobs and those of terms.

use egui::Theme;
use switchyard_actions::intent::Palette;

/// Accounts with a colour of their own; later ones share them.
pub const ACCOUNTS: usize = 8;
/// Terms with a colour of their own; they repeat.
pub const TERMS: usize = 6;

const ACCOUNT_DARK: [u32; ACCOUNTS] =
    [0x42_9CEC, 0x8A_DAEF, 0x2C_9079, 0x81_60DC, 0xE6_AA98, 0xC1_D66E, 0xCC_6A25, 0xE5_67AD];
const ACCOUNT_LIGHT: [u32; ACCOUNTS] =
    [0x45_63AE, 0x42_B6E4, 0x35_917D, 0xA2_62DB, 0xDB_A79A, 0x9D_BB4D, 0xD0_662C, 0x94_285A];
const TERM_DARK: [u32; TERMS] = [0x83_97CC, 0xF0_B8BE, 0x84_AB8B, 0x9A_DFE0, 0xA9_8ABB, 0xE8_D3A2];
const TERM_LIGHT: [u32; TERMS] = [0x6F_84BE, 0xE7_9AA4, 0x6E_9A76, 0x7C_C7CB, 0x96_73AC, 0xDD_BF7E];

/// From little to much, by six steps of equal lightness: towards the light on dark, towards the dark on paper.
const STEPS_DARK: [u32; ACCOUNTS] =
    [0x3D_4C8F, 0x6A_58B4, 0x9B_63BE, 0xCB_74B8, 0xEF_93AC, 0xFB_C3B4, 0xFB_C3B4, 0xFB_C3B4];
const STEPS_LIGHT: [u32; ACCOUNTS] =
    [0xF3_CDBB, 0xEC_A3B0, 0xD1_7DB4, 0xA5_65B5, 0x71_4FA4, 0x3A_3A7E, 0x3A_3A7E, 0x3A_3A7E];

/// The colours of accounts, by their numbers; sRGB.
pub const fn accounts(theme: Theme) -> &'static [u32; ACCOUNTS] {
    match theme {
        Theme::Dark => &ACCOUNT_DARK,
        Theme::Light => &ACCOUNT_LIGHT,
    }
}

/// The colours of jobs in the picture, by their numbers; sRGB.
pub fn jobs(theme: Theme, palette: Palette) -> [u32; ACCOUNTS] {
    match (palette, theme) {
        (Palette::Kinds, _) => *accounts(theme),
        (Palette::Steps, Theme::Dark) => STEPS_DARK,
        (Palette::Steps, Theme::Light) => STEPS_LIGHT,
        (Palette::Terms, _) => std::array::from_fn(|number| terms(theme)[number % TERMS]),
    }
}

/// The colours of terms, each term's at the rest of its division by [`TERMS`]; sRGB.
pub const fn terms(theme: Theme) -> &'static [u32; TERMS] {
    match theme {
        Theme::Dark => &TERM_DARK,
        Theme::Light => &TERM_LIGHT,
    }
}
