import {
  LOST_AT,
  LOST_IDS,
  onEmptyDir,
  quorumLostInputs,
  withProbe,
} from '../../__testUtils__';
import { planRepair } from '../../plan/planRepair';

const inputs = quorumLostInputs();

describe('the loss statement of a plan', () => {
  it('counts the loss against the highest observed entry', () => {
    const raft = {
      highest: {
        lastTerm: 2,
        lastIndex: 43,
        nodeId: LOST_IDS[1],
        ordinal: 1,
        at: LOST_AT,
      },
      servers: [],
    };
    const { loss } = planRepair(onEmptyDir({ ...inputs, raft }))!;
    expect(loss).toMatchObject({ atLeast: 3 });
    expect(loss!.sentence).toContain(
      `The data of consul-0 is kept. At least 3 Raft entries are lost. Any writes after ${LOST_AT}`,
    );
  });

  it.each([
    [38, 'The last 2 entries may never have been acknowledged'],
    [0, 'commits any entries that were never acknowledged'],
  ])(
    'counts uncommitted entries unless a restart reset the commit index: %i',
    (commitIndex, words) => {
      const changed = withProbe(inputs, 0, it => ({
        ...it,
        raft: { ...it.raft!, commitIndex },
      }));
      expect(planRepair(changed)!.loss!.sentence).toContain(words);
    },
  );

  it.each([
    [3, 40, 1, 'At least 1 Raft entry is lost, plus an unknown number'],
    [3, 42, 2, 'At least 2 Raft entries are lost, plus an unknown number'],
    [2, 42, 2, 'At least 2 Raft entries are lost.'],
    [1, 50, 0, 'It has every write that was observed'],
  ])(
    'counts an observed entry %i/%i only if it is ahead',
    (lastTerm, lastIndex, atLeast, words) => {
      const highest = { lastTerm, lastIndex, nodeId: 'lost', ordinal: 1 };
      const raft = { highest: { ...highest, at: LOST_AT }, servers: [] };
      const { loss } = planRepair(onEmptyDir({ ...inputs, raft }))!;
      expect(loss!.atLeast).toBe(atLeast);
      expect(loss!.sentence).toContain(words);
      // Only a later term makes the survivor stale, not a longer log.
      expect(loss!.isSurvivorStale).toBe(lastTerm > 2 ? true : undefined);
    },
  );

  it('does not count the loss of an earlier repair again', () => {
    const mark = { lastTerm: 3, lastIndex: 43, nodeId: 'lost', ordinal: 1 };
    const raft = { highest: { ...mark, at: LOST_AT }, servers: [] };
    const leftOut = ['lost'];
    const { loss } = planRepair(onEmptyDir({ ...inputs, raft, leftOut }))!;
    expect(loss).toEqual({
      sentence: expect.stringContaining(
        'is kept. Any writes that only the lost servers had are lost; their number is unknown',
      ),
      atLeast: 0,
    });
  });

  it('blocks client traffic on each Service that selects the pods', () => {
    const { service } = inputs;
    const services = [
      { ...service!, name: 'consul-client' },
      { ...service!, name: 'consul-dns', headless: true },
      { ...service!, name: 'web', selector: { app: 'web' } },
    ];
    const { steps, loss } = planRepair({ ...inputs, services })!;
    expect(steps.map(({ action }) => action)).toContainEqual({
      type: 'hold-clients',
      services: ['consul', 'consul-client'],
    });
    // The servers get their DNS names from this Service.
    expect(loss!.sentence).toContain(
      'Client traffic to Service consul-dns cannot be blocked: writes',
    );
  });

  it('blocks a Service only if the servers do not use it for discovery', () => {
    const { app } = inputs.statefulSet;
    const settings = app.settings.map(it =>
      it.name === 'retry-join' ? { ...it, value: 'consul.course.svc' } : it,
    );
    const statefulSet = { ...inputs.statefulSet, app: { ...app, settings } };
    const types = planRepair({ ...inputs, statefulSet })!.steps.map(
      ({ action }) => action?.type,
    );
    expect(types).not.toContain('hold-clients');
    expect(types).not.toContain('release-clients');
  });
});
