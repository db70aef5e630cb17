// The flags above the diagram: labels do not cover each other.

import { expect, test } from 'vitest';
import { drawFlags } from '../../src/page/draw/flags.ts';
import { layOut } from '../../src/page/draw/geometry.ts';
import type { Scene, Surface } from '../../src/page/draw/scene.ts';
import { LIGHT } from '../../src/page/theme/palette.ts';
import { broken } from './staged.ts';

/** The texts that are drawn for violations at these times, in a window of one second. */
function labelsOf(...timesUs: readonly number[]): readonly string[] {
  const texts: string[] = [];
  const surface: Partial<Surface> = {
    measureText: () => ({ width: 40 }) as TextMetrics,
    fillRect: () => undefined,
    fillText: (text) => {
      texts.push(text);
    },
  };
  const landmarks = timesUs.map((timeUs, i) => ({
    type: 'violation' as const,
    event: i + 1,
    timeUs,
    node: 1,
    text: '',
  }));
  const scene: Scene = {
    view: { ...broken.view, landmarks },
    index: broken.index,
    palette: LIGHT,
    slice: null,
    geometry: layOut(1000, 400, { fromUs: 0, toUs: 1_000_000 }, [1], []),
    filter: { nodes: new Set(), kinds: new Set(), stretch: null },
  };
  drawFlags(surface as Surface, scene);
  return texts;
}

test('violations far from each other have a label each', () => {
  expect(labelsOf(200_000, 600_000)).toEqual(['violation', 'violation']);
});

test('three violations in a short time have as many labels as there is room for', () => {
  expect(labelsOf(600_000, 601_000, 602_000)).toHaveLength(2);
});
