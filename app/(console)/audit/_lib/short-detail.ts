const charsMax = 240;

/** The start of a detail, for lists. It can name many records, and the entry's own panel shows all of it. */
export const truncateAuditDetail = (detail: string): string =>
  detail.length > charsMax ? `${detail.slice(0, charsMax)}…` : detail;
