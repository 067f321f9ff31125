// @ts-nocheck
/**
 * One of several jobs that share a test run. `index` starts at 1.
 * @typedef {{ index: number, count: number }} Part
 */

/**
 * Deals files out like cards, so each is in exactly one part. Neighbours often take similarly long, and end up in
 * different parts.
 *
 * @template File
 * @param {readonly File[]} files in an order that is the same on every host
 * @param {Part} part
 * @returns {File[]}
 */
export const filesOfPart = (files, { index, count }) =>
  files.filter((_, position) => position % count === index - 1);
