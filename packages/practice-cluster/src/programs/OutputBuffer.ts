import { Output } from './Output';

/** Collects what processes write. */
export class OutputBuffer {
  private readonly parts: Uint8Array[] = [];

  /** Bound, so that it can be handed on as a stream. */
  readonly add = (output: Output): void => {
    this.parts.push(typeof output === 'string' ? Buffer.from(output) : output);
  };

  bytes(): Uint8Array {
    return Buffer.concat(this.parts);
  }

  text(): string {
    return new TextDecoder().decode(this.bytes());
  }
}
