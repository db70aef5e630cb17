/** The position of an entry: its index in the log, and the term of the leader that appended it. */

/** Terms count up from 0. There is no leader in term 0. */
export type Term = number;

/** The first entry has index 1. 0 is the position before it. */
export type LogIndex = number;
