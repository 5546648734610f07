import { resolve } from 'node:path';
import { shell } from '../shell';

/** The variable that names the driver program. ../README.md lists its commands. */
export const DRIVER_VARIABLE = 'CLUSTER_DRIVER';

/** Runs the driver program, which makes a test cluster's nodes and storage fail. */
export class ClusterTool {
  private constructor(private readonly program: string) {}

  /** The driver that the environment names, if any. */
  static find(env: NodeJS.ProcessEnv): ClusterTool | undefined {
    const program = env[DRIVER_VARIABLE]?.trim();
    if (!program) return undefined;
    return new ClusterTool(program.includes('/') ? resolve(program) : program);
  }

  async isUp(): Promise<boolean> {
    const status = await shell(this.program, ['status']);
    return status.code === 0;
  }

  /** Whether this is the kubeconfig of the driver's cluster. No other cluster is made to fail. */
  async owns(kubeconfig: string): Promise<boolean> {
    const { code, stdout } = await shell(this.program, ['kubeconfig']);
    return code === 0 && resolve(stdout.trim()) === kubeconfig;
  }

  /** Starts the cluster unless it is up. Returns the path of its kubeconfig. */
  async up(): Promise<string> {
    return (await this.run(['up'], 5 * 60_000)).trim();
  }

  async down(): Promise<void> {
    await this.run(['down'], 60_000);
  }

  async node(action: string[], name: string): Promise<void> {
    await this.run(['node', ...action, name], 60_000);
  }

  async storage(state: 'on' | 'off'): Promise<void> {
    await this.run(['storage', state], 60_000);
  }

  /** Runs a command on one of the cluster's hosts. */
  on(host: string, command: string[]): Promise<string> {
    return this.run(['sh', host, ...command], 30_000);
  }

  private async run(args: string[], timeoutMs: number): Promise<string> {
    const result = await shell(this.program, args, { timeoutMs, echo: true });
    if (result.code !== 0) {
      throw new Error(
        `${this.program} ${args.join(' ')} exited with code ${result.code}.`,
      );
    }
    return result.stdout;
  }
}
