/**
 * Records the picture of every node after each event that changed it. A picture is drawn when the next event
 * begins, because a node can take a step, write and crash within one event.
 */
import { lastUpTo } from '../../base/ints.ts';
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { NodePicture, Pictures } from '../../system-interface/picture.ts';

/** Called when the picture of a node has changed. `picture` is null if the node is down. */
export type OnDrawn = (node: NodeId, picture: NodePicture | null, event: number, timeUs: Micros) => void;

/** The pictures of one node. Each is valid from its event on. */
export interface Versions {
  readonly events: number[];
  readonly pictures: (NodePicture | null)[];
}

export class PictureRecorder {
  private readonly pictures: Pictures;
  private readonly onDrawn: OnDrawn;
  private readonly versions = new Map<NodeId, Versions>();
  private readonly states = new Map<NodeId, unknown>();
  /** The nodes that the current event may have changed, and the number and time of this event. */
  private readonly changed = new Set<NodeId>();
  private event = 0;
  private timeUs: Micros = 0;

  constructor(nodes: readonly NodeId[], pictures: Pictures, onDrawn: OnDrawn) {
    this.pictures = pictures;
    this.onDrawn = onDrawn;
    for (const node of nodes) this.versions.set(node, { events: [0], pictures: [null] });
  }

  /** The `Watcher` for the run. */
  readonly watch = (moment: Moment): Observer => {
    const changes = (node: NodeId): void => {
      this.changed.add(node);
      this.event = moment.event;
      this.timeUs = moment.nowUs;
    };
    const isUp = (node: NodeId, state: unknown): void => {
      this.states.set(node, state);
      changes(node);
    };
    return {
      began: () => {
        this.draw();
      },
      booted: isUp,
      stepped: (node, _event, _effects, state) => {
        isUp(node, state);
      },
      persisted: changes,
      durable: changes,
      crashed: (node) => {
        // The last picture before a crash is also recorded. It shows, for example, a leader that crashes in
        // the event in which it is elected.
        if (this.changed.has(node)) this.drawNode(node);
        this.states.delete(node);
        changes(node);
      },
    };
  };

  /** Draws the nodes that the last event has changed. */
  draw(): void {
    for (const node of this.changed) this.drawNode(node);
    this.changed.clear();
  }

  of(node: NodeId): Versions {
    return this.versions.get(node) ?? { events: [], pictures: [] };
  }

  private drawNode(node: NodeId): void {
    const { event, timeUs } = this;
    const isDown = !this.states.has(node);
    const picture = isDown ? null : this.pictures.draw(node, this.states.get(node));
    const versions = this.versions.get(node);
    if (versions === undefined || versions.pictures.at(-1) === picture) return;
    versions.events.push(event);
    versions.pictures.push(picture);
    this.onDrawn(node, picture, event, timeUs);
  }
}

/** Returns the picture that is valid after an event. */
export function pictureAt({ events, pictures }: Versions, event: number): NodePicture | null {
  return pictures[lastUpTo(events, event)] ?? null;
}
