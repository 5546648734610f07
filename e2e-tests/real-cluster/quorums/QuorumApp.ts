/** An app that the plugins do not query. Its scripts run in a client pod, and reach it through the Service `clients`. */
export interface QuorumApp {
  /** The manifest of the StatefulSet `db`, without the Service `clients`. */
  objects: object[];
  port: number;
  clientImage: string;
  /** Creates the table or stream. */
  create: string;
  /** Writes the row `$n`, and succeeds if the app acknowledges it. */
  write: string;
  /** Prints the number of each row, one per line. */
  list: string;
  /** Prints one line that sums up the copy of the member `$host`. */
  digest: string;
}
