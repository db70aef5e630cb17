// test/slow/conditions.test.ts does the same with 500 seeds.

import { testConditions } from './conditions.ts';

testConditions(100);
