import { findConfigProblems } from './configProblems';
import { parseToken } from './credentialText';

const JWT = `eyJhbGciOiJSUzI1NiJ9.${'canary'.repeat(20)}.c2lnbmF0dXJl`;
const UUID = '5f2b3c44-0000-4000-8000-0123456789ab';
const BODY = btoa(`0\x82\x01\x00${'canary'.repeat(43).slice(0, 256)}`);
const pem = (label = 'CERTIFICATE', body = BODY) =>
  [
    `-----BEGIN ${label}-----`,
    ...body.match(/.{1,64}/g)!,
    `-----END ${label}-----`,
  ].join('\n');
const wrap = (text: string) => text.replace(/.{76}/g, '$&\n');

const problemsOf = (entry: object) =>
  findConfigProblems({
    statefulApps: { clusters: [{ name: 'prod', ...entry }] },
  });

describe('tokens', () => {
  it.each([
    `Bearer ${JWT}`,
    `Authorization: bearer ${JWT}`,
    wrap(JWT),
    wrap(JWT).replaceAll('\n', ' '),
    `"${JWT}"`,
    btoa(JWT),
    wrap(btoa(`${JWT}\n`)),
  ])('corrects and reports a copied token (%#)', typed => {
    expect(parseToken('serviceAccountToken', typed).text).toBe(JWT);
    const [problem] = problemsOf({ probe: { serviceAccountToken: typed } });
    expect(problem.isWarning).toBe(true);
    expect(problem.message).toContain('set only the token itself');
    expect(problem.message).toContain('clusters[0].probe.serviceAccountToken');
    expect(problem.message).not.toMatch(/canary|ZXlK/);
  });

  it.each([JWT, UUID, 'any text', '/3q2+7w=', 'sha256~abc', btoa(UUID)])(
    'leaves %s alone',
    token =>
      expect(parseToken('token', ` ${token}\n`)).toEqual({ text: token }),
  );

  it.each([`${JWT} # prod`, `${JWT};`, `token: ${JWT}`, `“${JWT}”`])(
    'refuses other text around the token of a ServiceAccount (%#)',
    typed =>
      expect(parseToken('serviceAccountToken', typed)).toEqual({
        mistake: expect.stringContaining('Set only the token'),
      }),
  );

  it('does not guess which of two lines is the token', () => {
    const [problem] = problemsOf({ consul: [{ token: 'canary\nother' }] });
    expect(problem.isWarning).toBeUndefined();
    expect(problem.message).toMatch(/consul\[0\]\.token contains a line break/);
    expect(problem.message).not.toContain('canary');
  });

  it("reports the Kubernetes plugin's token and CA too", () => {
    const clusters = [
      { name: 'prod', serviceAccountToken: btoa(JWT), caData: pem() },
    ];
    const kubernetes = {
      clusterLocatorMethods: [{ type: 'config', clusters }],
    };
    expect(findConfigProblems({ kubernetes })).toMatchObject([
      {
        cluster: 'prod',
        message: expect.stringMatching(/\.serviceAccountToken .*base64/),
      },
      { cluster: 'prod', message: expect.stringMatching(/\.caData is PEM/) },
    ]);
  });
});

describe('certificates and keys', () => {
  it.each([pem(), btoa(pem()), BODY])('accepts a CA (%#)', ca => {
    expect(problemsOf({ consul: [{ ca }] })).toEqual([]);
  });

  it.each([
    [{ ca: '/etc/consul/ca.crt' }, /\.ca is a path.*belongs in caFile/],
    [{ caFile: pem() }, /caFile must be a path.*set ca instead/],
    [{ tokenFile: UUID }, /tokenFile must be a path.*set token instead/],
  ])('names the setting of an unusable value (%#)', (entry, message) => {
    const problems = problemsOf({ consul: [entry] });
    expect(problems).toMatchObject([
      { message: expect.stringMatching(message) },
    ]);
    expect(JSON.stringify(problems)).not.toMatch(/MII|5f2b|etc/);
  });
});
