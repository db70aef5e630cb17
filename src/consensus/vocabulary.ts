/** The types that the profiles, attacks and clients of this folder expect of a system. */
import type { Vocabulary } from '../protocol.ts';
import type { Command, Request, Result } from './log/command.ts';
import type { ConsensusSettings } from './log/settings.ts';

/** A replicated log with the key-value store on top. Each system adds its own state, messages and records. */
export interface ConsensusVocabulary extends Vocabulary {
  /** `null` is the no-op of a new leader. */
  readonly command: Command | Request | null;
  readonly result: Result;
  readonly settings: ConsensusSettings;
}
