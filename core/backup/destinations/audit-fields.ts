import {
  extractConfigSecrets,
  formatDestinationLocation,
  toConfigFormFields,
} from "#core/engine/storage/contract.ts";
import type { Drivers } from "./drivers.ts";
import type { DestinationRecord } from "./store.ts";

/** The fields of a destination that the audit log shows. */
export const destinationAuditFields = [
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
export function toAuditedDestination(drivers: Drivers, record: DestinationRecord) {
  const config = drivers.tryDecryptConfig(record);
  if (config === null) return record;
  return {
    ...record,
    location: formatDestinationLocation(config),
    config: toConfigFormFields(config),
    secrets: extractConfigSecrets(config),
  };
}
