import { createEnumParam, fieldParam, textParam } from "#app/_client/url/url-params.ts";

export const contentsParams = {
  /** `records` opens the fourth tab. */
  tab: createEnumParam(["keys", "changes", "details"]),
  /** keyIds, since a key can hold any byte. */
  prefix: textParam,
  key: textParam,
  pattern: fieldParam,
  records: textParam,
  record: textParam,
  text: fieldParam,
};

export type SnapshotTab = "keys" | "records" | "changes" | "details";

export const toTabParams = (tab: SnapshotTab) =>
  tab === "records" ? { tab: null, records: "node" } : { tab, records: null };
