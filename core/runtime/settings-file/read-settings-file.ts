import { z } from "zod";
import { saveDestinationInput } from "#core/backup/destinations/contract.ts";
import { saveRetentionInput } from "#core/backup/retention/contract.ts";
import { saveScheduleInput } from "#core/backup/schedules/contract.ts";
import { isRecord } from "#core/kernel/collections/is-record.ts";
import { AppError, isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import { isBareToken, readSecretFile } from "#core/kernel/files/secret-file.ts";
import { listInputFaults } from "#core/kernel/operations/parse-input.ts";
import { listUnknownFields } from "#core/kernel/operations/unknown-fields.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { saveChannelInput } from "#core/monitoring/alerts/contract.ts";
import { channelConfig } from "#core/monitoring/channels/contract.ts";
import { clusterInput } from "#core/platform/clusters/contract.ts";
import { saveDrillScheduleInput } from "#core/restore/drills/contract.ts";
import { describeRepeatedEntries } from "./ambiguities.ts";
import { omitRefusedNulls } from "./omit-nulls.ts";
import { type JsonFile, readJsonSettingsFile } from "./read-json.ts";
import { type TeamEntry, teamEntries } from "./team-entries.ts";

/** The settings file identifies clusters by name, because Snapkeep creates the IDs. */
const cluster = z.string().trim().min(1).max(60);
/** An empty value from a template means all datacenters. */
const datacenter = z.preprocess(
  (rawDatacenter) => (rawDatacenter === "" ? null : rawDatacenter),
  saveScheduleInput.shape.datacenter,
);
export const declaredSettings = z.strictObject({
  clusters: z.array(z.strictObject(clusterInput.shape)).default([]),
  schedules: z
    .array(z.strictObject({ ...saveScheduleInput.omit({ clusterId: true }).shape, cluster, datacenter }))
    .default([]),
  retention: z
    .array(z.strictObject({ ...saveRetentionInput.omit({ clusterId: true }).shape, cluster, datacenter }))
    .default([]),
  drills: z
    .array(z.strictObject({ ...saveDrillScheduleInput.omit({ clusterId: true }).shape, cluster }))
    .default([]),
  destinations: z
    .array(
      z.strictObject({
        ...saveDestinationInput.omit({ id: true, clusterId: true }).shape,
        cluster: cluster.optional(),
      }),
    )
    .default([]),
  channels: z
    .array(
      z.strictObject({
        ...saveChannelInput.omit({ id: true, clusterId: true }).shape,
        // A default would change the mark of every applied entry, which would then be saved again.
        folders: saveChannelInput.shape.folders.unwrap().optional(),
        cluster: cluster.optional(),
      }),
    )
    .default([]),
});
/** Teams are applied in another way than the other entries. */
export const settingsFileSchema = declaredSettings.extend({ teams: teamEntries });
export type DeclaredSettings = z.output<typeof declaredSettings>;
export type EntryKind = keyof DeclaredSettings;

/** In the order of applying: the others refer to clusters, and a destination's locks need retention. */
export const entryKinds = [
  "clusters",
  "schedules",
  "retention",
  "drills",
  "destinations",
  "channels",
] as const satisfies readonly EntryKind[];

export function listRawEntries(rawSettings: unknown, kind: EntryKind | "teams"): Record<string, unknown>[] {
  const entries = isRecord(rawSettings) ? rawSettings[kind] : undefined;
  return Array.isArray(entries) ? entries.map((entry) => (isRecord(entry) ? entry : {})) : [];
}

export const describeUnknownCluster = (name: string): string =>
  `The settings refer to an unknown cluster: ${name}.`;

/** A field whose value comes from a file. `setting` is its position, such as `clusters.0.tokenFile`. */
export type FileField = { setting: string; field: string; file: string; isEmpty: boolean };

export const filterEntryFileFields = (
  allFileFields: readonly FileField[],
  kind: EntryKind | "teams",
  index: number,
): FileField[] => allFileFields.filter(({ setting }) => setting.startsWith(`${kind}.${index}.`));

export type SettingsFile = {
  settings: DeclaredSettings;
  teams: TeamEntry[];
  /** The same without defaults. */
  rawSettings: unknown;
  /** `written` is the file's own text. `text` is its JSON, with the secrets from their files. */
  written: string;
  text: string;
  /** Duplicate or unknown settings and similar mistakes, as parts of sentences. A file that is in use can have them. */
  doubts: string[];
  fileFields: FileField[];
  /** Why the files of a team's channel can't be used, by the team's position. Such a team has no `channel` here. */
  teamChannelFaults: ReadonlyMap<number, string>;
};

/** A file that can't be applied. `rawSettings` is undefined if it isn't JSON. */
type InvalidSettingsFile = { rawSettings: unknown; faults: string[] };

export const createInvalidSettingsError = (file: string, faults: readonly string[]): AppError =>
  new AppError("invalid_input", `Invalid settings in ${file}: ${faults.map(ensureFullStop).join(" ")}`);

export const describeFault = (error: unknown): string =>
  isAppError(error) ? error.userMessage : toErrorMessage(error);

/**
 * Reads settings from a file. A field whose name ends in `File` contains the path of a file with the value, so that
 * secrets can be stored separately.
 */
export function tryReadSettingsFile(file: string): SettingsFile | InvalidSettingsFile {
  let json: JsonFile;
  try {
    json = readJsonSettingsFile(file);
  } catch (error) {
    return { rawSettings: undefined, faults: [describeFault(error)] };
  }
  const { value, text: written, lines, repeats } = json;
  const notes: FileNotes = { doubts: [...repeats], fileFields: [], unreadFields: new Map() };
  // Only editors read this field.
  if (isRecord(value)) delete value.$schema;
  const resolvedSettings = resolveFileFields(value, notes);
  const teamChannelFaults = removeUnusableTeamChannels(resolvedSettings, notes);
  const rawSettings = omitRefusedNulls(settingsFileSchema, resolvedSettings);
  const { doubts, fileFields, unreadFields } = notes;
  // The schema itself refuses the unknown fields of the file and of its entries.
  for (const path of listUnknownFields(settingsFileSchema, rawSettings).filter(
    (path) => path.split(".").length > 3,
  )) {
    const writtenPath = lines.has(path) ? path : `${path}File`;
    doubts.push(`${writtenPath} in line ${lines.get(writtenPath)} is an unknown field`);
  }
  const { data } = settingsFileSchema.safeParse(rawSettings);
  if (data !== undefined) {
    const { teams, ...settings } = data;
    doubts.push(...describeRepeatedEntries(settings, lines));
    if (unreadFields.size === 0)
      return {
        settings,
        teams,
        rawSettings,
        written,
        text: JSON.stringify(rawSettings),
        doubts,
        fileFields,
        teamChannelFaults,
      };
  }
  const schemaFaults = listInputFaults(settingsFileSchema, rawSettings)
    .filter(({ path }) => !unreadFields.has(path.join(".")))
    .map(({ path, words }) => `${path.join(".") || "the file"}: ${words}`);
  return { rawSettings, faults: [...unreadFields.values(), ...schemaFaults, ...doubts] };
}

/** @throws AppError `invalid_input` with the file, and the position of each problem. */
export function readSettingsFile(file: string): SettingsFile {
  const read = tryReadSettingsFile(file);
  if ("faults" in read) throw createInvalidSettingsError(file, read.faults);
  return read;
}

/** `unreadFields`: why a file can't be read, by the position of the field that it was to fill. */
type FileNotes = Pick<SettingsFile, "doubts" | "fileFields"> & { unreadFields: Map<string, string> };

/** One team's secret file must not stop everyone's backups. @returns the fault of each removed channel, by its team. */
function removeUnusableTeamChannels(
  rawSettings: unknown,
  { fileFields, unreadFields }: FileNotes,
): Map<number, string> {
  const faults = new Map<number, string>();
  for (const [index, team] of listRawEntries(rawSettings, "teams").entries()) {
    const prefix = `teams.${index}.channel.`;
    const invalidFields =
      channelConfig.safeParse(team.channel).error?.issues.map(({ path }) => path[0]) ?? [];
    if (isRecord(team.channel) && !isBareToken(String(team.channel.token ?? ""))) invalidFields.push("token");
    for (const { setting, field, isEmpty } of fileFields)
      if (setting.startsWith(prefix) && (isEmpty || invalidFields.includes(field)))
        faults.set(index, `${setting}: the file ${isEmpty ? "is empty" : `has no valid ${field}`}.`);
    for (const [position, fault] of unreadFields)
      if (position.startsWith(prefix) && unreadFields.delete(position))
        faults.set(index, ensureFullStop(fault));
    if (faults.has(index)) delete team.channel;
  }
  return faults;
}

/** Settings that are paths themselves, and whose files are read when they are used. */
const paths: readonly string[] = ["caFile"];

/** @param at the position of the value, for errors */
function resolveFileFields(value: unknown, notes: FileNotes, at: readonly string[] = []): unknown {
  const { doubts, fileFields } = notes;
  if (Array.isArray(value))
    return value.map((inner, index) => resolveFileFields(inner, notes, [...at, String(index)]));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    // A field that is null must not replace the value from its file.
    Object.entries(value)
      .filter(([name, inner]) => inner !== null || typeof Reflect.get(value, `${name}File`) !== "string")
      .map(([name, inner]) => {
        const here = [...at, name];
        const isFile = name.endsWith("File") && !paths.includes(name);
        if (!isFile || typeof inner !== "string") return [name, resolveFileFields(inner, notes, here)];
        const setting = here.join(".");
        const field = name.slice(0, -"File".length);
        let secret: string;
        try {
          secret = readSecretFile(setting, inner, { mayBeEmpty: true });
        } catch (error) {
          notes.unreadFields.set([...at, field].join("."), describeFault(error));
          return [field, undefined];
        }
        fileFields.push({ setting, field, file: inner, isEmpty: secret === "" });
        if (field === "token" && at[0] !== "teams" && !isBareToken(secret))
          doubts.push(`the file of ${setting} must contain only a token`);
        if (Object.hasOwn(value, field) && Reflect.get(value, field) !== null)
          doubts.push(`${setting} and ${field} set the same value`);
        return [field, secret];
      }),
  );
}
