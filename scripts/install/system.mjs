import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** An expected failure. Its message is printed without a stack trace. */
export class InstallError extends Error {}

/** A file's text, or `undefined` if the file does not exist. */
export function readText(file) {
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

/** Parses a JSON file that must hold an object. */
export function readJson(file) {
  try {
    const value = JSON.parse(readFileSync(file, 'utf8').trim());
    if (value?.constructor !== Object) throw new Error('expected an object');
    return value;
  } catch (error) {
    throw new InstallError(
      `Cannot read ${file}: ${error.message}. Fix the file and run the command again.`,
    );
  }
}

/** The files below a folder, as sorted relative paths. */
export function listFiles(folder) {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules')
    .flatMap(entry =>
      entry.isDirectory()
        ? listFiles(join(folder, entry.name)).map(f => `${entry.name}/${f}`)
        : [entry.name],
    )
    .sort();
}

/**
 * Runs a program in this terminal and returns whether it succeeded. A signal
 * stops only the program, so that the caller can still clean up. If `stdio`
 * pipes its errors, they are printed without the credentials of URLs.
 *
 * @param {string[]} words
 * @param {import('node:child_process').SpawnOptions} [options]
 */
export async function succeeds([command, ...args], options) {
  const child = spawn(command, args, { stdio: 'inherit', ...options });
  if (child.stderr) {
    createInterface(child.stderr).on('line', line =>
      process.stderr.write(`${line.replace(/:\/\/[^/\s]*@/g, '://***@')}\n`),
    );
  }
  const forward = signal => child.kill(signal);
  SIGNALS.forEach(signal => process.on(signal, forward));
  try {
    return await new Promise((resolve, reject) => {
      child.on('close', code => resolve(code === 0));
      child.on('error', ({ message }) =>
        reject(new InstallError(`Cannot run ${command}: ${message}.`)),
      );
    });
  } finally {
    SIGNALS.forEach(signal => process.off(signal, forward));
  }
}

/** Asks in the terminal. Returns `undefined` after Ctrl-C or Ctrl-D. */
export function ask(question) {
  const { stdin: input, stdout: output } = process;
  const terminal = createInterface({ input, output });
  return new Promise(resolve => {
    terminal.on('close', () => resolve(undefined));
    terminal.question(`\n${question} `, answer => {
      resolve(answer.trim());
      terminal.close();
    });
  });
}

export const isYes = answer => /^y(es)?$/i.test(answer);

/** Ctrl-C and Ctrl-D count as no. */
export const confirm = async () =>
  isYes(await ask('Apply these changes? [y/N]'));
