import { evidence } from '../../status/evidence';
import { assessMembers } from '../../status/members/assessMembers';
import { dataWithFewCopies, nameData } from '../../status/members/memberData';
import { AdviceCheck } from '../AdviceCheck';

/** The fewest copies that keep a majority after one failure. */
const ENOUGH = 3;

/** A member reports data that stops with one server, or that no server has on disk. */
export const fewCopies: AdviceCheck = {
  reason: 'FewCopies',
  check({ context }) {
    const weak = dataWithFewCopies(assessMembers(context)).filter(
      it => it.copies < ENOUGH || it.inMemory,
    );
    if (weak.length === 0) return undefined;
    const hasFew = weak.some(it => it.copies < ENOUGH);
    const hasMemory = weak.some(it => it.inMemory);
    const ofEach = (few: string, memory: string, joint: string) =>
      [hasFew && few, hasMemory && memory].filter(Boolean).join(joint);
    return {
      severity: 'medium',
      sentence: `The data of ${nameData(weak)} ${ofEach('has fewer than three copies', 'is only in memory', ' or ')}.`,
      risk: ofEach(
        'With one or two copies, writes stop while one of their servers is down. A single copy is lost with its volume.',
        'Data in memory is lost if all of its servers stop together.',
        ' ',
      ),
      remedy: `Use the app's own tools to ${ofEach('keep three copies', 'store the data on disk', ' and to ')}, unless you can afford that.`,
      where: "In the app's own settings. Its manifest does not change.",
      evidence: weak
        .slice(0, 3)
        .map(({ name, copies, inMemory, holders: [{ slot }] }) =>
          evidence(
            `Pod/${slot.name}`,
            'member report',
            `${name}: ${copies} ${copies === 1 ? 'copy' : 'copies'} ${inMemory ? 'in memory' : 'on disk'}`,
          ),
        ),
    };
  },
};
