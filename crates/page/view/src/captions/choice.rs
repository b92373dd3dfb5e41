//! Chooses the one caption that the page shows, among all that have something to say.

use switchyard_controls::intent::Intent;

use super::{Anchor, Caption, Focus, Offer, Shot, Topic};
use crate::embed::Controls;

/// The candidates, from the most important to the least.
#[derive(Clone, Debug, Default)]
pub struct CaptionSources {
    /// The caption of Your files. It replaces notices, because the cards there say the same.
    pub files: Option<Caption>,
    /// The reply to the visitor's last request.
    pub notice: Option<Caption>,
    pub seek: Option<Caption>,
    pub explanation: Option<Caption>,
    pub slide: Option<Caption>,
    /// The caption of the replay that follows a script's job.
    pub replay: Option<Caption>,
    pub challenge: Option<Caption>,
    pub lab_step: Option<Caption>,
    pub raft_log: Option<Caption>,
    pub scene_panel: Option<Caption>,
    /// What the visitor has selected or opened since their last action.
    pub selection: Option<Caption>,
    pub script: Option<Caption>,
    /// What has happened in the run, or else the headline.
    pub story: Caption,
    pub headline: Caption,
}

/// What the visitor has asked for, and can do.
#[derive(Clone, Copy, Debug, Default)]
pub struct Viewer {
    pub controls: Controls,
    /// Whether captions are turned on.
    pub wants_words: bool,
    pub is_presenting: bool,
    /// Whether the visitor has left the view that the last action brought up.
    pub has_looked_away: bool,
    pub has_moved_camera: bool,
    pub can_undo_restart: bool,
    /// Whether the run hasn't played yet, because the visitor prefers reduced motion.
    pub awaits_play: bool,
    pub is_rewound: bool,
}

/// `trim` removes the buttons that another part of the page already has.
pub fn choose(sources: CaptionSources, viewer: Viewer, trim: impl FnOnce(&mut Caption)) -> Caption {
    if let Some(files) = sources.files {
        return files;
    }
    let (story, is_in_lab) = (sources.story, sources.lab_step.is_some());
    // A notice keeps repairs and Undo, so that several actions can be undone in a row.
    let notice = sources.notice.map(|notice| {
        let reverts = story.offers.iter().filter(|offer| offer.reverts() && !is_in_lab).cloned();
        let undo = viewer.can_undo_restart.then(|| Offer::new("Undo", Intent::Undo));
        Caption { offers: reverts.chain(undo).collect(), ..notice }
    });
    let candidates = [
        notice,
        sources.seek,
        sources.explanation,
        sources.slide,
        sources.replay,
        sources.challenge,
        sources.lab_step,
        sources.raft_log,
        sources.scene_panel,
        sources.selection,
        sources.script,
    ];
    let mut caption = match candidates.into_iter().flatten().next() {
        Some(caption) => caption,
        None if viewer.wants_words => story,
        None => without_words(&story, sources.headline),
    };
    if caption.topic.follows_run() {
        caption.focus.shows_gap &= !viewer.has_looked_away;
        if viewer.has_looked_away || viewer.has_moved_camera {
            caption.focus.shot = Shot::Cluster;
            caption.focus.notes.retain(|note| !matches!(note.anchor, Anchor::Entry(..)));
        }
    }
    trim(&mut caption);
    adjust_offers(&mut caption, viewer, is_in_lab);
    caption
}

fn adjust_offers(caption: &mut Caption, viewer: Viewer, is_in_lab: bool) {
    let Caption { offers, topic, .. } = caption;
    if viewer.awaits_play && *topic == Topic::Headline {
        offers.insert(0, Offer::new("Play the simulation", Intent::Play));
    }
    if viewer.controls != Controls::Full || viewer.is_presenting {
        offers.retain(|offer| !matches!(offer.intent, Intent::Share | Intent::OpenScene(_)));
    }
    if viewer.controls == Controls::None {
        offers.clear();
    } else if viewer.is_rewound && offers.len() < 3 && !is_in_lab && *topic != Topic::Baseline {
        offers.push(Offer::new("Return to the present", Intent::GoLive));
    }
}

/// With captions turned off, the scene still turns to the subject of the story.
fn without_words(story: &Caption, headline: Caption) -> Caption {
    let Focus { shot, shows_gap, pinned_job, spotlight, secs, is_old, .. } = story.focus;
    Caption {
        topic: story.topic,
        offers: story.offers.clone(),
        lab: story.lab,
        lifetime: story.lifetime,
        focus: Focus { shot, shows_gap, pinned_job, spotlight, secs, is_old, ..Focus::default() },
        ..headline
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sources() -> CaptionSources {
        let story = Caption {
            offers: vec![Offer::new("Undo", Intent::Undo)],
            ..Caption::new(Topic::NoQuorum, "story", "")
        };
        CaptionSources {
            story,
            headline: Caption::new(Topic::Headline, "headline", ""),
            ..CaptionSources::default()
        }
    }

    fn viewer() -> Viewer {
        Viewer { controls: Controls::Full, wants_words: true, ..Viewer::default() }
    }

    fn chosen(sources: CaptionSources, viewer: Viewer) -> Caption {
        choose(sources, viewer, |_| {})
    }

    fn titled(title: &str) -> Option<Caption> {
        Some(Caption::of_notice(title))
    }

    fn labels(caption: &Caption) -> Vec<&str> {
        caption.offers.iter().map(|offer| offer.label.as_str()).collect()
    }

    #[test]
    fn each_source_takes_over_from_the_less_important_ones() {
        let mut sources = sources();
        let mut titles = vec![chosen(sources.clone(), viewer()).title];
        let additions: [fn(&mut CaptionSources); 5] = [
            |sources| sources.selection = titled("selection"),
            |sources| sources.lab_step = titled("step"),
            |sources| sources.slide = titled("slide"),
            |sources| sources.notice = titled("notice"),
            |sources| sources.files = titled("files"),
        ];
        for add in additions {
            add(&mut sources);
            titles.push(chosen(sources.clone(), viewer()).title);
        }
        assert_eq!(titles, ["story", "selection", "step", "slide", "notice", "files"]);
    }

    #[test]
    fn without_words_the_story_keeps_its_buttons() {
        let caption = chosen(sources(), Viewer { wants_words: false, ..viewer() });
        assert_eq!((caption.title.as_str(), labels(&caption)), ("headline", vec!["Undo"]));
    }

    #[test]
    fn a_notice_offers_the_ways_back_except_in_a_lab() {
        let (sources, rewound) = (
            CaptionSources { notice: titled("notice"), ..sources() },
            Viewer { is_rewound: true, ..viewer() },
        );
        assert_eq!(labels(&chosen(sources.clone(), rewound)), ["Undo", "Return to the present"]);
        assert!(chosen(sources.clone(), Viewer { controls: Controls::None, ..rewound }).offers.is_empty());
        assert!(chosen(CaptionSources { lab_step: titled("step"), ..sources }, rewound).offers.is_empty());
    }
}
