//! Static checks of a script's calls and assignments, which find unknown functions and mutations of temporary copies.

use rhai::{ASTFlags, BinaryExpr, Expr, FnCallExpr, Position};

use super::super::api::fields_of;
use super::super::table::has;
use super::super::{advice, arrays, maps, strings};
use super::variables::Kind;
use super::{MISTAKES, Name, UNUSED_VALUE, Walk, is_closure};

/// The functions that look as if they changed their first argument, but return a new value instead.
const COPIERS: [&str; 8] =
    ["filter", "extract", "order", "order_by", "order_by_key", "order_desc", "to_lower", "to_upper"];

/// One step of an expression such as `a.b[c].d()`.
enum Link {
    Field(Name),
    Index,
    /// A method call. The name is `None` unless it is a library method.
    Method(Option<Name>, Position),
}

/// An expression such as `a.b[c].d()`.
#[derive(Default)]
struct Chain {
    /// The variable at the start of the chain, such as `a` in `a.b[c]`.
    root: Option<(Name, Position)>,
    links: Vec<Link>,
    /// Whether the expression has `?.` or `?[`.
    is_optional: bool,
}

fn only_changes(name: &str) -> bool {
    has(arrays::CHANGERS, name) || has(maps::CHANGERS, name) || has(strings::CHANGERS, name)
}

fn changes(name: &str) -> bool {
    only_changes(name) || has(arrays::REMOVERS, name)
}

impl Walk<'_> {
    /// Walks a call of a function or an operator.
    pub(super) fn call(&mut self, call: &mut FnCallExpr, position: Position, is_used: bool) {
        self.facts.lends_scope |= call.capture_parent_scope;
        let name = call.name.clone();
        let is_operator = !name.starts_with(|c: char| c.is_alphabetic() || c == '_');
        if is_operator && !is_used {
            self.warn(position, &format!("the result of {name} isn't used; assign it or return it"));
        }
        let tests_for_unit = matches!(&*name, "==" | "!=") && call.args.iter().any(Expr::is_unit);
        if tests_for_unit || name == "type_of" {
            return call.args.iter_mut().for_each(|arg| self.optional(arg));
        }
        if let ("Fn", [Expr::StringConstant(function, _)]) = (&*name, &call.args[..]) {
            self.facts.mentioned.insert(function.clone());
        }
        if is_operator || !self.is_in_library(call, false, position) {
            return self.arguments(&name, &mut call.args);
        }
        if !is_used {
            self.check_result(&name, position);
        }
        match &mut call.args[..] {
            // Rhai passes the first argument by reference if it is a plain variable, but copies a field or an element.
            [Expr::Variable(variable, _, at), rest @ ..] if changes(&name) => {
                self.arguments(&name, rest);
                self.change(&variable.1, *at);
                if is_used && !only_changes(&name) {
                    self.read(&variable.1, *at);
                }
            }
            args => {
                self.arguments(&name, args);
                if only_changes(&name) || changes(&name) && !is_used {
                    self.changes_a_copy(&name, position);
                }
            }
        }
    }

    fn arguments(&mut self, function: &str, args: &mut [Expr]) {
        for arg in args {
            match arg {
                Expr::DynamicConstant(..) => self.closure(arg, matches!(function, "push" | "insert" | "set")),
                _ => self.expression(arg, true),
            }
        }
    }

    /// Whether a call resolves to a library function. Adds a warning if neither the library nor the script defines the
    /// function.
    fn is_in_library(&mut self, call: &FnCallExpr, is_method: bool, position: Position) -> bool {
        let (name, count) = (&call.name, call.args.len());
        let named = || self.functions.iter().filter(|function| function.name == *name);
        // A map can hold a closure under the method's name.
        let may_be_key = is_method && self.facts.keys.contains(name);
        let is_own = named().any(|function| function.params.len() == count);
        if !is_own && advice::exists(name, count + usize::from(is_method)) {
            return true;
        }
        self.facts.mentioned.insert(name.clone());
        if is_own || may_be_key || self.warnings.len() == MISTAKES {
            return false;
        }
        let message = if let Some(function) = named().next() {
            let params: Vec<_> = function.params.iter().map(Name::as_str).collect();
            format!("this call doesn't match the function; write {name}({})", params.join(", "))
        } else if !is_method && self.kind_of_variable(name).is_some() {
            format!("the variable {name} isn't a function; to call a closure, write {name}.call(...)")
        } else {
            let own = self.functions.iter().filter(|function| !is_closure(function));
            let own: Vec<_> = own.map(|function| function.name.as_str()).collect();
            let problem = if (0..5).any(|count| advice::exists(name, count)) {
                "wrong number of arguments for"
            } else {
                "unknown function"
            };
            format!("{problem} {name}; {}", advice::for_function(name, "", &own))
        };
        // Only warn, so that existing scripts that never reach this call keep working.
        self.warn(position, &message);
        false
    }

    fn check_result(&mut self, name: &str, position: Position) {
        if COPIERS.contains(&name) {
            self.warn(
                position,
                &format!("the result of {name} isn't used, and it changes nothing; assign it with let"),
            );
        }
    }

    fn changes_a_copy(&mut self, name: &str, position: Position) {
        let message = format!(
            "calling {name} here has no effect, because it changes a temporary copy; \
             store the value with let first, and call {name} on that variable"
        );
        self.error(position, &message);
    }

    /// Walks an expression such as `a.b[c].d()`. With `is_optional`, the script is prepared to get `()` from it.
    pub(super) fn chain(&mut self, expression: &mut Expr, is_used: bool, is_optional: bool) {
        let beside = std::mem::take(&mut self.guards);
        let chain = self.links(expression);
        let mut is_read = true;
        for (index, link) in chain.links.iter().enumerate() {
            let Link::Method(Some(name), position) = link else { continue };
            let is_used = is_used || index + 1 < chain.links.len();
            if changes(name) {
                is_read = is_used && !only_changes(name);
                self.change_part(&chain, index, (Some(name), *position), is_read);
            } else if !is_used {
                self.check_result(name, *position);
            }
        }
        if let Some((name, position)) = chain.root.as_ref().filter(|_| is_read) {
            self.read(name, *position);
        }
        let looks_up = |link: &Link| !matches!(link, Link::Method(..));
        if !is_used && chain.links.iter().all(looks_up) {
            self.warn(expression.position(), UNUSED_VALUE);
        }
        if chain.is_optional && chain.links.len() > 1
            || is_optional && chain.links.last().is_some_and(looks_up)
        {
            self.guard(expression);
        }
        self.guards = self.guards.max(beside);
    }

    pub(super) fn assignment(&mut self, BinaryExpr { lhs, rhs }: &mut BinaryExpr) {
        if let Expr::Variable(variable, _, position) = lhs {
            self.value_for(&variable.1, rhs);
            return self.change(&variable.1, *position);
        }
        self.expression(rhs, true);
        let chain = self.links(lhs);
        if let Some(Link::Field(key)) = chain.links.last() {
            self.facts.keys.insert(key.clone());
        }
        self.change_part(&chain, chain.links.len().saturating_sub(1), (None, lhs.position()), false);
    }

    /// Reports a method call or assignment that mutates a temporary copy. The target is the first `count` steps of `chain`.
    fn change_part(&mut self, chain: &Chain, count: usize, change: (Option<&Name>, Position), is_used: bool) {
        let ((method, position), path) = (change, &chain.links[..count]);
        let is_result = path.iter().any(|link| matches!(link, Link::Method(..)));
        let Some((root, at)) = chain.root.as_ref().filter(|_| !is_result) else {
            if let (Some(method), false) = (method, is_used) {
                self.changes_a_copy(method, position);
            }
            return;
        };
        let is_cluster = root == "cluster" || self.kind_of_variable(root) == Some(Kind::Cluster);
        let is_built_in = |field: &Name| {
            let has_it = |owner| fields_of(owner).is_some_and(|fields| fields.contains(&field.as_str()));
            (has_it("cluster") || has_it("job")) && (is_cluster || !self.facts.keys.contains(field))
        };
        let field =
            path.iter().find_map(|link| if let Link::Field(field) = link { Some(field) } else { None });
        let Some(field) = field.filter(|field| is_built_in(field)) else { return self.change(root, *at) };
        let (what, then) = match method {
            Some(method) => (format!("calling {method}"), format!("call copy.{method}(...)")),
            None => ("assigning".to_owned(), "change that".to_owned()),
        };
        let message = format!(
            "{what} doesn't change {field}, because each use of that field makes a new copy; \
             write let copy = {root}.{field} first, and then {then}"
        );
        if is_used { self.warn(position, &message) } else { self.error(position, &message) }
    }

    /// Splits an expression such as `a.b[c].d()` into steps, and visits its subexpressions.
    fn links(&mut self, mut node: &mut Expr) -> Chain {
        let mut chain = Chain::default();
        if let Expr::Dot(parts, flags, _) | Expr::Index(parts, flags, _) = node {
            if let Expr::Variable(variable, _, position) = &parts.lhs {
                chain.root = Some((variable.1.clone(), *position));
                self.facts.optional.extend(flags.contains(ASTFlags::NEGATED).then(|| variable.1.clone()));
            } else {
                self.expression(&mut parts.lhs, true);
            }
        }
        // The tree leans to the right: each link is the left side of the next node, or else the last right side.
        loop {
            let is_dot = matches!(node, Expr::Dot(..));
            let (Expr::Dot(parts, flags, _) | Expr::Index(parts, flags, _)) = node else { return chain };
            chain.is_optional |= flags.contains(ASTFlags::NEGATED);
            let may_continue = is_dot || !flags.contains(ASTFlags::BREAK);
            node = &mut parts.rhs;
            match node {
                Expr::Dot(next, ..) | Expr::Index(next, ..) if may_continue => {
                    chain.links.push(self.link(&mut next.lhs));
                }
                _ => {
                    chain.links.push(self.link(node));
                    return chain;
                }
            }
        }
    }

    fn link(&mut self, link: &mut Expr) -> Link {
        match link {
            Expr::Property(property, _) => Link::Field(property.2.clone()),
            Expr::MethodCall(call, position) => {
                let name = self.is_in_library(call, true, *position).then(|| call.name.clone());
                self.arguments(&call.name, &mut call.args);
                Link::Method(name, *position)
            }
            _ => {
                self.expression(link, true);
                Link::Index
            }
        }
    }
}
