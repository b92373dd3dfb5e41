//! Follows a script's variables, to find what closures capture and which changes have no effect.

use rhai::Position;

use super::super::{advice, constants};
use super::{MISTAKES, Name, Walk};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// A `const` outside the functions.
    Constant,
    /// A `let` outside the functions.
    Global,
    /// The parameter of `schedule`.
    Cluster,
    /// A loop item, or a parameter of any function but `schedule`. Changes to it don't affect the original.
    Copy,
    Local,
}

pub(super) struct Variable {
    pub(super) name: Name,
    pub(super) kind: Kind,
    /// The logical time of the variable's declaration, which also serves as its ID.
    pub(super) declared: usize,
    last_read: usize,
    /// The last change, if nothing has read the variable since.
    unread_change: Option<Position>,
    /// The variables captured by the closures that this variable holds.
    holds: Vec<usize>,
    /// The first variable in `holds` that has changed since it was captured, and where it changed.
    outdated: Option<(Name, Position)>,
}

pub(super) struct Closure {
    /// The number of variables that were declared outside the closure.
    pub(super) outer: usize,
    /// The indexes of the outer variables that the closure uses.
    pub(super) captured: Vec<usize>,
}

impl Walk<'_> {
    pub(super) const fn tick(&mut self) -> usize {
        self.clock += 1;
        self.clock
    }

    pub(super) fn declare(&mut self, name: &Name, kind: Kind) {
        let (name, declared, holds) = (name.clone(), self.tick(), std::mem::take(&mut self.escaping));
        self.variables.push(Variable {
            name,
            kind,
            declared,
            last_read: 0,
            unread_change: None,
            holds,
            outdated: None,
        });
    }

    /// Ends a scope, before which there were `outer` variables.
    pub(super) fn leave(&mut self, outer: usize) {
        for Variable { name, kind, unread_change, .. } in self.variables.split_off(outer) {
            if let (Kind::Copy, Some(position)) = (kind, unread_change) {
                let message = format!(
                    "changing {name} has no effect, because parameters and the items of a loop are copies; \
                     return the new value, or assign it to the original"
                );
                self.warn(position, &message);
            }
        }
    }

    /// Finishes a loop that began at logical time `start`. Variables that it reads count as read again, since the next
    /// iteration sees any changes.
    pub(super) fn repeat(&mut self, start: usize) {
        for index in 0..self.variables.len() {
            if self.variables[index].last_read > start {
                self.see(index);
            }
        }
    }

    pub(super) fn kind_of_variable(&self, name: &str) -> Option<Kind> {
        self.find(name).map(|index| self.variables[index].kind)
    }

    fn find(&self, name: &str) -> Option<usize> {
        let qualified = name.strip_prefix(constants::PREFIX).filter(|_| self.has_qualifiers);
        self.variables.iter().rposition(|variable| match qualified {
            Some(name) => variable.name == name && variable.kind == Kind::Constant,
            None => variable.name == name,
        })
    }

    /// Resolves a variable and captures it in any enclosing closures. Returns its index, and whether the current scope
    /// sees only a copy.
    fn resolve(&mut self, name: &Name, position: Position) -> Option<(usize, bool)> {
        let Some(index) = self.find(name) else {
            self.unknown_variable(name, position);
            return None;
        };
        let variable = &self.variables[index];
        let is_outside = self.closures.last().is_some_and(|closure| index < closure.outer);
        if variable.kind == Kind::Constant && (is_outside || self.is_in_helper || variable.name != *name) {
            self.facts.shared.insert(variable.name.clone());
            return Some((index, true));
        }
        if variable.kind == Kind::Global && self.is_in_helper && !self.facts.lends_scope {
            self.warn(
                position,
                &format!("a helper function can't see {name}; declare it with const, or pass it in"),
            );
            return None;
        }
        for closure in self.closures.iter_mut().filter(|closure| index < closure.outer) {
            if !closure.captured.contains(&index) {
                closure.captured.push(index);
            }
        }
        Some((index, is_outside))
    }

    fn unknown_variable(&mut self, name: &Name, position: Position) {
        if self.functions.iter().any(|function| function.name == *name) {
            self.facts.mentioned.insert(name.clone());
        } else if !self.facts.lends_scope && self.warnings.len() < MISTAKES {
            let mut known = self.variables.iter().map(|variable| variable.name.as_str());
            let advice = match advice::closest(name.trim_start_matches(constants::PREFIX), &mut known) {
                _ if name.starts_with(constants::PREFIX) => {
                    "declare it with const, outside the functions".to_owned()
                }
                _ if advice::exists(name, 0) => format!("it is a function, so write {name}()"),
                None if advice::exists(name, 1) => format!("to pass the function, write |x| {name}(x)"),
                Some(other) => format!("did you mean {other}?"),
                None => "a function only sees its parameters, its own variables and the script's constants"
                    .to_owned(),
            };
            let name = name.replace(constants::PREFIX, constants::QUALIFIER);
            self.warn(position, &format!("unknown variable \"{name}\"; {advice}"));
        }
    }

    pub(super) fn read(&mut self, name: &Name, position: Position) {
        if let Some((index, _)) = self.resolve(name, position) {
            self.variables[index].last_read = self.tick();
            self.see(index);
        }
    }

    fn see(&mut self, index: usize) {
        self.variables[index].unread_change = None;
        if let Some((name, position)) = self.variables[index].outdated.take() {
            let message = format!(
                "the closure in {} has a copy of {name}, so it wouldn't see this change; pass {name} as a parameter, \
                 or define the closure where it is used",
                self.variables[index].name
            );
            self.error(position, &message);
        }
    }

    /// Notes that a variable, or a part of it, changes.
    pub(super) fn change(&mut self, name: &Name, position: Position) {
        let Some((index, is_copy)) = self.resolve(name, position) else { return };
        let variable = &mut self.variables[index];
        variable.unread_change = Some(position);
        variable.holds.append(&mut self.escaping);
        let (name, kind, declared) = (variable.name.clone(), variable.kind, variable.declared);
        for holder in self.variables.iter_mut().filter(|holder| holder.holds.contains(&declared)) {
            holder.outdated.get_or_insert_with(|| (name.clone(), position));
        }
        if is_copy && kind == Kind::Constant {
            self.error(position, &format!("the constant {name} can't be changed; copy it with let first"));
        } else if is_copy {
            let message =
                format!("a closure can't change {name}, because it has a copy; use a for loop or reduce");
            self.error(position, &message);
        } else if self.is_in_function && matches!(kind, Kind::Constant | Kind::Global) {
            self.warn(position, &format!("a script keeps no state, so {name} starts over in each call"));
        }
    }
}
