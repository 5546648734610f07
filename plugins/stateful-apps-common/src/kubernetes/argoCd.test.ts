import { isProtected, projectArgoWrites } from './argoCd';

const at = second => `2026-11-22T10:00:0${second}Z`;
const ARGO = { manager: 'argocd-controller', operation: 'Update', time: at(1) };

it.each([
  [at(0), 'synced-after-pause'],
  [at(1), 'synced'],
  [at(2), 'synced'],
  [undefined, 'synced'],
])('compares the last sync with a confirmation at %s', (time, expected) => {
  const fieldsV1 = {
    'f:metadata': {
      'f:annotations': { 'f:stateful-apps.io/source-paused': {} },
    },
  };
  const earlier = { ...ARGO, operation: 'Apply', time: at(0) };
  expect(
    projectArgoWrites([earlier, ARGO, { time, fieldsV1 }, { time: at(9) }]),
  ).toBe(expected);
});

it.each([
  ['Prune=false,Delete=false', true],
  ['Delete=false, Replace=true, Prune=false', true],
  ['Prune=false', false],
  ['Delete=false', false],
  ['Prune=confirm,Delete=false', false],
  ['NoPrune=false,Delete=false', false],
  [undefined, false],
])('reads the sync options %s', (options, expected) => {
  expect(isProtected({ 'argocd.argoproj.io/sync-options': options })).toBe(
    expected,
  );
});
