//! Cargo chooses features from the selected packages, and a single new feature of `syn` would compile the whole
//! simulation again. These builds have to agree, so that they can share their libraries.

use std::collections::BTreeSet;

use super::run;
use crate::modules::{self, Build};
use crate::paths::root;

/// Each crate that these options select, with its features. The wrappers for Python and JavaScript are left out,
/// because they differ by design and nothing depends on them.
fn crates(options: &str) -> BTreeSet<String> {
    run(&root(), &format!("cargo tree --locked --prefix=none --format={{p}}:{{f}} {options}"))
        .lines()
        .filter(|line| !line.starts_with("switchyard-python ") && !line.starts_with("switchyard-js "))
        .map(|line| line.trim_end_matches(" (*)").to_owned())
        .collect()
}

#[test]
fn the_python_module_reuses_the_libraries_of_the_tests() {
    let changed = &crates("--workspace") - &crates("--workspace --features=switchyard-python/extension");
    assert!(changed.is_empty(), "enable PyO3's features in the app's build dependencies: {changed:?}");
}

#[test]
fn the_other_modules_reuse_the_crates_that_trunk_compiled_for_the_page() {
    let wasm_crates =
        |options: &str| crates(&format!("--target=wasm32-unknown-unknown --edges=no-dev {options}"));
    // Trunk names no package, so it selects the default members.
    let selected_by_trunk = wasm_crates("");
    let app = ["--package=switchyard-app".to_owned()];
    for options in modules::ALL.iter().map(|module| module.selection(Build::Quick).join(" ")).chain(app) {
        let mut changed = &wasm_crates(&options) - &selected_by_trunk;
        // The page doesn't use the library's crate.
        changed.retain(|line| !line.starts_with("switchyard "));
        assert!(
            changed.is_empty(),
            "with {options}, these have other features than in the page: {changed:?}"
        );
    }
}
