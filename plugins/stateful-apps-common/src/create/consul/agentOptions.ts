import { asRecord } from '../../lib/json';
import { ConsulOptions } from '../../model';
import { agentFields } from '../companyFields';

type AgentOptions = Pick<ConsulOptions, 'datacenter' | 'extraConfig'>;

const DATACENTER = '-datacenter=';
const FRAGMENT =
  /^-hcl=(?:(\w+) \{ )?(\w+) = ("\w*"|[1-9]\d*|true|false)(?: \})?$/;

/** One argument for each setting, in a fixed order, because another order would replace the pods. */
export function agentArgs({
  datacenter,
  extraConfig = {},
}: AgentOptions): string[] {
  const assign = ([key, value]: [string, unknown]) =>
    `${key} = ${JSON.stringify(value)}`;
  const fragments = Object.entries(extraConfig).flatMap(([key, value]) =>
    asRecord(value)
      ? Object.entries(value).map(it => `${key} { ${assign(it)} }`)
      : assign([key, value]),
  );
  return [
    ...(datacenter && datacenter !== 'dc1' ? [DATACENTER + datacenter] : []),
    ...fragments.sort().map(it => `-hcl=${it}`),
  ];
}

/** Reverses `agentArgs`. */
export function readAgentOptions(args: readonly string[]): AgentOptions {
  const extraConfig: Record<string, any> = {};
  for (const arg of args) {
    const [, section, key, value] = FRAGMENT.exec(arg) ?? [];
    if (!key) continue;
    const leaf = { [key]: JSON.parse(value) };
    const setting = section
      ? { [section]: { ...extraConfig[section], ...leaf } }
      : leaf;
    if (agentFields.extraConfig.safeParse(setting).success)
      Object.assign(extraConfig, setting);
  }
  return {
    datacenter: args
      .findLast(it => it.startsWith(DATACENTER))
      ?.slice(DATACENTER.length),
    extraConfig,
  };
}
