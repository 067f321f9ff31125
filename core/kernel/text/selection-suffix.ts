const suffixAfterTitle = /(?<=\/|(?:^|[( ])[A-Z][^/,(]*) \((?:differences|additions)\)/g;

/**
 * A plan from the differences stores each folder or record type as `shop/ (differences)` or `Config entries (additions)`.
 * The API keeps these texts. Pages leave out the suffix, because it would read as a part of a key's name.
 * @param text one selection, or an audit entry's text with several
 */
export const stripSelectionSuffixes = (text: string): string => text.replace(suffixAfterTitle, "");

/** Whether this stored selection deletes the records that were added after the snapshot. */
export const isAdditionsSelection = (stored: string): boolean => stored.endsWith(" (additions)");
