import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { closest, distance } from "fastest-levenshtein";
import { z } from "zod";
import { AppError } from "./errors.ts";
import { readSecretFile } from "./files/secret-file.ts";
import { readEnvAndHideProxyVariables } from "./network/proxy-variables.ts";
import { ignoredInRehearsal, rehearsalFileName } from "./settings/rehearsal.ts";
import { hasShellSyntaxInPath, normalizeSettingValue } from "./settings/setting-text.ts";

const text = z.string().trim().optional();
/** Consul reads booleans like Go's ParseBool. */
const goBool = text.transform((value, ctx) => {
  if (value === undefined) return undefined;
  if (["1", "t", "T", "TRUE", "true", "True"].includes(value)) return true;
  if (["0", "f", "F", "FALSE", "false", "False"].includes(value)) return false;
  ctx.addIssue({ code: "custom", message: "must be true or false" });
  return z.NEVER;
});
/** Only scheme, host and port, as in a browser's Origin header. */
const origin = text.transform((value, ctx) => {
  if (value === undefined) return undefined;
  const url = URL.parse(value);
  const isWeb = url?.protocol === "https:" || url?.protocol === "http:";
  if (url === null || !isWeb || `${url.username}${url.password}${url.search}${url.hash}` !== "") {
    ctx.addIssue({ code: "custom", message: "must be a URL like https://snapkeep.example.com" });
    return z.NEVER;
  }
  // The pages load their scripts from the root of the host. The build fixes that.
  if (url.pathname !== "/") {
    ctx.addIssue({
      code: "custom",
      message: "can't contain a path; use a separate hostname or port for Snapkeep",
    });
    return z.NEVER;
  }
  return url.origin;
});
function isWebhook(value: string): boolean {
  const url = URL.parse(value);
  return url !== null && /^https?:$/.test(url.protocol) && `${url.username}${url.password}` === "";
}
/** Addresses and networks, separated by commas. */
const networks = text
  .transform((value) => value?.split(/[\s,]+/).filter((part) => part !== ""))
  .pipe(
    z
      .array(
        z.union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()], { error: "must be like 10.0.3.5,10.0.4.0/24" }),
      )
      .optional(),
  );
/** A whole number. The error names the allowed range. */
function createIntegerSchema(min: number, max = Number.MAX_SAFE_INTEGER) {
  const range = max === Number.MAX_SAFE_INTEGER ? `${min} or more` : `${min} to ${max}`;
  const error = `must be a whole number (${range})`;
  return z.coerce.number({ error }).int({ error }).min(min, { error }).max(max, { error });
}
const createEnumSchema = <const Names extends readonly string[]>(names: Names) =>
  z.enum(names, { error: `must be ${names.join(" or ")}` });
const positiveMs = createIntegerSchema(1);

/** For the key that encrypts all other secrets. */
export const secretCharsMin = 32;

type Variables = Record<string, string | undefined>;

/**
 * Kubernetes sets variables with the addresses of nearby services. For a service called snapkeep, they look
 * like settings: SNAPKEEP_PORT=tcp://10.43.57.32:80.
 */
function isKubernetesServiceVariable([name, value]: [string, string | undefined]): boolean {
  const isAddress = /_PORT$/.test(name) && /^(?:tcp|udp|sctp):\/\//i.test(value?.trim() ?? "");
  return isAddress || /_SERVICE_(?:HOST|PORT(?:_\w+)?)$|_PORT_\d+_(?:TCP|UDP|SCTP)(?:_\w+)?$/.test(name);
}

/** The variables of {@link isKubernetesServiceVariable} that look like settings. They are ignored. */
export function listKubernetesServiceVariables(source: Variables = process.env): string[] {
  return Object.entries(source)
    .filter(([name]) => name.startsWith("SNAPKEEP_"))
    .filter(isKubernetesServiceVariable)
    .map(([name]) => name);
}

/** Compose files set a missing variable to an empty text, which would be 0 as a number. */
function normalizeVariables(source: Variables): Record<string, string> {
  return Object.fromEntries(
    Object.entries(source)
      .filter((entry) => !isKubernetesServiceVariable(entry))
      .map(([name, value = ""]) => [name, normalizeSettingValue(name, value, source.HOME)] as const)
      .filter(([, value]) => value.trim() !== ""),
  );
}

const listOddPaths = (source: Variables) =>
  Object.entries(normalizeVariables(source)).filter(
    ([name, value]) => name in schema.shape && hasShellSyntaxInPath(name, value),
  );

/** Paths that are probably not what was meant, but exist and are therefore used as they are written. */
export const listExistingOddPaths = (source: Variables = process.env): string[] =>
  listOddPaths(source)
    .filter(([, value]) => existsSync(value.trim()))
    .map(([name]) => name);

/**
 * Secrets that can come from a file: NAME_FILE is its path, and NAME wins. Consul's token isn't in this list,
 * because its file wins, as in Consul's command line.
 */
const fileSecrets = [
  "SNAPKEEP_DATABASE_URL",
  "SNAPKEEP_SECRET",
  "SNAPKEEP_NEW_SECRET",
  "SNAPKEEP_OIDC_CLIENT_SECRET",
  "SNAPKEEP_AUDIT_ANCHOR_URL",
  "SNAPKEEP_AUDIT_URL",
  "SNAPKEEP_AUDIT_AUTHORIZATION",
  "CONSUL_HTTP_AUTH",
] as const;
const instanceKeys: readonly string[] = ["SNAPKEEP_SECRET", "SNAPKEEP_NEW_SECRET"];
const instanceKey = text.refine((value) => value === undefined || value.length >= secretCharsMin, {
  message: `must have at least ${secretCharsMin} characters`,
});

/** @throws AppError with the variable and the file. */
function readFileSecrets(source: Variables): Variables {
  const secretEntries = fileSecrets
    .map((name) => {
      const file = source[`${name}_FILE`]?.trim();
      if (file === undefined) return null;
      if (source[name] !== undefined) return [`${name}_FILE`, undefined];
      const secret = readSecretFile(`${name}_FILE`, file);
      // The instance key can be any bytes. Without one of them, it wouldn't open what it has encrypted.
      return [name, instanceKeys.includes(name) ? readFileSync(file, "utf8") : secret];
    })
    .filter((entry) => entry !== null);
  return { ...source, ...Object.fromEntries(secretEntries) };
}

const schema = z.object({
  NODE_ENV: text,
  /** Serves from source with Next's own watcher. Only for development. */
  SNAPKEEP_DEV: goBool,
  SNAPKEEP_HOST: text.transform((value) => value ?? "127.0.0.1"),
  // Not 8600, which is the DNS port of a Consul agent on the same host.
  SNAPKEEP_PORT: createIntegerSchema(0, 65_535).default(8680),
  /** A separate port for Prometheus metrics, without a token. */
  SNAPKEEP_METRICS_PORT: createIntegerSchema(1, 65_535).optional(),
  /** The folder of the database, the key file and, by default, the archives. */
  SNAPKEEP_DATA: text.transform((value) => value ?? ".snapkeep"),
  /** A PostgreSQL database instead of the file in the data folder. */
  SNAPKEEP_DATABASE_URL: text.refine((value) => value === undefined || /^postgres(?:ql)?:\/\//i.test(value), {
    message: "must be a URL like postgresql://user:password@db.example.com/snapkeep",
  }),
  SNAPKEEP_DATABASE_URL_FILE: text,
  /** true: create the tables in an empty PostgreSQL database, although the data folder has used one before. */
  SNAPKEEP_NEW_DATABASE: goBool,
  SNAPKEEP_ARCHIVES: text,
  /** true: accept an archive folder without the archives, because they are lost or each host has its own folder. */
  SNAPKEEP_NEW_ARCHIVES: goBool,
  /**
   * How much of the archives to verify again per day, starting with the archive that was checked the longest
   * ago. 0: never.
   */
  SNAPKEEP_CHECK_GB_PER_DAY: z.coerce
    .number({ error: "must be a number" })
    .min(0, { error: "must be 0 or more" })
    .default(50),
  /** Each snapshot in progress needs about 70 MB of memory, and parallel snapshots slow Consul down. */
  SNAPKEEP_TAKES_AT_ONCE: createIntegerSchema(1, 100).default(2),
  /** Clusters, schedules, retention and channels as JSON. The pages can't change what this file sets. */
  SNAPKEEP_SETTINGS: text,
  SNAPKEEP_SECRET: instanceKey,
  SNAPKEEP_SECRET_FILE: text,
  /** Only for `snapkeep key rotate`: the next instance key. */
  SNAPKEEP_NEW_SECRET: instanceKey,
  SNAPKEEP_NEW_SECRET_FILE: text,
  /** Starts the server with a new key if the database's key is lost. */
  SNAPKEEP_KEY_LOST: goBool,
  SNAPKEEP_BASE_URL: origin,
  /** Where other instances on the same database reach this one. Default: its own address. */
  SNAPKEEP_INSTANCE_URL: origin,
  /** Whether other instances encrypt what they pass on to this one. Default: true. */
  SNAPKEEP_INSTANCE_ENCRYPTION: goBool,
  /** Whether browsers must use HTTPS for the base URL's host, on every port. */
  SNAPKEEP_HSTS: goBool.transform((value) => value ?? true),
  /** Where to write the first administrator's token: to the output, or to a file in the data folder. */
  SNAPKEEP_SETUP_TOKEN: createEnumSchema(["print", "file"]).optional(),
  /** Set by systemd if the output goes to its journal. */
  JOURNAL_STREAM: text,
  SNAPKEEP_LOG_LEVEL: createEnumSchema([
    "fatal",
    "error",
    "warn",
    "info",
    "debug",
    "trace",
    "silent",
  ]).default("info"),
  /** Timeout until Consul's first byte. Consul writes the whole archive to its own disk before that. */
  SNAPKEEP_FIRST_BYTE_TIMEOUT_MS: positiveMs.default(30 * 60_000),
  /** Timeout for a transfer that receives no data. */
  SNAPKEEP_IDLE_TIMEOUT_MS: positiveMs.default(5 * 60_000),
  /**
   * Whether a restore into the cluster of CONSUL_HTTP_ADDR needs approval. Other clusters have this setting
   * on their page.
   */
  SNAPKEEP_RESTORE_APPROVAL: createEnumSchema(["none", "second-person"]).default("none"),
  /** How long a page waits for its data before it is sent without it. */
  SNAPKEEP_PAGE_WAIT_MS: positiveMs.default(200),
  /** How long a datacenter is monitored after a restore. */
  SNAPKEEP_RESTORE_WATCH_MS: positiveMs.default(10 * 60_000),
  /**
   * How long Consul may still apply an archive after its response was lost. A datacenter only counts as
   * untouched if its data is the same before and after this time.
   */
  SNAPKEEP_RESTORE_SETTLE_MS: positiveMs.default(30_000),
  /** Timeout of a drill, from the start of its temporary Consul to the end of the comparison. */
  SNAPKEEP_DRILL_TIMEOUT_MS: positiveMs.default(10 * 60_000),
  /** break-glass: all other users must sign in with the identity provider. */
  SNAPKEEP_LOCAL_SIGN_IN: createEnumSchema(["all", "break-glass"]).default("all"),
  SNAPKEEP_OIDC_ISSUER: text,
  SNAPKEEP_OIDC_CLIENT_ID: text,
  SNAPKEEP_OIDC_CLIENT_SECRET: text,
  SNAPKEEP_OIDC_CLIENT_SECRET_FILE: text,
  SNAPKEEP_OIDC_NAME: text,
  SNAPKEEP_OIDC_SCOPES: text,
  SNAPKEEP_OIDC_GROUPS_CLAIM: text,
  SNAPKEEP_OIDC_ROLES: text,
  SNAPKEEP_OIDC_DEFAULT_ROLE: text,
  SNAPKEEP_OIDC_ALLOWED_DOMAINS: text,
  SNAPKEEP_OIDC_TWO_FACTOR_ACR: text,
  /**
   * The administrator confirms that the provider's email addresses are verified, although the provider
   * doesn't say so.
   */
  SNAPKEEP_OIDC_TRUST_EMAIL: goBool.transform((value) => value ?? false),
  /** The number of your proxies in front of Snapkeep. Each appends to X-Forwarded-For. */
  SNAPKEEP_TRUSTED_PROXIES: createIntegerSchema(0, 10).default(0),
  /** Where these proxies connect from. If set, X-Forwarded-For of all other clients is ignored. */
  SNAPKEEP_PROXY_ADDRESSES: networks,
  /** Requests per minute and address, without the pages' static files. */
  SNAPKEEP_REQUESTS_PER_MINUTE: createIntegerSchema(10).default(1_200),
  /** Whether clusters and webhooks can be on private and loopback addresses, where Consul usually is. */
  SNAPKEEP_PRIVATE_TARGETS: goBool.transform((value) => value ?? true),
  /** Whether HTTPS_PROXY, HTTP_PROXY and NO_PROXY apply to other servers than Consul. */
  SNAPKEEP_USE_PROXY: goBool.transform((value) => value ?? false),
  /** true: every audit entry also goes to standard output, as a line of JSON. */
  SNAPKEEP_AUDIT_STDOUT: goBool,
  /** A webhook that gets every audit entry, and the Authorization header for it. */
  SNAPKEEP_AUDIT_URL: text.refine((value) => value === undefined || isWebhook(value), {
    message:
      "must be a URL like https://siem.example.com/snapkeep, with a password in SNAPKEEP_AUDIT_AUTHORIZATION",
  }),
  SNAPKEEP_AUDIT_URL_FILE: text,
  SNAPKEEP_AUDIT_AUTHORIZATION: text.refine((value) => value === undefined || /^[ -~]+$/.test(value), {
    message: "must be one line like Bearer TOKEN",
  }),
  SNAPKEEP_AUDIT_AUTHORIZATION_FILE: text,
  /** The only trusted CAs for the webhook. */
  SNAPKEEP_AUDIT_CA_FILE: text,
  SNAPKEEP_AUDIT_ANCHOR_FILE: text,
  SNAPKEEP_AUDIT_ANCHOR_URL: text,
  SNAPKEEP_AUDIT_ANCHOR_URL_FILE: text,
  SNAPKEEP_AUDIT_ANCHOR_MINUTES: createIntegerSchema(1, 7 * 24 * 60).default(60),
  /** Moves older entries into archive files, in whole segments. If unset, all entries stay. */
  SNAPKEEP_AUDIT_KEEP_DAYS: createIntegerSchema(1).optional(),
  /** For `snapkeep take` and `snapkeep list`: the address of a server, and an API token for it. */
  SNAPKEEP_ADDR: text,
  SNAPKEEP_TOKEN: text,
  /** The Consul program for drills. If unset, `consul` on the PATH. */
  CONSUL_BIN: text,
  /** The license of that program, if it is Consul Enterprise. */
  CONSUL_LICENSE: text,
  CONSUL_LICENSE_PATH: text,
  PATH: text,
  /**
   * Set by the demo: it has its own cookie name. With its own Consul, the value has a line for each command of "Try it":
   * delete a folder, save a snapshot, pause two servers, resume them. Otherwise it is `true`.
   */
  SNAPKEEP_DEMO: text,
  CONSUL_HTTP_ADDR: text,
  CONSUL_HTTP_TOKEN: text,
  CONSUL_HTTP_TOKEN_FILE: text,
  CONSUL_HTTP_AUTH: text,
  CONSUL_HTTP_AUTH_FILE: text,
  CONSUL_HTTP_SSL: goBool,
  CONSUL_CACERT: text,
  CONSUL_CAPATH: text,
  CONSUL_CLIENT_CERT: text,
  CONSUL_CLIENT_KEY: text,
  CONSUL_TLS_SERVER_NAME: text,
  CONSUL_HTTP_SSL_VERIFY: goBool,
  /** For connections to Consul. The upper-case names win, as in Go. */
  HTTP_PROXY: text,
  http_proxy: text,
  HTTPS_PROXY: text,
  https_proxy: text,
  NO_PROXY: text,
  no_proxy: text,
});

export type Env = z.output<typeof schema> & { isRehearsal: boolean };

/** The instance key only changes by a rotation. */
type RenewableSecret = Exclude<(typeof fileSecrets)[number], "SNAPKEEP_SECRET" | "SNAPKEEP_NEW_SECRET">;

/**
 * @returns a function that gives the current secret. It reads the secret's file each time, and keeps the last value
 * while the file is missing, empty or invalid.
 */
export function createSecretFileReader(env: Env, name: RenewableSecret): () => string | undefined {
  const file = env[`${name}_FILE`];
  let secret = env[name];
  return () => {
    try {
      if (file !== undefined) secret = schema.shape[name].parse(readSecretFile(name, file));
    } catch {
      // The file is probably being written. If not, the other side soon rejects the old secret.
    }
    return secret;
  };
}

/** Variables with our prefix that aren't settings. Without a warning, a typing mistake would go unnoticed. */
export function listUnknownVariables(source: Variables = process.env): string[] {
  const links = new Set(listKubernetesServiceVariables(source));
  return Object.keys(source).filter(
    (name) => /^SNAPKEEP_/i.test(name) && !Object.hasOwn(schema.shape, name) && !links.has(name),
  );
}

const sortLetters = (name: string): string => [...name].sort().join("");

/** Two edits turn one short word into another, such as HOST into HOME, unless they only swap letters. */
function isMisspelling(name: string, setting: string): boolean {
  const isShort = setting.length <= "SNAPKEEP_HOST".length + 1;
  return distance(name, setting) <= (isShort && sortLetters(name) !== sortLetters(setting) ? 1 : 2);
}

/** People also add or omit the word for the kind of value, as in SNAPKEEP_DATA_DIR and SNAPKEEP_DATABASE. */
const toStem = (name: string): string => name.replace(/(?:_(?:DIR|FILE|FOLDER|KEY|PATH|URL))+$/, "");

function findResemblingSetting(name: string, settings: readonly string[]): string | undefined {
  const closestSetting = closest(name, settings);
  return isMisspelling(name, closestSetting)
    ? closestSetting
    : settings.find((setting) => toStem(setting) === toStem(name));
}

/**
 * Without its setting, Snapkeep would use a default, such as another data folder or no approvals. Other unknown
 * variables, such as SNAPKEEP_VERSION of a deployment, are harmless.
 * @throws AppError `invalid_input` with each misspelt variable and the setting that it resembles.
 */
function assertNoMisspeltVariables(source: Variables): void {
  const settings = Object.keys(schema.shape);
  const lines = listUnknownVariables(source)
    .map((name) => ({ name, setting: findResemblingSetting(name.toUpperCase(), settings) }))
    .filter(({ setting }) => setting !== undefined)
    .map(({ name, setting }) =>
      name === "SNAPKEEP_TOKEN_FILE"
        ? `${name}: isn't a setting, so remove it and use --token-file`
        : `${name}: looks like a misspelling of ${setting}, so correct or remove it`,
    );
  if (lines.length > 0) throw createInvalidEnvError(lines);
}

const createInvalidEnvError = (lines: string[]): AppError =>
  new AppError("invalid_input", `Invalid environment variables: ${lines.join("; ")}.`);

const hasRehearsalMarkerFile = (source: Variables): boolean =>
  existsSync(
    path.join(schema.shape.SNAPKEEP_DATA.parse(normalizeVariables(source).SNAPKEEP_DATA), rehearsalFileName),
  );

/**
 * The only function that reads the process environment. Consul's own variables mean the same as for Consul's
 * command line.
 * @param isRehearsal by default, whether the data folder is that of a rehearsal
 * @throws AppError `invalid_input` with one sentence per invalid variable.
 */
export function readEnv(
  variables: Variables = readEnvAndHideProxyVariables(),
  isRehearsal = hasRehearsalMarkerFile(variables),
): Env {
  const source = isRehearsal
    ? Object.fromEntries(Object.entries(variables).filter(([name]) => !ignoredInRehearsal.test(name)))
    : variables;
  assertNoMisspeltVariables(variables);
  // Snapkeep would create these folders. Other paths fail where they are read.
  const oddPaths = listOddPaths(source).filter(
    ([name, value]) => /_(?:DATA|ARCHIVES)$/.test(name) && !existsSync(value.trim()),
  );
  if (oddPaths.length > 0)
    throw createInvalidEnvError(
      oddPaths.map(([name]) => `${name}: must be a full path, without ~, variables, quotes or a comment`),
    );
  const result = schema.safeParse(readFileSecrets(normalizeVariables(source)));
  if (result.success) return { ...result.data, isRehearsal };
  throw createInvalidEnvError(
    result.error.issues.map((issue) => `${issue.path.join(".")}: ${issue.message}`),
  );
}
