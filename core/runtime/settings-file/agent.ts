import { noRules } from "#core/backup/retention/names.ts";
import { readCaFromFile, readCaFromFolder, readPem } from "#core/engine/consul/index.ts";
import { isRecord } from "#core/kernel/collections/is-record.ts";
import { AppError, isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import {
  agentDestinations,
  convertAgentDestination,
  findUnmappedSetting,
  isAgentDestinationUsed,
  isMappedAgentSetting,
  omitTemporaryCredentials,
  suggestDestinationName,
} from "./agent-destinations.ts";
import {
  isAgentValueUnset,
  type JsonObject,
  parseAgentCount,
  parseAgentFlag,
  parseAgentMinutes,
  parseAgentText,
} from "./agent-values.ts";
import { type JsonFile, readJsonSettingsFile } from "./read-json.ts";
import type { DeclaredSettings } from "./read-settings-file.ts";

/** The result for one key of the file. No key is ignored silently. */
type AgentLine = {
  key: string;
  verdict: "taken over" | "not needed" | "not supported" | "unknown";
  text: string;
};

/** `leftOut`: the keys of storage and credentials that the agent uses and Snapkeep doesn't get. */
type AgentFile = { settings: DeclaredSettings; lines: AgentLine[]; leftOut: string[] };
/** An existing cluster keeps these if the file doesn't set them. */
type KnownCluster = Pick<
  DeclaredSettings["clusters"][number],
  "addresses" | "tlsServerName" | "tlsVerify" | "objectiveMinutes"
>;

/** Treats `consul_snapshot` and `consul-snapshot` as equal, because it isn't documented which one some flags use. */
const normalizeKey = (key: string): string => key.replaceAll("-", "_").toLowerCase();

const groups = ["login", "log", "snapshot", "backup_destinations"];
const empty = "Empty, so the agent doesn't use it.";

/** Settings that Snapkeep handles differently or doesn't need. */
const notNeeded: Record<string, string> = {
  license_path: "Snapkeep doesn't need a license.",
  "log.level": "See SNAPKEEP_LOG_LEVEL.",
  "log.enable_syslog": "Snapkeep logs JSON lines to its output.",
  "log.syslog_facility": "Snapkeep logs JSON lines to its output.",
  "snapshot.service": "Replaced by alerts and metrics.",
  "snapshot.deregister_after": "Snapkeep doesn't register a service.",
  "snapshot.lock_key": "Only one Snapkeep process can use a data folder.",
  "snapshot.max_failures": "Failed runs are retried after 1, 5 and 15 minutes.",
  "snapshot.local_scratch_path": "Archives are written directly to the archive folder.",
};

/**
 * Converts the configuration of Consul Enterprise's snapshot agent to settings of Snapkeep.
 * @throws AppError `invalid_input` if the file isn't one, or if a value has the wrong type.
 */
export function readAgentFile(file: string, name: string, knownCluster?: KnownCluster): AgentFile {
  const createAgentFileError = (why: string) => new AppError("invalid_input", `${file} ${why}`);
  let json: JsonFile;
  try {
    json = readJsonSettingsFile(file);
  } catch (error) {
    throw createAgentFileError(`can't be read: ${toErrorMessage(error)}.`);
  }
  const { snapshot_agent: agent, ...others } = isRecord(json.value) ? json.value : {};
  if (!isRecord(agent)) throw createAgentFileError("has no snapshot_agent object.");
  try {
    const converter = new AgentFileConverter(name, knownCluster);
    for (const [key, value] of flattenSettings(agent)) converter.convertAndReportSetting(key, value);
    const lines: AgentLine[] = [
      ...converter.lines,
      ...Object.keys(others).map(
        (key) => ({ key, verdict: "unknown", text: "It is outside of snapshot_agent." }) as const,
      ),
      ...json.repeats.map(
        (text) =>
          ({
            key: text.split(" ")[0] ?? "",
            verdict: "not needed",
            text: `${text}. The last one counts.`,
          }) as const,
      ),
    ];
    const isEssentialButUnsupported = ({ key, verdict }: AgentLine) =>
      verdict === "not supported" && (agentDestinations.includes(key) || key === "login.auth_method");
    return {
      settings: converter.buildSettings(),
      lines,
      leftOut: lines.filter(isEssentialButUnsupported).map(({ key }) => key),
    };
  } catch (error) {
    throw isAppError(error) ? createAgentFileError(`can't be taken over: ${error.userMessage}`) : error;
  }
}

/** Flattens nested settings into pairs such as `snapshot.interval` and its value. Lists aren't split. */
function flattenSettings(agent: JsonObject, prefix = ""): [string, unknown][] {
  return Object.entries(agent).flatMap(([key, value]): [string, unknown][] => {
    const name = `${prefix}${normalizeKey(key)}`;
    const isGroup =
      isRecord(value) && !agentDestinations.includes(normalizeKey(key)) && name !== "login.meta";
    if (isGroup && !isAgentValueUnset(value)) return flattenSettings(value, `${name}.`);
    if (groups.includes(name) && !isAgentValueUnset(value))
      throw new AppError("invalid_input", `${name} must be an object.`);
    return [[name, value]];
  });
}

class AgentFileConverter {
  readonly lines: AgentLine[] = [];
  readonly #cluster: DeclaredSettings["clusters"][number];
  /** null: something else starts the agent for each snapshot. */
  #cron: string | null = "0 * * * *";
  #mode: "consistent" | "stale" = "consistent";
  #datacenter: string | null = null;
  #last = 30;
  readonly #destinations: DeclaredSettings["destinations"] = [];

  constructor(name: string, knownCluster: Partial<KnownCluster> = {}) {
    const {
      addresses = ["127.0.0.1:8500"],
      tlsServerName = "",
      tlsVerify = true,
      objectiveMinutes = 120,
    } = knownCluster;
    this.#cluster = { name, addresses, tlsServerName, tlsVerify, objectiveMinutes };
  }

  convertAndReportSetting(key: string, value: unknown): void {
    const shortKey = key.replace(/^backup_destinations\./, "");
    if (isAgentValueUnset(value)) this.#addLine(shortKey, "not needed", empty);
    else if (agentDestinations.includes(shortKey))
      for (const destination of Array.isArray(value) ? value : [value])
        this.#convertDestination(shortKey, destination);
    else {
      const taken = this.#convertSetting(key, value);
      if (taken !== null) this.#addLine(key, "taken over", taken);
      else if (Object.hasOwn(notNeeded, key)) this.#addLine(key, "not needed", notNeeded[key] ?? "");
      else if (key.startsWith("login.")) this.#addLine(key, "not supported", noLogin);
      else this.#addLine(key, "unknown", unknownText);
    }
  }

  #addLine(key: string, verdict: AgentLine["verdict"], text: string): void {
    this.lines.push({ key, verdict, text });
  }

  #convertDestination(kind: string, rawSettings: unknown): void {
    if (!isRecord(rawSettings))
      throw new AppError("invalid_input", `${kind} must be an object or a list of them.`);
    const agentSettings = Object.fromEntries(
      Object.entries(rawSettings)
        .filter(([, value]) => !isAgentValueUnset(value))
        .map(([key, value]) => [
          normalizeKey(key),
          isMappedAgentSetting(kind, normalizeKey(key))
            ? parseAgentText(`${kind}.${normalizeKey(key)}`, value)
            : String(value),
        ]),
    );
    if (!isAgentDestinationUsed(kind, agentSettings)) {
      this.#addLine(kind, "not needed", empty);
      return;
    }
    const permanentSettings = omitTemporaryCredentials(agentSettings);
    const config = convertAgentDestination(kind, permanentSettings);
    if (typeof config === "string") {
      this.#addLine(kind, "not supported", config);
      return;
    }
    const name = suggestDestinationName(config);
    this.#destinations.push({
      name: name.slice(-60),
      cluster: this.#cluster.name,
      datacenter: null,
      checkDays: 30,
      outliveDays: 30,
      giveUpDays: null,
      // Adds the agent's existing archives to the history.
      adopts: true,
      enabled: true,
      config,
    });
    for (const key of Object.keys(agentSettings)) {
      const other = findUnmappedSetting(key);
      if (isMappedAgentSetting(kind, key) && key in permanentSettings)
        this.#addLine(`${kind}.${key}`, "taken over", `Used for destination ${name}.`);
      else if (other === undefined) this.#addLine(`${kind}.${key}`, "unknown", unknownText);
      else this.#addLine(`${kind}.${key}`, other.isNeeded ? "not supported" : "not needed", other.text);
    }
  }

  /** @returns a description of the converted setting; null if Snapkeep has no equivalent */
  #convertSetting(key: string, value: unknown): string | null {
    const parseValueAsText = () => parseAgentText(key, value);
    switch (key) {
      case "http_addr":
        this.#cluster.addresses = [parseValueAsText()];
        return `Address of cluster ${this.#cluster.name}.`;
      case "token":
        this.#cluster.token = parseValueAsText();
        return "ACL token of the cluster, encrypted.";
      case "datacenter":
        this.#datacenter = parseValueAsText();
        return "Datacenter for the schedule and retention.";
      case "ca_file":
        this.#cluster.caPem = readCaFromFile(key, parseValueAsText());
        return "The cluster's CA certificate.";
      case "ca_path":
        // Like Consul, prefers a file over a folder.
        this.#cluster.caPem ??= readCaFromFolder(key, parseValueAsText());
        return "The cluster's CA certificates.";
      case "cert_file":
        this.#cluster.clientCertPem = readPem(key, parseValueAsText());
        return "The cluster's client certificate.";
      case "key_file":
        this.#cluster.clientKeyPem = readPem(key, parseValueAsText());
        return "Client key, encrypted.";
      case "tls_server_name":
        this.#cluster.tlsServerName = parseValueAsText();
        return "TLS server name.";
      case "snapshot.interval":
        return this.#convertInterval(parseAgentMinutes(key, value));
      case "snapshot.retain":
        this.#last = parseAgentCount(key, value);
        return this.#last > 0 ? `Retention keeps the last ${this.#last}.` : "Nothing is deleted.";
      case "snapshot.stale":
        this.#mode = parseAgentFlag(key, value) ? "stale" : "consistent";
        return this.#mode === "stale" ? "Stale mode." : "Consistent mode.";
      default:
        return null;
    }
  }

  #convertInterval(minutes: number): string {
    if (minutes === 0) {
      this.#cron = null;
      return "No schedule: the agent takes one snapshot each time it is started. Add a schedule to replace the job that starts the agent.";
    }
    const cron = convertIntervalToCron(minutes);
    this.#cron = cron.text;
    this.#cluster.objectiveMinutes = Math.max(5, Math.ceil(2 * cron.minutes));
    const isSame = cron.minutes === minutes;
    return `Schedule ${cron.text}${isSame ? "" : ` (every ${cron.minutes} min, because the interval must divide a day evenly)`}.`;
  }

  buildSettings(): DeclaredSettings {
    const cluster = this.#cluster.name;
    const scope = { cluster, datacenter: this.#datacenter };
    return {
      clusters: [this.#cluster],
      schedules:
        this.#cron === null
          ? []
          : [
              {
                ...scope,
                cron: this.#cron,
                timeZone: "UTC",
                spreadSeconds: 0,
                mode: this.#mode,
                maxStaleMs: 5_000,
                staleWithoutLeader: true,
                enabled: true,
              },
            ],
      retention:
        this.#last > 0
          ? [
              {
                ...scope,
                ...noRules,
                last: this.#last,
                enabled: true,
              },
            ]
          : [],
      destinations: this.#destinations,
      drills: [],
      channels: [],
    };
  }
}

const noLogin = "Snapkeep doesn't support Consul auth methods. Set an ACL token for the cluster.";
const unknownText = "Unknown setting. Check the spelling.";

/** The longest common schedule that isn't less frequent than the interval. */
function convertIntervalToCron(minutes: number): { text: string; minutes: number } {
  const findLongestStep = (steps: readonly number[]) => steps.findLast((step) => step <= minutes);
  const hours = findLongestStep([1, 2, 3, 4, 6, 8, 12, 24].map((step) => step * 60));
  if (hours !== undefined) {
    const text = hours === 60 ? "0 * * * *" : hours === 1_440 ? "0 0 * * *" : `0 */${hours / 60} * * *`;
    return { text, minutes: hours };
  }
  const step = findLongestStep([1, 2, 3, 4, 5, 6, 10, 12, 15, 20, 30]) ?? 1;
  return { text: step === 1 ? "* * * * *" : `*/${step} * * * *`, minutes: step };
}
