import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { useText } from '../hooks/useText';
import { useToneStyles } from './useToneStyles';

/** Links to an app's owners. */
export function Owners({ owners = [] }: { owners?: readonly string[] }) {
  const t = useText();
  const tones = useToneStyles();
  if (owners.length === 0)
    return <span className={tones.quiet}>{t('fleet.noOwner')}</span>;
  return (
    <>
      {owners.map(owner => (
        <div key={owner}>
          <EntityRefLink entityRef={owner} defaultKind="group" hideIcon />
        </div>
      ))}
    </>
  );
}
