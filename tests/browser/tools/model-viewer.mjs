// <model-viewer> with a turning torus, as the peer in the hero's benchmark.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const VERSION = '4.4.0';
const [AROUND, ACROSS] = [48, 24];

/** Fetches its script with npm. It isn't a development dependency, because no check needs it. */
export function modelViewerScript() {
  const cwd = mkdtempSync(join(tmpdir(), 'model-viewer-'));
  try {
    const tarball = String(execFileSync('npm', ['pack', '--silent', `@google/model-viewer@${VERSION}`], { cwd })).trim();
    return execFileSync('tar', ['-xzOf', tarball, 'package/dist/model-viewer.min.js'], { cwd, maxBuffer: 1e8 });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** A glTF file with 2,304 triangles. */
export function torus() {
  const [points, indices] = /** @type {number[][]} */ ([[], []]);
  for (let u = 0; u < AROUND; u += 1) {
    for (let v = 0; v < ACROSS; v += 1) {
      const [a, b] = [(2 * Math.PI * u) / AROUND, (2 * Math.PI * v) / ACROSS];
      points.push((2 + Math.cos(b)) * Math.cos(a), (2 + Math.cos(b)) * Math.sin(a), Math.sin(b));
      for (const [du, dv] of [[0, 0], [1, 0], [1, 1], [0, 0], [1, 1], [0, 1]]) indices.push(((u + du) % AROUND) * ACROSS + ((v + dv) % ACROSS));
    }
  }
  const arrays = [new Float32Array(points), new Uint16Array(indices)];
  return Buffer.from(JSON.stringify({
    asset: { version: '2.0' },
    scenes: [{ nodes: [0] }],
    nodes: [{ mesh: 0 }],
    materials: [{}],
    meshes: [{ primitives: [{ attributes: { POSITION: 0 }, indices: 1, material: 0 }] }],
    accessors: [
      { bufferView: 0, componentType: 5126, type: 'VEC3', count: AROUND * ACROSS, min: [-3, -3, -1], max: [3, 3, 1] },
      { bufferView: 1, componentType: 5123, type: 'SCALAR', count: indices.length },
    ],
    bufferViews: arrays.map(({ byteLength }, buffer) => ({ buffer, byteLength })),
    buffers: arrays.map(({ buffer, byteLength }) => ({ byteLength, uri: `data:application/octet-stream;base64,${Buffer.from(buffer).toString('base64')}` })),
  }));
}
