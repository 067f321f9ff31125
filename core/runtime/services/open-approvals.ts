import type { Clock } from "#core/kernel/time/clock.ts";
import { type ApprovalStore, findPlanId } from "#core/platform/approvals/index.ts";
import type { PartialRestoreService } from "#core/restore/partial/index.ts";

type Deps = {
  store: Pick<ApprovalStore, "list">;
  findPlan: PartialRestoreService["findRequestedPlan"];
  clock: Pick<Clock, "nowMs">;
};

/** The requests that can still be approved. The request for a partial restore outlives its plan. */
export function createOpenApprovalLister({ store, findPlan, clock }: Deps): Pick<ApprovalStore, "list"> {
  async function isPlanOpen(planId: string): Promise<boolean> {
    const plan = await findPlan(planId);
    return plan !== null && plan.expiresAt.getTime() > clock.nowMs();
  }

  return {
    async list(since) {
      const openRequests = [];
      for (const request of await store.list(since)) {
        const planId = findPlanId(request);
        if (planId === null || (await isPlanOpen(planId))) openRequests.push(request);
      }
      return openRequests;
    },
  };
}
