/**
 * Describes what a stored campaign ran, and how two of them differ.
 */
import { valueTexts } from '../../../loading/value-texts.ts';
import type { CampaignRow } from '../../store/stored-campaign.ts';

/** Returns the settings that differ and that affect the runs, for example `profile: default, crashes`. */
export function differences(one: CampaignRow, other: CampaignRow): readonly string[] {
  const others = new Map(whatRan(other));
  return whatRan(one)
    .filter(([name, value]) => value !== others.get(name))
    .map(([name, value]) => `${name}: ${value}, ${others.get(name) ?? ''}`);
}

function whatRan({ settings }: CampaignRow): readonly (readonly [name: string, value: string])[] {
  const {
    setup: { system, profile, mutant },
    nodes,
    fixed,
    guided,
    stopAt,
  } = settings;
  return [
    ['system', system],
    ['profile', profile],
    ['mutant', mutant ?? 'none'],
    ['nodes', String(nodes ?? 'as drawn')],
    ['--set', valueTexts(fixed).join(' ') || 'none'],
    ['--guided', String(guided)],
    ['--stop-at', stopAt],
  ];
}
