import { MemberHttpResponse, MemberReplica, MemberReport } from '../model';

/** The part of a member health provider that reads a member's responses. @public */
export interface MemberParser {
  /** The app's name in lower case, such as `etcd`. The UI shows it. */
  id: string;
  /** The paths to request from each member with GET: one to four. Each may have a fixed query, as in `/jsz?streams=true`. */
  paths: readonly string[];
  /**
   * Reads one member's responses. Must be pure and synchronous.
   *
   * @param responses - keyed by path. Unanswered requests are absent, and at
   * least one was answered.
   * @param replica - the replica that responded. The backend always passes it.
   */
  parse(
    responses: ReadonlyMap<string, MemberHttpResponse>,
    replica?: MemberReplica,
  ): MemberReport;
}

const QUERY = /^(?=.{1,256}$)\w[\w.-]*=[\w.,-]*(?:&\w[\w.-]*=[\w.,-]*)*$/;

/** Whether the part of a provider's path after `?` may be sent to a member. */
export function isMemberQuery(query: string): boolean {
  return QUERY.test(query);
}
