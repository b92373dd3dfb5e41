//! Reads a value with the unit that a dashboard prints in each cell, such as `1.2K req/s`.

use switchyard_text::sheet::heading::is_among;
use switchyard_text::sheet::number;

/// Grafana's abbreviations, and the SI prefixes.
const MULTIPLIERS: [(&str, f64); 9] = [
    ("Mil", 1e6),
    ("Bil", 1e9),
    ("Tri", 1e12),
    ("k", 1e3),
    ("K", 1e3),
    ("M", 1e6),
    ("G", 1e9),
    ("B", 1e9),
    ("", 1.0),
];
const COUNTED: &str = "req reqs request requests r c count counts op ops call calls query queries hit hits event events \
                       tok token tokens replica replicas pod pods";

/// A number, and the period that it is a rate for if the cell names one.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Amount {
    pub(super) value: f64,
    pub(super) per: Option<&'static str>,
}

/// Whether a cell says that there is no sample.
pub(super) fn is_gap(cell: &str) -> bool {
    cell.is_empty() || number::is_missing(cell) || cell.eq_ignore_ascii_case("no data") || cell == "undefined"
}

/// The number at the start of a cell, and the rest.
fn split(cell: &str) -> (&str, &str) {
    let is_unit = |letter: char| letter.is_alphabetic() || letter == '/';
    let (digits, unit) =
        cell.split_at(cell.find(is_unit).filter(|_| number::any(cell).is_none()).unwrap_or(cell.len()));
    (digits.trim_end(), unit)
}

/// Whether it is a number with any unit at all.
pub(super) fn is_quantity(cell: &str) -> bool {
    let (digits, unit) = split(cell.trim_end_matches('%'));
    number::any(digits).is_some() && !unit.contains(|letter: char| letter.is_ascii_digit())
}

/// Parses a cell, or returns `None` if it isn't a count or a rate. `has_decimal_comma` decides what `1,200` means.
pub(super) fn parse(cell: &str, has_decimal_comma: bool) -> Option<Amount> {
    let (digits, unit) = split(cell);
    let [point, comma] = number::readings(digits);
    let number = if has_decimal_comma { comma.or(point) } else { point.or(comma) }?;
    MULTIPLIERS.iter().find_map(|(prefix, factor)| {
        // A lone B is more likely to mean bytes than billions.
        let rest = unit.strip_prefix(prefix).filter(|_| unit != "B")?;
        Some(Amount { value: number * factor, per: period(rest.trim_start())? })
    })
}

/// The period of `req/s` or `rpm`, nothing for a plain count, and `None` for any other unit.
fn period(unit: &str) -> Option<Option<&'static str>> {
    let (noun, per) = unit.split_once('/').or_else(|| unit.split_once(" per ")).unwrap_or((unit, ""));
    let (noun, per) = (noun.trim(), per.trim());
    match per {
        "" if is_among(noun, "rps qps tps cps reqps") => Some(Some("second")),
        "" if is_among(noun, "rpm qpm tpm cpm opm") => Some(Some("minute")),
        _ if !noun.is_empty() && !is_among(noun, COUNTED) => None,
        "" => Some(None),
        _ if is_among(per, "s sec second") => Some(Some("second")),
        _ if is_among(per, "m min minute") => Some(Some("minute")),
        _ if is_among(per, "h hr hour") => Some(Some("hour")),
        _ => None,
    }
}
