import { timestamps } from '../../clock/timestamps';
import { Clock } from '../../types';

export type LogLevel = 'INFO' | 'WARN' | 'ERROR';

/** The agent's log in Consul's own format. */
export class AgentLog {
  constructor(
    private readonly clock: Clock,
    private readonly write: (text: string) => void,
  ) {}

  /** `fields` follow the message as `name=value`. */
  line(
    level: LogLevel,
    logger: string,
    message: string,
    fields: Readonly<Record<string, string | number>> = {},
  ): void {
    const time = timestamps.milliseconds(this.clock.now());
    const pairs = Object.entries(fields).map(([name, value]) =>
      pair(name, String(value)),
    );
    const text = [message + (pairs.length > 0 ? ':' : ''), ...pairs].join(' ');
    this.write(`${time} ${`[${level}]`.padEnd(7)} ${logger}: ${text}\n`);
  }

  raw(text: string): void {
    this.write(`${text}\n`);
  }
}

function pair(name: string, value: string): string {
  if (value.includes('\n')) {
    // Multi-line values go below the message, as hclog prints them.
    const lines = value.split('\n').map(line => `  | ${line}`);
    return `\n  ${name}=\n${lines.join('\n').replaceAll('\t', '\\t')}\n  `;
  }
  const needsQuotes = /[\s"=]/.test(value);
  const text = needsQuotes ? `"${value.replaceAll('"', '\\"')}"` : value;
  return `${name}=${text}`;
}
