/**
 * Lists the faults that can be injected at a given moment of a run, and the repairs, as actions for
 * `withFault` with a description. It offers only actions that would change something. For example, it does
 * not offer to crash a node that is down.
 */
import type { FaultAction } from '../../kernel/plan.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { System } from '../../system-interface/system.ts';
import { describeFault } from '../runs/fault-words.ts';
import type { LinkSpan, RunView } from './run-view.ts';

export interface AvailableFault {
  readonly action: FaultAction;
  /** A description, such as `crash node 2`. */
  readonly text: string;
  /**
   * The nodes that the action affects. The page lists the action under the first of them, or under the
   * cluster if there are three or more.
   */
  readonly nodes: readonly NodeId[];
}

/** A pause lasts for the duration of the chaos phase divided by this number. */
const PAUSE_PART = 10;

/**
 * Returns the available faults after everything that happens in the microsecond of `event`, because that is
 * when a fault with this time is injected. Returns nothing after the final heal, or at the end of the run,
 * because faults have no effect there.
 */
export function availableFaults(
  view: RunView,
  event: number,
  system: Pick<System, 'timers'>,
): readonly AvailableFault[] {
  const atUs = view.events.timeUs[event] ?? view.endUs;
  if (!mayStrike(view, atUs)) return [];
  return [
    ...view.nodes.flatMap((node) => ofNode(view, node, atUs, system.timers)),
    ...ofLinks(view, atUs),
    ...ofGroups(view, atUs),
  ].map(({ action, nodes }) => ({
    action,
    nodes,
    text: describeFault(action, { subject: null, nodes: view.nodes, command: String }),
  }));
}

/** Whether a fault at this time has an effect. The final heal ends all faults. */
function mayStrike(
  {
    testCase: {
      plan: { phases },
    },
    endUs,
  }: RunView,
  atUs: Micros,
): boolean {
  return atUs < endUs && (phases.calmUs > 0 ? atUs < phases.chaosUs : atUs <= phases.chaosUs);
}

type Offer = Omit<AvailableFault, 'text'>;

function ofNode(view: RunView, node: NodeId, atUs: Micros, timers: readonly string[]): readonly Offer[] {
  const nodes = [node];
  const offer = (action: FaultAction): Offer => ({ action, nodes });
  const span = view.nodeSpans.findLast((each) => each.node === node && each.fromUs <= atUs);
  switch (span?.state) {
    case undefined:
    case 'refused':
    case 'retired':
      return [];
    case 'down':
      return [offer({ type: 'restart', node })];
    case 'paused':
      return [offer({ type: 'crash', node })];
    default:
      return [
        offer({ type: 'crash', node }),
        offer({ type: 'pause', node, forUs: Math.ceil(view.testCase.plan.phases.chaosUs / PAUSE_PART) }),
        ...timers.map((timer) => offer({ type: 'fireTimer', node, timer })),
      ];
  }
}

function ofLinks(view: RunView, atUs: Micros): readonly Offer[] {
  const { nodes } = view;
  const closed = closedAt(view, atUs);
  const isOpen = (from: NodeId, to: NodeId): boolean => !closed.some((link) => link.from === from && link.to === to);
  return nodes.flatMap((from) =>
    nodes
      .filter((to) => to !== from && isOpen(from, to))
      .map((to) => ({ action: { type: 'cut', from, to }, nodes: [from, to] })),
  );
}

/**
 * Isolating one node, partitioning the first half of the nodes from the second half, and healing all links.
 */
function ofGroups(view: RunView, atUs: Micros): readonly Offer[] {
  const { nodes } = view;
  if (nodes.length < 2) return [];
  const closed = closedAt(view, atUs);
  const isAlone = (node: NodeId): boolean =>
    closed.filter(({ from, to }) => from === node || to === node).length === 2 * (nodes.length - 1);
  const half = Math.floor(nodes.length / 2);
  const groups = [nodes.slice(0, half), nodes.slice(half)];
  const isolate = (node: NodeId): Offer => ({ action: { type: 'isolate', node, mates: 0 }, nodes: [node] });
  return [
    ...nodes.filter((node) => !isAlone(node)).map(isolate),
    ...(nodes.length > 2 ? [{ action: { type: 'partition', groups }, nodes } as const] : []),
    ...(closed.length > 0 ? [{ action: { type: 'heal' }, nodes } as const] : []),
  ];
}

/** A link that opens in the same microsecond is already open when the fault is injected. */
function closedAt({ closedLinks }: RunView, atUs: Micros): readonly LinkSpan[] {
  return closedLinks.filter(({ fromUs, toUs }) => fromUs <= atUs && atUs < toUs);
}
