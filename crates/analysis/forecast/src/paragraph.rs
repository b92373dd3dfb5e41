//! Text that keeps its statements apart, so that a view can show the first few without searching for periods.

/// Statements in order of importance. Each is a sentence, or a few that belong together.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Paragraph(Vec<String>);

impl Paragraph {
    pub(crate) fn new(first: impl Into<String>) -> Self {
        Paragraph(vec![first.into()])
    }

    /// Appends the statements that aren't empty.
    pub(crate) fn and(mut self, more: impl IntoIterator<Item = String>) -> Self {
        self.0.extend(more.into_iter().filter(|statement| !statement.is_empty()));
        self
    }

    /// Appends a statement, unless it would repeat earlier text word for word.
    pub(crate) fn and_once(self, statement: String) -> Self {
        if self.text().contains(&statement) { self } else { self.and([statement]) }
    }

    /// The first two statements. A missing one is empty.
    pub(crate) fn summary(&self) -> [String; 2] {
        [0, 1].map(|index| self.0.get(index).cloned().unwrap_or_default())
    }

    pub(crate) fn text(&self) -> String {
        self.0.join(" ")
    }
}
