import { AdviceSource } from '../../model';

const KINDS: Record<Exclude<AdviceSource['tool'], 'Operator'>, string> = {
  'Argo CD': 'Application',
  Flux: 'source',
  Helm: 'release',
};

/** For example "Argo CD's Application shop". @internal */
export function describeSource({ tool, name }: AdviceSource): string {
  if (tool === 'Operator') return name.replace('/', ' ');
  const owner = tool === 'Flux' ? 'Flux’s' : `${tool}’s`;
  return `${owner} ${KINDS[tool]} ${name}`;
}
