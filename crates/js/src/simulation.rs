//! The classes of the `switchyard` crate, with JSON in place of its tables and values. `web/engine/index.js` wraps them.

use serde::Serialize;
use switchyard::{Error, ErrorKind, Value, json};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use crate::scheduler::{Functions, Scheduler};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = Error)]
    type Exception;

    #[wasm_bindgen(constructor, js_class = Error)]
    fn new(message: &str) -> Exception;

    #[wasm_bindgen(method, setter, js_class = Error)]
    fn set_kind(this: &Exception, kind: &str);
}

/// See [`switchyard::Simulation`].
#[wasm_bindgen]
#[derive(Default)]
pub struct Simulation(switchyard::Simulation);

#[wasm_bindgen]
#[allow(missing_docs, reason = "each method is that of the wrapped type")]
impl Simulation {
    #[wasm_bindgen(constructor)]
    pub fn new() -> Simulation {
        Simulation::default()
    }

    pub fn set(&mut self, key: &str, value: &str) -> Result<(), JsValue> {
        let value = parse(value)?;
        self.0 = std::mem::take(&mut self.0).set(key, value);
        Ok(())
    }

    pub fn file(&mut self, path: &str, contents: Vec<u8>) {
        self.0 = std::mem::take(&mut self.0).file(path, contents);
    }

    pub fn scheduler(&mut self, name: &str, functions: Functions) {
        self.0 = std::mem::take(&mut self.0).scheduler(name, Scheduler::new(functions));
    }

    pub fn jobs(&self) -> Result<String, JsValue> {
        text(&self.0.jobs().map_err(exception)?)
    }

    pub fn replay(&self) -> Result<String, JsValue> {
        let replay = self.0.replay().map_err(exception)?;
        let (jobs, never_started) = (replay.jobs(), replay.never_started());
        text(&(replay.policy(), replay.metrics(), jobs, never_started, replay.notes()))
    }

    #[wasm_bindgen(js_name = whatIf)]
    pub fn what_if(&self, changes: Vec<String>) -> Result<String, JsValue> {
        text(&self.0.what_if(changes).map_err(exception)?)
    }

    pub fn compare(&self) -> Result<String, JsValue> {
        text(&self.0.compare().map_err(exception)?)
    }

    pub fn forecast(&self) -> Result<String, JsValue> {
        text(&self.0.forecast().map_err(exception)?)
    }

    pub fn cluster(&self) -> Result<Cluster, JsValue> {
        self.0.cluster().map(Cluster).map_err(exception)
    }
}

/// See [`switchyard::Cluster`].
#[wasm_bindgen]
pub struct Cluster(switchyard::Cluster);

#[wasm_bindgen]
#[allow(missing_docs, reason = "each method is that of the wrapped type")]
impl Cluster {
    pub fn advance(&mut self, duration: &str) -> Result<(), JsValue> {
        self.0.advance(parse(duration)?).map_err(exception)
    }

    pub fn finish(&mut self) -> Result<(), JsValue> {
        self.0.finish().map_err(exception)
    }

    pub fn inject(&mut self, action: &str) -> Result<(), JsValue> {
        self.0.inject(parse(action)?).map_err(exception)
    }

    pub fn copy(&self) -> Cluster {
        Cluster(self.0.clone())
    }

    pub fn notes(&self) -> String {
        json!(self.0.notes()).to_string()
    }

    pub fn state(&self) -> Result<String, JsValue> {
        text(&self.0.state())
    }

    pub fn jobs(&self) -> Result<String, JsValue> {
        text(&self.0.jobs())
    }

    pub fn nodes(&self) -> Result<String, JsValue> {
        text(&self.0.nodes())
    }

    pub fn events(&self) -> Result<String, JsValue> {
        text(&self.0.events())
    }
}

fn parse(text: &str) -> Result<Value, JsValue> {
    serde_json::from_str(text).map_err(|error| with_kind("setting", &error.to_string()))
}

fn text(value: &impl Serialize) -> Result<String, JsValue> {
    serde_json::to_string(value).map_err(|error| with_kind("internal", &error.to_string()))
}

#[allow(clippy::needless_pass_by_value, reason = "for `map_err`")]
fn exception(error: Error) -> JsValue {
    let kind = match error.kind() {
        ErrorKind::Setting => "setting",
        ErrorKind::Io(_) | ErrorKind::Input => "input",
        ErrorKind::Scheduler => "scheduler",
        ErrorKind::NoReaders => "no-readers",
        _ => "internal",
    };
    with_kind(kind, &error.to_string())
}

pub(crate) fn with_kind(kind: &str, message: &str) -> JsValue {
    let exception = Exception::new(message);
    exception.set_kind(kind);
    exception.into()
}
