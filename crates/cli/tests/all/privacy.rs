//! With a marker in every name and folder of the input, no HTML report or library link has the marker.

use std::fs;

use switchyard::{LOCAL_PAGE, Show, Simulation};
use switchyard_link::{Base, Link};
use switchyard_test_data::{MARKER, marked};

use crate::common::{scratch, switchyard};

fn queue(team: &str) -> String {
    format!(
        "apiVersion: scheduling.volcano.sh/v1beta1\nkind: Queue\nmetadata:\n  name: {MARKER}{team}\n  \
        annotations: {{owner: {MARKER}}}\nspec:\n  weight: 1\n  capability: {{cpu: 512}}\n"
    )
}

/// The paths of a day's trace, its `slurm.conf` and a queue manifest.
fn inputs(test: &str) -> [String; 3] {
    let folder = scratch(&format!("{MARKER}-{test}"));
    fs::create_dir_all(&folder).unwrap();
    let jobs: String = marked("sample/jobs.txt").split_inclusive('\n').take(60).collect();
    let conf = marked("sample/slurm.conf") + &format!("Include /etc/{MARKER}/more.conf\n");
    fs::write(folder.join("more.conf"), format!("JobSubmitPlugins={MARKER}\n")).unwrap();
    let queues = ["vision", "climate", "language", "robotics"].map(queue).join("---\n");
    [("jobs.txt", jobs), ("slurm.conf", conf), ("queues.yaml", queues)].map(|(name, text)| {
        fs::write(folder.join(name), text).unwrap();
        folder.join(name).to_str().unwrap().to_owned()
    })
}

#[track_caller]
fn assert_unmarked(text: &str) {
    assert_eq!(text.lines().find(|line| line.contains(MARKER)), None);
}

#[test]
fn the_reports_of_the_command() {
    let [jobs, conf, queues] = inputs("command");
    let (report, other_conf) = (scratch("unmarked.html"), format!("slurm-conf={conf}"));
    let questions: [&[&str]; 5] = [
        &["--slurm-conf", &conf, "--policies", "fcfs,easy"],
        &["--slurm-conf", &conf, "--what-if", "nodes=-4"],
        &["--nodes", "12", "--cpus", "64", "--gpus", "8", "--policies", "easy", "--what-if", &other_conf],
        &["--nodes", "16", "--cpus", "64", "--gpus", "8", "--queues", &queues, "--policies", "volcano,fcfs"],
        &["--slurm-conf", &conf, "--queues", &queues, "--policies", "volcano,kai"],
    ];
    for question in questions {
        let said = switchyard(&[&["compare", &jobs, "--html", report.to_str().unwrap()], question].concat());
        assert_eq!(said.code, 0, "{}", said.err);
        let html = fs::read_to_string(&report).unwrap();
        assert!(html.contains("switchyard compare jobs.txt"), "{question:?}");
        assert_unmarked(&html);
    }
}

#[test]
fn generated_jobs_take_no_names_from_the_queues() {
    let ([_, _, queues], report) = (inputs("mix"), scratch("unmarked-mix.html"));
    let mix = "compare --hardware dgx-h100 --nodes 8 --workload level --seeds 1..2 --policies volcano,fcfs --queues";
    let said = switchyard(
        &[&Vec::from_iter(mix.split(' '))[..], &[&queues, "--html", report.to_str().unwrap()]].concat(),
    );
    let html = fs::read_to_string(&report).expect(&said.err);
    assert!(html.contains("<h2>Teams</h2>"));
    assert_unmarked(&html);
}

#[test]
fn the_reports_and_links_of_the_library() {
    let [jobs, conf, queues] = inputs("library");
    let on_slurm = Simulation::new().set("trace", jobs).set("slurm_conf", conf);
    let on_volcano = on_slurm.clone().set("queues", queues).set("policy", "volcano");
    assert_unmarked(&on_slurm.clone().set("policies", "fcfs,easy").compare().unwrap().report().unwrap());
    assert_unmarked(&on_slurm.what_if("nodes=-4").unwrap().report().unwrap());
    for simulation in [on_slurm, on_volcano] {
        let replay = simulation.replay().unwrap();
        assert_unmarked(&replay.report().unwrap());
        let link = Link::read(&replay.scene().unwrap().link(LOCAL_PAGE).unwrap()).unwrap();
        let Base::Scenario(scenario) = link.origin.base else { panic!("the link has no scenario") };
        assert!(scenario.to_json().contains("user-"));
        assert_unmarked(&scenario.to_json());
    }
}

#[test]
fn a_name_that_is_an_ordinary_word_or_a_number_gets_a_pseudonym_too() {
    for name in ["max", "7", "a"] {
        // Only two of the user's jobs ran at a time, although the first job shows that there was room for all.
        let row = |job: u32| format!("60,{},3600,3600,1,1,1,{name}\n", 3_600 * (job / 2));
        let (jobs, report) = (scratch("ordinary.csv"), scratch("ordinary.html"));
        let head = "submit,wait,runtime,limit,nodes,cpus,gpus,user\n0,0,60,60,2,8,8,other\n";
        fs::write(&jobs, head.to_owned() + &String::from_iter((0..12).map(row))).unwrap();
        let [jobs, path] = [&jobs, &report].map(|path| path.to_str().unwrap());
        for question in [["--policies", "fcfs,easy"], ["--what-if", "nodes=+1"]] {
            let cluster = ["--nodes", "2", "--gpus", "8", "--cpus", "8", "--policies", "easy"];
            let cluster = if question[0] == "--policies" { &cluster[..6] } else { &cluster };
            let said = switchyard(&[&["compare", jobs, "--html", path], cluster, &question].concat());
            assert!(
                said.out.replace('\n', " ").contains(&format!("for user {name}")),
                "{}{}",
                said.out,
                said.err
            );
            let html = fs::read_to_string(&report).unwrap();
            assert!(
                html.contains("for user user-1") && !html.contains(&format!("for user {name}")),
                "{html}"
            );
        }
    }
}

#[test]
fn a_library_link_refuses_a_script_with_a_name() {
    let [jobs, conf, _] = inputs("script");
    let script = scratch("weights.rhai").to_str().unwrap().to_owned();
    fs::write(&script, format!("fn priority(job) {{ #{{ {MARKER}vision: 2 }}[job.team] ?? 0 }}")).unwrap();
    let replay =
        Simulation::new().set("trace", jobs).set("slurm_conf", conf).set("script", script).replay().unwrap();
    let refusal = replay.scene().unwrap().link(LOCAL_PAGE).unwrap_err().to_string();
    assert!(refusal.contains("its script contains the name"), "{refusal}");
    assert_unmarked(&replay.report().unwrap());
}
