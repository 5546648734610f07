import { readFile } from 'node:fs/promises';
import { Run } from '../Run';
import { Creation } from './creations';
import { TaskEnd } from './Scaffolder';

/** Runs a task that must complete. Otherwise throws its whole log. */
export async function completed(
  run: Run,
  creation: Creation,
): Promise<TaskEnd> {
  const end = await run.scaffolder.run(creation);
  if (end.status !== 'completed') {
    throw new Error(`The task is ${end.status}. Its log:\n${end.text}`);
  }
  return end;
}

/** Throws if the log does not match. */
export function mustSay(text: string, words: RegExp): void {
  if (!words.test(text)) {
    throw new Error(`The log does not say ${words}:\n${text}`);
  }
}

/**
 * Throws if the backend's log or this text contains one of the secrets, without
 * printing the secret.
 */
export async function mustNotTell(
  run: Run,
  secrets: string[],
  text: string,
): Promise<void> {
  const log = await readFile(run.backendLog, 'utf8');
  const places = { "The backend's log": log, 'What was answered': text };
  for (const [place, told] of Object.entries(places)) {
    if (!told) throw new Error(`${place} is empty.`);
    if (secrets.some(secret => told.includes(secret))) {
      throw new Error(`${place} has a secret.`);
    }
  }
}

/** The kubectl arguments for the app's namespace. */
export function inNamespace({ ref }: Creation): string[] {
  return ['--namespace', ref.namespace];
}

/**
 * Runs a task that must fail, and returns it so that the caller can check the
 * reason.
 */
export async function refused(run: Run, creation: Creation): Promise<TaskEnd> {
  const end = await run.scaffolder.run(creation);
  if (end.status !== 'failed') {
    throw new Error(`The task is ${end.status}. Its log:\n${end.text}`);
  }
  return end;
}
