//! Reads [pair adjustments](https://learn.microsoft.com/typography/opentype/spec/gpos) from a font's GPOS table.

use std::collections::BTreeMap;

use skrifa::raw::TableProvider;
use skrifa::raw::tables::gpos::{PairPos, PositionLookup};
use skrifa::{FontRef, GlyphId};

/// The pairs that have been looked up in one font.
#[derive(Default)]
pub(crate) struct Kerning(BTreeMap<(GlyphId, GlyphId), i16>);

impl Kerning {
    /// Room for every pair of our Latin fonts. The blank font has far more, and no kerning.
    const CAPACITY: usize = 50_000;

    /// What to add to the advance of `first`, in font units.
    pub(crate) fn between(&mut self, font: &FontRef<'_>, first: GlyphId, second: GlyphId) -> i32 {
        if self.0.len() == Self::CAPACITY {
            self.0.clear();
        }
        i32::from(*self.0.entry((first, second)).or_insert_with(|| look_up(font, first, second).unwrap_or(0)))
    }
}

/// Our fonts have at most one lookup, which is that of the `kern` feature. Its first subtable that has the pair decides.
fn look_up(font: &FontRef<'_>, first: GlyphId, second: GlyphId) -> Option<i16> {
    let PositionLookup::Pair(lookup) = font.gpos().ok()?.lookup_list().ok()?.lookups().get(0).ok()? else {
        return None;
    };
    lookup.subtables().iter().flatten().find_map(|subtable| adjustment(&subtable, first, second))
}

fn adjustment(subtable: &PairPos<'_>, first: GlyphId, second: GlyphId) -> Option<i16> {
    match subtable {
        PairPos::Format1(by_glyph) => {
            let pairs = by_glyph.pair_sets().get(by_glyph.coverage().ok()?.get(first)?.into()).ok()?;
            let pair =
                pairs.pair_value_records().iter().flatten().find(|pair| pair.second_glyph() == second)?;
            pair.value_record1().x_advance()
        }
        PairPos::Format2(by_class) => {
            by_class.coverage().ok()?.get(first)?;
            let row = by_class.class1_records().get(by_class.class_def1().ok()?.get(first).into()).ok()?;
            let pair = row.class2_records().get(by_class.class_def2().ok()?.get(second).into()).ok()?;
            pair.value_record1().x_advance()
        }
    }
}
