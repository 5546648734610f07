import { AppView } from '@stateful-apps/backstage-plugin-common';
import { describeAddress } from '@stateful-apps/backstage-plugin-common/internal';
import { CopyBlock } from '../../components/Copy';
import { Section } from '../../components/Section';
import { SmallTable } from '../../components/SmallTable';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';

/** How to reach the app, and what each replica runs. */
export function AddressAndImages({ view }: { view: AppView }) {
  const t = useText();
  const address =
    view.set.address && describeAddress(view.ref, view.set.address);
  const hasVersions = view.identities.some(({ member }) => member?.build);
  const rows = view.identities.flatMap(({ name, pod, member }) =>
    pod?.image
      ? {
          key: name,
          cells: [
            name,
            pod.image,
            ...(hasVersions ? [member?.build ?? '–'] : []),
          ].map(it => visibleText(it)),
        }
      : [],
  );
  return (
    <>
      {address && (
        <Section title={t('repair.address.title')}>
          <CopyBlock
            title={t('repair.address.url')}
            text={address.url}
            copyLabel={t('repair.address.copyUrl')}
          />
          <CopyBlock
            title={t('repair.address.forward', { url: address.localUrl })}
            text={address.command}
            copyLabel={t('repair.address.copyForward')}
          />
        </Section>
      )}
      {rows.length > 0 && (
        <Section title={t('repair.address.images')}>
          <SmallTable
            label={t('repair.address.images')}
            columns={[
              t('repair.address.replica'),
              t('repair.settings.image'),
              ...(hasVersions ? [t('repair.address.version')] : []),
            ]}
            rows={rows}
          />
        </Section>
      )}
    </>
  );
}
