//! Custom schedulers written in Rhai.
//!
//! A script can come from a link, so it is untrusted. It sees nothing but its arguments, keeps no state between calls, and
//! runs within the [`limits`]. Those count work instead of time, so a script fails at the same point on every computer.

mod advice;
mod api;
mod arrays;
mod columns;
mod constants;
mod errors;
mod limits;
mod maps;
mod math;
mod output;
mod prepare;
mod strings;
mod table;

use std::fmt;
use std::sync::{Arc, LazyLock};

use rhai::packages::{ArithmeticPackage, BasicIteratorPackage, BasicStringPackage, LogicPackage, Package};
use rhai::{
    AST, CallFnOptions, Dynamic, Engine, FuncArgs, Module, Position, Scope, ScriptFuncDef, ScriptFuncPayload,
};
use switchyard_model::RunDigest;

use self::api::SharedCluster;
use self::errors::at;
pub(crate) use self::limits::begin_pass;
use self::limits::{MEAN_SCORE_OPERATIONS, SCHEDULE_OPERATIONS, SCORE_OPERATIONS, VICTIM_OPERATIONS};
pub(super) use self::output::last_lines;
pub use self::output::with_script_notes;
use self::prepare::{Prepared, prepare};
use super::{ClusterView, CustomError, CustomScheduler, Hooks, JobView, NodeView};

/// The result of a function that a script calls.
type Fallible<T> = Result<T, Box<rhai::EvalAltResult>>;

/// The functions that the scheduler calls, and their parameters.
const HOOKS: [(&str, &[&str]); 3] =
    [("priority", &["job"]), ("node_score", &["job", "node"]), ("schedule", &["cluster"])];

/// Every function that scripts can call. Rhai's other packages can sleep, read the clock, or do unbounded work in one step.
static LIBRARY: LazyLock<Arc<Module>> = LazyLock::new(|| {
    let mut library = Module::new();
    ArithmeticPackage::init(&mut library);
    LogicPackage::init(&mut library);
    BasicIteratorPackage::init(&mut library);
    BasicStringPackage::init(&mut library);
    math::register(&mut library);
    arrays::register(&mut library);
    maps::register(&mut library);
    strings::register(&mut library);
    output::register(&mut library);
    constants::register(&mut library);
    api::register(&mut library);
    columns::register(&mut library);
    library.build_index();
    Arc::new(library)
});

/// A compiled [Rhai](https://rhai.rs) script with at least one of `fn priority(job)`, `fn node_score(job, node)` and
/// `fn schedule(cluster)`. It is cheap to clone.
#[derive(Clone)]
pub struct Script(Arc<Compiled>);

struct Compiled {
    text: String,
    ast: AST,
    engine: Engine,
    /// The errors and then the warnings from static checks. They don't prevent loading a stored script, since the code
    /// may never run.
    mistakes: Vec<CustomError>,
    has_errors: bool,
    /// The source position of each hook's result expression, for error messages. `None` if the script doesn't define the hook.
    priority: Option<Position>,
    node_score: Option<Position>,
    schedule: Option<Position>,
}

/// A script to start from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// A short title for the example.
    pub name: &'static str,
    /// The script.
    pub text: &'static str,
}

impl Script {
    /// The longest script, in bytes.
    pub const MAX_BYTES: usize = 16_384;

    /// The examples that never preempt a job.
    pub const EXAMPLES: [Example; 6] = [
        Example { name: "First come, first served", text: include_str!("../../../scripts/fcfs.rhai") },
        Example { name: "Short jobs first", text: include_str!("../../../scripts/short-first.rhai") },
        Example { name: "Big jobs first", text: include_str!("../../../scripts/big-first.rhai") },
        Example { name: "Cap the wait", text: include_str!("../../../scripts/cap-the-wait.rhai") },
        Example { name: "Spread across nodes", text: include_str!("../../../scripts/spread.rhai") },
        Example { name: "EASY backfill", text: include_str!("../../../scripts/easy.rhai") },
    ];

    /// The examples that preempt jobs.
    pub const PREEMPTIVE_EXAMPLES: [Example; 3] = [
        Example { name: "Round robin", text: include_str!("../../../scripts/round-robin.rhai") },
        Example {
            name: "Shortest remaining time",
            text: include_str!("../../../scripts/shortest-remaining.rhai"),
        },
        Example { name: "Tiresias", text: include_str!("../../../scripts/tiresias.rhai") },
    ];

    /// Compiles a script. Line endings, a byte order mark and whitespace at the end make no difference.
    ///
    /// Use this for a script from a stored file or link. Its other mistakes become [notes](with_script_notes) of a run.
    ///
    /// # Errors
    /// When the text is too long, has a syntax error, or has none of the three functions.
    pub fn compile(text: &str) -> Result<Script, CustomError> {
        let text = text.trim_start_matches('\u{feff}').trim_end().replace("\r\n", "\n").replace('\r', "\n");
        if text.len() > Script::MAX_BYTES {
            let (length, limit) = (text.len(), Script::MAX_BYTES);
            return Err(CustomError::new(format!("the script has {length} bytes, but the limit is {limit}")));
        }
        let engine = engine(&text);
        let plain = engine.compile(&text);
        let has_qualifiers = plain.is_err();
        let ast = plain
            .or_else(|_| engine.compile(text.replace(constants::QUALIFIER, constants::PREFIX)))
            .map_err(|error| errors::of_syntax(&error, &text))?;
        let [priority, node_score, schedule] = HOOKS.map(|(name, params)| find(&ast, &text, name, params));
        let (priority, node_score, schedule) = (priority?, node_score?, schedule?);
        if priority.or(node_score).or(schedule).is_none() {
            let message =
                "the script needs fn priority(job), fn node_score(job, node) or fn schedule(cluster)";
            return Err(at(
                ast.iter_fn_def().map(|function| start_of(function)).min().unwrap_or(Position::START),
                message,
            ));
        }
        let Prepared { ast, errors, warnings } = prepare(&engine, &ast, has_qualifiers);
        let (has_errors, mistakes) = (!errors.is_empty(), [errors, warnings].concat());
        Ok(Script(Arc::new(Compiled {
            text,
            ast,
            engine,
            mistakes,
            has_errors,
            priority,
            node_score,
            schedule,
        })))
    }

    /// Compiles a script that is being edited, as opposed to one from a stored file or link.
    ///
    /// # Errors
    /// As for [`compile`](Self::compile), and when some of the code would silently do nothing, such as sorting a temporary copy.
    pub fn compile_strictly(text: &str) -> Result<Script, CustomError> {
        let script = Script::compile(text)?;
        match script.0.mistakes.first().filter(|_| script.0.has_errors) {
            Some(error) => Err(error.clone()),
            None => Ok(script),
        }
    }

    /// The script's text, with Unix line endings.
    pub fn text(&self) -> &str {
        &self.0.text
    }

    /// Eight hexadecimal digits that identify the text.
    pub fn fingerprint(&self) -> String {
        let mut digest = RunDigest::default();
        digest.absorb(self.text().as_bytes());
        digest.to_string().chars().take(8).collect()
    }

    /// Calls a function, and returns its result and what it has spent. An error without a position is reported at `fallback`.
    fn call(
        &self,
        name: &str,
        args: impl FuncArgs,
        operations: i64,
        fallback: Position,
    ) -> Result<(Dynamic, i64), CustomError> {
        // The statements outside functions run before each call, and their constants stay in scope.
        let options = CallFnOptions::new().rewind_scope(false);
        let call = || self.0.engine.call_fn_with_options(options, &mut Scope::new(), &self.0.ast, name, args);
        output::warn(&self.0.mistakes);
        let (result, spent) = limits::metered(operations, || constants::isolated(call));
        let explain = |error: Box<_>| errors::of_call(&error, (name, operations), fallback, &self.0.mistakes);
        Ok((result.map_err(explain)?, spent))
    }

    /// Calls `priority` or `node_score`.
    fn score(&self, name: &str, result_at: Position, args: impl FuncArgs) -> Result<Dynamic, CustomError> {
        let (result, spent) = self.call(name, args, SCORE_OPERATIONS, result_at)?;
        if !limits::pass_affords(spent) {
            let message = format!(
                "{name} is too slow for this many jobs and nodes; keep it under {MEAN_SCORE_OPERATIONS} operations"
            );
            return Err(at(result_at, message));
        }
        Ok(result)
    }
}

/// Checks the result of the function `name`.
fn number(name: &str, result: &Dynamic, result_at: Position) -> Result<f64, CustomError> {
    let message = match math::number(result) {
        Ok(score) if score.is_nan() => {
            format!("{name} returned NaN (not a number), which comes from a calculation such as 0.0 / 0.0")
        }
        Ok(score) => return Ok(score),
        Err(_) => format!("{name} must return a number, but it returned {}", errors::kind_of(result)),
    };
    Err(at(result_at, message))
}

impl CustomScheduler for Script {
    fn hooks(&self) -> Hooks {
        Hooks {
            priority: self.0.priority.is_some(),
            // `pending_minutes` is the only field that changes while a job is pending. This check misses a dynamically
            // built field name.
            priority_is_fixed: !self.text().contains("pending_minutes"),
            node_score: self.0.node_score.is_some(),
            schedule: self.0.schedule.is_some(),
        }
    }

    fn priority(&self, job: &JobView) -> Result<f64, CustomError> {
        Ok(self.compound_priority(job)?.first().copied().unwrap_or_default())
    }

    fn compound_priority(&self, job: &JobView) -> Result<Vec<f64>, CustomError> {
        let result_at = self.0.priority.unwrap_or(Position::START);
        let result = self.score("priority", result_at, (job.clone(),))?;
        let item =
            |item: &Dynamic| item.as_bool().map(f64::from).or_else(|_| number("priority", item, result_at));
        match result.as_array_ref() {
            Ok(items) => items.iter().map(item).collect(),
            Err(_) => Ok(vec![number("priority", &result, result_at)?]),
        }
    }

    fn node_score(&self, job: &JobView, node: &NodeView) -> Result<f64, CustomError> {
        let result_at = self.0.node_score.unwrap_or(Position::START);
        number("node_score", &self.score("node_score", result_at, (job.clone(), *node))?, result_at)
    }

    fn schedule(&self, cluster: &mut ClusterView) -> Result<(), CustomError> {
        let shared = SharedCluster::new(std::mem::take(cluster));
        let fallback = self.0.schedule.unwrap_or(Position::START);
        let result = self.call("schedule", (shared.clone(),), SCHEDULE_OPERATIONS, fallback);
        *cluster = shared.take();
        cluster.operations =
            limits::operations_of_pass() + VICTIM_OPERATIONS * cluster.victims().count() as i64;
        result.map(drop)
    }
}

fn engine(text: &str) -> Engine {
    let mut engine = Engine::new_raw();
    engine.register_global_module(Arc::clone(&LIBRARY)).set_fail_on_invalid_map_property(true);
    // Rhai's fast `**` calls the platform's `pow`, whose last bit differs between computers.
    engine.set_fast_operators(!text.contains("**"));
    limits::apply(&mut engine);
    output::apply(&mut engine);
    engine
}

/// Finds a function, and returns the position of the statement that gives its result.
fn find(ast: &AST, text: &str, name: &str, params: &[&str]) -> Result<Option<Position>, CustomError> {
    let named = || ast.iter_fn_def().filter(|function| function.name == name);
    let Some(function) = named().find(|function| function.params.len() == params.len()) else {
        let wrong = named().map(|function| start_of(function)).min();
        let message = || format!("this function must be written as fn {name}({})", params.join(", "));
        return wrong.map_or(Ok(None), |position| Err(at(position, message())));
    };
    let ScriptFuncPayload::Statements(body) = &function.body;
    // With `return`, the result could come from anywhere in the function.
    let last = body.statements().last().filter(|_| !text.contains("return "));
    Ok(Some(last.map(rhai::Stmt::position).filter(|last| !last.is_none()).unwrap_or(body.position())))
}

fn start_of(function: &ScriptFuncDef) -> Position {
    let ScriptFuncPayload::Statements(body) = &function.body;
    body.position()
}

impl PartialEq for Script {
    fn eq(&self, other: &Script) -> bool {
        self.text() == other.text()
    }
}

impl Eq for Script {}

impl fmt::Debug for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Script").field(&self.text()).finish()
    }
}
