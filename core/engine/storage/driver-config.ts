import path from "node:path";
import { z } from "zod";
import { caFileSetting } from "#core/kernel/network/ca-file.ts";
import { toEditShape } from "#core/kernel/operations/edit-input.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { parseAzureAccess } from "./azure/access.ts";
import { addressingStyles, defaultPrefix } from "./names.ts";
import { formatS3ServiceHost } from "./s3/address.ts";

const defineRequiredText = (name: string) =>
  z
    .string(`${name} is required`)
    .trim()
    .min(1, `${name} is required`)
    .max(500, `${name} can have at most 500 characters`);
/** Accepts `s3.example.com:9000` as an address. Removes a login and a query, which the SDK would ignore. */
const toUrlWithoutCredentials = (text: string): string =>
  text === ""
    ? ""
    : text
        .replace(/^(?!https?:\/\/)/i, "https://")
        .replace(/\/\/[^/@]*@/, "//")
        .replace(/[?#].*/s, "");

/**
 * Anything that can be one part of an address. The services have their own rules: Google allows underscores, and
 * Backblaze capitals. The SDK would send the requests for an ARN to another host. It is no pattern of the schema,
 * because Python and Go couldn't compile it from the OpenAPI document.
 */
const isBucketName = (name: string): boolean => /^(?!arn:|\.\.?$)[^\s\p{C}/\\?#%]+$/u.test(name);

/** A destination of copies, with the settings of its kind. */
export const driverConfig = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("folder"),
    /** A mount or a second disk. */
    path: defineRequiredText("A folder").refine(
      (folder) => path.isAbsolute(folder),
      "Enter an absolute path, e.g. /mnt/backup",
    ),
  }),
  z.object({
    kind: z.literal("s3"),
    bucket: defineRequiredText("A bucket").refine(
      isBucketName,
      "Enter only the bucket name, e.g. acme-consul",
    ),
    region: defineRequiredText("A region").default("us-east-1"),
    /** If empty, AWS. */
    endpoint: z
      .string()
      .trim()
      .max(500)
      .transform(toUrlWithoutCredentials)
      .refine(
        (address) => address === "" || URL.canParse(address),
        "Enter a URL, e.g. https://s3.example.com",
      )
      .default(""),
    prefix: z.string().trim().max(500).default(defaultPrefix),
    /** If empty, the credentials come from the environment: variables, files, or the host's role. */
    accessKeyId: z.string().trim().max(500).default(""),
    secretAccessKey: z.string().trim().max(500).default(""),
    /** A part of temporary keys. */
    sessionToken: z.string().trim().max(10_000).default(""),
    addressingStyle: z.enum(addressingStyles).default("auto"),
    caFile: caFileSetting,
    /**
     * `rules`: copies are locked for as long as the retention rules will certainly keep them, and lockDays is ignored.
     */
    lockBy: z.enum(["days", "rules"]).default("days"),
    /** How many days nobody can delete a copy, not even Snapkeep. 0: no lock. The bucket needs Object Lock. */
    lockDays: z.coerce.number().int().min(0).max(3_650).default(0),
    /**
     * GOVERNANCE: users with a special permission can still delete copies. COMPLIANCE: nobody can, not even the
     * account's owner.
     */
    lockMode: z.enum(["GOVERNANCE", "COMPLIANCE"]).default("GOVERNANCE"),
    /** If empty, the bucket's default. */
    kmsKeyId: z.string().trim().max(500).default(""),
  }),
  z
    .object({
      kind: z.literal("azure"),
      /** The name of a storage account, or its address. */
      account: z.string().trim().max(2_000).default(""),
      container: z.string().trim().max(2_000).default(""),
      prefix: z.string().trim().max(500).default(defaultPrefix),
      /** `identity`: the Entra identity of the Snapkeep host instead of a key. A missing key never implies it. */
      signIn: z.enum(["key", "identity"]).optional(),
      /** An account key, a SAS or a connection string. */
      key: z.string().trim().max(2_000).default(""),
      caFile: caFileSetting,
    })
    .superRefine((config, context) => {
      const access = parseAzureAccess(config);
      if ("problem" in access)
        context.addIssue({ code: "custom", path: [access.field], message: access.problem });
    }),
]);
export type DriverConfig = z.output<typeof driverConfig>;

const toConfigEdit = <Shape extends { kind: z.ZodLiteral }>({ shape }: z.ZodObject<Shape>) =>
  z.object(toEditShape(shape)).extend({ kind: shape.kind as Shape["kind"] });
const [folderConfig, s3Config, azureConfig] = driverConfig.options;
/** The settings of an edit, which can omit all but their kind. */
export const driverConfigEdit = z.discriminatedUnion("kind", [
  toConfigEdit(folderConfig),
  toConfigEdit(s3Config),
  toConfigEdit(azureConfig),
]);

export const parseStoredDriverConfig = defineStoredJson("the location of a destination", driverConfig).read;

/** The location of a destination, without secrets. */
export function formatDestinationLocation(config: DriverConfig): string {
  switch (config.kind) {
    case "folder":
      return config.path;
    case "s3":
      return `s3://${config.bucket}/${config.prefix} at ${formatS3ServiceHost(config)}`;
    case "azure": {
      const access = parseAzureAccess(config);
      return "problem" in access ? access.problem : `${access.endpoint}/${access.container}/${config.prefix}`;
    }
    default:
      return config satisfies never;
  }
}
