//! Registers functions for scripts from tables.
//!
//! Rhai's typed registration generates code for each function, which would enlarge the WebAssembly download.

use std::any::{Any, TypeId};
use std::cell::Cell;
use std::ops::{Range, RangeInclusive};
use std::sync::Arc;

use rhai::{
    Array, Dynamic, EvalAltResult, FnPtr, FuncRegistration, ImmutableString, Map, Module, NativeCallContext,
    RhaiFunc,
};

use super::Fallible;
use super::api::SharedCluster;
use super::columns::Columns;
use super::errors::kind_of;
use super::limits::spend_on;
use crate::custom::{JobView, NodeView};

/// The names of a function, the [`types`] of its arguments after the first, and its code. Spaces separate names and types,
/// and `|` separates alternative lists of types. The name of a property starts with `get$`.
pub(super) type Function<T> = (&'static str, &'static str, Code<T>);
type Code<T> = fn(&mut T, &mut Call<'_>) -> Fallible<Dynamic>;

/// Maps script type names to Rust types. The names appear in the signatures of `Function` entries and in error messages.
pub(super) fn types() -> [(&'static str, TypeId); 15] {
    [
        ("value", TypeId::of::<Dynamic>()),
        ("integer", TypeId::of::<i64>()),
        ("float", TypeId::of::<f64>()),
        ("bool", TypeId::of::<bool>()),
        ("char", TypeId::of::<char>()),
        ("string", TypeId::of::<ImmutableString>()),
        ("array", TypeId::of::<Array>()),
        ("map", TypeId::of::<Map>()),
        ("closure", TypeId::of::<FnPtr>()),
        ("range", TypeId::of::<Range<i64>>()),
        ("range", TypeId::of::<RangeInclusive<i64>>()),
        ("job", TypeId::of::<JobView>()),
        ("columns", TypeId::of::<Columns>()),
        ("node", TypeId::of::<NodeView>()),
        ("cluster", TypeId::of::<SharedCluster>()),
    ]
}

/// How a function gets its first argument.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Pass {
    ByValue,
    ByReference,
}

/// Registers each function for each of the `receivers`, which are the types of its first argument.
pub(super) fn register<T: Any + Clone>(
    library: &mut Module,
    receivers: &str,
    pass: Pass,
    functions: &[Function<T>],
) {
    for &(names, alternatives, code) in functions {
        add(library, (receivers, names, alternatives), pass, &|takes_range| {
            Arc::new(move |context, args| {
                let (Some(context), [first, rest @ ..]) = (context, args) else { return Ok(Dynamic::UNIT) };
                let Some(mut first) = first.write_lock::<T>() else { return Ok(Dynamic::UNIT) };
                code(&mut first, &mut Call::new(context, rest, takes_range))
            })
        });
    }
}

type Native =
    Arc<dyn Fn(Option<NativeCallContext<'_>>, &mut [&mut Dynamic]) -> Fallible<Dynamic> + Send + Sync>;

fn add(
    library: &mut Module,
    (receivers, names, alternatives): (&str, &str, &str),
    pass: Pass,
    native: &dyn Fn(bool) -> Native,
) {
    for (receiver, list) in
        receivers.split(' ').flat_map(|one| alternatives.split('|').map(move |list| (one, list)))
    {
        let mut signatures = vec![Vec::new()];
        for name in std::iter::once(receiver).chain(list.split(' ')).filter(|name| !name.is_empty()) {
            let mut longer = Vec::new();
            for (_, id) in types().into_iter().filter(|(other, _)| *other == name) {
                longer.extend(signatures.iter().map(|signature| [signature.as_slice(), &[id]].concat()));
            }
            debug_assert!(!longer.is_empty(), "unknown type {name}");
            signatures = longer;
        }
        for signature in &signatures {
            for name in names.split(' ') {
                let (func, has_context, is_pure, is_volatile) =
                    (native(list.starts_with("range")), true, true, false);
                let const_compat = false;
                let function = match pass {
                    Pass::ByValue => RhaiFunc::Pure { func, has_context, is_pure, const_compat, is_volatile },
                    Pass::ByReference => {
                        RhaiFunc::Method { func, has_context, is_pure, const_compat, is_volatile }
                    }
                };
                FuncRegistration::new(name).set_into_module_raw(library, signature, function);
            }
        }
    }
}

/// Whether a table has a function with this name.
pub(super) fn has<T>(functions: &[Function<T>], name: &str) -> bool {
    functions.iter().any(|(names, ..)| names.split(' ').any(|other| other == name))
}

/// Discards a value and returns `()`, for script functions that have no result.
pub(super) fn done<T>(_: T) -> Fallible<Dynamic> {
    Ok(Dynamic::UNIT)
}

/// The arguments and context of a script's call to a library function.
pub(super) struct Call<'a> {
    context: NativeCallContext<'a>,
    /// The arguments after the first, and `()` for those that are left out. A range becomes its start and its length.
    pub(super) args: [Dynamic; 3],
    callback_takes_index: Cell<bool>,
}

impl<'a> Call<'a> {
    fn new(context: NativeCallContext<'a>, given: &mut [&mut Dynamic], takes_range: bool) -> Call<'a> {
        let mut args = [Dynamic::UNIT, Dynamic::UNIT, Dynamic::UNIT];
        for (arg, given) in args.iter_mut().zip(given) {
            *arg = given.take();
        }
        if takes_range {
            let exclusive = args[0].read_lock::<Range<i64>>().map(|range| (range.start, range.end));
            let inclusive = args[0].read_lock::<RangeInclusive<i64>>();
            let (start, end) = exclusive
                .or_else(|| inclusive.map(|range| (*range.start(), range.end().saturating_add(1))))
                .unwrap_or_default();
            args = [start.max(0).into(), end.saturating_sub(start.max(0)).into(), args[1].take()];
        }
        Call { context, args, callback_takes_index: Cell::new(false) }
    }

    /// The name by which the script called the function.
    pub(super) fn name(&self) -> &str {
        self.context.fn_name()
    }

    /// Takes argument `arg` as a `T`. The function's registered signature guarantees the type.
    pub(super) fn take<T: Any + Default>(&mut self, arg: usize) -> T {
        self.args[arg].take().try_cast().unwrap_or_default()
    }

    /// An argument as a number of items.
    pub(super) fn count(&self, arg: usize) -> usize {
        let count = self.args[arg].as_int().unwrap_or(i64::MAX);
        usize::try_from(count.max(0)).unwrap_or(usize::MAX)
    }

    /// An argument as a position from 0 to `len`. Negative ones count from the end.
    pub(super) fn position(&self, arg: usize, len: usize) -> usize {
        let (index, len) = (self.args[arg].as_int().unwrap_or(0), len as i64);
        (if index < 0 { index + len } else { index }).clamp(0, len) as usize
    }

    /// The first argument as the position of an item, if there is such an item.
    pub(super) fn index(&self, len: usize) -> Option<usize> {
        let exists = (-(len as i64)..len as i64).contains(&self.args[0].as_int().ok()?);
        exists.then(|| self.position(0, len))
    }

    /// The first two arguments as a start and a length.
    pub(super) fn span(&self, len: usize) -> Range<usize> {
        let start = self.position(0, len);
        start..start + self.count(1).min(len - start)
    }

    /// Calls the script's callback with `values`, and also passes `index` if the callback accepts it.
    pub(super) fn back(&self, values: &[&Dynamic], index: Option<usize>) -> Fallible<Dynamic> {
        let Some(closure) = self.args.iter().find_map(Dynamic::read_lock::<FnPtr>) else {
            return Ok(Dynamic::UNIT);
        };
        // Each call copies the captured variables.
        closure.iter_curry().try_for_each(spend_on)?;
        let mut args = [Dynamic::UNIT, Dynamic::UNIT, Dynamic::UNIT];
        for (arg, &value) in args.iter_mut().zip(values) {
            arg.clone_from(value);
        }
        let passed = index.filter(|_| self.callback_takes_index.get());
        args[values.len()] = passed.map_or(Dynamic::UNIT, |index| (index as i64).into());
        let count = values.len() + usize::from(passed.is_some());
        match closure.call_raw(&self.context, None, &mut args[..count]) {
            // This error means that the callback takes a different number of arguments, so retry with the index. Errors
            // from its body arrive wrapped.
            Err(error) if matches!(*error, EvalAltResult::ErrorFunctionNotFound(..)) && passed != index => {
                self.callback_takes_index.set(true);
                self.back(values, index).map_err(|second| match *second {
                    EvalAltResult::ErrorFunctionNotFound(..) => error,
                    _ => second,
                })
            }
            result => result,
        }
    }

    /// Calls a closure that answers with true or false.
    pub(super) fn passes(&self, values: &[&Dynamic], index: Option<usize>) -> Fallible<bool> {
        let answer = self.back(values, index)?;
        let (name, kind) = (self.name(), kind_of(&answer));
        answer.as_bool().map_err(|_| {
            format!("the closure for {name} must return true or false, but it returned {kind}").into()
        })
    }

    /// Calls the script's callback, and charges the operation budget for the size of its result.
    pub(super) fn produce(&self, values: &[&Dynamic], index: Option<usize>) -> Fallible<Dynamic> {
        let result = self.back(values, index)?;
        spend_on(&result).map(|()| result)
    }

    /// Like `==` in a script.
    pub(super) fn equal(&self, a: &Dynamic, b: &Dynamic) -> Fallible<bool> {
        if let (Ok(a), Ok(b)) = (a.as_array_ref(), b.as_array_ref()) {
            Ok(a.len() == b.len() && self.all_equal(&mut a.iter().zip(b.iter()))?)
        } else if let (Ok(a), Ok(b)) = (a.as_map_ref(), b.as_map_ref()) {
            Ok(a.keys().eq(b.keys()) && self.all_equal(&mut a.values().zip(b.values()))?)
        } else if a.is_array() || a.is_map() || b.is_array() || b.is_map() {
            Ok(false)
        } else {
            self.context.call_native_fn("==", (a.clone(), b.clone()))
        }
    }

    fn all_equal(&self, pairs: &mut dyn Iterator<Item = (&Dynamic, &Dynamic)>) -> Fallible<bool> {
        for (a, b) in pairs {
            if !self.equal(a, b)? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
