/** What a program does that the protocol of Maelstrom does not allow, with words that say what to change. */

export interface Mistake {
  /** Becomes part of the signature. */
  readonly clause:
    | 'not-json'
    | 'malformed-message'
    | 'unknown-destination'
    | 'wrong-source'
    | 'malformed-reply'
    | 'unasked-reply'
    | 'exited'
    | 'failed';
  /** Half a sentence after the name of the node. */
  readonly text: string;
  /** The last lines that the program has printed. Absent: they don't matter. */
  readonly lines?: readonly string[];
}

export function unaskedReply(line: string): Mistake {
  const advice = 'Copy src of the request to dest, and msg_id to in_reply_to';
  return { clause: 'unasked-reply', text: `answered a request that nobody sent: ${quoted(line)}. ${advice}` };
}

const MOST_CHARACTERS = 300;

/** Text of the program in quotation marks, shortened. JSON has enough of them. */
export function quoted(text: string): string {
  const short = text.length > MOST_CHARACTERS ? `${text.slice(0, MOST_CHARACTERS)}…` : text;
  return short.startsWith('{') ? short : `"${short}"`;
}
