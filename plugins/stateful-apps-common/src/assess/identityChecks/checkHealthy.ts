import { ANNOTATION_WEB_PATH } from '../../annotations';
import { MemberView } from '../../model';
import { IdentityCase } from '../checks/identity/IdentityCheck';
import { IdentityVerdict } from './IdentityVerdict';

function describeMembers(member: MemberView): string {
  if (member.role === 'client') return 'a client agent';
  return member.raft === 'leader' ? 'leads' : 'follows';
}

/** What is left when no check has found anything. @internal */
export function checkHealthy({ view }: IdentityCase): IdentityVerdict {
  const { member, page } = view;
  let sentence = 'Ready.';
  if (member) sentence = `Ready; ${describeMembers(member)}.`;
  if (page?.status === 403 || page?.status === 404) {
    sentence = `Ready; answers ${page.path ?? '/'} with ${
      page.status
    }. To check a page, set the annotation ${ANNOTATION_WEB_PATH}.`;
  }
  if (page?.sibling === 'same') {
    sentence = 'Ready; serves the same page as others.';
  }
  return {
    state: 'healthy',
    mode: 'Healthy',
    reason: 'Healthy',
    sentence,
    evidence: [],
  };
}
