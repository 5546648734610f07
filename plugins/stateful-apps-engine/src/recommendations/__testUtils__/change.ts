import { AppObjects } from './AppObjects';

type Change = Parameters<AppObjects['with']>[0];

const HOST = 'kubernetes.io/hostname';
const OWN = { matchLabels: { app: 'consul' } };

const podOf = (set: any) => set.spec.template.spec;
const consulOf = (set: any) => podOf(set).containers[0];

const args =
  (...more: string[]): Change =>
  set =>
    consulOf(set).args.push(...more);
const env =
  (...more: object[]): Change =>
  set =>
    consulOf(set).env.push(...more);
const servers =
  (replicas: number): Change =>
  set => {
    set.spec.replicas = replicas;
    consulOf(set).args[1] = `-bootstrap-expect=${replicas}`;
  };
const join =
  (text: string): Change =>
  set => {
    consulOf(set).args[2] = `-retry-join=${text}`;
  };
const probe =
  (name: string, asks: object): Change =>
  set => {
    consulOf(set)[name] = asks;
  };
const exec = (...command: string[]) => ({ exec: { command } });
const meta =
  (on: 'labels' | 'annotations', marks: object): Change =>
  set => {
    set.metadata[on] = marks;
  };
const antiAffinity =
  (rules: object): Change =>
  set => {
    podOf(set).affinity = { podAntiAffinity: rules };
  };
const required = (...terms: object[]) =>
  antiAffinity({ requiredDuringSchedulingIgnoredDuringExecution: terms });
const spread =
  (constraint: object): Change =>
  set => {
    delete podOf(set).affinity;
    podOf(set).topologySpreadConstraints = [
      { topologyKey: HOST, labelSelector: OWN, ...constraint },
    ];
  };
const emptyDir: Change = set => {
  delete set.spec.volumeClaimTemplates;
  podOf(set).volumes = [{ name: 'data', emptyDir: {} }];
};
const service =
  (spec: object): Change =>
  (_, objects) =>
    Object.assign(objects[0].spec, spec);
const all =
  (...changes: Change[]): Change =>
  (set, objects) =>
    changes.forEach(change => change(set, objects));

/** Modifications of the course manifest. */
export const change = {
  HOST,
  OWN,
  ACL: '-hcl=acl { enabled = true }',
  HTTPS: '-hcl=ports { http = -1 https = 8501 }',
  all,
  antiAffinity,
  args,
  consulOf,
  emptyDir,
  env,
  exec,
  join,
  meta,
  podOf,
  probe,
  required,
  servers,
  service,
  spread,
};
