//! Namespaces: which objects `-n` and `-A` select, and how they are listed. An object's full name is `namespace/name`.

use super::super::options::Options;
use super::table;

const DEFAULT: &str = "default";

/// Splits `namespace/name`. The simulation's own objects have no namespace in their names.
pub(super) fn namespace_and_name(name: &str) -> (&str, &str) {
    name.split_once('/').unwrap_or((DEFAULT, name))
}

/// The namespaces that a command is about.
#[derive(Clone, Copy)]
pub(super) enum Scope<'a> {
    /// With neither option, everything is listed by its full name, so that a dump doesn't look empty.
    Unset,
    One(&'a str),
    All,
    /// For a resource that has no namespaces.
    Cluster,
}

impl<'a> Scope<'a> {
    /// The scope that the options select. As in the real `kubectl`, `-A` overrides `-n`.
    pub(super) fn of(options: &Options<'a>) -> Self {
        match options.value("-n") {
            _ if options.has("-A") => Scope::All,
            None | Some("") => Scope::Unset,
            Some(namespace) => Scope::One(namespace),
        }
    }

    /// Where a name without a namespace is looked up.
    const fn namespace(self) -> &'a str {
        if let Scope::One(namespace) = self { namespace } else { DEFAULT }
    }

    pub(super) fn contains(self, full: &str) -> bool {
        !matches!(self, Scope::One(namespace) if namespace != namespace_and_name(full).0)
    }

    /// Whether a name that was typed means this object.
    pub(super) fn finds(self, name: &str, full: &str) -> bool {
        self.contains(full) && full == name || namespace_and_name(full) == (self.namespace(), name)
    }

    /// An object's name in a table.
    pub(super) fn shown(self, full: &str) -> &str {
        if matches!(self, Scope::One(_) | Scope::All) { namespace_and_name(full).1 } else { full }
    }

    /// An object's row in [`Scope::table`].
    pub(super) fn row(self, full: &str, mut cells: Vec<String>) -> Vec<String> {
        if matches!(self, Scope::All) {
            cells.insert(0, namespace_and_name(full).0.to_owned());
        }
        cells
    }

    pub(super) fn table(self, heads: &str, rows: &[Vec<String>]) -> String {
        match (self, rows) {
            (Scope::All | Scope::Cluster, []) => "No resources found\n".to_owned(),
            (_, []) => format!("No resources found in {} namespace.\n", self.namespace()),
            (Scope::All, _) => table(&format!("NAMESPACE,{heads}"), rows),
            _ => table(heads, rows),
        }
    }
}
