//! Rewrites a script's syntax tree before it runs, and finds its mistakes on the way.
//!
//! Rhai's own closures share their variables through locks, which can form cycles, and wait by sleeping. So they are turned
//! off, and a closure gets a copy of each variable that it uses instead. [`variables`] reports where that makes a difference.

mod calls;
mod variables;

use std::collections::BTreeSet;
use std::sync::Arc;

use rhai::{
    AST, ASTFlags, Dynamic, Engine, Expr, FlowControl, FnCallExpr, FnCallHashes, FnPtr, ImmutableString, Map,
    Module, Position, ScriptFuncDef, ScriptFuncPayload, Stmt, StmtBlock,
};

use self::variables::{Closure, Kind, Variable};
use super::errors::at;
use super::limits::GUARD_REFUND;
use super::{HOOKS, advice, constants, start_of};
use crate::CustomError;

type Name = ImmutableString;

/// The most errors that are reported, and the most warnings.
const MISTAKES: usize = 5;
const UNUSED_VALUE: &str = "this value isn't used; if it is the result, add return or else";
/// Rhai code that wraps an expression that may be `()`, so that a missing key inside it isn't an error.
const MISSING_KEY_GUARD: &str =
    r#"try {} catch (e) { if type_of(e) != "map" || e.error != "ErrorPropertyNotFound" { throw; } }"#;
/// The maximum nesting depth of missing-key guards, which use stack space.
const GUARD_DEPTH: usize = 3;

/// A script that is ready to run.
pub(super) struct Prepared {
    pub(super) ast: AST,
    /// Code that can't work.
    pub(super) errors: Vec<CustomError>,
    /// Code that probably doesn't do what was intended.
    pub(super) warnings: Vec<CustomError>,
}

/// Script-wide information that the first traversal of the syntax tree collects for the second.
#[derive(Default)]
struct Facts {
    /// Every name that could refer to a function.
    mentioned: BTreeSet<Name>,
    /// Every name that could be a key of a map.
    keys: BTreeSet<Name>,
    /// The variables that are compared with `()`.
    optional: BTreeSet<Name>,
    /// The constants that are used outside their scope.
    shared: BTreeSet<Name>,
    /// Whether a call such as `f!()` lets a function see its caller's variables.
    lends_scope: bool,
}

#[derive(Default)]
struct Walk<'a> {
    /// The script's functions, in source order.
    functions: &'a [&'a Arc<ScriptFuncDef>],
    guard: Option<&'a Stmt>,
    /// Whether `global::` was replaced throughout the text, and so has to be restored in strings.
    has_qualifiers: bool,
    facts: Facts,
    rewritten: Module,
    errors: Vec<CustomError>,
    warnings: Vec<CustomError>,
    variables: Vec<Variable>,
    /// The closures around the current expression.
    closures: Vec<Closure>,
    /// The variables that the current statement captures in closures that may outlive it.
    escaping: Vec<usize>,
    /// A logical clock that orders variable declarations, reads and loops.
    clock: usize,
    /// The nesting depth of missing-key handlers in the expression that was just visited.
    guards: usize,
    is_in_function: bool,
    is_in_helper: bool,
}

pub(super) fn prepare(engine: &Engine, ast: &AST, has_qualifiers: bool) -> Prepared {
    let mut functions: Vec<_> = Vec::new();
    for function in ast.iter_fn_def() {
        let key = |function: &ScriptFuncDef| (start_of(function), function.name.clone());
        let place = functions.partition_point(|other: &&Arc<ScriptFuncDef>| key(other) < key(function));
        functions.insert(place, function);
    }
    let guard = statement(engine, MISSING_KEY_GUARD);
    let new = |facts| Walk {
        functions: &functions,
        guard: guard.as_ref(),
        has_qualifiers,
        facts,
        ..Walk::default()
    };
    // The first traversal only fills in `Facts`. Its rewritten code and diagnostics are discarded.
    let mut walk = new(Facts::default());
    walk.script(ast);
    let mut walk = new(walk.facts);
    let top = walk.script(ast);
    walk.check_unused_functions();

    // A hook that another script function calls can't see top-level constants, so share all of them in that case.
    let shares_all = HOOKS.iter().any(|(hook, _)| walk.facts.mentioned.contains(*hook));
    let mut statements = Vec::new();
    for original in top {
        let name = constant_in(&original).filter(|name| shares_all || walk.facts.shared.contains(*name));
        let sharing = name.and_then(|name| statement(engine, &constants::sharing(name)));
        statements.push(original);
        statements.extend(sharing);
    }
    Prepared { ast: AST::new(statements, walk.rewritten), errors: walk.errors, warnings: walk.warnings }
}

fn statement(engine: &Engine, text: &str) -> Option<Stmt> {
    engine.compile(text).ok()?.statements().first().cloned()
}

fn constant_in(statement: &Stmt) -> Option<&Name> {
    match statement {
        Stmt::Var(definition, flags, _) if flags.contains(ASTFlags::CONSTANT) => Some(&definition.0.name),
        _ => None,
    }
}

fn is_closure(function: &ScriptFuncDef) -> bool {
    function.name.contains('$')
}

impl Walk<'_> {
    fn error(&mut self, position: Position, message: &str) {
        add(&mut self.errors, at(position, message));
    }

    fn warn(&mut self, position: Position, message: &str) {
        add(&mut self.warnings, at(position, message));
    }

    /// Rewrites the functions, and returns the statements outside them.
    fn script(&mut self, ast: &AST) -> Vec<Stmt> {
        let mut top = ast.statements().to_vec();
        for statement in &mut top {
            self.statement(statement, false);
            if let (Stmt::Var(..), Some(variable)) = (&*statement, self.variables.last_mut()) {
                variable.kind = if constant_in(statement).is_some() { Kind::Constant } else { Kind::Global };
            }
        }
        self.is_in_function = true;
        for &function in self.functions.iter().filter(|function| !is_closure(function)) {
            self.is_in_helper = !HOOKS.iter().any(|(hook, _)| function.name == hook);
            let function = self.function(function);
            self.rewritten.set_script_fn(function);
        }
        top
    }

    fn function(&mut self, function: &ScriptFuncDef) -> ScriptFuncDef {
        let (mut function, outer) = (function.clone(), self.variables.len());
        let is_schedule = function.name == "schedule";
        for parameter in &function.params {
            self.declare(parameter, if is_schedule { Kind::Cluster } else { Kind::Copy });
        }
        let ScriptFuncPayload::Statements(body) = &mut function.body;
        self.block(body, !is_schedule);
        self.leave(outer);
        function
    }

    fn check_unused_functions(&mut self) {
        let is_defined = |name: &str| self.functions.iter().any(|function| function.name == name);
        let missing: Vec<_> = HOOKS.iter().map(|(hook, _)| *hook).filter(|hook| !is_defined(hook)).collect();
        for function in self.functions.iter().filter(|function| !is_closure(function)) {
            let name = &function.name;
            if self.facts.mentioned.contains(name) || HOOKS.iter().any(|(hook, _)| name == hook) {
                continue;
            }
            let (position, problem) = (start_of(function), format!("nothing calls fn {name}"));
            match advice::closest(name, &mut missing.iter().copied()) {
                Some(hook) => self.error(position, &format!("{problem}; did you mean {hook}?")),
                None => self.warn(
                    position,
                    &format!("{problem}; the scheduler only calls priority, node_score and schedule"),
                ),
            }
        }
    }

    /// Checks and rewrites a block. `is_used` is whether the script uses the block's value.
    fn block(&mut self, block: &mut StmtBlock, is_used: bool) {
        let (outer, count) = (self.variables.len(), block.len());
        for (index, statement) in block.statements_mut().iter_mut().enumerate() {
            self.statement(statement, is_used && index + 1 == count);
        }
        self.leave(outer);
    }

    fn statement(&mut self, statement: &mut Stmt, is_used: bool) {
        let outer = std::mem::take(&mut self.escaping);
        match statement {
            Stmt::If(flow, _) => {
                self.expression(&mut flow.expr, true);
                self.block(&mut flow.body, is_used);
                self.block(&mut flow.branch, is_used);
            }
            Stmt::Switch(switch, _) => {
                self.expression(&mut switch.0, true);
                for case in &mut switch.1.expressions {
                    self.expression(&mut case.lhs, true);
                    self.expression(&mut case.rhs, is_used);
                }
            }
            Stmt::While(flow, _) | Stmt::Do(flow, ..) => {
                let start = self.clock;
                self.expression(&mut flow.expr, true);
                self.block(&mut flow.body, false);
                self.repeat(start);
            }
            Stmt::For(parts, _) => {
                let (item, counter, flow) = &mut **parts;
                self.expression(&mut flow.expr, true);
                let (start, outer) = (self.clock, self.variables.len());
                self.declare(&item.name, Kind::Copy);
                if let Some(counter) = counter {
                    self.declare(&counter.name, Kind::Local);
                }
                self.block(&mut flow.body, false);
                self.leave(outer);
                self.repeat(start);
            }
            Stmt::Var(definition, ..) => {
                let (variable, value, _) = &mut **definition;
                self.value_for(&variable.name, value);
                self.declare(&variable.name, Kind::Local);
            }
            Stmt::Assignment(assignment) => self.assignment(&mut assignment.1),
            Stmt::FnCall(call, position) => self.call(call, *position, is_used),
            Stmt::Block(block) => self.block(block, is_used),
            Stmt::TryCatch(flow, _) => {
                self.block(&mut flow.body, is_used);
                let outer = self.variables.len();
                if let Expr::Variable(variable, ..) = &flow.expr {
                    self.declare(&variable.1, Kind::Local);
                }
                self.block(&mut flow.branch, false);
                self.leave(outer);
            }
            Stmt::Expr(value) => self.expression(value, is_used),
            Stmt::BreakLoop(Some(value), ..) | Stmt::Return(Some(value), ..) => self.expression(value, true),
            _ => {}
        }
        self.escaping = outer;
    }

    fn expression(&mut self, expression: &mut Expr, is_used: bool) {
        if matches!(expression, Expr::IntegerConstant(..) | Expr::FloatConstant(..) | Expr::Variable(..))
            && !is_used
        {
            self.warn(expression.position(), UNUSED_VALUE);
        }
        match expression {
            Expr::Variable(variable, _, position) => self.read(&variable.1, *position),
            Expr::DynamicConstant(..) => self.closure(expression, true),
            Expr::StringConstant(text, _) => self.string(text),
            Expr::InterpolatedString(items, _) | Expr::Array(items, _) => {
                items.iter_mut().for_each(|item| self.expression(item, true));
            }
            Expr::And(items, _) | Expr::Or(items, _) => {
                items.iter_mut().for_each(|item| self.expression(item, true));
            }
            Expr::Coalesce(items, _) => {
                let Some((last, others)) = items.split_last_mut() else { return };
                others.iter_mut().for_each(|item| self.optional(item));
                self.expression(last, true);
            }
            Expr::Map(entries, _) => {
                entries.0.iter_mut().for_each(|(_, value)| self.expression(value, true));
                self.map_literal(&mut entries.1);
            }
            Expr::Stmt(block) => self.block(block, is_used),
            Expr::FnCall(call, position) => self.call(call, *position, is_used),
            Expr::Dot(..) | Expr::Index(..) => self.chain(expression, is_used, false),
            _ => {}
        }
    }

    fn string(&mut self, text: &mut Name) {
        if self.has_qualifiers {
            *text = text.replace(constants::PREFIX, constants::QUALIFIER).into();
        }
        self.facts.keys.insert(text.clone());
    }

    /// The parser has already evaluated the constant parts of a map.
    fn map_literal(&mut self, map: &mut Map) {
        for (key, value) in map {
            self.facts.keys.insert(key.as_str().into());
            self.literal(value);
        }
    }

    fn literal(&mut self, value: &mut Dynamic) {
        if let Ok(mut map) = value.as_map_mut() {
            return self.map_literal(&mut map);
        }
        if let Ok(mut array) = value.as_array_mut() {
            return array.iter_mut().for_each(|item| self.literal(item));
        }
        if let Ok(mut text) = value.as_immutable_string_mut() {
            self.string(&mut text);
        }
    }

    /// Checks and rewrites the expression that is assigned to `variable`.
    fn value_for(&mut self, variable: &Name, value: &mut Expr) {
        if self.facts.optional.contains(variable) {
            self.optional(value);
        } else {
            self.expression(value, true);
        }
    }

    /// Checks and rewrites an expression in which a missing key should yield `()`, such as the left side of `??`.
    fn optional(&mut self, expression: &mut Expr) {
        match expression {
            Expr::Dot(..) | Expr::Index(..) => return self.chain(expression, true, true),
            Expr::Variable(variable, ..) => _ = self.facts.optional.insert(variable.1.clone()),
            _ => {}
        }
        self.expression(expression, true);
    }

    /// Makes an expression give `()` if it looks up a missing key.
    fn guard(&mut self, expression: &mut Expr) {
        let Some(Stmt::TryCatch(template, _)) = self.guard.filter(|_| self.guards < GUARD_DEPTH) else {
            return;
        };
        self.guards += 1;
        let position = expression.position();
        let block = |statement| StmtBlock::new([statement], position, position);
        let mut branch = template.branch.clone();
        if let Some(Stmt::If(test, _)) = branch.statements_mut().first_mut() {
            // Rhai reports a rethrown error at the `throw`, so give it the original expression's position.
            test.body = block(Stmt::Return(None, ASTFlags::BREAK, position));
        }
        let body = block(Stmt::Expr(std::mem::take(expression).into()));
        let flow = FlowControl { expr: template.expr.clone(), body, branch };
        let refund = Expr::Variable((None, GUARD_REFUND.into()).into(), None, position);
        let mut guarded = block(Stmt::Expr(refund.into()));
        guarded.statements_mut().push(Stmt::TryCatch(flow.into(), position));
        *expression = Expr::Stmt(guarded.into());
    }

    /// Turns the variables that a closure captures into its first parameters, and binds their values to those.
    fn closure(&mut self, expression: &mut Expr, may_escape: bool) {
        let Expr::DynamicConstant(value, position) = &*expression else { return };
        let (position, name) =
            (*position, value.read_lock::<FnPtr>().map(|closure| closure.fn_name().to_owned()));
        let Some(original) = self.functions.iter().find(|function| Some(&*function.name) == name.as_deref())
        else {
            return;
        };
        self.closures.push(Closure { outer: self.variables.len(), captured: Vec::new() });
        let mut function = self.function(original);
        let captured = self.closures.pop().map(|closure| closure.captured).unwrap_or_default();
        let mut args = vec![Expr::default()];
        for (place, &index) in captured.iter().enumerate() {
            let variable = &self.variables[index];
            // The parser counts a variable's position from the end of the scope, so the body stays valid.
            function.params.insert(place, variable.name.clone());
            args.push(Expr::Variable((None, variable.name.clone()).into(), None, position));
            self.escaping.extend(may_escape.then_some(variable.declared));
        }
        // Rename the closure, because Rhai names closures by a hash that differs between platforms.
        function.name = format!("anon${}", self.tick()).into();
        let function = Arc::new(function);
        args[0] = Expr::DynamicConstant(Box::new(FnPtr::from(Arc::clone(&function)).into()), position);
        self.rewritten.set_script_fn(function);
        *expression = if captured.is_empty() {
            args.swap_remove(0)
        } else {
            let (name, hashes) = ("curry".into(), FnCallHashes::from_native_only(0));
            FnCallExpr { name, hashes, args: args.into(), capture_parent_scope: false, op_token: None }
                .into_fn_call_expr(position)
        };
    }
}

fn add(mistakes: &mut Vec<CustomError>, mistake: CustomError) {
    if mistakes.len() < MISTAKES && !mistakes.contains(&mistake) {
        mistakes.push(mistake);
    }
}
