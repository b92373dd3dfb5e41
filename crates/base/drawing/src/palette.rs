//! The value of every color that the page, the scene, figures and reports share.
//!
//! Style sheets and scripts can't import these, so `UPDATE_DOCS=1 cargo test -p switchyard-drawing` writes them there.
#![allow(missing_docs, reason = "most names say it")]

/// An sRGB color for each theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Themed {
    pub light: u32,
    pub dark: u32,
}

impl Themed {
    pub const fn rgb(self, is_dark: bool) -> u32 {
        if is_dark { self.dark } else { self.light }
    }
}

pub(crate) const fn themed(light: u32, dark: u32) -> Themed {
    Themed { light, dark }
}

/// The color behind the scene.
pub const BACKGROUND: Themed = themed(0xF6_F7F9, 0x09_0C13);
/// The background of the page's panels.
pub const PANEL: Themed = themed(0xFF_FFFF, 0x11_1622);
/// The background of figures and the charts of reports.
pub const SURFACE: Themed = themed(0xFF_FFFF, 0x12_1A28);
/// The background of rows and recessed areas on a panel.
pub const WELL: Themed = themed(0xF3_F5F8, 0x18_2233);
/// The background of buttons.
pub const RAISED: Themed = themed(0xEC_EFF4, 0x1F_2B3F);
/// The color of borders and divider lines.
pub const LINE: Themed = themed(0xD9_DDE5, 0x2A_374D);
/// The border color of controls.
pub const STRONG_LINE: Themed = themed(0xB4_BCCA, 0x3B_4B66);
pub const INK: Themed = themed(0x1A_2230, 0xE9_EEF6);
pub const MUTED: Themed = themed(0x56_5F6E, 0xA2_AFC4);
/// A faint gray with too little contrast for text.
pub const FAINT: Themed = themed(0x85_8B95, 0x71_809A);
/// Gold: the leader, the present, and the suggested action.
pub const ACCENT: Themed = themed(0xE0_A310, 0xF4_C550);
pub const ACCENT_TEXT: Themed = themed(0x8A_5F00, ACCENT.dark);
pub const ON_ACCENT: Themed = themed(0x1B_1503, 0x1B_1503);
/// The color of links and the baseline.
pub const INFO: Themed = themed(0x1F_5FBF, 0x8E_C3FF);
pub const GOOD: Themed = themed(0x16_7A4F, 0x7F_E0B0);
pub const WARNING: Themed = themed(0x96_4F00, 0xFF_B65C);
pub const BAD: Themed = themed(0xBE_2F1A, 0xFF_7A66);
pub const YOURS: Themed = themed(0xC2_226F, 0xF0_78B8);
pub const RUNNING: Themed = themed(0x35_67C2, 0x4F_A3F0);
pub const RESERVED: Themed = themed(0x7A_3FC4, 0xB3_9BF5);
pub const BACKFILLED: Themed = themed(0x17_785F, 0x3D_B89A);

/// The colors of Raft terms, starting at term 1. Each works as an outline, and as a fill behind [`ON_TERM`].
pub const TERMS: [Themed; 10] = [
    themed(0x8E_9CB8, 0xAE_B9CE),
    themed(0xCD_B26E, 0xF6_EBCF),
    themed(0xAE_84DB, 0xC4_A3E3),
    themed(0x3F_B5A3, 0x63_D3C1),
    themed(0xE8_8D3C, 0xF5_A962),
    themed(0x55_A0F0, 0x6F_B4F7),
    themed(0xE5_7CB2, 0xF2_9BC7),
    themed(0x93_B336, 0xC1_D66E),
    themed(0xB5_8A75, 0xBF_9580),
    themed(0x8C_8CF5, 0x8F_8FFA),
];
pub const ON_TERM: Themed = themed(0x10_151D, 0x10_151D);

/// The account colors. Jobs are seen against dark racks, so both themes use the same colors.
pub const ACCOUNTS: [u32; 8] =
    [0x4D_A2ED, 0x8A_DAEF, 0x2A_8973, 0x79_5ACF, 0xE6_AA98, 0xC1_D66E, 0xCC_6A25, 0xE7_73B4];

#[cfg(test)]
mod tests {
    use super::*;

    /// The relative luminance with deuteranopia, from the matrix of Machado, Oliveira and Fernandes (2009).
    fn luminance(color: u32) -> f64 {
        let [_, channels @ ..] = color.to_be_bytes();
        let linear = channels.map(|channel| libm::pow((f64::from(channel) / 255.0 + 0.055) / 1.055, 2.4));
        linear.iter().zip([0.278, 0.667, 0.055]).map(|(channel, weight)| channel * weight).sum()
    }

    #[test]
    fn teams_whose_hues_look_alike_with_deuteranopia_differ_in_lightness() {
        let [blue, _, teal, purple, .., pink] = ACCOUNTS;
        for (lighter, darker) in [(blue, purple), (pink, teal)] {
            let contrast = (luminance(lighter) + 0.05) / (luminance(darker) + 0.05);
            assert!(contrast >= 1.65, "{lighter:x} and {darker:x}: {contrast}");
        }
    }
}
