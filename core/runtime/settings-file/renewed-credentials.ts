import type { z } from "zod";
import { assertCompletePem } from "#core/engine/consul/index.ts";
import { type DriverConfig, driverConfig, formatDestinationLocation } from "#core/engine/storage/contract.ts";
import { AppError } from "#core/kernel/errors.ts";
import { readSecretFile } from "#core/kernel/files/secret-file.ts";
import { describeInputFault, tryParseInput } from "#core/kernel/operations/parse-input.ts";
import { createFileReloader } from "#core/kernel/settings/follow-files.ts";
import type { FileCredentials } from "#core/kernel/settings/managed-settings.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { channelConfig } from "#core/monitoring/channels/contract.ts";
import { clusterInput } from "#core/platform/clusters/contract.ts";
import { type FileField, filterEntryFileFields, type SettingsFile } from "./read-settings-file.ts";

/** Other fields can come from files, too. They only change at a start, which records that in the audit log. */
const credentialFields = {
  clusters: ["token", "httpAuth", "caPem", "clientCertPem", "clientKeyPem"],
  destinations: ["accessKeyId", "secretAccessKey", "sessionToken", "key"],
  channels: ["url", "username", "password", "routingKey", "secret", "token"],
};
type EntryKind = keyof typeof credentialFields;
type FieldTexts = Readonly<Record<string, string>>;

/**
 * Follows the files with credentials that the settings file names. The settings file itself isn't read again.
 * @param ids the IDs of the entries by their names
 * @param teamChannelIds by the position of their team
 */
export function followCredentials(
  { settings, teams, fileFields }: SettingsFile,
  ids: Partial<Record<EntryKind, ReadonlyMap<string, string>>>,
  teamChannelIds: ReadonlyMap<number, string> = new Map(),
): Map<string, FileCredentials> {
  const followed = new Map<string, FileCredentials>();
  function followEntryCredentials(
    kind: EntryKind,
    index: number,
    name: string,
    check: (texts: FieldTexts) => object,
  ): void {
    const id = ids[kind]?.get(name);
    const fields = filterEntryFileFields(fileFields, kind, index).filter(({ field }) =>
      credentialFields[kind].includes(field),
    );
    if (id !== undefined) followed.set(id, followFields(fields, check));
  }
  for (const [index, cluster] of settings.clusters.entries())
    followEntryCredentials("clusters", index, cluster.name, (texts) =>
      validateRenewedCluster({ ...cluster, ...texts }),
    );
  for (const [index, { name, config }] of settings.destinations.entries())
    if (config !== undefined)
      followEntryCredentials("destinations", index, name, (texts) =>
        validateRenewedDestination(config, texts),
      );
  for (const [index, { name, config }] of settings.channels.entries())
    followEntryCredentials("channels", index, name, (texts) =>
      parseOrThrow(channelConfig, { ...config, ...texts }),
    );
  for (const [index, id] of teamChannelIds) {
    // It has kept its saved address, and a file that returns may have the secret of another one.
    if (teams[index]?.channel === undefined) continue;
    const fields = filterEntryFileFields(fileFields, "teams", index).filter(({ field }) =>
      credentialFields.channels.includes(field),
    );
    followed.set(
      id,
      followFields(fields, (texts) => parseOrThrow(channelConfig, { ...teams[index]?.channel, ...texts })),
    );
  }
  return followed;
}

/** @param check returns the whole entry with these texts, as it would be saved. */
function followFields(fields: readonly FileField[], check: (texts: FieldTexts) => object): FileCredentials {
  function readNext(before: FieldTexts): FieldTexts {
    const texts: Record<string, string> = {};
    for (const { setting, field, file } of fields) {
      // A file that had a secret and is empty now is being written.
      const text = readSecretFile(setting, file, {
        isToken: field === "token",
        mayBeEmpty: !(field in before),
      });
      if (text !== "") texts[field] = text;
    }
    return Object.fromEntries(Object.entries(check(texts)).filter(([field]) => field in texts));
  }
  function readFirst(): FieldTexts {
    try {
      return readNext({});
    } catch {
      // The credentials that were saved at the start stay in use.
      return {};
    }
  }
  return createFileReloader({
    files: () => fields.map(({ file }) => file),
    first: readFirst,
    next: readNext,
  });
}

function validateRenewedCluster(entry: object): object {
  const cluster = parseOrThrow(clusterInput, entry);
  assertCompletePem(
    {
      ca: cluster.caPem ?? "",
      clientCert: cluster.clientCertPem ?? "",
      clientKey: cluster.clientKeyPem ?? "",
    },
    { ca: "caPemFile", clientCert: "clientCertPemFile", clientKey: "clientKeyPemFile" },
  );
  return cluster;
}

/** A connection string of Azure also names the account, and the copies that Snapkeep knows aren't in another one. */
function validateRenewedDestination(saved: DriverConfig, texts: FieldTexts): object {
  const renewed = parseOrThrow(driverConfig, { ...saved, ...texts });
  if (formatDestinationLocation(renewed) !== formatDestinationLocation(saved))
    throw createInvalidInputError("The renewed key is for another location");
  return renewed;
}

function parseOrThrow<Schema extends z.ZodType>(schema: Schema, entry: object): z.output<Schema> {
  const read = tryParseInput(schema, entry);
  if (read.fault !== null) throw createInvalidInputError(describeInputFault(read.fault));
  return read.data;
}

const createInvalidInputError = (why: string) => new AppError("invalid_input", ensureFullStop(why));
