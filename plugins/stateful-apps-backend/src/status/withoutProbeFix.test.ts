import { grantFix } from '@stateful-apps/backstage-plugin-common/internal';
import { withoutProbeFix } from './withoutProbeFix';

describe('withoutProbeFix', () => {
  const message = `Permission denied. ${grantFix('probe', {})}.`;
  const inputs: any = { probes: new Map([['uid', { errors: [{ message }] }]]) };

  it('keeps only the cause if all probes are denied', () => {
    const { probes, probingOff } = withoutProbeFix({
      ...inputs,
      probingOff: message,
    });
    expect(probingOff).toBe('Permission denied.');
    expect(probes.get('uid')?.errors).toEqual([{ message: probingOff }]);
  });

  it('keeps the fix if no notice gives it', () => {
    expect(withoutProbeFix(inputs)).toBe(inputs);
  });
});
