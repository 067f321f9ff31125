import { Pager } from "./pager.tsx";

export type Paging = {
  /** Null on the first page. */
  cursor: string | null;
  onCursor: (cursor: string | null) => void;
};

/** Links to the first and to the next page; empty if there is only one. */
export function OlderFooter({
  what,
  nextCursor,
  cursor,
  onCursor,
}: Paging & { what: string; nextCursor: string | null }) {
  if (nextCursor === null && cursor === null) return null;
  return (
    <Pager<string | null>
      previous={{ label: `Latest ${what}`, cursor: cursor === null ? undefined : null }}
      next={{ label: `Older ${what}`, cursor: nextCursor ?? undefined }}
      onPage={onCursor}
    />
  );
}
