//! The parts of the page that the browser lays out, so that their text can be selected, searched and translated.
//!
//! A panel describes a [`Block`] of elements in every pass, and `web/shell/text/` shows it over the canvas. Each button and link has
//! a proxy widget in egui, so clicks, the focus and the tab order work as they do for painted controls.

mod element;

use egui::accesskit::Role;
use egui::{Context, Id, LayerId, Order, Rect, Response, Sense, Ui, WidgetInfo, WidgetType, pos2};
use switchyard_actions::intent::{FullPage, Intent, LabIntent};
use switchyard_actions::keymap::key_for;

pub use self::element::Element;
pub(crate) use self::element::{group, picture, text};
use crate::access::Accessible;
use crate::outbox::Outbox;

/// The AccessKit class of proxies, which screen readers must not get a second time.
pub(crate) const PROXY: &str = "proxy";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    pub name: &'static str,
    /// When this changes, the block scrolls back to its start and is measured again.
    pub key: u64,
    pub rect: Rect,
    /// The painted menus, dialogs and tooltips that must show through it.
    pub holes: Vec<Rect>,
    pub content: Element,
    layer: LayerId,
}

/// Builds one block.
pub(crate) struct Html<'a> {
    pub(crate) ui: &'a Ui,
    pub(crate) out: &'a mut Outbox,
    key: Id,
    /// The proxies so far, in tab order.
    pub(crate) proxies: Vec<Response>,
}

impl<'a> Html<'a> {
    pub(crate) const fn new(ui: &'a Ui, key: Id, out: &'a mut Outbox) -> Self {
        Html { ui, out, key, proxies: Vec::new() }
    }

    /// Makes `element` a control, and returns it with whether it was pressed.
    pub(crate) fn control(&mut self, element: Element, name: &str) -> (Element, bool) {
        let mut id = self.key.with(name);
        // Several links may lead to the same place.
        while self.proxies.iter().any(|other| other.id == id) {
            id = id.with(name);
        }
        let proxy = proxy(self.ui, id, Sense::click());
        proxy.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, &element.text));
        let control = (element.bound_to(&proxy), proxy.clicked());
        self.proxies.push(proxy);
        control
    }

    pub(crate) fn sends(&mut self, element: Element, intent: &Intent) -> Element {
        let (element, is_pressed) = self.control(element, &format!("{intent:?}"));
        if is_pressed {
            self.out.push(intent.clone());
        }
        element.set_some("aria-keyshortcuts", key_for(intent).map(|key| key.replace("Esc", "Escape")))
    }

    /// A link within the app. A plain click sends the intent, and the address serves to open a new tab.
    pub(crate) fn link(&mut self, element: Element, fragment: &str, intent: &Intent) -> Element {
        self.sends(element, intent).set("href", format!("#{fragment}"))
    }

    pub(crate) fn page_link(&mut self, element: Element, page: FullPage) -> Element {
        self.link(element, page.link(), &Intent::ShowPage(Some(page)))
    }

    pub(crate) fn lab_link(&mut self, element: Element, name: &str) -> Element {
        let name = switchyard_lessons::lab::latest_edition(name);
        self.link(element, &format!("v=1&lab={name}"), &Intent::Lab(LabIntent::Open(name)))
    }

    /// A link that the browser opens in a new tab.
    pub(crate) fn external_link(&mut self, element: Element, url: &str) -> Element {
        self.control(element, url).0.set("href", url).set("target", "_blank").set("rel", "noreferrer")
    }

    /// A button that shows or hides something. Returns it with whether that is shown.
    pub(crate) fn disclosure(&mut self, element: Element) -> (Element, bool) {
        let (element, is_pressed) = self.control(element, "disclosure");
        let (id, pass) = (self.key.with("open in pass"), self.ui.ctx().cumulative_pass_nr());
        // It starts out closed whenever its block comes back.
        let was_open =
            self.ui.data_mut(|data| data.remove_temp::<u64>(id)).is_some_and(|last| last + 1 == pass);
        let is_open = was_open != is_pressed;
        if is_open {
            self.ui.data_mut(|data| data.insert_temp(id, pass));
        }
        (element.set("aria-expanded", is_open), is_open)
    }

    pub(crate) fn show(self, name: &'static str, rect: Rect, content: Element) {
        let Html { ui, key, .. } = self;
        // This widget marks the block's place in the reading order.
        ui.interact(rect, Id::new(("html", name)), Sense::hover())
            .named(|| name.to_owned())
            .with_node(|node| node.set_role(Role::Document));
        let block = Block { name, key: key.value(), rect, holes: Vec::new(), content, layer: ui.layer_id() };
        ui.data_mut(|data| {
            let blocks = data.get_temp_mut_or_default::<Vec<Block>>(Id::NULL);
            // egui may draw a frame twice.
            blocks.retain(|other| other.name != name);
            blocks.push(block);
        });
    }
}

/// A widget outside the window, which only the keyboard and its HTML element can reach.
pub(crate) fn proxy(ui: &Ui, id: Id, sense: Sense) -> Response {
    ui.interact(Rect::from_pos(pos2(-100.0, -100.0)), id, sense).with_node(|node| node.set_class_name(PROXY))
}

/// The blocks of the pass that has just ended.
pub fn take_blocks(ctx: &Context) -> Vec<Block> {
    let mut blocks: Vec<Block> = ctx.data_mut(|data| data.remove_temp(Id::NULL)).unwrap_or_default();
    for block in &mut blocks {
        block.holes = holes(ctx, block.layer, block.rect);
    }
    blocks
}

/// The bounds of what is painted above `layer` within `room`. They don't overlap each other.
pub(crate) fn holes(ctx: &Context, layer: LayerId, room: Rect) -> Vec<Rect> {
    let mut holes: Vec<Rect> = Vec::new();
    ctx.memory(|memory| {
        let above = memory.layer_ids().skip_while(|other| *other != layer).skip(1);
        let rects = above
            .filter(|layer| layer.order >= Order::Foreground && memory.areas().is_visible(layer))
            .filter_map(|layer| memory.area_rect(layer.id));
        // The timeline's layer touches its neighbors without covering anything.
        for mut rect in rects.filter(|rect| rect.intersects(room.shrink(4.0))) {
            while let Some(index) = holes.iter().position(|other| other.intersects(rect)) {
                rect = rect.union(holes.swap_remove(index));
            }
            holes.push(rect);
        }
    });
    holes
}

/// Stores the height that the browser has measured for the content with this key.
pub fn set_height(ctx: &Context, key: u64, height: f32) {
    ctx.data_mut(|data| data.insert_temp(Id::new(key), height));
}

pub(crate) fn measured_height(ctx: &Context, key: Id) -> Option<f32> {
    ctx.data(|data| data.get_temp(Id::new(key.value())))
}
