import {
  AdviceSource,
  AppView,
  ResourceFreshness,
} from '@stateful-apps/backstage-plugin-common';
import { connectCommand } from '@stateful-apps/backstage-plugin-common/internal';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

const READ_ALL = '--read-all';

/** One thing that could not be read, and why. */
export interface Notice {
  key: string;
  text: string;
  /** Whether the resource is only still loading. */
  isLoading: boolean;
  /** The command that fixes it. */
  command?: string;
}

/** Everything about an app that is not live, one sentence each. Denials share one. */
export function noticesModel(
  view: Pick<AppView, 'notLive' | 'probingOff'> & Partial<Pick<AppView, 'ref'>>,
  t: Translate,
): Notice[] {
  const denials = view.notLive.filter(({ state }) => state === 'forbidden');
  const notices: Notice[] = view.notLive
    .filter(it => !denials.includes(it))
    .map(freshness => ({
      key: freshness.resource as string,
      text: visibleText(freshnessText(freshness, t)),
      isLoading: freshness.state === 'loading',
    }));
  const { ref, probingOff } = view;
  // A cluster that is read as a whole must not shrink to this app's namespace.
  const isClusterWide = denials.some(it => it.message?.includes(READ_ALL));
  const command =
    ref && connectCommand(ref, ...(isClusterWide ? [READ_ALL] : []));
  const fixesProbes =
    denials.length > 0 && ref && probingOff?.includes(connectCommand(ref));
  if (denials.length > 0) {
    const text = t('board.notices.forbidden', {
      verb: [...new Set(denials.map(it => it.missingVerb ?? 'list'))].join('/'),
      resource: denials.map(it => it.resource).join(', '),
    });
    notices.unshift({
      key: 'forbidden',
      text: fixesProbes ? t('board.notices.andProbes', { text }) : text,
      isLoading: false,
      command,
    });
  }
  if (view.probingOff && !fixesProbes) {
    const why = visibleText(view.probingOff);
    notices.push({
      key: 'probing',
      text: t('board.notices.probingOff', { why }),
      isLoading: false,
    });
  }
  return notices;
}

function freshnessText(freshness: ResourceFreshness, t: Translate): string {
  const { resource, state, since, message } = freshness;
  const time = formatTime(since);
  const texts = {
    partial: t('board.notices.partial', { resource }),
    stale: t('board.notices.stale', { resource, time }),
    failed: t('board.notices.failed', { resource }),
    loading: t('board.notices.loading', { resource }),
    live: resource,
    forbidden: resource,
  };
  const text = texts[state];
  return message ? t('board.notices.withMessage', { text, message }) : text;
}

/** The tool that manages an app, for its header. */
export function sourceText(
  { tool, name, isInferred }: AdviceSource,
  t: Translate,
): string {
  const source = visibleText(tool === 'Operator' ? name : `${tool} (${name})`);
  return t(isInferred ? 'board.probablyManagedBy' : 'board.managedBy', {
    source,
  });
}
