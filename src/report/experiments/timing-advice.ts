/** Explains the result of `timing` for one round-trip time, and suggests a better setting if there is one. */
import {
  MUCH_LESS,
  neighboursOf,
  type TimingAssessment,
  type TimingResult,
  type TimingRow,
} from '../../experiments/timing.ts';
import { counted, grouped } from '../terminal/table.ts';
import { msText, plainMs, usText } from './presentation.ts';
import { changeText, settingText, shareText, spanText, splitText } from './timing-words.ts';

const OPENING: { readonly [sense in TimingAssessment['sense']]: string } = {
  sensible: 'the setting is sensible',
  slow: 'the setting works, but a new leader takes longer than necessary',
  tight: 'the setting works, but with little margin',
  unworkable: 'the setting does not work',
};

export function timingAdvice(result: TimingResult, asked: TimingRow, verdict: TimingAssessment): readonly string[] {
  const { mtbfSeconds } = result.request;
  const { timeoutInBroadcasts, mtbfInTimeouts, spareHeartbeats } = verdict;
  const rule =
    'The rule is broadcast time ≪ election timeout ≪ time between failures (Raft §5.6). Here a request ' +
    `to all nodes took ${usText(asked.broadcastUs)} ms until the last reply, ` +
    `the shortest timeout is ${times(timeoutInBroadcasts)} as long, ` +
    `and the time between failures is ${times(mtbfInTimeouts)} the longest timeout.`;
  const lost =
    spareHeartbeats === 0
      ? 'A single lost heartbeat can start an election.'
      : `${spareHeartbeats === 1 ? 'One heartbeat' : `${grouped(spareHeartbeats)} heartbeats in a row`} ` +
        'can be lost without an election.';
  const failure =
    asked.leaderlessUs === null
      ? 'No trial elected a new leader.'
      : `After a crash, the median time without a leader was ${usText(asked.leaderlessUs.p50)} ms; in 99 % ` +
        `of cases it was at most ${usText(asked.leaderlessUs.p99)} ms. ` +
        `With one failure in ${spanText(mtbfSeconds)}, and with the needless elections, ` +
        `the total time without a leader is ${shareText(asked.leaderlessShare)}.`;
  return [
    `Round trip ${plainMs(asked.rttMs)} ms: ${OPENING[verdict.sense]}. ${rule} ${lost}`,
    `${failure} ${needlessWords(asked)}`,
    betterWords(asked, verdict, neighboursOf(result, asked)),
  ];
}

function times(factor: number): string {
  return factor >= 1e6
    ? `${factor.toExponential(0).replace('e+', ' x 10^')} times`
    : `${factor >= 10 ? grouped(factor) : factor.toFixed(1)} times`;
}

function needlessWords({ needless, hours, needlessPerHourMost }: TimingRow): string {
  const most = `at most ${needlessPerHourMost.toFixed(1)} per hour, with 95 % confidence`;
  return needless === 0
    ? `No working leader was replaced in ${hours.toFixed(1)} hours (${most}).`
    : `Working leaders were replaced ${counted(needless, 'time')} in ${hours.toFixed(1)} hours (${most}).`;
}

function betterWords(
  asked: TimingRow,
  { better, sense, timeoutInBroadcasts, spareHeartbeats }: TimingAssessment,
  neighbours: readonly TimingRow[],
): string {
  if (better !== null) {
    const cost =
      better.heartbeatsPerSecond > asked.heartbeatsPerSecond
        ? `It needs ${grouped(better.heartbeatsPerSecond - asked.heartbeatsPerSecond)} ` +
          'more heartbeat messages per second.'
        : 'It has less margin: the shortest timeout is then ' +
          `${times((1000 * better.electionMinMs) / (better.broadcastUs ?? 1))} the broadcast time.`;
    return (
      `Better: ${changedTo(better)}. In 99 % of cases there is then a new leader within ` +
      `${usText(better.leaderlessUs?.p99)} ms instead of ${usText(asked.leaderlessUs?.p99)} ms. ${cost}`
    );
  }
  if (sense !== 'tight' && sense !== 'unworkable') {
    return 'No similar setting is clearly better and still follows the rule.';
  }
  if (timeoutInBroadcasts >= MUCH_LESS) {
    if (asked.needless > 0) return calmerWords(asked, neighbours);
    return spareHeartbeats === 0
      ? 'More frequent heartbeats would give more margin.'
      : 'Shorter timeouts would give more margin.';
  }
  const longer = neighbours.find(({ change }) => change === 'twice as long timeouts');
  const wanted =
    'The rule needs a shortest timeout of at least ten broadcast times, ' +
    `which is ${msText((10 * asked.electionMinMs) / Math.max(timeoutInBroadcasts, 1e-9))} ms here.`;
  return longer === undefined
    ? wanted
    : `${wanted} With timeouts twice as long, ` +
        `${splitText(longer)} of the first elections had no winner instead of ${splitText(asked)}, ` +
        `and the median time without a leader was ${usText(longer.leaderlessUs?.p50)} ms instead ` +
        `of ${usText(asked.leaderlessUs?.p50)} ms.`;
}

/** Timeouts are long enough, but working leaders are replaced. */
function calmerWords(asked: TimingRow, neighbours: readonly TimingRow[]): string {
  const calmest = [...neighbours].sort(
    (one, other) =>
      one.needless - other.needless || (one.leaderlessUs?.p99 ?? Infinity) - (other.leaderlessUs?.p99 ?? Infinity),
  )[0];
  if (calmest === undefined || calmest.needless >= asked.needless) {
    return 'No similar setting has fewer needless elections.';
  }
  return (
    `Fewer needless elections: ${changedTo(calmest)}. There were ${grouped(calmest.needless)} instead ` +
    `of ${grouped(asked.needless)}. In 99 % of cases there was a new leader within ` +
    `${usText(calmest.leaderlessUs?.p99)} ms instead of ${usText(asked.leaderlessUs?.p99)} ms, ` +
    `with ${grouped(calmest.heartbeatsPerSecond)} heartbeat messages per second instead ` +
    `of ${grouped(asked.heartbeatsPerSecond)}.`
  );
}

function changedTo(row: TimingRow): string {
  return (
    `${changeText(row)}, ` +
    `which is a heartbeat interval of ${plainMs(row.heartbeatMs)} ms with timeouts of ${settingText(row)}`
  );
}
