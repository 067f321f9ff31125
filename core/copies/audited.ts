import { placeSecrets, placeWords, shownPlace } from "#core/storage/contract.ts";
import type { Places } from "./places.ts";
import type { DestinationRecord } from "./store.ts";

/** The fields of a destination that the audit log shows. */
export const auditFields = [
  "name",
  "kind",
  "location",
  "config",
  "clusterId",
  "datacenter",
  "checkDays",
  "outliveDays",
  "giveUpDays",
  "adopts",
  "rulesJson",
  "enabled",
];

/** A destination for the audit log, with its location unless the key of its settings is lost. */
export function toAudited(places: Places, record: DestinationRecord) {
  const config = places.knownConfigOf(record);
  if (config === null) return record;
  return {
    ...record,
    location: placeWords(config),
    config: shownPlace(config),
    secrets: placeSecrets(config),
  };
}
