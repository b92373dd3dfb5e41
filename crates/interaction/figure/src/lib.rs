//! Small figures that show one idea, laid out as plain shapes. `docs/embed/figures.md` describes them for authors.
//!
//! A [`Figure`] reads the attributes of a `<switch-yard>` element, simulates the cluster that they describe, and lays out a
//! [`Frame`] for any moment and size. The element draws the [`Changes`] between frames, and [`still`] writes one as a file.
//! The figures in [`findings`] bring their own runs. Both kinds are [`Interactive`].

mod changes;
mod description;
mod draw;
mod figure;
pub mod findings;
mod frame;
mod interactive;
mod logs;
mod markup;
mod outlook;
mod scenario;
mod shared;
mod still;
mod words;

pub use changes::Changes;
pub use description::{Attributes, Control, ControlStyle, FigureError};
pub use figure::Figure;
pub use frame::{Action, Frame, Sentence, Size, Target};
pub use interactive::{Interactive, Playback};
pub use markup::figures_in;
pub use still::still;
pub use switchyard_drawing::svg::Theme;
