//! `cargo xtask size`: how many bytes a visitor loads, whose they are, and whether that is still little enough.

use std::fs;
use std::path::{Path, PathBuf};

use crate::problem::{Outcome, Problem};
use crate::run::{answer, command, run, step};
use crate::{build, node, paths};

/// The module may have this many bytes.
const MOST_RAW: u64 = 16_000_000;
/// And this many on their way, compressed with `brotli -q 9`.
const MOST_BROTLI: u64 = 4_000_000;

/// Weighs the built site and fails if the module has become too heavy.
pub(crate) fn size() -> Outcome {
    node::ensure_node()?;
    let module = module()?;
    let raw = fs::metadata(&module).map_err(|error| unreadable(&module, &error))?.len();
    let brotli = step("Compressing the module", "half a minute", || brotli(&module))?;
    println!("The module has {} raw, {} with brotli -q 9.", megabytes(raw), megabytes(brotli));
    for (is, most, how) in [(raw, MOST_RAW, "raw"), (brotli, MOST_BROTLI, "with brotli -q 9")] {
        if is > most {
            return Err(Problem::new(format!(
                "{} {how} are more than {}; `cargo xtask size --crates` tells whose they are.",
                megabytes(is),
                megabytes(most)
            )));
        }
    }
    Ok(())
}

/// Tells whose the bytes are.
pub(crate) fn crates() -> Outcome {
    let module = paths::target().join("wasm32-unknown-unknown/wasm-published/switchyard-app.wasm");
    build::compile_bindgen()?;
    run(command(build::bindgen()).arg("--sizes").arg(module))
}

/// The one module of the site.
fn module() -> Outcome<PathBuf> {
    let site = paths::site();
    let files = fs::read_dir(&site).map_err(|error| unreadable(&site, &error))?;
    let mut modules = files
        .filter_map(|file| Some(file.ok()?.path()))
        .filter(|path| path.extension().is_some_and(|extension| extension == "wasm"));
    modules.next().ok_or_else(|| {
        Problem::new("The site has no module; build it with `cargo xtask build --release`.".to_owned())
    })
}

fn brotli(module: &Path) -> Outcome<u64> {
    const SCRIPT: &str = "const z = require('node:zlib'), p = {}; p[z.constants.BROTLI_PARAM_QUALITY] = 9; \
         console.log(z.brotliCompressSync(require('node:fs').readFileSync(process.argv[1]), { params: p }).length)";
    answer("node", &["-e", SCRIPT, &module.to_string_lossy()])
        .and_then(|length| length.parse().ok())
        .ok_or_else(|| Problem::new("Node.js could not compress the module."))
}

fn unreadable(path: &Path, error: &std::io::Error) -> Problem {
    Problem::new(format!("{} can't be read: {error}.", path.display()))
}

fn megabytes(bytes: u64) -> String {
    format!("{:.2} MB", bytes as f64 / 1e6)
}
