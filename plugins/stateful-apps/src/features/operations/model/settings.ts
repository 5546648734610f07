import {
  AppOptions,
  RepairPlanView,
} from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../../../translations/Translate';
import { readPath } from '../../scaffolder/readPath';

/** Where each field of the form is in the create action's input. */
const PATHS = {
  image: 'image',
  servers: 'servers',
  replicas: 'replicas',
  podSecurity: 'podSecurity',
  imagePullSecrets: 'imagePullSecrets',
  cpuRequest: 'resources.requests.cpu',
  cpuLimit: 'resources.limits.cpu',
  memoryRequest: 'resources.requests.memory',
  memoryLimit: 'resources.limits.memory',
  antiAffinity: 'antiAffinity.type',
  backupSchedule: 'backupSchedule',
  gossipSecret: 'gossipSecret',
  source: 'html.source',
  repository: 'html.repository',
  ref: 'html.ref',
};

type Field = keyof typeof PATHS;

export const SETTING_CHOICES: Partial<Record<Field, string[]>> = {
  podSecurity: ['default', 'restricted', 'arbitrary-uid'],
  antiAffinity: ['required', 'preferred', 'off'],
  source: ['generated', 'inline', 'git'],
};

/** The text of the form's fields. */
export type SettingsDraft = Record<Field, string> & {
  pages: Record<string, string>;
};

/** The current settings, with the changes that a link requests. */
export function draftOf(
  options: AppOptions,
  requested: Record<string, unknown> = {},
): SettingsDraft {
  const texts = Object.fromEntries(
    Object.entries(PATHS).map(([field, path]) => {
      const value = readPath(requested, path);
      return [
        field,
        String(
          (value === undefined || value === ''
            ? readPath(options, path)
            : value) ?? '',
        ),
      ];
    }),
  ) as Record<Field, string>;
  const pages = Object.entries({
    ...(readPath(options, 'html.pages') as object),
    ...(readPath(requested, 'html.pages') as object),
  }).filter((entry): entry is [string, string] => typeof entry[1] === 'string');
  return {
    ...texts,
    podSecurity: texts.podSecurity || 'default',
    pages: Object.fromEntries(pages),
  };
}

/** The fields that apply to this app and to the chosen source of its pages. */
export function settingFields(
  options: AppOptions,
  { source }: SettingsDraft,
): Field[] {
  const isConsul = options.kind === 'consul';
  const applies: Partial<Record<Field, boolean>> = {
    servers: isConsul,
    antiAffinity: isConsul,
    backupSchedule: isConsul,
    gossipSecret: isConsul && options.gossipEncryption,
    replicas: !isConsul,
    source: !isConsul,
    repository: source === 'git',
    ref: source === 'git',
  };
  return (Object.keys(PATHS) as Field[]).filter(
    field => applies[field] ?? true,
  );
}

/** Text that is not a number stays text, so that the plan names the mistake. */
function valueOf(field: Field, text: string): unknown {
  if (!text) return null;
  if (field === 'imagePullSecrets') return text.split(/[\s,]+/).filter(Boolean);
  return ['servers', 'replicas'].includes(field) && /^\d+$/.test(text)
    ? Number(text)
    : text;
}

/** The merge patch of only the edited fields, which keeps what others change meanwhile. */
export function changedSettings(
  options: AppOptions,
  draft: SettingsDraft,
  requested: Record<string, unknown> = {},
): Record<string, unknown> {
  const before = draftOf(options);
  // A link can request settings that the form has no field for.
  const settings = Object.fromEntries(
    Object.entries(requested).filter(
      ([name]) => !Object.values(PATHS).some(it => it.split('.')[0] === name),
    ),
  );
  const set = (path: string, value: unknown) => {
    const keys = path.split('.');
    let parent = settings;
    for (const key of keys.slice(0, -1))
      parent = (parent[key] ??= {}) as typeof settings;
    parent[keys.at(-1)!] = value;
  };
  for (const field of settingFields(options, draft)) {
    const text = draft[field].trim();
    if (text !== before[field]) set(PATHS[field], valueOf(field, text));
  }
  if (draft.source !== 'inline') return settings;
  for (const ordinal of Object.keys({ ...before.pages, ...draft.pages })) {
    if (draft.pages[ordinal] !== before.pages[ordinal])
      set(
        `html.pages.${ordinal}`,
        draft.pages[ordinal]?.trim() ? draft.pages[ordinal] : null,
      );
  }
  return settings;
}

/** The backend names a mistake by its path in the API. The form has labels instead. */
export function withFieldLabels(
  plan: RepairPlanView,
  t: Translate,
): RepairPlanView {
  const labelOf = (path: string) => {
    const [, ordinal] = /^html\.pages\.(\d+)$/.exec(path) ?? [];
    if (ordinal) return t('create.pages.page', { ordinal });
    const field = (Object.keys(PATHS) as Field[]).find(
      it => PATHS[it] === path.replace(/\.\d+$/, ''),
    );
    return field ? t(`repair.settings.${field}`) : path;
  };
  const guards = plan.guards.map(guard => ({
    ...guard,
    sentence: guard.sentence.replace(/^[\w.]+(?=: )/gm, labelOf),
  }));
  return { ...plan, guards };
}
