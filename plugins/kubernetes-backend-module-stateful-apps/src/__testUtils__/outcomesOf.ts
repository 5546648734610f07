import {
  GatewayError,
  MemberResponse,
  unpackOutcomes,
} from '@stateful-apps/backstage-plugin-node';

/** A member's response with its body as text, or the failure. */
type TestOutcome = Partial<MemberResponse> & {
  text?: string;
  failure?: GatewayError;
};

/** Unpacks the outcome of each operation of a member request. */
export async function outcomesOf(
  response: Response,
  count = 1,
): Promise<TestOutcome[]> {
  const packed = Buffer.from(await response.arrayBuffer());
  return unpackOutcomes(packed, count).map(outcome =>
    outcome instanceof GatewayError
      ? { failure: outcome }
      : { ...outcome, text: Buffer.from(outcome.body).toString('utf8') },
  );
}
