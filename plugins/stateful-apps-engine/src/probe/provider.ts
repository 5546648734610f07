import { z } from 'zod';
import {
  asIdentifier,
  asSentence,
  cleanText,
  detachString,
  MemberHttpResponse,
  MemberParser,
  MemberReplica,
  MemberReport,
  ProbeError,
  ProviderProbe,
} from '../common';
import { bodyText, readProxyFailure } from './proxyFailure';

const MAX_MEMBERS = 256;
const MAX_DATA = 4096;
const NAME_LENGTH = 100;
const MAX_PROBLEMS = 8;
const TEXT_LENGTH = 400;

function reportSchema(): z.ZodType<MemberReport> {
  // Strings are detached, or a slice would keep the whole response in memory.
  const id = z.string().refine(asIdentifier).transform(detachString);
  const sentence = z
    .string()
    .min(1)
    .transform(text => asSentence(detachString(cleanText(text, TEXT_LENGTH))));
  const flag = z.boolean().optional();
  // Not `int()`, which rejects a 64-bit index that a number can only approximate.
  const count = z.number().nonnegative().refine(Number.isInteger).optional();
  return z
    .object({
      id: id.optional(),
      role: z.enum(['leader', 'follower', 'learner', 'electing', 'unknown']),
      hasLeader: flag,
      serving: flag,
      committed: count,
      applied: count,
      epoch: count,
      members: z
        .array(z.object({ id, voter: flag, lag: count, connected: flag }))
        .max(MAX_MEMBERS)
        .refine(all => new Set(all.map(it => it.id)).size === all.length)
        .optional(),
      membersComplete: flag,
      stopBlocker: sentence.optional(),
      defersToData: flag,
      dataDirectory: z
        .string()
        .regex(/^(?:\/\P{Cc}{0,1023})?$/u)
        .transform(detachString)
        .optional(),
      fewCopies: z
        .array(
          z.object({
            name: z
              .string()
              .min(1)
              .transform(text => detachString(cleanText(text, NAME_LENGTH))),
            copies: z.number().int().min(1).max(MAX_MEMBERS),
            inMemory: flag,
          }),
        )
        .max(MAX_DATA)
        .optional(),
      problems: z
        .array(
          z.object({
            severity: z.enum(['warning', 'critical']),
            message: sentence,
            fix: sentence.optional(),
            effect: z
              .enum(['writes-fail', 'catching-up', 'unchecked'])
              .optional(),
          }),
        )
        .max(MAX_PROBLEMS),
    })
    .refine(
      report =>
        !report.membersComplete ||
        report.members?.some(member => !report.id || member.id === report.id),
      { path: ['membersComplete'] },
    )
    .transform(report =>
      report.role === 'electing' ? { ...report, hasLeader: false } : report,
    );
}

let schema: z.ZodType<MemberReport> | undefined;

/** The provider's report, or how the provider failed. */
function runParser(
  parser: MemberParser,
  responses: ReadonlyMap<string, MemberHttpResponse>,
  replica: MemberReplica | undefined,
): MemberReport | string {
  schema ??= reportSchema();
  try {
    const report = parser.parse(responses, replica);
    if (report instanceof Promise) return 'returned an invalid report';
    const { data, error } = schema.safeParse(report);
    const field = error?.issues[0].path.join('.');
    return data ?? `returned an invalid ${field ? `"${field}"` : 'report'}`;
  } catch {
    // The exception may quote the response, so only the backend log has it.
    return 'failed to parse the responses; see the backend log';
  }
}

/**
 * Passes a member's own responses to its provider, and validates the report.
 * Does not throw, and does not keep the bodies.
 *
 * @param answers - by path: the response, or why there is none.
 *
 * @internal
 */
export function parseMemberAnswers(
  parser: MemberParser,
  answers: ReadonlyMap<
    string,
    { status: number; body: Uint8Array | string } | ProbeError
  >,
  replica?: MemberReplica,
): Pick<ProviderProbe, 'report' | 'errors'> {
  const errors: ProbeError[] = [];
  const responses = new Map<string, MemberHttpResponse>();
  for (const [path, answer] of answers) {
    if ('kind' in answer) {
      errors.push(answer);
      continue;
    }
    const body = bodyText(answer.body);
    const error = readProxyFailure(`GET ${path}`, answer.status, body);
    if (error) errors.push(error);
    else responses.set(path, { status: answer.status, body });
  }
  if (responses.size === 0) return { errors };
  const report = runParser(parser, responses, replica);
  if (typeof report !== 'string') return { report, errors };
  const failure: ProbeError = {
    kind: 'malformed',
    endpoint: `GET ${parser.paths.join(', ')}`,
    message: `The member health provider ${parser.id} ${report}.`,
  };
  return { errors: [failure, ...errors] };
}
