import { describeEncryptionQuestion } from "#core/backup/destinations/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { AlertContent, AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction, destinationsLinkAction } from "./condition-text.ts";

type DatabaseUseStatus = Awaited<ReturnType<ConditionContext["sources"]["databaseUses"]>>[number];

const decideAction = createLinkAction("Decide…", "/destinations");
const databaseContentsText =
  "The database has the addresses and encrypted tokens of all clusters, hashed passwords and the audit log.";

function describeDatabaseExposure({ name, use, isRefused, fault }: DatabaseUseStatus): AlertContent | null {
  if (use === "inherited")
    return {
      severity: "warning",
      title: `${name} gets Snapkeep's database, although it isn't for all clusters.`,
      detail: `${databaseContentsText} Decide whether the destination should get it. Until then, backups continue, and earlier backups are kept.`,
      action: decideAction,
      isDeferrable: true,
    };
  const hasLeftoverBackups = use === "left";
  if (!hasLeftoverBackups) return null;
  const title = `${name} still has backups of Snapkeep's database.`;
  if (!isRefused) {
    const detail = `The destination is no longer for all clusters, so it gets no new backups. ${databaseContentsText} Decide whether to delete the backups.`;
    return { severity: "warning", title, detail, action: decideAction, isDeferrable: true };
  }
  const detail = fault ?? "Snapkeep deletes them as soon as it can use the destination.";
  return { severity: fault === null ? "notice" : "warning", title, detail, action: destinationsLinkAction };
}

function describeUnencryptedFiles({
  name,
  unencrypted,
}: ConditionContext["snapkeep"]["listings"][number]): AlertContent | null {
  if (unencrypted === null) return null;
  const { copies, backupFiles, example, haveStayed } = unencrypted;
  const what = [
    ...(copies > 0 ? [formatCountWithNoun(copies, "copy", "copies")] : []),
    ...(backupFiles > 0 ? [`${formatCountWithNoun(backupFiles, "file")} of database backups`] : []),
  ].join(" and ");
  const detail = haveStayed
    ? "Snapkeep doesn't replace copies without a local archive, locked files, or those of another instance. They stay readable until they are deleted."
    : "Snapkeep is replacing them.";
  return {
    severity: haveStayed ? "warning" : "notice",
    title: `${name} is encrypted, but still has ${what} without encryption.`,
    detail: `${detail} One of the files is ${example}.`,
    ...(haveStayed && { isDeferrable: true }),
    action: destinationsLinkAction,
  };
}

function askAboutEncryption(
  { id, name, encryption }: ConditionContext["snapkeep"]["listings"][number],
  { managed }: ConditionContext["sources"],
): AlertContent | null {
  const detail = encryption && describeEncryptionQuestion(encryption, managed.getManagedReason(id) !== null);
  if (detail === null) return null;
  const common = { detail, action: decideAction, isDeferrable: true } as const;
  return encryption === "awaited"
    ? { ...common, severity: "warning", title: `${name} gets no copies yet.` }
    : { ...common, severity: "notice", title: `The copies in ${name} aren't encrypted.` };
}

/** Finds destinations in which more can be read than their settings suggest. */
export async function findDestinationExposureAlerts({
  snapkeep,
  sources,
}: ConditionContext): Promise<AlertFinding[]> {
  const candidates = [
    ...(await sources.databaseUses()).map((databaseUse) => ({
      key: `database/${databaseUse.id}`,
      content: describeDatabaseExposure(databaseUse),
    })),
    ...snapkeep.listings.map((listing) => ({
      key: `unencrypted/${listing.id}`,
      content: describeUnencryptedFiles(listing),
    })),
    ...snapkeep.listings.map((listing) => ({
      key: `encryption/${listing.id}`,
      content: askAboutEncryption(listing, sources),
    })),
  ];
  return candidates
    .map(({ key, content }) => (content === null ? null : { key, content }))
    .filter((finding) => finding !== null);
}

/** The notice that destinations exist, but the loss of this host would take the database with it. */
export async function findNoDatabaseBackupNotice(
  sources: ConditionContext["sources"],
): Promise<AlertFinding[]> {
  const databaseUses = await sources.databaseUses();
  if (databaseUses.length === 0 || databaseUses.some(({ use }) => use !== "none" && use !== "left"))
    return [];
  const content = {
    severity: "notice",
    title: "No destination gets Snapkeep's database.",
    detail:
      "If the Snapkeep host is lost, so are users, schedules and the audit log. Add a destination for all clusters, or back up the database to an existing destination.",
    action: destinationsLinkAction,
    isDeferrable: true,
  } as const;
  return [{ key: "none", content }];
}
