import assert from 'node:assert/strict';
import { RuleName, RULES } from '../cluster/admissionRules';
import { barePod, compliant } from '../cluster/compliant';
import { Kubectl } from '../cluster/Kubectl';
import { eventually } from '../settle';

const CLAIM = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'trial' },
  spec: {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
  },
};

/** Waits until each default rule rejects an object that lacks only the field that the rule requires. */
export async function rulesEnforced(
  kubectl: Kubectl,
  namespace: string,
): Promise<void> {
  const [pod, claim] = await compliant(kubectl, namespace, [
    barePod('trial', { image: 'busybox' }),
    CLAIM,
  ]);
  const violations: Array<[RuleName, object, string]> = [
    ['pod-label', pod, 'labels'],
    ['pvc-label', claim, 'labels'],
    ['probes', pod, 'livenessProbe'],
    ['limits', pod, 'limits'],
    ['owners', pod, 'ownerReferences'],
  ];
  for (const [rule, object, field] of violations) {
    const input = JSON.stringify(object, (key, value) =>
      key === field ? undefined : value,
    );
    await eventually(60_000, () =>
      assert.rejects(
        kubectl.run(
          ['-n', namespace, 'create', '--dry-run=server', '-f', '-'],
          { input },
        ),
        new RegExp(RULES[rule].message),
      ),
    );
  }
}
