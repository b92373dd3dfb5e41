//! Write a scheduler: the editor's controls. `crates/page/view/src/script/` scores the script and words the caption.

use switchyard_controls::intent::{Intent, ScriptIntent};
use switchyard_controls::scenes::Scene;
use switchyard_controls::switch::SwitchView;

use super::{Button, ButtonIcon, Menu, Run, SceneControl, SceneModel, ScenePanel, SceneView};
use crate::captions::Caption;
use crate::script::examples;
use crate::situation::Situation;

#[derive(Debug)]
struct Scheduler;

pub(super) fn model() -> impl SceneModel {
    Scheduler
}

impl SceneModel for Scheduler {
    fn view(&self, run: Run<'_>, _: &Situation, _: Option<&Caption>) -> SceneView {
        let submit = Button {
            name: "Run your scheduler",
            short: "Run",
            icon: ButtonIcon::None,
            about: "Score the script on all jobs, and let it schedule the cluster (Ctrl+Enter or Cmd+Enter)",
            intent: Intent::Script(ScriptIntent::Submit),
            is_main: true,
        };
        let hint = Button {
            name: "Show a hint",
            short: "Hint",
            icon: ButtonIcon::None,
            about: "Show the next hint, or hide them after the last one",
            intent: Intent::Script(ScriptIntent::Hint),
            is_main: false,
        };
        let items = examples()
            .enumerate()
            .map(|(index, [name, _])| (name.to_owned(), Intent::Script(ScriptIntent::Example(index))));
        let mut view = SceneView {
            name: Some(Scene::Scheduler.title()),
            panel: Some(ScenePanel::Editor),
            controls: vec![
                SceneControl::Button(submit),
                SceneControl::Button(hint),
                SceneControl::Menu(Menu {
                    label: "Examples".to_owned(),
                    about: "Replace the script with an example",
                    items: items.collect(),
                }),
                SceneControl::Switch { switch: SwitchView::of(run.world()), is_main: false },
            ],
            ..SceneView::default()
        };
        if let Some(scene) = run.scene.filter(|scene| scene.derives_worlds()) {
            view.controls.push(SceneControl::Button(Button {
                name: scene.id.title(),
                short: "Back",
                icon: ButtonIcon::None,
                about: "Close the editor, and watch your script next to the other side",
                intent: Intent::CloseDetails,
                is_main: false,
            }));
        }
        view
    }
}
