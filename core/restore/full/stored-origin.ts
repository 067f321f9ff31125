import { type Origin, origin } from "#core/inspect/origin/contract.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { RestoreRecord } from "./store.ts";

const storedOrigin = defineStoredJson("the origin of a restored snapshot", origin);

export const parseRestoreOrigin = ({ originJson }: Pick<RestoreRecord, "originJson">): Origin | null =>
  storedOrigin.readOr(originJson, null);
