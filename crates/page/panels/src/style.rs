//! Styles for egui's built-in widgets, based on the UI colors.

use std::collections::BTreeMap;

use egui::{
    CornerRadius, FontFamily, FontId, Margin, Shadow, Stroke, Style, TextStyle, Theme, Visuals, vec2,
};

use crate::control::SMALLEST_TEXT;
use crate::fonts::{MEDIUM, STRONG};
use crate::ui_colors::UiColors;

pub(crate) const CARD_RADIUS: u8 = 8;
/// Corner radius of controls.
pub(crate) const CONTROL_RADIUS: u8 = 6;

/// The style for a theme. `roomy` adds spacing for touch.
pub(crate) fn style(theme: Theme, roomy: bool, reduced_motion: bool) -> Style {
    let colors = UiColors::of_theme(theme);
    let mut style = Style {
        text_styles: text_styles(),
        visuals: visuals(colors, theme.default_visuals()),
        ..Style::default()
    };
    style.animation_time = 0.12;
    if reduced_motion {
        (style.animation_time, style.scroll_animation) = (0.0, egui::style::ScrollAnimation::none());
    }
    style.interaction.tooltip_delay = 0.25;
    style.interaction.selectable_labels = false;
    let spacing = &mut style.spacing;
    spacing.item_spacing = vec2(8.0, 6.0);
    spacing.button_padding = if roomy { vec2(14.0, 9.0) } else { vec2(10.0, 5.0) };
    spacing.interact_size = if roomy { vec2(36.0, 36.0) } else { vec2(26.0, 26.0) };
    spacing.menu_margin = Margin::same(6);
    spacing.tooltip_width = 320.0;
    spacing.scroll.bar_width = 8.0;
    spacing.scroll.floating = true;
    style
}

fn text_styles() -> BTreeMap<TextStyle, FontId> {
    let named = |name: &str, size| FontId::new(size, FontFamily::Name(name.into()));
    let text = |size| FontId::new(size, FontFamily::Proportional);
    BTreeMap::from([
        (TextStyle::Body, text(SMALLEST_TEXT)),
        (TextStyle::Small, text(SMALLEST_TEXT)),
        (TextStyle::Button, named(MEDIUM, SMALLEST_TEXT)),
        (TextStyle::Heading, named(STRONG, 16.0)),
        (TextStyle::Monospace, FontId::new(SMALLEST_TEXT, FontFamily::Monospace)),
    ])
}

fn visuals(colors: &UiColors, mut visuals: Visuals) -> Visuals {
    // Use the same text options in both themes, so that they share cached glyphs.
    visuals.text_options = Visuals::dark().text_options;
    visuals.override_text_color = None;
    visuals.weak_text_color = Some(colors.muted);
    visuals.panel_fill = colors.panel;
    visuals.window_fill =
        if visuals.dark_mode { colors.panel.lerp_to_gamma(colors.raised, 0.6) } else { colors.panel };
    visuals.window_stroke = Stroke::new(1.0, colors.line_strong);
    visuals.window_corner_radius = CornerRadius::same(CARD_RADIUS);
    visuals.menu_corner_radius = CornerRadius::same(CARD_RADIUS);
    visuals.window_shadow = shadow(colors);
    visuals.popup_shadow = shadow(colors);
    visuals.faint_bg_color = colors.panel_alt;
    visuals.extreme_bg_color = colors.panel_alt;
    visuals.text_edit_bg_color = Some(colors.backdrop);
    visuals.hyperlink_color = colors.info;
    visuals.selection.bg_fill = colors.raised;
    visuals.selection.stroke = Stroke::new(1.0, colors.text);
    visuals.slider_trailing_fill = false;
    let widgets = &mut visuals.widgets;
    let states = [
        (&mut widgets.noninteractive, colors.panel, colors.line, colors.text),
        (&mut widgets.inactive, colors.raised, colors.line_strong, colors.text),
        (&mut widgets.hovered, colors.raised.lerp_to_gamma(colors.text, 0.08), colors.faint, colors.text),
        (&mut widgets.active, colors.raised.lerp_to_gamma(colors.text, 0.16), colors.text, colors.text),
        (&mut widgets.open, colors.raised, colors.line_strong, colors.text),
    ];
    for (state, fill, edge, words) in states {
        state.bg_fill = fill;
        state.weak_bg_fill = fill;
        state.bg_stroke = Stroke::new(1.0, edge);
        state.fg_stroke = Stroke::new(1.0, words);
        state.corner_radius = CornerRadius::same(CONTROL_RADIUS);
        state.expansion = 0.0;
    }
    visuals
}

/// The drop shadow used throughout the UI.
pub(crate) fn shadow(colors: &UiColors) -> Shadow {
    Shadow { offset: [0, 6], blur: 24, spread: 0, color: colors.shadow }
}
