import {
  buildApp,
  parseConsulInput,
  parseNginxInput,
  projectObject,
  setOf,
} from '../../common';
import {
  existingObjects,
  nodeFacts,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { fitRequest } from '../existing/fitToApp';
import { assessPreflight } from './assessPreflight';

const ref = { cluster: 'one', namespace: 'course', name: 'shop' };
const consul = input => parseConsulInput({ ...ref, ...input });
const nginx = input => parseNginxInput({ ...ref, ...input });
const git = { source: 'git', repository: 'https://example.com/team/sites' };
const allocatable = { cpu: 4, memory: 2 ** 33 };
const small = ['a', 'b', 'c'].map(it => nodeFacts(it, { allocatable }));

function warnings(request, facts = {}) {
  const { allowed, findings } = assessPreflight(
    preflightFacts(request, {
      nodes: { known: true, items: small },
      hasOwnDefaultImage: true,
      ...facts,
    }),
  );
  expect(allowed).toBe(true);
  return findings
    .filter(it => it.level === 'warning')
    .map(it => `${it.sentence} ${it.next}`)
    .join('\n');
}

describe('the preflight of a new app', () => {
  it.each([
    ['kubernetes.io/aws-ebs', 'gp2', '1Gi', /EBS CSI driver add-on/],
    ['ebs.csi.aws.com', 'gp3', '1Gi', /^$/],
    ['pd.csi.storage.gke.io', 'hyperdisk-balanced', '1Gi', /at least 4Gi/],
    ['pd.csi.storage.gke.io', 'hyperdisk-balanced', '4Gi', /^$/],
  ])('checks %s with %s and %s', (provisioner, type, size, expected) => {
    const found = projectObject('storageclasses', {
      metadata: { name: 'disk', uid: 'disk' },
      provisioner,
      parameters: { type },
    });
    const volume = { type: 'claim', storageClass: 'disk', size };
    const storageClasses = { known: true, items: [found] };
    expect(warnings(nginx({ volume }), { storageClasses })).toMatch(expected);
  });

  it.each([
    [{ requests: { cpu: '100' } }, /100 cores.* has 4 cores.*100m/],
    [{ requests: { memory: '256Gi' } }, /262144Mi.* has 8192Mi/],
    [{ limits: { cpu: '5' } }, /5 cores/],
    [{ requests: { cpu: '4' }, limits: { cpu: '100' } }, /^$/],
  ])('compares %j with the nodes', (resources, expected) => {
    expect(warnings(consul({ resources }))).toMatch(expected);
    expect(warnings(nginx({ resources }))).toMatch(expected);
  });

  it.each([
    [{}, /^$/],
    [{ allocatable: { cpu: 128 } }, /^$/],
    [{ allocatable: { cpu: 128 }, unschedulable: true }, /has 4 cores/],
  ])('considers a further node with %j', (node, expected) => {
    const nodes = { known: true, items: [...small, nodeFacts('d', node)] };
    const request = nginx({ resources: { requests: { cpu: '100' } } });
    expect(warnings(request, { nodes })).toMatch(expected);
  });

  it('warns of ACLs without TLS, until the app exists', () => {
    const request = consul({ tls: false });
    expect(warnings(request)).toContain('Enable TLS');
    expect(warnings(request, { objects: existingObjects(request) })).toBe('');
    expect(warnings(consul({ acls: true, tls: true }))).toBe('');
  });

  it('needs no token without ACLs', () => {
    const request = consul({ acls: false });
    expect(warnings(request, { missingAclToken: 'entry' })).toBe('');
  });

  describe.each([
    [{ missingAclToken: 'useAppSecrets' }, /--app-secrets.*`useAppSecrets`/],
    [{ missingAclToken: 'entry' }, /token to the entry for course\/shop/],
    [{ portForward: { state: 'denied' } }, /--port-forward.*probe-connect/],
  ])('that the backend could not query because of %j', (facts, fix) => {
    const request = consul({});

    it('is refused, with both ways out', () => {
      const { findings } = assessPreflight(preflightFacts(request, facts));
      const refusals = findings.filter(it => it.level === 'refusal');
      expect(refusals).toHaveLength(1);
      expect(refusals[0].next).toMatch(fix);
      expect(refusals[0].next).toContain('`tls: false` and `acls: false`');
    });

    it('may exist already, or return over its kept PVCs', () => {
      const objects = existingObjects(request);
      expect(warnings(request, { ...facts, objects })).toBe('');
      const [{ metadata }] = setOf(buildApp(request)).spec.volumeClaimTemplates;
      const items = [{ ...metadata, name: 'data-shop-0' }];
      const kept = objects.map(it =>
        it.object.kind === 'Secret' ? it : { ...it, state: 'absent' },
      );
      const claims = { known: true, items };
      expect(warnings(request, { ...facts, objects: kept, claims })).toMatch(
        fix,
      );
    });
  });

  it('only warns of port-forwarding in a namespace that is yet to be created', () => {
    const { namespace } = preflightFacts(consul({}));
    expect(
      warnings(consul({}), {
        namespace: { ...namespace, state: 'missing', mayCreate: true },
        portForward: { state: 'denied' },
      }),
    ).toContain('--port-forward');
  });

  it('says if port-forwarding could not be checked', () => {
    const portForward = { state: 'unknown', message: 'Timeout.' } as const;
    const report = assessPreflight(preflightFacts(consul({}), { portForward }));
    expect(report.findings.filter(it => it.level === 'unknown')).toMatchObject([
      { sentence: expect.stringMatching(/port-forwarding.*Timeout/) },
    ]);
  });

  it.each([
    ['A', 'claim', /same page/],
    ['A', 'emptyDir', /^$/],
    ['B', 'claim', /^$/],
  ])(
    'compares the pages A and %s on a volume of type %s',
    (page, type, expected) => {
      const html = { source: 'inline', pages: { 0: 'A', 1: page } };
      expect(warnings(nginx({ html, volume: { type } }))).toMatch(expected);
    },
  );

  it.each([
    ['1.22', 'hashicorp/consul:1.22', consul, {}],
    [
      ' v1.21.3 ',
      'mirror:5000/consul:1.21.3',
      consul,
      { consul: 'mirror:5000/consul:1.22' },
    ],
    ['1.29-alpine', 'nginx:1.29-alpine', nginx, {}],
  ])('reads the version %j as %s', (image, expected, parse, defaults) => {
    const request = fitRequest(parse({ image }), undefined, defaults);
    expect(request.options.image).toBe(expected);
    expect(warnings(request)).toBe('');
  });

  it('says that a bare tag is read as an image', () => {
    expect(warnings(nginx({ image: 'stable' }))).toContain(
      'stable is read as the name of an image',
    );
  });

  it('only notes the built-in Git image', () => {
    const request = nginx({ html: git });
    expect(warnings(request)).toBe('');
    expect(JSON.stringify(assessPreflight(preflightFacts(request)))).toContain(
      'defaultImages.git',
    );
    expect(
      warnings(nginx({ html: { ...git, image: 'mirror/git' } })),
    ).toContain('latest version');
  });
});
