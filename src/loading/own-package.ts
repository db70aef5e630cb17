/**
 * Lets modules of the user import `whitewater` without having it installed. The import then refers to this program.
 */
import module from 'node:module';
import { packageUrl } from '../io/package-files.ts';

const PUBLIC_API = packageUrl('dist/index.js').href;
const VIRTUAL_TIME = packageUrl('dist/systems/library/virtual-time/virtual-time.js').href;
const ENTRIES: { readonly [specifier: string]: string } = {
  'whitewater': PUBLIC_API,
  'whitewater/virtual-time': VIRTUAL_TIME,
};

let isReady = false;

interface Resolution {
  readonly url: string;
  readonly shortCircuit?: boolean;
}

/** Newer versions of Node.js have this function, and the older `register` is deprecated there. */
interface WithHooks {
  registerHooks(hooks: { resolve(specifier: string, context: unknown, next: Next): Resolution }): void;
}

type Next = (specifier: string, context: unknown) => Resolution;

/** Must be called before the module is imported. */
export function provideOwnPackage(): void {
  if (isReady) return;
  isReady = true;
  if (hasHooks(module)) module.registerHooks({ resolve });
  else module.register(`data:text/javascript,${encodeURIComponent(IN_THREAD)}`, { data: ENTRIES });
}

function hasHooks(candidate: object): candidate is WithHooks {
  return 'registerHooks' in candidate;
}

function resolve(specifier: string, context: unknown, next: Next): Resolution {
  const own = ENTRIES[specifier];
  if (own === undefined) return next(specifier, context);
  try {
    return next(specifier, context);
  } catch {
    return { url: own, shortCircuit: true };
  }
}

/** The same for `register`, which runs hooks in a thread of their own. */
const IN_THREAD = `
  let entries = {};
  export function initialize(data) { entries = data; }
  export async function resolve(specifier, context, next) {
    if (!Object.hasOwn(entries, specifier)) return next(specifier, context);
    try { return await next(specifier, context); } catch { return { url: entries[specifier], shortCircuit: true }; }
  }
`;
