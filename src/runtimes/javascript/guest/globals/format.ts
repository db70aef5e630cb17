/** Joins the arguments of `console.log` and `util.format`. */
import { inspect } from './inspect.ts';

export function format(...given: readonly unknown[]): string {
  const [first, ...rest] = given;
  if (typeof first !== 'string') return given.map(asText).join(' ');
  if (rest.length === 0) return first;
  if (!first.includes('%')) return `${first} ${rest.length === 1 ? asText(rest[0]) : rest.map(asText).join(' ')}`;
  let next = 0;
  const text = first.replaceAll(/%[sdifjoOc%]/g, (mark) => {
    if (mark === '%%') return '%';
    return next >= rest.length ? mark : formatted(mark, rest[next++]);
  });
  return [text, ...rest.slice(next).map(asText)].join(' ');
}

function asText(value: unknown): string {
  return typeof value === 'string' ? value : inspect(value);
}

function formatted(mark: string, value: unknown): string {
  switch (mark) {
    case '%s':
      return typeof value === 'object' && value !== null
        ? inspect(value, { depth: 0 })
        : typeof value === 'bigint'
          ? `${value}n`
          : String(value);
    case '%d':
      return typeof value === 'bigint' ? `${value}n` : typeof value === 'object' ? 'NaN' : String(Number(value));
    case '%i':
      return typeof value === 'bigint'
        ? `${value}n`
        : typeof value === 'object'
          ? 'NaN'
          : String(Number.parseInt(asText(value), 10));
    case '%f':
      return String(Number.parseFloat(asText(value)));
    case '%j':
      return JSON.stringify(value);
    case '%c':
      return '';
    default:
      return inspect(value, { depth: mark === '%o' ? 4 : 2 });
  }
}
