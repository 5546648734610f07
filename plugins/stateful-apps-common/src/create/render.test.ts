import { createCases } from '@stateful-apps/engine/testUtils';
import { parseAllDocuments } from 'yaml';
import { buildApp } from './buildApp';
import { parseConsulInput } from './input/parse';
import { renderYaml } from './render';

const place = { cluster: 'one', namespace: 'course', name: 'web' };

function render(choices: object) {
  const [yaml, readme] = renderYaml(
    buildApp(parseConsulInput({ ...place, ...choices })),
  );
  return { yaml, readme };
}

describe('renderYaml', () => {
  it('round-trips the objects for all options', () => {
    for (const request of createCases(place)) {
      const manifests = buildApp(request);
      const [{ path, content }] = renderYaml(manifests);
      expect(path).toBe(`${request.ref.name}.yaml`);
      const documents = parseAllDocuments(content);
      expect(documents.flatMap(({ errors }) => errors)).toEqual([]);
      expect(documents.map(document => document.toJSON())).toEqual(
        manifests.objects.map(object => {
          const text = JSON.stringify(object);
          const copy = JSON.parse(text);
          if (text.includes('${'))
            copy.metadata.annotations = {
              ...copy.metadata.annotations,
              'kustomize.toolkit.fluxcd.io/substitute': 'disabled',
            };
          return copy;
        }),
      );
    }
  });

  it('is deterministic, conventional YAML', () => {
    const { yaml } = render({ tls: true });
    expect(render({ tls: true }).yaml).toEqual(yaml);
    expect(yaml.content).toMatch(
      /^apiVersion: v1\nkind: ServiceAccount\nmetadata:\n {2}name: web\n/,
    );
    // Neither anchors nor folded texts.
    expect(yaml.content).not.toMatch(/^\s*\S+: [&*>]/m);
    expect(yaml.content).toMatch(/defaultMode: 288 # 0440$/m);
    expect(yaml.content).toMatch(
      /- -hcl=tls \{.*verify_incoming = false \} \}$/m,
    );
  });

  it('quotes strings that kubectl would parse as another type', () => {
    const [{ content }] = renderYaml(
      buildApp(parseConsulInput({ ...place, name: 'no' })),
    );
    expect(content).toMatch(/app: "no"$/m);
    expect(content).not.toMatch(/: no$/m);
  });

  it('has a command for each Secret, and no Secret', () => {
    const { yaml, readme } = render({ tls: true, acls: true });
    expect(yaml.content).not.toMatch(/kind: Secret/);
    const commands = readme.content.match(
      /```sh\nkubectl -n course get secret (\S+) 2>\/dev\/null \|\| \{\n/g,
    );
    expect(commands).toHaveLength(4);
    expect(readme.content.match(/"immutable": true/g)).toHaveLength(3);
    expect(readme.content).toMatch(/Remove `ca\.key` and `tls\.key`/);
    expect(readme.content).toContain('DNS:server.dc1.consul,');
    expect(readme.content).toContain(
      'app.kubernetes.io/managed-by=stateful-apps',
    );
    expect(readme.content).toContain(
      'kubectl apply --server-side --field-manager=stateful-apps -f web.yaml',
    );
  });

  it('explains when the certificate expires and how to renew it', () => {
    const { content } = render({}).readme;
    expect(content).toMatch(/lasts ten years/);
    expect(content.match(/-days \d+/g)).toEqual(['-days 3650', '-days 3650']);
    expect(content).toContain('kubectl -n course delete secret web-tls');
    expect(content).toContain('kill -HUP $(pidof consul)');
    // Together, the code blocks form a script that creates the app.
    expect(content.match(/```sh/g)).toHaveLength(5);
    expect(render({ tls: false }).readme.content).not.toMatch(/certificate/);
  });

  it('explains how a client connects', () => {
    expect(render({}).readme.content).toMatch(
      /## Connect a client\n\n1\. .*web-ca\.crt`\n2\. .*\n3\. .*token create/,
    );
  });

  it('explains which label to remove if the existing StatefulSet lacks it', () => {
    const label = 'stateful-apps.io/gossip-key';
    const { yaml, readme } = render({});
    expect(yaml.content).toContain(`${label}: web-gossip`);
    expect(readme.content).toContain(
      `lack the label \`${label}\`, remove that label from \`web.yaml\``,
    );
    for (const choices of [
      { gossipEncryption: false },
      { persistence: { type: 'emptyDir' } },
    ]) {
      expect(render(choices).readme.content).not.toContain(label);
    }
  });

  it('does not mention Secrets if there are none', () => {
    const { readme } = render({ preset: 'course' });
    expect(readme.content).not.toMatch(/secret/i);
  });
});
