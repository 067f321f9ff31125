import type { RestoreStep, RestoreStepView } from "./contract.ts";
import type { RestoreEventRecord } from "./store.ts";

/** The titles of each step, by its state. */
const titles: Record<RestoreStep, { running: string; done: string; failed: string; skipped: string }> = {
  approval: {
    running: "Waiting for approval",
    done: "Approved",
    failed: "Not approved",
    skipped: "No approval required",
  },
  preflight: {
    running: "Rechecking servers and access",
    done: "Servers and access rechecked",
    failed: "The target has changed",
    skipped: "Servers and access not rechecked",
  },
  safety: {
    running: "Taking the safety snapshot",
    done: "Safety snapshot taken",
    failed: "No safety snapshot",
    skipped: "Safety snapshot skipped",
  },
  sent: {
    running: "Sending the archive",
    done: "Archive sent",
    // Consul may have received all of it, for example if Snapkeep was killed while it waited for the response.
    failed: "Transfer not confirmed",
    skipped: "Archive not sent",
  },
  applied: {
    running: "Consul is applying the snapshot",
    // Only the comparison shows whether Consul has applied it.
    done: "Consul accepted the archive",
    failed: "Consul didn't apply the snapshot",
    skipped: "Snapshot not applied",
  },
  leader: {
    running: "Waiting for a leader",
    done: "Leader elected",
    failed: "No leader",
    skipped: "Leader not checked",
  },
  compared: {
    running: "Comparing the data with the snapshot",
    done: "Data compared with the snapshot",
    failed: "Data could not be compared",
    skipped: "Data not compared",
  },
  token: {
    running: "Checking the ACL token",
    done: "ACL token replaced as expected",
    failed: "No working ACL token",
    skipped: "ACL token unchanged",
  },
  new_token: {
    running: "Saving the new ACL token",
    done: "New ACL token saved",
    failed: "New ACL token not saved",
    skipped: "New ACL token not saved",
  },
  previous_token: {
    running: "Saving the snapshot's ACL token",
    done: "Snapshot's ACL token saved",
    failed: "Snapshot's ACL token not saved",
    skipped: "Snapshot's ACL token not saved",
  },
  nodes: {
    running: "Repairing nodes",
    done: "Nodes repaired",
    failed: "Nodes not repaired",
    skipped: "Nodes not repaired",
  },
  watch: {
    running: "Monitoring leader, servers and checks",
    done: "Monitoring finished",
    failed: "Monitoring interrupted",
    skipped: "Not monitored",
  },
};

export function toRestoreStepView(event: RestoreEventRecord): RestoreStepView | null {
  const { step, state } = event;
  if (step === "") return null;
  return {
    step,
    state,
    title: titles[step][state],
    text: event.text,
    at: event.at.toISOString(),
    tookMs: event.tookMs,
  };
}
