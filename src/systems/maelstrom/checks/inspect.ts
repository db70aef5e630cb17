/**
 * The checkers and goals of a cluster of Maelstrom nodes. While the run goes on, they look for programs that break the
 * protocol. At the end, they judge the history of the clients.
 */
import { type CheckerInfo, type Finding, ViolationCollector } from '../../../facts/violation-collector.ts';
import type { Moment, Observer } from '../../../kernel/observer.ts';
import type { Micros, NodeId } from '../../../protocol.ts';
import type { CheckerName, Inspection } from '../../../system-interface/system.ts';
import { nodeName } from '../names.ts';
import { ClientRequests } from '../node/client-requests.ts';
import { type Mistake, quoted } from '../node/mistake.ts';
import { typeIn } from '../node/protocol-message.ts';
import type { JsonObject, Maelstrom, MaelstromNode, MaelstromSettings } from '../vocabulary.ts';
import { WORKLOADS } from '../workloads/workloads.ts';
import { Availability } from './availability.ts';
import { withAdds } from './counter-causes.ts';
import { FinalReads } from './final-reads.ts';
import { FinalWrites } from './final-writes.ts';
import { judgeHistory } from './judge-history.ts';
import { HistoryRecorder } from './recorder.ts';
import { ServiceAnswers } from './service-answers.ts';

const CHECKERS = {
  protocol: {
    name: 'protocol',
    class: 'outcome',
    source: 'https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md',
  },
  answers: { name: 'answers', class: 'outcome', source: 'docs/guides/maelstrom.md, how the test works' },
  history: {
    name: 'history',
    class: 'client',
    source: 'https://github.com/jepsen-io/maelstrom/blob/main/doc/workloads.md',
  },
} as const satisfies Record<string, CheckerInfo>;
type CheckerId = keyof typeof CHECKERS;

export const maelstromCheckers: readonly CheckerName[] = Object.values(CHECKERS).map((checker) => ({
  name: checker.name,
  class: checker.class,
}));

export function inspectMaelstrom(settings: MaelstromSettings, moment: Moment): Inspection {
  const inspector = new Inspector(settings, moment);
  const { violations, unknowns } = inspector.collector;
  return { observer: inspector.observer, violations, unknowns, goals: () => Object.fromEntries(inspector.goals) };
}

/** A campaign lists the goals that no run has reached, so users see which requests never succeed. */
function goalsOf({ workloadName, nemesis }: MaelstromSettings): readonly string[] {
  const replies = Object.keys(WORKLOADS[workloadName].replies).map(replyGoal);
  return [
    'a client was answered',
    ...replies,
    ...(nemesis.includes('crash') ? ['a node restarted', 'a file survived a crash'] : []),
  ];
}

function replyGoal(type: string): string {
  return `a client received ${type}`;
}

class Inspector {
  readonly collector: ViolationCollector;
  readonly goals: Map<string, number>;
  private readonly settings: MaelstromSettings;
  private readonly moment: Moment;
  private readonly history: HistoryRecorder;
  private readonly finalReads: FinalReads;
  private readonly finalWrites = new FinalWrites();
  private readonly availability: Availability;
  private readonly nodes = new Map<NodeId, MaelstromNode>();
  private readonly requests = new ClientRequests();
  private readonly starts = new Set<NodeId>();
  private readonly services = new ServiceAnswers();
  private healedUs = Infinity;
  private healedAt = 0;

  constructor(settings: MaelstromSettings, moment: Moment) {
    this.settings = settings;
    this.moment = moment;
    this.collector = new ViolationCollector(moment);
    this.goals = new Map(goalsOf(settings).map((goal) => [goal, 0]));
    this.history = new HistoryRecorder(WORKLOADS[settings.workloadName]);
    this.finalReads = new FinalReads(settings.workloadName);
    this.availability = new Availability(settings.availability);
  }

  readonly observer: Observer<Maelstrom> = {
    booted: (id, node, recovered) => {
      if (this.starts.has(id)) this.reached('a node restarted');
      if (recovered.length > 0) this.reached('a file survived a crash');
      this.starts.add(id);
      this.nodes.set(id, node);
      this.checkOutput(node);
    },
    stepped: (id, event, _effects, node) => {
      const { served = null } = node;
      if (served !== null) this.services.served(served, this.moment.event);
      if (event.type === 'request') this.requests.arrived(event.request, event.command);
      this.checkOutput(node);
    },
    sent: (from, to) => {
      this.reached(
        to === this.settings.services || from === this.settings.services
          ? 'a service was used'
          : 'nodes exchanged messages',
      );
    },
    undelivered: (_from, to, { text }, _reason, sentAt) => {
      this.finalReads.lost(text, sentAt, to);
    },
    invoked: (client, operation, command) => {
      const { finalWrites = [] } = WORKLOADS[this.settings.workloadName];
      const isFinalWrite = this.isFinal(client) && finalWrites.includes(command.body);
      if (isFinalWrite) this.finalWrites.asked(operation, command.body, this.moment);
      this.history.invoked(client, operation, command, this.moment.event, this.isFinal(client) && !isFinalWrite);
    },
    attempted: (client, operation, request, node) => {
      this.services.attempted(client, operation, request);
      if (!this.isFinal(client)) return;
      if (this.finalWrites.has(operation)) this.finalWrites.attempted(operation, request);
      else this.finalReads.asked(operation, node, this.moment);
    },
    returned: (client, operation, answer) => {
      this.services.returned(client, operation, this.moment.event);
      // A final write stays open in the history, because nodes get no time to pass it on.
      if (this.isFinal(client) && this.finalWrites.has(operation)) {
        if (answer.type === 'ok') this.finalWrites.answered(operation, answer.result);
        return;
      }
      const command = this.history.returned(client, operation, answer, this.moment.event);
      if (!this.isFinal(client)) this.availability.ended(answer.type === 'ok', this.moment.event);
      if (command === null || answer.type !== 'ok') return;
      this.reached('a client was answered');
      if (typeIn(answer.result) !== 'error') this.reached(replyGoal(typeIn(answer.result)));
      const mistake = WORKLOADS[this.settings.workloadName].mistakeIn?.(command.body, answer.result) ?? null;
      if (mistake !== null) {
        this.report('history', { clause: 'wrong-reply', message: `Client c${client}: ${mistake}.` });
      }
      if (this.isFinal(client)) this.finalReads.answered(operation, answer.result, this.moment.event);
      else this.finalReads.acknowledged(command.body, this.moment.event);
    },
    phase: (name) => {
      if (name !== 'heal') return;
      this.healedUs = this.moment.nowUs;
      this.healedAt = this.moment.event;
    },
    settled: () => this.moment.nowUs >= this.healedUs + this.settings.recoveryUs,
    ended: (calm) => {
      if (calm) this.judge();
    },
  };

  /** The tester only sends requests after the heal. */
  private isFinal(client: number): boolean {
    return client === 0 && this.healedUs < Infinity;
  }

  private judge(): void {
    const { workloadName } = this.settings;
    const failure =
      this.requests.unsupported(workloadName) ?? this.silence() ?? this.failedWrite() ?? this.availability.finding();
    if (failure !== null) this.report('answers', failure);
    const slow = this.finalWrites.failed();
    if (slow?.isAcknowledged === true) {
      const advice = 'Add --availability 0, so that clients always wait five seconds';
      this.collector.giveUp(
        CHECKERS.answers,
        `nodes completed "${typeIn(slow.request)}" only after the client had given up. ${advice}`,
      );
    }
    const recording = this.history.recording();
    const finding =
      this.finalReads.missing() ??
      judgeHistory(this.settings, recording) ??
      WORKLOADS[workloadName].mistakeInRun?.(recording.operations) ??
      null;
    if (finding === null) return;
    if ('unknown' in finding) this.collector.giveUp(CHECKERS.history, finding.unknown);
    else this.report('history', withAdds(this.services.withOutdated(finding), recording.operations, this.services));
  }

  private silence(): Finding | null {
    const silent = this.finalReads.unanswered();
    if (silent === null) return null;
    const { node, event, timeUs } = silent;
    const {
      finalRequests: [request = {}],
      eachNodeAnswers,
    } = WORKLOADS[this.settings.workloadName];
    const asked = this.programs().filter(({ id }) => !eachNodeAnswers || id === node);
    const who = eachNodeAnswers ? `${nodeName(node)} did not answer in time` : 'No node could answer';
    const span = `from ${timeText(timeUs)} to ${timeText(this.moment.nowUs)}`;
    return {
      clause: 'no-answer',
      node: eachNodeAnswers ? node : null,
      awaitedSince: this.healedAt,
      involves: [event],
      message: `${who}. A client repeated ${JSON.stringify(request)} ${span}, and there was no fault in this time.`,
      evidence: asked.map((each) => this.stateOf(each, request)),
    };
  }

  private failedWrite(): Finding | null {
    const failed = this.finalWrites.failed();
    if (failed === null || failed.isAcknowledged) return null;
    const { request, event, timeUs } = failed;
    const span = `from ${timeText(timeUs)} to ${timeText(this.moment.nowUs)}`;
    return {
      clause: 'no-write',
      awaitedSince: this.healedAt,
      involves: [event],
      message:
        `No node could complete "${typeIn(request)}". ` +
        `A client tried ${JSON.stringify(request)} ${span}, and there was no fault in this time.`,
      evidence: this.programs().map((each) => this.stateOf(each, request)),
    };
  }

  private programs(): readonly MaelstromNode[] {
    return [...this.nodes.values()].filter(({ id }) => id !== this.settings.services);
  }

  private stateOf(node: MaelstromNode, request: JsonObject): string {
    const type = typeIn(request);
    const line = this.requests.lastAnswerOf(node.id, type);
    const last =
      line === undefined
        ? `It has never answered "${type}". End each answer with a line break, and flush the output.`
        : `Its last answer: ${quoted(line)}`;
    return `${nodeName(node.id)}: ${node.describe().join(', ')}. ${last}`;
  }

  /** Checks what a node has printed in its last step. */
  private checkOutput({ id, mistakes, answers = [] }: MaelstromNode): void {
    for (const answer of answers) {
      this.finalWrites.printed(answer);
      this.services.answered(id, answer.request);
      const mistake = this.requests.answered(id, answer, this.moment.event);
      if (mistake !== null) this.blame(id, mistake);
    }
    for (const mistake of mistakes) this.blame(id, mistake);
  }

  private blame(node: NodeId, { clause, text, lines = [] }: Mistake): void {
    // Go indents the lines of a stack with tabs.
    const evidence =
      lines.length === 0 ? {} : { evidence: ['It had printed:', ...lines.map((line) => line.replaceAll('\t', '  '))] };
    this.report('protocol', {
      clause,
      node,
      message: `At ${timeText(this.moment.nowUs)}, ${nodeName(node)} ${text}.`,
      ...evidence,
    });
  }

  private reached(goal: string): void {
    this.goals.set(goal, (this.goals.get(goal) ?? 0) + 1);
  }

  private report(checker: CheckerId, finding: Finding): void {
    this.collector.report(CHECKERS[checker], { ...finding, kinds: [this.settings.workloadName] });
  }
}

function timeText(timeUs: Micros): string {
  return `${(timeUs / 1000).toFixed(3)} ms`;
}
