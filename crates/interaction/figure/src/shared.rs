//! Figures of a run that the app has shared as a link. Opening one needs the whole engine, including its file readers.

use std::sync::Arc;

use switchyard_lessons::lab::Lab;
use switchyard_link::{Base, Files, Link, Moment, Opening, Writer};
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::Intervention;

use crate::description::{self, Attributes, FigureError, Kind, Series, text};
use crate::figure::{Figure, RAFT_LENGTH, Source};
use crate::words::Window;

/// A figure simulates its link in one go, so it must be quick to reach.
const MOST_EVENTS: u64 = 5_000_000;
const MOST_NODES: usize = 256;
/// The attributes that describe a cluster, which a link does instead.
const DESCRIBING: [&str; 9] =
    ["nodes", "gpus", "replicas", "jobs", "events", "settings", "controls", "from", "until"];

impl Figure {
    /// Whether the attributes refer to a link or a lab, which [`Figure::shared`] opens.
    pub fn is_shared(attributes: &Attributes) -> bool {
        ["state", "lab"].iter().any(|name| !text(attributes, name).is_empty())
    }

    /// The name of the lab whose file [`Figure::shared`] needs, if any.
    pub fn lab_name(attributes: &Attributes) -> Option<String> {
        let Base::Lab(name) = read_link(attributes).ok()?.origin.base else { return None };
        Some(name.to_string())
    }

    /// A figure that plays on from the moment of the link in `state`.
    ///
    /// # Errors
    /// When the link is invalid, needs files, or is too large for a figure.
    pub fn shared(attributes: &Attributes, lab_file: Option<&str>) -> Result<Figure, FigureError> {
        let refuse = |problem: &dyn std::fmt::Display| FigureError::new("state", problem);
        let kind = Kind::read(attributes)?;
        if let Some(name) = DESCRIBING.iter().find(|name| attributes.contains_key(**name)) {
            return Err(FigureError::new(name, &"it can't be combined with state or lab"));
        }
        if matches!(kind, Kind::Chart(Series::Position | Series::Progress)) {
            return Err(FigureError::new(
                "plot",
                &"a link has no job that is yours; use pending, utilization or wait",
            ));
        }
        let link = read_link(attributes)?;
        if link.origin.base.needs_files() || matches!(link.origin.base, Base::Incident(_)) {
            return Err(refuse(&"a figure can't show an incident, or a run that needs your files"));
        }
        if let Some(scene) = link.origin.scene.as_ref().filter(|scene| scene.covers_cluster) {
            let title = scene.id.title();
            return Err(refuse(&format!("a figure can't show {title}; remove the figure attribute")));
        }
        let lab = lab_file.map(Lab::read).transpose().map_err(|error| FigureError::new("lab", &error))?;
        let lab = lab.map(|lab| (link.origin.base.clone(), Arc::new(lab)));
        let files = Files { lab: lab.as_ref(), ..Files::default() };
        let source = link.origin.source(files).map_err(|problem| refuse(&problem))?;
        let mut opening = Opening::new(link, source, files).map_err(|error| refuse(&error))?;
        let fleet = opening.time.world().fleet();
        if fleet.nodes().len() > MOST_NODES || !fleet.has_gpus() {
            return Err(refuse(&format!("a figure needs a GPU cluster of at most {MOST_NODES} nodes")));
        }
        while !opening.advance().map_err(|error| refuse(&error))? {
            if opening.time.history().world().steps() > MOST_EVENTS {
                return Err(refuse(&"this moment takes too long to reach; share an earlier one"));
            }
        }
        let mut link = opening.link.clone();
        link.set_course(&opening.time, &opening.source.scenario, None);
        let start = opening.time.world().clone();
        let from = start.now();
        let (past, script): (Vec<_>, _) =
            link.acts.iter().flat_map(|acts| acts.iter()).cloned().partition(|act| act.at <= from);
        link.acts = Some(past.into());
        let length = if kind == Kind::Raft { RAFT_LENGTH } else { SimDuration::from_secs(3_600) };
        let window = Window { from, until: from + length };
        let source = Source::Shared(Box::new(link), write_link);
        let mut figure = Figure::of_world(source, kind, start, window, script);
        if !matches!(kind, Kind::Chart(_)) {
            figure.picture(from);
        }
        Ok(figure)
    }
}

/// The link in `state`, with the attributes that override its keys, as in the 3D element.
fn read_link(attributes: &Attributes) -> Result<Link, FigureError> {
    let mut fragment = format!("{}&", text(attributes, "state"));
    for name in ["lab", "seed", "policy"].into_iter().filter(|name| !text(attributes, name).is_empty()) {
        fragment += &format!("{name}={}&", text(attributes, name));
    }
    let mut link =
        Link::read(fragment.trim_matches('&')).map_err(|error| FigureError::new("state", &error))?;
    link.moment.at = description::pictured(attributes)?.or(link.moment.at);
    link.compared = None;
    Ok(link)
}

pub(crate) fn write_link(shared: &Link, at: SimTime, actions: &[Intervention]) -> Option<String> {
    let acts = shared.acts.iter().flat_map(|acts| acts.iter()).chain(actions).cloned().collect();
    let link = Link {
        origin: shared.origin.clone(),
        acts: Some(acts),
        nodes: shared.nodes.clone(),
        moment: Moment { at: Some(at), ..Moment::default() },
        paused: Some(true),
        display: shared.display.clone(),
        ..Link::default()
    };
    Writer::default().write(&link).ok()
}
