import { VolumeView } from '@stateful-apps/backstage-plugin-common';
import { VolumeUsage } from '../truth/readUsage';
import { compareRows, Comparison, Row } from './Row';

/** A tolerance, because disk usage changes between two readings. */
const SLACK = 0.1;

const usageRows: Array<Row<VolumeView, VolumeUsage>> = [
  {
    field: 'capacity',
    ours: view => view.capacityBytes,
    truth: ({ capacityBytes }) => capacityBytes,
  },
  {
    field: 'inodes',
    ours: view => view.inodes,
    truth: ({ inodes }) => inodes,
  },
  {
    field: 'used',
    ours: view => view.usedBytes,
    truth: ({ usedBytes }, view) => near(usedBytes, view.usedBytes),
  },
  {
    field: 'used inodes',
    ours: view => view.inodesUsed,
    truth: ({ inodesUsed }, view) => near(inodesUsed, view.inodesUsed),
  },
];

/** Compares a volume's usage with its kubelet's figures. */
export function compareUsage(
  subject: string,
  view: VolumeView,
  usage: VolumeUsage,
): Comparison {
  return compareRows(subject, usageRows, view, usage);
}

/**
 * The plugin's figure if it is within the tolerance, otherwise the kubelet's.
 */
function near(theirs: number, ours: number | undefined): number {
  return ours !== undefined && Math.abs(ours - theirs) <= SLACK * theirs
    ? ours
    : theirs;
}
