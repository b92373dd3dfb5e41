//! Makes a report safe to forward: it has pseudonyms for the names in the user's files, and no directories.

use switchyard_engine::anonymizer::Anonymizer;
use switchyard_engine::comparison::Comparison;
use switchyard_engine::trial::Trial;
use switchyard_format::html::escaped;
use switchyard_inputs::input_file::with_base_names;

/// Where a report comes from.
#[derive(Clone, Debug, Default)]
pub struct Source {
    /// The command or the call that reproduces it, without directories. The names in it were typed, and stay.
    pub command: String,
    /// The paths of its files.
    pub paths: Vec<String>,
}

/// Renders a copy of the comparison that has pseudonyms.
pub(super) fn anonymized<T>(
    comparison: &Comparison<'_>,
    anonymizer: &Anonymizer,
    render: impl FnOnce(&Comparison<'_>) -> T,
) -> T {
    let of_policy = |trials: &Vec<Trial>| trials.iter().map(|trial| anonymizer.trial(trial)).collect();
    let trials: Vec<Vec<Trial>> = comparison.trials.iter().map(of_policy).collect();
    let (design, check) =
        (anonymizer.design(comparison.design), comparison.recorded.map(|check| anonymizer.check(check)));
    render(&Comparison { recorded: check.as_ref(), ..Comparison::new(&design, &trials) })
}

/// `html` must be escaped as [`escaped`] does it.
pub(super) fn without_directories(html: &str, source: &Source) -> String {
    let paths: Vec<String> = source.paths.iter().map(|path| escaped(path).to_string()).collect();
    let between_tags = |piece: &str| {
        let (text, tag) = piece.split_at(piece.find('<').unwrap_or(piece.len()));
        with_base_names(text, &paths) + tag
    };
    html.split_inclusive('>').map(between_tags).collect()
}
