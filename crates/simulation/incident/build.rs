//! Lists the files in `incidents/`, so that new ones are built in automatically.
#![allow(clippy::disallowed_methods)]

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=incidents");
    let mut names = Vec::new();
    for entry in fs::read_dir("incidents")? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| name.ends_with(".json") && name != "index.json");
    names.sort();
    let row = |name| {
        format!("({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/incidents/\", {name:?}))),")
    };
    let out = env::var_os("OUT_DIR").ok_or(io::ErrorKind::NotFound)?;
    fs::write(
        Path::new(&out).join("built_in.rs"),
        format!("&[{}]", names.iter().map(row).collect::<String>()),
    )
}
