import { execFileSync } from 'node:child_process';
import { shellCommand } from '../common';
import { releaseVolumeCommand } from '../operations/facts/commands';
import { adviceOn } from '../recommendations/__testUtils__/adviceOn';
import { AppObjects } from '../recommendations/__testUtils__/AppObjects';
import { change } from '../recommendations/__testUtils__/change';
import { advise } from '../recommendations/advise';

const NAMES = ['a; echo b', '$(echo b)', '`echo b`', "a' 'b", 'a b', '*'];

/** The arguments that kubectl receives when the command is pasted into a shell. */
function argumentsOf(command: string): string[] {
  const script = `kubectl() { printf '%s\\0' "$@"; }\n${command}`;
  return execFileSync('sh', ['-c', script]).toString().split('\0').slice(0, -1);
}

describe.each(NAMES)('a pasted command with the name %s', name => {
  it('passes values and list items as single arguments', () => {
    const command = shellCommand`kubectl ${name} pod/${name} ${[name, 3]}`;
    expect(argumentsOf(command)).toEqual([name, `pod/${name}`, name, '3']);
  });

  it('quotes the name of a PersistentVolume', () => {
    expect(argumentsOf(releaseVolumeCommand(name))).toContain(name);
  });

  it('quotes the container in NoBackup', () => {
    const app = AppObjects.load('course-persistent').with(set => {
      change.consulOf(set).name = name;
    });
    const [save] = adviceOn(app, 'NoBackup')!.commands!;
    expect(argumentsOf(save)).toContain(name);
  });

  it.each([
    ['NoIndexPage', { status: 404 }],
    ['SamePage', { status: 200, sha256: 'a' }],
  ])('quotes the container in %s', (reason, page) => {
    const app = AppObjects.load('nginx').with(set => {
      const [container] = change.podOf(set).containers;
      container.name = name;
    });
    const { items } = advise(app.inputs({ pages: [page, page] }));
    const [command] = items.find(it => it.reason === reason)!.commands!;
    expect(argumentsOf(command)).toContain(name);
  });
});
