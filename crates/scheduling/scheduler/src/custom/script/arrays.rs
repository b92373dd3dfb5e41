//! Functions on arrays for scripts, under the names that Rhai's standard library uses.
//!
//! Reading a variable is already [charged](super::limits) by its size, so only the functions that create items charge more.

use std::cmp::Ordering;

use rhai::{Array, Dynamic, Module};

use super::Fallible;
use super::errors::kind_of;
use super::limits::spend_on;
use super::math::number;
use super::table::{self, Call, Function, Pass, done};

const READERS: &[Function<Array>] = &[
    ("len get$len", "", |array, _| Ok((array.len() as i64).into())),
    ("is_empty get$is_empty", "", |array, _| Ok(array.is_empty().into())),
    ("get", "integer", |array, call| {
        Ok(call.index(array.len()).map(|at| array[at].clone()).unwrap_or_default())
    }),
    ("extract", "integer|integer integer|range", |array, call| {
        Ok(array[call.span(array.len())].to_vec().into())
    }),
    ("contains", "value", |array, call| Ok(index_of_value(array, call)?.is_some().into())),
    ("contains", "closure", |_, _| Err("to search with a closure, use some instead of contains".into())),
    ("index_of", "value|value integer", |array, call| Ok(or_minus_one(index_of_value(array, call)?))),
    ("index_of", "closure|closure integer", |array, call| Ok(or_minus_one(search(array, call, true)?))),
    ("find", "closure|closure integer", |array, call| {
        Ok(search(array, call, true)?.map(|at| array[at].clone()).unwrap_or_default())
    }),
    ("find_map", "closure|closure integer", |array, call| {
        for (at, item) in array.iter().enumerate().skip(call.position(1, array.len())) {
            let result = call.back(&[item], Some(at))?;
            if !result.is_unit() {
                return Ok(result);
            }
        }
        Ok(Dynamic::UNIT)
    }),
    ("some", "closure", |array, call| Ok(search(array, call, true)?.is_some().into())),
    ("all", "closure", |array, call| Ok(search(array, call, false)?.is_none().into())),
    ("filter", "closure", |array, call| {
        let mut kept = Array::new();
        for (at, item) in array.iter().enumerate() {
            if call.passes(&[item], Some(at))? {
                kept.push(item.clone());
            }
        }
        Ok(kept.into())
    }),
    ("map", "closure", |array, call| collect(array.len(), &|at| call.produce(&[&array[at]], Some(at)))),
    ("zip", "array closure", |array, call| {
        let other: Array = call.take(0);
        collect(array.len().min(other.len()), &|at| call.produce(&[&array[at], &other[at]], Some(at)))
    }),
    ("reduce reduce_rev", "closure|closure value", |array, call| {
        let (mut result, is_reversed) = (call.args[1].take(), call.name() == "reduce_rev");
        for step in 0..array.len() {
            let at = if is_reversed { array.len() - 1 - step } else { step };
            result = call.back(&[&result, &array[at]], Some(at))?;
        }
        Ok(result)
    }),
    ("order", "|closure", sorted),
    ("order_desc", "", sorted),
    ("order_by order_by_key", "closure", sorted),
    // Array `split` mutates its receiver. It is listed as read-only because the static checks can't distinguish it from
    // string `split`.
    ("split", "integer", |array, call| Ok(array.split_off(call.position(0, array.len())).into())),
];

/// The functions that change an array and return nothing.
pub(super) const CHANGERS: &[Function<Array>] = &[
    ("push", "value", |array, call| {
        array.push(call.args[0].take());
        done(())
    }),
    ("append", "array", |array, call| {
        array.append(&mut call.take(0));
        done(())
    }),
    ("insert", "integer value", |array, call| {
        array.insert(call.position(0, array.len()), call.args[1].take());
        done(())
    }),
    ("set", "integer value", |array, call| {
        done(call.index(array.len()).map(|at| std::mem::replace(&mut array[at], call.args[1].take())))
    }),
    ("pad", "integer value", |array, call| {
        for _ in array.len()..call.count(0) {
            spend_on(&call.args[1])?;
            array.push(call.args[1].clone());
        }
        done(())
    }),
    ("splice", "integer integer array|range array", |array, call| {
        let span = call.span(array.len());
        let mut tail = array.split_off(span.end);
        array.truncate(span.start);
        array.append(&mut call.take(2));
        array.append(&mut tail);
        done(())
    }),
    ("clear", "", |array, _| done(std::mem::take(array))),
    ("truncate", "integer", |array, call| done(array.drain(call.count(0).min(array.len())..))),
    ("chop", "integer", |array, call| done(array.drain(..array.len().saturating_sub(call.count(0))))),
    ("reverse", "", |array, _| {
        array.reverse();
        done(())
    }),
    ("dedup", "|closure", dedup),
    ("sort", "|closure", sort),
    ("sort_desc", "", sort),
    ("sort_by sort_by_key", "closure", sort),
];

/// The functions that remove items from an array and return them.
pub(super) const REMOVERS: &[Function<Array>] = &[
    ("pop", "", |array, _| Ok(array.pop().unwrap_or_default())),
    ("shift", "", |array, _| Ok(if array.is_empty() { Dynamic::UNIT } else { array.remove(0) })),
    ("remove", "integer", |array, call| {
        Ok(call.index(array.len()).map(|at| array.remove(at)).unwrap_or_default())
    }),
    ("drain retain", "closure", |array, call| {
        let mut parts = [Array::new(), Array::new()];
        for (at, item) in array.iter().enumerate() {
            parts[usize::from(call.passes(&[item], Some(at))?)].push(item.clone());
        }
        Ok(keep_one(array, parts, call))
    }),
    ("drain retain", "integer integer|range", |array, call| {
        let inside = array.drain(call.span(array.len())).collect();
        let outside = std::mem::take(array);
        Ok(keep_one(array, [outside, inside], call))
    }),
];

pub(super) fn register(library: &mut Module) {
    library.set_iterable::<Array>();
    for functions in [READERS, CHANGERS, REMOVERS] {
        table::register(library, "array", Pass::ByReference, functions);
    }
    let concatenate: Function<Array> = ("+", "array", |array, call| {
        array.append(&mut call.take(0));
        Ok(std::mem::take(array).into())
    });
    table::register(library, "array", Pass::ByValue, &[concatenate]);
}

fn or_minus_one(position: Option<usize>) -> Dynamic {
    position.map_or(-1, |at| at as i64).into()
}

fn index_of_value(array: &Array, call: &Call<'_>) -> Fallible<Option<usize>> {
    first(array, call, &|at| call.equal(&array[at], &call.args[0]))
}

/// The first item for which the closure returns `wanted`.
fn search(array: &Array, call: &Call<'_>, wanted: bool) -> Fallible<Option<usize>> {
    first(array, call, &|at| Ok(call.passes(&[&array[at]], Some(at))? == wanted))
}

fn first(array: &Array, call: &Call<'_>, test: &dyn Fn(usize) -> Fallible<bool>) -> Fallible<Option<usize>> {
    for at in call.position(1, array.len())..array.len() {
        if test(at)? {
            return Ok(Some(at));
        }
    }
    Ok(None)
}

fn collect(len: usize, item: &dyn Fn(usize) -> Fallible<Dynamic>) -> Fallible<Dynamic> {
    (0..len).map(item).collect::<Fallible<Array>>().map(Dynamic::from_array)
}

/// `retain` keeps the chosen items and returns the others, and `drain` does the opposite.
pub(super) fn keep_one<T: Into<Dynamic>>(kept: &mut T, [others, chosen]: [T; 2], call: &Call<'_>) -> Dynamic {
    let removed;
    (*kept, removed) = if call.name() == "retain" { (chosen, others) } else { (others, chosen) };
    removed.into()
}

fn dedup(array: &mut Array, call: &mut Call<'_>) -> Fallible<Dynamic> {
    let mut kept = Array::new();
    for item in array.iter() {
        let is_repeated = match kept.last() {
            None => false,
            Some(last) if call.args[0].is_unit() => call.equal(last, item)?,
            Some(last) => call.passes(&[last, item], None)?,
        };
        if !is_repeated {
            kept.push(item.clone());
        }
    }
    done(std::mem::replace(array, kept))
}

fn sorted(array: &mut Array, call: &mut Call<'_>) -> Fallible<Dynamic> {
    let mut copy = array.clone();
    sort(&mut copy, call).map(|_| copy.into())
}

fn sort(array: &mut Array, call: &mut Call<'_>) -> Fallible<Dynamic> {
    let mut order: Vec<usize> = (0..array.len()).collect();
    if call.name().ends_with("_key") {
        let keys = array.iter().map(|item| call.produce(&[item], None)).collect::<Fallible<Array>>()?;
        let undefined = "a key is NaN (not a number), which comes from a calculation such as 0.0 / 0.0";
        merge_sort(&mut order, &|a, b| Ok(compare(&keys[a], &keys[b])?.ok_or(undefined)?.is_gt()))?;
    } else if call.args[0].is_unit() {
        let after = if call.name().ends_with("_desc") { Ordering::Less } else { Ordering::Greater };
        merge_sort(&mut order, &|a, b| Ok(compare(&array[a], &array[b])? == Some(after)))?;
    } else {
        merge_sort(&mut order, &|a, b| is_after(&array[a], &array[b], call))?;
    }
    *array = order.into_iter().map(|at| array[at].take()).collect();
    done(())
}

/// Whether `a` sorts after `b` according to the script's comparator, which returns a number or a "comes first" boolean.
fn is_after(a: &Dynamic, b: &Dynamic, call: &Call<'_>) -> Fallible<bool> {
    let answer = call.back(&[a, b], None)?;
    match answer.as_bool() {
        // Comparing in both directions keeps the sort stable, whether the comparator uses `<` or `<=`.
        Ok(is_before) => Ok(!is_before && call.passes(&[b, a], None)?),
        Err(_) => Ok(number(&answer)? > 0.0),
    }
}

/// Compares two script values, or returns `None` on NaN. Arrays are compared lexicographically.
fn compare(a: &Dynamic, b: &Dynamic) -> Fallible<Option<Ordering>> {
    let as_number = |value: &Dynamic| value.as_float().or_else(|_| value.as_int().map(|int| int as f64));
    if let (Ok(a), Ok(b)) = (as_number(a), as_number(b)) {
        Ok(a.partial_cmp(&b))
    } else if let (Ok(a), Ok(b)) = (a.as_bool(), b.as_bool()) {
        Ok(Some(a.cmp(&b)))
    } else if let (Ok(a), Ok(b)) = (a.as_char(), b.as_char()) {
        Ok(Some(a.cmp(&b)))
    } else if let (Ok(a), Ok(b)) = (a.as_immutable_string_ref(), b.as_immutable_string_ref()) {
        Ok(Some(a.as_str().cmp(b.as_str())))
    } else if let (Ok(a), Ok(b)) = (a.as_array_ref(), b.as_array_ref()) {
        let mut orders = a.iter().zip(b.iter()).map(|(a, b)| compare(a, b));
        orders
            .find(|order| !matches!(order, Ok(Some(Ordering::Equal))))
            .unwrap_or(Ok(Some(a.len().cmp(&b.len()))))
    } else {
        let (a, b) = (kind_of(a), kind_of(b));
        Err(format!(
            "there is no order between {a} and {b}; sort by a number or a string, as in jobs.sort_by_key(|job| job.gpus)"
        )
        .into())
    }
}

/// A stable sort. The standard library's may panic if a script's comparison is inconsistent.
fn merge_sort(items: &mut [usize], is_after: &dyn Fn(usize, usize) -> Fallible<bool>) -> Fallible<()> {
    let middle = items.len() / 2;
    if middle == 0 {
        return Ok(());
    }
    merge_sort(&mut items[..middle], is_after)?;
    merge_sort(&mut items[middle..], is_after)?;
    let left = items[..middle].to_vec();
    let mut right = middle;
    for (taken, item) in left.into_iter().enumerate() {
        while right < items.len() && is_after(item, items[right])? {
            items[taken + right - middle] = items[right];
            right += 1;
        }
        items[taken + right - middle] = item;
    }
    Ok(())
}
