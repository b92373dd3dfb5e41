//! Fetches a file of the site without waiting for it.

use std::cell::RefCell;

use js_sys::{Promise, Uint8Array};
use switchyard_view::now::EXAMPLE;
use wasm_bindgen::prelude::*;

/// A path, and its bytes or why there are none.
type Fetched = (String, Result<Vec<u8>, String>);

thread_local! {
    static ARRIVED: RefCell<Vec<Fetched>> = const { RefCell::new(Vec::new()) };
}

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

/// Asks for a file; it comes out of [`arrived`] or [`take`].
pub(crate) fn request(path: String) {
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
        ARRIVED.with_borrow_mut(|arrived| arrived.push((path, bytes)));
    });
    answer.then(&settled, &settled);
}

/// The labs that have come since the last call.
pub(super) fn arrived() -> Vec<Fetched> {
    ARRIVED.with_borrow_mut(|arrived| arrived.extract_if(.., |(path, _)| path != EXAMPLE).collect())
}

/// The file of this path, if it has come.
pub(crate) fn take(path: &str) -> Option<Result<Vec<u8>, String>> {
    ARRIVED.with_borrow_mut(|arrived| Some(arrived.remove(arrived.iter().position(|one| one.0 == path)?).1))
}
