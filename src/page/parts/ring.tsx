/** The cluster at the current position: the nodes in a circle, and the messages between them. */
import { at } from '../../base/assert.ts';
import type { NodeId } from '../../protocol.ts';
import type { CutSpan, LinkSpan, Travel } from '../../report/recording/run-view.ts';
import { reachOf } from '../draw/messages.ts';
import { familyOf } from '../model/kinds.ts';
import { statusOf } from '../model/node-status.ts';
import { familyColour } from '../theme/families.ts';
import { capitalized } from './format.ts';
import { usePage } from './page-context.ts';

const WIDTH = 280;
const HEIGHT = 216;
const CENTER = { x: WIDTH / 2, y: HEIGHT / 2 };
const RADIUS = { x: 96, y: 80 };
const NODE = 21;
/** The maximum number of messages to draw. The others are left out. */
const MOST = 160;

interface Spot {
  readonly x: number;
  readonly y: number;
}

type Spots = ReadonlyMap<NodeId, Spot>;

export function Ring() {
  const {
    state: { position, filter },
    run,
  } = usePage();
  const nodes = run.view.nodes.filter((node) => !filter.nodes.has(node));
  const spots = new Map(nodes.map((node, i) => [node, spotOf(i, nodes.length)] as const));
  const cuts = run.index.cuts.at(position.timeUs).filter(({ toUs }) => toUs > position.timeUs);
  const travels = run.index
    .underWay(position.event, position.timeUs)
    .filter((travel) => !filter.kinds.has(familyOf(travel)));
  return (
    <section class="panel ring" aria-label="The cluster at this moment">
      <svg
        viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
        role="group"
        aria-label={`${nodes.length} nodes, ${travels.length} messages in transit`}
      >
        {run.index.closedLinks
          .at(position.timeUs)
          .filter(({ toUs }) => toUs > position.timeUs)
          .map((link) => (
            <ClosedLink key={`${link.from}>${link.to}`} link={link} spots={spots} />
          ))}
        {travels.slice(0, MOST).map((travel) => (
          <Flight key={`${travel.sentAt} ${travel.to} ${travel.sentUs}`} travel={travel} spots={spots} />
        ))}
        {nodes.map((node) => (
          <NodeSign key={node} node={node} spot={spots.get(node) ?? CENTER} />
        ))}
      </svg>
      <p class="ring-note">{noteOf(travels, cuts)}</p>
    </section>
  );
}

function noteOf(travels: readonly Travel[], cuts: readonly CutSpan[]): string {
  const messages =
    travels.length === 0
      ? 'No messages in transit'
      : travels.length === 1
        ? '1 message in transit'
        : `${travels.length} messages in transit`;
  return [messages, ...cuts.slice(0, 2).map(({ text }) => capitalized(text))].join('. ');
}

function NodeSign({ node, spot: { x, y } }: { readonly node: NodeId; readonly spot: Spot }) {
  const {
    state: { position, node: selected },
    dispatch,
    run,
  } = usePage();
  const { state, term, tone } = statusOf(run, node, position);
  const isActing = node === at(run.view.events.node, position.event);
  const isSelected = node === selected;
  const onSelect = (): void => {
    dispatch({ type: 'select', node: isSelected ? null : node });
  };
  const words = `Node ${node}: ${state}${term === null ? '' : `, term ${term}`}`;
  const press = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    onSelect();
  };
  return (
    <g
      class={`node-sign tone-${tone}${isActing ? ' acting' : ''}${isSelected ? ' selected' : ''}`}
      role="button"
      tabIndex={0}
      aria-pressed={isSelected}
      aria-label={words}
      onClick={onSelect}
      onKeyDown={press}
    >
      <title>{words}</title>
      <circle class="halo" cx={x} cy={y} r={NODE + 3.5} />
      <circle class="body" cx={x} cy={y} r={NODE} />
      <text x={x} y={y - 2.5}>
        {node}
      </text>
      <text class="small" x={x} y={y + 10}>
        {tone === 'down' || tone === 'paused' ? state : term === null ? '' : `t${term}`}
      </text>
    </g>
  );
}

function Flight({ travel, spots }: { readonly travel: Travel; readonly spots: Spots }) {
  const {
    state: { position },
    run,
    palette,
  } = usePage();
  const from = spots.get(travel.from);
  const to = spots.get(travel.to);
  if (from === undefined || to === undefined || travel.from === travel.to) return null;
  const { start, end } = besideEachOther(from, to);
  const elapsed = (position.timeUs - travel.sentUs) / Math.max(1, travel.endUs - travel.sentUs);
  const share = Math.min(1, Math.max(0, elapsed));
  const reach = share * reachOf(travel);
  const [x, y] = [start.x + (end.x - start.x) * reach, start.y + (end.y - start.y) * reach];
  const colour = familyColour(familyOf(travel), run.index.kinds, palette);
  return (
    <g class={travel.background ? 'flight background' : 'flight'}>
      <title>{`${travel.type}, node ${travel.from} to node ${travel.to}`}</title>
      <line x1={start.x} y1={start.y} x2={end.x} y2={end.y} stroke={colour} class="way" />
      <line x1={start.x} y1={start.y} x2={x} y2={y} stroke={colour} class="gone" />
      {travel.lost === null ? (
        <circle cx={x} cy={y} r={travel.background ? 2.5 : 4} fill={colour} />
      ) : (
        <path d={`M${x - 4} ${y - 4}l8 8M${x - 4} ${y + 4}l8-8`} class="lost" />
      )}
    </g>
  );
}

/** Draws one direction of a link that is blocked, on the side of that direction. */
function ClosedLink({ link: { from, to }, spots }: { readonly link: LinkSpan; readonly spots: Spots }) {
  const [one, other] = [spots.get(from), spots.get(to)];
  if (one === undefined || other === undefined) return null;
  const { start, end } = besideEachOther(one, other);
  return (
    <line class="closed-link" x1={start.x} y1={start.y} x2={end.x} y2={end.y}>
      <title>{`Messages from node ${from} to node ${to} are blocked`}</title>
    </line>
  );
}

/**
 * Returns the ends of a line between two nodes. Each direction has its own side, so that messages in opposite
 * directions do not overlap.
 */
function besideEachOther(from: Spot, to: Spot): { readonly start: Spot; readonly end: Spot } {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const [asideX, asideY] = [-dy * 5, dx * 5];
  return {
    start: { x: from.x + dx * (NODE + 2) + asideX, y: from.y + dy * (NODE + 2) + asideY },
    end: { x: to.x - dx * (NODE + 2) + asideX, y: to.y - dy * (NODE + 2) + asideY },
  };
}

/** Returns the position of a node. The first one is at the top, and the others follow clockwise. */
function spotOf(position: number, count: number): Spot {
  const angle = -Math.PI / 2 + (2 * Math.PI * position) / count;
  return { x: CENTER.x + RADIUS.x * Math.cos(angle), y: CENTER.y + RADIUS.y * Math.sin(angle) };
}
