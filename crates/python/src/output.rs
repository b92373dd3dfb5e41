//! What a result shows and exports. `_display.py` asks for each part by name, and stores all of them in a pickle.

use std::sync::Arc;

use pyo3::exceptions::PyValueError;
use pyo3::prelude::*;
use switchyard::{Error, Scene, Show};

use crate::caller::Caller;
use crate::simulation::json;

type SceneOf = Box<dyn Fn() -> Result<Scene, Error> + Send + Sync>;

#[pyclass(frozen, module = "switchyard._native")]
pub(crate) struct Output {
    result: Arc<dyn Show + Send + Sync>,
    scene: Option<SceneOf>,
    caller: Caller,
}

impl Output {
    pub(crate) fn new(result: impl Show + Send + Sync + 'static, caller: &Caller) -> Output {
        Output { result: Arc::new(result), scene: None, caller: caller.clone() }
    }

    /// The output for a single run, which the page can open.
    pub(crate) fn of_run<T: Show + Send + Sync + 'static>(
        run: Arc<T>,
        scene: fn(&T) -> Result<Scene, Error>,
        caller: &Caller,
    ) -> Output {
        let result = Arc::clone(&run);
        Output { result, scene: Some(Box::new(move || scene(&run))), caller: caller.clone() }
    }
}

#[pymethods]
impl Output {
    /// The part as JSON. Any other name is that of a chart.
    fn part(&self, py: Python<'_>, name: &str) -> PyResult<String> {
        let result = &self.result;
        let part = self.caller.run(py, || {
            Ok(Some(match (name, &self.scene) {
                ("text", _) => json(&result.to_text()),
                ("html", _) => json(&result.to_html()?),
                ("charts", _) => json(&result.charts()?),
                ("series", _) => json(&result.series()?),
                ("report", _) => json(&result.report()?),
                ("link", Some(scene)) => json(&scene()?.link("")?),
                ("files", Some(scene)) => json(&scene()?.files("jobs.json")?),
                ("link" | "files", None) => return Ok(None),
                (chart, _) => json(&result.plot(Some(chart))?),
            }))
        })?;
        let several = "only a single run can be opened in 3D; call replay() with the policy and settings that you want to see";
        part.ok_or_else(|| PyValueError::new_err(several))?
    }
}
