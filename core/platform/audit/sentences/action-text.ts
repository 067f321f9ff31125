import type { SentenceFacts } from "../contract.ts";
import { withoutKeyNames } from "../names.ts";
import { restoreSuffix } from "./target-text.ts";
import type { Verb } from "./verbs.ts";

/** What the actor does, in the infinitive. `target-text.ts` explains what can be in braces. */
export type Wording = `${Verb} ${string}`;
type WordingSource = Wording | ((entry: SentenceFacts) => Wording);

/** A refused entry has no changes. Then only a missing ID shows that the object is new. */
const isCreationEntry = ({ changes, targetId }: SentenceFacts): boolean =>
  changes === null ? targetId === null : changes.before === null;

const createAddOrChangeWording =
  (object: string) =>
  (entry: SentenceFacts): Wording =>
    `${isCreationEntry(entry) ? "add" : "change"} ${object}`;

/** For settings of a datacenter, whose entries have no ID. */
const createSetOrChangeWording =
  (object: string) =>
  ({ changes }: SentenceFacts): Wording =>
    `${changes?.before == null ? "set" : "change"} ${object}`;

/** Whether the entry ends an expired request. Its outcome is a failure, but the sentence says that Snapkeep ended it. */
export const isExpiry = ({ actorKind, actorName }: SentenceFacts): boolean =>
  actorKind === "system" && actorName === "expiry";

function describeSignInMethod({ target, detail }: SentenceFacts): Wording {
  if (detail === "recovery code") return "sign in with a password and a recovery code";
  return target === "password" || target === "passkey" ? `sign in with a ${target}` : "sign in with {name}";
}

function describePinChange({ detail, outcome }: SentenceFacts): Wording {
  if (outcome !== "ok") return "change the pin of {snapshot}";
  return detail === "unpinned" ? "unpin {snapshot}" : "pin {snapshot}";
}

function describeDatabaseChoice({ changes }: SentenceFacts): Wording {
  const choice = changes?.after?.databaseChoice;
  if (choice === undefined) return "decide whether {destination} gets Snapkeep's database";
  return `decide that {destination} ${choice === "chosen" ? "gets" : "doesn't get"} Snapkeep's database`;
}

/**
 * The words for each action, also for those that only earlier versions wrote. Lists and other plain reads have an entry
 * only if they are refused.
 */
export const auditActionTexts: Readonly<Record<string, WordingSource>> = {
  "account.add_passkey": "add a passkey",
  "account.begin_code": "begin setting up an authenticator app",
  "account.begin_passkey": "begin adding a passkey",
  "account.change_password": "change their password",
  "account.confirmation": "view how they can confirm their identity",
  "account.get": "view their account",
  "account.new_recovery_codes": "create new recovery codes",
  "account.passkeys": "list their passkeys",
  "account.remove_code": "remove their authenticator app",
  "account.remove_passkey": "remove a passkey",
  "account.rename_passkey": "rename a passkey",
  "account.sessions": "list their sessions",
  "account.set_up_code": "set up an authenticator app",
  "alert.list": "list the alerts",
  "approval.agree": "approve {request}",
  "approval.decline": ({ actorKind, actorName }) =>
    actorKind === "system" && actorName === "Snapkeep" ? "end {request}" : "decline {request}",
  "approval.list": "list the changes waiting for approval",
  "audit.archive": "archive old audit log entries",
  "audit.chain": ({ outcome }) =>
    outcome === "ok" ? "add the earlier entries to the hash chain" : "view the state of the hash chain",
  "audit.custody": "view the activity of {snapshot}",
  "audit.export": "export the audit log",
  "audit.facets": "list the users and actions in the audit log",
  "audit.get": "read an audit log entry",
  "audit.list": "read the audit log",
  "audit.segments": "list the archive files of the audit log",
  "audit.verify": "verify the hash chain of the audit log",
  "channel.deliveries": "list the sent notifications",
  "channel.list": "list the notification channels",
  "channel.remove": "remove {channel}",
  "channel.set": createAddOrChangeWording("{channel}"),
  "channel.test": "test {channel}",
  "cluster.add": "add {cluster}",
  "cluster.agent": "query an agent of {cluster}",
  "cluster.datacenters": "list the datacenters",
  "cluster.edit": "change {cluster}",
  "cluster.list": "list the clusters",
  "cluster.needed": "mark a safeguard for {cluster} as needed again",
  "cluster.not_needed": "mark a safeguard for {cluster} as not needed",
  "cluster.remove": "remove {cluster}",
  "cluster.accept_servers": "confirm that {datacenter} has the servers of another datacenter",
  "cluster.remove_datacenter": "remove {datacenter} from Snapkeep",
  "cluster.servers": "query the servers of {cluster}",
  "cluster.test": "test the connection to {address}",
  "copy.bring_back": "fetch {snapshot} from a copy after it was deleted",
  "copy.coverage": "view which snapshots have copies",
  "copy.list": "list the copies",
  "datacenter.read": "view the state of {datacenter}",
  "datacenter.went_back": "find that {datacenter} went back in time",
  "destination.accept": "accept the snapshots found in {destination}",
  "destination.choose_database": describeDatabaseChoice,
  "destination.confirm": "confirm the location of {destination}",
  "destination.copy_older": "queue the existing snapshots for {destination}",
  "destination.encrypt": "set the encryption keys of {destination}",
  "destination.list": "list the destinations",
  "destination.make_kit": "create a recovery kit for {destination}",
  "destination.preview": "preview a change of a destination",
  "destination.remove": "remove {destination}",
  "destination.retry": "retry the pending copies to {destination}",
  "destination.set": createAddOrChangeWording("{destination}"),
  "destination.test": "test {destination}",
  "drill.ability": "check whether restore drills can run",
  "drill.cancel": "cancel the restore drill of {snapshot}",
  "drill.get": "view the restore drill of {snapshot}",
  "drill.list": "list the restore drills",
  "drill.schedule": createSetOrChangeWording("the drill schedule for {datacenter}"),
  "drill.schedules": "list the drill schedules",
  "drill.unschedule": "remove the drill schedule for {datacenter}",
  "evidence.report": "create {report}",
  "folder.log": "view the log of {folder}",
  "folder.values": "read values in the log of {folder}",
  "key.rotate": "rotate the instance key",
  "loss.intended": "mark a loss in {datacenter} as intended",
  "loss.list": "list the losses",
  "person.add": "add {user}",
  "person.break_glass": "change the break-glass access of {user}",
  "person.disable": "disable {user}",
  "person.enable": "enable {user}",
  "person.grants": "change the roles of {user}",
  "person.list": "list the users",
  "person.remove": "remove {user}",
  "person.reset_password": "reset the password of {user}",
  "person.reset_second_factor": "reset the two-factor authentication of {user}",
  "records.backup": "back up Snapkeep's {text}",
  "records.move": "move Snapkeep's database to {name}",
  "records.restore": "restore Snapkeep's database from {name}",
  "recovery.apply": "restore {restored}",
  "recovery.apply.names": "list the selections and records of the partial restore of {selection}",
  "recovery.get": "view the partial restore of {selection}",
  "recovery.items": "view the plan to restore {selection}",
  "recovery.list": "list the partial restores",
  "recovery.plan": "plan a restore of {selection}",
  "recovery.undo": ({ outcome, detail }) =>
    `undo ${outcome === "ok" && /skipped|not undone/.test(withoutKeyNames(detail ?? "")) ? "a part of " : ""}the restore of {selection}`,
  "recovery.undo.names": "list the selections and records of the undone restore of {selection}",
  "removal.confirm": "mark a loss in {datacenter} as intended",
  "removal.list": "list the large losses",
  "restore.approve": "approve the restore of {restore}",
  "restore.auth_methods": "recreate the auth methods after the restore of {restore}",
  "restore.cancel": "cancel the restore of {restore}",
  "restore.check": "check the result of the restore of {restore} again",
  "restore.check_token": "check an ACL token for the restore of {restore}",
  "restore.decline": "decline the restore of {restore}",
  "restore.finish_watch": "end the monitoring after the restore of {restore}",
  "restore.get": "view the restore of {restore}",
  "restore.list": "list the restores",
  "restore.plan_node_repair": "list the nodes to repair after the restore of {restore}",
  "restore.preflight": "run the preflight for a restore of {restore}",
  "restore.dismiss_repairs": "decline the open repairs after the restore of {restore}",
  "restore.previous_token": "set the snapshot's ACL token after the restore of {restore}",
  "restore.repair_nodes": "repair the nodes after the restore of {restore}",
  "restore.request": (entry) =>
    isExpiry(entry)
      ? "end the expired request to restore {restore}"
      : "ask for approval to restore {restore}",
  "restore.run": ({ target }) =>
    / \(rollback of \S+\)$/.test(target) ? "roll back {rollback}" : "restore everything in {restore}",
  "restore.save_token": "set a new ACL token after the restore of {restore}",
  "restore.send": "send data from {route} in a restore",
  "retention.kept": "list the snapshots that are kept beyond the rules",
  "retention.list": "list the retention rules",
  "retention.outlook": "view what retention deletes next",
  "retention.preview": "preview retention rules",
  "retention.release": "release the hold on retention",
  "retention.release_kept": "release the snapshots that were kept beyond the rules",
  "retention.remove": "remove the retention rules for {datacenter}",
  "retention.set": createSetOrChangeWording("the retention rules for {datacenter}"),
  "retention.why": "view why {snapshot} is kept",
  "schedule.list": "list the schedules",
  "schedule.preview": "preview a schedule",
  "schedule.recent": "view the recent scheduled runs",
  "schedule.remove": "remove the schedule for {datacenter}",
  "schedule.runs": "list the scheduled runs",
  "schedule.set": createSetOrChangeWording("the schedule for {datacenter}"),
  "secret.reveal": ({ detail, target }) =>
    detail?.startsWith("folder ")
      ? "reveal a folder's secrets in {snapshot}"
      : `reveal a secret in ${describeSnapshotOrPlan(target)}`,
  "session.confirm": ({ detail }) =>
    detail === "recovery code" ? "confirm their identity with a recovery code" : "confirm their identity",
  "session.end": ({ target, actorName }) =>
    target === actorName ? "end one or more of their sessions" : "end the sessions of {user}",
  "session.password_accepted": "enter a valid password",
  "session.second_factor": "sign in with a {text}",
  "session.sign_in": describeSignInMethod,
  "session.sign_out": "sign out",
  "setup.first_admin": "create the first administrator, {name}",
  "sign_in_policy.get": "view the sign-in policy",
  "sign_in_policy.set": "change the sign-in policy",
  "silence.create": "silence {alerts}",
  "silence.end": "end the silence of {alerts}",
  "silence.list": "list the silences",
  "snapshot.archive": "view the size and checksum of {snapshot}",
  "snapshot.cancel": "cancel {snapshot}",
  "snapshot.changes": "view what changed in {snapshot}",
  "snapshot.check": "verify {snapshot} again",
  "snapshot.compare": "compare {comparison}",
  "snapshot.delete": "delete {snapshot}",
  "snapshot.dismiss": "dismiss the offer of a snapshot for {datacenter}",
  "snapshot.download": "download {snapshot}",
  "snapshot.drill": "run a restore drill on {snapshot}",
  "snapshot.exportDifferences": "export the differences between {comparison}",
  "snapshot.fetch": "fetch the archive of {snapshot} from a copy",
  "snapshot.get": "view {snapshot}",
  "snapshot.import": "import {file}",
  "snapshot.list": "list the snapshots",
  "snapshot.look": "browse {snapshot}",
  "snapshot.note": "change the note of {snapshot}",
  "snapshot.pin": describePinChange,
  "snapshot.summary": "list the latest snapshots",
  "snapshot.take": ({ target }) =>
    `take a ${restoreSuffix.test(target) ? "safety " : ""}snapshot of {datacenter}`,
  "snapshot.upload": "upload {file}",
  "snapshot.values": ({ target }) => `read a value in ${describeSnapshotOrPlan(target)}`,
  "snapshot.verify": "verify {snapshot} again",
  "token.create": "create {token}",
  "token.list": "list the API tokens",
  "token.revoke": "revoke {token}",
  "token.use": "use {token}",
};

function describeSnapshotOrPlan(target: string): string {
  return target.startsWith("part of ") ? "the plan to restore {selection}" : "{snapshot}";
}
