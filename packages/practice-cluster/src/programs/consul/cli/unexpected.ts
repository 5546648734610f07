import { AgentAnswer } from './callAgent';

/** The CLI's message for a status other than 200. */
export function unexpected(
  failure: string,
  { status, text }: AgentAnswer,
): string {
  return `${failure}: Unexpected response code: ${status} (${text.trim()})`;
}
