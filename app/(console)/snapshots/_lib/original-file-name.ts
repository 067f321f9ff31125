/** The name with which a file was uploaded, imported or found. null: Snapkeep took the snapshot. */
export const getOriginalFileName = ({ requestLine }: { requestLine: string | null }): string | null =>
  requestLine?.startsWith("file ") ? requestLine.slice("file ".length) : null;
