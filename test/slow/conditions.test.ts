import { testConditions } from '../systems/raft/mutants/conditions.ts';

testConditions(500);
