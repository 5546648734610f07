import { outcome, Sandbox } from './__testUtils__/Sandbox';
import { DATABASE_FUNCTIONS, readScript, scriptCommand } from './script';
import { FILES } from './files';

/** An engine whose data is the file `db`, which is also its script. */
const box = new Sandbox({
  ...FILES,
  command: paths =>
    scriptCommand(
      paths,
      DATABASE_FUNCTIONS,
      'damage=torn; holds_data() { any "$1/db"; }; locate "$@"; . ./db',
    ),
  read: end => readScript(end, 'rows'),
});
const db = (path: string, script: string) =>
  `mkdir -p ${path}; echo '${script}' >${path}/db;`;
const passes = (path: string, rows: number) =>
  db(path, `finish Passed rows=${rows}`);
const serves = (script: string) =>
  db('.', `serve false sh -c "${script}" || refused $?`);

box.describe('what the scripts share', () => {
  describe.each([false, true])('with BusyBox: %s', isBusyBox => {
    it.each([
      [
        'the nearest data',
        passes('a/b', 1) + passes('a/b/c', 2),
        outcome('passed', { rows: 1 }),
      ],
      [
        'the newest data',
        `${passes('17', 1)}${passes('18', 2)}${passes('19', 3)} touch -d 2020-01-01 17/db 19/db`,
        outcome('passed', { rows: 2 }),
      ],
      ['only lost+found', passes('lost+found/a', 1), outcome('NoFiles')],
      ['an unreadable lost+found', 'mkdir -m 0 lost+found', outcome('NoFiles')],
      ['an unreadable directory', 'mkdir -m 0 a', outcome('NoAccess')],
      ['a missing program', db('.', 'program absent'), outcome('NoProgram')],
      [
        'a killed server',
        serves('echo torn; kill -9 \\$$'),
        outcome('OutOfMemory'),
      ],
      [
        'a refusal',
        serves('echo private $(printf %064d 0); exit 1'),
        outcome('NotOpened'),
      ],
      ['a server that just exits', serves('exit 0'), outcome('NotOpened')],
      ['a sign of damage', serves('echo torn; exit 1'), outcome('Damaged')],
      [
        'a full volume',
        serves('echo torn: No space left; exit 1'),
        outcome('NotOpened'),
      ],
    ])('on %s', async (_, change, expected) => {
      expect(
        await box.checkChanged(box.volume(), change, { isBusyBox }),
      ).toEqual(expected);
    });
  });

  it('prefers the first path, and blames no data for a path that is not mounted', async () => {
    const dir = box.volume();
    box.sh(dir, passes('.', 1) + passes("'a b'", 2));
    expect(await box.check(dir, { data: [`${dir}/a b`, dir] })).toMatchObject({
      counts: { rows: 2 },
    });
    expect(await box.check(dir, { data: [`${dir}/c`, dir] })).toMatchObject({
      counts: { rows: 1 },
    });
    expect(await box.check(dir, { data: [`${dir}/c`] })).toMatchObject({
      code: 'NotOpened',
    });
  });
});
