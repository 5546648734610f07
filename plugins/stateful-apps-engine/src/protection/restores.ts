import { ToolCopy, ToolInputs, ToolRestore } from '../common';
import { FoundCopy } from '../status/losses/toolCopies';
import { SOURCES } from './reports';

/** What other tools hold of an app, in the one shape from which a loss chooses. @internal */
export function toolCopiesOf(inputs: ToolInputs): ToolCopy[] {
  return SOURCES.flatMap(it => it.restore?.copies(inputs) ?? []);
}

/** Adds its tool's steps to each backup with lost data. @internal */
export function toolRestores(
  namespace: string,
  backups: readonly FoundCopy[][],
): ToolRestore[] {
  return backups.map(found => {
    const [{ copy }] = found;
    const { restore } = SOURCES.find(it => it.restore?.tool === copy.tool)!;
    return {
      source: copy.source,
      backup: copy.backup.name,
      takenAt: copy.takenAt,
      claims: found.map(it => it.claim.name),
      ...restore!.steps(namespace, found),
    };
  });
}
