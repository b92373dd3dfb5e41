//! Math functions for scripts. They use `libm`, which gives the same bits on every computer.

use rhai::{Dynamic, FuncRegistration, Module};

use super::Fallible;
use super::errors::kind_of;

type Unary = fn(f64) -> f64;

const UNARY: [(&str, Unary); 11] = [
    ("sqrt", libm::sqrt),
    ("exp", libm::exp),
    ("ln", libm::log),
    ("log", libm::log10),
    ("log10", libm::log10),
    ("log2", libm::log2),
    ("floor", libm::floor),
    ("ceiling", libm::ceil),
    ("ceil", libm::ceil),
    ("round", libm::round),
    ("to_float", |x| x),
];

/// An integer or a float, as a float.
pub(super) fn number(value: &Dynamic) -> Fallible<f64> {
    let number = value.as_float().or_else(|_| value.as_int().map(|int| int as f64));
    number.map_err(|_| format!("expected a number, but found {}", kind_of(value)).into())
}

pub(super) fn register(library: &mut Module) {
    for (name, function) in UNARY {
        library.set_native_fn(name, move |x: Dynamic| number(&x).map(function));
    }
    library.set_native_fn("to_int", |x: Dynamic| number(&x).map(|x| x as i64));
    library.set_native_fn("pow", |x: Dynamic, y: Dynamic| Ok(libm::pow(number(&x)?, number(&y)?)));
    library.set_native_fn("log", |x: Dynamic, base: Dynamic| {
        Ok(libm::log(number(&x)?) / libm::log(number(&base)?))
    });
    library.set_native_fn("**", |x: f64, y: f64| Ok(libm::pow(x, y)));
    library.set_native_fn("**", |x: f64, y: i64| Ok(libm::pow(x, y as f64)));
    library.set_native_fn("**", |x: i64, y: f64| Ok(libm::pow(x as f64, y)));
    let assign = || FuncRegistration::new("**=").with_purity(false);
    assign().set_into_module(library, |x: &mut f64, y: f64| *x = libm::pow(*x, y));
    assign().set_into_module(library, |x: &mut f64, y: i64| *x = libm::pow(*x, y as f64));
}
