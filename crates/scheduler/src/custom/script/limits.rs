//! The limits on a script's time, depth and memory.

use rhai::{Dynamic, Engine, EvalAltResult, EvalContext, Position};

use super::Fallible;

/// The most work that one call of a script's function may do.
#[derive(Clone, Copy, Debug)]
pub(super) struct Budget {
    /// Rhai's operations: roughly one for each value, operator and call.
    pub(super) operations: u64,
    /// The items of arrays and maps. Rhai copies or checks a whole collection in one operation, so they are counted each time
    /// that its variable is used.
    pub(super) items: i64,
}

impl Budget {
    /// For `priority` and `node_score`, which are called for every job and node.
    pub(super) const SCORE: Budget = Budget { operations: 10_000, items: 50_000 };
    pub(super) const SCHEDULE: Budget = Budget { operations: 1_000_000, items: 5_000_000 };
}

/// How deeply functions can call each other. Together with [`EXPRESSION_DEPTH`], it keeps a script within the browser's stack.
pub(super) const CALL_DEPTH: usize = 12;
const EXPRESSION_DEPTH: usize = 40;
const COLLECTION_DEPTH: u32 = 8;
const COLLECTION_ITEMS: usize = 100_000;
const STRING_BYTES: usize = 10_000;
const VARIABLES: usize = 200;
/// A job, a string or an entry of a map takes this many times as long to copy as a number.
pub(super) const BOXED_ITEM: i64 = 4;

pub(super) fn apply(engine: &mut Engine, budget: Budget) {
    engine
        .set_max_operations(budget.operations)
        .set_max_call_levels(CALL_DEPTH)
        .set_max_expr_depths(EXPRESSION_DEPTH, EXPRESSION_DEPTH)
        .set_max_variables(VARIABLES)
        .set_max_string_size(STRING_BYTES)
        .set_max_array_size(COLLECTION_ITEMS)
        .set_max_map_size(COLLECTION_ITEMS);
    // `eval` would run unchecked text, and the other two would hold collections where they aren't counted.
    for keyword in ["eval", "this", "curry"] {
        engine.disable_symbol(keyword);
    }
    engine.on_var(move |name, _, context| count_items(name, context, budget).map(|()| None));
}

/// Adds the size of a variable to the call's total, which is kept in the context's tag.
fn count_items(name: &str, mut context: EvalContext<'_, '_, '_, '_, '_, '_>, budget: Budget) -> Fallible<()> {
    let is_large = |value: &&Dynamic| value.is_array() || value.is_map() || value.is_string();
    let Some(value) = context.scope().get(name).filter(is_large) else { return Ok(()) };
    let total = context.tag().as_int().unwrap_or(0) + size(value, COLLECTION_DEPTH)?;
    *context.tag_mut() = total.into();
    if total > budget.items { Err(too_much_data()) } else { Ok(()) }
}

fn size(value: &Dynamic, depth_left: u32) -> Fallible<i64> {
    let inner = |item| match depth_left {
        0 => Err(format!("arrays and maps can be nested at most {COLLECTION_DEPTH} deep").into()),
        _ => size(item, depth_left - 1),
    };
    if let Ok(array) = value.as_array_ref() {
        return array.iter().try_fold(BOXED_ITEM, |sum, item| Ok(sum + inner(item)?));
    }
    if let Ok(map) = value.as_map_ref() {
        return map.values().try_fold(BOXED_ITEM, |sum, item| Ok(sum + BOXED_ITEM + inner(item)?));
    }
    if let Ok(text) = value.as_immutable_string_ref() {
        return Ok(BOXED_ITEM + text.len() as i64 / 8);
    }
    Ok(if value.is_variant() { BOXED_ITEM } else { 1 })
}

/// An error that `try` can't catch.
pub(super) fn too_much_data() -> Box<EvalAltResult> {
    EvalAltResult::ErrorTerminated(Dynamic::UNIT, Position::NONE).into()
}
