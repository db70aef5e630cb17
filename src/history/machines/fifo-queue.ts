/** A queue that returns values in the order in which they were added. */
import { canonicalText } from '../judge/identity.ts';
import { IMPOSSIBLE } from '../judge/model.ts';
import { describeRequest, type RequestModel } from './request.ts';

/**
 * The state is the text of all values. Each is followed by a line break, which the text of a value never
 * contains.
 */
export const fifoQueue: RequestModel<string> = {
  name: 'fifo-queue',
  initial: '',
  step(queue, { f, value }, output, isOpen) {
    if (f === 'enqueue') return `${queue}${canonicalText(value)}\n`;
    const rest = queue.slice(queue.indexOf('\n') + 1);
    if (isOpen) return rest;
    const isRight = output === null ? queue === '' : queue.startsWith(`${canonicalText(output)}\n`);
    return isRight ? rest : IMPOSSIBLE;
  },
  describe: describeRequest,
};
