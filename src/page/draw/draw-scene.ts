/**
 * Draws the space-time diagram for a window of time. It processes only what is inside the window. If there
 * are too many messages of one family to distinguish them, they are counted instead of drawn. Rare messages
 * therefore remain visible.
 */
import { drawAxis } from './axis.ts';
import { drawBands, drawBandWords } from './bands.ts';
import { drawCuts } from './cuts.ts';
import { drawFlags } from './flags.ts';
import { GUTTER } from './geometry.ts';
import { drawMarks } from './marks.ts';
import { drawMessages } from './messages.ts';
import { drawOperations } from './operations.ts';
import type { LeftOut, Scene, Surface } from './scene.ts';
import { clipTo } from './shapes.ts';

export function drawScene(surface: Surface, scene: Scene): LeftOut {
  const {
    geometry: { width, height },
    palette,
  } = scene;
  surface.fillStyle = palette.panel;
  surface.fillRect(0, 0, width, height);
  drawAxis(surface, scene);
  clipTo(surface, GUTTER, 0, width - GUTTER, height);
  drawCuts(surface, scene);
  drawBands(surface, scene);
  const leftOut = drawMessages(surface, scene);
  drawBandWords(surface, scene);
  drawMarks(surface, scene);
  drawOperations(surface, scene);
  drawFlags(surface, scene);
  surface.restore();
  return leftOut;
}
