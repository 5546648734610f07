import { listFirst, NginxOptions, PreflightFinding } from '../../common';
import {
  describeOverwrite,
  overwrittenReplicas,
  sourceOf,
} from '../../operations/judge/overwrittenPages';
import { statefulSetExists } from './existingObjects';
import { PreflightFacts } from './PreflightFacts';

/** A loss of pages, which is refused unless the request consents to it. */
export function pagesLossFinding(
  { request }: PreflightFacts,
  sentence: string,
  howToKeep = 'Omit `html` to keep them',
): PreflightFinding {
  return request.overwritePages
    ? { check: 'change', level: 'warning', sentence }
    : {
        check: 'change',
        level: 'refusal',
        sentence,
        next: `${howToKeep}, or accept the loss with \`overwritePages: true\` ("Overwrite pages" in the form).`,
      };
}

/** Only its last settings show which pages the PVCs of a deleted app hold. A pod keeps the files of an unchanged source. */
function keptPagesFindings(
  facts: PreflightFacts,
  options: NginxOptions,
): PreflightFinding[] {
  const { request, kept } = facts;
  if (options.volume.type !== 'claim') return [];
  const last = kept?.last?.kind === 'nginx' ? kept.last : undefined;
  const filledOrdinals = (facts.filledOrdinals ?? []).filter(
    ordinal =>
      !last ||
      sourceOf(last, ordinal) === undefined ||
      sourceOf(last, ordinal) !== sourceOf(options, ordinal),
  );
  const isWritten = (ordinal: number) =>
    sourceOf(options, ordinal) !== undefined ||
    (request.overwritePages === true && ordinal < options.replicas);
  const names = (ordinals: number[]) =>
    listFirst(ordinals.map(it => `${request.ref.name}-${it}`));
  const written = filledOrdinals.filter(isWritten);
  if (written.length > 0)
    return [
      pagesLossFinding(
        facts,
        `The deleted app left the pages of ${names(written)} on its PVCs. Pages that differ overwrite them, including any edits.`,
        'Choose generated pages to keep them',
      ),
    ];
  if (filledOrdinals.length === 0) return [];
  return [
    {
      check: 'change',
      level: 'warning',
      sentence: `The deleted app left the pages of ${names(filledOrdinals)} on its PVCs. They are served instead of generated pages.`,
      next: 'To replace them, set `overwritePages: true` ("Overwrite pages" in the form).',
    },
  ];
}

/** What a request does to the pages on an app's volumes. */
export function pagesFindings(facts: PreflightFacts): PreflightFinding[] {
  const { current, filledOrdinals } = facts;
  const { ref, options } = facts.request;
  if (options.kind !== 'nginx') return [];
  if (!statefulSetExists(facts)) return keptPagesFindings(facts, options);
  const replicas = current
    ? overwrittenReplicas(ref.name, current, options, filledOrdinals)
    : [];
  return replicas.length > 0
    ? [pagesLossFinding(facts, describeOverwrite(replicas))]
    : [];
}
