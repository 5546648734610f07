import { Link } from '@backstage/core-components';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  AppView,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { useCallback, useState } from 'react';
import { StatefulAppsApi } from '../../api';
import { errorMessage } from '../../api/errors';
import { Button } from '../../components/Button';
import { InlineCode } from '../../components/InlineCode';
import { Section } from '../../components/Section';
import { SmallTable } from '../../components/SmallTable';
import { TextButton } from '../../components/TextButton';
import { UserLink } from '../../components/UserLink';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { runModel } from './model/run';
import { useOpenRepair } from './useOpenRepair';

/** The requested pages after the first. A new repair moves `start`, which reloads them without a gap. */
function useOlderRepairs(
  app: AppRef,
  start: string | undefined,
): QueryResult<RepairsView> & { showMore(): void } {
  const [pages, setPages] = useState(0);
  const load = useCallback(
    async (api: StatefulAppsApi, of: AppRef) => {
      const repairs: RepairRun[] = [];
      let cursor = start;
      for (let loaded = 0; cursor && loaded < pages; loaded += 1) {
        const page = await api.getRepairs(of, { cursor });
        repairs.push(...page.repairs);
        cursor = page.nextCursor;
      }
      return { repairs, nextCursor: cursor };
    },
    [start, pages],
  );
  return {
    ...useAppQuery(app, pages, load),
    showMore: () => setPages(pages + 1),
  };
}

/** An app's finished repairs, each with a link to its report. */
export function PastRepairs(props: {
  view: AppView;
  repairs: QueryResult<RepairsView>;
}) {
  const { value, error, retry } = props.repairs;
  const t = useText();
  const { linkTo } = useOpenRepair(props.view.ref);
  const older = useOlderRepairs(props.view.ref, value?.nextCursor);
  const newest = value?.repairs ?? [];
  const ended = [
    ...newest,
    ...(older.value?.repairs ?? []).filter(run =>
      newest.every(({ id }) => id !== run.id),
    ),
  ].filter(({ state }) => state !== 'running');
  if (error && !value) {
    return (
      <Section title={t('repair.past.title')}>
        <Alert
          severity="warning"
          action={
            <Button color="inherit" size="small" onClick={retry}>
              {t('failed.retry')}
            </Button>
          }
        >
          {t('repair.past.failed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      </Section>
    );
  }
  if (ended.length === 0) return null;
  return (
    <Section title={t('repair.past.title')}>
      <SmallTable
        label={t('repair.past.title')}
        columns={[
          t('repair.past.when'),
          t('repair.past.what'),
          t('repair.past.end'),
          t('repair.past.by'),
        ]}
        rows={ended.map(run => {
          const { name, word, tone, why } = runModel(run, t);
          const time = formatTime(run.approvedAt);
          return {
            key: run.id,
            cells: [
              <Link
                key="link"
                to={linkTo({ id: run.id })}
                aria-label={t('repair.past.open', { time })}
              >
                {time}
              </Link>,
              name,
              // The timeline below has the result of a success.
              tone === 'good' ? (
                word
              ) : (
                <InlineCode key="result" text={`${word}. ${why ?? ''}`} />
              ),
              <UserLink key="user" user={run.approvedBy} />,
            ],
          };
        })}
      />
      {older.error && (
        <Alert severity="warning">
          {t('repair.past.olderFailed', {
            message: visibleText(errorMessage(older.error)),
          })}
        </Alert>
      )}
      {older.value?.nextCursor && (
        <TextButton
          disabled={older.isLoading}
          onClick={older.error ? older.retry : older.showMore}
        >
          {t('repair.past.older')}
        </TextButton>
      )}
    </Section>
  );
}
