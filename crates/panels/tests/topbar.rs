//! The top bar fits at every width.
#![allow(clippy::unwrap_used)]

mod harness;

use egui_kittest::kittest::Queryable;
use harness::{Open, page, yard};
use switchyard_view::intent::Intent;

#[test]
fn nothing_overlaps_and_the_main_buttons_are_there_at_every_width() {
    let world = yard(60);
    for width in [320.0, 390.0, 699.0, 700.0, 880.0, 1_100.0, 1_260.0] {
        let mut page = page(world.clone(), (width, 720.0), Open::default());
        page.state_mut().view.topbar.jobs.value = "1,024 / 12,000 / 28,000".to_owned();
        page.run_steps(2);
        for name in ["Labs", "Menu", "Same start again"] {
            assert!(
                page.get_all_by_label(name).any(|button| button.rect().bottom() < 50.0),
                "{name} at {width}"
            );
        }
        let ctx = page.ctx.clone();
        let layer = egui::LayerId::new(egui::Order::Middle, egui::Id::new("top"));
        let mut rects: Vec<egui::Rect> = ctx.viewport(|viewport| {
            let widgets: Vec<_> = viewport.prev_pass.widgets.get_layer(layer).collect();
            widgets
                .iter()
                .map(|widget| widget.rect)
                .filter(|rect| rect.height() > 24.0 && rect.height() < 42.0)
                .collect()
        });
        rects.sort_by(|a, b| a.left().total_cmp(&b.left()));
        assert!(rects.len() >= 6, "{width}: {rects:?}");
        assert!(
            rects.windows(2).all(|two| two[0].right() <= two[1].left() && two[1].right() <= width),
            "{width}: {rects:?}"
        );
        page.get_all_by_label("Same start again")
            .find(|button| button.rect().bottom() < 50.0)
            .unwrap()
            .click();
        page.run_steps(2);
        assert_eq!(page.state().sent, [Intent::SameStartAgain]);
    }
}
