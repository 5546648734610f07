import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import {
  LoggerService,
  resolvePackagePath,
} from '@backstage/backend-plugin-api';
import {
  ANNOTATION_LOCATION,
  ANNOTATION_ORIGIN_LOCATION,
  Entity,
} from '@backstage/catalog-model';
import {
  EntityProvider,
  EntityProviderConnection,
} from '@backstage/plugin-catalog-node';
import { parse } from 'yaml';

export const TEMPLATE_PROVIDER = 'stateful-apps-templates';

/** A production image starts in the repository's root, and a development backend in its package. */
const FOLDERS = ['templates', '../../templates'];

/** The `spec.owner` with which the templates ship. */
const PLACEHOLDER_OWNER = 'maintainers';

/**
 * Registers the installed templates when the backend starts. An entry in
 * `catalog.locations` would replace the company's own list, and differs by environment.
 */
export class TemplateProvider implements EntityProvider {
  constructor(
    private readonly options: {
      names: string[];
      owner?: string;
      cwd: string;
      logger: LoggerService;
    },
  ) {}

  getProviderName(): string {
    return TEMPLATE_PROVIDER;
  }

  async connect(connection: EntityProviderConnection): Promise<void> {
    const { names, logger } = this.options;
    const entities: Array<{ entity: Entity }> = [];
    for (const name of names) {
      try {
        // Without a location key, a location of the company that has the same template wins.
        entities.push({ entity: await this.#read(name) });
      } catch (error) {
        logger.warn(
          `The template ${name} is not registered: ${(error as Error).message}`,
        );
      }
    }
    await connection.applyMutation({ type: 'full', entities });
  }

  async #read(name: string): Promise<Entity> {
    const { cwd, owner } = this.options;
    // The dynamic plugin has the templates, because its host's image cannot.
    const bundled = resolvePackagePath(
      '@stateful-apps/backstage-plugin-catalog-backend-module',
      'templates',
    );
    const path = [...FOLDERS, bundled]
      .map(it => resolve(cwd, it, name, 'template.yaml'))
      .find(it => existsSync(it));
    if (!path)
      throw new Error(
        `templates/${name}/template.yaml does not exist. Copy the folder templates into the image.`,
      );
    const entity = parse(await readFile(path, 'utf8'));
    // The catalog would reject all templates for one without these.
    if (
      !entity?.apiVersion ||
      entity.kind !== 'Template' ||
      !entity.metadata?.name
    )
      throw new Error(`${path} is not a Template.`);
    const location = `file:${path}`;
    entity.metadata.annotations = {
      ...entity.metadata.annotations,
      [ANNOTATION_LOCATION]: location,
      [ANNOTATION_ORIGIN_LOCATION]: location,
    };
    if (entity.spec?.owner === PLACEHOLDER_OWNER && owner)
      entity.spec.owner = owner;
    return entity;
  }
}
