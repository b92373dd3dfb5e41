//! Functions on maps for scripts, under the names that Rhai's standard library uses.

use rhai::{Array, Dynamic, ImmutableString, Map, Module};

use super::Fallible;
use super::arrays::keep_one;
use super::table::{self, Call, Function, Pass, done};

const READERS: &[Function<Map>] = &[
    ("len", "", |map, _| Ok((map.len() as i64).into())),
    ("is_empty", "", |map, _| Ok(map.is_empty().into())),
    ("keys", "", |map, _| Ok(map.keys().map(|key| key.as_str().into()).collect::<Array>().into())),
    ("values", "", |map, _| Ok(map.values().cloned().collect::<Array>().into())),
    ("contains", "string", |map, call| Ok(map.contains_key(key(call).as_str()).into())),
    ("get", "string", |map, call| Ok(map.get(key(call).as_str()).cloned().unwrap_or_default())),
    ("filter", "closure", |map, call| partition(map, call).map(|[_, kept]| kept.into())),
    ("map", "closure", |map, call| {
        let mut result = map.clone();
        for (key, value) in &mut result {
            *value = call.produce(&[&key.as_str().into(), value], None)?;
        }
        Ok(result.into())
    }),
];

/// The functions that change a map and return nothing.
pub(super) const CHANGERS: &[Function<Map>] = &[
    ("set", "string value", |map, call| done(map.insert(key(call).as_str().into(), call.args[1].take()))),
    ("clear", "", |map, _| done(std::mem::take(map))),
    ("mixin += fill_with", "map", mix),
];

const REMOVERS: &[Function<Map>] = &[
    ("remove", "string", |map, call| Ok(map.remove(key(call).as_str()).unwrap_or_default())),
    ("drain retain", "closure", |map, call| {
        let parts = partition(map, call)?;
        Ok(keep_one(map, parts, call))
    }),
];

pub(super) fn register(library: &mut Module) {
    for functions in [READERS, CHANGERS, REMOVERS] {
        table::register(library, "map", Pass::ByReference, functions);
    }
    let merge: Function<Map> = ("+", "map", |map, call| mix(map, call).map(|_| std::mem::take(map).into()));
    table::register(library, "map", Pass::ByValue, &[merge]);
    for collection in ["array", "map"] {
        let equal: Function<Dynamic> = ("== !=", collection, |first, call| {
            Ok((call.equal(first, &call.args[0])? == (call.name() == "==")).into())
        });
        table::register(library, collection, Pass::ByValue, &[equal]);
    }
}

fn key(call: &mut Call<'_>) -> ImmutableString {
    call.take(0)
}

fn mix(map: &mut Map, call: &mut Call<'_>) -> Fallible<Dynamic> {
    for (key, value) in call.take::<Map>(0) {
        if call.name() != "fill_with" || !map.contains_key(&key) {
            map.insert(key, value);
        }
    }
    done(())
}

/// The entries that fail the closure's test, and those that pass it.
fn partition(map: &Map, call: &Call<'_>) -> Fallible<[Map; 2]> {
    let mut parts = [Map::new(), Map::new()];
    for (key, value) in map {
        parts[usize::from(call.passes(&[&key.as_str().into(), value], None)?)]
            .insert(key.clone(), value.clone());
    }
    Ok(parts)
}
