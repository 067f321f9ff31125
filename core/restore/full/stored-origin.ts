import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type Origin, origin } from "#core/restore/origin/contract.ts";
import type { RestoreRecord } from "./store.ts";

const storedOrigin = defineStoredJson("the origin of a restored snapshot", origin);

export const parseRestoreOrigin = ({ originJson }: Pick<RestoreRecord, "originJson">): Origin | null =>
  storedOrigin.readOr(originJson, null);
