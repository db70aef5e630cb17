/** A lock that one client can hold at a time. */
import { type Guard, IMPOSSIBLE } from '../judge/model.ts';
import { describeRequest, type RequestModel, type Request } from './request.ts';

export const mutex: RequestModel<boolean> = {
  name: 'mutex',
  initial: false,
  step: (isHeld, { f }) => (isHeld === (f === 'acquire') ? IMPOSSIBLE : !isHeld),
  guard: ({ f }: Request): Guard<boolean> => ({ needs: f !== 'acquire', leaves: f === 'acquire' }),
  identifyOperation: ({ f }, _output, isOpen) => `${f} ${isOpen}`,
  describe: describeRequest,
};
