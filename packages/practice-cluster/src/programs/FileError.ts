/** A refused file operation, in the words of `strerror`. */
export class FileError extends Error {
  constructor(
    readonly path: string,
    readonly why:
      | 'No such file or directory'
      | 'Is a directory'
      | 'Not a directory'
      | 'Read-only file system'
      | 'File exists'
      | 'Directory not empty',
  ) {
    super(`${path}: ${why}`);
    this.name = 'FileError';
  }
}
