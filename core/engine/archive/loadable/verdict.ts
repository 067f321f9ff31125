import { type ConsulVersion, isEnterprise, parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import type { LoadFault } from "./contract.ts";
import { type LoadRule, loadRules } from "./rules.ts";
import { isVersionInSpans, type VersionSpan } from "./version-span.ts";

type LoadVerdict = {
  /** Problems that stop this version. */
  readonly stops: readonly LoadFault[];
  /** Problems that might stop it: the version or edition is unknown, or the rule is a guess. */
  readonly mayStop: readonly LoadFault[];
};

export const getLoadRule = ({ rule }: LoadFault): LoadRule => loadRules[rule];

/** Whether the edition of a server decides if it can load these records. */
export const needsEnterprise = (fault: LoadFault): boolean => getLoadRule(fault).onlyCommunity === true;

/** For the servers that wrote the records. Only Enterprise writes those that need Enterprise. */
export const judgeLoadOnSourceVersion = (
  faults: readonly LoadFault[],
  consulVersion: string | null,
): LoadVerdict =>
  judgeLoad(
    faults.filter((fault) => !needsEnterprise(fault)),
    consulVersion,
  );

/**
 * @param consulVersion null if unknown
 * @param build a version that also names the edition, such as `1.21.4+ent`; null if the edition is unknown
 */
export function judgeLoad(
  faults: readonly LoadFault[],
  consulVersion: string | null,
  build: string | null = consulVersion,
): LoadVerdict {
  const version = parseConsulVersion(consulVersion);

  const applicableFaults = faults.filter((fault) =>
    canRuleStopLoad(getLoadRule(fault), version, isEnterprise(build)),
  );
  const isSure = (fault: LoadFault) => {
    if (build === null && needsEnterprise(fault)) return false;
    const { fails, isGuess } = getLoadRule(fault);
    return isGuess !== true && (version !== null || fails.some(coversAllVersions));
  };
  return {
    stops: applicableFaults.filter(isSure),
    mayStop: applicableFaults.filter((fault) => !isSure(fault)),
  };
}

const coversAllVersions = ({ from, before }: VersionSpan): boolean =>
  from === undefined && before === undefined;

function canRuleStopLoad(rule: LoadRule, version: ConsulVersion | null, hasEnterprise: boolean): boolean {
  if (rule.onlyCommunity === true && hasEnterprise) return false;
  return version === null || isVersionInSpans(version, rule.fails);
}
