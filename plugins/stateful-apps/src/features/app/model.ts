import {
  AdviceSource,
  AppView,
  ResourceFreshness,
} from '@stateful-apps/backstage-plugin-common';
import { connectCommand } from '@stateful-apps/backstage-plugin-common/internal';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

const MAX_NAMED = 3;

/** One thing that could not be read, and why. */
export interface Notice {
  key: string;
  text: string;
  /** Whether the resource is only still loading. */
  isLoading: boolean;
  /** The command that fixes it. */
  command?: string;
}

/** Everything about an app that is not live, one sentence for each cause. */
export function noticesModel(
  view: Pick<AppView, 'notLive' | 'probingOff'> & Partial<Pick<AppView, 'ref'>>,
  t: Translate,
): Notice[] {
  const denials = view.notLive.filter(({ state }) => state === 'forbidden');
  const causes = new Map<string, ResourceFreshness[]>();
  for (const it of view.notLive.filter(each => !denials.includes(each))) {
    const cause = `${it.state} ${it.message?.replaceAll(it.resource, '')}`;
    causes.set(cause, [...(causes.get(cause) ?? []), it]);
  }
  const notices: Notice[] = [...causes.values()].map(alike => {
    const [first] = alike;
    const resource =
      alike.length > MAX_NAMED
        ? t('board.notices.many', { total: String(alike.length) })
        : alike.map(it => it.resource).join(', ');
    return {
      key: first.resource,
      text: visibleText(freshnessText(first, resource, t)),
      isLoading: first.state === 'loading',
    };
  });
  const { ref, probingOff } = view;
  // A cluster that is read as a whole must not shrink to this app's namespace.
  const isClusterWide = denials.some(it => it.isClusterWide);
  const command =
    ref && connectCommand(ref, ...(isClusterWide ? ['--read-all'] : []));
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

function freshnessText(
  freshness: ResourceFreshness,
  resource: string,
  t: Translate,
): string {
  const { state, since, message } = freshness;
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
