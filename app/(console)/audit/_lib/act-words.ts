import type { AuditEntry, AuditOutcome } from "#core/audit/contract.ts";

/** The verb in the infinitive and in the past tense, before the target. */
type Verb = readonly [todo: string, done: string];

const acts: Readonly<Record<string, Verb>> = {
  "account.add_passkey": ["add a passkey for", "added a passkey for"],
  "account.change_password": ["change the password of", "changed the password of"],
  "account.new_recovery_codes": ["generate new recovery codes for", "generated new recovery codes for"],
  "account.remove_code": ["remove the authenticator app of", "removed the authenticator app of"],
  "account.remove_passkey": ["remove a passkey of", "removed a passkey of"],
  "account.rename_passkey": ["rename a passkey of", "renamed a passkey of"],
  "account.set_up_code": ["set up an authenticator app for", "set up an authenticator app for"],
  "approval.agree": ["approve the request:", "approved the request:"],
  "approval.decline": ["decline the request:", "declined the request:"],
  "audit.anchor": ["anchor the hash chain of the", "anchored the hash chain of the"],
  "audit.archive": ["archive entries of the", "archived entries of the"],
  "audit.export": ["export the", "exported the"],
  "audit.verify": ["verify the hash chain of the", "verified the hash chain of the"],
  "cluster.remove_datacenter": ["remove the datacenter", "removed the datacenter"],
  "cluster.not_needed": ["mark a gap as not needed in", "marked a gap as not needed in"],
  "cluster.needed": ["count a gap again in", "counted a gap again in"],
  "copy.bring_back": ["restore the deleted snapshot", "restored the deleted snapshot"],
  "destination.choose_database": ["decide on database backups in", "decided on database backups in"],
  "destination.copy_older": ["copy existing snapshots to", "started copying existing snapshots to"],
  "destination.encrypt": ["change the encryption keys of", "changed the encryption keys of"],
  "destination.make_kit": ["create a recovery kit for", "created a recovery kit for"],
  "destination.retry": ["retry the waiting copies of", "retried the waiting copies of"],
  "drill.cancel": ["cancel the drill of", "cancelled the drill of"],
  "drill.schedule": ["change the drill schedule of", "changed the drill schedule of"],
  "drill.unschedule": ["remove the drill schedule of", "removed the drill schedule of"],
  "evidence.report": ["create the", "created the"],
  "key.rotate": ["rotate the", "rotated the"],
  "person.break_glass": ["change break-glass access for", "changed break-glass access for"],
  "person.grants": ["change the roles of", "changed the roles of"],
  "person.reset_password": ["reset the password of", "reset the password of"],
  "person.reset_second_factor": [
    "reset two-factor authentication for",
    "reset two-factor authentication for",
  ],
  "records.backup": ["back up the", "backed up the"],
  "records.restore": ["restore the database from", "restored the database from"],
  "recovery.apply": ["restore", "restored"],
  "recovery.apply.names": ["list the records of", "listed what was restored as"],
  "recovery.undo.names": ["list the records of", "listed what was undone of"],
  "recovery.plan": ["plan a restore of", "planned a restore of"],
  "recovery.undo": ["undo the restore of", "undid the restore of"],
  "restore.approve": ["approve the restore of", "approved the restore of"],
  "restore.auth_methods": [
    "recreate auth methods after the restore of",
    "recreated auth methods after the restore of",
  ],
  "restore.cancel": ["cancel the restore of", "cancelled the restore of"],
  "restore.check": ["recheck the outcome of the restore of", "rechecked the outcome of the restore of"],
  "restore.check_token": ["check a token for the restore of", "checked a token for the restore of"],
  "restore.decline": ["decline the restore of", "declined the restore of"],
  "restore.finish_watch": ["end monitoring after the restore of", "ended monitoring after the restore of"],
  "restore.plan_node_repair": [
    "list the nodes to repair after the restore of",
    "listed the nodes to repair after the restore of",
  ],
  "restore.previous_token": [
    "set the previous ACL token after the restore of",
    "set the previous ACL token after the restore of",
  ],
  "restore.repair_nodes": ["repair nodes after the restore of", "repaired nodes after the restore of"],
  "restore.preflight": ["run preflight checks for the restore of", "ran preflight checks for the restore of"],
  "restore.request": ["request the restore of", "requested the restore of"],
  "restore.run": ["restore", "restored"],
  "retention.remove": ["remove the retention rules of", "removed the retention rules of"],
  "retention.set": ["save the retention rules of", "saved the retention rules of"],
  "secret.reveal": ["reveal a secret in", "revealed a secret in"],
  "session.confirm": ["confirm their identity as", "confirmed their identity as"],
  "session.end": ["end a session of", "ended a session of"],
  // The target of a sign-in is its method: "password", "Okta".
  "session.password_accepted": ["enter a valid", "entered a valid"],
  "session.second_factor": ["sign in with a", "signed in with a"],
  "session.sign_in": ["sign in with", "signed in with"],
  "session.sign_out": ["sign out as", "signed out as"],
  "setup.first_admin": ["create the first administrator,", "created the first administrator,"],
  "sign_in_policy.get": ["read the", "read the"],
  "sign_in_policy.set": ["change the", "changed the"],
  "snapshot.cancel": ["cancel the snapshot", "cancelled the snapshot"],
  "snapshot.check": ["recheck", "rechecked"],
  "snapshot.compare": ["compare", "compared"],
  "snapshot.drill": ["run a restore drill of", "ran a restore drill of"],
  "snapshot.exportDifferences": ["export the diff of", "exported the diff of"],
  "snapshot.import": ["import", "imported"],
  "snapshot.note": ["change the note of", "changed the note of"],
  "snapshot.take": ["take a snapshot of", "took a snapshot of"],
  "snapshot.upload": ["upload", "uploaded"],
  "snapshot.values": ["read values in", "read values in"],
  "token.use": ["use the token", "used the token"],
};

/** The words before the target. Removed if the target is the actor. */
const lead = /(?: (?:as|for|of)|,)$/;

const verbs: Readonly<Record<string, Verb>> = {
  add: ["add", "added"],
  approve: ["approve", "approved"],
  cancel: ["cancel", "cancelled"],
  change: ["change", "changed"],
  create: ["create", "created"],
  delete: ["delete", "deleted"],
  disable: ["disable", "disabled"],
  download: ["download", "downloaded"],
  edit: ["change", "changed"],
  enable: ["enable", "enabled"],
  end: ["end", "ended"],
  make: ["create", "created"],
  pin: ["pin or unpin", "pinned or unpinned"],
  remove: ["remove", "removed"],
  reset: ["reset", "reset"],
  set: ["save", "saved"],
  revoke: ["revoke", "revoked"],
  test: ["test", "tested"],
  update: ["change", "changed"],
  verify: ["verify", "verified"],
};

/** Names that differ between the log and the pages. */
const nouns: Readonly<Record<string, string>> = { channel: "notification channel", person: "user" };

export type ActSentence = { words: string; target: string | null };

/** What the actor did, to put between the actor's name and the target: `changed schedule`, `was not allowed to …`. */
export function actSentence(
  entry: Pick<AuditEntry, "action" | "outcome" | "target" | "actorName">,
): ActSentence {
  const verb = acts[entry.action] ?? composed(entry.action);
  const words = inOutcome(verb, entry.outcome);
  const isOwn = entry.target === entry.actorName && lead.test(words);
  return isOwn ? { words: words.replace(lead, ""), target: null } : { words, target: entry.target };
}

/** `schedule.update` becomes "change schedule". Unknown actions keep their name. */
function composed(action: string): Verb {
  const [noun = "", name = ""] = action.split(".");
  const verb = verbs[name];
  if (verb === undefined || noun === "") return [`run ${action} on`, `ran ${action} on`];
  const words = nouns[noun] ?? noun.replaceAll("_", " ");
  return [`${verb[0]} ${words}`, `${verb[1]} ${words}`];
}

function inOutcome([todo, done]: Verb, outcome: AuditOutcome): string {
  switch (outcome) {
    case "ok":
      return done;
    case "intent":
      return `started to ${todo}`;
    case "denied":
      return `was not allowed to ${todo}`;
    case "failed":
    case "unknown":
      return `tried to ${todo}`;
    default:
      return outcome satisfies never;
  }
}

/** `NS` for `night-shift`. */
export function initialsOf(name: string): string {
  const [first = "", second = ""] = name.split(/[._\s-]+/).filter((part) => part !== "");
  return (second === "" ? first.slice(0, 2) : `${first.charAt(0)}${second.charAt(0)}`).toUpperCase();
}
