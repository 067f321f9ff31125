import type { AuditOutcome, SentenceFacts, SentencePart } from "../contract.ts";
import { auditActionTexts, isExpiry, type Wording } from "./action-text.ts";
import {
  auditTargetTexts,
  type SentenceEntry,
  toNamePart,
  toPlainPart,
  toStoredSentenceParts,
} from "./target-text.ts";
import { pastTenses, type Verb } from "./verbs.ts";

/** The parts of Snapkeep that act without a user. */
const systemActors = new Map([
  ["snapkeep", "Snapkeep"],
  ["expiry", "Snapkeep"],
  ["restart", "Snapkeep (after a restart)"],
  ["restore follow-up", "Snapkeep (after a restore)"],
  ["schedule", "The scheduler"],
  ["retention", "Retention"],
  ["removal check", "Loss detection"],
  ["destination", "The destination scan"],
  ["settings file", "The settings file"],
]);

/** A request that was refused before its target was loaded has the name of its operation as the target. */
const operationName =
  /^(?:account|alerts|approvals|audit|changes|clusters|comparisons|contents|copies|datacenters|drills|evidence|folders|losses|people|protection|recoveries|removals|restores|retention|schedules|silences|snapshots|tokens)\.[a-zA-Z]+$/;
/** Targets that stand for any object of their kind. */
const vagueTargets = ["a link", "clusters", "snapshots"];

/** The action of a change that waits for approval. */
const requestActionPattern = /^(.+\..+)\.request$/;

/** Who did what, as a sentence without a full stop. It claims that something was done only if the outcome is `ok`. */
export function buildAuditSentence(entry: SentenceEntry): SentencePart[] {
  const wording = getActionWording(entry);
  // Nobody is signed in yet, so there is no actor. The detail has the username.
  const isFailedSignIn =
    entry.actorKind === "unknown" && entry.outcome !== "ok" && wording.startsWith("sign in");
  if (isFailedSignIn) return fillSentenceTemplate(wording.replace("sign in", "Failed sign-in"), entry);
  const conjugatedWording = conjugateForOutcome(wording, isExpiry(entry) ? "ok" : entry.outcome);
  return [
    buildActorPart(entry),
    toPlainPart(" "),
    ...(toStoredSentenceParts(entry) ?? fillSentenceTemplate(conjugatedWording, entry)),
    ...buildApprovalParts(entry),
  ];
}

/** Programs read a sentence from its start, so the other user comes last. */
function buildApprovalParts({ action, approval }: SentenceEntry): SentencePart[] {
  // Nobody requests or approves a restore's safety snapshot.
  if (approval == null || action === "snapshot.take") return [];
  const requested = [toPlainPart("requested by "), toNamePart(approval.requestedBy)];
  const approved = [toPlainPart("approved by "), toNamePart(approval.approvedBy)];
  if (action.endsWith(".request")) return [toPlainPart(" ("), ...approved, toPlainPart(")")];
  if (action === "approval.agree" || action === "restore.approve") return [toPlainPart(", "), ...requested];
  return [toPlainPart(" ("), ...requested, toPlainPart(", "), ...approved, toPlainPart(")")];
}

const fillSentenceTemplate = (template: string, entry: SentenceEntry): SentencePart[] =>
  template.split(/\{(\w+)\}/).flatMap((text, at) => {
    if (at % 2 === 1) return buildTargetParts(text, entry);
    return text === "" ? [] : [toPlainPart(text)];
  });

export const formatAuditSentence = (entry: SentenceEntry): string =>
  buildAuditSentence(entry)
    .map(({ text }) => text)
    .join("");

export function getActionWording(entry: SentenceFacts): Wording {
  const [, requestedAction] = requestActionPattern.exec(entry.action) ?? [];
  const action = requestedAction ?? entry.action;
  const template = Object.hasOwn(auditActionTexts, action) ? auditActionTexts[action] : undefined;
  if (template === undefined) return "run the action {action} on {name}";
  const wording = typeof template === "string" ? template : template(entry);
  return requestedAction === undefined ? wording : `ask for approval to ${wording}`;
}

function conjugateForOutcome(wording: Wording, outcome: AuditOutcome): string {
  switch (outcome) {
    case "ok":
      return wording.replace(/^\w+/, (verb) => pastTenses[verb as Verb]);
    case "intent":
      return `started to ${wording}`;
    case "denied":
      return `was not allowed to ${wording}`;
    case "failed":
      return `failed to ${wording}`;
    case "unknown":
      return `tried to ${wording} (result unknown)`;
    default:
      return outcome satisfies never;
  }
}

function buildTargetParts(kind: string, entry: SentenceEntry): SentencePart[] {
  const { action, outcome, target, targetId } = entry;
  const reader = auditTargetTexts[kind];
  if (reader === undefined) return [{ text: action, kind: "code" }];
  const isMissing =
    outcome === "denied" &&
    targetId === null &&
    (operationName.test(target) || vagueTargets.includes(target));
  return isMissing ? [toPlainPart(reader.unknown)] : reader.read(target, entry);
}

function buildActorPart({ actorKind, actorName, action, detail }: SentenceFacts): SentencePart {
  // The user isn't signed in yet, so only the detail has the name.
  if (actorKind === "unknown" && action === "session.password_accepted")
    return toNamePart(detail?.match(/^(.+): /)?.[1] ?? "A user");
  if (actorKind === "unknown") return toPlainPart("An unauthenticated client");
  if (actorKind !== "system") return toNamePart(actorName);
  return toNamePart(systemActors.get(actorName) ?? actorName.replace(/^command line/, "The command line"));
}
