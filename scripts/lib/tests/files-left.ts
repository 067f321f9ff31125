// @ts-nocheck
// The line with which a test runner tells `npm test` how far it is.

/** @type {(left: number, total: number) => string} */
export const formatFilesLeftLine = (left, total) =>
  `${left} of ${total} ${total === 1 ? "file" : "files"} left`;

/** @param {string} line */
export const isFilesLeftLine = (line) => /^\d+ of \d+ files? left$/.test(line);
