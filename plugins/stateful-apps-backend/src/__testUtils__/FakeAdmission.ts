import {
  DryRunRequest,
  QuotaFacts,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';

/** The repair gateway of an app's cluster, as far as dry runs need it. */
export class FakeAdmission {
  readonly sent: Array<DryRunRequest & { body?: any }> = [];
  quotas?: QuotaFacts[] = [];
  forbidden: string[] = [];
  answer = (_write: any): object => ({});

  constructor(private readonly inputs: AppInputs) {}

  /** Rejects the writes whose `verb resource name` matches, in the API server's words. */
  reject(pattern: RegExp, cause = 'a rule denies it'): void {
    this.answer = ({ verb, resource, name }) =>
      pattern.test(`${verb} ${resource} ${name}`)
        ? {
            error: {
              reason: 'forbidden',
              message: `${resource} "${name}" is forbidden: ${cause}`,
            },
          }
        : {};
  }

  /** Rejects them as a ValidatingAdmissionPolicy does. */
  deny(pattern: RegExp, text = 'Not allowed.', policy = 'rule'): void {
    const source = `ValidatingAdmissionPolicy '${policy}' with binding 'all'`;
    this.reject(pattern, `${source} denied request: ${text}`);
  }

  async dryRun(_ref: unknown, write: DryRunRequest) {
    this.sent.push(write);
    return this.answer(write);
  }

  async listQuotas() {
    return this.quotas ?? Promise.reject(new Error('Forbidden.'));
  }

  async getObject({ resource }: { resource: string }) {
    const { statefulSet: set, pods } = this.inputs;
    const containers = pods[0].containers
      .filter(it => !it.init)
      .map(({ name, image }) => ({
        name,
        image,
        resources: { limits: { memory: '1Gi' } },
      }));
    if (resource === 'pods') return { spec: { containers } };
    return {
      metadata: { name: set.name, uid: set.uid },
      spec: {
        replicas: set.replicas,
        template: {
          metadata: { labels: set.templateLabels },
          spec: { containers },
        },
        volumeClaimTemplates: set.claimTemplates.map(({ name }) => ({
          metadata: { name },
          spec: { resources: { requests: { storage: '1Gi' } } },
        })),
      },
    };
  }

  async reviewAccess(_ref: unknown, { verb, resource }: any) {
    return { allowed: !this.forbidden.includes(`${verb} ${resource}`) };
  }

  async run() {
    return { exitCode: 0, stdout: '{}', stderr: '' };
  }
}
