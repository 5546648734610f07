import {
  AppSummary,
  parseAppId,
  summarizeApp,
} from '@stateful-apps/backstage-plugin-common';
import { ServerClock } from '../hooks/ServerClock';
import { useStatefulApp } from '../hooks/useStatefulApp.part';
import { AppLine } from '../features/entity/AppLine';
import { LiveAge } from './LiveAge';

/** One app in a few words, live; shares its stream with the board. */
export function LiveAppLine(props: { summary: AppSummary }) {
  const state = useStatefulApp(parseAppId(props.summary.id));
  const view = 'data' in state ? state.data : undefined;
  const ahead = 'data' in state ? state.ahead : undefined;
  return (
    <ServerClock.Provider value={ahead ?? 0}>
      <AppLine summary={view ? summarizeApp(view) : props.summary}>
        <LiveAge state={state} />
      </AppLine>
    </ServerClock.Provider>
  );
}
