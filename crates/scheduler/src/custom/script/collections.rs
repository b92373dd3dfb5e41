//! Functions on arrays, maps and strings for scripts, under the names that Rhai's standard library uses.
//!
//! None of them creates items out of nothing, so the [limits](super::limits) on variables also bound their cost.

use rhai::{Array, Dynamic, FnPtr, ImmutableString, Map, Module, NativeCallContext};

use super::Fallible;
use super::limits::spend_on;
use super::math::number;

pub(super) fn register(library: &mut Module) {
    register_arrays(library);
    register_callbacks(library);

    library.set_native_fn("len", |map: &mut Map| Ok(map.len() as i64));
    library.set_native_fn("keys", |map: &mut Map| {
        Ok(map.keys().map(|key| key.as_str().into()).collect::<Array>())
    });
    library.set_native_fn("values", |map: &mut Map| Ok(map.values().cloned().collect::<Array>()));
    library
        .set_native_fn("contains", |map: &mut Map, key: ImmutableString| Ok(map.contains_key(key.as_str())));
    library.set_native_fn("get", |map: &mut Map, key: ImmutableString| {
        Ok(map.get(key.as_str()).cloned().unwrap_or_default())
    });

    type Text = ImmutableString;
    library.set_native_fn("len", |text: Text| Ok(text.chars().count() as i64));
    library.set_native_fn("contains", |text: Text, part: Text| Ok(text.contains(part.as_str())));
    library.set_native_fn("starts_with", |text: Text, part: Text| Ok(text.starts_with(part.as_str())));
    library.set_native_fn("ends_with", |text: Text, part: Text| Ok(text.ends_with(part.as_str())));
    library.set_native_fn("+", |text: Text, number: i64| Ok(format!("{text}{number}")));
    library.set_native_fn("+", |text: Text, number: f64| Ok(format!("{text}{number:?}")));
}

fn register_arrays(library: &mut Module) {
    let len = |array: &mut Array| Ok(array.len() as i64);
    let is_empty = |array: &mut Array| Ok(array.is_empty());
    library.set_iterable::<Array>();
    library.set_native_fn("len", len);
    library.set_getter_fn("len", len);
    library.set_native_fn("is_empty", is_empty);
    library.set_getter_fn("is_empty", is_empty);
    library.set_native_fn("+", |first: Array, second: Array| Ok([first, second].concat()));
    library.set_native_fn("pop", |array: &mut Array| Ok(array.pop().unwrap_or_default()));
    library.set_native_fn("shift", |array: &mut Array| Ok(remove(array, 0)));
    library.set_native_fn("remove", |array: &mut Array, index: i64| Ok(remove(array, index)));
    library.set_native_fn("push", |array: &mut Array, item: Dynamic| {
        array.push(item);
        Ok(())
    });
    library.set_native_fn("reverse", |array: &mut Array| {
        array.reverse();
        Ok(())
    });
    library.set_native_fn(
        "contains",
        |context: NativeCallContext<'_>, array: &mut Array, wanted: Dynamic| {
            let is_equal = |item: &Dynamic| context.call_native_fn("==", (item.clone(), wanted.clone()));
            Ok(find(array, is_equal)?.is_some())
        },
    );
    library.set_native_fn("sort", |array: &mut Array| sort(array, &|a, b| Ok(number(a)? > number(b)?)));
}

fn register_callbacks(library: &mut Module) {
    type Context<'a> = NativeCallContext<'a>;
    fn passes(context: &Context<'_>, test: &FnPtr, item: &Dynamic) -> Fallible<bool> {
        test.call_within_context(context, (item.clone(),))
    }
    library.set_native_fn("sort", |context: Context<'_>, array: &mut Array, compare: FnPtr| {
        sort(
            array,
            &|a, b| Ok(number(&compare.call_within_context(&context, (a.clone(), b.clone()))?)? > 0.0),
        )
    });
    library.set_native_fn("map", |context: Context<'_>, array: &mut Array, map: FnPtr| {
        let mapped = |item: &Dynamic| {
            let result = map.call_within_context(&context, (item.clone(),))?;
            spend_on(&result).map(|()| result)
        };
        array.iter().map(mapped).collect::<Fallible<Array>>()
    });
    library.set_native_fn("filter", |context: Context<'_>, array: &mut Array, test: FnPtr| {
        let kept =
            |item| passes(&context, &test, item).map(|passes| passes.then(|| item.clone())).transpose();
        array.iter().filter_map(kept).collect::<Fallible<Array>>()
    });
    library.set_native_fn("find", |context: Context<'_>, array: &mut Array, test: FnPtr| {
        Ok(find(array, |item| passes(&context, &test, item))?.cloned().unwrap_or_default())
    });
    library.set_native_fn("some", |context: Context<'_>, array: &mut Array, test: FnPtr| {
        Ok(find(array, |item| passes(&context, &test, item))?.is_some())
    });
    library.set_native_fn("all", |context: Context<'_>, array: &mut Array, test: FnPtr| {
        Ok(find(array, |item| Ok(!passes(&context, &test, item)?))?.is_none())
    });
    library.set_native_fn("reduce", |context: Context<'_>, array: &mut Array, add: FnPtr, first: Dynamic| {
        array.iter().try_fold(first, |sum, item| add.call_within_context(&context, (sum, item.clone())))
    });
}

/// Returns `()` if there is no such item, as Rhai does.
fn remove(array: &mut Array, index: i64) -> Dynamic {
    let index = usize::try_from(index).ok().filter(|index| *index < array.len());
    index.map(|index| array.remove(index)).unwrap_or_default()
}

fn find(array: &Array, test: impl Fn(&Dynamic) -> Fallible<bool>) -> Fallible<Option<&Dynamic>> {
    for item in array {
        if test(item)? {
            return Ok(Some(item));
        }
    }
    Ok(None)
}

/// A stable merge sort. The standard library's sort may panic if a script's comparison is inconsistent.
fn sort(array: &mut Array, is_after: &dyn Fn(&Dynamic, &Dynamic) -> Fallible<bool>) -> Fallible<()> {
    if array.len() < 2 {
        return Ok(());
    }
    let mut right = array.split_off(array.len() / 2);
    sort(array, is_after)?;
    sort(&mut right, is_after)?;
    let (mut left, mut right) = (std::mem::take(array).into_iter().peekable(), right.into_iter().peekable());
    while let (Some(a), Some(b)) = (left.peek(), right.peek()) {
        array.extend(if is_after(a, b)? { right.next() } else { left.next() });
    }
    array.extend(left.chain(right));
    Ok(())
}
