import type { ConditionContext } from "#core/monitoring/alerts/conditions/condition.ts";

/** For tests that only need facts: all other sources are empty. */
export const emptyAlertSources: ConditionContext["sources"] = {
  tokens: { listEndedByHashes: async () => [], listExpiring: async () => [] },
  alertStore: {
    listOpenAlerts: async () => [],
    listFailingChannels: async () => [],
    findLastActor: async () => null,
    hasPendingCopies: async () => false,
  },
  copyStore: { listDestinations: async () => [] },
  listingTimes: { hasSucceeded: () => true },
  approvals: { listOpenChanges: async () => [], findRequestState: async () => null },
  audit: { listChainBreaks: async () => [], feeds: { listFailures: () => [], has: () => true } },
  clusters: { list: async () => [] },
  drillStore: {
    findEnabledSchedule: async () => ({ cron: "0 4 * * 1", enabled: true }),
    findLatestFinished: async () => null,
  },
  health: { hasCompared: () => true, getAddressSides: () => [] },
  growth: { findSteadyGrowth: async () => null, findLargestRecordType: async () => null },
  losses: {
    listAlerting: async () => [],
    isSearched: async () => true,
    findByAlertKey: async () => null,
    postpone: async () => undefined,
    readState: async (dc) => ({
      ...dc,
      check: { state: "off", checkedAt: null, keys: null, problem: null, notChecked: [] },
      losses: [],
      large: null,
    }),
  },
  oldDatabase: { readView: async () => null },
  outages: {
    listOffers: async () => [],
    readAftermath: async () => ({
      offers: [],
      isInDoubt: false,
      mayHaveDropped: false,
      hasClosedOffer: false,
      wereWritesRestored: false,
    }),
  },
  restoreStore: {
    find: async () => null,
    listBusyDatacenters: async () => [],
    listUnsettled: async () => [],
    listWaiting: async () => [],
    listWithOpenRepairs: async () => [],
  },
  backups: async () => [],
  databaseUses: async () => [],
  managed: {
    getDeviations: () => ({ keptFields: [], refusedMoves: [], leftovers: [] }),
    getManagedReason: () => null,
    getSettingsFileWarning: () => null,
  },
  supervisor: { listWorkerStates: () => [] },
  proxyFault: async () => null,
  isChecked: () => true,
  unreadableValues: () => [],
};
