import { fitManifests } from '@stateful-apps/engine/create';
import { execFileSync, spawnSync } from 'child_process';
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { NginxOptions } from '../../model';
import { parseNginxInput } from '../input/parse';
import { setOf } from '../manifests';
import { generatePage, pagesOf } from './pages';

const hasLfs = !spawnSync('git-lfs', ['version']).error;

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'html-'));
  for (const folder of ['html', 'pages', 'tmp']) mkdirSync(join(root, folder));
});

afterEach(() => rmSync(root, { recursive: true }));

function requestOf(html: object) {
  const request = parseNginxInput({
    cluster: 'one',
    namespace: 'course',
    name: 'web',
    html,
  });
  return { ...request, options: request.options as NginxOptions };
}

/**
 * Runs the container's script in a real shell, with a local folder as its root.
 */
function start(html: object, pod: string, env: object = {}) {
  const request = requestOf(html);
  const [container] = setOf(fitManifests(request, undefined)).spec.template.spec
    .initContainers;
  for (const [ordinal, page] of Object.entries(pagesOf(request) ?? {})) {
    writeFileSync(join(root, 'pages', ordinal), page);
  }
  const [shell, flag, script] = container.command!;
  const rooted = script.replace(/(?<!<)\/(html|pages|tmp)\b/g, `${root}/$1`);
  const variables = container.env!.map(({ name, value }) => [name, value]);
  return spawnSync(shell, [flag, rooted], {
    encoding: 'utf8',
    env: {
      PATH: process.env.PATH,
      HOSTNAME: pod,
      ...Object.fromEntries(variables),
      ...env,
    },
  });
}

function served(file = 'index.html') {
  return readFileSync(join(root, 'html', file), 'utf8');
}

describe('a replica’s volume', () => {
  const inline = { source: 'inline', pages: { 0: 'null', 1: 'one' } };

  it('gets the page of its ordinal', () => {
    expect(start(inline, 'web-1')).toMatchObject({ status: 0, stderr: '' });
    expect(served()).toBe('one');
  });

  it('gets a page without any text, too', () => {
    expect(start({ ...inline, pages: { 0: '' } }, 'web-0').status).toBe(0);
    expect(served()).toBe('');
  });

  it('keeps edits until the requested page changes', () => {
    start(inline, 'web-0');
    writeFileSync(join(root, 'html/index.html'), 'changed');
    expect(start(inline, 'web-0').stdout).toMatch(/already has its page/);
    expect(served()).toBe('changed');
    const other = { ...inline, pages: { 0: 'null', 1: 'new' } };
    start(other, 'web-0');
    expect(served()).toBe('changed');
    start({ ...inline, pages: { 0: 'new' } }, 'web-0');
    expect(served()).toBe('new');
  });

  it('generates its page past the requested replicas', () => {
    expect(start(inline, 'web-2').status).toBe(0);
    expect(served()).toBe(
      generatePage({ name: 'web', namespace: 'course', ordinal: 2 }),
    );
  });

  describe('from a repository', () => {
    const git = { source: 'git', repository: 'https://git.example/sites' };
    let env: object;
    let repository: string;

    const run = (...args: string[]) =>
      execFileSync(
        'git',
        ['-c', 'user.name=a', '-c', 'user.email=a@b', ...args],
        { cwd: repository },
      );

    beforeEach(() => {
      repository = join(root, 'repository');
      for (const folder of ['0', '1/deep']) {
        mkdirSync(join(repository, folder), { recursive: true });
      }
      writeFileSync(join(repository, '0/index.html'), 'null');
      writeFileSync(join(repository, '1/index.html'), 'one');
      writeFileSync(join(repository, '1/deep/page.html'), 'deep');
      writeFileSync(join(repository, 'secret'), 'of nobody');
      run('init', '-q', '-b', 'main');
      run('add', '.');
      run('commit', '-q', '-m', 'Pages');
      env = {
        HOME: root,
        GIT_CONFIG_COUNT: '1',
        GIT_CONFIG_KEY_0: `url.file://${repository}.insteadOf`,
        GIT_CONFIG_VALUE_0: git.repository,
      };
    });

    it('gets the folder of its ordinal and nothing else', () => {
      expect(start(git, 'web-1', env)).toMatchObject({ status: 0 });
      expect(served()).toBe('one');
      expect(served('deep/page.html')).toBe('deep');
      expect(() => served('secret')).toThrow('ENOENT');
      expect(() => served('.git/config')).toThrow('ENOENT');
    });

    (hasLfs ? describe : describe.skip)(
      'with a file in Git LFS (requires git-lfs)',
      () => {
        it.each([undefined, 'main'])('gets its content at the ref %s', ref => {
          run('lfs', 'install', '--local');
          run('lfs', 'track', '*.bin');
          writeFileSync(join(repository, '0/large.bin'), 'large');
          run('add', '.');
          run('commit', '-q', '-m', 'Large');
          // As in alpine/git.
          execFileSync('git', ['lfs', 'install', '--skip-repo'], {
            cwd: root,
            env: { PATH: process.env.PATH, HOME: root },
          });
          const local = { HOME: root, REPOSITORY: `file://${repository}` };
          expect(start({ ...git, ref }, 'web-0', local)).toMatchObject({
            status: 0,
          });
          expect(served('large.bin')).toBe('large');
        });
      },
    );

    it('gets it from a branch by name', () => {
      expect(start({ ...git, ref: 'main' }, 'web-0', env).status).toBe(0);
      expect(served()).toBe('null');
      const { status, stderr } = start({ ...git, ref: 'gone' }, 'web-0', env);
      expect(status).not.toBe(0);
      expect(stderr).toMatch(/gone/);
    });

    it('drops the files of an earlier source, and keeps other files', () => {
      writeFileSync(join(repository, '1/old page.html'), 'old');
      run('add', '.');
      run('commit', '-q', '-m', 'One more');
      start(git, 'web-1', env);
      expect(served('old page.html')).toBe('old');
      writeFileSync(join(root, 'html/own page.html'), 'own');

      rmSync(join(repository, '1'), { recursive: true });
      mkdirSync(join(repository, '1/index.html'), { recursive: true });
      writeFileSync(join(repository, '1/index.html/page'), 'in a folder now');
      writeFileSync(join(repository, '1/deep'), 'a file now');
      run('add', '.');
      run('commit', '-q', '-m', 'Others');
      expect(start({ ...git, ref: 'main' }, 'web-1', env).status).toBe(0);
      expect(served('index.html/page')).toBe('in a folder now');
      expect(served('deep')).toBe('a file now');
      expect(() => served('old page.html')).toThrow('ENOENT');
      expect(served('own page.html')).toBe('own');

      expect(start(inline, 'web-1')).toMatchObject({ status: 0, stderr: '' });
      expect(served()).toBe('one');
      expect(() => served('deep')).toThrow('ENOENT');
      expect(served('own page.html')).toBe('own');
    });

    it('gets all of a repository without ordinal folders, but not .git', () => {
      run('mv', '0', '2024');
      run('mv', '1', 'docs');
      writeFileSync(join(repository, 'index.html'), 'whole');
      writeFileSync(join(repository, '.pages'), 'own.html');
      run('add', '.');
      run('commit', '-q', '-m', 'One site');
      writeFileSync(join(root, 'html/own.html'), 'own');
      expect(start(git, 'web-1', env)).toMatchObject({ status: 0, stderr: '' });
      expect(served()).toBe('whole');
      expect(served('2024/index.html')).toBe('null');
      expect(() => served('.git/config')).toThrow('ENOENT');

      expect(start(inline, 'web-1').status).toBe(0);
      expect(() => served('2024/index.html')).toThrow('ENOENT');
      expect(served('own.html')).toBe('own');
    });

    it('logs why if the copy fails, and copies again at the next start', () => {
      writeFileSync(join(root, 'html/deep'), 'a file in the way');
      const { status, stderr } = start(git, 'web-1', env);
      expect(status).toBe(1);
      expect(stderr).toMatch(/pages of web-1 could not be copied/);
      expect(start(git, 'web-1', env).status).toBe(0);
      expect(served('deep/page.html')).toBe('deep');
    });

    it('logs why if the ordinal has no folder', () => {
      const { status, stderr } = start(git, 'web-2', env);
      expect(status).toBe(1);
      expect(stderr).toMatch(
        /https:\/\/git\.example\/sites has no folder 2 for web-2 at HEAD\./,
      );
    });

    it('is not fetched again by a recreated pod', () => {
      start(git, 'web-0', env);
      rmSync(join(root, 'repository'), { recursive: true });
      expect(start(git, 'web-0', env)).toMatchObject({ status: 0, stderr: '' });
      expect(served()).toBe('null');
    });
  });
});
