import type { RestoreFacts } from "#core/engine/archive/identity/index.ts";
import type { LoadFault } from "#core/engine/archive/index.ts";
import { describeLoadFaults, downgradeMode, judgeLoad } from "#core/engine/archive/loadable/index.ts";
import { vaultWarning } from "#core/engine/consul/index.ts";
import { enterpriseFault } from "./crashes.ts";
import type { RestoreTarget } from "./target.ts";

type Known = Pick<RestoreFacts, "datacenter" | "versions" | "edition" | "hasAclTokens" | "vaults">;

/** The known problems of this restore, according to the file and one response of the target. They don't stop it. */
export function warningsOf(
  { datacenter, versions, edition, hasAclTokens, vaults }: Known,
  target: Pick<RestoreTarget, "datacenter" | "version" | "primary">,
  loadFaults: readonly LoadFault[],
): string[] {
  const isOther = versions.length > 0 && !versions.includes(target.version);
  const { mayStop } = judgeLoad(loadFaults, target.version);
  return [
    ...(mayStop.length > 0
      ? [`Consul ${target.version} may crash when it loads this file. ${describeLoadFaults(mayStop).detail}`]
      : []),
    ...(datacenter !== null && datacenter !== target.datacenter
      ? [`The file is from ${datacenter}, but the target is ${target.datacenter}.`]
      : []),
    ...(isOther
      ? [
          `The file is from Consul ${versions.join(", ")}, but the target runs ${target.version}. Consul only supports restoring into the same version.`,
        ]
      : []),
    ...(enterpriseFault(edition, target.version) === "needs downgrade mode"
      ? [
          `The file contains Consul Enterprise records. Consul ${target.version} crashes at them, unless every server was started with ${downgradeMode}.`,
        ]
      : []),
    ...(target.primary === null
      ? []
      : [
          `ACLs and config entries belong to ${target.primary.datacenter}, and the file may have outdated ones. Restart the leader of ${target.datacenter} after the restore.`,
        ]),
    ...vaults
      .map((path) => vaultWarning(path, null))
      .map(({ title, detail, todo }) => `${title}. ${detail} ${todo}`),
    ...(hasAclTokens
      ? ["ACL tokens that aren't in the file stop working. This may include the one you are using."]
      : []),
  ];
}
