//! Far racks of a big fleet: one block each, whose bands are the shares of its jobs' colours and whose frame is what is free.

use bevy::prelude::*;
use switchyard_view::layout::measures::RACK_PLINTH;
use switchyard_view::layout::parts::rack_bounds;
use switchyard_view::layout::pick::Bounds;
use switchyard_view::layout::racks::{Showing, placed_racks};
use switchyard_view::layout::shares::{Shares, shares};
use switchyard_view::scene_state::Health;

use super::CurrentScene;
use super::draw_list::{DrawList, Frame, Pen};
use crate::app::AppSystems;
use crate::render::{Picture, Zone};
use crate::theme::palette::MaterialId;

/// Racks that are drawn anew together when one of them changes.
const TOGETHER: usize = 32;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).run_if(resource_changed::<CurrentScene>));
}

/// Some neighbouring racks as they were drawn last.
#[derive(Default)]
struct Group {
    zone: Zone,
    drawn: Vec<(Bounds, Shares)>,
}

fn draw(scene: Res<CurrentScene>, mut picture: ResMut<Picture>, mut groups: Local<Vec<Group>>) {
    let mut far = placed_racks(&scene.0);
    far.retain(|placed| placed.showing == Showing::Block);
    let kept = groups.len().min(far.len().div_ceil(TOGETHER));
    groups.drain(kept..).for_each(|group| picture.remove(group.zone));
    groups.resize_with(far.len().div_ceil(TOGETHER), Group::default);
    for (group, racks) in groups.iter_mut().zip(far.chunks(TOGETHER)) {
        let now: Vec<_> = racks.iter().map(|placed| (rack_bounds(placed), shares(placed.rack))).collect();
        if group.drawn == now {
            continue;
        }
        let mut draw_list = DrawList::default();
        now.iter().for_each(|(rack, shares)| block(&mut draw_list, rack, shares));
        picture.print(&mut group.zone, &draw_list);
        group.drawn = now;
    }
}

fn block(draw_list: &mut DrawList, rack: &Bounds, shares: &Shares) {
    let (frame, size) = (Frame::from(rack.pose), rack.size);
    let (wide, deep) = (size.x * 0.9, size.z * 0.9);
    draw_list.block(&frame, Vec3::new(size.x, RACK_PLINTH, size.z), 0.0, MaterialId::RackPlinth);
    let (mut y, whole) = (RACK_PLINTH, size.y - RACK_PLINTH);
    let bands = shares.colours.iter().map(|&(colour, share)| (MaterialId::Run(colour), share));
    for (material, share) in bands.chain([(MaterialId::TrayDown, shares.down)]) {
        if share > 0.0 {
            draw_list.block(&frame.moved(Vec3::Y * y), Vec3::new(wide, whole * share, deep), 0.0, material);
            y += whole * share;
        }
    }
    if size.y - y > 0.02 {
        let free = Vec3::new(wide, size.y - y, deep);
        draw_list.outline(&frame.moved(Vec3::Y * y), free, Pen::new(MaterialId::RackPost, 1.1).alpha(0.7));
    }
    if let Some(colour) = shares.reserved {
        let whole = Vec3::new(size.x, size.y - RACK_PLINTH, size.z);
        draw_list.outline(
            &frame.moved(Vec3::Y * RACK_PLINTH),
            whole,
            Pen::new(MaterialId::Reserved(colour), 2.2),
        );
    }
    mark(draw_list, &frame.moved(Vec3::Y * (size.y + 0.12)), shares);
}

/// The worst that is wrong in a rack stands on top of it, in the shape that it has on a node.
fn mark(draw_list: &mut DrawList, top: &Frame, shares: &Shares) {
    let middle = top.moved(Vec3::Y * 0.4);
    match shares.worst {
        Health::Down => draw_list.cross(&middle, (0.35, 0.35), 0.1),
        Health::Fenced => {
            for x in [-0.4, -0.2, 0.0, 0.2, 0.4] {
                let post = top.moved(Vec3::X * x);
                draw_list.bar(post.point(Vec3::ZERO), post.point(Vec3::Y * 0.5), 0.05, MaterialId::Fence);
            }
            for y in [0.2, 0.42] {
                let rail = |x: f32| top.point(Vec3::new(x, y, 0.0));
                draw_list.bar(rail(-0.45), rail(0.45), 0.05, MaterialId::Fence);
            }
        }
        Health::Suspect => {
            let corners = [(0.0, 0.4), (0.4, 0.0), (0.0, -0.4), (-0.4, 0.0), (0.0, 0.4)];
            let corners = corners.map(|(x, y)| middle.point(Vec3::new(x, y, 0.0)));
            draw_list.path(&corners, Pen::new(MaterialId::Warn, 2.6));
            draw_list.ball(middle.point(Vec3::ZERO), 0.07, MaterialId::Warn);
        }
        Health::Drained | Health::Draining => {
            draw_list.block(top, Vec3::new(0.6, 0.06, 0.6), 0.0, MaterialId::Cone);
            draw_list.prism(&top.moved(Vec3::Y * 0.06), 10, (0.24, 0.04), 0.7, MaterialId::Cone);
        }
        Health::Up if shares.has_broken_gpu => {
            draw_list.prism(top, 4, (0.36, 0.0), 0.6, MaterialId::Bad);
        }
        Health::Up => {}
    }
}
