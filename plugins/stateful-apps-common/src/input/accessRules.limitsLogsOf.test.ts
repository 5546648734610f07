import { limitsLogsOf, parseAccessRules } from './accessRules';

it.each([
  false,
  { services: [{ subjects: 'ci', namespace: 'shop' }] },
  { services: [{ subject: 'ci', namespaces: 'shop' }] },
])("limits a token's logs despite the mistake in %j", access => {
  expect(limitsLogsOf(parseAccessRules(access), 'ci')).toBe(true);
});
