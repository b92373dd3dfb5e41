//! Damaged files for every parser: seeds and mutations. Shared by a short test and the example that runs for as long as one
//! likes.

#[path = "rules.rs"]
mod rules;

use rand::{Rng as _, RngExt as _};
use switchyard_model::{Stream, stream};
use switchyard_workload::Format;

use rules::{fleet_yaml, gres_conf, jobs, kubernetes, nodes, pods, slurm_conf, table, topology_conf, words};

/// A parser and files that it reads.
pub(crate) struct Target {
    pub(crate) name: &'static str,
    run: fn(&[u8]),
    pub(crate) seeds: &'static [&'static str],
}

const SWF: &[&str] = &[
    "Log\n\"; MaxProcs: 8\";;\n;1;0;5;90,5;16;-1;-1;16;3.600;-1;1;7;3;-1;-1;-1;-1;-1\nTotal;;\n",
    "1 9 0 60 2 1 1 2 90 4 1 6 1 1 -1 1 1 1 {4,4} q_2h 1:ppn=2\r",
    "; Version: 2.2\n; MaxProcs: 100\n; UnixStartTime: 843480013\n; Partition: 7 gpu\n1 10 5 60 8 489.5 1000 8 120 2000 1 7 3 4 2 7 -1 -1\n\
     2 12.5 -1 489 4 -1 -1 -1 -1 -1 0 -1 3 -1 -1 1 1 30\n3 20 0 0 -1 -1 -1 -1 60 -1 5 8 -1 -1 -1 -1 -1 -1 9 9\n",
    ";MaxNodes:64\r\n\t18446744073709551615 0 0 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1\r\n0 0 0 1 1 1 1 1 1 1 2 1 1 1 1 1 1 1\r\n",
];
const SACCT: &[&str] = &[
    "Jobs\nJob ID,User,Submit,Start,End,Elapsed,NCPUS,ReqTRES,AllocTRES,JobName\n7.0,a,1/14/26 8:00 AM,46036.5,46036.75,0.25,1K,cpu=1,node=1,cpu=2,x,y\n7,,5 Jan 2026,,,1:30,2E+00,,,\n",
    "JobID      Submit  Elapsed    State NCPUS \n------ ---------- -------- -------- ----- \n1      1767600000 00:10:00 RESIZING     4 \n1      1767600600 00:10:00 CANCELL+     2 \n2.bat+\n",
    "JobID|JobIDRaw|Cluster|User|Account|State|Submit|Start|Elapsed|Timelimit|NNodes|NCPUS|ReqMem|AllocTRES|NodeList|JobName|Partition|QOS\n\
     100|100|c|ann|bio|COMPLETED|2020-01-01T00:00:00|2020-01-01T00:00:05|00:10:00|01:00:00|2|16|4000Mn|cpu=16,mem=8000M,node=2,gres/gpu:a=2|n[1-2]|j||o\nb|p|q\n\
     101_[1-5,9%2]|101|c|bob|bio|CANCELLED by 7|2020-01-01T00:00:00|2020-01-01T00:00:05|1-00:10:00|Partition_Limit|1|16|2147486648Mn||n1|x|p|q\n\
     102+1.batch|102|c|||NODE_FAIL|2020-01-01T00:00:00|Unknown|00:10:00|UNLIMITED|1|1|0n||None assigned|y||\n\
     102+1|102|c|||REQUEUED|2020-01-01T00:00:00|2020-01-01T00:00:00|00:10:00|INVALID|1|1|0n||n3|y||\n",
    "JobID|Submit|ElapsedRaw|TimelimitRaw|State|AllocCPUS|SubmitLine|\n1|2020-01-01T00:00:00|5|Partition_Limit|TIMEOUT|2|sbatch a|b\n --x|\n",
    "JobID|Comment|Constraints|Submit|Start|ElapsedRaw|State|NCPUS|ReqTRES|AllocGRES|Reservation\n\
     1|c|(a|b)&c|2020-01-01T00:00:00|2020-01-01T00:00:05|5|COMPLETED|2|gres/gpu:a100=1,gres/gpu:t4=1|gpu:t4:1|r\n\
     2||[a*2&b]|2020-01-01T00:00:00|2020-01-01T00:00:05|5|COMPLETED|2||gpu:t4:1(IDX:0)|\n",
];
const BATSIM: &[&str] = &[
    r#"{"nb_res":4,"jobs":[{"id":"w!1","subtime":1.5,"walltime":10,"res":4,"profile":"p"},{"id":2,"subtime":0,"res":1,"profile":"r"}],
      "profiles":{"p":{"type":"delay","delay":5},"q":{"type":"parallel","cpu":[1]},"r":{"type":"composed","repeat":3,"seq":["p","p"]}}}"#,
];
const CSV: &[&str] = &[
    "Process  Arrival Time  Burst Time (ms)\nP1  0  8\nP2  1  4\n",
    "year=2025\nJOBID STAT SUBMIT_TIME START_TIME FINISH_TIME RUN_TIME SLOTS\n1 DONE Dec 31 23:00 12/31-23:10:00 Jan  1 00:10 L 3600 second(s) 8\n",
    "Job Submit,Job End,Walltime,Elapsed,Resources,nodes,cpus,nodelist\n2/29 8:00,3/1 9:00,12,0+01:30:00,2:ncpus=4:mem=1gb+n1:ppn=2,2,8,n\n",
    "sep=;\ndates=day-first\n;Times (min);;\nSubmit;Run;Cores;Memory\n;time;;\n05.01.2026 8:00;1,5;1.024;2 GB\n46027,5;1h 30m;n/a;\"1\n\"\nSumme;3;;\n",
    "id_job,time_submit,time_start,time_end,timelimit,state,gres_used,tres_alloc\n1,1767600000000,0,5,4294967295,3,gpu:a:2,\"1=4,4=1,1001=2\"\n2,5,6,9,1,3,,1=2\n",
    "# submit  runtime (h)  nodes procs\n2026/01/05 8:00 PM  1:30 2 \"4\"\n",
    "job_id,submit,runtime,limit,nodes,tasks,cpus,gpus,memory_mib,user,account,partition,qos,qos_factor,status,wait\n\
     1,0,10.5,20,2,,8,1,100,ann,bio,gpu,high,0.5,completed,3\n2,5,-1,60,,4,1,0,0,\"b, \"\"c\"\"\",,,,,killed,\n",
    "timestamp,duration,num_gpus\n2017-10-09 07:01:55,66.0,1\n2017-10-09T06:13:03.5Z,1-00:00:00,8\n",
    "job_id,account,submit_time,duration,gpus,gang_size,priority\n1,research,22.327,2742.097,8,1,0\n2,a,23,1,4,8,500\n",
    "dt;job_id;wall_time;user;wall_limit;n_tasks\n0;1001;15;user5;7;12\n9;1002;-1;u;8;1\n",
];
const GPU_TRACES: &[&str] = &[
    r#"[{"status":"Pass","vc":"v","jobid":"a","submitted_time":"2017-11-01 08:00:00","attempts":[
      {"start_time":"2017-11-01 08:10:00","end_time":"2017-11-01 09:10:00","detail":[{"gpus":["gpu0"]}]},{"start_time":"None"}]}]"#,
    "j,worker,2.0,Terminated,100.0,160.0,600.0,29.3,50.0,T4\nj,ps,1.0,Running,101.0,,400.0,2.0,,\n",
    "job_name,organization,gpu_model,cpu_request,gpu_request,worker_num,submit_time,duration,job_type\n7,13,A10,15,0.5,16,0,500,Spot\n",
    "node_num,gpu_num,submit_time,start_time,end_time,duration,wait\n1,0.25,0,10,70,70,500\n",
];
const KUBERNETES: &[&str] = &[
    r#"{"apiVersion":"v1","items":[
      {"kind":"Node","metadata":{"name":"n"},"status":{"allocatable":{"cpu":"7910m","pods":"1k","nvidia.com/a100":"2"}}},
      {"kind":"Pod","metadata":{"name":"a","creationTimestamp":"2026-01-05T08:00:00Z","labels":{"k":"v"},"ownerReferences":[{"kind":"Job","name":"j"}]},
       "spec":{"nodeName":"n","containers":[{"ports":[{"hostPort":80}],"resources":{"limits":{"nvidia.com/a100":1}}}],
        "resourceClaims":[{"resourceClaimName":"c"}],"volumes":[{"persistentVolumeClaim":{"claimName":"d"}}],
        "topologySpreadConstraints":[{"topologyKey":"z","minDomains":2,"labelSelector":{},"matchLabelKeys":["k"]}]},
       "status":{"startTime":"2026-01-05T08:00:00Z"}},
      {"kind":"Job","metadata":{"name":"j"},"spec":{"activeDeadlineSeconds":60},"status":{"startTime":"2026-01-05T07:59:50Z"}},
      {"kind":"ResourceSlice","spec":{"driver":"gpu.x","nodeName":"n","devices":[{"name":"g","attributes":{"type":{"string":"gpu"}}}]}},
      {"kind":"DeviceClass","metadata":{"name":"gpu.x"},"spec":{"selectors":[{"cel":{"expression":"device.driver == 'gpu.x'"}}]}},
      {"kind":"ResourceClaim","metadata":{"name":"c"},"spec":{"devices":{"requests":[{"deviceClassName":"gpu.x","count":1}]}}},
      {"kind":"PersistentVolumeClaim","metadata":{"name":"d"},"spec":{"volumeName":"v"}},{"kind":"PersistentVolume","metadata":{"name":"v"}}]}"#,
    "apiVersion: v1\nitems:\n- kind: Node\n  metadata: {name: n1}\n  status:\n    allocatable: {cpu: 4}\n- kind: Pod\n  metadata: {name: p}\n  \
     spec: {containers: [{}]}\n---\nkind: ConfigMap\ndata:\n  c: |\n    kind: KubeSchedulerConfiguration\n    \
     profiles: [{plugins: {score: {enabled: [{name: NodeAffinity, weight: 161051}]}}}]\n",
];
const JSON: &[&str] = &[
    "```\n{“format”: \"switchyard-jobs\", /* a */ \"jobs\": [{\"id\":1.0,\"submit_s\":0,\"runtime_s\":2E+00,\"tasks\":3,\"each\":{\"cpus\":1}},], // b\n}",
    r#"{"format":"switchyard-jobs","name":"n","processors":8,"fleet":{"name":"f","classes":[{"name":"n","count":2,"node":{"cpus":4},"nodes_per_rack":2}]},"jobs":[
      {"id":1,"submit_s":1.5,"runtime_s":2,"limit_s":3,"nodes":2,"each":{"cpus":4,"gpus":1,"memory_mib":7},"user":"u","account":"a","terms":{"partition":"p","begin":2000000,"nice":-3,"after":[{"job":1,"kind":"afterok"}]},"status":"failed","wait_s":1},
      {"id":1,"submit_s":0,"runtime_s":2,"tasks":3,"each":{"cpus":1}}]}"#,
];
const CONF: &[&str] = &[
    "ClusterName=x # c\nSchedulerType=sched/backfill\nSchedulerParameters=bf_window=1440,\\\nbf_interval=30\nNodeName=DEFAULT CPUs=4\n\
     NodeName=n[01-10,12] RealMemory=1000 Gres=gpu:a100:2,gpu:1 Feature=a,b\nNodeSet=s Feature=a\nPartitionName=p Nodes=n[01-03],s Default=YES MaxTime=1-0\n\
     Licenses=m:3,k*2\nInclude other.conf\nSelectTypeParameters=CR_Core_Memory\n",
];
const TOPOLOGY: &[&str] = &[
    "SwitchName=s0 Nodes=a[1-4] LinkSpeed=1\nSwitchName=s1 Nodes=b[1-4],c\nSwitchName=t0 Switches=s[0-1]\nSwitchName=t1 Switches=s0,s1\n",
    "---\n- topology: t\n  cluster_default: true\n  tree:\n    switches:\n      - {switch: top, children: 's[1-2]'}\n      - switch: s1\n        nodes: a[1-4]\n\
     \x20     - {switch: s2, nodes: 'b[1-4]'}\n- topology: u\n  block: {block_sizes: [2, 4], blocks: [{block: b, nodes: c}]}\n- {topology: v, flat: true}\n",
    "BlockName=b0 Nodes=a[1-4]\nBlockName=b1 Nodes=b[1-9]\nBlockSizes=4,8\nInclude other.conf\n",
];
const GRES: &[&str] = &[
    "AutoDetect=off\nNodeName=a[1-4] Name=gpu Type=a100 File=/dev/nvidia[0-7] Cores=0-7\nNodeName=b[1-2] Name=gpu Type=h100 Count=4 Flags=x\n\
     Name=gpu File=/dev/nvidia0,/dev/nvidia1\nName=mps Count=800\nNodeName=c AutoDetect=nvml\nName=gpu MultipleFiles=/dev/a,/dev/b\n",
];
const YAML: &[&str] = &[
    "name: lab\ntopology:\n  racksPerSwitch: 2\nnodeClasses:\n  - {name: dgx8, count: 12, gpus: 8, cpus: 96, memoryGi: 1024, nvlink: true, nodesPerRack: 4}\n  - name: &a mid4\n    count: 8\n    gpus: 4\n",
];
const PODS: &[&str] = &[
    "name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,qos,creation_time,deletion_time,scheduled_time\n\
     p0,12000,16384,1,1000,V100M16|T4,LS,0,12537496,0\np1,6000,12288,1,460,,LS,427061,12902960,\np2,1,1,8,1000,,,,,\n",
];
const NODES: &[&str] = &["sn,cpu_milli,memory_mib,gpu,model\nn0,64000,262144,2,P100\nn1,64000,262144,0,\n"];
const WORDS: &[&str] = &[
    "seed-lab:300:5",
    "poisson:9:1:95%",
    "lublin:50:2",
    "yard:3:1",
    "7d..14d",
    "100..200",
    "90m..",
    "1.2",
    "90%",
    "300:7",
    "f:3:1",
    "padded:3",
    "synthetic:5",
];

/// All parsers.
pub(crate) const TARGETS: [Target; 14] = [
    Target { name: "swf", run: |bytes| jobs(bytes, Format::Swf), seeds: SWF },
    Target { name: "sacct", run: |bytes| jobs(bytes, Format::Sacct), seeds: SACCT },
    Target { name: "batsim", run: |bytes| jobs(bytes, Format::Batsim), seeds: BATSIM },
    Target { name: "table", run: table, seeds: CSV },
    Target { name: "gpu_traces", run: |bytes| jobs(bytes, Format::Csv), seeds: GPU_TRACES },
    Target { name: "kubernetes", run: kubernetes, seeds: KUBERNETES },
    Target { name: "json", run: |bytes| jobs(bytes, Format::Json), seeds: JSON },
    Target { name: "slurm_conf", run: slurm_conf, seeds: CONF },
    Target { name: "topology_conf", run: topology_conf, seeds: TOPOLOGY },
    Target { name: "gres_conf", run: gres_conf, seeds: GRES },
    Target { name: "fleet_yaml", run: fleet_yaml, seeds: YAML },
    Target { name: "pods", run: pods, seeds: PODS },
    Target { name: "nodes", run: nodes, seeds: NODES },
    Target { name: "words", run: words, seeds: WORDS },
];

impl Target {
    /// Parses mutated files until `go_on` returns false, and returns how many.
    pub(crate) fn run(&self, seed: u64, mut go_on: impl FnMut(u64) -> bool) -> u64 {
        let mut chance = stream(seed, self.name);
        let mut done = 0;
        while go_on(done) {
            let mut bytes = self.seed(&mut chance).as_bytes().to_vec();
            for _ in 0..chance.random_range(0..8) {
                self.damage(&mut bytes, &mut chance);
            }
            (self.run)(&bytes);
            done += 1;
        }
        done
    }

    fn seed(&self, chance: &mut Stream) -> &'static str {
        self.seeds[chance.random_range(0..self.seeds.len() as u32) as usize]
    }

    fn damage(&self, bytes: &mut Vec<u8>, chance: &mut Stream) {
        let place = |bytes: &[u8], chance: &mut Stream| chance.random_range(0..=bytes.len() as u32) as usize;
        let (one, other) = (place(bytes, chance), place(bytes, chance));
        let (from, to) = (one.min(other), one.max(other));
        match chance.random_range(0..9) {
            0 if from < bytes.len() => bytes[from] ^= 1 << chance.random_range(0..8u32),
            1 if from < bytes.len() => bytes[from] = chance.next_u64() as u8,
            2 => drop(bytes.drain(from..to.min(from + 20))),
            3 => bytes.truncate(to),
            4 => {
                let part = bytes[from..to.min(from + 300)].to_vec();
                bytes.splice(one.min(bytes.len())..one.min(bytes.len()), part);
            }
            5 => {
                let seed = self.seed(chance).as_bytes();
                let (one, other) = (place(seed, chance), place(seed, chance));
                bytes.splice(from..from, seed[one.min(other)..one.max(other)].iter().copied());
            }
            6 => lines(bytes, chance),
            _ => {
                let word = WORDS_TO_PUT[chance.random_range(0..WORDS_TO_PUT.len() as u32) as usize];
                // This usually replaces a number or a word.
                let end = from + bytes[from..].iter().take_while(|byte| byte.is_ascii_alphanumeric()).count();
                bytes.splice(from..end, word.bytes());
            }
        }
    }
}

/// Swaps two lines, or duplicates one.
fn lines(bytes: &mut Vec<u8>, chance: &mut Stream) {
    let mut lines: Vec<Vec<u8>> = bytes.split(|&byte| byte == b'\n').map(<[u8]>::to_vec).collect();
    let count = lines.len() as u32;
    let (one, other) = (chance.random_range(0..count) as usize, chance.random_range(0..count) as usize);
    if chance.random_range(0..2) == 0 {
        lines.swap(one, other);
    } else {
        let line = lines[one].clone();
        lines.insert(other, line);
    }
    *bytes = lines.join(&b'\n');
}

const WORDS_TO_PUT: [&str; 32] = [
    "",
    "-1",
    "0",
    "1",
    "4294967295",
    "4294967296",
    "18446744073709551615",
    "9007199254740993",
    "1e308",
    "-0",
    "NaN",
    "inf",
    "1e-9",
    "0.5",
    "|",
    ";",
    ",",
    "\"",
    "\n",
    "\r\n",
    "\t",
    "[",
    "]",
    "{",
    "}",
    "..",
    "_[1-999999]",
    "[001-999999999]",
    "é\u{1f600}",
    "\u{feff}",
    "UNLIMITED",
    "2020-02-30T24:61:61",
];
