/** Returns the size of an element, and updates it when it changes. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Surface } from '../draw/scene.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

export function useSize(element: RefObject<HTMLElement | null>): Size {
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const watched = element.current;
    if (watched === null) return undefined;
    const measure = (): void => {
      setSize({ width: watched.clientWidth, height: watched.clientHeight });
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(watched);
    return () => observer.disconnect();
  }, [element]);
  return size;
}

/** Adjusts the canvas to the resolution of the screen, and returns its context. Drawing uses CSS pixels. */
export function surfaceOf(canvas: HTMLCanvasElement, { width, height }: Size): Surface | null {
  const ratio = window.devicePixelRatio;
  const [wide, high] = [Math.round(width * ratio), Math.round(height * ratio)];
  if (canvas.width !== wide) canvas.width = wide;
  if (canvas.height !== high) canvas.height = high;
  const surface = canvas.getContext('2d');
  surface?.setTransform(ratio, 0, 0, ratio, 0, 0);
  return surface;
}
