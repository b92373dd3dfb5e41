//! Makes the constants at the top of a script visible in all of its functions, as `NAME` and as `global::NAME`.
//!
//! Rhai's own `global::` requires module support, which would enlarge the WebAssembly download.

use std::cell::RefCell;

use rhai::{Dynamic, ImmutableString, Map, Module};

use super::table::{self, Function, Pass, done};

/// The qualifier that scripts write. It is replaced by `PREFIX`, which is equally long, so that error columns stay right.
pub(super) const QUALIFIER: &str = "global::";
pub(super) const PREFIX: &str = "global__";

thread_local! {
    /// The constants that the running call has defined so far, if the script needs them outside their scope.
    static DEFINED: RefCell<Map> = const { RefCell::new(Map::new()) };
}

/// The Rhai statement that makes a constant visible in all of the script's functions.
pub(super) fn sharing(name: &str) -> String {
    format!("share__(\"{name}\", {name});")
}

pub(super) fn register(library: &mut Module) {
    let share: Function<ImmutableString> = ("share__", "value", |name, call| {
        done(DEFINED.with_borrow_mut(|defined| defined.insert(name.as_str().into(), call.args[0].take())))
    });
    table::register(library, "string", Pass::ByValue, &[share]);
}

/// Runs `call` with an empty table of shared constants, and then restores the previous table.
pub(super) fn isolated<T>(call: impl FnOnce() -> T) -> T {
    let outer = DEFINED.take();
    let result = call();
    DEFINED.set(outer);
    result
}

pub(super) fn get(variable: &str) -> Option<Dynamic> {
    DEFINED.with_borrow(|defined| defined.get(variable.strip_prefix(PREFIX).unwrap_or(variable)).cloned())
}
