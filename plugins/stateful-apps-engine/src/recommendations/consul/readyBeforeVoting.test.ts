import { parse } from 'yaml';
import { adviceOn } from '../__testUtils__/adviceOn';
import { AppObjects } from '../__testUtils__/AppObjects';

const containerOf = set => set.spec.template.spec.containers[0];

it('only delays a startup probe that it cannot replace with a check of the vote', () => {
  const own = { tcpSocket: { port: 8300 }, failureThreshold: 60 };
  const app = AppObjects.load('kelseyhightower').with(set => {
    containerOf(set).startupProbe = own;
  });
  const { patch, remedy } = adviceOn(app, 'ReadyBeforeVoting');
  expect(remedy).toMatch(/^Delay the startup probe by 90 s/);
  expect(containerOf(parse(patch.yaml)).startupProbe).toEqual({
    initialDelaySeconds: 90,
  });
  expect(adviceOn(app.patched(patch), 'ReadyBeforeVoting')).toBeUndefined();
});
