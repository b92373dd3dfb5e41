//! The calls with which epaint shapes text, answered with one glyph for each character, and pair kerning.
//!
//! That is all that the page's fonts have (`crates/panels/fonts/README.md`), and the browser draws any text that they don't cover.
//! The real crate links the rules and tables of every script. If epaint comes to call more, it won't compile.

mod kerning;

use std::ops::BitOrAssign;
use std::sync::{Mutex, PoisonError};

use skrifa::raw::TableProvider;
use skrifa::{FontRef, GlyphId, MetadataProvider, Tag};
use unicode_general_category::{GeneralCategory, get_general_category};

use crate::kerning::Kerning;

/// Also serves as its own builder.
pub struct Shaper<'a> {
    font: &'a FontRef<'a>,
    kerning: &'a Mutex<Kerning>,
}

impl Shaper<'_> {
    pub fn instance(self, _: Option<&ShaperInstance>) -> Self {
        self
    }

    pub fn build(self) -> Self {
        self
    }

    pub fn shape(&self, mut buffer: UnicodeBuffer, _: ShapeOptions) -> GlyphBuffer {
        let (charmap, metrics) = (self.font.charmap(), self.font.hmtx().ok());
        let mut kerning = self.kerning.lock().unwrap_or_else(PoisonError::into_inner);
        let mut previous: Option<(usize, GlyphId)> = None;
        for (index, (offset, character)) in buffer.text.char_indices().enumerate() {
            let takes_room = takes_room(character);
            let invisible = if takes_room { None } else { charmap.map(' ') };
            let glyph = invisible.or_else(|| charmap.map(character)).unwrap_or_default();
            let mut x_advance = 0;
            if takes_room {
                x_advance = metrics.as_ref().and_then(|table| table.advance(glyph)).map_or(0, i32::from);
                if let Some((before, first)) = previous.replace((index, glyph)) {
                    buffer.positions[before].x_advance += kerning.between(self.font, first, glyph);
                }
            }
            buffer.infos.push(GlyphInfo { glyph_id: glyph.to_u32(), cluster: offset as u32 });
            buffer.positions.push(GlyphPosition { x_advance, x_offset: 0, y_offset: 0 });
        }
        buffer
    }
}

/// Combining accents, soft hyphens, joiners and the like don't.
fn takes_room(character: char) -> bool {
    character.is_ascii()
        || !matches!(
            get_general_category(character),
            GeneralCategory::NonspacingMark | GeneralCategory::Format
        )
}

/// A text, and its glyphs once it has been shaped.
#[derive(Default)]
pub struct UnicodeBuffer {
    text: String,
    infos: Vec<GlyphInfo>,
    positions: Vec<GlyphPosition>,
}

pub type GlyphBuffer = UnicodeBuffer;

impl UnicodeBuffer {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn push_str(&mut self, text: &str) {
        self.text.push_str(text);
    }

    pub fn set_flags(&mut self, _: BufferFlags) {}

    pub fn guess_segment_properties(&mut self) {}

    pub fn glyph_infos(&self) -> &[GlyphInfo] {
        &self.infos
    }

    pub fn glyph_positions(&self) -> &[GlyphPosition] {
        &self.positions
    }

    pub fn clear(mut self) -> Self {
        self.text.clear();
        self.infos.clear();
        self.positions.clear();
        self
    }
}

pub struct GlyphInfo {
    pub glyph_id: u32,
    /// The byte offset of its character.
    pub cluster: u32,
}

/// In font units.
pub struct GlyphPosition {
    pub x_advance: i32,
    pub x_offset: i32,
    pub y_offset: i32,
}

pub struct ShaperData(Mutex<Kerning>);

impl ShaperData {
    pub fn new(_: &FontRef<'_>) -> Self {
        ShaperData(Mutex::default())
    }

    pub fn shaper<'a>(&'a self, font: &'a FontRef<'a>) -> Shaper<'a> {
        Shaper { font, kerning: &self.0 }
    }
}

pub struct ShapeOptions;

impl ShapeOptions {
    pub fn new() -> Self {
        ShapeOptions
    }
}

/// Kerning doesn't depend on where in a paragraph the text is.
pub struct BufferFlags;

impl BufferFlags {
    pub const BEGINNING_OF_TEXT: Self = BufferFlags;
    pub const END_OF_TEXT: Self = BufferFlags;

    pub fn empty() -> Self {
        BufferFlags
    }
}

impl BitOrAssign for BufferFlags {
    fn bitor_assign(&mut self, _: Self) {}
}

/// None of our fonts is variable.
pub struct ShaperInstance;

pub struct Variation {
    pub tag: Tag,
    pub value: f32,
}

impl ShaperInstance {
    pub fn from_variations(_: &FontRef<'_>, _: Vec<Variation>) -> Self {
        ShaperInstance
    }
}
