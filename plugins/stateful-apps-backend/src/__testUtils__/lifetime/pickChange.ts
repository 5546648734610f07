import { AppView } from '@stateful-apps/backstage-plugin-common';
import { Step } from './pickStep';

const repository = 'https://github.com/course/two-sites';

export const PAGE_SOURCES = {
  generated: { source: 'generated' },
  inline: { source: 'inline', pages: { 0: '<p>Inline</p>' } },
  git: { source: 'git', repository },
  branch: { source: 'git', repository, ref: 'main' },
};

export const changePages = (html: object): Step => ({
  repair: 'update',
  settings: { html },
});

/** Picks a change of a healthy app, or its undo. Nothing fails in between. */
export function pickChange(random: () => number, view: AppView): Step {
  const pick = <T>(all: T[]): T => all[Math.floor(random() * all.length)];
  const isConsul = view.kind === 'consul';
  const [few, many] = isConsul ? [3, 4] : [1, 2];
  const scale: Step = {
    repair: 'scale',
    replicas: view.set.replicas === many ? few : many,
  };
  const memory = pick(['24Mi', '32Mi']);
  const pages = changePages(pick(Object.values(PAGE_SOURCES)));
  return pick<Step>([
    scale,
    scale,
    { repair: 'roll-back' },
    { repair: 'roll-back' },
    { repair: 'restart' },
    { repair: 'update', settings: { resources: { requests: { memory } } } },
    { act: 'rerun' },
    ...(isConsul ? [] : [pages, pages, pages]),
  ]);
}
