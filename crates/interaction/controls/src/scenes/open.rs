//! An open scene, and the form in which a link stores it.

use std::any::Any;

use switchyard_runs::question::{Change, Question};
use switchyard_runs::run_source::RunSource;

use super::side_by_side::{SIDE_KEYS, read_change};
use super::{KeyError, KeyLookup, Scene, SceneRun, SceneSession, Worlds};

/// A scene with its session, if it has one.
#[derive(Debug)]
pub struct OpenScene {
    pub id: Scene,
    pub session: Option<Box<dyn SceneSession>>,
}

impl Scene {
    /// Opens the scene with the keys of a link.
    pub fn read(self, keys: KeyLookup<'_, '_>) -> Result<OpenScene, KeyError> {
        Ok(OpenScene { id: self, session: self.definition().session.map(|read| read(keys)).transpose()? })
    }

    /// Opens the scene with its defaults.
    pub fn open(self) -> Option<OpenScene> {
        let scene = self.read(&|_| None);
        debug_assert!(scene.is_ok(), "{scene:?}");
        scene.ok()
    }
}

impl OpenScene {
    /// The session as its own type, for the scene's view.
    pub fn session_as<T: SceneSession>(&self) -> Option<&T> {
        (self.session.as_deref()? as &dyn Any).downcast_ref()
    }

    pub fn covers_cluster(&self) -> bool {
        matches!(self.id.definition().run, SceneRun::Covered)
    }

    /// Whether its keys alone describe its run.
    pub fn has_own_run(&self) -> bool {
        match self.id.definition().run {
            SceneRun::Derived { .. } => {
                self.session.as_ref().is_some_and(|session| session.source().is_some())
            }
            run => matches!(run, SceneRun::Custom { .. }),
        }
    }

    /// Whether it plays other worlds than the one that the run's source describes.
    pub fn derives_worlds(&self) -> bool {
        matches!(self.id.definition().run, SceneRun::Derived { .. })
    }

    /// See [`SceneSession::worlds`].
    pub fn worlds(&self, source: &RunSource) -> Option<Result<Worlds, String>> {
        self.session.as_ref()?.worlds(source)
    }

    pub fn keys(&self) -> SceneKeys {
        let mut pairs = vec![("scene", self.id.name().to_owned())];
        pairs.extend(self.session.iter().flat_map(|session| session.keys()));
        SceneKeys { id: self.id, covers_cluster: self.covers_cluster(), pairs }
    }

    /// The scene to keep after a restart or rerun, or `None` if the new settings no longer match it.
    pub fn repeated_on(&self, source: &RunSource) -> Option<OpenScene> {
        let stays = match self.id.definition().run {
            SceneRun::Generated { .. } => self.id.generates(source),
            SceneRun::Custom { .. } | SceneRun::Derived { .. } => true,
            SceneRun::Covered | SceneRun::Any { .. } => false,
        };
        stays.then(|| self.keys().open())?
    }
}

/// A snapshot of an [`OpenScene`]. It is plain data, so code that only writes links doesn't have to include the scenes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SceneKeys {
    pub id: Scene,
    pub covers_cluster: bool,
    pairs: Vec<(&'static str, String)>,
}

impl SceneKeys {
    /// The keys and their values, starting with `scene`.
    pub fn pairs(&self) -> &[(&'static str, String)] {
        &self.pairs
    }

    pub fn get(&self, key: &str) -> Option<&str> {
        self.pairs.iter().find(|pair| pair.0 == key).map(|pair| pair.1.as_str())
    }

    /// Visits the what-if change of each side in Side by side.
    pub fn edit_changes(&mut self, edit: &mut dyn FnMut(&mut Change)) {
        for (_, text) in self.pairs.iter_mut().filter(|(key, _)| SIDE_KEYS.iter().any(|keys| keys.1 == *key))
        {
            if let Ok(mut change) = read_change(text) {
                edit(&mut change);
                *text = Question::Change(change).for_link();
            }
        }
    }

    pub fn open(&self) -> Option<OpenScene> {
        let scene = self.id.read(&|key| self.get(key));
        debug_assert!(scene.is_ok(), "a scene can't read its own keys: {scene:?}");
        scene.ok()
    }
}
