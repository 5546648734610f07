import { InputError } from '@backstage/errors';
import { z } from 'zod';

const schema = z.looseObject({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.string().optional(),
  }),
});

/**
 * Throws `InputError` unless the object is the one that the path names: what
 * was allowed by the path must be what is written.
 */
export function checkObject(
  object: unknown,
  {
    resource: { group, version, kind },
    namespace,
    name,
  }: {
    resource: { group: string; version: string; kind: string };
    namespace?: string;
    name: string;
  },
): void {
  const parsed = schema.safeParse(object);
  if (!parsed.success) {
    throw new InputError(
      'The body is no Kubernetes object with apiVersion, kind and metadata.name.',
    );
  }
  const { apiVersion, kind: itsKind, metadata } = parsed.data;
  const expected = {
    apiVersion: group ? `${group}/${version}` : version,
    kind,
    name,
    namespace,
  };
  const actual = {
    apiVersion,
    kind: itsKind,
    name: metadata.name,
    namespace: metadata.namespace,
  };
  for (const field of Object.keys(expected) as Array<keyof typeof expected>) {
    if (actual[field] === expected[field]) continue;
    throw new InputError(
      `The object's ${field} is not ${
        expected[field] ?? 'left out'
      }, as the path says.`,
    );
  }
}
