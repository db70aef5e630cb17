/** The neighbours that the workload `broadcast` suggests to each node. */
import { at } from '../../base/assert.ts';

export const TOPOLOGIES = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const;
export type TopologyName = (typeof TOPOLOGIES)[number];

/** Returns the names of the neighbours of each node. */
export function topologyOf(name: TopologyName, nodes: readonly string[]): Readonly<Record<string, readonly string[]>> {
  const areNeighbours = neighbourhood(name, nodes.length);
  return Object.fromEntries(
    nodes.map((node, i) => [node, nodes.filter((_, j) => i !== j && areNeighbours(Math.min(i, j), Math.max(i, j)))]),
  );
}

/** Returns whether nodes `i` and `j` are neighbours, for i < j. */
function neighbourhood(name: TopologyName, count: number): (i: number, j: number) => boolean {
  switch (name) {
    case 'grid': {
      const side = Math.ceil(Math.sqrt(count));
      return (i, j) => j === i + side || (j === i + 1 && j % side !== 0);
    }
    case 'line':
      return (i, j) => j === i + 1;
    case 'total':
      return () => true;
    case 'tree':
      return neighbourhood('tree2', count);
    case 'tree2':
    case 'tree3':
    case 'tree4': {
      const branches = Number(at(name.split('tree'), 1));
      return (i, j) => i === Math.floor((j - 1) / branches);
    }
  }
}
