import { PreflightFinding, stringifyAppRef } from '../../model';
import { ORIGIN_PREFIX } from '../ownership';
import { statefulSetExists } from './existingObjects';
import { CatalogFacts, PreflightFacts } from './PreflightFacts';

const check = 'entity';

type Present = Extract<CatalogFacts, { state: 'present' }>;

/** The catalog knows components by their names, whatever cluster and namespace their apps are in. */
function describedTwice(
  { request }: PreflightFacts,
  entityRef: string,
  { origin, owners }: Present,
): PreflightFinding {
  const owner = request.entity?.owner.toLowerCase();
  if (!origin.startsWith(ORIGIN_PREFIX)) {
    return {
      check,
      level: 'refusal',
      sentence: `The catalog has ${entityRef} already, from another source; it is not replaced.`,
      next: 'Choose another name for the component. Or have the app belong to the one that there is: name its repository in the form, which is not made again then; in a template, leave `entity` out.',
    };
  }
  const other = origin.slice(ORIGIN_PREFIX.length);
  if (owner !== undefined && !owners.includes(owner)) {
    return {
      check,
      level: 'refusal',
      sentence: `${entityRef} is the component of ${other}, and belongs to somebody else than ${owner}.`,
      next: 'Choose another name.',
    };
  }
  return {
    check,
    level: 'pass',
    sentence:
      other === stringifyAppRef(request.ref)
        ? `${entityRef} is the component of this app.`
        : `${entityRef} is the component of ${other} and gets this app as another one.`,
  };
}

/** Whoever owns the entity gets the app, whomever the form names. */
function describedElsewhere(
  facts: PreflightFacts,
  entityRef: string,
  { owners }: Present,
): PreflightFinding {
  const whose = owners.length > 0 ? owners.join(', ') : 'nobody';
  const sentence = `The catalog has ${entityRef}, which belongs to ${whose}`;
  return statefulSetExists(facts)
    ? { check, level: 'pass', sentence: `${sentence}.` }
    : {
        check,
        level: 'warning',
        sentence: `${sentence}; so will the app, also where another owner is named.`,
        next: 'Choose another name if that is not meant.',
      };
}

/** Whether the entity that the app is to belong to can be, or is, its own. @internal */
export function entityFindings(facts: PreflightFacts): PreflightFinding[] {
  const { catalog, request } = facts;
  const entityRef = request.entityRef?.toLowerCase();
  if (!catalog || entityRef === undefined) return [];
  switch (catalog.state) {
    case 'unknown':
      return [
        {
          check,
          level: 'unknown',
          sentence: `Whether the catalog has ${entityRef} could not be asked: ${catalog.message}`,
          next: 'If it has it from another source, the app gets no page of its own.',
        },
      ];
    case 'absent':
      return [
        request.entity
          ? {
              check,
              level: 'pass',
              sentence: `The catalog does not have ${entityRef} yet, and can read it from the StatefulSet.`,
            }
          : {
              check,
              level: 'warning',
              sentence: `The catalog does not have ${entityRef} yet: until it does, nobody owns the app.`,
              next: 'Register its catalog-info.yaml.',
            },
      ];
    default:
      return [
        request.entity
          ? describedTwice(facts, entityRef, catalog)
          : describedElsewhere(facts, entityRef, catalog),
      ];
  }
}

/** Forms offer every owner, also one whose apps whoever asks may not see. @internal */
export function ownerFindings({
  request,
  readable,
}: PreflightFacts): PreflightFinding[] {
  if (!request.entity || readable !== false) return [];
  return [
    {
      check: 'entity',
      level: 'warning',
      sentence: `Once the app belongs to ${request.entity.owner}, you may not see it, nor wait until it is ready.`,
      next: 'Choose yourself or a group of yours as its owner if that is not meant.',
    },
  ];
}
