import addFormats from 'ajv-formats';
import Ajv2020 from 'ajv/dist/2020';
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { parse } from 'yaml';

const spec = parse(
  readFileSync(resolve(__dirname, '../schema/generated/openapi.yaml'), 'utf8'),
);

const ajv = new Ajv2020({
  strict: false,
  allErrors: true,
  formats: { 'dns-label': true, 'dns-subdomain': true },
});
addFormats(ajv);
ajv.addSchema({ $id: 'spec', components: spec.components });

/** The routes in the OpenAPI file, with their methods. */
export const describedPaths: string[] = Object.entries<object>(
  spec.paths,
).flatMap(([path, item]) =>
  Object.keys(item)
    .filter(key => key !== 'parameters')
    .map(method => `${method.toUpperCase()} ${path}`),
);

/**
 * Fails unless a response or stream message matches the OpenAPI file. `path`
 * may start with a method: `POST /create`.
 */
export function expectDescribed(
  path: string,
  status: number,
  body: unknown,
): void {
  const [, method, template] = /^(?:([A-Z]+) )?(.*)$/.exec(path)!;
  let response =
    spec.paths[template]?.[(method ?? 'GET').toLowerCase()]?.responses?.[
      status
    ];
  if (!response) throw new Error(`${path} with ${status} is not described`);
  if (response.$ref) response = spec.components.responses.Error;
  const [content] = Object.values<any>(response.content ?? {});
  if (!content) {
    expect(body).toEqual({});
    return;
  }
  const $ref = content.schema.$ref.replace('#/', 'spec#/');
  const validate = ajv.compile({ $ref });
  validate(body);
  expect(validate.errors ?? []).toEqual([]);
}

/** The OpenAPI file, for tests that compare it with a table in the source. */
export const openApiSpec = spec;
