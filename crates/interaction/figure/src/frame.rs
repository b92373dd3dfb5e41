//! Everything that a figure shows at one moment.

use switchyard_actions::operations::Failure;
use switchyard_drawing::{Canvas, Plot, Rect, Shape};
use switchyard_sim::Command;

/// The room for a drawing, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Size {
    width: f64,
    height: f64,
    stretch: f64,
}

impl Size {
    /// `stretch` is how much wider the host's font is than Helvetica. Absurd values are clamped.
    pub fn new(width: f64, height: f64, stretch: f64) -> Size {
        let clamp =
            |value: f64, least: f64, most| if value.is_nan() { least } else { value.clamp(least, most) };
        Size {
            width: clamp(width, 160.0, 8_000.0),
            height: clamp(height, 120.0, 8_000.0),
            stretch: clamp(stretch, 0.7, 2.0),
        }
    }

    /// An empty canvas of this size. Labels may hang a little into the figure's padding.
    pub(crate) fn canvas(self) -> Canvas {
        let mut canvas = Canvas::new(Rect::new(0.0, 0.0, self.width, self.height), self.stretch);
        canvas.overhang = 8.0;
        canvas
    }
}

/// The live sentence above the drawing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    /// The part in bold.
    pub headline: String,
    /// The text after the headline, which may be empty.
    pub detail: String,
}

impl Sentence {
    pub(crate) const fn new(headline: String, detail: String) -> Sentence {
        Sentence { headline, detail }
    }
}

impl std::fmt::Display for Sentence {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(format!("{} {}", self.headline, self.detail).trim_end())
    }
}

/// Something that the reader can do.
#[derive(Clone, Debug, PartialEq)]
pub struct Action {
    /// The action's label, such as "Kill n7".
    pub label: String,
    pub(crate) effect: Effect,
}

impl Action {
    pub(crate) const fn command(label: String, command: Command) -> Action {
        Action { label, effect: Effect::Apply(command) }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    Apply(Command),
    /// Starts or repairs a failure.
    Toggle(Failure),
    /// Selects the row or answer with this index.
    Select(usize),
}

/// A part of the drawing that can be clicked.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// Where it is in the drawing.
    pub rect: Rect,
    /// Its state in words, for a screen reader.
    pub state: String,
    /// What a click does.
    pub action: Action,
}

/// A figure at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Frame {
    /// The sentence that describes this moment.
    pub sentence: Sentence,
    /// The drawing, from back to front.
    pub shapes: Vec<Shape>,
    /// What the drawing is, for a screen reader.
    pub alt: String,
    /// The simulated time.
    pub clock: String,
    /// The part of the drawing that has a time axis, in seconds. Dragging in it moves the clock.
    pub plot: Option<Plot>,
    /// The parts of the drawing that can be clicked.
    pub targets: Vec<Target>,
    /// The button in the bar, if there is one.
    pub button: Option<Action>,
    /// A less important button next to it.
    pub second_button: Option<Action>,
    /// What a click or a tap kills, such as "node". May be empty.
    pub killable: &'static str,
}

impl Frame {
    /// The action of the target or button with this label.
    pub fn action(&self, label: &str) -> Option<&Action> {
        self.targets
            .iter()
            .map(|target| &target.action)
            .chain(&self.button)
            .chain(&self.second_button)
            .find(|action| action.label == label)
    }
}
