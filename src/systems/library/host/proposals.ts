/**
 * The commands of clients as the library sees them: texts that contain the number of the request and the command as
 * JSON. So equal commands are different entries, and an entry can be read without knowing the run.
 */
import { canonicalJson } from '../../../base/canonical-json.ts';
import { hashText } from '../../../base/digest.ts';
import { operation } from '../../../consensus/clients/parse-command.ts';
import type { Operation } from '../../../consensus/log/command.ts';
import type { NodeId, RequestId } from '../../../protocol.ts';

export interface Proposal {
  readonly request: RequestId;
  readonly command: Operation;
  /** The text in the log. */
  readonly data: string;
  readonly hash: number;
}

/** Remembers the requests of one run: proposals, because the same text occurs on all nodes, and reads. */
export class Proposals {
  /** The node that was asked for each read. An answer can reach the node after a restart. */
  readonly reads = new Map<RequestId, NodeId>();
  private readonly byData = new Map<string, Proposal>();

  create(request: RequestId, command: Operation): Proposal {
    return this.remember(request, command, `${request} ${canonicalJson(command)}`);
  }

  /** Throws if the library has changed the text. */
  read(data: string): Proposal {
    return this.byData.get(data) ?? this.parse(data);
  }

  private parse(data: string): Proposal {
    const end = data.indexOf(' ');
    const request = Number(data.slice(0, end));
    const parsed = operation.safeParse(jsonOf(data.slice(end + 1)));
    if (end < 1 || !Number.isSafeInteger(request) || !parsed.success) {
      throw new ContractError(`it returned log data that nobody proposed: ${JSON.stringify(data.slice(0, 80))}`);
    }
    return this.remember(request, parsed.data, data);
  }

  private remember(request: RequestId, command: Operation, data: string): Proposal {
    const proposal = { request, command, data, hash: hashText(data) };
    this.byData.set(data, proposal);
    return proposal;
  }
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The library, or its adapter, does not keep to the interface. */
export class ContractError extends Error {
  override readonly name = 'ContractError';
  readonly source = 'docs/reference/api/libraries.md: the interface of a library';
}
