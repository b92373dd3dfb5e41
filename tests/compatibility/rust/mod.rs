//! The library crates as a user's program sees them. The lists of names are checked by compiling them.
#![allow(unused_imports, unused_qualifications, irrefutable_let_patterns)]

/// The traits that the lists name.
mod traits {
    pub(super) use std::error::Error;
    pub(super) use std::fmt::{Debug, Display};
    pub(super) use std::hash::Hash;
    pub(super) use std::prelude::v1::*;
    pub(super) use std::str::FromStr;

    pub(super) use serde::Serialize;
    pub(super) use serde::de::DeserializeOwned;
}

/// Compiles if each type has these fields, variants, methods and constants (`items`), and traits.
/// `literal` lists all fields of a struct that users can build with a literal, so it must not get another one.
/// `exhaustive` does the same for the variants of an enum. `{ a; .. }` marks a variant that may gain fields.
macro_rules! types {
    ($($type:ty: $($kind:ident $names:tt)*;)*) => {$(
        const _: fn(&$type) = |_value| {
            $(members!($type, _value, $kind $names);)*
        };
    )*};
}

macro_rules! members {
    ($type:ty, $value:ident, fields($($name:tt)*)) => {
        $(let _ = &$value.$name;)*
    };
    ($type:ty, $value:ident, literal($($name:tt)*)) => {
        type Struct = $type;
        let Struct { $($name: _),* } = $value;
    };
    ($type:ty, $value:ident, variants($($name:ident $(($($place:pat),*))? $({ $($field:ident),* $(; $rest:tt)? })?),*)) => {
        type Enum = $type;
        $(if let Enum::$name $(($($place),*))? $({ $($field: _,)* $($rest)? })? = $value {})*
    };
    ($type:ty, $value:ident, exhaustive($($name:ident $(($($place:pat),*))? $({ $($field:ident),* $(; $rest:tt)? })?),*)) => {
        type Enum = $type;
        match $value {
            $(Enum::$name $(($($place),*))? $({ $($field: _,)* $($rest)? })? => {})*
        }
    };
    ($type:ty, $value:ident, items($($name:ident)*)) => {
        $(let _ = <$type>::$name;)*
    };
    ($type:ty, $value:ident, traits($($name:ident)*)) => {
        fn implements<T: $(crate::compatibility::rust::traits::$name +)*>(_: &T) {}
        implements($value);
    };
}

mod at_082562b9;
mod at_913973ea;
mod at_b441148a;
mod at_b4471711;
mod at_e6a25588;
mod enums;
mod model;
mod programs;
mod raft;
mod scheduler;
mod sim;
mod v0_2;
mod v0_7;
mod workload;
