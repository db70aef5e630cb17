/**
 * Runs the module of a user's own system, which `bundledModule` of the command line has bundled. The security
 * policy of the page allows only inline scripts, so the module runs in one.
 */
import * as systemApi from './system-api.ts';

interface CommonModule {
  exports: unknown;
}

type Body = (module: CommonModule, exports: unknown, require: (name: string) => unknown) => void;

/** The global function that receives the module from its script. */
const RECEIVER = 'whitewaterModule';

/** Returns the exports of the module. Throws if its code throws or has a syntax error. */
export function runModule(code: string): unknown {
  const module: CommonModule = { exports: {} };
  bodyOf(code)(module, module.exports, provided);
  return module.exports;
}

function bodyOf(code: string): Body {
  const bodies: Body[] = [];
  Object.assign(globalThis, {
    [RECEIVER]: (body: Body) => {
      bodies.push(body);
    },
  });
  const script = document.createElement('script');
  script.textContent = `${RECEIVER}((module, exports, require) => {${code}\n});`;
  document.head.append(script);
  script.remove();
  const [body] = bodies;
  if (body === undefined) throw new Error('its syntax is not supported');
  return body;
}

function provided(name: string): unknown {
  if (name === 'whitewater') return systemApi;
  throw new Error(`the page does not contain the module ${name}`);
}
