import { z } from "zod";
import { saveDestinationInput } from "#core/backup/destinations/contract.ts";
import { saveRetentionInput } from "#core/backup/retention/contract.ts";
import { saveScheduleInput } from "#core/backup/schedules/contract.ts";
import { AppError } from "#core/kernel/errors.ts";
import { isBareToken, readSecretFile } from "#core/kernel/files/secret-file.ts";
import { tryParseInput } from "#core/kernel/operations/parse-input.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { saveChannelInput } from "#core/monitoring/alerts/contract.ts";
import { clusterInput } from "#core/platform/clusters/contract.ts";
import { describeRepeatedEntries, describeUnknownFields } from "./ambiguities.ts";
import { readJsonSettingsFile } from "./read-json.ts";

/** The settings file identifies clusters by name, because Snapkeep creates the IDs. */
const cluster = z.string().trim().min(1).max(60);
/** An empty value from a template means all datacenters. */
const datacenter = z.preprocess(
  (rawDatacenter) => (rawDatacenter === "" ? null : rawDatacenter),
  saveScheduleInput.shape.datacenter,
);
const settings = z.strictObject({
  clusters: z.array(z.strictObject(clusterInput.shape)).default([]),
  schedules: z
    .array(z.strictObject({ ...saveScheduleInput.omit({ clusterId: true }).shape, cluster, datacenter }))
    .default([]),
  retention: z
    .array(z.strictObject({ ...saveRetentionInput.omit({ clusterId: true }).shape, cluster, datacenter }))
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
        cluster: cluster.optional(),
      }),
    )
    .default([]),
});
export type DeclaredSettings = z.output<typeof settings>;

/** A field whose value comes from a file. `setting` is its position, such as `clusters.0.tokenFile`. */
export type FileField = { setting: string; field: string; file: string; isEmpty: boolean };

export const filterEntryFileFields = (
  allFileFields: readonly FileField[],
  kind: keyof DeclaredSettings,
  index: number,
): FileField[] => allFileFields.filter(({ setting }) => setting.startsWith(`${kind}.${index}.`));

export type SettingsFile = {
  settings: DeclaredSettings;
  /** `written` is the file's own text. `text` is its JSON, with the secrets from their files. */
  written: string;
  text: string;
  /** Duplicate or unknown settings and similar mistakes, as parts of sentences. Earlier versions accepted them. */
  doubts: string[];
  fileFields: FileField[];
};

export const createInvalidSettingsError = (file: string, why: string): AppError =>
  new AppError({ code: "invalid_input", userMessage: `Invalid settings in ${file}: ${ensureFullStop(why)}` });

/**
 * Reads settings from a file. A field whose name ends in `File` contains the path of a file with the value, so that
 * secrets can be stored separately.
 * @throws AppError `invalid_input` with the file, the position and the problem.
 */
export function readSettingsFile(file: string): SettingsFile {
  try {
    const { value, text: written, lines, repeats } = readJsonSettingsFile(file);
    const doubts = [...repeats];
    const fileFields: FileField[] = [];
    const rawSettings = resolveFileFields(value, { doubts, fileFields });
    const read = tryParseInput(settings, rawSettings);
    if (read.fault !== null)
      throw new Error(`${read.fault.path.join(".") || "the file"}: ${read.fault.words}`);
    doubts.push(
      ...describeRepeatedEntries(read.data, lines),
      ...describeUnknownFields(rawSettings, read.data, lines),
    );
    return { settings: read.data, written, text: JSON.stringify(rawSettings), doubts, fileFields };
  } catch (error) {
    throw createInvalidSettingsError(file, error instanceof Error ? error.message : String(error));
  }
}

/** Settings that are paths themselves, and whose files are read when they are used. */
const paths: readonly string[] = ["caFile"];

/** @param at the position of the value, for errors */
function resolveFileFields(
  value: unknown,
  notes: Pick<SettingsFile, "doubts" | "fileFields">,
  at: readonly string[] = [],
): unknown {
  const { doubts, fileFields } = notes;
  if (Array.isArray(value))
    return value.map((inner, index) => resolveFileFields(inner, notes, [...at, String(index)]));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => {
      const here = [...at, name];
      const isFile = name.endsWith("File") && !paths.includes(name);
      if (!isFile || typeof inner !== "string") return [name, resolveFileFields(inner, notes, here)];
      const setting = here.join(".");
      const field = name.slice(0, -"File".length);
      const secret = readSecretFile(setting, inner, { mayBeEmpty: true });
      fileFields.push({ setting, field, file: inner, isEmpty: secret === "" });
      if (field === "token" && !isBareToken(secret))
        doubts.push(`the file of ${setting} must contain only a token`);
      if (field in value) doubts.push(`${setting} and ${field} set the same value`);
      return [field, secret];
    }),
  );
}
