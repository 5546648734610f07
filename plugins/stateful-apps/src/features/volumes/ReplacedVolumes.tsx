import { ClaimView } from '@stateful-apps/backstage-plugin-common';
import { Section } from '../../components/Section';
import { useText } from '../../hooks/useText';
import { OfferButtons } from '../operations/OfferButtons';
import { ClaimTable } from './ClaimTable';

/** The volumes that restores have replaced. */
export function ReplacedVolumes({ claims }: { claims: ClaimView[] }) {
  const t = useText();
  if (claims.length === 0) return null;
  const title = t('volumes.replaced.title');
  return (
    <Section title={title} description={t('volumes.replaced.description')}>
      <ClaimTable
        label={title}
        claims={claims}
        describe={({ replacedBy = 'restore', isAfterLoss }) =>
          `${t(`volumes.replaced.${replacedBy}.data`)} ${isAfterLoss ? t('volumes.replaced.afterLoss') : ''}`.trim()
        }
        action={({
          name,
          replacedIn,
          replacedBy = 'restore',
          isOfAllReplicas,
        }) => (
          <>
            <OfferButtons
              label={t(`volumes.replaced.${replacedBy}.one`)}
              of="restore-volumes"
              matches={it => name.endsWith(`-${it.ordinal}-${it.snapshot}`)}
            />
            {claims.find(it => it.replacedIn === replacedIn)?.name === name && (
              <OfferButtons
                label={t(
                  isOfAllReplicas ||
                    claims.filter(it => it.replacedIn === replacedIn).length > 1
                    ? `volumes.replaced.${replacedBy}.all`
                    : `volumes.replaced.${replacedBy}.one`,
                )}
                of="restore-volumes"
                matches={it =>
                  it.snapshot === replacedIn && it.ordinal === undefined
                }
              />
            )}
            <OfferButtons
              label={t('volumes.delete')}
              of="delete-claim"
              matches={it => it.claim === name}
            />
          </>
        )}
      />
    </Section>
  );
}
