import {
  annotateCommand,
  ANNOTATION_MACHINES_OFF,
  AppInputs,
  Evidence,
  MAX_ANNOTATION_LENGTH,
  quote,
  shellCommand,
} from '../../common';
import { AssessContext } from '../../status/context';
import { evidence } from '../../status/evidence';
import {
  HOST_OFF_PATTERN,
  HostOffConfirmation,
  hostOffConfirmations,
} from '../../status/hostsOff';

/**
 * Gets the operator's Kubernetes user name. A confirmation without a name is
 * invalid.
 */
const WHO = `who=$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')`;

/**
 * The command that records a confirmation on the StatefulSet, with the
 * operator's name.
 *
 * @param words - The shell-quoted start of the value. The name is appended.
 * @param check - A command that must pass first. It can read `$who`.
 */
export function confirmCommand(
  set: Parameters<typeof annotateCommand>[0],
  annotation: string,
  words: string,
  flags: readonly string[] = [],
  check?: string,
): string {
  const annotate = annotateCommand(
    set,
    shellCommand`${[...flags, annotation]}`,
  );
  return [WHO, check, `${annotate}=${words}"$who"`]
    .filter(Boolean)
    .join(' && ');
}

/** The annotation of a confirmation, as evidence. */
export function hostOffEvidence(
  { set }: AssessContext,
  { node, outage, who }: HostOffConfirmation,
): Evidence {
  return evidence(
    `StatefulSet/${set.name}`,
    `metadata.annotations[${ANNOTATION_MACHINES_OFF}]`,
    `${node}@${outage} by ${who}`,
  );
}

/** An overlong annotation is not read, so that no confirmation would count. @internal */
export const NO_ROOM_TO_CONFIRM = `The annotation ${ANNOTATION_MACHINES_OFF} would exceed ${MAX_ANNOTATION_LENGTH} characters. Remove the entries that you no longer need. Nothing was changed.`;

/** Few user names are longer. A command learns the name only when it runs. */
const NAME_LENGTH = 100;

/** Whether an entry can still name a current outage. */
function mayCount(inputs: AppInputs, entry: string): boolean {
  const [, name, outage] = HOST_OFF_PATTERN.exec(entry) ?? [];
  if (!name) return false;
  const node = inputs.nodes.find(it => it.name === name);
  if (node?.ready === 'True') return false;
  if (node?.readySince) return node.readySince === outage;
  const pods = [
    ...inputs.pods,
    ...Object.values(inputs.incarnations ?? {}),
    ...inputs.history.map(it => it.from),
  ];
  // The outage of a Raft ID is a log index.
  return pods.some(it => it.nodeName === name) || /^\d+$/.test(outage);
}

/**
 * The entries that stay beside new ones. Expired entries make room if needed.
 *
 * @returns `room` for the name in each new entry, in characters.
 */
function keptEntries(
  inputs: AppInputs,
  entries: readonly string[],
  ids: readonly string[],
  nameLength: number,
): { kept: string[]; room: number } {
  const beside = (kept: string[]) => {
    const { length } = [...kept, ...ids.map(id => `${id} by `)].join();
    const room = Math.floor((MAX_ANNOTATION_LENGTH - length) / ids.length);
    return { kept, room };
  };
  const all = beside(
    entries.filter(it => ids.every(id => !it.startsWith(`${id} `))),
  );
  return all.room >= nameLength
    ? all
    : beside(all.kept.filter(it => mayCount(inputs, it)));
}

/**
 * The annotation's value once a user has confirmed that hosts are off.
 *
 * @param ids - Each is `node@outage`.
 * @returns `undefined` if they do not fit beside the entries that still count.
 * @internal
 */
export function addHostConfirmations(
  inputs: AppInputs,
  value: string | undefined,
  ids: readonly string[],
  who: string,
): string | undefined {
  const entries = (value ?? '').split(/[,\n]/).flatMap(it => it.trim() || []);
  const { kept, room } = keptEntries(inputs, entries, ids, who.length);
  return room >= who.length
    ? [...kept, ...ids.map(id => `${id} by ${who}`)].join()
    : undefined;
}

/**
 * The command that confirms that hosts are off. It keeps the other
 * confirmations that are still valid.
 *
 * @param ids - Each is `node@outage`.
 */
export function hostOffCommand(
  context: AssessContext,
  ids: readonly string[],
): string {
  const valid = hostOffConfirmations(context)
    .filter(({ node }) => context.nodes.get(node)?.ready !== 'True')
    .map(({ node, outage, who }) => `${node}@${outage} by ${who}`);
  const { kept, room } = keptEntries(context.inputs, valid, ids, NAME_LENGTH);
  const [first, ...others] = ids;
  const words = [
    [...kept, `${first} by `].join(),
    ...others.map(id => `,${id} by `),
  ];
  return confirmCommand(
    context.set,
    ANNOTATION_MACHINES_OFF,
    words.map(it => quote(it)).join('"$who"'),
    [],
    room < NAME_LENGTH
      ? `{ [ \${#who} -le ${room} ] || ! echo ${quote(NO_ROOM_TO_CONFIRM)} >&2; }`
      : undefined,
  );
}
