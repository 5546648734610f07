import { ChangedApp } from '../change/ChangedApp';
import { playStories, selectStories, Stories } from '../change/appsChanged';
import { failuresOf, Run } from '../Run';
import { disksLost } from './disksLost';
import { nodesVanished } from './nodesVanished';
import { playShortage, ShortageStory } from './shortage';
import {
  driverMissing,
  nodeNeverComes,
  rebuilt,
  rolledOut,
  scaledUp,
} from './waits';

/** These stories stop nodes themselves, so each waits for all earlier ones. */
const ALONE: Stories = { vanished: nodesVanished, 'dead-disks': disksLost };

const WAITS: Record<string, (app: ChangedApp) => ShortageStory> = {
  rollout: rolledOut,
  rebuild: rebuilt,
  'scale-up': scaledUp,
  'no-node': nodeNeverComes,
  'no-driver': driverMissing,
};

/** The selected stories of `WAITS` start once the last of them has its app. */
function duringOneShortage(run: Run, started: Array<Promise<void>>): Stories {
  const selected = selectStories(WAITS).filter(name => name in WAITS);
  const joined: ShortageStory[] = [];
  let begin: (played: Promise<void>) => void;
  const played = new Promise<void>(resolve => (begin = resolve));
  const stories: Stories = {};
  for (const [name, story] of Object.entries(WAITS)) {
    stories[name] = app => {
      if (joined.push(story(app)) === selected.length) {
        begin(
          Promise.allSettled([...started]).then(() =>
            playShortage(run, joined),
          ),
        );
        started.push(played);
      }
      return played;
    };
  }
  return stories;
}

/** Nodes really stop, are deleted and return. Only the events of autoscalers are written by the test. */
export async function cloudsImitated(run: Run): Promise<void> {
  failuresOf(run);
  const stories: Stories = {};
  const started: Array<Promise<void>> = [];
  for (const [name, story] of Object.entries(ALONE)) {
    stories[name] = (app, backend) => {
      const played = Promise.allSettled([...started]).then(() =>
        story(app, backend),
      );
      started.push(played);
      return played;
    };
  }
  const all = { ...duringOneShortage(run, started), ...stories };
  const access = { adminGroups: ['group:default/guests'] };
  await playStories(run, 'clouds', all, {
    configs: [{ statefulApps: { access } }],
  });
}
