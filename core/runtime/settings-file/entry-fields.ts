// The fields of an entry are names such as `liveCheck` and `config.path`.

import { isDeepStrictEqual } from "node:util";
import { newRulesDefaults } from "#core/backup/retention/contract.ts";
import { isRecord } from "#core/kernel/collections/is-record.ts";
import { replaceChannelSettings } from "#core/monitoring/channels/names.ts";
import { clusterDefaults } from "#core/platform/clusters/names.ts";
import type { DeclaredSettings, EntryKind } from "./read-settings-file.ts";

export type Entry = DeclaredSettings[EntryKind][number];
export type FieldValues = Readonly<Record<string, unknown>>;

const flattenFields = (values: object): [string, unknown][] =>
  Object.entries(values)
    .flatMap(([name, value]): [string, unknown][] => [
      [name, value],
      ...Object.entries(isRecord(value) ? value : {}).map(([inner, innerValue]): [string, unknown] => [
        `${name}.${inner}`,
        innerValue,
      ]),
    ])
    .filter(([, value]) => value !== undefined);

/** @param written the entry as the file has it, without defaults. */
export function listFields(written: object): string[] {
  const fields = flattenFields(written).map(([field]) => field);
  // Azure's key can name the account and the container, so their saved values would contradict a new one.
  return fields.includes("config.key")
    ? [...new Set([...fields, "config.account", "config.container"])]
    : fields;
}

/** Adds the defaults that the schemas leave to the operations. */
export function addDefaults(kind: EntryKind, entry: Entry, fields: readonly string[]): FieldValues {
  const { config, rules }: FieldValues = entry;
  switch (kind) {
    case "clusters": {
      const noSecrets = { token: "", httpAuth: "", clientKeyPem: "" };
      const objectiveFollows = !fields.includes("objectiveMinutes");
      return { ...clusterDefaults, ...noSecrets, watchedFolders: [], objectiveFollows, ...entry };
    }
    case "retention":
      return fields.includes("leastDays") ? entry : { ...entry, ...newRulesDefaults };
    case "destinations":
      return {
        cluster: null,
        encryption: null,
        ...entry,
        config: isRecord(config) && config.kind === "azure" ? { signIn: "key", ...config } : config,
        rules: isRecord(rules)
          ? { ...rules, ...(!fields.includes("rules.leastDays") && newRulesDefaults) }
          : null,
      };
    case "channels":
      return {
        cluster: null,
        folders: [],
        ...entry,
        config: "only" in entry && entry.config ? replaceChannelSettings(entry.config) : undefined,
      };
    case "schedules":
    case "drills":
      return entry;
    default:
      return kind satisfies never;
  }
}

/**
 * The edit that applies an entry. It has the entry's own fields, and the defaults of those that have left the file. All
 * others keep their saved values.
 * @param earlierFields undefined: the file hasn't managed the item before, or that wasn't recorded.
 */
export function buildEdit(
  values: FieldValues,
  fields: readonly string[],
  earlierFields?: readonly string[],
): FieldValues {
  const editedFields = new Set([...fields, ...(earlierFields ?? [])]);
  // The default of this field depends on the other one.
  if (earlierFields && fields.includes("objectiveMinutes") !== earlierFields.includes("objectiveMinutes"))
    editedFields.add("objectiveFollows");
  const pickEdited = (group: FieldValues, prefix: string): FieldValues =>
    Object.fromEntries(
      Object.entries(group)
        .filter(([name]) => editedFields.has(`${prefix}${name}`))
        .map(([name, value]) => [name, isRecord(value) ? pickEdited(value, `${name}.`) : value]),
    );
  return pickEdited(values, "");
}

/** The fields that an entry omits, although the saved item doesn't have their defaults. */
export function listDifferingFields(
  values: FieldValues,
  fields: readonly string[],
  saved: FieldValues,
): string[] {
  const savedValues = new Map(flattenFields(saved));
  return flattenFields(values)
    .filter(([field, value]) => {
      const savedValue = savedValues.get(field);
      // An upgrade has chosen the style of an earlier version's bucket.
      if (fields.includes(field) || savedValue === undefined || field === "config.addressingStyle")
        return false;
      return !isDeepStrictEqual(savedValue ?? "", value ?? "");
    })
    .map(([field]) => field);
}
