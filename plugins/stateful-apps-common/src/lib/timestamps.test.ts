import { withUtcTimes } from './timestamps';

describe('withUtcTimes', () => {
  it('says each time as people do, and names the zone', () => {
    expect(
      withUtcTimes('From 2027-01-09T18:27:59.123Z (2027-01-10T00:05:00Z).'),
    ).toBe('From Jan 9, 2027, 18:27 UTC (Jan 10, 2027, 00:05 UTC).');
  });

  it.each([
    'Run `kubectl logs --since-time 2027-01-09T18:27:00Z`.',
    'kubectl annotate sts db accepted-loss=2027-01-09T18:27:00Z',
    'It says "2027-01-09T18:27:00Z".',
    'At 2027-13-45T18:27:00Z.',
  ])('leaves alone %s', text => {
    expect(withUtcTimes(text)).toBe(text);
  });
});
