//! Suggestions for error messages when a script calls an unknown function.

use std::any::TypeId;
use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock};

use rhai::Engine;

use super::{LIBRARY, table};

/// Function names from standard Rhai and other languages, each with advice on what to use in a scheduler script.
const ALTERNATIVES: &[(&str, &str)] = &[
    ("for_each forEach each iter into_iter", "use a loop, as in for job in jobs { ... }"),
    ("enumerate", "use a loop, as in for (job, index) in jobs { ... }"),
    ("entries items", "use a loop, as in for key in map.keys() { ... }"),
    ("sum mean average", "add with reduce, as in jobs.reduce(|sum, job| sum + job.gpus, 0)"),
    (
        "min max min_by max_by min_by_key max_by_key",
        "compare two numbers at a time, or take item 0 or -1 of order() or order_by_key(|job| job.gpus)",
    ),
    ("sorted to_sorted", "use order or order_by_key, which return a sorted copy"),
    ("first last", "use an index, as in jobs[0] or jobs[-1]"),
    ("length size count bytes", "use len"),
    ("resume restart run launch", "use cluster.start(job), also for a job that was stopped"),
    ("pause evict kill stop", "use cluster.suspend(job) or cluster.preempt(job)"),
    ("any", "use some"),
    ("every", "use all"),
    ("fold", "use reduce"),
    ("position find_index", "use index_of"),
    ("includes has has_key contains_key", "use contains"),
    ("slice take skip", "use extract, as in jobs.extract(0, 3)"),
    ("extend concat", "use append or +"),
    ("append", "use push for one item, or += for a string"),
    ("insert", "for a map, write map[key] = value"),
    ("get unwrap_or get_or", "for a default, write map[key] ?? default"),
    ("clone copy collect to_array", "leave it out, because assigning a value copies it"),
    ("join to_json format str", "use to_string, which works on any value"),
    ("print debug println puts", "use print with one value, such as a string or an array"),
    ("crop substring substr", "use sub_string"),
    ("split_rev", "use split and reverse"),
    ("float", "use to_float"),
    ("clamp", "use min(max(x, low), high)"),
    ("exit", "use return"),
    ("assert", "use if and throw"),
    ("tag set_tag", "keep the value in a map"),
    ("blob to_blob", "use an array"),
    ("parse_json", "write a map, as in #{ vision: 2 }"),
    ("timestamp elapsed now time sleep", "a script has no clock, but a job has pending_minutes"),
    (
        "rand random rand_float shuffle",
        "a script has no random numbers, but job.id * 7919 % 1000 looks random",
    ),
    (
        "sin cos tan asin acos atan sinh cosh tanh asinh acosh atanh hypot to_radians to_degrees",
        "scripts have sqrt, pow, exp and ln, but no trigonometry",
    ),
];

/// The name and the types of each registered function.
static SIGNATURES: LazyLock<BTreeSet<(String, Vec<&str>)>> = LazyLock::new(|| {
    let mut engine = Engine::new_raw();
    engine.register_global_module(Arc::clone(&LIBRARY));
    let signature = |function: rhai::FuncInfo<'_>| {
        let name_of =
            |id| table::types().iter().find(|(_, other)| other == id).map_or("value", |(name, _)| *name);
        let types = function.metadata.param_types.iter().map(name_of).collect();
        // Rhai's packages also have functions on `f32`, which no script can call.
        let is_callable = !function.metadata.param_types.contains(&TypeId::of::<f32>());
        is_callable.then(|| (function.metadata.name.to_string(), types))
    };
    let mut signatures = BTreeSet::new();
    signatures.extend(engine.collect_fn_metadata(None, signature, true));
    signatures
});

/// The functions that Rhai's interpreter handles itself.
const BUILT_IN: [&str; 5] = ["call", "Fn", "type_of", "is_def_var", "is_def_fn"];

fn signatures(name: &str) -> impl Iterator<Item = &'static [&'static str]> {
    let from = SIGNATURES.range((name.to_owned(), Vec::new())..);
    from.take_while(move |(other, _)| other == name).map(|(_, types)| types.as_slice())
}

/// Whether the library has such a function. The receiver of a method counts as an argument.
pub(super) fn exists(name: &str, args: usize) -> bool {
    BUILT_IN.contains(&name) || signatures(name).any(|types| types.len() == args)
}

/// What to write instead of a call that failed. `receiver` is the type of its first argument, and `own` has the script's
/// functions.
pub(super) fn for_function(name: &str, receiver: &str, own: &[&str]) -> String {
    let alternative = ALTERNATIVES.iter().find(|(names, _)| names.split(' ').any(|other| other == name));
    let alternative = alternative.map(|(_, advice)| (*advice).to_owned());
    let mut forms: Vec<_> = signatures(name).collect();
    if forms.iter().any(|types| types.first() == Some(&receiver)) {
        forms.retain(|types| types.first() == Some(&receiver));
    }
    if !forms.is_empty() && (forms.len() <= 4 || alternative.is_none()) {
        let form = |types: &&[&str]| match types {
            ["cluster", "job", "value"] => format!("cluster.{name}(job, nodes)"),
            ["cluster", "value"] => format!("cluster.{name}(minutes)"),
            [owner @ ("cluster" | "array" | "map" | "string"), rest @ ..] => {
                format!("{owner}.{name}({})", rest.join(", "))
            }
            _ => format!("{name}({})", types.join(", ")),
        };
        let forms: Vec<_> = forms.iter().take(3).map(form).collect();
        let more = alternative.map(|advice| format!("; {advice}")).unwrap_or_default();
        return format!("use {}{more}", forms.join(" or "));
    }
    let library = SIGNATURES.iter().map(|(name, _)| name.as_str()).filter(|name| !name.contains("__"));
    let mut known = own.iter().copied().chain(library).chain(BUILT_IN);
    alternative
        .or_else(|| {
            exists(&format!("get${name}"), 1).then(|| format!("it is a field, so write .{name} without ()"))
        })
        .or_else(|| closest(name, &mut known).map(|other| format!("did you mean {other}?")))
        .unwrap_or_else(|| "the manual's page on scheduler scripts lists the functions".to_owned())
}

/// The name that `word` is most likely a misspelling of.
pub(super) fn closest<'a>(word: &str, names: &mut dyn Iterator<Item = &'a str>) -> Option<&'a str> {
    let plain = |name: &str| -> String {
        name.chars().filter(|c| *c != '_').take(40).map(|c| c.to_ascii_lowercase()).collect()
    };
    let word = plain(word);
    let names = names.filter(|name| name.starts_with(char::is_alphabetic) && !name.contains('$'));
    // Among equally distant names, swapped letters are the likeliest cause.
    let foreign_letters = |name: &str| word.chars().filter(|letter| !name.contains(*letter)).count();
    let (distance, _, name) =
        names.map(|name| (strsim::levenshtein(&word, &plain(name)), foreign_letters(name), name)).min()?;
    (distance <= (word.len() / 2).min(2)).then_some(name)
}
