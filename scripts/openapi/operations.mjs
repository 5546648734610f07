// Derives the type of a request, and the query of a plan, from the operations' definitions.
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
require('@backstage/cli-node/config/nodeTransform.cjs');
const {
  ALL_OPERATIONS,
  describeParameter,
  OPERATIONS,
} = require('../../plugins/stateful-apps-common/src/operations/definitions/OPERATIONS.ts');
const {
  OPERATION_PARAMETERS,
} = require('../../plugins/stateful-apps-common/src/operations/definitions/parameters.ts');

const TYPES = {
  count: 'number',
  settings: 'SettingsPatch',
  'schedule-of': "'restore-tests'",
};

/** @param {[string, 'required' | 'optional']} parameter */
function field([name, presence]) {
  const { type, limits = {} } = OPERATION_PARAMETERS[name];
  const remarks = Object.entries(limits).map(it => it.join(': '));
  return [
    ...(remarks.length > 0
      ? [`/** @remarks \`${remarks.join(', ')}\` */`]
      : []),
    `${name}${presence === 'optional' ? '?' : ''}: ${TYPES[type] ?? 'string'};`,
  ];
}

/** A type that is written out, so that the published types and the API report stay readable. */
export function requestTypeFile() {
  // A restore has its own type.
  const operations = { quorum: ALL_OPERATIONS.quorum, ...OPERATIONS };
  const alternatives = Object.entries(operations).map(
    ([name, { description, parameters = {} }]) => {
      const lines = [
        `/** ${description} */`,
        `repair: '${name}';`,
        ...Object.entries(parameters).flatMap(field),
      ];
      return `  | {\n      ${lines.join('\n      ')}\n    }\n`;
    },
  );
  return `// Generated from operations/definitions.
// Do not edit. Run \`yarn openapi:generate\`.
import type { RestoreRequest, SettingsPatch } from '../requestParts';

/**
 * A repair, maintenance operation or restore. For Consul, most of them require a leader.
 *
 * @public
 */
export type RepairRequest =
${alternatives.join('')}  | RestoreRequest;

/** @public */
export type RepairKind = RepairRequest['repair'];
`;
}

/** The query parameters of all maintenance operations. */
export function queryParameters() {
  return Object.entries(OPERATION_PARAMETERS).map(
    ([name, { type, limits }]) => {
      const count = limits
        ? { type: 'integer', minimum: 0, ...limits }
        : { $ref: '#/components/schemas/Count' };
      const form = type === 'settings' ? ' As JSON. Use POST for pages.' : '';
      return {
        name,
        in: 'query',
        allowReserved: true,
        description: `${describeParameter(name)}.${form}`,
        schema: type === 'count' ? count : { type: 'string', ...limits },
      };
    },
  );
}
