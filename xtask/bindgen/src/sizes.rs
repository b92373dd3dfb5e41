//! The bytes of a WebAssembly module: its data, and its code by crate.

use std::collections::BTreeMap;
use std::fmt;

use crate::functions::Functions;

/// Crates below this share of the code are listed together.
const SMALL: f64 = 0.01;

/// A module's size breakdown, displayed as a Markdown table.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Sizes {
    data: usize,
    code: BTreeMap<String, usize>,
}

impl Sizes {
    pub(crate) fn of(module: &[u8]) -> wasmparser::Result<Self> {
        let functions = Functions::of(module)?;
        let mut sizes = Sizes { data: functions.data_bytes, code: BTreeMap::new() };
        for (name, body) in functions.defined() {
            *sizes.code.entry(crate_of(name)).or_default() += body.range().len();
        }
        Ok(sizes)
    }
}

impl fmt::Display for Sizes {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "| part | size |\n|---|---|")?;
        let mut row = |what: &str, bytes: usize| writeln!(out, "| {what} | {:.2} MB |", bytes as f64 / 1e6);
        row("data", self.data)?;
        let least = SMALL * self.code.values().sum::<usize>() as f64;
        let (mut large, small): (Vec<_>, Vec<_>) = self.code.iter().partition(|row| *row.1 as f64 >= least);
        large.sort_by_key(|row| std::cmp::Reverse(row.1));
        for (name, &bytes) in large {
            row(&format!("{name} (code)"), bytes)?;
        }
        row(&format!("{} other crates (code)", small.len()), small.iter().map(|row| row.1).sum())
    }
}

/// The crate of a mangled symbol. Standard library generics are attributed to the first other crate in the name.
fn crate_of(symbol: &str) -> String {
    let name = format!("{:#}", rustc_demangle::demangle(symbol));
    let paths = name.split(|c: char| !c.is_alphanumeric() && c != '_' && c != ':');
    let mut crates = paths.filter_map(|path| Some(path.split_once("::")?.0)).filter(|name| !name.is_empty());
    let other = crates.clone().find(|name| !matches!(*name, "core" | "alloc" | "std"));
    other.or_else(|| crates.next()).unwrap_or("unnamed").to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn crates_are_found_in_both_kinds_of_names() {
        for (name, owner) in [
            ("_RNvNtCs1a2b3_8bevy_ecs5world3new", "bevy_ecs"),
            ("_ZN4core3fmt5write17h0123456789abcdefE", "core"),
            ("_ZN49_$LT$egui..ui..Ui$u20$as$u20$core..fmt..Debug$GT$3fmtE", "egui"),
            ("_ZN42_$LT$alloc..vec..Vec$LT$glam..Vec3$GT$$GT$4pushE", "glam"),
            ("", "unnamed"),
        ] {
            assert_eq!(crate_of(name), owner, "{name}");
        }
    }

    #[test]
    fn a_function_is_numbered_after_the_imports() {
        let module: [&[u8]; 5] = [
            b"\0asm\x01\0\0\0",
            b"\x02\x07\x01\x01m\x01f\0\0",             // one imported function
            b"\x03\x02\x01\0",                         // one of its own
            b"\x0a\x06\x01\x04\0\x41\0\x0b",           // with a body of four bytes
            b"\0\x0e\x04name\x01\x07\x01\x01\x04a::b", // and a name
        ];
        assert_eq!(Sizes::of(&module.concat()).ok(), Some(Sizes { data: 0, code: [("a".into(), 4)].into() }));
        assert!(Sizes::of(b"text").is_err());
    }
}
