import {
  annotateCommand,
  ANNOTATION_SAME_PAGE,
  PageView,
} from '../../../common';
import { seenSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { logsCommand, operatorStep } from '../../nextStep';
import { emptyVolumeReason, expectsIndex } from '../../web';
import {
  answerStep,
  returnMode,
  silenceMode,
  silenceStep,
} from '../consul/memberFailureModes';
import { isStarting } from '../consul/memberState';
import { IdentityCase, IdentityCheck, IdentityVerdict } from '../IdentityCheck';

/** Status codes for a directory without an index and for a missing page. */
const NO_PAGE = new Set([403, 404]);

/** A server that requires a login is healthy. */
const UNAUTHORIZED = 401;

const UNKNOWN = 'PageUnknown';

function noAnswer(item: IdentityCase, page: PageView): IdentityVerdict {
  const { name } = item.slot;
  const facts = [
    evidence(
      `Pod/${name}`,
      `GET ${page.path ?? '/'}`,
      'no answer',
      page.probedAt,
    ),
  ];
  if (isStarting(item)) {
    return {
      state: 'healing',
      mode: returnMode(item),
      reason: 'Starting',
      sentence: 'The web server has just started and has not been checked yet.',
      next: answerStep(item),
      evidence: facts,
    };
  }
  const since = seenSince(item.context, [UNKNOWN], item.slot.ordinal);
  const mode = silenceMode(item, since);
  return {
    state: 'unknown',
    mode,
    reason: UNKNOWN,
    sentence: `The page could not be checked: ${page.error ?? 'No response.'}`,
    next: silenceStep(item, mode, since),
    evidence: facts,
  };
}

function noPage(item: IdentityCase, page: PageView): IdentityVerdict {
  const { name } = item.slot;
  const directory = item.context.set.app.data?.path ?? 'the document root';
  const empty = emptyVolumeReason(item);
  // A server answers 403 for a missing index page, and for one that it may not read.
  const mayBeDenied = page.status === 403;
  return {
    state: 'needs-person',
    mode: empty ? 'EmptyVolume' : 'MissingIndex',
    reason: empty ? 'EmptyVolume' : 'MissingIndex',
    sentence: `GET / returns ${page.status}: ${
      mayBeDenied
        ? 'the index page is missing, or file permissions keep the server from reading it'
        : 'there is no index page'
    }.${empty ? ` ${empty.why}` : ''}`,
    next: operatorStep(
      `Add an index.html to ${directory} on ${name}.${mayBeDenied ? " If it exists, let the server's user read it and its directory." : ''}`,
    ),
    evidence: [
      evidence(`Pod/${name}`, 'GET /', page.status, page.probedAt),
      ...(empty ? [empty.evidence] : []),
    ],
  };
}

/**
 * Replicas are only expected to have different pages if `volumeClaimTemplates`
 * gives each its own PVC.
 */
function isMistakenlySame({ context, view }: IdentityCase): boolean {
  return (
    view.page?.sibling === 'same' &&
    context.set.annotations[ANNOTATION_SAME_PAGE]?.trim().toLowerCase() !==
      'intended' &&
    view.volumes.some(
      ({ holdsData, claim, name }) =>
        holdsData &&
        claim &&
        context.set.claimTemplates.some(template => template.name === name),
    )
  );
}

function samePage(item: IdentityCase, page: PageView): IdentityVerdict {
  const { set } = item.context;
  const others = page.sameAs?.map(ordinal => `${set.name}-${ordinal}`) ?? [];
  return {
    state: 'needs-person',
    mode: 'SamePage',
    reason: 'SamePage',
    sentence: `Serves the same page as ${others.join(', ')}, although each replica has its own volume.`,
    next: operatorStep(
      `Give each replica its own page. If the same page is intended, set the annotation ${ANNOTATION_SAME_PAGE}=intended.`,
      annotateCommand(set, `${ANNOTATION_SAME_PAGE}=intended`),
    ),
    evidence: [
      evidence(
        `Pod/${item.slot.name}`,
        'GET / (sha256)',
        page.sha256,
        page.probedAt,
      ),
    ],
  };
}

/** Checks the page that a web server serves. */
export const checkPage: IdentityCheck = item => {
  const { page } = item.view;
  if (!page) return undefined;
  const { status, path = '/' } = page;
  const { app } = item.context.set;
  if (status === undefined) return noAnswer(item, page);
  if (NO_PAGE.has(status)) {
    if (expectsIndex(app)) return noPage(item, page);
    // No annotation promises a page at this path, and a proxy may have none.
    if (!app.settings.some(({ name }) => name === 'web-path')) return undefined;
  }
  if (status < 400 || status === UNAUTHORIZED) {
    return isMistakenlySame(item) ? samePage(item, page) : undefined;
  }
  return {
    state: 'needs-person',
    mode: 'PageFails',
    reason: 'PageFails',
    sentence: `GET ${path} returns status ${status}.`,
    next: operatorStep(
      "Check the pod's log.",
      logsCommand(item.context, item.slot.name),
    ),
    evidence: [
      evidence(`Pod/${item.slot.name}`, `GET ${path}`, status, page.probedAt),
    ],
  };
};
