import * as fc from 'fast-check';
import { parseQuantity } from '../../kubernetes/parseQuantity';
import { checkGitRef, checkGitRepository } from './checkGit';
import {
  checkAppName,
  checkEntityRef,
  checkNamespaceName,
  checkObjectName,
} from './checkNames';
import {
  checkImageReference,
  checkQuantity,
  checkTopologyKey,
} from './checkPodSettings';

const bytes = (text: string) => checkQuantity(text, 'bytes');
const cores = (text: string) => checkQuantity(text, 'cores');

describe('checks of inputs', () => {
  it.each([
    ['an app', checkAppName, ['web', 'w', 'web-2', 'a'.repeat(52)]],
    ['a namespace', checkNamespaceName, ['course', '1st', 'n'.repeat(63)]],
    ['an object', checkObjectName, ['standard', 'ssd.fast-1', '9']],
    [
      'a label of a node',
      checkTopologyKey,
      [
        'kubernetes.io/hostname',
        'topology.kubernetes.io/zone',
        'rack',
        'Rack_1',
      ],
    ],
    ['bytes', bytes, ['1Gi', '512Mi', '100M', '1e9', '1.5Gi', '1024']],
    ['cores', cores, ['100m', '2', '0.5', '1500m']],
    [
      'an image',
      checkImageReference,
      [
        'nginx',
        'nginx:1.27',
        'hashicorp/consul:1.22',
        'registry.example:5000/team/app_x/y:v1.0-rc.1',
        'localhost/app',
        `app@sha256:${'0'.repeat(64)}`,
        `app:1@sha256:${'0'.repeat(64)}`,
        '[2001:db8::1]:5000/app',
      ],
    ],
    [
      'a repository',
      checkGitRepository,
      [
        'https://github.com/course/two-sites',
        'https://git.example:8443/~me/sites.git',
        'https://host/a/',
      ],
    ],
    [
      'a ref',
      checkGitRef,
      ['main', 'release/1.0', 'v1.0+b1', '5152704abcd', 'feature-x_y'],
    ],
    [
      'an entity',
      checkEntityRef,
      ['component:default/web', 'Group:a-b/Team_1.x'],
    ],
  ])('accept a valid %s', (_, check, values) => {
    for (const value of values)
      expect([value, check(value)]).toEqual([value, undefined]);
  });

  it.each([
    ['a long name', checkAppName('a'.repeat(53)), /has 53 .* limit is 52/],
    ['a very long name', checkAppName('a'.repeat(300)), /has 300/],
    [
      'a name that begins with a digit',
      checkAppName('1web'),
      /not a valid app name/,
    ],
    ['a name in capitals', checkAppName('Web'), /not a valid app name/],
    [
      'a name that ends with a hyphen',
      checkAppName('web-'),
      /not a valid app name/,
    ],
    ['an empty name', checkAppName(''), /not a valid app name/],
    ['a name with a dot', checkAppName('a.b'), /not a valid app name/],
    ['a long namespace', checkNamespaceName('n'.repeat(64)), /63/],
    [
      'a namespace with a slash',
      checkNamespaceName('a/b'),
      /not a valid namespace name/,
    ],
    [
      'a class with a blank',
      checkObjectName('my class'),
      /not a valid object name/,
    ],
    ['a long class', checkObjectName('a'.repeat(254)), /253/],
    [
      'a key with two slashes',
      checkTopologyKey('a/b/c'),
      /not a valid node label key/,
    ],
    [
      'a key with an empty prefix',
      checkTopologyKey('/b'),
      /not a valid node label key/,
    ],
    ['gigabits', bytes('10Gb'), /Did you mean `10Gi`\?$/],
    ['small letters', bytes('512mb'), /Did you mean `512Mi`\?$/],
    ['GiB', bytes('1 GiB'), /Did you mean `1Gi`\?$/],
    ['words', bytes('plenty'), /Examples are `512Mi` and `1Gi`\.$/],
    ['nothing', bytes('0'), /greater than zero/],
    ['less than nothing', bytes('-1Gi'), /greater than zero/],
    ['thousandths of a byte', bytes('100m'), /Did you mean `100Mi`\?$/],
    [
      'an image with capitals',
      checkImageReference('Nginx'),
      /not a valid image reference/,
    ],
    [
      'an image with a blank',
      checkImageReference('nginx 1'),
      /not a valid image reference/,
    ],
    [
      'an image with options',
      checkImageReference('-v nginx'),
      /not a valid image reference/,
    ],
    [
      'an image with an empty tag',
      checkImageReference('nginx:'),
      /not a valid image reference/,
    ],
    [
      'a short digest',
      checkImageReference('nginx@sha256:00'),
      /not a valid image reference/,
    ],
    [
      'a long image',
      checkImageReference('a'.repeat(256)),
      /not a valid image reference/,
    ],
    ['ssh', checkGitRepository('git@github.com:a/b'), /begin with `https/],
    ['http', checkGitRepository('http://github.com/a/b'), /begin with `https/],
    ['a file', checkGitRepository('file:///etc'), /begin with `https/],
    ['a helper', checkGitRepository('ext::sh -c id'), /begin with `https/],
    ['an option', checkGitRepository('--upload-pack=id'), /begin with `https/],
    [
      'a token as user',
      checkGitRepository('https://t0ken@h/a'),
      /user or pass/,
    ],
    ['a password', checkGitRepository('https://me:pw@h/a'), /user or password/],
    ['a token in the query', checkGitRepository('https://h/a?t=1'), /a query/],
    ['a fragment', checkGitRepository('https://h/a#b'), /query or fragment/],
    ['no host', checkGitRepository('https:///a'), /host name/],
    ['no path', checkGitRepository('https://h'), /path/],
    ['a way up', checkGitRepository('https://h/a/../b'), /path/],
    ['a variable', checkGitRepository('https://h/$(HOSTNAME)'), /path/],
    ['a shell', checkGitRepository('https://h/a;id'), /path/],
    [
      'a ref that is an option',
      checkGitRef('--output=/x'),
      /without a leading `-`/,
    ],
    ['a ref with two dots', checkGitRef('a..b'), /not a valid branch/],
    ['a ref with a blank', checkGitRef('a b'), /not a valid branch/],
    ['a refspec', checkGitRef('+a:b'), /not a valid branch/],
    ['a locked ref', checkGitRef('a.lock'), /not a valid branch/],
    [
      'an entity without a kind',
      checkEntityRef('web'),
      /not a valid entity ref/,
    ],
    [
      'an entity with an odd name',
      checkEntityRef('a:b/c d'),
      /not a valid entity ref/,
    ],
  ])('refuse %s and say why', (_, sentence, reason) => {
    expect(sentence).toMatch(reason);
  });

  it('never repeats the address of a repository, which may hold a secret', () => {
    for (const url of [
      'https://me:hunter2@host/a',
      'https://host/a?token=hunter2',
      'ssh://hunter2@host',
    ]) {
      expect(checkGitRepository(url)).not.toMatch('hunter2');
    }
  });

  it('accepts only names that fit pod names, labels and PVC names', async () => {
    const letters = fc.constantFrom(...'abcz019-._A/ '.split(''));
    await fc.assert(
      fc.property(fc.string({ unit: letters, maxLength: 60 }), name => {
        if (checkAppName(name) !== undefined) return;
        const label = /^[a-z]([-a-z0-9]*[a-z0-9])?$/;
        for (const made of [
          `${name}-49`,
          `${name}-client`,
          `html-${name}-49`,
          `${name}-5d9c7b8f6d`,
        ]) {
          expect(made).toMatch(label);
          expect(made.length).toBeLessThanOrEqual(63);
        }
      }),
    );
  });

  it('accepts only what the API server reads as a positive quantity', async () => {
    const unit = fc.constantFrom(
      '',
      'Ki',
      'Mi',
      'Gi',
      'k',
      'M',
      'G',
      'b',
      'Gb',
      'gi',
      'm',
      'e3',
      ' Gi',
    );
    await fc.assert(
      fc.property(fc.integer({ min: -5, max: 9999 }), unit, (count, suffix) => {
        const text = `${count}${suffix}`;
        const taken = bytes(text) === undefined;
        expect(taken).toBe((parseQuantity(text) ?? 0) >= 1);
      }),
    );
  });
});
