import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { installFromCheckout, installFromGit } from './fromSource.mjs';
import { nextSteps } from './nextSteps.mjs';
import { planInstall } from './planInstall.mjs';
import { findYarn, readAppConfig, readRepository } from './repository.mjs';
import { confirm, InstallError, succeeds } from './system.mjs';

const USAGE = `Usage: node install.mjs [<git-url>[#<ref>]] [options]

Installs or upgrades the stateful apps plugins in the Backstage repository of
the current directory. Shows the changes first, and asks for confirmation.

  <git-url>       build the packages from this repository, in a temporary clone
  --etcd          also add the module for etcd's member health
  --nats          also add the module for NATS JetStream's member health
  --notifications also add Backstage's notifications plugin, which delivers alerts
  --yes, -y       do not ask for confirmation
  --dry-run       show the changes and exit
  --skip-install  change the files, but do not run "yarn install"
  --help, -h      show this text`;

const NO_TERMINAL =
  'Nothing was changed: there is no terminal to confirm on. Add --yes to apply the changes, or --dry-run to only show them.';

/** @returns {undefined} */
function print(text) {
  process.stdout.write(`${text}\n`);
}

function readArguments(args) {
  try {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: {
        etcd: { type: 'boolean' },
        nats: { type: 'boolean' },
        notifications: { type: 'boolean' },
        yes: { type: 'boolean', short: 'y' },
        'dry-run': { type: 'boolean' },
        'skip-install': { type: 'boolean' },
        help: { type: 'boolean', short: 'h' },
      },
    });
    if (positionals.length > 1) throw new Error('Give at most one Git URL');
    return { options: values, url: positionals[0] };
  } catch (error) {
    throw new InstallError(`${error.message.split('. ')[0]}.\n\n${USAGE}`);
  }
}

async function apply(plan, { root, workspaces }, yarn) {
  let hasRunYarn = false;
  try {
    plan.apply();
    if (!yarn) return;
    // Yarn rewrites these files, even if the plan does not.
    plan.protect('yarn.lock');
    plan.protect('package.json');
    workspaces.forEach(({ folder }) => plan.protect(`${folder}/package.json`));
    hasRunYarn = true;
    // In CI, Yarn refuses to change yarn.lock by default.
    const env = { ...process.env, YARN_ENABLE_IMMUTABLE_INSTALLS: 'false' };
    if (!(await succeeds([...yarn, 'install'], { cwd: root, env }))) {
      throw new InstallError('"yarn install" failed; see the output above.');
    }
  } catch (error) {
    plan.revert();
    const modules = hasRunYarn
      ? ' To continue without the plugins, run "yarn install" to restore node_modules.'
      : '';
    throw new InstallError(
      `${error.message}\nYour files are as they were before. Fix the cause and run the command again.${modules}`,
    );
  }
}

async function install(args, folder) {
  const { options, url } = readArguments(args);
  if (options.help) return print(USAGE);
  // These checks come first, because a build takes minutes.
  const repository = readRepository(process.cwd());
  const yarn = options['skip-install'] ? undefined : findYarn(repository.root);
  const isStuck = !options.yes && !options['dry-run'] && !process.stdin.isTTY;
  if (url !== undefined || existsSync(join(folder, 'run.js'))) {
    if (isStuck) throw new InstallError(NO_TERMINAL);
    const flags = Object.keys(options).map(name => `--${name}`);
    return url === undefined
      ? installFromCheckout(dirname(folder), flags)
      : installFromGit(url, flags);
  }

  const plan = planInstall(repository, folder, options);
  const changes = plan.describe();
  print(`\nChanges in ${repository.root}:\n`);
  print(changes.join('\n') || 'All files are up to date.');
  if (yarn) print('run      yarn install');
  if (isStuck) throw new InstallError(NO_TERMINAL);
  if (options['dry-run']) {
    print('\nDry run: nothing was changed.');
  } else if (options.yes || (await confirm())) {
    await apply(plan, repository, yarn);
    print(`\nThe plugins are ${yarn ? 'installed' : 'added'}.`);
  } else {
    throw new InstallError('Cancelled. Nothing was changed.');
  }
  const appConfig = readAppConfig(repository.root);
  return print(`\n${nextSteps(plan, { appConfig, isInstalled: !!yarn })}`);
}

/** Runs the installer that is in `folder`, and returns the exit code. */
export async function main(args, folder) {
  try {
    return (await install(args, folder)) ?? 0;
  } catch (error) {
    // A system error, such as EACCES, names its cause and its file.
    const isExpected = error instanceof InstallError || error.syscall;
    process.stderr.write(`\n${isExpected ? error.message : error.stack}\n`);
    return 1;
  }
}
