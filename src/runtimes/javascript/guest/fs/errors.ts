/** Errors of files, as Node.js reports them. */

const ERRORS: { readonly [code: string]: readonly [errno: number, text: string] } = {
  EAGAIN: [-11, 'resource temporarily unavailable'],
  EACCES: [-13, 'permission denied'],
  EBADF: [-9, 'bad file descriptor'],
  EEXIST: [-17, 'file already exists'],
  EINVAL: [-22, 'invalid argument'],
  EISDIR: [-21, 'illegal operation on a directory'],
  ENOENT: [-2, 'no such file or directory'],
  ENOTDIR: [-20, 'not a directory'],
  ENOTEMPTY: [-39, 'directory not empty'],
  EPERM: [-1, 'operation not permitted'],
};

export function fileError(code: string, syscall: string, path?: string, target?: string): Error {
  const [errno, text] = ERRORS[code] ?? [-5, 'input/output error'];
  const names = `${path === undefined ? '' : ` '${path}'`}${target === undefined ? '' : ` -> '${target}'`}`;
  const error = new Error(`${code}: ${text}, ${syscall}${names}`);
  Object.assign(error, { errno, code, syscall });
  if (path !== undefined) Object.assign(error, { path });
  return target === undefined ? error : Object.assign(error, { dest: target });
}

export function codeOf(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : undefined;
}
