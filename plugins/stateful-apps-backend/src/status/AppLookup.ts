import { NotFoundError, ServiceUnavailableError } from '@backstage/errors';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  formatAppName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { AppRecord, AppStore } from './AppStore';
import { ClusterDirectory, InputsSource } from './sources';

const MAX_CLAIMS = 20;

/**
 * Finds apps by name, or throws an error that explains why an app is missing.
 */
export class AppLookup {
  constructor(
    private readonly options: {
      store: AppStore;
      clusters: ClusterDirectory;
      inputs: InputsSource;
    },
  ) {}

  /**
   * @throws like `record`, and ServiceUnavailableError while the app is being
   * recreated.
   */
  inputsOf(ref: AppRef): AppInputs {
    this.record(ref);
    const inputs = this.options.inputs.inputsOf(ref);
    if (inputs) return inputs;
    throw new ServiceUnavailableError(
      `${formatAppName(ref)} is reloading. Try again in a moment.`,
    );
  }

  /** Like `inputsOf`, but `undefined` if the app is not tracked. */
  findInputs(ref: AppRef): AppInputs | undefined {
    return this.options.inputs.inputsOf(ref);
  }

  /** Like `inputsOf`, but with a full, recent probe of each server. */
  async freshInputsOf(ref: AppRef): Promise<AppInputs> {
    await this.options.inputs.probeInFull?.(ref);
    return this.inputsOf(ref);
  }

  /**
   * @throws NotFoundError, or ServiceUnavailableError if it is not yet known
   * whether the app exists.
   */
  record(ref: AppRef): AppRecord {
    const { store, clusters } = this.options;
    const record = store.get(ref);
    if (record) return record;
    const name = formatAppName(ref);
    const status = clusters.status(ref.cluster, ref.namespace);
    if (!status) {
      const [problem] = clusters.problems();
      if (problem) {
        throw new ServiceUnavailableError(`Cannot read ${name}: ${problem}`);
      }
      if (clusters.isLoading(ref.cluster)) {
        throw new ServiceUnavailableError(
          `${name} is not known yet because clusters are still loading. Try again in a moment.`,
        );
      }
      throw new NotFoundError(
        `There is no cluster ${ref.cluster}. ${
          clusters.statuses().length > 0
            ? 'The fleet page lists the watched clusters that you can access.'
            : 'No cluster is watched. Check kubernetes.clusterLocatorMethods, and statefulApps.watch.clusters if it is set.'
        }`,
      );
    }
    if (status.state === 'loading' || status.state === 'failed') {
      throw new ServiceUnavailableError(
        `Cannot read ${name}: ${status.message ?? `cluster ${ref.cluster} is ${status.state}.`}`,
      );
    }
    if (clusters.isPending(ref)) {
      throw new ServiceUnavailableError(
        `${name} is still loading. Try again in a moment.`,
      );
    }
    const remaining = (kind: string, names: string[] = []) =>
      names.length > 0
        ? ` Its ${kind} remain, and may be the last copy of its data: ${names.slice(0, MAX_CLAIMS).join(', ')}${names.length > MAX_CLAIMS ? ' and more' : ''}.`
        : '';
    const advice =
      remaining('PVCs', clusters.claimsLeftBy?.(ref)) +
        remaining('VolumeSnapshots', clusters.snapshotsLeftBy?.(ref)) ||
      ` Check the name with kubectl get statefulsets -n ${ref.namespace}.`;
    throw new NotFoundError(
      `There is no StatefulSet ${ref.name} in namespace ${ref.namespace} of cluster ${ref.cluster}.${advice}`,
    );
  }
}
