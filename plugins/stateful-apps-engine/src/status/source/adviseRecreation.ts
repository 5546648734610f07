import {
  ClaimFacts,
  isProtected,
  LABEL_INSTANCE,
  listFirst,
  protectCommand,
  StatefulSetFacts,
} from '../../common';
import { AssessContext } from '../context';
import { isLive } from '../contextQueries';
import { findSource, mayBeTracked } from './findSource';

/** A command for more PVCs selects them by label, so that it fits into a status. */
const MAX_NAMED = 20;

/** The instructions for a change of an immutable field. */
export const RECREATE_AROUND_PODS =
  'Recreate the StatefulSet; delete it with --cascade=orphan to keep the pods and PVCs.';

/** With only the StatefulSet, its PVCs count as unknown. */
type Subject = AssessContext | { set: StatefulSetFacts };

/** What deleting a StatefulSet and creating it again requires. */
interface RecreationAdvice {
  /** The precautions and then the instructions. Under an operator, only a warning. */
  sentence: string;
  /** If set, print no command and no patch, and plan no recreation. */
  isLeftToOperator?: true;
  /** The command that must succeed before the StatefulSet is deleted. */
  protect?: string;
  /** Whether Argo CD is the source, and may track a PVC that is not protected. */
  exposesClaims?: boolean;
}

/** The PVCs of the templates, also those that a scale-down left. `undefined` if they are unknown. */
function templateClaims(context: AssessContext): ClaimFacts[] | undefined {
  if (!isLive(context, 'persistentvolumeclaims')) return undefined;
  const { name, claimTemplates } = context.set;
  const stems = claimTemplates.map(it => `${it.name}-${name}`);
  return [...context.claims.values()]
    .filter(it => stems.includes(it.name.replace(/-\d+$/, '')))
    .sort((a, b) => a.name.localeCompare(b.name));
}

function operatorWarning(
  { claimRetention, claimTemplates }: StatefulSetFacts,
  owner: string,
  claims: readonly ClaimFacts[] = [],
): string {
  const names = listFirst(claims.map(it => it.name));
  const loss =
    claimRetention.whenDeleted === 'Delete' && claimTemplates.length > 0
      ? `Because whenDeleted is Delete, that also deletes ${names ? `PVC ${names}` : 'its PVCs'}, with all data.`
      : 'Data that is not on a PVC is then lost.';
  return `To make this change, the operator of ${owner} may delete the StatefulSet and all its pods at once. ${loss} Follow the operator's own procedure.`;
}

function protectClaims(
  { namespace, claimTemplates, matchLabels }: StatefulSetFacts,
  exposed: readonly ClaimFacts[] | undefined,
): string | undefined {
  if (claimTemplates.length === 0 || exposed?.length === 0) return undefined;
  // The controller gives each PVC the labels of the selector.
  const selector = Object.entries(matchLabels)
    .map(it => it.join('='))
    .join();
  return protectCommand(namespace, [
    'pvc',
    ...(selector && (!exposed || exposed.length > MAX_NAMED)
      ? ['-l', selector]
      : (exposed?.map(it => it.name) ?? ['<names>'])),
  ]);
}

/**
 * Decides what recreating a StatefulSet requires under its source. Every plan,
 * status and recommendation that recreates one, or says to, gets its text here.
 *
 * @param instructions - How to recreate it if no source interferes.
 */
export function adviseRecreation(
  subject: Subject,
  instructions = '',
): RecreationAdvice {
  const { set } = subject;
  const claims = 'claims' in subject ? templateClaims(subject) : undefined;
  if (set.owner) {
    const owner = `${set.owner.kind} ${set.owner.name}`;
    return {
      sentence: operatorWarning(set, owner, claims),
      isLeftToOperator: true,
    };
  }
  const after = (...precautions: Array<string | undefined>) =>
    [...precautions, instructions].filter(Boolean).join(' ');
  const tool = findSource(set)?.source.tool;
  if (tool === 'Flux')
    return {
      sentence: after('Pause the sync until the StatefulSet is back.'),
    };
  const isArgo = tool === 'Argo CD';
  const isTracked = ({ labels }: Partial<Pick<ClaimFacts, 'labels'>>) =>
    mayBeTracked(set, labels);
  const orphans = [
    { labels: set.templateLabels },
    ...(claims ?? set.claimTemplates),
  ];
  if (!isArgo && !orphans.some(isTracked)) return { sentence: instructions };
  const exposed = claims?.filter(it => !isProtected(it.ownerAnnotations));
  const protect = protectClaims(set, exposed);
  return {
    sentence: after(
      `${
        isArgo
          ? 'Argo CD'
          : `If Argo CD has an Application named ${set.labels[LABEL_INSTANCE]}, it`
      } may prune the pods and PVCs, with their data, while the StatefulSet is deleted.`,
      protect && `First protect the PVCs: \`${protect}\`.`,
      `Pause the sync, and prune nothing until the StatefulSet is back: see dist-packages/docs/helm-gitops.md#pause-gitops-sync.`,
    ),
    protect,
    exposesClaims: isArgo && exposed?.some(isTracked),
  };
}

/** Adds the precautions to advice that only implies a new StatefulSet. */
export function withPrecautions(subject: Subject, advice: string): string {
  const precautions = adviseRecreation(subject).sentence;
  return precautions
    ? `${advice} That change requires a new StatefulSet. ${precautions}`
    : advice;
}
