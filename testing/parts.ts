/** One of several jobs that share a test run. `index` starts at 1. */
export type Part = { index: number; count: number };

/**
 * Deals files out like cards, so each is in exactly one part. Neighbours often take similarly long, and end up in
 * different parts.
 *
 * @param files in an order that is the same on every host
 */
export const filesOfPart = <File>(files: readonly File[], { index, count }: Part): File[] =>
  files.filter((_, position) => position % count === index - 1);
