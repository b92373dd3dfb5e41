//! Math functions for scripts. They use `libm`, which gives the same bits on every computer.

use rhai::{Dynamic, FuncRegistration, Module};

use super::Fallible;
use super::errors::kind_of;
use super::table::{self, Function, Pass};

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

/// The operations on numbers that Rhai offers both as functions and as properties.
const PARTS: &[Function<Dynamic>] = &[
    ("get$floor", "", |x, _| Ok(libm::floor(number(x)?).into())),
    ("get$ceiling", "", |x, _| Ok(libm::ceil(number(x)?).into())),
    ("get$round", "", |x, _| Ok(libm::round(number(x)?).into())),
    ("int get$int", "", |x, _| Ok(libm::trunc(number(x)?).into())),
    ("fraction get$fraction", "", |x, _| Ok(number(x).map(|x| x - libm::trunc(x))?.into())),
    ("is_nan get$is_nan", "", |x, _| Ok(number(x)?.is_nan().into())),
    ("is_finite get$is_finite", "", |x, _| Ok(number(x)?.is_finite().into())),
    ("is_infinite get$is_infinite", "", |x, _| Ok(number(x)?.is_infinite().into())),
];

/// An integer or a float, as a float.
pub(super) fn number(value: &Dynamic) -> Fallible<f64> {
    let number = value.as_float().or_else(|_| value.as_int().map(|int| int as f64));
    number.map_err(|_| {
        let advice = if value.is_string() { "; convert it with parse_int or parse_float" } else { "" };
        format!("expected a number, but found {}{advice}", kind_of(value)).into()
    })
}

pub(super) fn register(library: &mut Module) {
    for (name, function) in UNARY {
        library.set_native_fn(name, move |x: Dynamic| number(&x).map(function));
    }
    table::register(library, "integer float", Pass::ByValue, PARTS);
    for (name, constant) in [("PI", std::f64::consts::PI), ("E", std::f64::consts::E)] {
        library.set_native_fn(name, move || Ok(constant));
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
