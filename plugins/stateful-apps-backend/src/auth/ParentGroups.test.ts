import { answeringOnce, TEAM } from './__testUtils__/catalogOutage';
import { ParentGroups } from './ParentGroups';

const OTHER = 'group:default/other';

describe('a catalog outage', () => {
  it('does not extend the access of a child group', async () => {
    const options = answeringOnce({
      relations: [{ type: 'childOf', targetRef: OTHER }],
    });
    const parents = new ParentGroups(options);
    expect(await parents.withAncestors([TEAM])).toEqual([TEAM, OTHER]);
    await options.clock.advance(60_000);
    expect(await parents.withAncestors([TEAM])).toEqual([TEAM]);
  });
});
