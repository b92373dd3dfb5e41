//! Draws a chain of services flat, from the one that fails to the nodes that run the jobs.

use std::f64::consts::PI;

use switchyard_actions::operations::Failure;
use switchyard_actions::operations::chain::{Chain, Service, ServiceId, Status};
use switchyard_drawing::{Canvas, Color, Label, Point, Rect, point};
use switchyard_sim::World;
use switchyard_terminal::checks::draw_icon;

use super::{TEXT, grid};

/// The height of a name and a state.
const CAPTION: f64 = 42.0;
/// The height of the note that says where a failure stops.
const NOTE: f64 = 20.0;
const NODE_COLUMNS: usize = 8;

/// The nodes that really run a job, whatever the controller believes.
fn busy_nodes(world: &World) -> usize {
    world.agents().iter().filter(|agent| agent.running().next().is_some()).count()
}

const fn color(status: Status) -> Color {
    match status {
        Status::Normal | Status::Unaffected => Color::Good,
        Status::Waiting | Status::Warning => Color::Warning,
        Status::Failed => Color::Failed,
    }
}

/// On a phone, a long chain continues in a second row.
pub(super) fn draw(canvas: &mut Canvas, mut room: Rect, chain: &Chain, failure: Failure, world: &World) {
    let [earlier @ .., controller, directory] = chain.services.as_slice() else { return };
    let mut services =
        if failure == Failure::StateDirectory { vec![directory] } else { Vec::from_iter(earlier) };
    services.push(controller);
    let count = services.len() + 1;
    let columns = if canvas.is_narrow() { 3 } else { count };
    let rows = count.div_ceil(columns) as f64;
    room.take_top(NOTE);
    room.take_bottom(6.0);
    let room = room.limit_height(116.0 * rows);
    let cells = Vec::from_iter(grid(room, columns, count));
    let body = |index: usize| {
        let cell = cells[index];
        Rect { height: cell.height - CAPTION, ..cell }.inset(0.17 * cell.width, 4.0).limit_width(104.0)
    };

    for (index, service) in services.iter().enumerate() {
        let (key, rect) = (format!("{:?}", service.id), body(index));
        let color = if service.id == ServiceId::Records { Color::Muted } else { color(service.status) };
        draw_service(canvas, &key, rect, service, chain.queued_records);
        let [name, short] = service.name.each_ref().map(String::as_str);
        let names = [name, if service.id == ServiceId::Accounting { "Accounting" } else { short }];
        let mut states = service.state.each_ref().map(String::as_str);
        if service.id == ServiceId::Controller && chain.is_stalled {
            // This is the finding, so it isn't shortened as far as in the scene.
            states[1] = "Scheduling";
        }
        draw_caption(canvas, &key, cells[index], names, states, color);

        let end = if (index + 1).is_multiple_of(columns) { room.right() + 4.0 } else { body(index + 1).left };
        let [from, to] = [rect.right() + 4.0, end - 4.0].map(|x| point(x, rect.center().y));
        match service.id {
            ServiceId::Accounting if chain.is_stalled => {
                draw_stop(canvas, [from, to], room.top, "The stall stops here", color);
            }
            ServiceId::Controller if chain.nodes_have_old_key => {
                draw_stop(canvas, [from, to], room.top, "The restart skips the nodes", Color::Failed);
            }
            // The arrows follow a stall, but records travel the other way.
            ServiceId::Accounting | ServiceId::Records => {
                canvas.line(&format!("{key}.link"), &[from, to]).stroke(color, 1.5, 1.0);
            }
            _ => canvas.arrow(&format!("{key}.arrow"), from, to, color),
        }
    }
    draw_nodes(canvas, body(count - 1), world, chain.nodes_have_old_key);
    let busy = format!("{} busy", busy_nodes(world));
    let (states, color) = match chain.nodes_have_old_key {
        true => (["Still have the old key", "Old key"], Color::Failed),
        false => ([busy.as_str(); 2], Color::Good),
    };
    draw_caption(canvas, "nodes", cells[count - 1], ["Nodes"; 2], states, color);
}

fn draw_caption(
    canvas: &mut Canvas,
    key: &str,
    cell: Rect,
    names: [&str; 2],
    states: [&str; 2],
    color: Color,
) {
    let line =
        |up| Label::middle(cell.center().x, cell.bottom() - up).size(TEXT).within(cell.inset(2.0, 0.0));
    canvas.first_label(key, names.map(|name| line(31.0).bold(name, Color::Ink)).into());
    canvas.first_label(&format!("{key}.state"), states.map(|state| line(12.0).plain(state, color)).into());
}

/// A line that ends at a barrier, with a note that sits on `top`.
fn draw_stop(canvas: &mut Canvas, [from, to]: [Point; 2], top: f64, note: &str, color: Color) {
    let x = to.x - 3.0;
    canvas.line("stop", &[from, point(x, to.y)]).stroke(color, 2.5, 1.0);
    canvas.line("stop.barrier", &[point(x, to.y - 13.0), point(x, to.y + 13.0)]).stroke(color, 3.0, 1.0);
    canvas.line("stop.leader", &[point(x, top), point(x, to.y - 18.0)]).stroke(color, 1.0, 1.0);
    canvas.label("stop", Label::end(x + 6.0, top - NOTE / 2.0).size(TEXT).nudged().bold(note, color));
}

fn draw_service(canvas: &mut Canvas, key: &str, rect: Rect, service: &Service, records: usize) {
    let (color, card) = (color(service.status), rect.limit_height(52.0));
    let mut badge = point(card.left + 0.27 * card.width, card.center().y);
    let panel = Rect::between(card.center().x + 2.0, card.top, card.right() - 8.0, card.bottom())
        .inset(0.0, card.height / 6.0);
    match service.id {
        ServiceId::Records => return draw_pile(canvas, rect.limit_width(54.0), records),
        ServiceId::Database => {
            draw_cylinder(canvas, rect.limit_width(56.0), color);
            badge = point(rect.center().x, rect.center().y + rect.height / 10.0);
        }
        ServiceId::Storage | ServiceId::StateDirectory => {
            canvas.card(key, card, color, 0.16);
            for (index, disk) in grid(panel, 3, 6).enumerate() {
                canvas
                    .rect(&format!("{key}.{index}"), disk.inset(1.3, 1.3), 1.5)
                    .fill(Color::Surface, 1.0)
                    .stroke(color, 1.0, 1.0);
            }
        }
        _ => {
            canvas.card(key, card, color, 0.16);
            for (index, vent) in grid(panel.inset(0.0, 3.0), 1, 3).enumerate() {
                canvas.rect(&format!("{key}.{index}"), vent.limit_height(1.5), 0.0).fill(color, 1.0);
            }
        }
    }
    canvas.circle(&format!("{key}.badge"), badge, 11.0).fill(color, 1.0);
    draw_icon(canvas, key, badge, color, Color::Surface);
}

fn draw_cylinder(canvas: &mut Canvas, rect: Rect, color: Color) {
    let depth = rect.height / 8.0;
    let half_ellipse = |y: f64, start: f64| {
        (0..=12).map(move |step| {
            let angle = start + PI * f64::from(step) / 12.0;
            point(rect.center().x + rect.width / 2.0 * libm::cos(angle), y + depth * libm::sin(angle))
        })
    };
    let (lid, base) = (rect.top + depth, rect.bottom() - depth);
    let outline = half_ellipse(lid, PI).chain(half_ellipse(base, 0.0)).chain([point(rect.left, lid)]);
    canvas.line("cylinder", &Vec::from_iter(outline)).fill(color, 0.16).stroke(color, 1.5, 1.0);
    canvas.line("cylinder.lid", &Vec::from_iter(half_ellipse(lid, 0.0))).stroke(color, 1.5, 1.0);
}

/// A tray with a sheet for each record, as far as they fit.
fn draw_pile(canvas: &mut Canvas, rect: Rect, records: usize) {
    let (rim, floor) = (rect.center().y, rect.bottom());
    let tray = [
        point(rect.left, rim),
        point(rect.left, floor),
        point(rect.right(), floor),
        point(rect.right(), rim),
    ];
    canvas.line("tray", &tray).stroke(Color::Muted, 1.5, 0.5);
    for index in 0..records.min((rect.height / 3.0) as usize) {
        let sheet = Rect::new(
            rect.left + [4.0, 7.0, 5.0, 8.0][index % 4],
            floor - 4.0 - 3.0 * index as f64,
            rect.width - 12.0,
            2.0,
        );
        canvas.rect(&format!("sheet{index}"), sheet, 1.0).fill(Color::Muted, 0.9);
    }
}

/// A tile for each node, in the shade of its first job.
fn draw_nodes(canvas: &mut Canvas, rect: Rect, world: &World, has_old_key: bool) {
    let tiles = grid(rect.limit_height(0.6 * rect.width), NODE_COLUMNS, world.agents().len());
    for (index, (agent, tile)) in world.agents().iter().zip(tiles).enumerate() {
        let shape = canvas.rect(&format!("node{index}"), tile.inset(0.9, 0.9), 2.0);
        match agent.running().next() {
            Some(part) => shape.fill(Color::Running, [1.0, 0.7, 0.45][part.job.0 as usize % 3]),
            None => shape.stroke(if has_old_key { Color::Failed } else { Color::Muted }, 1.0, 0.7),
        };
    }
}
