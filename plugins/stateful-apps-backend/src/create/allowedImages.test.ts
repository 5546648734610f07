import { matchesImage } from './allowedImages';

describe('matchesImage', () => {
  it.each([
    ['nginx:stable', 'nginx:stable', true],
    ['nginx:stable', 'nginx:stable-perl', false],
    ['hashicorp/consul:1.*', 'hashicorp/consul:1.22', true],
    ['hashicorp/consul:1.*', 'hashicorp/consul:1x22', false],
    ['example.com/*', 'example.com/team/app:1', true],
    ['example.com/*', 'example.com.example.org/app', false],
    ['*.example.com/*', 'example.org/a.example.com/app', false],
    ['nginx:*', 'nginx:5000/app', false],
    ['*', 'example.com/app', true],
  ])('%s against %s is %s', (pattern, image, expected) => {
    expect(matchesImage(pattern, image)).toBe(expected);
  });
});
