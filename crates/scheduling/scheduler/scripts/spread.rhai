// A job goes to the node with the highest score.
fn node_score(job, node) {
    node.idle_gpus  // emptiest node first
}
