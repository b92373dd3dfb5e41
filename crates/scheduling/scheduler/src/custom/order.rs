//! Attaches a custom scheduler to a policy, and serializes it.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use switchyard_model::InputTable;

use super::{CustomError, CustomScheduler, Hooks, Runner, Script, Textbook};
use crate::{Discipline, Order, PlacementRule, Policy};

/// A custom scheduler, and the order that applies if it has no `priority`.
///
/// The policy's placement rule and discipline use the same scheduler if they are `Custom`. In JSON, this is the text of the
/// script, or `{"text": ..., "order": ...}`. A textbook policy is `{"built_in": "rr+quantum=2s"}`. Other schedulers
/// can't be written to JSON.
#[derive(Clone)]
pub struct CustomOrder {
    code: Code,
    pub(crate) base: Box<Order>,
    /// The table with the jobs' extra columns. It belongs to the jobs, so it is neither stored nor compared.
    pub(super) table: InputTable,
}

#[derive(Clone)]
enum Code {
    Script(Script),
    Textbook(Textbook),
    Native(Arc<dyn CustomScheduler>),
}

impl CustomOrder {
    /// The script, unless the scheduler is written in another language.
    pub const fn script(&self) -> Option<&Script> {
        if let Code::Script(script) = &self.code { Some(script) } else { None }
    }

    pub(crate) const fn textbook(&self) -> Option<Textbook> {
        if let Code::Textbook(textbook) = self.code { Some(textbook) } else { None }
    }

    pub(crate) fn of_textbook(textbook: Textbook) -> CustomOrder {
        CustomOrder { code: Code::Textbook(textbook), base: Box::new(Order::Fifo), table: InputTable::NONE }
    }

    /// Which functions the scheduler has.
    pub fn hooks(&self) -> Hooks {
        match &self.code {
            Code::Script(script) => script.hooks(),
            Code::Textbook(textbook) => textbook.hooks(),
            Code::Native(scheduler) => scheduler.hooks(),
        }
    }

    pub(crate) fn begin_replay(&self) -> Result<(), CustomError> {
        if let Code::Native(scheduler) = &self.code { scheduler.begin_replay() } else { Ok(()) }
    }

    pub(crate) fn runner(&self) -> Runner {
        let scheduler: Arc<dyn CustomScheduler> = match &self.code {
            Code::Script(script) => Arc::new(script.clone()),
            Code::Textbook(textbook) => Arc::new(*textbook),
            Code::Native(scheduler) => Arc::clone(scheduler),
        };
        Runner::new(scheduler, self.table.clone(), self.textbook().is_some())
    }
}

impl Order {
    /// The custom scheduler, if there is one.
    pub const fn custom(&self) -> Option<&CustomOrder> {
        if let Order::Custom(custom) = self { Some(custom) } else { None }
    }

    /// The underlying built-in queue order: a custom scheduler's fallback order, or else `self`.
    pub(crate) const fn built_in(&self) -> &Order {
        if let Order::Custom(custom) = self { &custom.base } else { self }
    }

    pub(crate) const fn built_in_mut(&mut self) -> &mut Order {
        match self {
            Order::Custom(custom) => &mut custom.base,
            order => order,
        }
    }
}

impl Policy {
    /// The same policy with a script in place of the parts that the script has functions for. Its name ends in the script's
    /// [fingerprint](Script::fingerprint).
    #[must_use]
    pub fn with_script(self, script: Script) -> Policy {
        let name = format!("{}+script={}", self.name, script.fingerprint());
        self.with_code(name, Code::Script(script))
    }

    /// The same policy with a custom scheduler in place of the parts that it has [functions for](CustomScheduler::hooks).
    #[must_use]
    pub fn with_custom(self, scheduler: Arc<dyn CustomScheduler>) -> Policy {
        let name = format!("{}+custom", self.name);
        self.with_code(name, Code::Native(scheduler))
    }

    /// The same policy, whose custom scheduler finds the [extra columns](super::JobView::columns) of jobs in this table.
    #[must_use]
    pub fn with_input_table(mut self, table: InputTable) -> Policy {
        if let Order::Custom(custom) = &mut self.order {
            custom.table = table;
        }
        self
    }

    /// The policy's script, if it has one.
    pub fn script(&self) -> Option<&Script> {
        self.order.custom()?.script()
    }

    /// Which textbook policy it is, if any.
    pub fn textbook(&self) -> Option<Textbook> {
        self.order.custom()?.textbook()
    }

    /// Whether the policy may read the extra columns of a job table, which the reader then has to keep.
    pub fn reads_columns(&self) -> bool {
        self.script().is_some() || matches!(self.textbook(), Some(Textbook::Priority { .. }))
    }

    pub(crate) fn replace_textbook(&mut self, textbook: Textbook) {
        if let Order::Custom(custom) = &mut self.order {
            custom.code = Code::Textbook(textbook);
        }
        *self = self.clone().following_hooks();
    }

    /// Which parts of the policy a custom scheduler replaces.
    pub fn hooks(&self) -> Hooks {
        self.order.custom().map_or(Hooks::NONE, CustomOrder::hooks)
    }

    fn with_code(self, name: String, code: Code) -> Policy {
        let order = Order::Custom(CustomOrder {
            code,
            base: Box::new(self.order.built_in().clone()),
            table: InputTable::NONE,
        });
        Policy { name: name.into(), order, ..self }.following_hooks()
    }

    /// Sets the placement rule and discipline to `Custom` exactly when the custom scheduler defines `node_score` and
    /// `schedule`, respectively, so that policy files don't have to.
    ///
    /// Kubernetes policies are left alone, for [`check`](Self::check) to reject.
    #[must_use]
    pub fn following_hooks(mut self) -> Policy {
        if self.discipline.binds_pods() {
            return self;
        }
        let hooks = self.hooks();
        if let Order::Custom(custom) = &mut self.order
            && hooks.priority
        {
            *custom.base = Order::Fifo;
        }
        self.placement = match self.placement {
            _ if hooks.node_score => PlacementRule::Custom,
            PlacementRule::Custom => PlacementRule::FirstFit,
            rule => rule,
        };
        self.discipline = match self.discipline {
            _ if hooks.schedule => Discipline::Custom,
            Discipline::Custom => Discipline::Strict,
            discipline => discipline,
        };
        self
    }
}

impl PartialEq for CustomOrder {
    fn eq(&self, other: &CustomOrder) -> bool {
        self.base == other.base
            && match (&self.code, &other.code) {
                (Code::Script(own), Code::Script(other)) => own == other,
                (Code::Textbook(own), Code::Textbook(other)) => own == other,
                (Code::Native(own), Code::Native(other)) => Arc::ptr_eq(own, other),
                _ => false,
            }
    }
}

impl Eq for CustomOrder {}

impl fmt::Debug for CustomOrder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(textbook) = self.textbook() {
            return write!(f, "{textbook}");
        }
        f.debug_struct("CustomOrder").field("script", &self.script()).field("base", &self.base).finish()
    }
}

#[derive(Serialize, Deserialize)]
#[serde(untagged, expecting = "the text of a script, or an object with \"text\" and \"order\"")]
enum Stored {
    Text(String),
    WithOrder { text: String, order: Box<Order> },
    Textbook { built_in: String },
}

#[cfg(feature = "schemars")]
impl CustomOrder {
    /// The JSON schema of its stored form.
    pub(crate) fn schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
        schemars::json_schema!({"anyOf": [
            {"type": "string", "examples": ["fn priority(job) { job.gpus }"]},
            {"type": "object", "examples": [
                {"text": "fn node_score(job, node) { node.idle_gpus }", "order": "shortest"},
                {"built_in": "rr+quantum=2s"},
            ]},
        ]})
    }
}

impl Serialize for CustomOrder {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if let Some(textbook) = self.textbook() {
            return Stored::Textbook { built_in: textbook.to_string() }.serialize(serializer);
        }
        let unstorable =
            || serde::ser::Error::custom("only a custom scheduler that is a script can be stored");
        let text = self.script().ok_or_else(unstorable)?.text().to_owned();
        match *self.base {
            Order::Fifo => Stored::Text(text),
            _ => Stored::WithOrder { text, order: self.base.clone() },
        }
        .serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for CustomOrder {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<CustomOrder, D::Error> {
        let (text, base) = match Stored::deserialize(deserializer)? {
            Stored::Text(text) => (text, Order::Fifo),
            Stored::WithOrder { text, order } => (text, order.built_in().clone()),
            Stored::Textbook { built_in } => {
                let problem =
                    "built_in must be srtf, rr or priority with its parameters, such as rr+quantum=2s";
                return Textbook::parse(&built_in)
                    .map(CustomOrder::of_textbook)
                    .ok_or_else(|| serde::de::Error::custom(problem));
            }
        };
        let script =
            Script::compile(&text).map_err(|error| serde::de::Error::custom(format!("script, {error}")))?;
        Ok(CustomOrder { code: Code::Script(script), base: Box::new(base), table: InputTable::NONE })
    }
}
