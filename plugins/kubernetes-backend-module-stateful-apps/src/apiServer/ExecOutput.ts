import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { Writable } from 'node:stream';
import { z } from 'zod';

/** The first byte of each frame in Kubernetes' channel protocols, v4 and v5. */
const STDOUT = 1;
const STDERR = 2;
const STATUS = 3;

const MAX_STATUS_BYTES = 64 * 1024;
const MAX_MESSAGE = 500;

const statusSchema = z.object({
  status: z.enum(['Success', 'Failure']),
  message: z.string().default('no reason given'),
  reason: z.string().optional(),
  details: z
    .object({
      causes: z
        .array(
          z.object({
            reason: z.string().optional(),
            message: z.string().optional(),
          }),
        )
        .optional(),
    })
    .optional(),
});

/** Collects a command's output and exit status. */
export class ExecOutput {
  readonly #chunks = new Map<number, Buffer[]>();
  #bytes = 0;

  /**
   * @param stdout - receives standard output as a stream, without a size limit.
   */
  constructor(
    private readonly maxBytes: number,
    private readonly stdout?: Writable,
  ) {}

  /**
   * Returns false if the caller must wait for `stdout` to drain. Ignores
   * unknown channels. Throws `too-large`.
   */
  add(frame: Buffer): boolean {
    // Skip empty frames: writing one would start the HTTP response too early.
    if (frame.length < 2) return true;
    const channel = frame[0];
    if (channel === STDOUT && this.stdout) {
      return this.stdout.write(frame.subarray(1));
    }
    if (channel !== STDOUT && channel !== STDERR && channel !== STATUS) {
      return true;
    }
    this.#bytes += frame.length - 1;
    if (this.#bytes > this.maxBytes + MAX_STATUS_BYTES) {
      throw this.tooLarge();
    }
    const chunks = this.#chunks.get(channel);
    if (chunks) chunks.push(frame.subarray(1));
    else this.#chunks.set(channel, [frame.subarray(1)]);
    return true;
  }

  /**
   * Call after the connection has closed. Throws if the command did not exit by
   * itself.
   */
  result(): ContainerResult {
    const stdout = this.#read(STDOUT);
    const stderr = this.#read(STDERR);
    if (stdout.length + stderr.length > this.maxBytes) throw this.tooLarge();
    return {
      exitCode: exitCodeOf(this.#read(STATUS)),
      stdout: stdout.toString('utf8'),
      stderr: stderr.toString('utf8'),
    };
  }

  #read(channel: number): Buffer {
    return Buffer.concat(this.#chunks.get(channel) ?? []);
  }

  tooLarge(): GatewayError {
    return new GatewayError(
      'too-large',
      `The command's output exceeds ${this.maxBytes} bytes.`,
    );
  }
}

function exitCodeOf(status: Buffer): number {
  if (status.length === 0) {
    throw new GatewayError(
      'unreachable',
      'The connection to the container was lost before the command finished.',
    );
  }
  const parsed = statusSchema.safeParse(jsonOf(status));
  if (!parsed.success) {
    throw new GatewayError(
      'malformed',
      "The API server did not report the command's exit status.",
    );
  }
  const { status: outcome, message, reason, details } = parsed.data;
  if (outcome === 'Success') return 0;
  const code = Number(
    details?.causes?.find(cause => cause.reason === 'ExitCode')?.message,
  );
  if (reason === 'NonZeroExitCode' && Number.isInteger(code)) return code;
  throw new GatewayError(
    'server-error',
    `The command could not be run: ${message.slice(0, MAX_MESSAGE)}`,
  );
}

function jsonOf(text: Buffer): unknown {
  try {
    return JSON.parse(text.toString('utf8'));
  } catch {
    return undefined;
  }
}
