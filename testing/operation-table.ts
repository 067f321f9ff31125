import type { Role } from "#core/access/contract.ts";
import type { Load } from "#core/kernel/limits.ts";
import type { AuditMode } from "#core/kernel/operation.ts";
import type { OperationName } from "./runtime.ts";

/**
 * The scope of an operation's permission. place: the target's place. everywhere: all clusters. somewhere: any place is
 * enough, and the result only contains accessible objects. own: all signed-in users, for their own objects.
 */
export type Scope = "place" | "everywhere" | "somewhere" | "own";

export type Line = readonly [mode: AuditMode, action: string, roles: string, scope: Scope, uses?: Load];

const all = "v o r u a";
const administrator = "        a";
const restorer = "    r   a";
const operator = "  o r   a";
const saver = "    r   a b";
const auditor = "      u a";

/**
 * Every operation with its audit mode, audit name, allowed roles (viewer, operator, restorer, auditor, administrator,
 * backup), scope, and limited resource. The list is manual: a new operation must be added here before the tests pass.
 */
export const operationTable: Record<OperationName, Line> = {
  "audit.list": ["none", "audit.list", auditor, "everywhere"],
  "audit.get": ["none", "audit.get", auditor, "everywhere"],
  "audit.facets": ["none", "audit.facets", auditor, "everywhere"],
  "audit.chain": ["none", "audit.chain", auditor, "everywhere"],
  "audit.segments": ["none", "audit.segments", auditor, "everywhere"],
  "audit.custody": ["none", "audit.custody", all, "place"],
  "audit.verify": ["act", "audit.verify", auditor, "everywhere", "auditLog"],
  "evidence.report": ["read", "evidence.report", auditor, "everywhere", "auditLog"],
  "audit.export": ["long-act", "audit.export", auditor, "everywhere", "transfer"],
  "audit.archive": ["act", "audit.archive", administrator, "everywhere", "auditLog"],
  "people.list": ["none", "person.list", administrator, "everywhere"],
  "people.create": ["change", "person.add", administrator, "everywhere"],
  "people.setGrants": ["change", "person.grants", administrator, "everywhere"],
  "people.setBreakGlass": ["change", "person.break_glass", administrator, "everywhere"],
  "people.disable": ["change", "person.disable", administrator, "everywhere"],
  "people.enable": ["change", "person.enable", administrator, "everywhere"],
  "people.remove": ["change", "person.remove", administrator, "everywhere"],
  "people.resetPassword": ["change", "person.reset_password", administrator, "everywhere"],
  "people.resetSecondFactor": ["change", "person.reset_second_factor", administrator, "everywhere"],
  "people.endSessions": ["change", "session.end", administrator, "everywhere"],
  "account.get": ["none", "account.get", all, "own"],
  "account.sessions": ["none", "account.sessions", all, "own"],
  "account.endSession": ["change", "session.end", all, "own"],
  "account.endOtherSessions": ["change", "session.end", all, "own"],
  "account.changePassword": ["change", "account.change_password", all, "own"],
  "account.beginTotp": ["change", "account.begin_code", all, "own"],
  "account.confirmTotp": ["change", "account.set_up_code", all, "own"],
  "account.disableTotp": ["change", "account.remove_code", all, "own"],
  "account.newRecoveryCodes": ["change", "account.new_recovery_codes", all, "own"],
  "account.passkeys": ["none", "account.passkeys", all, "own"],
  "account.beginPasskey": ["change", "account.begin_passkey", all, "own"],
  "account.finishPasskey": ["change", "account.add_passkey", all, "own"],
  "account.renamePasskey": ["change", "account.rename_passkey", all, "own"],
  "account.removePasskey": ["change", "account.remove_passkey", all, "own"],
  "tokens.list": ["none", "token.list", all, "somewhere"],
  "tokens.create": ["change", "token.create", all, "somewhere"],
  "tokens.revoke": ["change", "token.revoke", all, "somewhere"],
  "clusters.list": ["none", "cluster.list", all, "somewhere"],
  "clusters.datacenters": ["none", "cluster.datacenters", all, "somewhere"],
  "clusters.servers": ["none", "cluster.servers", all, "place", "answer"],
  "clusters.agent": ["none", "cluster.agent", saver, "place", "answer"],
  "clusters.create": ["change", "cluster.add", administrator, "everywhere"],
  "clusters.update": ["change", "cluster.edit", administrator, "place"],
  "clusters.remove": ["change", "cluster.remove", administrator, "place"],
  "clusters.removeDatacenter": ["change", "cluster.remove_datacenter", administrator, "place"],
  "clusters.test": ["act", "cluster.test", administrator, "place", "answer"],
  "snapshots.list": ["none", "snapshot.list", all, "somewhere"],
  "snapshots.get": ["none", "snapshot.get", all, "place"],
  "snapshots.summary": ["none", "snapshot.summary", all, "somewhere"],
  "snapshots.take": ["long-act", "snapshot.take", operator, "place", "snapshot"],
  "snapshots.save": ["long-act", "snapshot.take", saver, "place", "snapshot"],
  "snapshots.fetch": ["long-act", "snapshot.fetch", all, "place", "fetch"],
  "snapshots.cancel": ["act", "snapshot.cancel", operator, "place"],
  "snapshots.pin": ["change", "snapshot.pin", operator, "place"],
  "snapshots.note": ["change", "snapshot.note", operator, "place"],
  "snapshots.delete": ["act", "snapshot.delete", operator, "place"],
  "snapshots.archive": ["none", "snapshot.archive", restorer, "place"],
  "snapshots.download": ["long-act", "snapshot.download", restorer, "place", "transfer"],
  "snapshots.beginUpload": ["long-act", "snapshot.upload", operator, "place", "transfer"],
  "schedules.list": ["none", "schedule.list", all, "somewhere"],
  "schedules.runs": ["none", "schedule.runs", all, "somewhere"],
  "schedules.recent": ["none", "schedule.recent", all, "somewhere"],
  "schedules.preview": ["none", "schedule.preview", all, "somewhere", "preview"],
  "schedules.save": ["change", "schedule.set", administrator, "place"],
  "schedules.remove": ["change", "schedule.remove", administrator, "place"],
  "retention.list": ["none", "retention.list", all, "somewhere"],
  "retention.outlook": ["none", "retention.outlook", all, "somewhere"],
  "retention.preview": ["none", "retention.preview", all, "somewhere", "preview"],
  "retention.why": ["none", "retention.why", all, "place", "preview"],
  "retention.save": ["change", "retention.set", administrator, "place"],
  "retention.remove": ["change", "retention.remove", administrator, "place"],
  "retention.release": ["change", "retention.release", administrator, "everywhere"],
  "alerts.list": ["none", "alert.list", all, "somewhere"],
  "alerts.channels": ["none", "channel.list", administrator, "everywhere"],
  "alerts.deliveries": ["none", "channel.deliveries", administrator, "everywhere"],
  "alerts.saveChannel": ["change", "channel.set", administrator, "everywhere"],
  "alerts.removeChannel": ["change", "channel.remove", administrator, "everywhere"],
  "alerts.tryChannel": ["act", "channel.test", administrator, "everywhere", "answer"],
  "alerts.test": ["act", "channel.test", administrator, "everywhere", "answer"],
  "approvals.list": ["none", "approval.list", all, "somewhere"],
  "approvals.agree": ["act", "approval.agree", restorer, "place"],
  "approvals.decline": ["act", "approval.decline", restorer, "place"],
  "copies.destinations": ["none", "destination.list", administrator, "everywhere"],
  "copies.saveDestination": ["change", "destination.set", administrator, "everywhere"],
  "copies.preview": ["none", "destination.preview", administrator, "everywhere", "preview"],
  "copies.removeDestination": ["change", "destination.remove", administrator, "everywhere"],
  "copies.confirmDestination": ["change", "destination.confirm", administrator, "everywhere"],
  "copies.accept": ["change", "destination.accept", administrator, "everywhere"],
  "copies.copyOlder": ["change", "destination.copy_older", administrator, "everywhere"],
  "copies.beginKeys": ["change", "destination.make_kit", administrator, "everywhere"],
  "copies.confirmKeys": ["change", "destination.encrypt", administrator, "everywhere"],
  "copies.test": ["act", "destination.test", administrator, "everywhere", "answer"],
  "copies.coverage": ["none", "copy.coverage", all, "somewhere"],
  "copies.retry": ["change", "destination.retry", administrator, "everywhere"],
  "copies.list": ["none", "copy.list", all, "somewhere"],
  "copies.bringBack": ["act", "copy.bring_back", operator, "place", "fetch"],
  "contents.summary": ["none", "snapshot.look", all, "place", "contents"],
  "contents.children": ["none", "snapshot.look", all, "place", "contents"],
  "contents.search": ["none", "snapshot.look", all, "place", "contents"],
  "contents.history": ["none", "snapshot.look", all, "place", "contents"],
  "contents.records": ["none", "snapshot.look", all, "place", "contents"],
  "contents.value": ["read", "snapshot.values", restorer, "place", "contents"],
  "contents.revealValue": ["act", "secret.reveal", restorer, "place", "contents"],
  "contents.revealRecord": ["act", "secret.reveal", restorer, "place", "contents"],
  "changes.get": ["none", "snapshot.changes", all, "place"],
  "changes.list": ["none", "snapshot.changes", all, "somewhere", "contents"],
  "changes.findKeys": ["none", "snapshot.changes", all, "somewhere", "contents"],
  "removals.list": ["none", "removal.list", all, "somewhere"],
  "removals.confirm": ["change", "removal.confirm", administrator, "place"],
  "comparisons.start": ["long-act", "snapshot.compare", all, "place", "comparison"],
  "comparisons.get": ["none", "snapshot.compare", all, "place"],
  "comparisons.differences": ["none", "snapshot.compare", all, "place", "contents"],
  "comparisons.value": ["read", "snapshot.values", restorer, "place", "contents"],
  "comparisons.record": ["none", "snapshot.compare", all, "place", "contents"],
  "comparisons.reveal": ["act", "secret.reveal", restorer, "place", "contents"],
  "comparisons.export": ["change", "snapshot.exportDifferences", all, "place", "transfer"],
  "drills.list": ["none", "drill.list", all, "somewhere"],
  "drills.get": ["none", "drill.get", all, "place"],
  "drills.ability": ["none", "drill.ability", all, "somewhere"],
  "drills.start": ["long-act", "snapshot.drill", operator, "place", "restore"],
  "drills.cancel": ["act", "drill.cancel", operator, "place"],
  "drills.schedules": ["none", "drill.schedules", all, "somewhere"],
  "drills.saveSchedule": ["change", "drill.schedule", operator, "place"],
  "drills.removeSchedule": ["change", "drill.unschedule", operator, "place"],
  "restores.list": ["none", "restore.list", all, "somewhere"],
  "restores.get": ["none", "restore.get", all, "place"],
  "restores.startPreflight": ["long-act", "restore.preflight", restorer, "place", "restore"],
  "restores.preflight": ["none", "restore.preflight", all, "place"],
  "restores.checkToken": ["read", "restore.check_token", restorer, "place", "answer"],
  "restores.request": ["change", "restore.request", restorer, "place"],
  "restores.approve": ["change", "restore.approve", restorer, "place", "restore"],
  "restores.decline": ["change", "restore.decline", restorer, "place"],
  "restores.returnToSafety": ["long-act", "restore.run", restorer, "place", "restore"],
  "restores.checkAgain": ["long-act", "restore.check", restorer, "place", "restore"],
  "restores.finishWatch": ["act", "restore.finish_watch", restorer, "place"],
  "restores.writeAuthMethods": ["act", "restore.auth_methods", restorer, "place", "answer"],
  "restores.planNodeRepair": ["read", "restore.plan_node_repair", restorer, "place", "answer"],
  "restores.repairNodes": ["act", "restore.repair_nodes", restorer, "place", "answer"],
  "restores.usePreviousToken": ["act", "restore.previous_token", administrator, "place", "answer"],
  "restores.start": ["long-act", "restore.run", restorer, "place", "restore"],
  "restores.cancel": ["act", "restore.cancel", restorer, "place"],
  "recoveries.list": ["none", "recovery.list", all, "somewhere"],
  "recoveries.get": ["none", "recovery.get", all, "place"],
  "recoveries.items": ["none", "recovery.items", all, "place"],
  "recoveries.plan": ["long-act", "recovery.plan", restorer, "place", "restore"],
  "recoveries.apply": ["long-act", "recovery.apply", restorer, "place", "restore"],
  "recoveries.request": ["change", "recovery.apply", restorer, "place"],
  "recoveries.undo": ["long-act", "recovery.undo", restorer, "place", "restore"],
};

export const operationNames = Object.keys(operationTable) as OperationName[];

const letters: Record<Role, string> = {
  backup: "b",
  viewer: "v",
  operator: "o",
  restorer: "r",
  auditor: "u",
  administrator: "a",
};

/** Whether a role allows the operation according to the table. */
export function mayRole(role: string, name: OperationName): boolean {
  const letter = letters[role as Role];
  return (
    operationTable[name][3] === "own" || (letter !== undefined && operationTable[name][2].includes(letter))
  );
}
