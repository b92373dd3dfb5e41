//! The examples in the help. Lines fit 80 columns, because clap wraps help text at the edge of the terminal.

/// What the example does, and its commands.
pub(super) type Example = (&'static str, &'static str);

pub(super) const OVERVIEW: &str = "\
Examples:
  # Try it without any files
  switchyard compare --generate yard:300:0 --seeds 0..9 --policies fcfs,easy
  switchyard now --example --job 4661

  # Use your own cluster's jobs and settings
  TZ=UTC sacct --allusers --duplicates --parsable2 --format=ALL \\
      --starttime 2026-01-01 > jobs.txt
  TZ=UTC sacctmgr -P show event Start=2026-01-01 > events.txt
  TZ=UTC sacctmgr -P show reservation Clusters=NAME Start=2026-01-01 \\
      format=Cluster,Name,Start,End,NodeNames,TRES,Flags > reservations.txt
  switchyard inspect jobs.txt
  switchyard replay jobs.txt events.txt reservations.txt \\
      --slurm-conf /etc/slurm/slurm.conf
  switchyard compare jobs.txt --slurm-conf /etc/slurm/slurm.conf \\
      --policies slurm-conf,slurm-conf+bf_window=2880,easy --slices 10
  switchyard explain 4711 jobs.txt --slurm-conf /etc/slurm/slurm.conf \\
      --at 2026-01-14T09:30

Run `switchyard <COMMAND> --help` for more examples.";

/// `-h` shows the first example of a command, and `--help` shows all of them.
#[rustfmt::skip]
pub(super) const BY_COMMAND: [(&str, &[Example]); 18] = [
    ("replay", &[
        ("Replay 500 generated jobs with EASY backfill",
         "switchyard replay --generate yard:500:1 --policy easy"),
        ("Replay your own jobs with your cluster's settings",
         "switchyard replay jobs.txt --slurm-conf /etc/slurm/slurm.conf"),
        ("Change the queue order and node selection",
         "switchyard replay --generate yard:500:1 --policy easy --order shortest \\\n    --placement topology --json"),
        ("Tune Slurm's backfill scheduler",
         "switchyard replay --generate seed-lab:300:5 --policy slurm \\\n    --param bf_window=2880 --param bf_interval=60"),
        ("Print all metrics, with time limits three times the runtime",
         "switchyard replay --generate seed-lab:300:5 --policy multifactor-slurm \\\n    --limits padded:3 --metrics"),
        ("Save the schedule as a table and as charts",
         "switchyard replay my.swf --procs 100 --policy easy --starts starts.csv \\\n    --gantt schedule.svg --curves queue.png"),
    ]),
    ("explain", &[
        ("Why was job 4711 still pending at 14:30?",
         "switchyard explain 4711 jobs.txt --at 2026-03-01T14:30 \\\n    --slurm-conf /etc/slurm/slurm.conf"),
        ("Explain why a job in a kubectl dump is pending",
         "switchyard explain ml/train cluster.json"),
        ("Explain a job's state one day into an SWF trace",
         "switchyard explain 4711 jobs.swf --at 86400 --policy easy"),
        ("Use a generated workload",
         "switchyard explain 120 --generate seed-lab:300:5 --at 14000 \\\n    --policy multifactor-easy"),
    ]),
    ("now", &[
        ("When will job 4661 start, and what if eight nodes are drained?",
         "switchyard now --example --job 4661 --drain 'gpu[09-16]'"),
        ("Take a snapshot on your cluster, then ask about one job",
         "switchyard now --script > switchyard-snapshot.sh\nsh switchyard-snapshot.sh snapshot.txt\nswitchyard now snapshot.txt --job 4711"),
        ("Try two other policies",
         "switchyard now snapshot.txt --policy easy --policy slurm-conf+bf_window=2880"),
    ]),
    ("compare", &[
        ("Measure the benefit of backfill on ten generated workloads",
         "switchyard compare --generate yard:300:0 --seeds 0..9 --policies fcfs,easy"),
        ("Try a longer backfill window, and write a report",
         "switchyard compare --generate seed-lab:300:0 --seeds 0..9 \\\n    --policies slurm,slurm+bf_window=2880 --html report.html"),
        ("Compare your cluster's settings with EASY backfill on your own jobs",
         "switchyard compare jobs.txt --slurm-conf /etc/slurm/slurm.conf \\\n    --policies slurm-conf,easy --slices 10"),
        ("Compare kube-scheduler with Slurm on generated jobs",
         "switchyard compare --generate k8s-lab:300:0 --repeats 5 \\\n    --policies kube-scheduler,multifactor-slurm"),
        ("Try bin packing on your own pods. Add more dumps if finished pods get deleted",
         "kubectl get nodes,pods -A -o json > cluster.json\nswitchyard compare cluster.json --repeats 10 --html report.html \\\n    --policies kube-scheduler,kube-scheduler-pack"),
        ("See how much eight more nodes would help",
         "switchyard compare --hardware dgx-h100 --nodes 32 --mix research \\\n    --load 90%gpu --policies easy-machine --what-if nodes=+8"),
        ("Run the shortest jobs first",
         "switchyard compare my.swf --procs 100 --policies easy,easy+order=shortest \\\n    --slices 20 --json"),
    ]),
    ("sweep", &[
        ("Try two backfill windows",
         "switchyard sweep --generate yard:300:0 --policy slurm --vary bf_window=60,1440"),
        ("Vary the policy and the load together",
         "switchyard sweep --generate poisson:2000:0 --procs 256 --seeds 0..4 \\\n    --vary policy=fcfs,easy --vary load=0.8..1.2:0.1 -o load.csv"),
        ("Find out how many nodes the jobs need",
         "switchyard sweep --generate seed-lab:300:0 --seeds 0..4 --cpus 8 --gpus 2 \\\n    --vary nodes=12..20:4 --vary policy=slurm,easy -o nodes.csv"),
        ("Tune a slurm.conf on your own jobs",
         "switchyard sweep jobs.txt --slurm-conf slurm.conf --slices 5 \\\n    --vary bf_interval=30..120:30 -o interval.csv"),
        ("Run a large sweep as a Slurm job array",
         "switchyard sweep --generate seed-lab:300:0 --seeds 0..99 \\\n    --vary policy=easy,conservative --submit slurm > sweep.sh"),
        ("Run one of eight shards yourself",
         "switchyard sweep --generate seed-lab:300:0 --seeds 0..99 \\\n    --vary policy=easy,conservative --shard 2/8 -o part-2.csv"),
    ]),
    ("merge", &[
        ("Merge the shards written by a job array",
         "switchyard merge results.shard-*.csv -o results.csv"),
    ]),
    ("figure", &[
        ("Draw each figure of a Hugo post, for its feed",
         "switchyard figure content/posts/backfill.md -o static/figures"),
        ("Draw one of them for a slide",
         "switchyard figure post.html --id backfill --theme dark -o backfill.png"),
    ]),
    ("run", &[
        ("Watch the cluster recover from a leader crash",
         "switchyard run --example --events"),
        ("Measure the cost of the last intervention in your own scenario",
         "switchyard run scenario.json --baseline"),
    ]),
    ("check", &[
        ("Try 2000 random fault schedules",
         "switchyard check --seeds 2000"),
        ("Disable one safety rule, then replay the failure that it causes",
         "switchyard check --sabotage durable_votes --scenarios .\nswitchyard run durable_votes.json"),
        ("Test every safety rule",
         "switchyard check --sabotage all"),
    ]),
    ("lab", &[
        ("Play one of the labs from the web page",
         "switchyard lab traces/labs/backfill.json --press Later --press '30 min'"),
        ("Measure a metric in a lab over 100 seeds",
         "switchyard lab traces/labs/leader-lost.json --seeds 100 \\\n    --measure elected:since_act"),
    ]),
    ("incident", &[
        ("Investigate a random incident. Add --reveal to see the answer",
         "switchyard incident show 4711 --run 'sinfo -R' --run sacct"),
        ("Benchmark a built-in agent",
         "switchyard incident run --answerer walk --seeds 3"),
        ("Benchmark your own agent",
         "switchyard incident run --config C --output answers.jsonl -- ./my-agent\nswitchyard incident score answers.jsonl"),
    ]),
    ("mcp", &[
        ("Configure your MCP client to start this command",
         "switchyard mcp 4711"),
    ]),
    ("inspect", &[
        ("Summarize the output of sacct",
         "switchyard inspect jobs.txt"),
        ("Summarize a compressed SWF trace as JSON",
         "switchyard inspect KTH-SP2-1996-2.1-cln.swf.gz --json"),
        ("See which of your settings are modeled",
         "switchyard inspect /etc/slurm/slurm.conf"),
        ("Look up the expected all-reduce bandwidth for two DGX H100 nodes",
         "switchyard inspect dgx-h100 --nodes 2 --collective all-reduce --bytes 8GiB"),
    ]),
    ("convert", &[
        ("Convert the output of sacct to the Standard Workload Format",
         "switchyard convert jobs.txt -o jobs.swf"),
        ("Read from a pipe",
         "sacct -a -X -P -S 2026-01-01 --format=ALL \\\n    | switchyard convert - --to csv > jobs.csv"),
        ("Replace the time limits with the actual runtimes",
         "switchyard convert KTH-SP2-1996-2.1-cln.swf.gz -o kth.json --limits exact"),
        ("Map the columns of a CSV file",
         "switchyard convert philly.csv -o jobs.csv --columns \\\n    submit=timestamp,runtime=duration,gpus=num_gpus,account=cluster"),
    ]),
    ("generate", &[
        ("Write 500 GPU jobs, generated with seed 1",
         "switchyard generate yard:500:1 -o jobs.csv"),
        ("Generate a 95% load for 512 CPUs",
         "switchyard generate poisson:100000:1:95% --procs 512 --to swf \\\n    | gzip > load.swf.gz"),
    ]),
    ("pods", &[
        ("Reproduce the FGD paper's experiment: random order, 130% of GPU capacity",
         "switchyard pods openb_pod_list_default.csv \\\n    --nodes openb_node_list_gpu_node.csv --policy fgd --demand 1.3 --seed 42"),
    ]),
    ("completions", &[
        ("Bash",
         "switchyard completions bash \\\n    > ~/.local/share/bash-completion/completions/switchyard"),
        ("Zsh",
         "switchyard completions zsh > ~/.zfunc/_switchyard"),
        ("Fish",
         "switchyard completions fish > ~/.config/fish/completions/switchyard.fish"),
    ]),
    ("man", &[
        ("Install the man pages, then read one",
         "switchyard man ~/.local/share/man/man1 && man switchyard-compare"),
    ]),
];
