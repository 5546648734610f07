import { changedSettings, draftOf } from './settings';

const options = {
  kind: 'nginx',
  resources: { limits: { cpu: '1' } },
  html: { source: 'inline', pages: { 0: 'a', 1: 'b' } },
};

it('sends null for a cleared field or page', () => {
  const draft = { ...draftOf(options), cpuLimit: '', pages: { 0: '', 1: 'b' } };
  expect(changedSettings(options, draft)).toEqual({
    resources: { limits: { cpu: null } },
    html: { pages: { 0: null } },
  });
});

it('clears no field for a blank in a link', () => {
  const draft = draftOf(options, { resources: { limits: { cpu: '' } } });
  expect(changedSettings(options, draft)).toEqual({});
});
