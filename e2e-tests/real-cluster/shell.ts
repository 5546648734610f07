import { spawn } from 'node:child_process';

/** How a program ended. */
export interface ShellResult {
  code: number;
  stdout: string;
  stderr: string;
}

/** Settings of one run. */
export interface ShellOptions {
  input?: string;
  timeoutMs?: number;
  env?: NodeJS.ProcessEnv;
  cwd?: string;
  /** Forwards the program's standard error as it arrives. */
  echo?: boolean;
}

/**
 * Runs a program until it exits. A non-zero exit code is returned, not thrown.
 */
export function shell(
  program: string,
  args: string[],
  options: ShellOptions = {},
): Promise<ShellResult> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, {
      env: options.env ?? process.env,
      cwd: options.cwd,
      timeout: options.timeoutMs ?? 60_000,
      killSignal: 'SIGKILL',
    });
    const stdout: Buffer[] = [];
    const stderr: Buffer[] = [];
    child.stdout.on('data', (chunk: Buffer) => stdout.push(chunk));
    child.stderr.on('data', (chunk: Buffer) => {
      stderr.push(chunk);
      if (options.echo) process.stderr.write(chunk);
    });
    child.on('error', reject);
    child.on('close', (code, signal) =>
      resolve({
        code: code ?? 1,
        stdout: Buffer.concat(stdout).toString('utf8'),
        stderr:
          Buffer.concat(stderr).toString('utf8') +
          (signal ? `ended by ${signal}` : ''),
      }),
    );
    // A program that never reads its input closes the pipe; its exit code is
    // enough.
    child.stdin.on('error', () => {});
    child.stdin.end(options.input ?? '');
  });
}
