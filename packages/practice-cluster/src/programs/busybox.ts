import { tar } from './archive/tar';
import { AnySignal, Command, ProcessContext } from './Command';
import { FileError } from './FileError';
import { finish } from './finish';
import { resolvePath } from './resolvePath';
import { Applet } from './shell/Applet';
import { copyFiles } from './shell/copyFiles';
import { evaluateTest } from './shell/evaluateTest';
import { find } from './shell/find';
import { formatText } from './shell/formatText';
import { readInputs } from './shell/readInputs';
import { readLetters } from './shell/readLetters';
import { sh } from './shell/sh';
import { textApplets } from './shell/textApplets';

/** Commands that read or change files, or tell where they run. */
const APPLETS: Record<string, Applet> = {
  cat: (context, operands) =>
    Buffer.concat(readInputs(context, operands).map(({ bytes }) => bytes)),
  cp: (context, operands) => copyFiles(context, operands),
  mv(context, operands) {
    copyFiles(context, ['-r', ...operands]);
    for (const source of operands.slice(0, -1)) {
      context.files.remove(inside(context, source));
    }
    return '';
  },
  date(context, [format]) {
    const now = context.clock.now();
    return format === '+%s'
      ? `${Math.floor(now / 1000)}\n`
      : `${new Date(now).toUTCString()}\n`;
  },
  /** With one line for each disk, as `-P` has it. */
  df(context, words) {
    const { operands } = readLetters(words);
    const [path = '/'] = operands;
    context.files.usage(inside(context, path));
    const { capacity, used } = context.files.disk();
    const [blocks, taken] = [capacity, used].map(inBlocks);
    const percent = Math.ceil((100 * used) / (capacity || 1));
    return `Filesystem           1024-blocks    Used Available Capacity Mounted on
/dev/vda1            ${blocks} ${taken} ${blocks - taken} ${percent}% ${path}
`;
  },
  /** The sum alone, as `-s` has it. */
  du(context, words) {
    const { operands } = readLetters(words);
    const [path = '.'] = operands;
    const bytes = context.files.usage(inside(context, path));
    return `${inBlocks(bytes)}\t${path}\n`;
  },
  echo(_, operands) {
    const plain = operands[0] === '-n';
    return plain ? operands.slice(1).join(' ') : `${operands.join(' ')}\n`;
  },
  env: context =>
    [...context.env].map(([name, value]) => `${name}=${value}\n`).join(''),
  hostname: ({ pod }, [option]) =>
    `${option === '-i' ? pod.ip : pod.hostname}\n`,
  ls(context, operands) {
    const paths = operands.filter(operand => !operand.startsWith('-'));
    return (paths.length > 0 ? paths : ['.'])
      .flatMap(path => {
        const at = inside(context, path);
        return context.files.kind(at) === 'file'
          ? [path]
          : context.files.list(at);
      })
      .map(name => `${name}\n`)
      .join('');
  },
  mkdir(context, words) {
    const { letters, operands } = readLetters(words, 'm');
    for (const path of operands) {
      const at = inside(context, path);
      const parent = at.slice(0, at.lastIndexOf('/')) || '/';
      if (!letters.has('p')) {
        if (context.files.kind(at)) throw new FileError(path, 'File exists');
        context.files.list(parent);
      }
      context.files.makeDirectory(at);
    }
    return '';
  },
  mktemp(context) {
    const path = `/tmp/tmp.${context.random.hex(6)}`;
    context.files.write(path, '');
    return `${path}\n`;
  },
  printf: (_, operands) => formatText(operands),
  printenv(context, [name]) {
    return name ? `${context.env.get(name) ?? ''}\n` : APPLETS.env(context, []);
  },
  basename: (_, [path = '', suffix = '']) => {
    const name = path.replace(/\/+$/, '').replace(/^.*\//, '');
    return `${
      name.endsWith(suffix) ? name.slice(0, name.length - suffix.length) : name
    }\n`;
  },
  dirname: (_, [path = '']) => `${/^(.*)\/[^/]*\/*$/.exec(path)?.[1] ?? '.'}\n`,
  pidof(context, operands) {
    const ids = [...context.processes()]
      .filter(([, name]) => operands.includes(name))
      .map(([pid]) => pid);
    const output = ids.length > 0 ? `${ids.join(' ')}\n` : '';
    return { code: ids.length > 0 ? 0 : 1, output };
  },
  pwd: context => `${context.workingDirectory}\n`,
  rm(context, operands) {
    const force = operands.some(operand => /^-[a-z]*f/i.test(operand));
    for (const path of operands.filter(operand => !operand.startsWith('-'))) {
      const at = inside(context, path);
      if (!force || context.files.kind(at)) context.files.remove(at);
    }
    return '';
  },
  rmdir(context, operands) {
    for (const path of operands) {
      const at = inside(context, path);
      if (context.files.list(at).length > 0) {
        throw new FileError(path, 'Directory not empty');
      }
      context.files.remove(at);
    }
    return '';
  },
  sync: () => '',
  touch(context, operands) {
    for (const path of operands) {
      context.files.append(inside(context, path), '');
    }
    return '';
  },
  /** Every process may read and write every file here. */
  chmod: () => '',
  chown: () => '',
};

const sleep: Command = context => {
  const [, duration = ''] = context.argv;
  if (duration === 'infinity' || duration === 'inf') return {};
  const match = /^(\d+(?:\.\d+)?)([smhd]?)$/.exec(duration);
  if (!match) {
    return finish(context, 1, {
      stderr: `sleep: invalid number '${duration}'\n`,
    });
  }
  const unit = { '': 1, s: 1, m: 60, h: 3600, d: 86400 }[match[2]] ?? 1;
  context.clock.after(Number(match[1]) * unit * 1000, () => context.exit(0));
  return {};
};

/** As its own program, for probes that name it without a shell. */
const test: Command = context => {
  const operands = context.argv.slice(1).filter(operand => operand !== ']');
  const { files, workingDirectory } = context;
  return finish(
    context,
    evaluateTest(operands, files, workingDirectory) ? 0 : 1,
  );
};

const SIGNALS: ReadonlyMap<string, AnySignal | '0'> = new Map([
  ['0', '0'],
  ['1', 'HUP'],
  ['2', 'INT'],
  ['3', 'QUIT'],
  ['9', 'KILL'],
  ['15', 'TERM'],
  ['18', 'CONT'],
  ['19', 'STOP'],
  ['HUP', 'HUP'],
  ['INT', 'INT'],
  ['QUIT', 'QUIT'],
  ['KILL', 'KILL'],
  ['TERM', 'TERM'],
  ['CONT', 'CONT'],
  ['STOP', 'STOP'],
]);

/** `kill [-SIGNAL] PID...`; the signal 0 only asks whether there is such a process. */
const kill: Command = context => {
  const words = context.argv.slice(1);
  const named = words[0]?.startsWith('-') ? words.shift()!.slice(1) : 'TERM';
  const name = named === 's' ? (words.shift() ?? '') : named;
  const signal = SIGNALS.get(name.replace(/^SIG/, ''));
  if (!signal) {
    return finish(context, 1, {
      stderr: `kill: bad signal name '${name}'\n`,
    });
  }
  const missing = words.filter(word => {
    const pid = Number(word);
    return signal === '0'
      ? !context.processes().has(pid)
      : !context.kill(pid, signal);
  });
  if (words.length > 0 && missing.length === 0) return finish(context, 0);
  return finish(context, 1, {
    stderr:
      words.length === 0
        ? 'sh: you need to specify whom to kill\n'
        : missing
            .map(pid => `sh: can't kill pid ${pid}: No such process\n`)
            .join(''),
  });
};

/** The commands of the small images: a shell, files, `sleep` and `kill`. */
export const busybox: ReadonlyMap<string, Command> = new Map<string, Command>([
  ['sh', sh],
  ['ash', sh],
  ['bash', sh],
  ['sleep', sleep],
  ['find', find],
  ['kill', kill],
  ['test', test],
  ['[', test],
  ['true', context => finish(context, 0)],
  ['false', context => finish(context, 1)],
  ['tar', tar],
  ...Object.entries({ ...APPLETS, ...textApplets }).map(
    ([name, applet]): [string, Command] => [
      name,
      context => runApplet(name, applet, context),
    ],
  ),
]);

function runApplet(name: string, applet: Applet, context: ProcessContext) {
  try {
    const answer = applet(context, context.argv.slice(1));
    return typeof answer === 'object' && 'code' in answer
      ? finish(context, answer.code, { stdout: answer.output })
      : finish(context, 0, { stdout: answer });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return finish(context, 1, { stderr: `${name}: ${error.message}\n` });
  }
}

function inBlocks(bytes: number): number {
  return Math.ceil(bytes / 1024);
}

function inside(context: ProcessContext, path: string) {
  return resolvePath(context.workingDirectory, path);
}
