//! A link to a run of dropped files opens once the receiver has dropped the same files.
#![allow(clippy::disallowed_methods)]
#![allow(clippy::unwrap_used)]

use switchyard_controls::intent::FleetChoice;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::SimTime;
use switchyard_runs::import::Import;

use crate::{Files, Link, Origin, Writer};

type File<'a> = (&'a str, &'a str);

const JOBS: File<'_> = ("jobs.csv", "submit,runtime,nodes,gpus\n0,60,1,8\n5,60,1,8\n");
const MAIN: File<'_> =
    ("slurm.conf", "ClusterName=a\nGresTypes=gpu\nInclude conf.d/gpu.conf\nPartitionName=all Nodes=ALL\n");
const NODES: File<'_> = ("gpu.conf", "NodeName=g[1-4] CPUs=8 Gres=gpu\n");
const GRES: File<'_> = ("gres.conf", "NodeName=g[1-4] Name=gpu File=/dev/nvidia[0-7]\n");
const UNDATED: File<'_> =
    ("squeue.txt", "JOBID PARTITION NAME USER ST TIME NODES NODELIST(REASON)\n7 all a ann R 5:00 1 g1\n");

fn example() -> String {
    std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../traces/snapshots/example.txt"))
        .unwrap()
}

fn add(import: &mut Import, files: &[File<'_>]) {
    import
        .add(files.iter().map(|(name, text)| InputFile::unexamined(name, text.as_bytes().into())).collect());
    import.read_at_once().unwrap();
}

fn of(files: &[File<'_>]) -> Import {
    let mut import = Import::default();
    import.clock = Some((1_767_620_000, -18_000));
    add(&mut import, files);
    import
}

#[test]
fn a_link_needs_all_files_of_its_run_with_any_line_endings() {
    let example = example();
    for (files, choice) in [
        (&[GRES, JOBS, MAIN, NODES][..], FleetChoice::Described),
        (&[("now.txt", &example)], FleetChoice::Now),
        (&[MAIN, NODES, UNDATED], FleetChoice::Now),
    ] {
        let sent = of(files).source(choice, 3).unwrap();
        let link = Link { origin: Origin::of(&sent, Files::default()).unwrap(), ..Link::default() };
        let origin = Link::read(&Writer::default().write(&link).unwrap()).unwrap().origin;
        let mut receiver = Import::default();
        for (name, text) in files.iter().rev() {
            assert!(origin.source(Files::of(&receiver, None)).is_err());
            add(&mut receiver, &[(name, &text.replace('\n', "\r\n"))]);
        }
        let [sent, received] = [sent, origin.source(Files::of(&receiver, None)).unwrap()].map(|source| {
            let mut world = source.world().unwrap();
            world.run_until(world.now().max(SimTime::from_secs(90)), u64::MAX);
            (world.now(), world.digest(), world.site().clone())
        });
        assert_eq!(sent, received);
    }
}
