import { type AppError, createFieldError } from "#core/kernel/errors.ts";
import { describeInputFault, tryParseInput } from "#core/kernel/operations/parse-input.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { type AzureAccess, parseAzureAccess } from "./azure/access.ts";
import { type DriverConfig, driverConfig } from "./driver-config.ts";

/** The entered settings of a destination, by field name. */
export type DestinationFormFields = Record<string, string>;
type AzureConfig = DriverConfig & { kind: "azure" };

/** The field without which a destination can't be used. A session token belongs to its secret key. */
const secretFields = { folder: null, s3: "secretAccessKey", azure: "key" } as const;
const hiddenFields = ["secretAccessKey", "sessionToken", "key"];

/** Whether the entered settings contain a value that is never shown again. */
export const hasDestinationSecret = (fields: DestinationFormFields): boolean =>
  hiddenFields.some((name) => Boolean(fields[name]));

/** The settings of a destination for a form, without its secrets. */
export function toConfigFormFields(config: DriverConfig): DestinationFormFields {
  const { kind, ...typed } = config.kind === "azure" ? normalizeAzureFields(config) : config;
  const visibleEntries = Object.entries(typed).filter(([name]) => !hiddenFields.includes(name));
  return Object.fromEntries(visibleEntries.map(([name, value]) => [name, String(value)]));
}

/** The settings that `toConfigFormFields` leaves out. */
export function extractConfigSecrets(config: DriverConfig): Record<string, unknown> {
  const fields = Object.entries(config.kind === "azure" ? normalizeAzureFields(config) : config);
  return Object.fromEntries(fields.filter(([name]) => hiddenFields.includes(name)));
}

/**
 * Applies changed fields to a destination. The secret is kept only if it is still used at the same address. Otherwise,
 * a user who can edit a destination could send the secret to an address of their own.
 *
 * @throws AppError `invalid_input` with the field.
 */
export function applyConfigChanges(saved: DriverConfig, changes: Record<string, unknown>): DriverConfig {
  const secret = secretFields[saved.kind];
  // A destination that now uses the host's credentials keeps no secret.
  const dropped = {
    ...(changes.signIn === "identity" ? { key: "" } : {}),
    ...(changes.accessKeyId === "" ? { secretAccessKey: "" } : {}),
    ...(changes.accessKeyId === undefined && !changes.secretAccessKey ? {} : { sessionToken: "" }),
  };
  const base = saved.kind === "azure" ? normalizeAzureFields(saved) : saved;
  const parsed = tryParseInput(driverConfig, { ...base, ...dropped, ...changes, kind: saved.kind });
  if (parsed.fault !== null)
    throw createInvalidFieldError(parsed.fault.path[0] ?? "place", describeInputFault(parsed.fault));
  const isKept = secret !== null && !changes[secret] && getConfigSecret(parsed.data) !== "";
  if (isKept && identifySecretRecipient(parsed.data) !== identifySecretRecipient(saved))
    throw createInvalidFieldError(
      secret,
      "Enter the secret again. The saved secret is only used for the previous location",
    );
  return parsed.data;
}

/**
 * Applies completely new settings. Programs and the settings file don't know an addressing style that was chosen for
 * copies of an earlier version, so it stays for the same address.
 */
export function keepSavedAddressingStyle(saved: DriverConfig | null, typed: DriverConfig): DriverConfig {
  if (saved?.kind !== "s3" || typed.kind !== "s3" || typed.addressingStyle !== "auto") return typed;
  const isSame = saved.bucket === typed.bucket && saved.endpoint === typed.endpoint;
  return isSame ? { ...typed, addressingStyle: saved.addressingStyle } : typed;
}

const createInvalidFieldError = (field: string, why: string): AppError =>
  createFieldError(field, ensureFullStop(why));

const getConfigSecret = (config: DriverConfig): string => {
  if (config.kind === "folder") return "";
  return config.kind === "s3" ? config.secretAccessKey : config.key;
};

/** The address that uses a secret, and the name that it is used with. */
function identifySecretRecipient(config: DriverConfig): string {
  if (config.kind === "folder") return "";
  if (config.kind === "s3") return `${config.accessKeyId} ${config.endpoint}`;
  const access = parseAzureAccess(config);
  return "problem" in access ? "" : access.endpoint;
}

/** The parts of an account can be entered in any field. This puts each into its own. */
function normalizeAzureFields(config: AzureConfig): AzureConfig {
  const access = parseAzureAccess(config);
  if ("problem" in access) return { ...config, account: "", container: "" };
  const { container, accountKey, sas } = access;
  const tidy = { ...config, account: toAccountField(access), container, key: accountKey || sas };
  // With a custom address, only a connection string contains the account.
  return "problem" in parseAzureAccess(tidy) ? { ...tidy, account: "", key: config.key } : tidy;
}

const toAccountField = ({ account, endpoint }: AzureAccess): string =>
  endpoint === `https://${account}.blob.core.windows.net` ? account : endpoint;
