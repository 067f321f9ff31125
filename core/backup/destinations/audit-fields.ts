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
  "encryption",
];

/** A destination for the audit log, with its location unless the key of its settings is lost. */
export function toAuditedDestination(drivers: Drivers, record: DestinationRecord) {
  const config = drivers.tryDecryptConfig(record);
  const encryption =
    drivers.decryptKeys(record)?.used[0]?.recovery ?? (record.encryptionChoice === "none" ? "none" : null);
  if (config === null) return { ...record, encryption };
  return {
    ...record,
    encryption,
    location: formatDestinationLocation(config),
    config: toConfigFormFields(config),
    secrets: extractConfigSecrets(config),
  };
}
