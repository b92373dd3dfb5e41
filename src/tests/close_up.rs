//! An open node has the picture to itself.

use switchyard_controls::intent::Intent;
use switchyard_model::NodeId;

use super::TestApp;
use crate::output::render::Picture;

#[test]
fn the_surroundings_are_dimmed_only_while_a_node_is_open() {
    let mut app = TestApp::paused();
    for node in [Some(NodeId(14)), None] {
        app.act([Intent::OpenNode(node)]);
        (0..40).for_each(|_| app.frame());
        assert_eq!(app.app.world().resource::<Picture>().dimming.amount > 0.0, node.is_some());
    }
}
