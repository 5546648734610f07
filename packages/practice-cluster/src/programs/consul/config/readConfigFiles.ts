import { ContainerFiles } from '../../ContainerFiles';
import { AgentConfigError } from './AgentConfigError';
import { ConfigTree } from './ConfigTree';
import { parseConfig } from './parseConfig';

/**
 * The configurations at a path, as `-config-file` and `-config-dir` name it:
 * a file, or all files of a directory in the order of their names. Throws
 * {@link AgentConfigError}.
 */
export function readConfigFiles(
  path: string,
  files: ContainerFiles,
): ConfigTree[] {
  switch (files.kind(path)) {
    case 'file':
      return [readFile(path, files)];
    case 'directory':
      return files
        .list(path)
        .map(name => `${path.replace(/\/+$/, '')}/${name}`)
        .filter(
          file => files.kind(file) === 'file' && /\.(json|hcl)$/.test(file),
        )
        .map(file => readFile(file, files));
    default:
      throw new AgentConfigError(
        `config: Open failed on ${path}. open ${path}: no such file or directory`,
      );
  }
}

function readFile(path: string, files: ContainerFiles): ConfigTree {
  const [, extension] = /\.(json|hcl)$/.exec(path) ?? [];
  if (!extension) {
    throw new AgentConfigError(
      `file ${path} has unknown extension; must be .hcl or .json, or config format must be set`,
    );
  }
  return parseConfig(path, extension === 'json', files.readText(path));
}
