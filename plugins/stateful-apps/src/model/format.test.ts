import { formatExactTime, formatTime } from './format';
import { exactTimesIn } from './text';

const local = (time: string) => new Date(time).toISOString();
const now = new Date('2027-01-10T00:05:00');

describe('formatTime', () => {
  it.each([
    ['2027-01-10T18:27:31', '6:27 PM today'],
    ['2027-01-09T23:59:00', '11:59 PM yesterday'],
    ['2027-01-11T03:00:00', '3:00 AM tomorrow'],
    ['2027-01-08T23:59:00', 'Jan 8, 11:59 PM'],
    ['2026-01-10T03:00:00', 'Jan 10, 2026, 3:00 AM'],
  ])('says %s by the calendar of the browser', (time, said) => {
    expect(formatTime(local(time), { now }).replace(/\s/g, ' ')).toBe(said);
  });

  it('adds seconds on request and on hover', () => {
    const at = local('2027-01-10T18:27:31');
    expect(formatTime(at, { now, seconds: true })).toMatch(/^6:27:31/);
    expect(exactTimesIn(`Lost at ${at}.`)).toMatch(/^Jan 10, 2027, 6:27:31/);
    expect(exactTimesIn('Lost.')).toBeUndefined();
  });

  it('leaves alone what is no timestamp', () => {
    expect([formatTime('soon'), formatExactTime('soon')]).toEqual([
      'soon',
      'soon',
    ]);
  });
});
