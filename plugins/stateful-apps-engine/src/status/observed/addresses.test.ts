import { hostOf } from './addresses';

describe('hostOf', () => {
  it.each([
    ['10.244.1.7:8300', '10.244.1.7'],
    ['[fd00::1]:8300', 'fd00::1'],
    ['consul-0.consul:8300', 'consul-0.consul'],
    ['fd00::1', undefined],
    ['fd00::1:8300', undefined],
    ['10.244.1.7', undefined],
    [':8300', undefined],
    ['', undefined],
  ])('%s has the host %s', (address, host) => {
    expect(hostOf(address)).toBe(host);
  });
});
