//! Job and term colors, shared by all views.

use switchyard_actions::coloring::Palette;
pub use switchyard_drawing::palette;

/// Number of distinct account colors. Further accounts reuse them.
pub const ACCOUNTS: usize = palette::ACCOUNTS.len();
/// Number of distinct term colors before they repeat.
pub const TERMS: usize = 2;

/// Slate and ivory. Term 1 is slate.
pub const TERM_COLORS: [u32; TERMS] = [0xF6_EBCF, 0xAE_B9CE];

/// A color scale from low to high, in six equal steps of lightness.
const STEPS: [u32; ACCOUNTS] =
    [0x3D_4C8F, 0x6A_58B4, 0x9B_63BE, 0xCB_74B8, 0xEF_93AC, 0xFB_C3B4, 0xFB_C3B4, 0xFB_C3B4];

/// The colors of jobs, in sRGB. They are seen against dark racks, so both themes use the same ones.
pub fn jobs(palette: Palette) -> [u32; ACCOUNTS] {
    match palette {
        Palette::Kinds => palette::ACCOUNTS,
        Palette::Steps => STEPS,
        Palette::Terms => std::array::from_fn(|number| TERM_COLORS[number % TERMS]),
    }
}
