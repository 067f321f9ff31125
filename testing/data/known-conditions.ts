import type { Known } from "#core/monitoring/alerts/condition.ts";

/** For tests that only need facts: all other sources are empty. */
export const nobodyAsked: Known["ask"] = {
  approvals: { list: async () => [] },
  audit: { feeds: { failing: () => [] } },
  clusters: { list: async () => [] },
  drills: { newestEnded: async () => null },
  growth: { of: async () => null, largestIn: async () => null },
  losses: { alerting: async () => [], ofAlert: async () => null },
  oldDatabase: { view: async () => null },
  restores: { unsettled: async () => [], waiting: async () => [], withOpenRepairs: async () => [] },
  backups: async () => [],
  databaseUses: async () => [],
  managed: { doubt: () => null },
  proxyFault: async () => null,
  isChecked: () => true,
};
