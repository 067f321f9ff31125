import { textParam } from "./url-params.ts";

/** The part of a list that the address names: a page, and optionally one snapshot. */
export const listParams = { cursor: textParam, snapshot: textParam };

type ListParams = { cursor: string | null; snapshot: string | null };

/** The input for the API. */
export const toPagedListInput = ({
  cursor,
  snapshot,
}: ListParams): { snapshotId?: string; cursor?: string } => ({
  ...(snapshot === null ? {} : { snapshotId: snapshot }),
  ...(cursor === null ? {} : { cursor }),
});
