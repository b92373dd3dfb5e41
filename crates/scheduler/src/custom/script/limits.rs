//! The limits on a script's time, depth and memory.
//!
//! Rhai's own count of operations starts over inside each closure, and counts copying a whole array as one operation. So
//! scripts run on a meter of our own, which also counts the items of arrays and maps, and what closures capture.
//! That bounds their memory too.

use std::cell::Cell;

use rhai::{Dynamic, Engine, EvalAltResult, FnPtr, Position};

use super::{Fallible, constants};

/// The operations that one call of `priority` or `node_score` may take, and one call of `schedule`.
pub(super) const SCORE_OPERATIONS: i64 = 10_000;
pub(super) const SCHEDULE_OPERATIONS: i64 = 1_000_000;
/// A pass can score thousands of jobs and nodes. Together, they may take this many operations each, plus a reserve.
pub(super) const MEAN_SCORE_OPERATIONS: i64 = 300;
const PASS_RESERVE: i64 = 200_000;
/// One call of `schedule` can stop each job this often on average. Each stop allows more calls of `priority` and `node_score`.
pub(super) const STOPS_PER_JOB: usize = 10;
/// A run remembers every attempt, so a preemption counts as this many operations toward the reserve for wake-ups.
pub(super) const VICTIM_OPERATIONS: i64 = 1_000;
/// The meter counts items, and an operation takes about as long as copying this many.
const OPERATION: i64 = 5;
/// A job, a string or an entry of a map takes this many times as long to copy as a number.
pub(super) const BOXED_ITEM: i64 = 4;

/// How deeply functions can call each other. Together with [`EXPRESSION_DEPTH`], it keeps a script within the browser's stack.
pub(super) const CALL_DEPTH: usize = 12;
const EXPRESSION_DEPTH: usize = 40;
const COLLECTION_DEPTH: u32 = 8;
const COLLECTION_ITEMS: usize = 100_000;
pub(super) const STRING_BYTES: usize = 10_000;
const VARIABLES: usize = 200;

/// A script didn't write the guard against a missing key, so the guard gives its operations back by reading this variable.
/// No script can spell its name.
pub(super) const GUARD_REFUND: &str = "refund$";
const GUARD_OPERATIONS: i64 = 5;

thread_local! {
    /// What the running call may still spend. Rhai's callbacks have no state of their own that all closures share.
    static LEFT: Cell<i64> = const { Cell::new(0) };
    /// What the scores of this pass may still spend beyond their mean.
    static RESERVE: Cell<i64> = const { Cell::new(PASS_RESERVE * OPERATION) };
    /// What all calls of this pass have spent.
    static SPENT: Cell<i64> = const { Cell::new(0) };
}

/// Refills the reserve, so that the outcome of a pass doesn't depend on what ran before it.
pub(crate) fn begin_pass() {
    RESERVE.set(PASS_RESERVE * OPERATION);
    SPENT.set(0);
}

/// Makes one call within a limit. `schedule` can cause calls of `node_score`, which have their own.
pub(super) fn metered<T>(operations: i64, call: impl FnOnce() -> T) -> (T, i64) {
    let outer = LEFT.replace(operations * OPERATION);
    let result = call();
    let spent = operations * OPERATION - LEFT.replace(outer);
    SPENT.set(SPENT.get().saturating_add(spent));
    (result, spent)
}

/// The operations of all calls in this pass so far.
pub(super) fn operations_of_pass() -> i64 {
    SPENT.get() / OPERATION
}

/// Charges what one score has spent to the pass, and returns whether the pass can afford it.
pub(super) fn pass_affords(spent: i64) -> bool {
    RESERVE.set(RESERVE.get() + MEAN_SCORE_OPERATIONS * OPERATION - spent);
    RESERVE.get() >= 0
}

/// Charges for copying this many items. `try` can't catch the error.
pub(super) fn spend(items: i64) -> Fallible<()> {
    LEFT.set(LEFT.get() - items);
    if LEFT.get() < 0 {
        Err(EvalAltResult::ErrorTerminated(Dynamic::UNIT, Position::NONE).into())
    } else {
        Ok(())
    }
}

/// Charges for a value, which Rhai may copy or check as a whole.
pub(super) fn spend_on(value: &Dynamic) -> Fallible<()> {
    spend(size(value, COLLECTION_DEPTH)?)
}

pub(super) fn apply(engine: &mut Engine) {
    engine
        .set_max_call_levels(CALL_DEPTH)
        .set_max_expr_depths(EXPRESSION_DEPTH, EXPRESSION_DEPTH)
        .set_max_variables(VARIABLES)
        .set_max_string_size(STRING_BYTES)
        .set_max_array_size(COLLECTION_ITEMS)
        .set_max_map_size(COLLECTION_ITEMS);
    // `eval` would run unchecked text, and `this` and `curry` would hold collections where they aren't counted.
    for keyword in ["eval", "this", "curry"] {
        engine.disable_symbol(keyword);
    }
    engine.on_progress(|_| spend(OPERATION).err().map(|_| Dynamic::UNIT));
    engine.on_var(|name, _, context| {
        let Some(value) = context.scope().get(name) else {
            if name == GUARD_REFUND {
                return spend(-GUARD_OPERATIONS * OPERATION).map(|()| Some(Dynamic::UNIT));
            }
            return constants::get(name).map(|constant| spend_on(&constant).map(|()| constant)).transpose();
        };
        let has_captures = || value.read_lock::<FnPtr>().is_some_and(|closure| closure.is_curried());
        if value.is_array() || value.is_map() || value.is_string() || value.is_fnptr() && has_captures() {
            spend_on(value)?;
        }
        Ok(None)
    });
}

fn size(value: &Dynamic, depth_left: u32) -> Fallible<i64> {
    let inner = |item| match depth_left {
        0 => Err(format!("arrays and maps can be nested at most {COLLECTION_DEPTH} deep").into()),
        _ => size(item, depth_left - 1),
    };
    let of_text = |text: &str| BOXED_ITEM + text.len() as i64 / 8;
    if let Ok(array) = value.as_array_ref() {
        return array.iter().try_fold(BOXED_ITEM, |sum, item| Ok(sum + inner(item)?));
    }
    if let Ok(map) = value.as_map_ref() {
        return map.iter().try_fold(BOXED_ITEM, |sum, (key, item)| Ok(sum + of_text(key) + inner(item)?));
    }
    if let Ok(text) = value.as_immutable_string_ref() {
        return Ok(of_text(&text));
    }
    if let Some(closure) = value.is_fnptr().then(|| value.read_lock::<FnPtr>()).flatten() {
        return closure.iter_curry().try_fold(1, |sum, captured| Ok(sum + inner(captured)?));
    }
    Ok(if value.is_variant() { BOXED_ITEM } else { 1 })
}
