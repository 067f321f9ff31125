import type { Permission } from "#core/kernel/operations/permission.ts";

type PermissionDescription = { permission: Permission; does: string; note?: string };
type PermissionGroup = { title: string; permissions: readonly PermissionDescription[] };

/** A description of each permission. Because of the type, a permission without one doesn't compile. */
const words: Record<Permission, { group: string; does: string; note?: string }> = {
  "cluster.read": { group: "Clusters", does: "View clusters, datacenters and their health" },
  "cluster.manage": {
    group: "Clusters",
    does: "Add, edit and remove clusters",
    note: "Includes setting Snapkeep's Consul ACL token.",
  },
  "snapshot.read": { group: "Snapshots", does: "View snapshots, key names and changes" },
  "snapshot.values": {
    group: "Snapshots",
    does: "Read key values",
    note: "Pages redact the secrets that Snapkeep recognizes by name or format, and can miss one. The API returns files with their secrets.",
  },
  "secret.reveal": {
    group: "Snapshots",
    does: "Reveal redacted values, with a reason",
    note: "Credentials, ACL tokens and private keys. Also downloads a folder with its secrets. Each use is logged.",
  },
  "snapshot.take": { group: "Snapshots", does: "Take and cancel snapshots" },
  "snapshot.save": {
    group: "Snapshots",
    does: "Take a snapshot and receive its archive",
    note: "For backup scripts. The archive contains every secret in the datacenter.",
  },
  "snapshot.upload": { group: "Snapshots", does: "Upload archives" },
  "snapshot.pin": { group: "Snapshots", does: "Pin and unpin snapshots" },
  "snapshot.delete": { group: "Snapshots", does: "Delete unpinned snapshots" },
  "snapshot.download": {
    group: "Snapshots",
    does: "Download archives",
    note: "An archive contains every secret in the datacenter.",
  },
  "schedule.manage": {
    group: "Snapshots",
    does: "Manage schedules and retention",
    note: "Disabling a schedule stops its backups.",
  },
  "alert.manage": {
    group: "Access",
    does: "Manage notification channels",
    note: "For all clusters only.",
  },
  "alert.silence": {
    group: "Snapshots",
    does: "Silence alerts",
    note: "Only administrators can silence all alerts at once.",
  },
  "destination.manage": {
    group: "Snapshots",
    does: "Manage destinations",
    note: "For all clusters only. A copy contains every secret in its datacenter.",
  },
  "restore.read": { group: "Restores", does: "View restores and their impact" },
  "restore.run": { group: "Restores", does: "Restore all or part of a snapshot into a datacenter" },
  "restore.approve": { group: "Restores", does: "Approve restores requested by others" },
  "folder.read": { group: "Restores", does: "View the log of a folder, without values" },
  "folder.restore": {
    group: "Restores",
    does: "Revert a folder, read the values in its log, and take a snapshot for that",
    note: "Only API tokens can have the folder role, which is limited to one folder.",
  },
  "drill.run": {
    group: "Restores",
    does: "Run and schedule restore drills",
    note: "A drill restores a snapshot into a temporary Consul server.",
  },
  "audit.read": { group: "Audit log", does: "Read, verify and export the audit log" },
  "audit.manage": { group: "Audit log", does: "Archive old entries and anchor the hash chain" },
  "token.make": { group: "Access", does: "Create API tokens with at most your own permissions" },
  "access.manage": {
    group: "Access",
    does: "Manage users, roles, sessions and all API tokens",
    note: "For all clusters only.",
  },
};

/** The permissions in their order on the page, under their headings. */
export function groupPermissions(): PermissionGroup[] {
  const groups = new Map<string, PermissionDescription[]>();
  for (const [permission, { group, ...rest }] of Object.entries(words)) {
    groups.set(group, [...(groups.get(group) ?? []), { permission: permission as Permission, ...rest }]);
  }
  return [...groups].map(([title, permissions]) => ({ title, permissions }));
}
