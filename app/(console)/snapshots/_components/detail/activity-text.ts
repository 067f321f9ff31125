import {
  type Icon,
  IconArrowBackUp,
  IconArrowForwardUp,
  IconCamera,
  IconClipboardCheck,
  IconDownload,
  IconEye,
  IconFileDiff,
  IconFileImport,
  IconFlask2,
  IconGitCompare,
  IconHistory,
  IconLockOpen,
  IconPencil,
  IconPinned,
  IconRestore,
  IconShieldCheck,
  IconTrash,
  IconUpload,
  IconUsers,
} from "@tabler/icons-react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { ActivityEvent } from "#core/platform/audit/contract.ts";

type Kind = {
  icon: Icon;
  /** The event in bold if it succeeded, or else the name of the action. */
  done: string;
  act: string;
  /** Shown before the actor: the target without this snapshot. */
  about?: (event: ActivityEvent, id: string) => string | null;
  /** Whether to show the details of the event after the actor. */
  telling?: boolean;
  /** The event proves something, so it is green. */
  proof?: boolean;
  /** Data left Snapkeep, so the recipient's address is shown. */
  leaves?: boolean;
};

/** The other snapshot in `s-1 and s-2`. */
const describeOtherSnapshot = ({ target }: ActivityEvent, id: string): string | null => {
  const others = target.split(" and ").filter((side) => !side.includes(id));
  return others.length === 1 ? `with ${others[0]}` : null;
};
/** The label for the stored `dc1 in prod-us`. */
function formatStoredDatacenter(stored: string): string {
  const [, datacenter, clusterName] = /^(\S+) in (\S+)$/.exec(stored) ?? [];
  return datacenter && clusterName ? formatDatacenterLabel({ clusterName, datacenter }) : stored;
}
/** The datacenter in `dc1 in prod-us from s-1`. */
const formatTargetDatacenter = ({ target }: ActivityEvent): string =>
  formatStoredDatacenter(target.split(" from ", 1)[0] ?? target);
const formatToDatacenter = (event: ActivityEvent): string => `to ${formatTargetDatacenter(event)}`;
const formatForDatacenter = (event: ActivityEvent): string => `for ${formatTargetDatacenter(event)}`;
/** The datacenter in `part of s-1 (app/*) into dc1 in prod-us`. Older entries lack the selection. */
const describePartialRestoreTarget = ({ target }: ActivityEvent): string | null => {
  const [, into] = /^part of \S+ (?:\(.*\) )?into (.*)$/.exec(target) ?? [];
  return into === undefined ? null : `into ${formatStoredDatacenter(into)}`;
};

const kinds: Readonly<Record<string, Kind>> = {
  "snapshot.take": { icon: IconCamera, done: "Taken", act: "Snapshot", telling: true },
  "snapshot.cancel": { icon: IconCamera, done: "Snapshot cancelled", act: "Cancellation" },
  "snapshot.upload": { icon: IconUpload, done: "Uploaded", act: "Upload", telling: true },
  "snapshot.verify": {
    icon: IconShieldCheck,
    done: "Verified",
    act: "Verification",
    telling: true,
    proof: true,
  },
  "snapshot.download": {
    icon: IconDownload,
    done: "Downloaded",
    act: "Download",
    telling: true,
    leaves: true,
  },
  "snapshot.fetch": {
    icon: IconDownload,
    done: "Downloaded to Snapkeep",
    act: "Download to Snapkeep",
  },
  "snapshot.compare": {
    icon: IconGitCompare,
    done: "Compared",
    act: "Comparison",
    about: describeOtherSnapshot,
    telling: true,
  },
  "snapshot.exportDifferences": {
    icon: IconFileDiff,
    done: "Diff exported",
    act: "Diff export",
    about: describeOtherSnapshot,
    leaves: true,
  },
  "snapshot.values": { icon: IconEye, done: "Value read", act: "Value access", telling: true },
  "secret.reveal": {
    icon: IconLockOpen,
    done: "Secret revealed",
    act: "Secret reveal",
    telling: true,
  },
  "snapshot.pin": { icon: IconPinned, done: "Pinned", act: "Pinning" },
  "snapshot.note": { icon: IconPencil, done: "Note changed", act: "Note change" },
  "snapshot.delete": { icon: IconTrash, done: "Deleted", act: "Deletion" },
  "restore.run": { icon: IconRestore, done: "Restored", act: "Restore", about: formatToDatacenter },
  "restore.cancel": { icon: IconRestore, done: "Restore cancelled", act: "Restore cancellation" },
  "restore.preflight": {
    icon: IconClipboardCheck,
    done: "Preflight run",
    act: "Preflight",
    about: formatForDatacenter,
  },
  "restore.check_token": { icon: IconClipboardCheck, done: "Token checked", act: "Token check" },
  "restore.request": {
    icon: IconUsers,
    done: "Restore requested",
    act: "Restore request",
    about: formatForDatacenter,
  },
  "restore.approve": {
    icon: IconUsers,
    done: "Restore approved",
    act: "Restore approval",
    about: formatForDatacenter,
  },
  "restore.decline": {
    icon: IconUsers,
    done: "Restore declined",
    act: "Declining the restore request",
    about: formatForDatacenter,
  },
  "restore.check": {
    icon: IconClipboardCheck,
    done: "Restore rechecked",
    act: "Restore recheck",
    telling: true,
  },
  "restore.auth_methods": {
    icon: IconRestore,
    done: "Auth methods recreated",
    act: "Recreating auth methods",
  },
  "restore.plan_node_repair": {
    icon: IconRestore,
    done: "Nodes listed for a repair",
    act: "Listing nodes for a repair",
  },
  "restore.repair_nodes": { icon: IconRestore, done: "Nodes repaired", act: "Repairing nodes" },
  "restore.dismiss_repairs": { icon: IconRestore, done: "Repairs dismissed", act: "Dismissing repairs" },
  "restore.previous_token": {
    icon: IconRestore,
    done: "Snapshot's ACL token set",
    act: "Setting the snapshot's ACL token",
  },
  "restore.save_token": { icon: IconRestore, done: "New ACL token set", act: "Setting a new ACL token" },
  "restore.finish_watch": { icon: IconRestore, done: "Monitoring ended", act: "Ending monitoring" },
  "snapshot.import": { icon: IconFileImport, done: "Imported", act: "Import", telling: true },
  "snapshot.check": {
    icon: IconClipboardCheck,
    done: "Archive intact again",
    act: "Archive recheck",
    telling: true,
  },
  "snapshot.drill": { icon: IconFlask2, done: "Drill passed", act: "Drill", telling: true, proof: true },
  "drill.cancel": { icon: IconFlask2, done: "Drill cancelled", act: "Drill cancellation" },
  "recovery.plan": {
    icon: IconArrowBackUp,
    done: "Partial restore planned",
    act: "Planning a partial restore",
    about: (event) => describePartialRestoreTarget(event)?.replace(/^into/, "for") ?? null,
    telling: true,
  },
  "recovery.apply": {
    icon: IconArrowBackUp,
    done: "Selected items restored",
    act: "Partial restore",
    about: describePartialRestoreTarget,
    telling: true,
  },
  "recovery.undo": {
    icon: IconArrowForwardUp,
    done: "Partial restore undone",
    act: "Undoing the partial restore",
    about: describePartialRestoreTarget,
    telling: true,
  },
};

type ActivityLine = {
  icon: Icon;
  tone: "good" | "bad" | "warn" | "idle";
  /** The event, in bold. */
  words: string;
  /** In gray: `about` before the actor, `more` after it. */
  about: string | null;
  more: string | null;
  /** The reason, unless the event succeeded. */
  why: string | null;
  /** The recipient; null if the data stayed here. */
  address: string | null;
};

/** Describes one event: what was done, or what was tried and why it failed. */
export function toActivityLine(event: ActivityEvent, id: string): ActivityLine {
  const kind: Kind = kinds[event.action] ?? { icon: IconHistory, done: event.action, act: event.action };
  const about = kind.about?.(event, id) ?? null;
  const act = about === null ? kind.act : `${kind.act} ${about}`;
  const address = kind.leaves === true ? event.address : null;
  const line = { icon: kind.icon, about: null, more: null, why: event.detail, address };
  switch (event.outcome) {
    case "ok":
      return { ...line, why: null, ...describeSuccess(kind, event, about) };
    case "intent":
      return { ...line, tone: "idle", words: `${act} started`, why: null };
    case "denied":
      return { ...line, tone: "warn", words: `${act} denied`, address: event.address };
    case "failed":
      return { ...line, tone: "bad", words: `${act} failed` };
    case "unknown":
      return { ...line, tone: "warn", words: `${act}, outcome unknown` };
    default:
      return event.outcome satisfies never;
  }
}

/** Joins `Restored` and `to dc1`. `Unpinned` has the same action in the log as `Pinned`. */
function describeSuccess(kind: Kind, event: ActivityEvent, about: string | null) {
  const tone = kind.proof === true ? ("good" as const) : ("idle" as const);
  const more = kind.telling === true ? event.detail : null;
  if (event.action === "restore.run") return { tone, more, words: `${kind.done} ${about}` };
  if (event.action === "snapshot.drill") return { tone, more, about: "run", words: `${kind.done},` };
  if (event.action === "snapshot.pin" && event.detail === "unpinned")
    return { tone, more, words: "Unpinned" };
  return { tone, more, about, words: kind.done };
}
