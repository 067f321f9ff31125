import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { Rotation } from "#core/runtime/index.ts";

const formatUtcTime = (at: string): string => `${at.slice(0, 19).replace("T", " ")} UTC`;
const includeLineIf = (isTrue: boolean, line: string): string[] => (isTrue ? [line] : []);
const formatSection = (title: string, lines: string[]): string[] =>
  lines.length === 0 ? [] : ["", title, ...lines.map((line) => `  - ${line}`)];

/** Extracts the database's own message, which Prisma surrounds with lines about the statement. */
export const extractDatabaseMessage = (message: string): string =>
  /Message: `(.*)`/.exec(message)?.[1] ?? message.trim().split("\n").at(-1) ?? "";

/** What `snapkeep key rotate` has done, and what is left to do. */
export const describeKeyRotation = (rotation: Rotation): string[] => [
  ...describeRotationResult(rotation),
  ...formatSection(
    "Backups from before a rotation need the key that was in use then:",
    describeAffectedBackups(rotation),
  ),
  ...formatSection(
    "Store the old keys off-host for as long as you keep these backups:",
    describeOldKeys(rotation),
  ),
  ...formatSection(
    "The old key still decrypts these secrets in old backups. Replace them now:",
    describeSecretsToReplace(rotation),
  ),
  ...formatSection("Also check:", describeRemainingChecks(rotation)),
];

function describeRotationResult({ counts, compactFault, keyFile, database }: Rotation): string[] {
  const lost = counts?.lost ?? 0;
  return [
    counts === null
      ? "The instance key was already rotated to SNAPKEEP_NEW_SECRET."
      : `Rotated the instance key. Encrypted ${formatCountWithNoun(counts.secrets, "secret")} again, and ended ${formatCountWithNoun(counts.sessions, "session")}.`,
    ...includeLineIf(lost > 0, `Skipped ${formatCountWithNoun(lost, "secret")} encrypted with a lost key.`),
    ...includeLineIf(
      compactFault !== null,
      `Could not compact the database (${extractDatabaseMessage(compactFault ?? "")}). Its free space can still contain secrets under the old key. Fix that, and rotate again.`,
    ),
    keyFile === null
      ? "On every host, set SNAPKEEP_SECRET to the value of SNAPKEEP_NEW_SECRET, and remove SNAPKEEP_NEW_SECRET."
      : `The new key is in ${keyFile}. Keep an off-host copy${database === "sqlite" ? "" : ", and give one to each host that has its own data folder"}.`,
    database === "sqlite"
      ? "Then start Snapkeep. It begins a new series of backups in each destination."
      : "Then start Snapkeep, and run pg_dump.",
  ];
}

function describeAffectedBackups(rotation: Rotation): string[] {
  const { backupFileTimes: times, destinations } = rotation;
  const until = formatUtcTime(rotation.oldKeys.at(-1)?.until ?? "");
  const wasInFile = (rotation.oldKeys.at(-1)?.file ?? null) !== null;
  const describeIncludedKey = (isTrue: boolean) => (isTrue && wasInFile ? " They contain that key." : "");
  const inDestinations = destinations
    .filter(({ hasBackups }) => hasBackups)
    .map(
      ({ name, isEncrypted }) =>
        `Destination ${name}: all backups of the database until ${until}.${describeIncludedKey(isEncrypted)}`,
    );
  const latest =
    times.length === 0
      ? ""
      : ` The audit log has ${times.length}, the latest from ${formatUtcTime(times.at(-1) ?? "")}.`;
  return [
    ...(rotation.database === "sqlite"
      ? [
          ...inDestinations,
          `All files of snapkeep backup until ${until}.${latest}${describeIncludedKey(true)}`,
        ]
      : [`All dumps of PostgreSQL until ${until}, and all backups from before a move to PostgreSQL.`]),
    ...rotation.upgradeCopies.map((file) => `${file}, the copy from before an upgrade.`),
  ];
}

const describeOldKeys = ({ oldKeys }: Rotation): string[] =>
  oldKeys.map(
    ({ until, file }) =>
      `Until ${formatUtcTime(until)}: ${file ?? "the key that you used then. Snapkeep has no copy of it"}.`,
  );

function describeSecretsToReplace({ clusters, destinations, channels, usersWithApps }: Rotation): string[] {
  return [
    ...clusters.flatMap(({ name, hasToken, hasHttpAuth, hasClientKey }) => [
      ...includeLineIf(hasToken, `Cluster ${name}: its Consul token. Delete the old one in Consul.`),
      ...includeLineIf(hasHttpAuth, `Cluster ${name}: the password of its gateway.`),
      ...includeLineIf(hasClientKey, `Cluster ${name}: its client certificate and key.`),
    ]),
    ...destinations.flatMap(({ name, location, hasAccessKey, isEncrypted }) => [
      ...includeLineIf(hasAccessKey, `Destination ${name}: the access key for ${location}.`),
      ...includeLineIf(
        isEncrypted,
        `Destination ${name}: its encryption keys. Existing copies keep the old ones.`,
      ),
    ]),
    ...channels.map((name) => `Notification channel ${name}: its URL, password or token.`),
    ...includeLineIf(
      usersWithApps.length > 0,
      `The authenticator apps and recovery codes of ${usersWithApps.join(", ")}.`,
    ),
  ];
}

function describeRemainingChecks({
  clusters,
  destinations,
  commandLineTokens,
  keyFile,
  database,
}: Rotation): string[] {
  const isKeySent = keyFile !== null && database === "sqlite";
  return [
    ...destinations.flatMap(({ name, isEncrypted, hasBackups }) =>
      includeLineIf(
        isKeySent && isEncrypted && hasBackups,
        `Destination ${name}: its backups will contain the new key. If someone who has left may have its recovery kit, change its encryption keys, then rotate again.`,
      ),
    ),
    ...clusters.flatMap(({ name, isFromEnvironment }) =>
      includeLineIf(
        isFromEnvironment,
        `Cluster ${name}: every user who could read Snapkeep's environment knows its Consul token, if it has one.`,
      ),
    ),
    ...includeLineIf(
      commandLineTokens > 0,
      `API tokens still work, ${commandLineTokens} of them from the command line. See snapkeep token list.`,
    ),
    "Secrets in Snapkeep's environment, such as those for PostgreSQL and single sign-on, haven't changed.",
    "Passwords and passkeys still work. Disable users who have left.",
    "The instance key doesn't encrypt archives. Every user who could read one knows the secrets in it.",
  ];
}
