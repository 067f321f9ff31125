import { type ConsulVersion, isEnterprise, parseConsulVersion } from "#core/kernel/consul-version.ts";
import type { LoadFault } from "./contract.ts";
import { type LoadRule, loadRules } from "./rules.ts";
import { isWithin, type VersionSpan } from "./version-span.ts";

export type LoadVerdict = {
  /** Problems that stop this version. */
  readonly stops: readonly LoadFault[];
  /** Problems that might stop it: the version is unknown, or the rule is a guess. */
  readonly mayStop: readonly LoadFault[];
};

export const ruleOf = ({ rule }: LoadFault): LoadRule => loadRules[rule];

/** @param consulVersion as Consul reports it, `1.21.4+ent`; null if unknown. */
export function judgeLoad(faults: readonly LoadFault[], consulVersion: string | null): LoadVerdict {
  const version = parseConsulVersion(consulVersion);

  const met = faults.filter((fault) => canStop(ruleOf(fault), version, isEnterprise(consulVersion)));
  const isSure = (fault: LoadFault) => {
    const { fails, isGuess } = ruleOf(fault);
    return isGuess !== true && (version !== null || fails.some(isEvery));
  };
  return { stops: met.filter(isSure), mayStop: met.filter((fault) => !isSure(fault)) };
}

const isEvery = ({ from, before }: VersionSpan): boolean => from === undefined && before === undefined;

function canStop(rule: LoadRule, version: ConsulVersion | null, hasEnterprise: boolean): boolean {
  if (rule.onlyCommunity === true && hasEnterprise) return false;
  return version === null || isWithin(version, rule.fails);
}
