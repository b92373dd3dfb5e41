//! The figures of `web/figure/`. Times are simulated seconds, and structured values are JSON.

use switchyard_figure::{Attributes, Changes, Figure, Interactive, Size};
use switchyard_model::SimTime;
use wasm_bindgen::prelude::{JsError, wasm_bindgen};

/// One figure, and the frame of it that is on the screen.
#[wasm_bindgen]
pub struct LiveFigure {
    figure: Box<dyn Interactive>,
    changes: Changes,
}

#[wasm_bindgen]
impl LiveFigure {
    /// The figure that an element's attributes describe.
    pub fn described(attributes: &str) -> Result<LiveFigure, JsError> {
        let attributes: Attributes = serde_json::from_str(attributes)?;
        #[cfg(feature = "readers")]
        if let Some(figure) = switchyard_figure::findings::open(&attributes)? {
            return Ok(LiveFigure { figure, changes: Changes::default() });
        }
        Ok(LiveFigure { figure: Box::new(Figure::new(&attributes)?), changes: Changes::default() })
    }

    /// The figure's times and controls, as JSON.
    pub fn outline(&self) -> String {
        self.figure.outline()
    }

    /// What has changed since the last frame.
    pub fn frame(&mut self, at: f64, width: f64, height: f64, stretch: f64) -> String {
        self.changes.update(self.figure.frame(time(at), Size::new(width, height, stretch)))
    }

    /// Sets a control to one of its options.
    pub fn choose(&mut self, control: usize, option: usize) -> Result<(), JsError> {
        Ok(self.figure.choose(control, option)?)
    }

    /// Carries out the action with this label in the last frame, and returns whether that was possible.
    pub fn act(&mut self, at: f64, label: &str) -> bool {
        self.changes.shown().action(label).is_some_and(|action| self.figure.perform(time(at), action))
    }

    /// Computes a small part of the results, and returns `false` if none was left.
    pub fn work(&mut self) -> Result<bool, JsError> {
        Ok(self.figure.work()?)
    }

    /// Forgets the reader's actions.
    pub fn reset(&mut self) {
        self.figure.reset();
    }

    /// The fragment that opens this moment in the app.
    pub fn link(&mut self, at: f64) -> Option<String> {
        self.figure.link(time(at))
    }
}

#[cfg(feature = "readers")]
#[wasm_bindgen]
impl LiveFigure {
    /// The lab whose file `shared` needs.
    pub fn lab(attributes: &str) -> Option<String> {
        Figure::lab_name(&serde_json::from_str(attributes).ok()?)
    }

    /// The figure of a link or a lab.
    #[allow(clippy::needless_pass_by_value, reason = "wasm-bindgen has no optional borrowed strings")]
    pub fn shared(attributes: &str, lab_file: Option<String>) -> Result<LiveFigure, JsError> {
        let attributes: Attributes = serde_json::from_str(attributes)?;
        Ok(LiveFigure {
            figure: Box::new(Figure::shared(&attributes, lab_file.as_deref())?),
            changes: Changes::default(),
        })
    }
}

fn time(secs: f64) -> SimTime {
    SimTime::from_secs_f64(secs).unwrap_or_default()
}
