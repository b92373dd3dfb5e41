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
/// The limit on the mean operations per `priority` or `node_score` call in a scheduling pass. The total may exceed this
/// by `PASS_RESERVE`.
pub(super) const MEAN_SCORE_OPERATIONS: i64 = 300;
const PASS_RESERVE: i64 = 200_000;
/// The limit on preemptions and suspensions in one `schedule` call, averaged per job. Each can trigger more calls of
/// `priority` and `node_score`.
pub(super) const STOPS_PER_JOB: usize = 10;
/// The operations that each preemption costs from the wake-up budget. This bounds memory, because a run stores every attempt.
pub(super) const VICTIM_OPERATIONS: i64 = 1_000;
/// The cost of one Rhai operation in budget units. One unit is the time to copy one number.
const OPERATION: i64 = 5;
/// A job, a string or an entry of a map takes this many times as long to copy as a number.
pub(super) const BOXED_ITEM: i64 = 4;

/// How deeply functions can call each other. Together with [`EXPRESSION_DEPTH`], it keeps a script within the browser's stack.
pub(super) const CALL_DEPTH: usize = 12;
const EXPRESSION_DEPTH: usize = 40;
const COLLECTION_DEPTH: u32 = 8;
const COLLECTION_ITEMS: usize = 100_000;
pub(super) const STRING_BYTES: usize = 10_000;
const MAX_VARIABLES: usize = 200;

/// A hidden variable that generated missing-key handlers read to refund their operations, so that scripts pay only for
/// their own code.
pub(super) const GUARD_REFUND: &str = "refund$";
const GUARD_OPERATIONS: i64 = 5;

thread_local! {
    /// The remaining budget of the current script call. It is thread-local because Rhai's callbacks have no shared state.
    static LEFT: Cell<i64> = const { Cell::new(0) };
    /// The budget that scoring calls in this scheduling pass may still use beyond `MEAN_SCORE_OPERATIONS` each.
    static RESERVE: Cell<i64> = const { Cell::new(PASS_RESERVE * OPERATION) };
    /// The budget that all script calls in this scheduling pass have used.
    static SPENT: Cell<i64> = const { Cell::new(0) };
}

/// Resets the script budget, so that a scheduling pass doesn't depend on earlier passes.
pub(crate) fn begin_pass() {
    RESERVE.set(PASS_RESERVE * OPERATION);
    SPENT.set(0);
}

/// Runs `call` with a limit of `operations`, and returns its result and cost. Nested calls, such as `node_score` within
/// `schedule`, have separate limits.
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

/// Charges one `priority` or `node_score` call to the scheduling pass, and returns whether the pass is still within budget.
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

/// Charges the script's budget for the size of `value`, since Rhai may copy or scan all of it.
pub(super) fn spend_on(value: &Dynamic) -> Fallible<()> {
    spend(size(value, COLLECTION_DEPTH)?)
}

pub(super) fn apply(engine: &mut Engine) {
    engine
        .set_max_call_levels(CALL_DEPTH)
        .set_max_expr_depths(EXPRESSION_DEPTH, EXPRESSION_DEPTH)
        .set_max_variables(MAX_VARIABLES)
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
