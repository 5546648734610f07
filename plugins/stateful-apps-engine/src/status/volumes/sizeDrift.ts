import {
  ClaimFacts,
  ClaimTemplateFacts,
  listFirst,
  listNames,
  sizeText,
} from '../../common';
import { AssessContext } from '../context';

/** The PVCs of one template that request another size than it does. */
export interface SizeDrift {
  template: string;
  templateBytes: number;
  claims: ClaimFacts[];
  /** Whether any of the PVCs is smaller than the template. */
  isSmaller: boolean;
  sentence: string;
}

/**
 * Whether a PVC neither requests the template's size nor has it. A driver may
 * round a request up, and an unfinished resize has a status of its own.
 */
export function differsFromTemplate(
  { requestedBytes, actualBytes }: ClaimFacts,
  template: ClaimTemplateFacts,
): boolean {
  const wanted = template.requestedBytes;
  if (wanted === undefined || requestedBytes === undefined) return false;
  if (requestedBytes === wanted) return false;
  return requestedBytes < wanted
    ? (actualBytes ?? 0) < wanted
    : (actualBytes ?? 0) > wanted;
}

/** The differences between the replicas' PVCs and `volumeClaimTemplates`. */
export function findSizeDrift(context: AssessContext): SizeDrift[] {
  return context.set.claimTemplates.flatMap(template => {
    const claims = context.slots
      .filter(({ role }) => role === 'replica')
      .flatMap(
        slot => context.claims.get(`${template.name}-${slot.name}`) ?? [],
      )
      .filter(claim => differsFromTemplate(claim, template));
    if (claims.length === 0) return [];
    const templateBytes = template.requestedBytes!;
    const sizes = claims.map(it => it.actualBytes ?? it.requestedBytes!);
    const all = claims.map(({ name }) => name);
    const names = all.length > 3 ? listFirst(all) : listNames(all);
    const subject =
      claims.length > 1 ? `PVCs ${names} have` : `PVC ${names} has`;
    const have = listNames([...new Set(sizes)].slice(0, 3).map(sizeText));
    return {
      template: template.name,
      templateBytes,
      claims,
      isSmaller: sizes.some(size => size < templateBytes),
      sentence: `${subject} ${have}, but the template has ${sizeText(templateBytes)}.`,
    };
  });
}
