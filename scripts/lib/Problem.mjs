/** An error for the user to act on. It is printed without a stack trace. */
export class Problem extends Error {
  constructor(message, options) {
    super(message, options);
    this.name = 'Problem';
  }
}
