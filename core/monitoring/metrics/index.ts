import { Counter, Gauge, Registry } from "@prometheus-io/client";

/** Metrics of one datacenter. Times in seconds since 1970. null: no value, so the metric is left out. */
export type DatacenterMetrics = {
  cluster: string;
  datacenter: string;
  lastSuccess: number | null;
  lastAttempt: number | null;
  /** Whether the latest attempt created a good snapshot. */
  lastAttemptGood: boolean | null;
  expectedIntervalSeconds: number | null;
  nextRun: number | null;
  sizeBytes: number | null;
  durationSeconds: number | null;
  lastVerified: number | null;
  lastProven: number | null;
  provenDurationSeconds: number | null;
  objectiveSeconds: number;
  isRecoverable: boolean;
  verdict: string;
};

type SnapkeepMetrics = {
  version: string;
  commit: string | null;
  jobs: Record<string, number>;
  alarms: Record<string, number>;
  /** The active alerts and notices. */
  conditions: readonly {
    clusterName: string;
    datacenter: string | null;
    condition: string;
    silence: object | null;
    severity: string;
  }[];
  storeFreeBytes: number | null;
  storeDiskBytes: number | null;
  storedBytes: number;
  stored: number;
  http: Record<string, number>;
};

type MetricField = Exclude<keyof DatacenterMetrics, "cluster" | "datacenter" | "verdict">;

/** Metrics per datacenter. Never rename them: alert rules and dashboards use the names. */
const datacenterMetrics: Record<string, { help: string; field: MetricField }> = {
  snapkeep_snapshot_last_success_timestamp_seconds: {
    help: "Time of the latest good snapshot",
    field: "lastSuccess",
  },
  snapkeep_snapshot_last_attempt_timestamp_seconds: {
    help: "Start time of the latest snapshot attempt",
    field: "lastAttempt",
  },
  snapkeep_snapshot_last_attempt_success: {
    help: "1 if the latest attempt produced a good snapshot, else 0",
    field: "lastAttemptGood",
  },
  snapkeep_schedule_expected_interval_seconds: {
    help: "Longest interval between two scheduled runs",
    field: "expectedIntervalSeconds",
  },
  snapkeep_schedule_next_run_timestamp_seconds: {
    help: "Time of the next scheduled snapshot",
    field: "nextRun",
  },
  snapkeep_snapshot_size_bytes: {
    help: "Size of the latest good archive",
    field: "sizeBytes",
  },
  snapkeep_snapshot_duration_seconds: {
    help: "Duration of the latest good snapshot",
    field: "durationSeconds",
  },
  snapkeep_snapshot_last_verified_timestamp_seconds: {
    help: "Time of the last full verification of the latest good archive",
    field: "lastVerified",
  },
  snapkeep_restore_last_proven_timestamp_seconds: {
    help: "Time of the last successful drill or restore",
    field: "lastProven",
  },
  snapkeep_restore_proven_duration_seconds: {
    help: "Duration of the last successful drill",
    field: "provenDurationSeconds",
  },
  snapkeep_objective_seconds: {
    help: "Recovery point objective: maximum age of the latest good snapshot",
    field: "objectiveSeconds",
  },
  snapkeep_recoverable: {
    help: "1 if there is a leader and the latest good snapshot meets the RPO, else 0",
    field: "isRecoverable",
  },
};

/**
 * Renders the page for Prometheus. All values come from the database, so a restart resets nothing, and a removed
 * datacenter disappears.
 */
export async function renderMetrics(
  datacenters: readonly DatacenterMetrics[],
  snapkeepMetrics: SnapkeepMetrics,
): Promise<{ text: string; contentType: string }> {
  const registry = new Registry();
  const registers = [registry];
  const datacenterLabels = ["cluster", "datacenter"] as const;
  for (const [name, { help, field }] of Object.entries(datacenterMetrics)) {
    const gauge = new Gauge({ name, help, labelNames: datacenterLabels, registers });
    for (const figures of datacenters) {
      const value = figures[field];
      const { cluster, datacenter } = figures;
      if (value !== null) gauge.set({ cluster, datacenter }, Number(value));
    }
  }
  const statusGauge = new Gauge({
    name: "snapkeep_verdict",
    help: "1 for the status of each datacenter, by its name in the API",
    labelNames: [...datacenterLabels, "verdict"],
    registers,
  });
  for (const { cluster, datacenter, verdict: statusKind } of datacenters)
    statusGauge.set({ cluster, datacenter, verdict: statusKind }, 1);
  const addSingleGauge = (name: string, help: string, value: number | null) => {
    if (value !== null) new Gauge({ name, help, registers }).set(value);
  };
  const addLabelledGauge = (name: string, help: string, label: string, values: Record<string, number>) => {
    const gauge = new Gauge({ name, help, labelNames: [label], registers });
    for (const [key, value] of Object.entries(values)) gauge.set({ [label]: key }, value);
  };
  new Gauge({
    name: "snapkeep_build_info",
    help: "Snapkeep version and commit; always 1",
    labelNames: ["version", "commit"],
    registers,
  }).set({ version: snapkeepMetrics.version, commit: snapkeepMetrics.commit ?? "" }, 1);
  addActiveGauge(registry, 1);
  addLabelledGauge("snapkeep_jobs_running", "Running jobs", "kind", snapkeepMetrics.jobs);
  // Without notices, because rules fire for any value above 0.
  addLabelledGauge("snapkeep_alarms", "Active alerts", "severity", snapkeepMetrics.alarms);
  const conditions = new Gauge({
    name: "snapkeep_condition",
    help: "1 for each active alert or notice, by its name in the API",
    labelNames: [...datacenterLabels, "condition", "severity"],
    registers,
  });
  const silenced = new Gauge({
    name: "snapkeep_condition_silenced",
    help: "1 for each active alert or notice that is silenced",
    labelNames: [...datacenterLabels, "condition", "severity"],
    registers,
  });
  const toConditionLabels = ({
    clusterName: cluster,
    datacenter,
    condition,
    severity,
  }: (typeof snapkeepMetrics.conditions)[number]) => ({
    cluster,
    datacenter: datacenter ?? "",
    condition,
    severity,
  });
  for (const alert of snapkeepMetrics.conditions) {
    conditions.set(toConditionLabels(alert), 1);
    if (alert.silence) silenced.set(toConditionLabels(alert), 1);
  }
  // Several alerts can have the same labels. One that isn't silenced must still reach Prometheus.
  for (const alert of snapkeepMetrics.conditions)
    if (!alert.silence) silenced.remove(toConditionLabels(alert));
  const responses = new Counter({
    name: "snapkeep_http_responses_total",
    help: "HTTP responses since startup by status class",
    labelNames: ["class"],
    registers,
  });
  for (const [key, value] of Object.entries(snapkeepMetrics.http)) responses.inc({ class: key }, value);
  addSingleGauge("snapkeep_store_free_bytes", "Free disk space for archives", snapkeepMetrics.storeFreeBytes);
  addSingleGauge("snapkeep_store_disk_bytes", "Size of the archive disk", snapkeepMetrics.storeDiskBytes);
  addSingleGauge("snapkeep_store_bytes", "Total size of all archives", snapkeepMetrics.storedBytes);
  addSingleGauge("snapkeep_store_archives", "Number of archives", snapkeepMetrics.stored);
  return { text: await registry.metrics(), contentType: registry.contentType };
}

function addActiveGauge(registry: Registry, value: number): void {
  const help = "1 if this instance is the active one, 0 while it stands by or waits for its database";
  new Gauge({ name: "snapkeep_active", help, registers: [registry] }).set(value);
}

/** Without `snapkeep_build_info`, so that a rule about its absence fires if no instance is active. */
export async function renderInactiveMetrics(): Promise<{ text: string; contentType: string }> {
  const registry = new Registry();
  addActiveGauge(registry, 0);
  return { text: await registry.metrics(), contentType: registry.contentType };
}
