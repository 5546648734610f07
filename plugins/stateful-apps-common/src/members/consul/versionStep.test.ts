import { versionInTag, whyNewLicense, whyNotVersionStep } from './versionStep';

it.each([
  ['1.13.9', '1.14'],
  ['1.14.11', '1.14'],
  ['1.22.5', '2.1.0'],
  ['1.21.5', '2.0'],
  ['1.18.2+ent', '1.21.1+ent'],
])('supports %s to %s', (from, to) => {
  expect(whyNotVersionStep(from, to)).toBeUndefined();
});

it.each([
  ['1.14.11', '1.9.17', /downgrade/],
  ['1.14.11', '1.14.2', /downgrade/],
  ['2.0.1', '1.22', /downgrade/],
  ['1.18.2', '1.21.1', /1.20 first/],
  ['1.21.9', '2.1', /2.0 first/],
  ['1.21.6+ent', '2.0+ent', /1.21.7/],
  ['1.22.5', '1.222', /Check the tag/],
  ['1.21.1+ent', '1.22', /edition/],
])('refuses %s to %s', (from, to, reason) => {
  expect(whyNotVersionStep(from, to)).toMatch(reason);
});

it.each([
  ['mirror.example:5000/consul:v1.22.5-ubi@sha256:ab', '1.22.5'],
  ['hashicorp/consul-enterprise:1.21-ent', '1.21+ent'],
  ['10.0.0.1:5000/consul', undefined],
  ['consul:latest', undefined],
])('reads the version in %s', (image, version) => {
  expect(versionInTag(image)).toBe(version);
});

it('requires a new license only when Enterprise enters 2.0', () => {
  expect(whyNewLicense('1.22.5+ent', '2.0.1+ent')).toContain('license');
  expect(whyNewLicense('1.22.5', '2.0.1')).toBeUndefined();
  expect(whyNewLicense('2.0.1+ent', '2.1.0+ent')).toBeUndefined();
});
