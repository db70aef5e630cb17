import type * as assertModule from 'node:assert';
import type * as bufferModule from 'node:buffer';
import type { posix } from 'node:path';
import type * as streamModule from 'node:stream';
import type * as decoderModule from 'node:string_decoder';

export function assert(): typeof assertModule;
export function buffer(): typeof bufferModule;
export function clone(): (value: unknown) => unknown;
export function parseArgs(): (config?: object) => unknown;
export function path(): typeof posix;
export function stream(): typeof streamModule;
export function stringDecoder(): typeof decoderModule;
