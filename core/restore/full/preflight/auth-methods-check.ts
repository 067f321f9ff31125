import { readIndexRecords } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { oneAuthMethodText as fault, mayKeepOnlyOneAuthMethod } from "#core/engine/archive/loadable/index.ts";
import { type ConsulClient, listAuthMethods } from "#core/engine/consul/index.ts";
import { parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { createPassedCheck, createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";
import { toTextOrEmpty } from "./snapshot-facts.ts";

/**
 * Finds auth methods of the target that the snapshot lacks, if a bug in Consul may be the reason, which no comparison
 * would show. Otherwise, the safety snapshot has them, and the impact lists them.
 */
export async function checkMissingAuthMethods(question: {
  client: ConsulClient;
  datacenter: string;
  token: string | undefined;
  index: ContentsIndex;
  snapshotVersion: string | null;
  targetVersion: string | null;
}): Promise<PreflightCheckResult[]> {
  const { client, index, snapshotVersion, targetVersion } = question;
  const mayLackMethods = [snapshotVersion, targetVersion].some((version) =>
    mayKeepOnlyOneAuthMethod(parseConsulVersion(version)),
  );
  if (!mayLackMethods) return [];
  const liveMethods = await listAuthMethods(client, question).catch(
    (error: unknown) => toAppError(error).userMessage,
  );
  if (typeof liveMethods === "string")
    return [
      createPreflightWarning("auth_methods", "Auth methods may be lost", {
        reason: "unknown",
        detail: `${liveMethods} ${fault}.`,
        todo: "Fix this first. The restore doesn't start if the auth methods can't be read.",
        accept: "Auth methods may be lost",
      }),
    ];
  if (liveMethods.length === 0) return [];
  const snapshotMethodNames = new Set<string>();
  for await (const { fields } of readIndexRecords(index, "acl-auth-method"))
    snapshotMethodNames.add(toTextOrEmpty(fields.Name));
  const lostNames = liveMethods.map(({ name }) => name).filter((name) => !snapshotMethodNames.has(name));
  if (lostNames.length === 0)
    return [
      createPassedCheck(
        "auth_methods",
        "The snapshot contains all auth methods of the target",
        formatShortList([...snapshotMethodNames]),
      ),
    ];
  return [
    createPreflightWarning(
      "auth_methods",
      `${formatCountWithNoun(lostNames.length, "auth method is", "auth methods are")} lost in the restore`,
      {
        reason: "lost",
        extent: lostNames.length,
        detail: `${formatShortList(lostNames, 10)}. ${fault}, including the safety snapshot.`,
        todo: "Snapkeep saves the auth methods separately. Afterwards, recreate them on the restore's page.",
        accept: `Logins with ${lostNames.length === 1 ? "this auth method fail until it is" : "these auth methods fail until they are"} recreated`,
      },
    ),
  ];
}
