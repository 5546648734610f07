import { AppManifests } from '../manifests';
import { renderNotes } from './';
import { toYaml } from '../toYaml';

/** A file of text. @public */
export interface RenderedFile {
  /** Relative, with `/`. */
  path: string;
  content: string;
}

/**
 * The files of an app for a repository: `<name>.yaml` with its objects in the
 * order of writing, and `<name>.md` that says how to apply them. There is no
 * secret in them: for each Secret the second has the command that makes it.
 *
 * @public
 */
export function renderYaml(manifests: AppManifests): RenderedFile[] {
  const name = manifests.objects[0].metadata.labels?.app;
  const path = `${name}.yaml`;
  return [
    { path, content: manifests.objects.map(toYaml).join('---\n') },
    { path: `${name}.md`, content: renderNotes(manifests, path) },
  ];
}
