//! Bits of HTML.

use switchyard_engine::verdict::Verdict;
use switchyard_format::html::escaped;
use switchyard_scheduler::metrics::Paired;

/// An element without attributes.
pub(crate) struct Tag(pub(crate) &'static str);

impl Tag {
    /// Wraps the escaped text in this element.
    pub(crate) fn with(&self, text: &str) -> String {
        format!("<{0}>{1}</{0}>", self.0, escaped(text))
    }
}

/// An entry of a definition list.
pub(crate) fn term(name: &str, text: &str) -> String {
    Tag("dt").with(name) + &Tag("dd").with(text)
}

/// A forest plot: differences and their confidence intervals on a shared scale that includes 0.
pub(crate) struct Forest {
    low: f64,
    high: f64,
}

const FOREST: f64 = 200.0;
/// Room for a dot at either end.
const MARGIN: f64 = 6.0;

impl Forest {
    /// Creates a scale that covers all of `values`.
    pub(crate) fn new(values: impl Iterator<Item = f64>) -> Forest {
        let (low, high) =
            values.fold((0.0f64, 0.0f64), |(low, high), value| (low.min(value), high.max(value)));
        Forest { low, high }
    }

    fn x(&self, value: f64) -> f64 {
        MARGIN + (value - self.low) / (self.high - self.low) * (FOREST - 2.0 * MARGIN)
    }

    /// Draws one difference as SVG, with a line at 0.
    pub(crate) fn row(&self, paired: &Paired, verdict: Option<Verdict>) -> String {
        if self.high <= self.low {
            return String::new();
        }
        let color = match verdict {
            Some(Verdict::Better) => "var(--good)",
            Some(Verdict::Worse) => "var(--bad)",
            _ => "var(--muted)",
        };
        let whisker = paired.interval.map(|interval| {
            let (from, to) = (self.x(interval.low), self.x(interval.high));
            format!("<path d=\"M{from:.1} 10H{to:.1}M{from:.1} 6v8M{to:.1} 6v8\" stroke=\"{color}\" stroke-width=\"2\"/>")
        });
        format!(
            "<svg class=\"forest\" viewBox=\"0 0 {FOREST} 20\" aria-hidden=\"true\"><path d=\"M{0:.1} 0v20\" stroke=\"var(--muted)\"/>\
             {1}<circle cx=\"{2:.1}\" cy=\"10\" r=\"4\" fill=\"{color}\"/></svg>",
            self.x(0.0),
            whisker.unwrap_or_default(),
            self.x(paired.difference.mean)
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_escaped() {
        assert_eq!(Tag("td").with("<script>\"&"), "<td>&lt;script&gt;&quot;&amp;</td>");
    }
}
