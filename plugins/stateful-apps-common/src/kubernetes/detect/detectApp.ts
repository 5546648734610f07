import { asRecord } from '../../lib/json';
import { AppKindName, DetectedApp } from '../../model';
import { annotationSetting, AppAnnotations } from './appAnnotations';
import {
  consulDetector,
  findConsulContainer,
  readConsulApp,
} from './consul/detector';
import { detectByProviders, MemberDetector } from './providers';
import { readTemplateContainers } from './readTemplateContainers';
import { AppDetector, TemplateContainer } from './templateContainer';
import { readWebApp, runsNginx, webDetector } from './web';

/** The detectors in order. The first that recognizes a template wins. */
export const APP_DETECTORS: readonly AppDetector[] = [
  consulDetector,
  webDetector,
];

function detect(
  containers: readonly TemplateContainer[],
  kind: AppKindName | undefined,
  chosen: TemplateContainer | undefined,
  providers: readonly MemberDetector[],
): DetectedApp {
  const other: DetectedApp = { kind: 'other', settings: [] };
  const eligible = chosen ? [chosen] : containers;
  if (kind === 'other' || eligible.length === 0) return other;
  if (kind === 'web')
    return readWebApp(eligible.find(runsNginx) ?? eligible[0]);
  const agent = findConsulContainer(eligible);
  if (kind === 'consul') return readConsulApp(agent ?? eligible[0], containers);
  for (const detector of APP_DETECTORS) {
    const app = detector.detect(eligible);
    if (!app) continue;
    // Consul's traits include what the other containers do.
    return app.consul && chosen ? readConsulApp(chosen, containers) : app;
  }
  if (!agent) return detectByProviders(providers, eligible) ?? other;
  return { ...other, candidate: readConsulApp(agent, containers) };
}

function usesVault(template: unknown): boolean {
  const { annotations } = asRecord(asRecord(template)?.metadata) ?? {};
  return Object.entries(asRecord(annotations) ?? {}).some(
    ([key, value]) =>
      key.startsWith('vault.hashicorp.com/agent-inject') && value !== 'false',
  );
}

/**
 * What a pod template appears to run. Running agents may correct this, see
 * `completedSet`. Does not throw.
 *
 * @param template - `.spec.template` of a StatefulSet, as parsed from JSON.
 * @param annotations - its `.metadata.annotations`, which override detection.
 * @param providers - tried if no built-in detector recognizes the template.
 * @public
 */
export function detectApp(
  template: unknown,
  annotations?: unknown,
  providers: readonly MemberDetector[] = [],
): DetectedApp {
  const containers = readTemplateContainers(template);
  const given = new AppAnnotations(annotations);
  const kind = given.kind();
  const container = given.container(containers);
  const detected = detect(containers, kind, container, providers);
  const app = detected.candidate
    ? { ...detected, candidate: given.applyTo(detected.candidate, containers) }
    : given.applyTo(detected, containers);
  return {
    ...app,
    ...(app.consul &&
      usesVault(template) && { consul: { ...app.consul, usesVault: true } }),
    settings: [
      ...(kind ? [annotationSetting('kind', kind)] : []),
      ...(container ? [annotationSetting('container', container.name)] : []),
      ...app.settings,
    ],
    ...(given.errors.length > 0 && { annotationErrors: given.errors }),
  };
}
