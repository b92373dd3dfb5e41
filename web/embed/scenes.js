// The scenes, for pages that don't load the app. src/tests/scenes.rs checks this list against their definitions.

export const SCENES = [
  { name: "cluster", title: "A small cluster", link: "v=2&scene=cluster&workload=level" },
  { name: "llama3", title: "Llama 3's 16,384 GPUs", link: "v=2&scene=llama3" },
  { name: "inference", title: "Inference beside training", link: "v=2&scene=inference" },
  { name: "raft", title: "Raft by hand", link: "v=2&scene=raft" },
  { name: "jobs", title: "Jobs by hand", link: "v=2&scene=jobs&t=28min" },
  { name: "quotas", title: "Kubernetes quotas", link: "v=2&scene=quotas&t=228min&speed=10" },
  { name: "nvl72", title: "NVL72 racks", link: "v=2&scene=nvl72" },
  { name: "compare", title: "Side by side", link: "v=2&scene=compare&t=185min&speed=300" },
  { name: "forecast", title: "When will my job start?", link: "v=2&scene=forecast" },
  { name: "scheduler", title: "Write a scheduler", link: "v=2&scene=scheduler" },
  { name: "operations", title: "What really breaks", link: "v=2&scene=operations" },
];
