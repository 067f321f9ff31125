import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import type { ExplainedStep } from "#core/restore/verdict/contract.ts";
import { createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";
import type { WorkloadImpact } from "./workloads.ts";

const manual = "/manual/integrations#workloads";
const namesInWarning = 10;
const namesInStep = 100;

/** Warns if workloads started or stopped after the snapshot, and Consul doesn't correct that. */
export function checkAffectedWorkloads(workloads: WorkloadImpact): PreflightCheckResult[] {
  const { cutOff, tokens, registrations, stopped } = workloads;
  if (cutOff.count + stopped.count === 0) return [];
  const stoppedText = formatCountWithNoun(
    stopped.count,
    "stopped service instance comes",
    "stopped service instances come",
  );
  const cutOffText = `These workloads started after the snapshot: ${formatShortList(cutOff.names, namesInWarning)}. The restore removes ${formatCountWithNoun(tokens, "token")} and ${formatCountWithNoun(registrations, "registration")}.`;
  const stoppedDetail = `${stoppedText} back, and lookups can return dead addresses for ${formatShortList(stopped.names, namesInWarning)}.`;
  const isCutOff = cutOff.count > 0;
  const title = isCutOff
    ? `${formatCountWithNoun(cutOff.count, "workload loses its", "workloads lose their")} ACL token or registration`
    : `${stoppedText} back`;
  const actionText = isCutOff ? "restart these workloads" : "deregister the stopped instances";
  const line = createPreflightWarning("workloads", title, {
    reason: "changed",
    extent: cutOff.count + stopped.count,
    detail: [...(isCutOff ? [cutOffText] : []), ...(stopped.count > 0 ? [stoppedDetail] : [])].join(" "),
    todo: `If you only need keys, config entries or ACL records, use a partial restore, which doesn't affect workloads. Otherwise, ${actionText} after the restore.`,
    accept: `I will ${actionText} after the restore`,
  });
  return [{ ...line, workloads }];
}

export const findWorkloadImpactInChecks = (
  lines: readonly PreflightCheckResult[],
): WorkloadImpact | undefined => lines.find(({ name }) => name === "workloads")?.workloads;

/** What to do for these workloads after the restore. */
export function buildWorkloadSteps(workloads: WorkloadImpact | undefined): ExplainedStep[] {
  if (workloads === undefined) return [];
  const { cutOff, stopped } = workloads;
  const restart = {
    title: `Restart ${formatCountWithNoun(cutOff.count, "workload")} that started after the snapshot`,
    text: `The snapshot lacks their ACL token or registration: ${formatShortList(cutOff.names, namesInStep)}. On Nomad, replace their allocations with "nomad job restart -reschedule". On Kubernetes, replace their pods with "kubectl rollout restart". Register external services again.`,
  };
  const remove = {
    title: `Remove ${formatCountWithNoun(stopped.count, "stopped service instance")} from the catalog`,
    text: `No agent checks these instances, so lookups can return dead addresses for ${formatShortList(stopped.names, namesInStep)}. On Kubernetes, restart Consul's connect-injector, which compares the catalog with the pods. Deregister the instances that are left.`,
  };
  const steps = [...(cutOff.count > 0 ? [restart] : []), ...(stopped.count > 0 ? [remove] : [])];
  return steps.map((step) => ({ ...step, command: null, manual }));
}
