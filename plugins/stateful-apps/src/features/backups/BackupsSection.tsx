import { Progress } from '@backstage/core-components';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { lazy, Suspense, useEffect, useRef, useState } from 'react';
import { Section } from '../../components/Section';
import { Unfold } from '../../components/Unfold';
import { useText } from '../../hooks/useText';

const BackupsPanel = lazy(() =>
  import('./BackupsPanel').then(module => ({ default: module.BackupsPanel })),
);

/** The collapsible section around the backups. Its code and data load when it is opened. */
export function BackupsSection(props: {
  view: AppView;
  /** Each increase opens the section and moves the focus to it. */
  openRequests: number;
}) {
  const { view, openRequests } = props;
  const t = useText();
  const root = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    if (openRequests === 0) return;
    setOpen(true);
    root.current?.querySelector('button')?.focus({ preventScroll: true });
    root.current?.scrollIntoView?.();
  }, [openRequests]);
  return (
    <div ref={root}>
      <Section
        title={t('backups.title')}
        description={t(
          view.backup ? 'backups.description' : 'backups.descriptionDisabled',
        )}
      >
        <Unfold
          show={t('backups.show')}
          hide={t('backups.hide')}
          isOpen={isOpen}
          onToggle={setOpen}
        >
          <Suspense fallback={<Progress aria-label={t('backups.loading')} />}>
            <BackupsPanel view={view} />
          </Suspense>
        </Unfold>
      </Section>
    </div>
  );
}
