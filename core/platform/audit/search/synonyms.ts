import type { AuditOutcome } from "../names.ts";

const outcomeSynonyms: [words: string, outcomes: AuditOutcome[]][] = [
  // To an auditor, a wrong password is a failed sign-in. Its outcome is `denied`.
  ["fail fails failed failure failures unsuccessful", ["failed", "denied"]],
  ["denied refused rejected forbidden", ["denied"]],
  ["ok success successful succeeded", ["ok"]],
  ["started", ["intent"]],
  ["unknown", ["unknown"]],
];

/** The outcomes that a word of a search stands for. */
export const outcomesByWord = new Map(
  outcomeSynonyms.flatMap(([words, outcomes]) => words.split(" ").map((word) => [word, outcomes] as const)),
);

const signIn = "login logon signin log logged attempt";

/** Words that find an action although its sentence lacks them: synonyms, and the words of released versions. */
export const actionSynonyms = new Map([
  ["account.begin_code", "to set"],
  ["account.begin_passkey", "to add"],
  ["approval.list", "that wait"],
  ["audit.archive", "of the"],
  ["audit.facets", "actors of"],
  ["audit.get", "of the"],
  ["audit.verify", "complete"],
  ["cluster.needed", "count counted gap in the protection of"],
  ["cluster.not_needed", "gap in the protection of"],
  ["copy.bring_back", "its deletion"],
  ["copy.coverage", "what the copies cover"],
  ["destination.accept", "that were"],
  ["destination.retry", "waiting of"],
  ["destination.set", "disable disabled enable enabled"],
  ["drill.schedule", "of"],
  ["drill.unschedule", "of"],
  ["person.add", "create created user"],
  ["person.disable", "user before leaving"],
  ["person.enable", "user"],
  ["person.remove", "delete deleted user before leaving"],
  // "ada restored" has to find what ada requested and someone else approved.
  ["recovery.apply.request", "restored requested"],
  ["restore.request", "restored requested"],
  ["removal.list", "the removals of records"],
  ["retention.remove", "of"],
  ["retention.set", "of"],
  ["schedule.remove", "of"],
  ["schedule.set", "of"],
  ["secret.reveal", "has a copy of"],
  ["session.password_accepted", signIn],
  ["session.second_factor", signIn],
  ["session.sign_in", signIn],
  ["session.sign_out", "logout logoff signout log logged"],
  // An archive has all secrets of its datacenter.
  ["snapshot.download", "secret has a copy of file come from backup"],
  ["snapshot.delete", "remove removed deletion"],
  ["snapshot.drill", "restore last tested"],
  ["snapshot.take", "file come from"],
  ["snapshot.upload", "file come from"],
  ["snapshot.values", "secret has a copy of"],
  ["restore.send", "secret has a copy of"],
]);
