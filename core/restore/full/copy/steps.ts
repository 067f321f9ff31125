import type { Origin } from "#core/restore/origin/contract.ts";
import { storedLabelOf } from "#core/restore/origin/index.ts";
import { sourceName } from "#core/restore/origin/names.ts";
import type { ExplainedStep } from "#core/restore/verdict/contract.ts";

const common = { command: null, manual: "/manual/restores#restore-into-another-cluster" };

/** @param origin as the reader may see it. */
export function copyStep(origin: Origin | null): ExplainedStep {
  const source = origin === null ? "another datacenter" : sourceName(origin, storedLabelOf);
  return {
    ...common,
    title: `Keep applications away from the hosts of ${source}`,
    text: `Lookups here can now return the live hosts of ${source}, and this datacenter has its secrets and tokens. Change the addresses and credentials here before you start an application that must not reach those hosts.`,
  };
}

export const copyRollbackStep: ExplainedStep = {
  ...common,
  title: "Restart workloads that started since the copy",
  text: "They may still use addresses and secrets from the copied data, and may have lost their registration or token.",
};
