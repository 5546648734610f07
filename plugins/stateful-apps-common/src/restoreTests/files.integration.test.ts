import { outcome, Sandbox } from './__testUtils__/Sandbox';
import { FILES } from './files';

const box = new Sandbox(FILES);
const FILL = `mkdir -p 'a b/-c' lost+found; echo 1234 >'a b/-c/x
y'; echo 12 >.z; echo 1 >lost+found/1; ln -s /etc/passwd link; mkfifo pipe`;

box.describe('any other app', () => {
  describe.each([false, true])('with BusyBox: %s', isBusyBox => {
    it('reads each file once, and follows no link', async () => {
      const dir = box.volume();
      box.sh(dir, FILL);
      const data = [`${dir}/a b`, dir, `${dir}/`];
      expect(await box.check(dir, { isBusyBox, data })).toMatchObject({
        state: 'passed',
        counts: { files: 2, bytes: 8 },
      });
    });

    it.each([
      [
        'an empty volume',
        'mkdir -m 0 lost+found',
        outcome('passed', { files: 0, bytes: 0 }),
      ],
      [
        'more than 4 GiB',
        'truncate -s 4097M a',
        outcome('passed', { files: 1, bytes: 4097 * 2 ** 20 }),
      ],
      ['an unreadable directory', 'mkdir -m 0 a', outcome('NoAccess')],
      ['an unreadable file', 'echo >a; chmod 0 a', outcome('NoAccess')],
    ])('on %s', async (_, change, expected) => {
      expect(
        await box.checkChanged(box.volume(), change, { isBusyBox }),
      ).toEqual(expected);
    });
  });
});
