import { AppListView } from '@stateful-apps/backstage-plugin-common';
import {
  QUIET_LANES_POLL_MS,
  SINGLE_APP_POLL_MS,
} from '../../plugins/stateful-apps/src/live/pollIntervals';
import { fetchText, refreshKubernetesTab, streamLines } from './clients';

const KUBERNETES_POLL_MS = 10_000;

/** A signed-in user who owns one app. */
export interface Viewer {
  /** The name of the user, its group, the entity and the app's namespace. */
  name: string;
  token: string;
}

/** Closes a tab. Rejects if one of its polls failed. */
export type CloseTab = () => Promise<void>;

export type OpenTab = (base: string, viewer: Viewer) => Promise<CloseTab>;

export async function signIn(base: string, name: string): Promise<Viewer> {
  const url = `${base}/api/auth/bench/refresh?user=${name}`;
  const { backstageIdentity } = JSON.parse(await fetchText(url, 'none'));
  return { name, token: backstageIdentity.token };
}

/** Polls at a fixed rate, so that a slow backend does not get fewer requests. */
function poll(request: () => Promise<unknown>, intervalMs: number): CloseTab {
  const requests: Promise<unknown>[] = [];
  const timer = setInterval(() => {
    requests.push(request());
    requests.at(-1)!.catch(() => clearInterval(timer));
  }, intervalMs);
  return async () => {
    clearInterval(timer);
    await Promise.all(requests);
  };
}

/** Sends the requests of the Kubernetes plugin's entity tab. */
export const openKubernetesTab: OpenTab = async (base, { name, token }) => {
  const refresh = async () => {
    const text = await refreshKubernetesTab(base, token, name);
    if (!text.includes('-0"')) throw new Error(`${name} has no pods: ${text}`);
  };
  await refresh();
  return poll(refresh, KUBERNETES_POLL_MS);
};

/** Sends the requests of this plugin's entity tab, on the overview of a healthy app. */
export const openStatefulTab: OpenTab = async (base, { name, token }) => {
  const api = `${base}/api/stateful-apps`;
  const get = (path: string) => fetchText(`${api}${path}`, token);
  const listApp = async () => {
    const text = await get(`/apps?entityRef=component:default/${name}`);
    const { items }: AppListView = JSON.parse(text);
    if (items.length !== 1) throw new Error(`${name} has no app: ${text}`);
    return items[0].id;
  };
  const id = await listApp();
  const app = `/apps/${id}`;
  const getTrends = () => get(`${app}/trends?range=1h`);
  const { revision } = JSON.parse(await get(app));
  const [closeStream] = await Promise.all([
    streamLines(`${api}${app}/events?after=${revision}`, token, () => {}),
    get(`/access?app=${id}`),
    get(`${app}/repairs`),
    getTrends(),
  ]);
  const polls = [
    poll(listApp, SINGLE_APP_POLL_MS),
    poll(getTrends, QUIET_LANES_POLL_MS),
  ];
  return async () => {
    closeStream();
    await Promise.all(polls.map(stop => stop()));
  };
};
