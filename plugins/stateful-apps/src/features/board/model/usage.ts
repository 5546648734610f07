import { VolumeView } from '@stateful-apps/backstage-plugin-common';
import {
  aboutText,
  isWithinHour,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Tone } from '../../../model/appearance';
import { createFact, Fact } from '../../../model/Fact';
import { formatBytes } from '../../../model/format';
import { Translate } from '../../../translations/Translate';

/** The used fraction at which a volume gets a warning. */
export const NEARLY_FULL = 0.85;

function usageTone(volume: VolumeView): Tone {
  const { fill, usedPercent, usedBytes = 0, capacityBytes = 1 } = volume;
  if (fill === 'full') return 'bad';
  const used =
    usedPercent === undefined ? usedBytes / capacityBytes : usedPercent / 100;
  return fill || used >= NEARLY_FULL ? 'warn' : 'quiet';
}

/**
 * Reports that a PVC's usage is unknown, and why. For other volumes this would
 * only add noise.
 */
export function unknownUsageFacts(
  { name, claim, usedBytes }: VolumeView,
  object: string,
  why: string | undefined,
  t: Translate,
): Fact[] {
  if (!claim || usedBytes !== undefined) return [];
  return [
    createFact(
      `${name}/used`,
      t('board.volumes.usageUnknown'),
      { object, field: `kubelet stats, volume ${name}` },
      { tone: 'unknown', detail: why ?? t('board.volumes.usageNotTold') },
    ),
  ];
}

function fillText(
  { fill, fullInSeconds = 0 }: VolumeView,
  t: Translate,
): string {
  if (fill === 'full') return t('board.volumes.full');
  return isWithinHour(fullInSeconds)
    ? t('board.volumes.fullSoon')
    : t('board.volumes.fullIn', { time: aboutText(fullInSeconds) });
}

/** How full a volume is, and when it will be full. */
export function usageFacts(
  volume: VolumeView,
  object: string,
  t: Translate,
): Fact[] {
  const { name, usedBytes, capacityBytes, inodesUsed, inodes } = volume;
  const facts: Fact[] = [];
  const inodesKnown = inodesUsed !== undefined && inodes !== undefined;
  if (usedBytes !== undefined && capacityBytes) {
    const percent =
      volume.usedPercent ?? Math.round((100 * usedBytes) / capacityBytes);
    facts.push(
      createFact(
        `${name}/used`,
        t(
          volume.sharedDisk ? 'board.volumes.usedOfDisk' : 'board.volumes.used',
          {
            used: formatBytes(usedBytes),
            capacity: formatBytes(capacityBytes),
            percent: String(percent),
          },
        ),
        { object, field: `kubelet stats, volume ${name}` },
        {
          brief: t(
            volume.sharedDisk ? 'overview.usageOfDisk' : 'overview.usage',
            { percent: String(percent) },
          ),
          tone: usageTone(volume),
          gauge: { used: percent, whole: 100 },
          detail: inodesKnown
            ? t('board.volumes.inodesUsed', {
                used: String(inodesUsed),
                whole: String(inodes),
              })
            : undefined,
          restless: true,
        },
      ),
    );
  }
  if (volume.fill) {
    facts.push(
      createFact(
        `${name}/fill`,
        fillText(volume, t),
        { object, field: `kubelet stats, volume ${name}` },
        { tone: usageTone(volume) },
      ),
    );
  }
  if (inodesKnown && inodes && inodesUsed / inodes >= NEARLY_FULL) {
    const percent = String(Math.round((100 * inodesUsed) / inodes));
    facts.push(
      createFact(
        `${name}/inodes`,
        t('board.volumes.inodes', { percent }),
        { object, field: `kubelet stats, volume ${name}` },
        { tone: 'warn', restless: true },
      ),
    );
  }
  return facts;
}
