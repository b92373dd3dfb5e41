//! Converts an accessibility tree node to an ARIA role, a name and HTML attributes.

use egui::Rect;
use egui::accesskit::{Action, Node, Role, Toggled};

use super::WILL_COPY;
use super::table::Cell;

/// An element of the page as a screen reader gets it.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    /// The AccessKit id: the same from frame to frame.
    pub id: u64,
    /// An ARIA role, or `text` for a label.
    pub role: &'static str,
    pub name: String,
    /// The bounds, in logical pixels.
    pub rect: Rect,
    /// States and values, as HTML attributes.
    pub attributes: Vec<(&'static str, String)>,
    pub children: Vec<Item>,
    pub(super) cell: Option<Cell>,
}

impl Item {
    pub fn new(id: u64, role: &'static str, name: &str, rect: Rect) -> Self {
        Item {
            id,
            role,
            name: name.to_owned(),
            rect,
            attributes: Vec::new(),
            children: Vec::new(),
            cell: None,
        }
    }

    /// Returns `None` for a node that is only a container or has no text.
    pub(super) fn of(id: u64, node: &Node, rect: Rect) -> Option<Self> {
        let role = role(node)?;
        let is_text = matches!(node.role(), Role::Label | Role::Paragraph);
        let name =
            node.label().or(node.value().filter(|_| is_text)).or(node.placeholder()).unwrap_or("").trim();
        if is_text && name.is_empty() {
            return None;
        }
        let mut item = Item::new(id, role, name, rect);
        item.set("aria-keyshortcuts", node.keyboard_shortcut());
        item.set("aria-description", node.description());
        item.set("aria-disabled", (node.is_disabled() && !is_text).then_some("true"));
        let toggled = node.toggled().map(|toggled| if toggled == Toggled::True { "true" } else { "false" });
        item.set(if role == "button" { "aria-pressed" } else { "aria-checked" }, toggled);
        item.set("aria-expanded", node.is_expanded().map(|is_open| if is_open { "true" } else { "false" }));
        // The browser moves the focus, so its tab stops must be the widgets that egui can focus.
        let is_control = node.supports_action(Action::Click) && !item.is_text();
        let is_stop = node.supports_action(Action::Focus) && !node.is_disabled();
        item.set("tabindex", if is_stop { Some("0") } else { is_control.then_some("-1") });
        item.set("aria-autocomplete", node.auto_complete().map(|_| "inline"));
        item.set(WILL_COPY, (node.class_name() == Some(WILL_COPY)).then_some(""));
        item.set_value(node);
        item.cell = Cell::of(node);
        Some(item)
    }

    pub(super) fn is_text(&self) -> bool {
        matches!(self.role, "text" | "paragraph" | "heading")
    }

    pub(super) fn is_usable(&self) -> bool {
        !self.is_text() && self.attributes.iter().all(|(name, _)| *name != "aria-disabled")
    }

    fn set_value(&mut self, node: &Node) {
        match self.role {
            "slider" => {
                self.set_number("min", node.min_numeric_value());
                self.set_number("max", node.max_numeric_value());
                self.set_number("step", node.numeric_value_step());
                self.set_number("value", node.numeric_value());
                self.set("aria-valuetext", node.value());
            }
            "progressbar" => self.set_number("aria-valuenow", node.numeric_value()),
            "textbox" | "spinbutton" => {
                self.set("value", node.value());
                self.set_number("aria-valuenow", node.numeric_value());
                if let Some(selection) = node.text_selection() {
                    self.set_number("data-anchor", Some(selection.anchor.character_index as f64));
                    self.set_number("data-caret", Some(selection.focus.character_index as f64));
                }
            }
            _ if node.role() == Role::ComboBox => {
                self.set("aria-haspopup", Some("dialog"));
                if let Some(value) = node.value() {
                    self.name = if self.name.is_empty() {
                        value.to_owned()
                    } else {
                        format!("{}: {value}", self.name)
                    };
                }
            }
            _ => {}
        }
    }

    pub(super) fn set(&mut self, attribute: &'static str, value: Option<&str>) {
        self.attributes.extend(value.map(|value| (attribute, value.to_owned())));
    }

    fn set_number(&mut self, attribute: &'static str, value: Option<f64>) {
        self.attributes.extend(value.map(|value| (attribute, value.to_string())));
    }
}

fn role(node: &Node) -> Option<&'static str> {
    let is_control = node.supports_action(Action::Click) && node.supports_action(Action::Focus);
    Some(match node.role() {
        Role::Label | Role::Paragraph if node.level().is_some() => "heading",
        // A label that can be selected has its lines as children.
        Role::Label | Role::Unknown if is_control && node.children().is_empty() => "button",
        Role::Label => "text",
        Role::Paragraph => "paragraph",
        Role::Button | Role::ComboBox => "button",
        Role::Link => "link",
        Role::CheckBox => "switch",
        Role::RadioButton => "radio",
        Role::Slider => "slider",
        Role::SpinButton => "spinbutton",
        Role::TextInput | Role::MultilineTextInput => "textbox",
        Role::ProgressIndicator => "progressbar",
        Role::Image => "img",
        Role::Group => "group",
        _ => return None,
    })
}
