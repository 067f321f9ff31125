import { Readable } from "node:stream";
import type { ConditionContext } from "#core/monitoring/alerts/condition.ts";

/** For tests that only need facts: all other sources are empty. */
export const nobodyAsked: ConditionContext["ask"] = {
  alertStore: {
    listOpenAlerts: async () => [],
    findLastActor: async () => null,
    hasPendingCopies: async () => false,
  },
  copyStore: { destinations: async () => [] },
  listingTimes: { hasSucceeded: () => true },
  approvalStore: { list: async () => [] },
  audit: { feeds: { failing: () => [], has: () => true } },
  clusters: { list: async () => [] },
  drillStore: { isScheduled: async () => true, newestEnded: async () => null },
  health: { hasCompared: () => true, getAddressSides: () => [] },
  growth: { of: async () => null, largestIn: async () => null },
  losses: {
    alerting: async () => [],
    isSearched: async () => true,
    ofAlert: async () => null,
    postpone: async () => undefined,
    of: async (dc) => ({
      ...dc,
      check: { state: "off", checkedAt: null, keys: null, problem: null, notChecked: [] },
      losses: [],
      large: null,
    }),
  },
  oldDatabase: { view: async () => null },
  outages: {
    listOffers: async () => [],
    readAftermath: async () => ({
      offers: [],
      isInDoubt: false,
      mayHaveDropped: false,
      hasClosedOffer: false,
    }),
  },
  ownWrites: { readRestoredItems: () => Readable.from([]) },
  restoreStore: {
    find: async () => null,
    busyDatacenters: async () => [],
    unsettled: async () => [],
    waiting: async () => [],
    withOpenRepairs: async () => [],
  },
  backups: async () => [],
  databaseUses: async () => [],
  managed: { getSettingsFileWarning: () => null },
  supervisor: { listWorkerStates: () => [] },
  proxyFault: async () => null,
  isChecked: () => true,
  unreadableValues: () => [],
};
