//! Tests for reading the sets of files that users typically pick.
#![allow(clippy::unwrap_used)]

use super::*;

const CPU: (&str, &str) = ("cpu.conf", "NodeName=c[1-3] CPUs=8\n");
const GPU: (&str, &str) = ("gpu.conf", "NodeName=g[1-2] CPUs=4 Gres=gpu\n");
const GRES: (&str, &str) = ("gres.conf", "NodeName=g[1-2] Name=gpu File=/dev/nvidia[0-3]\n");
const TOPOLOGY: (&str, &str) = ("topology.conf", "SwitchName=s Nodes=c[1-3],g[1-2]\n");

fn roles(read: &SiteFiles) -> Vec<Role> {
    read.roles.iter().map(|(_, role)| *role).collect()
}

/// The numbers of racks, CPUs and GPUs.
fn size(read: &SiteFiles) -> (usize, u32, u32) {
    let fleet = read.fleet.as_ref().unwrap().build().unwrap();
    (fleet.racks().len(), fleet.capacity().cpus, fleet.capacity().gpus)
}

#[test]
fn file_roles_do_not_depend_on_order_or_include_style() {
    for includes in [
        "Include conf.d/cpu.conf\ninclude conf.d/gpu.conf",
        "Include /etc/slurm/cpu.conf\nInclude \"/etc/slurm/%c.conf\" # GPUs",
        "Include /etc/slurm/conf.d/*.conf",
        "Include conf.d/*.conf\nInclude gpu.conf",
    ] {
        let main = format!("ClusterName=GPU\nTopologyPlugin=topology/tree\n{includes}\n");
        let site = ("s.json", r#"{"qos": [{"name": "low"},]}"#);
        let mut files =
            [("ours.conf", &*main), CPU, GPU, GRES, TOPOLOGY, site, ("cgroup.conf", "ConstrainCores=yes")];
        let mut expected = [
            Role::Main,
            Role::Included,
            Role::Included,
            Role::Gres,
            Role::Topology,
            Role::Site,
            Role::Unused,
        ];
        for _ in 0..files.len() {
            let read = SiteFiles::read(&files).unwrap();
            assert_eq!((roles(&read), size(&read)), (expected.to_vec(), (1, 32, 8)), "{includes}");
            files.rotate_left(1);
            expected.rotate_left(1);
        }
    }
}

#[test]
fn all_missing_includes_are_named() {
    let main = ("slurm.conf", "Include a/cpu.conf\nInclude b/cpu.conf\nInclude c/*.part\n");
    let error = SiteFiles::read(&[main, CPU]).unwrap_err();
    assert_eq!(error.missing, ["b/cpu.conf", "c/*.part"]);
    insta::assert_snapshot!(error.to_string(), @"slurm.conf, line 2: can't include b/cpu.conf: it is not among the files provided; add it, as well as c/*.part");
}

#[test]
fn folders_distinguish_files_with_the_same_name() {
    let main = ("etc/slurm.conf", "Include new/all.conf\n");
    let all = ("etc/new/all.conf", "Include n.conf\n");
    let read = SiteFiles::read(&[main, all, ("etc/new/n.conf", CPU.1), ("etc/n.conf", GPU.1)]).unwrap();
    assert_eq!(size(&read), (1, 24, 0));
    insta::assert_snapshot!(read.notes[0], @"etc/n.conf is not used: etc/slurm.conf does not include it.");
}

#[test]
fn a_missing_slurm_conf_is_reported_and_traces_are_not_site_files() {
    let read = SiteFiles::read(&[GRES]).unwrap();
    assert_eq!(read.notes, ["gres.conf is not used: add the slurm.conf that it belongs to."]);
    let notes = |text| SiteFiles::read(&[("file", text)]).unwrap().notes;
    assert_eq!(notes("submit,runtime,cpus\n"), ["file is not used: it is a job trace."]);
    assert_eq!(notes(""), ["file is not used: it is empty."]);
}
