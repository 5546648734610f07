import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';

const withoutFix = (message: string): string =>
  message.split(' Run "node dist-packages/connect.mjs')[0];

/** A view gives the `connect` command once, in `probingOff`, so the statuses of the app and its replicas omit it. */
export function withoutProbeFix(inputs: AppInputs): AppInputs {
  if (!inputs.probingOff) return inputs;
  const probes = [...inputs.probes].map(([uid, probe]) => {
    const errors = probe.errors.map(it => ({
      ...it,
      message: withoutFix(it.message),
    }));
    return [uid, { ...probe, errors }] as const;
  });
  return {
    ...inputs,
    probingOff: withoutFix(inputs.probingOff),
    probes: new Map(probes),
  };
}
