//! Buttons and links. Each carries its intents as JSON, which the browser sends back when it is clicked.

use switchyard_controls::intent::{
    ClusterBuilderIntent, CompareIntent, ExportIntent, FullPage, ImportIntent, Intent, LabIntent,
};
use switchyard_controls::keymap::{Key, key_of};

use super::Element;
use crate::widgets::tooltip;

/// Whether the app answers an intent by writing to the clipboard.
pub(crate) const fn copies(intent: &Intent) -> bool {
    matches!(
        intent,
        Intent::Export(ExportIntent::CopyCommand)
            | Intent::ClusterBuilder(ClusterBuilderIntent::CopyCommand)
            | Intent::Compare(CompareIntent::CopyCommand)
    )
}

impl Element {
    pub(crate) fn sends(self, intent: &Intent) -> Self {
        self.sends_all(std::slice::from_ref(intent))
    }

    /// Makes a click send all of these intents. The control's keyboard shortcut is that of the last intent.
    pub(crate) fn sends_all(self, intents: &[Intent]) -> Self {
        // Safari only opens a picker or a tab, or writes to the clipboard, within the click itself.
        let opens = match intents.last() {
            Some(Intent::OpenFilePicker) => Some("files"),
            Some(Intent::Import(ImportIntent::PickFolder)) => Some("folder"),
            Some(Intent::OpenManual) => Some("manual"),
            _ => None,
        };
        let key = intents.last().and_then(key_of).map(Key::aria_name);
        let intents = &intents[..intents.len() - usize::from(opens.is_some())];
        let json = serde_json::to_string(intents).unwrap_or_default();
        debug_assert_eq!(serde_json::from_str::<Vec<Intent>>(&json).ok().as_deref(), Some(intents));
        self.set("data-intents", json)
            .set_some("aria-keyshortcuts", key)
            .set_some("data-opens-in-click", opens)
            .set_some("data-will-copy", intents.iter().any(copies).then_some(""))
    }

    /// Like `sends`, with a tooltip that also names the keyboard shortcut.
    pub(crate) fn sends_explained(self, intent: &Intent, about: &str) -> Self {
        self.sends(intent).set_some("title", (!about.is_empty()).then(|| tooltip(about, intent)))
    }

    /// Accepts both clicks of a double-click, here or on the controls within. Other controls ignore the second one.
    pub(crate) fn repeats(self) -> Self {
        self.set("data-repeats", "")
    }

    /// A link within the app. A plain click sends the intent, and the address serves to open a new tab.
    pub(crate) fn link(self, fragment: &str, intent: &Intent) -> Self {
        self.sends(intent).set("href", format!("#{fragment}"))
    }

    pub(crate) fn page_link(self, page: FullPage) -> Self {
        self.link(page.link(), &Intent::ShowPage(Some(page)))
    }

    pub(crate) fn lab_link(self, name: &str) -> Self {
        let name = switchyard_lessons::lab::latest_edition(name);
        self.link(&format!("v=2&lab={name}"), &Intent::Lab(LabIntent::Open(name)))
    }

    /// A link that the browser opens in a new tab.
    pub(crate) fn external_link(self, url: &str) -> Self {
        self.set("href", url).set("target", "_blank").set("rel", "noreferrer")
    }
}
