import {
  formatAppName,
  ORIGIN_PREFIX,
  PreflightFinding,
  tryParseAppId,
} from '../../common';
import { statefulSetExists } from './existingObjects';
import { CatalogFacts, PreflightFacts } from './PreflightFacts';

const check = 'entity';

type Present = Extract<CatalogFacts, { state: 'present' }>;

/**
 * Component names are global in the catalog, whatever the cluster and namespace
 * of their apps.
 */
function describedTwice(
  { request }: PreflightFacts,
  entityRef: string,
  { origin, owners }: Present,
): PreflightFinding {
  const owner = request.entity?.owner.toLowerCase();
  const app =
    origin.startsWith(ORIGIN_PREFIX) &&
    tryParseAppId(origin.slice(ORIGIN_PREFIX.length));
  if (!app) {
    return {
      check,
      level: 'refusal',
      sentence: `The catalog already has ${entityRef} from another source, and it is not replaced.`,
      next: 'Choose another component name, or link the app to the existing component. To link it, enter its repository in the form (the repository is not recreated), or omit `entity` in a template.',
    };
  }
  const other = formatAppName(app);
  if (owner !== undefined && !owners.includes(owner)) {
    return {
      check,
      level: 'refusal',
      sentence: `${entityRef} is the component of ${other} and is not owned by ${owner}.`,
      next: 'Choose another name.',
    };
  }
  return {
    check,
    level: 'pass',
    sentence:
      other === formatAppName(request.ref)
        ? `${entityRef} is the component of this app.`
        : `${entityRef} is the component of ${other}, and this app is added to it.`,
  };
}

/** The entity's owner gets the app, whatever owner the form names. */
function describedElsewhere(
  facts: PreflightFacts,
  entityRef: string,
  { owners }: Present,
): PreflightFinding {
  const whose = owners.length > 0 ? owners.join(', ') : 'nobody';
  const sentence = `The catalog has ${entityRef}, owned by ${whose}`;
  return statefulSetExists(facts)
    ? { check, level: 'pass', sentence: `${sentence}.` }
    : {
        check,
        level: 'warning',
        sentence: `${sentence}. The app gets the same owner, even if you named another.`,
        next: 'Choose another name if you did not intend this.',
      };
}

/** Checks whether the app can be linked to the requested entity. */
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
          sentence: `Cannot check whether the catalog has ${entityRef}: ${catalog.message}`,
          next: 'If the catalog has it from another source, the app does not get its own entity page.',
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
              sentence: `The catalog does not have ${entityRef} yet. Until it does, the app has no owner.`,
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

/**
 * Forms offer every owner, including owners whose apps the caller cannot view.
 */
export function ownerFindings({
  request,
  readable,
}: PreflightFacts): PreflightFinding[] {
  if (!request.entity || readable !== false) return [];
  return [
    {
      check: 'entity',
      level: 'warning',
      sentence: `Once ${request.entity.owner} owns the app, you lack permission to view it or to wait until it is ready.`,
      next: 'If you did not intend this, choose yourself or one of your groups as the owner.',
    },
  ];
}
