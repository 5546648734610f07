import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The checkout. */
export const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** Generated files, all safe to delete. */
export const cache = join(root, '.cache');

/** Programs that the scripts fetched. */
export const tools = join(cache, 'tools');
