//! Downloads a file of the site without blocking.

use js_sys::{Promise, Uint8Array};
use wasm_bindgen::prelude::*;

use crate::platform::browser::{Download, LoadError};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = ["switchyardShell", "loading"], js_name = fetchFile)]
    fn fetch(path: &str) -> Thenable;

    type Thenable;
    #[wasm_bindgen(method)]
    fn then(this: &Thenable, fulfilled: &JsValue, rejected: &JsValue) -> Thenable;

    type Reply;
    #[wasm_bindgen(method, getter)]
    fn status(this: &Reply) -> u16;
    #[wasm_bindgen(method, js_name = arrayBuffer)]
    fn array_buffer(this: &Reply) -> Promise;
}

pub(super) fn request(path: String, done: Box<dyn FnOnce(Download)>) {
    let body = Closure::once_into_js(|reply: JsValue| -> JsValue {
        let reply: Reply = reply.unchecked_into();
        if reply.status() == 200 { reply.array_buffer().into() } else { reply.status().into() }
    });
    let answer = fetch(&path).then(&body, &JsValue::UNDEFINED);
    let settled = Closure::once_into_js(move |outcome: JsValue| {
        let bytes = match outcome.as_f64() {
            Some(status) => Err(format!(
                "the server responded with status {status}. The {}/ folder must be published next to the page",
                path.split('/').next().unwrap_or_default()
            )),
            None if outcome.is_instance_of::<js_sys::ArrayBuffer>() => Ok(Uint8Array::new(&outcome).to_vec()),
            None => Err("the download failed. Check your connection and try again".to_owned()),
        };
        let status = outcome.as_f64().map(|status| status as u16);
        done(bytes.map_err(|message| LoadError { status, message }));
    });
    answer.then(&settled, &settled);
}
