// The line with which a test runner tells `npm test` how far it is.

export const formatFilesLeftLine = (left: number, total: number): string =>
  `${left} of ${total} ${total === 1 ? "file" : "files"} left`;

export const isFilesLeftLine = (line: string): boolean => /^\d+ of \d+ files? left$/.test(line);
