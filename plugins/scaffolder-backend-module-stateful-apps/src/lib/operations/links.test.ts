import { repairPath } from './links';

it.each([
  ['search', 1],
  ['hash', 5000],
])("puts the settings of an update in the link's %s", (part, length) => {
  const settings = { html: { pages: { 0: '<p>a & #b'.repeat(length) } } };
  const view = {
    ref: { cluster: 'one', namespace: 'course', name: 'web' },
    entityRefs: [],
  };
  const url = new URL(
    repairPath(view, { repair: 'update', settings }),
    'https://example.com',
  );
  expect(url.searchParams.get('repair')).toBe('update');
  expect(
    JSON.parse(new URLSearchParams(url[part].slice(1)).get('settings')),
  ).toEqual(settings);
});
