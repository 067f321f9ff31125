import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import {
  downgradeMode,
  findUnknownRecords,
  firstVersionWithoutTokenRules,
  hasDowngradeMode,
  isEnterpriseKind,
  isEnterpriseType,
} from "#core/engine/archive/loadable/index.ts";
import {
  type ConsulVersion,
  isEnterprise,
  isOlder,
  parseConsulVersion,
} from "#core/kernel/consul/consul-version.ts";
import { formatCount, formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import {
  createPassedCheck,
  createPreflightBlocker,
  createPreflightWarning,
  type PreflightCheckResult,
} from "./check-result.ts";
import { countLegacyRuleTokens, findUnsupportedData } from "./fields.ts";
import { createUnknownVersionBlocker } from "./servers-version.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";

export type VersionQuestion = {
  facts: Pick<SnapshotFacts, "types" | "configKinds" | "inspection">;
  index: ContentsIndex;
  /** The version that wrote it. null: unknown. */
  snapshotVersion: string | null;
  targetVersion: string | null;
  /** The version of the target with its edition. null: unknown. */
  serverBuild: string | null;
};

export const hasEnterpriseRecords = ({ inspection, configKinds }: VersionQuestion["facts"]): boolean =>
  inspection.edition === "enterprise" || configKinds.some(isEnterpriseKind);

export function checkConsulEdition({
  facts,
  serverBuild,
}: Omit<VersionQuestion, "index">): PreflightCheckResult {
  const types = facts.types.filter(({ type }) => isEnterpriseType(type));
  const kinds = facts.configKinds.filter(isEnterpriseKind);
  if (!hasEnterpriseRecords(facts))
    return createPassedCheck("edition", "Snapshot from Consul Community Edition", "");
  if (serverBuild !== null && isEnterprise(serverBuild))
    return createPassedCheck("edition", "Enterprise snapshot and Enterprise target", serverBuild);
  const typeNames = [...types.map(({ name }) => name), ...kinds];
  const detail = `The snapshot contains Consul Enterprise records (${typeNames.length === 0 ? "namespaces or partitions" : formatShortList(typeNames)}).`;
  const version = parseConsulVersion(serverBuild);
  if (version === null)
    return createPreflightWarning("edition", "The snapshot is from Consul Enterprise", {
      reason: "unknown",
      detail: `${detail} The target's edition is unknown.`,
      todo: "Make sure that the target runs Consul Enterprise.",
      accept: "The target runs Consul Enterprise",
    });
  if (hasDowngradeMode(version) && kinds.length === 0)
    return createPreflightWarning("edition", "Enterprise snapshot, Community Edition target", {
      reason: "downgrade mode",
      detail: `${detail} ${serverBuild} skips them only if every server was started with ${downgradeMode}. Otherwise, the leader crashes. Data from other namespaces and partitions is merged into the default one, and only one of several records with the same name is kept.`,
      todo: "Try it on a test server with this variable, and then set it on every server. Or use a partial restore.",
      accept: `Every server of the target was started with ${downgradeMode}`,
    });
  return createPreflightBlocker("edition", "Enterprise snapshot, Community Edition target", {
    detail: `${detail} The target runs ${serverBuild}. Its leader crashes when it reads them.`,
    todo: "Restore into Consul Enterprise, or use a partial restore.",
  });
}

/** Whether the target can load the archive's records. A server that can't would crash, and then all others. */
export async function checkConsulVersion(question: VersionQuestion): Promise<PreflightCheckResult> {
  const { snapshotVersion, targetVersion } = question;
  const target = parseConsulVersion(targetVersion);
  if (target === null) return createUnknownVersionBlocker();
  const { types, configKinds } = question.facts;
  const { refused, doubtful, isOwn } = findUnknownRecords({
    types,
    configKinds,
    snapshotVersion,
    targetVersion: `${target.join(".")}${isEnterprise(question.serverBuild) ? "+ent" : ""}`,
  });
  if (refused.length > 0)
    return createPreflightBlocker("version", `Consul ${targetVersion} can't load this snapshot`, {
      detail: `Unknown record types: ${formatShortList(refused)}. The leader crashes when it reads such a record.`,
      todo: `Restore into ${snapshotVersion ?? "the version that took it"}, or use a partial restore.`,
    });
  if (doubtful.length > 0)
    return createPreflightWarning(
      "version",
      `Consul ${targetVersion} may not be able to load this snapshot`,
      {
        reason: "unheard of",
        detail: `Snapkeep doesn't know ${formatShortList(doubtful)}. ${isOwn ? "The snapshot is from the same Consul version, which should be able to load them." : "If Consul doesn't know them either, the leader crashes."}`,
        todo: "Run a drill with the target's Consul version first.",
        accept: `Consul ${targetVersion} can load this snapshot`,
      },
    );
  return checkVersionCompatibility(question, target, parseConsulVersion(snapshotVersion));
}

async function checkVersionCompatibility(
  { facts, index, snapshotVersion, targetVersion }: VersionQuestion,
  target: ConsulVersion,
  source: ConsulVersion | null,
): Promise<PreflightCheckResult> {
  const typeCountText = `${formatCount(facts.types.length)} of ${formatCount(facts.types.length)}`;
  const supportText = `Consul ${targetVersion} supports all record types`;
  if (source === null)
    return createPassedCheck(
      "version",
      supportText,
      `${typeCountText}; the snapshot's Consul version is unknown`,
    );
  const todo = "Run a drill with the target's Consul version first.";
  if (isOlder(target, source)) {
    return createPreflightWarning("version", `Downgrade from Consul ${snapshotVersion} to ${targetVersion}`, {
      reason: "downgrade",
      detail: `${supportText} (${typeCountText}).${await describeDroppedData(target, index)}`,
      todo,
      accept: `I want to downgrade to Consul ${targetVersion}`,
    });
  }
  if (source[0] === target[0] && source[1] === target[1])
    return createPassedCheck("version", supportText, typeCountText);
  const legacyTokenCount =
    isOlder(source, firstVersionWithoutTokenRules) && !isOlder(target, firstVersionWithoutTokenRules)
      ? await countLegacyRuleTokens(index)
      : 0;
  const tokens =
    legacyTokenCount === 0
      ? ""
      : ` ${formatCountWithNoun(legacyTokenCount, "token from before Consul 1.4 loses its", "tokens from before Consul 1.4 lose their")} permissions, because Consul 1.15 and later ignore token rules and types.`;
  return createPreflightWarning(
    "version",
    `The snapshot is from Consul ${snapshotVersion}, the target runs ${targetVersion}`,
    {
      reason: "upgrade",
      detail: `${supportText} (${typeCountText}). Consul only supports restoring into the version that took the snapshot.${tokens}`,
      todo,
      accept: `I want to restore a ${snapshotVersion} snapshot into Consul ${targetVersion}`,
    },
  );
}

/** Describes data that an older version silently drops. Empty if there is none. */
async function describeDroppedData(target: ConsulVersion, index: ContentsIndex): Promise<string> {
  const { fields, portless, reversesMatch } = await findUnsupportedData(target, index);
  const ports =
    portless.length === 0
      ? ""
      : ` This version supports only one port per service: ${formatCountWithNoun(portless.length, "service with several ports loses them all", "services with several ports lose them all")} (${formatShortList(portless, 10)}).`;
  const reversed = reversesMatch
    ? " Inverted header matches of HTTP routes turn into their opposite, so requests go to the wrong service."
    : "";
  return `${ports}${reversed}${fields.length === 0 ? "" : ` Consul drops these fields: ${formatShortList(fields, 10)}.`}`;
}
