import { AppView } from '@stateful-apps/backstage-plugin-common';
import {
  GatewayError,
  MemberOperation,
  MemberResponse,
} from '@stateful-apps/backstage-plugin-node';
import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { probeMember } from './probeMember';

const ESCAPE = String.fromCharCode(27);
const ODD = 2;

const text = (body: string, status = 200): MemberResponse => ({
  status,
  contentType: 'application/json',
  body: Buffer.from(body),
});

/** One server's response to every request, and the expected error. */
const ANSWERS: Array<
  [string, (operation: MemberOperation) => MemberResponse | Error, RegExp]
> = [
  ['garbage', () => text('\u0000\ufffd{{{'), /is not a valid Consul response/],
  [
    'bytes of no text',
    () => ({ status: 200, body: Buffer.from([0xff, 0xfe, 0x00]) }),
    /is not a valid Consul response/,
  ],
  [
    'a page of something else',
    () => text('<html><script>alert(1)</script>'),
    /is not a valid Consul response/,
  ],
  [
    '10 MB',
    () =>
      new GatewayError('too-large', 'The answer has more than 1048576 bytes.'),
    /more than 1048576 bytes/,
  ],
  [
    'half a reply',
    () =>
      new GatewayError(
        'unreachable',
        'The connection to port 8500 of consul-2 broke off (ECONNRESET).',
      ),
    /broke off/,
  ],
  [
    'wrong types',
    () => text('{"Servers":{"length":3},"Config":7,"Stats":[],"Member":"x"}'),
    /is not a valid Consul response/,
  ],
  [
    'keys of Object.prototype',
    () =>
      text(
        '{"__proto__":{"isOdd":true},"constructor":{"prototype":{"isOdd":true}}}',
      ),
    /is not a valid Consul response/,
  ],
  [
    'terminal sequences in an error',
    () =>
      text(`${ESCAPE}[2J${ESCAPE}]0;title\u0007\u202eno leader, honestly`, 500),
    /status 500 for .*: .*no leader, honestly/,
  ],
  [
    'nested lists without end',
    () => text('['.repeat(100_000)),
    /is not a valid Consul response/,
  ],
];

describe('one server of three answers with', () => {
  async function assessed(
    answer: (operation: MemberOperation) => MemberResponse | Error,
  ): Promise<AppView> {
    const inputs = loadFixture('consul-healthy');
    const pod = inputs.pods.find(({ ordinal }) => ordinal === ODD)!;
    const gateway = new FakeGateway();
    gateway.members = async ({ operation }) => {
      const given = answer(operation);
      if (given instanceof Error) throw given;
      return given;
    };
    const probe = await probeMember(
      gateway,
      { now: () => Date.parse(inputs.now) },
      {
        ref: inputs.ref,
        kind: 'consul',
        pod: pod.name,
        podUid: pod.uid,
        endpoint: inputs.statefulSet.app.endpoint!,
      },
      new AbortController().signal,
    );
    inputs.probes = new Map([...inputs.probes, [pod.uid, probe]]);
    return assessApp(inputs, 1);
  }

  it.each(ANSWERS)(
    '%s: the other servers are unaffected, and the error is reported',
    async (_, answer, words) => {
      const whole = assessApp(loadFixture('consul-healthy'), 1);
      const view = await assessed(answer);
      const ordinals = view.identities.map(({ ordinal }) => ordinal);
      expect(ordinals).toEqual([0, 1, 2]);
      for (const ordinal of [0, 1]) {
        const { member, state } = view.identities[ordinal];
        const before = whole.identities[ordinal];
        expect(state).toBe(before.state);
        expect([member?.raft, member?.voter, member?.nodeId]).toEqual([
          before.member?.raft,
          before.member?.voter,
          before.member?.nodeId,
        ]);
      }
      expect(view.quorum).toMatchObject({
        voters: 3,
        leader: whole.quorum?.leader,
      });
      expect(view.verdict.state).not.toBe('healthy');
      expect(view.identities[ODD].member?.error).toMatch(words);
      expect(JSON.stringify(view)).not.toMatch(/[\p{Cc}\p{Bidi_C}]|\\u00/u);
      expect(({} as Record<string, unknown>).isOdd).toBeUndefined();
    },
  );

  it('names that try to inject content: they are sanitized', async () => {
    const name = `${ESCAPE}[31mconsul-2\u202e<img src=x onerror=alert(1)>`;
    const view = await assessed(operation =>
      operation === 'consul-agent-members'
        ? text(
            JSON.stringify([
              {
                Name: name,
                Addr: '10.0.0.66',
                Status: 1,
                Tags: { role: 'consul' },
              },
            ]),
          )
        : new GatewayError('timeout', 'No answer within 3 s.'),
    );
    const [stranger] = view.otherMembers.filter(member =>
      member.name.includes('<img'),
    );
    expect(stranger.name).toMatch(/^consul-2\[U\+202E\]<img/);
  });
});
