import {
  AppSortKey,
  AppSummary,
  parseAppId,
  Protection,
} from '@stateful-apps/backstage-plugin-common';
import {
  appAppearance,
  Checked,
  survivalText,
  Tone,
} from '../../model/appearance';
import { summarySentence, visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';
import { NEARLY_FULL } from '../board/model/usage';

/** A column of the fleet page. */
export type FleetColumn = Exclude<AppSortKey, 'backup'> | 'test' | 'owner';

/** The header of a column. */
export function columnLabel(column: FleetColumn, t: Translate): string {
  if (column === 'state') return t('fleet.state');
  if (column === 'name') return t('fleet.columns.app');
  if (column === 'replicas') return t('fleet.columns.identities');
  return t(`fleet.columns.${column}`);
}

/** One row of the fleet page, ready to be shown. */
export interface FleetRow {
  key: string;
  name: string;
  cluster: string;
  namespace: string;
  kind: string;
  word: string;
  tone: Tone;
  sentence: string;
  /** Encoded replica states, as in `AppSummary`. */
  identities: string;
  checked: Checked;
  canLose: string;
  storage: string;
  storageTone: Tone;
  /** How full the fullest PVC is. */
  usedPercent?: number;
  usageTone: Tone;
  entityRefs: string[];
  owners?: string[];
  /** The path of the app's board below the fleet page. */
  boardPath: string;
  changedAt?: string;
  /** Since when an app that is not healthy has had its status. */
  since?: string;
  protection?: Protection;
}

/**
 * Where an app's data is kept. Its loss is no cause for a warning if other nodes
 * or a current copy have the data, or if nobody asked to survive that loss.
 */
function storageAppearance(
  summary: AppSummary,
  t: Translate,
): { text: string; tone: Tone } {
  const { storage, copies, protection } = summary;
  if (copies && ['survives-pod', 'dies-with-node'].includes(storage))
    return {
      text: t('fleet.storage.copies', { copies: String(copies) }),
      tone: 'quiet',
    };
  const text = survivalText(storage, t);
  if (storage === 'survives-pod' || storage === 'not-data')
    return { text, tone: 'quiet' };
  // Only in these states do the copies hold all data.
  const { state, survives } = protection ?? {};
  const isCopied = state === 'protected' || state === 'local';
  if (storage === 'unknown')
    return { text, tone: state === 'protected' ? 'quiet' : 'unknown' };
  const loss = storage === 'dies-with-node' ? 'node' : 'pvc';
  if (isCopied && survives?.[loss] === 'yes') {
    const place = loss === 'node' ? 'onNode' : 'inPod';
    return { text: t(`fleet.storage.${place}`), tone: 'quiet' };
  }
  return {
    text: t(`fleet.storage.lostWith.${storage}`),
    tone: state === 'protected' ? 'quiet' : 'warn',
  };
}

/** The row of an app. */
export function fleetRow(summary: AppSummary, t: Translate): FleetRow {
  const {
    id,
    kind,
    provider,
    state,
    canLose,
    usedPercent,
    entityRefs = [],
  } = summary;
  const ref = parseAppId(id);
  const look = appAppearance(summary, t);
  const storage = storageAppearance(summary, t);
  let loss: string = t('fleet.canLoseNone');
  if (canLose !== undefined) loss = String(canLose);
  else if (kind === 'consul' || provider) loss = t('fleet.canLoseUnknown');
  return {
    key: id,
    name: visibleText(ref.name),
    cluster: visibleText(ref.cluster),
    namespace: visibleText(ref.namespace),
    kind: provider ? visibleText(provider) : t(`kind.${kind}`),
    ...look,
    sentence: summarySentence(summary, t),
    identities: summary.identities,
    checked: summary.checked,
    canLose: loss,
    storage: storage.text,
    storageTone: storage.tone,
    since:
      state === 'healthy' ? undefined : (summary.since ?? summary.changedAt),
    usedPercent,
    usageTone: (usedPercent ?? 0) >= 100 * NEARLY_FULL ? 'warn' : 'quiet',
    entityRefs,
    boardPath: [ref.cluster, ref.namespace, ref.name]
      .map(encodeURIComponent)
      .join('/'),
    owners: summary.owners,
    changedAt: summary.changedAt,
    protection: summary.protection,
  };
}
