//! The functions of `web/shell/` that the app calls.

use wasm_bindgen::prelude::*;

#[wasm_bindgen(js_namespace = switchyardShell)]
extern "C" {
    #[wasm_bindgen(js_name = pickFile)]
    pub(super) fn pick_file();
    #[wasm_bindgen(js_name = pickFolder)]
    pub(super) fn pick_folder();
    #[wasm_bindgen(js_name = placePins)]
    pub(super) fn place_pins(json: &str);
    #[wasm_bindgen(js_name = addFont)]
    pub(super) fn add_font(weight: u16, file: &[u8]);
    pub(super) fn fail(kind: &str, detail: &str);
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "guest"])]
extern "C" {
    pub(super) fn surroundings() -> u16;
    pub(super) fn claim(lists: &[f32], has_pen: bool);
    pub(super) fn leave();
    #[wasm_bindgen(js_name = setTheme)]
    pub(super) fn set_theme(is_light: bool);
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "link"])]
extern "C" {
    pub(super) fn first() -> String;
    #[wasm_bindgen(js_name = inAddress)]
    pub(super) fn in_address() -> String;
    #[wasm_bindgen(js_name = figureStart)]
    pub(super) fn figure_start() -> Option<String>;

    #[wasm_bindgen(js_name = hasControls)]
    pub(super) fn has_controls() -> bool;
    #[wasm_bindgen(js_name = showOpening)]
    pub(super) fn show_opening(kind: &str, words: &str, share: f64, covers: bool) -> String;
    #[wasm_bindgen(js_name = hideOpening)]
    pub(super) fn hide_opening();
    #[wasm_bindgen(js_name = hasEssay)]
    pub(super) fn has_essay() -> bool;
    #[wasm_bindgen(js_name = hasManual)]
    pub(super) fn has_manual() -> bool;
    #[wasm_bindgen(js_name = openManual)]
    pub(super) fn open_manual();
    pub(super) fn notify(sentence: &str);
    pub(super) fn share(fragment: &str, about: &str, report: &str, options: &str);
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "progress"])]
extern "C" {
    pub(super) fn labs(stage: &str) -> String;
    #[wasm_bindgen(js_name = markLab)]
    pub(super) fn mark_lab(name: &str, stage: &str);
    #[wasm_bindgen(js_name = savedPlace)]
    pub(super) fn saved_place(kind: &str, name: &str) -> String;
    #[wasm_bindgen(js_name = savePlace)]
    pub(super) fn save_place(kind: &str, name: &str, text: &str);
    #[wasm_bindgen(js_name = resetProgress)]
    pub(super) fn reset_progress();
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "save"])]
extern "C" {
    #[wasm_bindgen(js_name = file)]
    pub(super) fn save(name: &str, mime: &str, bytes: &[u8]);
    #[wasm_bindgen(js_name = svgAsPng)]
    pub(super) fn save_as_png(name: &str, svg: &str);
    #[wasm_bindgen(js_name = scene)]
    pub(super) fn save_canvas(name: &str, part: &[f32]);
    pub(super) fn copy(text: &str, confirms: bool);
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "classroom"])]
extern "C" {
    pub(super) fn assign();
    pub(super) fn record();
    #[wasm_bindgen(js_name = editLab)]
    pub(super) fn edit_lab(file: Option<&str>);
    #[wasm_bindgen(js_name = handOut)]
    pub(super) fn hand_out();
    #[wasm_bindgen(js_name = isAssigned)]
    pub(super) fn is_assigned(file: &str) -> bool;
    #[wasm_bindgen(js_name = assignedScript)]
    pub(super) fn assigned_script(file: &str, step: &str) -> Option<String>;
    #[wasm_bindgen(js_name = leftLab)]
    pub(super) fn left_lab();
    pub(super) fn played(file: &str, moves: Vec<String>, step: &str, is_finished: bool);
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "script"])]
extern "C" {
    #[wasm_bindgen(js_name = show)]
    pub(super) fn show_script(json: &str);
    #[wasm_bindgen(js_name = place)]
    pub(super) fn place_script(json: &str);
    #[wasm_bindgen(js_name = draft)]
    pub(super) fn script_draft() -> Option<String>;
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "messages"])]
extern "C" {
    #[wasm_bindgen(js_name = takeRequest)]
    pub(super) fn take_request() -> Option<String>;
    #[wasm_bindgen(js_name = isReportDue)]
    pub(super) fn is_report_due() -> bool;
    pub(super) fn report(state: &str, events: &str, is_answer: bool);
    pub(super) fn refuse(code: &str, message: &str, t: Option<f64>, reason: Option<String>);
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "stored"])]
extern "C" {
    pub(crate) fn store(bytes: &JsValue) -> u32;
    pub(super) fn release(id: u32);
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "workers"])]
extern "C" {
    pub(super) fn start(module: JsValue, service: &str, source: &str, files: Vec<JsValue>) -> u32;
    pub(super) fn send(id: u32, request: &str, files: Vec<JsValue>);
    pub(super) fn chunk(id: u32) -> Option<Vec<u8>>;
    pub(super) fn progress(id: u32) -> Option<f32>;
    pub(super) fn receive(id: u32) -> Option<String>;
    pub(super) fn stop(id: u32);
    pub(super) fn cores() -> usize;
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = switchyardShell, js_name = showControls)]
    pub(super) fn show_controls(json: &str);
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = window)]
    pub(super) fn open(address: &str, target: &str, features: &str);
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "history"])]
extern "C" {
    #[wasm_bindgen(js_name = setAddress)]
    pub(super) fn set_address(fragment: &str);
    #[wasm_bindgen(js_name = pushAddress)]
    pub(super) fn push_address(fragment: &str);
    #[wasm_bindgen(js_name = savedHistory)]
    pub(super) fn saved_history() -> String;
    #[wasm_bindgen(js_name = openDialogs)]
    pub(super) fn open_dialogs() -> usize;
    #[wasm_bindgen(js_name = setEntry)]
    pub(super) fn set_entry(index: usize);
    #[wasm_bindgen(js_name = skipEntry)]
    pub(super) fn skip_entry(is_back: bool);
    #[wasm_bindgen(js_name = setTitle)]
    pub(super) fn set_title(title: &str);
    #[wasm_bindgen(js_name = setSlide)]
    pub(super) fn set_slide(index: usize);
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "text"])]
extern "C" {
    #[wasm_bindgen(js_name = show)]
    pub(super) fn show_text(json: &str);
    #[wasm_bindgen(js_name = isCaptionSelected)]
    pub(super) fn is_caption_selected() -> bool;
    pub(super) fn rasterize(json: &str) -> Vec<u8>;
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "studio"])]
extern "C" {
    #[wasm_bindgen(js_name = open)]
    pub(super) fn open_studio(name: &str, is_clip: bool);
    #[wasm_bindgen(js_name = frameDrawn)]
    pub(super) fn frame_drawn();
}
