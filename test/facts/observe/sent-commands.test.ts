import { describe, expect, test } from 'vitest';
import { SentCommands } from '../../../src/facts/observe/sent-commands.ts';
import { asks } from '../../support/history.ts';

describe.each([0, 298, 3000])('after %i other commands', (count) => {
  function filled(): SentCommands {
    const sent = new SentCommands();
    for (let i = 0; i < count; i++) sent.add({ other: i }, asks());
    return sent;
  }

  test('a command is found by its object, and a copy of it only by its value', () => {
    const sent = filled();
    const [command, asked] = [{ key: 'a', value: 1 }, asks()];
    const copy = { value: 1, key: 'a' };
    expect([sent.byObject(command), sent.byValue(copy)]).toEqual([undefined, undefined]);
    sent.add(command, asked);
    expect([sent.byObject(command), sent.byObject(copy), sent.byValue(copy)]).toEqual([asked, undefined, asked]);
  });

  test('a command that several requests have sent belongs to none of them', () => {
    const sent = filled();
    const [command, asked] = [{ key: 'a' }, asks()];
    sent.add(command, asked);
    sent.add({ ...command }, asks());
    expect([sent.byObject(command), sent.byValue(command)]).toEqual([asked, null]);
    sent.add(command, asks());
    expect(sent.byObject(command)).toBeNull();
  });

  test('the command of an operator is known, but has no request', () => {
    const sent = filled();
    sent.add('command', null);
    expect([sent.byObject('command'), sent.byValue('command')]).toEqual([null, null]);
  });
});
