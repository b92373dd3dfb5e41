// A made-up sacct dump of any length, and a cluster that it keeps busy.

export const DUMP_CONF = 'ClusterName=made\nSelectType=select/cons_tres\nNodeName=n[01-64] CPUs=32 RealMemory=256000\nPartitionName=batch Nodes=ALL Default=YES\n';

/** @param {number} jobs */
export function dump(jobs) {
  const rows = Array.from({ length: jobs }, (_, n) => {
    const [at, nodes] = [new Date(Date.UTC(2026, 0, 1) + n * 90_000).toISOString().slice(0, 19), 1 + (n % 3)];
    return `${n + 1}|user${n % 211}|lab${n % 17}|batch|${at}|${at}|00:${10 + ((n * 7) % 50)}:00|01:00:00|COMPLETED|${nodes}|${nodes * 32}|billing=${nodes * 32},cpu=${nodes * 32},mem=${nodes * 64}G,node=${nodes}\n`;
  });
  return `JobID|User|Account|Partition|Submit|Start|Elapsed|Timelimit|State|NNodes|NCPUS|AllocTRES\n${rows.join('')}`;
}

/**
 * Opens a short dump with its cluster and runs it, which needs the engine module.
 * @param {import('./visit.mjs').Visit} visited
 */
export async function runDroppedTrace(visited) {
  await visited.frame.evaluate((files) => {
    for (const [name, text] of files) window.wasmBindings.switchyard_open_file(name, new TextEncoder().encode(text));
  }, [['jobs.txt', dump(20)], ['slurm.conf', DUMP_CONF]]);
  await visited.act({ run_imported: { fleet: 'described' } });
  await visited.until('the dropped trace', (state) => state.jobs === 20 && state.nodes.length === 64);
}
