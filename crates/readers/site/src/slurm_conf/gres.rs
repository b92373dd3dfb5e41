//! Generic resources of a node: `gpu:a100:4(S:0-1),nvme:1`.

use std::sync::Arc;

use switchyard_model::NamedResources;

use crate::parse::items;

/// The GPUs of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Gres {
    pub(super) gpus: u32,
    /// Whether GPUs are named without their number; they count as 1 then.
    pub(super) uncounted: bool,
    /// The GPU model, if exactly one is named.
    pub(super) model: Option<Arc<str>>,
    /// The `gpu:MODEL` counts of a node with several models or MIG profiles.
    pub(super) by_model: NamedResources,
    /// The other generic resources.
    pub(super) others: Vec<String>,
}

/// Parses a `Gres` value. Returns `None` if a count is invalid.
pub(super) fn gres(text: &str) -> Option<Gres> {
    let mut gres = Gres::default();
    let mut models: Vec<(&str, u32)> = Vec::new();
    for item in items(text).into_iter().map(str::trim).filter(|item| !item.is_empty()) {
        let plain = item.split('(').next().unwrap_or(item);
        let mut parts = plain.split(':');
        let kind = parts.next().unwrap_or_default();
        let parts: Vec<&str> = parts.filter(|part| *part != "no_consume").collect();
        if !kind.eq_ignore_ascii_case("gpu") {
            gres.others.push(kind.to_owned());
            continue;
        }
        let (model, count) = match parts.as_slice() {
            [] => (None, None),
            [one] if is_number(one) => (None, Some(one.parse().ok()?)),
            [one] => (Some(*one), None),
            [model, count] => (Some(*model), Some(count.parse().ok()?)),
            _ => return None,
        };
        gres.uncounted |= count.is_none();
        gres.gpus = gres.gpus.checked_add(count.unwrap_or(1))?;
        models.extend(model.map(|model| (model, count.unwrap_or(1))));
    }
    (gres.model, gres.by_model) = describe(&models);
    Some(gres)
}

/// Whether this is meant as a number: `8`, `-3`, or `8k`, as Slurm takes it. `2080ti` and `1g.5gb` are models.
fn is_number(text: &str) -> bool {
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    let digits = digits.strip_suffix(['k', 'K', 'm', 'M', 'g', 'G', 't', 'T', 'p', 'P']).unwrap_or(digits);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// The one model of these GPUs, or else the count of each.
pub(super) fn describe(models: &[(&str, u32)]) -> (Option<Arc<str>>, NamedResources) {
    if models.array_windows().all(|[one, next]| one.0 == next.0) {
        return (models.first().map(|&(model, _)| model.into()), NamedResources::new());
    }
    let named =
        |&(model, count): &(&str, u32)| (format!("{}{model}", NamedResources::GPU_PREFIX), count.into());
    (None, models.iter().map(named).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gpus_are_counted_and_their_model_kept() {
        let read = |text| gres(text).map(|gres| (gres.gpus, gres.model, !gres.by_model.is_empty()));
        assert_eq!(read("gpu:a100:4(S:0-1)"), Some((4, Some("a100".into()), false)));
        assert_eq!(read("gpu:8"), Some((8, None, false)));
        assert_eq!(read("gpu"), Some((1, None, false)));
        assert_eq!(read("gpu:tesla"), Some((1, Some("tesla".into()), false)));
        assert_eq!(read("gpu:a100:2(IDX:0,1),gpu:h100:2"), Some((4, None, true)));
        assert_eq!(read("gpu:2080ti"), Some((1, Some("2080ti".into()), false)));
        assert_eq!(read("gpu:1g.5gb"), Some((1, Some("1g.5gb".into()), false)));
        for bad in ["gpu:99999999999", "gpu:-3", "gpu:8k", "gpu:a100:99999999999"] {
            assert_eq!(read(bad), None, "{bad}");
        }
        assert_eq!(read("gpu:a100:x"), None);
        assert_eq!(read("gpu:a:b:c"), None);
        assert_eq!(gres("nvme:2,gpu:1").map(|gres| gres.others), Some(vec!["nvme".to_owned()]));
    }
}
